package kraftaudit.reader.record;

import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/**
 * A release of Kafka, as its two jars describe it.
 *
 * @param version as in the names of the jars
 * @param files   the names of the jars in reports
 */
public record KafkaBuild(String version, List<String> files, JarRecords records, JarLevels levels) {
    public KafkaBuild {
        files = List.copyOf(files);
    }

    /** The first level that has the ClusterIdRecord; empty if there is no such record, or the jars do not show one level. */
    public OptionalInt clusterIdLevel() {
        List<Integer> found = levels.supports().entrySet().stream().filter(method -> isOfClusterId(method.getKey()))
            .map(Map.Entry::getValue).distinct().toList();
        return records.clusterId().isPresent() && found.size() == 1 ? OptionalInt.of(found.getFirst()) : OptionalInt.empty();
    }

    /** Whether neither jar has a trace of KIP-1262. */
    public boolean lacksClusterId() {
        return !records.mentionsClusterId() && levels.supports().keySet().stream().noneMatch(KafkaBuild::isOfClusterId);
    }

    private static boolean isOfClusterId(String method) {
        return method.startsWith("isClusterId");
    }
}
