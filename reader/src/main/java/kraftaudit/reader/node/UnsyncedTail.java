package kraftaudit.reader.node;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.reader.batch.BatchHeader;
import kraftaudit.reader.folder.SegmentHeaders;
import kraftaudit.reader.folder.SegmentHeaders.Header;
import kraftaudit.reader.identity.LeaderEpochs;
import kraftaudit.reader.node.PartitionFolder.Extent;
import kraftaudit.reader.node.PartitionFolder.Flaw;

/**
 * Looks for a hole among the last batches of a folder. Pages reach the disk in any order, so after a power loss a log can go on
 * behind one that never did. Kafka then reads the segments from the recovery point on, and cuts the log at the first batch that
 * is not sound. This follows the batch headers, so it does not find a hole that lies within one batch.
 */
final class UnsyncedTail {
    /** Linux writes pages back after 30 seconds by default. Older batches are not read: there can be terabytes of them. */
    private static final long UNSYNCED_MS = 120_000;
    private static final int PAGE = 4096;
    /** How far zeros are followed, to see whether the log goes on. A preallocated segment has up to a gigabyte of them. */
    private static final int LONGEST_HOLE = 1 << 20;

    private final PartitionFolder folder;
    /** The base offsets of the segments that Kafka reads again. */
    private final List<Long> segments;

    UnsyncedTail(PartitionFolder folder, long recoveryPoint) {
        this.folder = folder;
        segments = from(folder.segments(), recoveryPoint);
    }

    /** The segment that holds an offset, and the later ones. */
    private static List<Long> from(List<Long> segments, long offset) {
        int first = 0;
        while (first + 1 < segments.size() && segments.get(first + 1) <= offset) {
            first++;
        }
        return segments.subList(first, segments.size());
    }

    /** The folder with the end that Kafka will give it. */
    PartitionFolder recovered() {
        try {
            long start = start();
            for (long base : from(segments, start)) {
                Optional<PartitionFolder> cut = cutIn(base, start);
                if (cut.isPresent()) {
                    return cut.get();
                }
            }
            return folder;
        } catch (IOException unreadable) {
            return with(folder.log(), List.of(new Flaw(Flaw.Type.UNREAD, "", 0)));
        }
    }

    /** Empty if the batches of a segment, from an offset on, are as the folder has them. */
    private Optional<PartitionFolder> cutIn(long base, long start) throws IOException {
        try (SegmentHeaders headers = new SegmentHeaders(folder.file().path(), base)) {
            headers.skipTowards(start);
            Optional<Header> last = Optional.empty();
            long lastAt = headers.position();
            long stop = lastAt;
            for (Optional<Header> next = headers.next(); next.isPresent(); next = headers.next()) {
                last = next;
                lastAt = stop;
                stop = headers.position();
            }
            // Without a flaw, the messages of this segment are from before Kafka 0.11.
            if (headers.isAtEnd() || headers.flaw().isEmpty() && last.isEmpty()) {
                return Optional.empty();
            }
            boolean zeros = headers.isZero(stop, stop + BatchHeader.PREFIX);
            long page = (stop - 1) / PAGE * PAGE;
            boolean lastIsHit = zeros && page > lastAt && headers.isZero(page, stop);
            long reached = last.map(Header::end).orElse(base);
            boolean goesOn = reached < folder.log().end() || zeros && !headers.isZero(stop, stop + LONGEST_HOLE);
            if (!goesOn && !lastIsHit) {
                return Optional.empty();
            }
            long end = lastIsHit ? last.orElseThrow().offset() : reached;
            int epoch = last.filter(any -> !lastIsHit).map(Header::epoch).orElseGet(() -> notedEpochBelow(end));
            Flaw hole = new Flaw(Flaw.Type.HOLE, SegmentHeaders.name(base, ".log"), lastIsHit ? lastAt : stop);
            return Optional.of(with(new Extent(Math.min(folder.log().start(), end), end, true, epoch),
                goesOn ? List.of(hole) : List.of()));
        }
    }

    /** An offset that was written well before the last one, found in steps that grow. */
    private long start() throws IOException {
        long end = folder.log().end();
        Optional<Header> last = batchAt(end - 1);
        for (long back = 16; last.isPresent() && back > 0 && end - back > segments.get(0); back *= 2) {
            if (batchAt(end - back).filter(batch -> batch.lastTime() < last.get().lastTime() - UNSYNCED_MS).isPresent()) {
                return end - back;
            }
        }
        return segments.get(0);
    }

    /** The first batch of its segment that ends after an offset; empty if there is none, or damage comes first. */
    private Optional<Header> batchAt(long offset) throws IOException {
        try (SegmentHeaders headers = new SegmentHeaders(folder.file().path(), from(segments, offset).get(0))) {
            headers.skipTowards(offset);
            Optional<Header> next = headers.next();
            while (next.isPresent() && next.get().end() <= offset) {
                next = headers.next();
            }
            return next;
        }
    }

    private int notedEpochBelow(long end) {
        return folder.epochs().stream().filter(start -> start.startOffset() < end).mapToInt(LeaderEpochs.Start::epoch).max()
            .orElse(-1);
    }

    private PartitionFolder with(Extent log, List<Flaw> more) {
        List<Flaw> flaws = Stream.concat(folder.flaws().stream(), more.stream()).toList();
        return new PartitionFolder(folder.file(), folder.name(), folder.topicId(), folder.epochs(), folder.segments(), log,
            folder.highWatermark(), flaws, folder.tail());
    }
}
