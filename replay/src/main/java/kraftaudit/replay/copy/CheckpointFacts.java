package kraftaudit.replay.copy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import kraftaudit.reader.batch.Scan;
import kraftaudit.reader.batch.Sorted;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.CheckpointId;
import kraftaudit.reader.capture.FileKind;

/**
 * One checkpoint file of one copy.
 *
 * @param copy         name of the copy
 * @param scan         empty for a {@code .part} file, for which only the name is used
 * @param usable       whether its contents count: it has a header and a footer, and nothing in it is damaged
 * @param whyNot       why it is not usable
 * @param timestamp    timestamp of the last record contained, from the header; -1 for none
 * @param kraftVersion recorded level
 * @param voters       recorded set
 * @param features     levels by name
 * @param clusterIds   values of ClusterIdRecords, in the order of the file
 */
public record CheckpointFacts(String copy, CheckpointId id, CapturedFile file, Optional<Scan> scan, boolean usable, String whyNot,
                              long timestamp, OptionalInt kraftVersion, Optional<VoterSet> voters, Map<String, Integer> features,
                              List<String> clusterIds) {
    public CheckpointFacts {
        features = new TreeMap<>(features);
        clusterIds = List.copyOf(clusterIds);
    }

    /** Whether Kafka could start from it: it is usable, and was not about to be deleted. */
    public boolean startable() {
        return usable && file.kind() != FileKind.CHECKPOINT_DELETED;
    }

    /** The first of these checkpoints, sorted by end offset, that ends at or after an offset. */
    public static Optional<CheckpointFacts> firstFrom(List<CheckpointFacts> sorted, long offset) {
        int index = Sorted.first(sorted.size(), i -> sorted.get(i).id().endOffset() >= offset);
        return index < sorted.size() ? Optional.of(sorted.get(index)) : Optional.empty();
    }
}
