package kraftaudit.replay.quorum.clusterid;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.copy.Steps;

/**
 * A batch is committed as a whole. So if one batch has a level at offset 10 and a cluster id at 11, both count from high
 * watermark 12 on, and neither counts at 11.
 */
final class WholeBatches {
    private final Steps<Integer> levels;
    private final Steps<String> ids;
    private final Map<Long, Long> lastInBatch = new HashMap<>();

    WholeBatches(LogState log, Steps<Integer> levels) {
        this.levels = levels;
        ids = log.clusterId();
        for (List<RecordAt> batch : idsAndLevelsByBatch(log)) {
            batch.forEach(record -> lastInBatch.put(record.offset(), batch.getLast().offset()));
        }
    }

    private static Collection<List<RecordAt>> idsAndLevelsByBatch(LogState log) {
        return log.events().of(Event.ClusterId.class, Event.FeatureLevel.class).stream().map(LogState.Sourced::event)
            .filter(event -> !(event instanceof Event.FeatureLevel level) || level.name().equals(LogState.METADATA_VERSION))
            .map(Event::at).collect(Collectors.groupingBy(RecordAt::baseOffset)).values();
    }

    /** The offset of the last level or id in the batch of a record. */
    long lastOfBatch(long offset) {
        return lastInBatch.getOrDefault(offset, offset);
    }

    /** The last offset that counts at a high watermark. This steps back over the records of a batch that is not complete. */
    long lastInEffect(long highWatermark) {
        long offset = highWatermark - 1;
        while (lastInBatch.getOrDefault(lastChange(offset), -1L) > offset) {
            offset = lastChange(offset) - 1;
        }
        return offset;
    }

    private long lastChange(long offset) {
        return Math.max(ids.at(offset).offset(), levels.at(offset).offset());
    }
}
