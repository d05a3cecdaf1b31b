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
 * is not sound. This does the same, but only for the batches of the last minutes.
 */
final class UnsyncedTail {
    /** Linux writes pages back after 30 seconds by default. Older batches are not read: there can be terabytes of them. */
    private static final long UNSYNCED_MS = 120_000;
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
            return with(folder.log(), Stream.concat(folder.flaws().stream(), Stream.of(new Flaw(Flaw.Type.UNREAD, "", 0))));
        }
    }

    /** Empty if the batches of a segment, from an offset on, are sound up to its end. */
    private Optional<PartitionFolder> cutIn(long base, long start) throws IOException {
        try (SegmentHeaders headers = new SegmentHeaders(folder.file().path(), base)) {
            headers.skipTowards(start);
            Optional<Header> last = Optional.empty();
            long stop = headers.position();
            Optional<Header> next = headers.next();
            while (next.isPresent() && headers.checksumPasses(stop, headers.position())) {
                last = next;
                stop = headers.position();
                next = headers.next();
            }
            boolean beforeKafka011 = last.isEmpty() && next.isEmpty() && headers.flaw().isEmpty();
            if (stop == headers.length() || beforeKafka011) {
                return Optional.empty();
            }
            long end = last.isPresent() ? last.get().end() : next.map(Header::offset).orElse(base);
            int epoch = last.map(Header::epoch).orElseGet(() -> notedEpochBelow(end));
            Stream<Flaw> hole = goesOn(headers, base, next.map(Header::end).orElse(end))
                ? Stream.of(new Flaw(Flaw.Type.HOLE, SegmentHeaders.name(base, ".log"), stop)) : Stream.empty();
            // Kafka's cut settles whatever else was wrong with the end.
            Stream<Flaw> others = folder.flaws().stream()
                .filter(flaw -> flaw.type() != Flaw.Type.TORN && flaw.type() != Flaw.Type.BAD_HEADER);
            Extent log = new Extent(Math.min(folder.log().start(), end), end, true, epoch);
            return Optional.of(with(log, Stream.concat(others, hole)));
        }
    }

    /**
     * Whether anything is left of the log behind the place that the headers have reached.
     *
     * @param reached the offset at that place
     */
    private boolean goesOn(SegmentHeaders headers, long base, long reached) throws IOException {
        if (folder.tail().orElseThrow().base() > base || folder.log().exact() && reached < folder.log().end()) {
            return true;
        }
        long at = headers.position();
        boolean endsWithinBatch = headers.flaw().equals(Optional.of(SegmentHeaders.Flaw.TORN))
            && !headers.isZero(at, at + BatchHeader.PREFIX);
        return !endsWithinBatch && !headers.isZero(at + BatchHeader.LENGTH, at + LONGEST_HOLE);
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

    private PartitionFolder with(Extent log, Stream<Flaw> flaws) {
        return new PartitionFolder(folder.file(), folder.name(), folder.topicId(), folder.epochs(), folder.segments(), log,
            folder.highWatermark(), flaws.toList(), folder.tail());
    }
}
