package kraftaudit.replay;

import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;
import kraftaudit.reader.batch.Batches;
import kraftaudit.reader.batch.Run;
import kraftaudit.reader.batch.Sorted;

/** When the records of a branch were written. Each leader has its own clock, so times can go back along a log. */
public final class LogClock {
    /** Timestamps outside the years 2000 to 2199 mean nothing. */
    private static final long FIRST = 946_684_800_000L;
    private static final long LAST = 7_258_118_399_999L;
    /** This many offsets are quicker to read than to bisect. */
    private static final int FEW_OFFSETS = 4096;

    private final List<LogPieces.Piece> pieces;

    /** The clock of a branch. */
    public LogClock(CaptureHistory history, Branch branch) {
        this.pieces = LogPieces.of(history, branch);
    }

    /** When the first batch was written, in milliseconds since 1970; empty if no batch has a valid time. */
    public OptionalLong start() {
        return pieces.stream().mapToLong(piece -> piece.run().firstBatch().timestamp()).filter(LogClock::isTime).findFirst();
    }

    /** When the last batch was written, in milliseconds since 1970; empty if no batch has a valid time. */
    public OptionalLong end() {
        for (int i = pieces.size() - 1; i >= 0; i--) {
            if (isTime(pieces.get(i).run().lastTimestamp())) {
                return OptionalLong.of(pieces.get(i).run().lastTimestamp());
            }
        }
        return OptionalLong.empty();
    }

    /**
     * The base offset of the first batch that was written after a time; empty if there is none.
     *
     * @throws IOException if a file can no longer be read
     */
    public OptionalLong firstAfter(long time) throws IOException {
        return firstAfter(time, 0);
    }

    /**
     * The same among the batches from an offset on. The answer for an earlier time saves reading the log again.
     *
     * @throws IOException if a file can no longer be read
     */
    public OptionalLong firstAfter(long time, long offset) throws IOException {
        for (LogPieces.Piece piece : pieces.subList(Sorted.first(pieces.size(), i -> pieces.get(i).to() > offset),
                pieces.size())) {
            if (piece.run().lastTimestamp() > time || piece.run().backMs() > 0) {
                OptionalLong found = firstAfter(time, Math.max(offset, piece.from()), piece);
                if (found.isPresent()) {
                    return found;
                }
            }
        }
        return OptionalLong.empty();
    }

    /** The answer is often just after an earlier one, so those batches are read before the rest is bisected. */
    private static OptionalLong firstAfter(long time, long offset, LogPieces.Piece piece) throws IOException {
        long near = offset == piece.from() ? offset : offset + FEW_OFFSETS;
        long bisectsFrom = piece.run().backMs() == 0 ? near : Long.MAX_VALUE;
        Batches batches = Batches.open(piece.scan(), offset, piece.to());
        while (batches.nextBatch()) {
            if (batches.maxTimestamp() > time && isTime(batches.maxTimestamp())) {
                return OptionalLong.of(Math.max(batches.baseOffset(), piece.from()));
            }
            if (batches.endOffset() > bisectsFrom) {
                bisectsFrom = Long.MAX_VALUE;
                batches.seek(List.of(piece.run()), shortlyBefore(time, batches.endOffset(), batches, piece), piece.to());
            }
        }
        return OptionalLong.empty();
    }

    /** Bisects a piece whose times never go back. No batch below the result was written after the time. */
    private static long shortlyBefore(long time, long from, Batches batches, LogPieces.Piece piece) throws IOException {
        long low = from;
        long high = piece.to();
        while (high - low > FEW_OFFSETS) {
            long middle = low + (high - low) / 2;
            batches.seek(List.of(piece.run()), middle, middle + 1);
            if (batches.nextBatch() && isTime(batches.maxTimestamp()) && batches.maxTimestamp() <= time) {
                low = middle;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Timestamps before 2000 and after 2199 are missing or damaged. */
    public static boolean isTime(long timestamp) {
        return timestamp >= FIRST && timestamp <= LAST;
    }

    /**
     * When the record at an offset was written; -1 if no copy holds it.
     *
     * @throws IOException if a file can no longer be read
     */
    public long timeAt(long offset) throws IOException {
        int index = Sorted.first(pieces.size(), i -> pieces.get(i).to() > offset);
        if (index == pieces.size() || offset < pieces.get(index).from()) {
            return -1;
        }
        LogPieces.Piece piece = pieces.get(index);
        Run run = piece.run();
        if (offset == run.baseOffset() || offset == run.endOffset() - 1) {
            return offset == run.baseOffset() ? run.firstBatch().timestamp() : run.lastTimestamp();
        }
        Batches batches = Batches.open(piece.scan(), offset, offset + 1);
        return batches.nextBatch() ? batches.maxTimestamp() : -1;
    }
}
