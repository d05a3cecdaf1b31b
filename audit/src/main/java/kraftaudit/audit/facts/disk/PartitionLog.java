package kraftaudit.audit.facts.disk;

import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import kraftaudit.reader.space.FolderFiles;
import kraftaudit.reader.space.LargestTimestamp;

/**
 * One replica as Kafka loads it. Segments are named by their index.
 *
 * @param end           empty if it is unknown
 * @param highWatermark a lower bound; {@link Long#MAX_VALUE} if everything is committed at the start
 * @param cleanUpTo     from cleaner-offset-checkpoint
 */
record PartitionLog(String name, FolderFiles files, long start, OptionalLong end, long highWatermark, OptionalLong cleanUpTo) {
    List<Long> bases() {
        return files.segments();
    }

    int count() {
        return bases().size();
    }

    /** The bytes of the segments from one index up to another, exclusive. */
    long bytes(int from, int until) {
        return IntStream.range(from, until).mapToLong(files::length).sum();
    }

    /** The segment that holds an offset, or the first. */
    int segmentOf(long offset) {
        int found = Collections.binarySearch(bases(), offset);
        return found >= 0 ? found : Math.max(0, -found - 2);
    }

    boolean isSurelyCommitted(int segment) {
        long after = segment < count() - 1 ? bases().get(segment + 1) : end.orElse(Long.MAX_VALUE);
        return Math.max(highWatermark, start) >= after;
    }

    boolean isInFuture(int segment, StartTime now) {
        long timestamp = files.largestTimestamp(segment).atLeast();
        if (!now.isFuture(timestamp, true)) {
            return false;
        }
        return now.isFuture(timestamp, false) || IntStream.range(segment + 1, count()).mapToObj(files::largestTimestamp)
            .filter(LargestTimestamp::exact).anyMatch(later -> StartTime.isMuchEarlier(later.atLeast(), timestamp));
    }
}
