package kraftaudit.replay.quorum.timing;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import kraftaudit.reader.batch.Batches;
import kraftaudit.reader.batch.Run;
import kraftaudit.replay.LogPieces;
import kraftaudit.replay.quorum.watermark.Bounds;
import kraftaudit.replay.quorum.watermark.Estimate;
import kraftaudit.replay.quorum.watermark.Waits.Wait;

/**
 * Finds the waits that follow from the size of one leader's batches. A fetch brings a limited number of bytes, and a follower on
 * a slow link may get only one answer in each fetch timeout. That changes nothing in a quiet cluster, but after a burst of
 * writes, it takes a while until they have certainly arrived. That explains late commits, and bounds nothing.
 */
final class Backlog {
    /** This many offsets are quicker to read than to bisect. */
    private static final int FEW_OFFSETS = 256;

    private final long fetchBytes;
    private final long timeout;
    private final List<Wait> waits = new ArrayList<>();
    /** By when the slowest such follower has asked for everything so far. */
    private double fetched;

    /** The beginning of a batch. */
    private record Start(long offset, long position, long time) {
    }

    private Backlog(long fetchBytes, long timeout) {
        this.fetchBytes = fetchBytes;
        this.timeout = timeout;
    }

    /** @param pieces those of one epoch */
    static List<Wait> of(List<LogPieces.Piece> pieces, long fetchBytes, long timeout) {
        Backlog backlog = new Backlog(fetchBytes, timeout);
        for (LogPieces.Piece piece : pieces) {
            try {
                backlog.add(piece);
            } catch (IOException gone) {
                // The rules about files report that.
                backlog.waits.add(new Wait(piece.run().firstBatch().timestamp(), Bounds.END));
            }
        }
        return backlog.waits;
    }

    private void add(LogPieces.Piece piece) throws IOException {
        Run run = piece.run();
        if (fitsHalfAFetch(run.length()) && piece.from() == run.baseOffset()) {
            add(run.length(), run.firstBatch().timestamp(), run.lastTimestamp());
            return;
        }
        Batches batches = Batches.open(piece.scan(), piece.from(), piece.to());
        add(batches, run, startOf(batches, run, piece.from()), startOf(batches, run, piece.to()));
    }

    private void add(Batches batches, Run run, Start from, Start to) throws IOException {
        if (fitsHalfAFetch(to.position() - from.position())) {
            add(to.position() - from.position(), from.time(), to.time());
            return;
        }
        long offsets = to.offset() - from.offset();
        Start middle = offsets > FEW_OFFSETS ? startOf(batches, run, from.offset() + offsets / 2) : from;
        if (middle.offset() > from.offset()) {
            add(batches, run, from, middle);
            add(batches, run, middle, to);
            return;
        }
        batches.seek(List.of(run), from.offset(), to.offset());
        while (batches.nextBatch()) {
            add(batches.batchLength(), batches.maxTimestamp(), batches.maxTimestamp());
        }
    }

    /** An answer has whole batches and at least one, so each is at least half full while there is more to fetch. */
    private void add(long bytes, long first, long last) {
        double arrived = Math.max(fetched, first) + timeout * Math.min(1, 2.0 * bytes / fetchBytes);
        if (arrived > first + timeout) {
            waits.add(new Wait(first, (long) arrived + (Estimate.FETCH_TIMEOUTS_OF_LAG - 1) * timeout));
        }
        fetched = Math.max(arrived, last);
    }

    private boolean fitsHalfAFetch(long bytes) {
        return 2 * bytes <= fetchBytes;
    }

    private static Start startOf(Batches batches, Run run, long offset) throws IOException {
        batches.seek(List.of(run), offset, offset + 1);
        return batches.nextBatch() ? new Start(batches.baseOffset(), batches.batchPosition(), batches.maxTimestamp())
            : new Start(run.endOffset(), run.position() + run.length(), run.lastTimestamp());
    }
}
