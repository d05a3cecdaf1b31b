// Also compiled for Java 17, as part of a plan's fix.jar. Use no newer feature or API here.
package kraftaudit.reader.folder;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import kraftaudit.reader.folder.RecoveredLog.Run;
import kraftaudit.reader.folder.SoundBatches.Batch;

/**
 * Does on paper what Kafka does with a partition after a crash. It verifies every segment from the recovery point on, and cuts
 * the log at the first batch that is not sound. Pages reach the disk in any order, so sound batches can follow.
 */
public final class LogRecovery {
    private final LongFunction<Path> folderOf;
    private final List<Run> kept = new ArrayList<>();
    private final List<Run> behindHole = new ArrayList<>();
    private final List<Run> gaps = new ArrayList<>();
    private final List<Run> torn = new ArrayList<>();
    /** The first offset of each open transaction, by producer. */
    private final Map<Long, Long> open = new HashMap<>();
    private Optional<RecoveredLog.Hole> cut = Optional.empty();
    private long end;
    private long lastSegment;
    /** Kafka deletes the segments below this offset, which a swap file replaces. */
    private long swappedUpTo;

    private LogRecovery(LongFunction<Path> folderOf) {
        this.folderOf = folderOf;
    }

    /** @param folderOf where the segment with a base offset lies */
    public static RecoveredLog of(LongFunction<Path> folderOf, List<Long> segments, long recoveryPoint) throws IOException {
        LogRecovery recovery = new LogRecovery(folderOf);
        int first = 0;
        while (first + 1 < segments.size() && segments.get(first + 1) <= recoveryPoint) {
            recovery.join(segments.get(first), segments.get(first + 1));
            first++;
        }
        recovery.end = segments.get(first);
        for (long base : segments.subList(first, segments.size())) {
            recovery.verify(base);
        }
        List<Run> kept = recovery.kept;
        return new RecoveredLog(segments.get(first), recovery.end, kept.isEmpty() ? -1 : kept.get(kept.size() - 1).epoch(), kept,
            recovery.behindHole, recovery.gaps, recovery.torn, recovery.cut.filter(any -> !recovery.behindHole.isEmpty()),
            recovery.open.values().stream().sorted().toList());
    }

    /** Kafka does not look at a segment below the recovery point, but it can be short or torn. */
    private void join(long base, long next) throws IOException {
        try (SegmentHeaders headers = new SegmentHeaders(folderOf.apply(base), base)) {
            headers.skipTowards(Long.MAX_VALUE);
            long reached = base;
            for (Optional<SegmentHeaders.Header> header = headers.next(); header.isPresent(); header = headers.next()) {
                reached = header.get().end();
            }
            // Otherwise it goes on in a format from before Kafka 0.11, whose offsets are not read.
            boolean ends = headers.isAtEnd() || headers.flaw().isPresent();
            if (ends && reached < next) {
                addGap(new Run(-1, reached, next), headers.flaw().isPresent() || isIndexed(base, reached));
            }
        }
    }

    private void addGap(Run gap, boolean isTorn) {
        gaps.add(gap);
        if (isTorn) {
            torn.add(gap);
        }
    }

    /** Whether a segment once went on to an offset. The cleaner writes new indexes, so this is never its work. */
    private boolean isIndexed(long base, long offset) {
        Path folder = folderOf.apply(base);
        if (SegmentHeaders.file(folder, base).toString().endsWith(SegmentHeaders.SWAP)) {
            return false;
        }
        try (OpenFile index = new OpenFile(folder.resolve(SegmentHeaders.name(base, TimeEntry.ENDING)))) {
            return TimeEntry.lastWritten(index).filter(last -> base + last.offset() >= offset).isPresent();
        } catch (IOException noIndex) {
            return false;
        }
    }

    private void verify(long base) throws IOException {
        if (base < swappedUpTo) {
            return;
        } else if (cut.isEmpty() && base > end) {
            addGap(new Run(-1, end, base), isIndexed(lastSegment, end));
            end = base;
        }
        lastSegment = base;
        Path segment = SegmentHeaders.file(folderOf.apply(base), base);
        try (SoundBatches batches = new SoundBatches(segment, base)) {
            long position = 0;
            for (Optional<Batch> next = batches.next(); next.isPresent(); next = batches.next()) {
                if (next.get().position() > position && cut.isEmpty()) {
                    cut = Optional.of(new RecoveredLog.Hole(base, position));
                }
                take(next.get());
                position = next.get().endPosition();
            }
            if (position < batches.length() && cut.isEmpty()) {
                cut = Optional.of(new RecoveredLog.Hole(base, position));
            }
        }
        if (segment.toString().endsWith(SegmentHeaders.SWAP)) {
            swappedUpTo = end;
        }
    }

    private void take(Batch batch) {
        if (cut.isPresent()) {
            append(behindHole, batch.epoch(), batch.offset(), batch.end());
            return;
        }
        // Within a segment, only compaction skips offsets.
        append(kept, batch.epoch(), end, batch.end());
        end = batch.end();
        if (batch.control()) {
            open.remove(batch.transaction());
        } else if (batch.transaction() >= 0) {
            open.putIfAbsent(batch.transaction(), batch.offset());
        }
    }

    private static void append(List<Run> runs, int epoch, long from, long to) {
        int last = runs.size() - 1;
        if (last >= 0 && runs.get(last).epoch() == epoch && runs.get(last).to() == from) {
            runs.set(last, new Run(epoch, runs.get(last).from(), to));
        } else {
            runs.add(new Run(epoch, from, to));
        }
    }
}
