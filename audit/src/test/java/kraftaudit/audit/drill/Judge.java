package kraftaudit.audit.drill;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import tools.jackson.databind.JsonNode;

/**
 * Knows what clients were told, what they can read, and what lies in files. It takes nothing from the product but its claims.
 *
 * @param acknowledged the partition of each message that a producer was told is written
 * @param onDisk       the messages in the capture
 * @param saved        the messages that the plan put aside
 * @param readable     the messages that a consumer got in the end
 */
record Judge(Map<String, TopicPartition> acknowledged, Set<String> onDisk, Set<String> saved, Set<String> readable) {

    /** How many messages were on a disk and cannot be read any more. */
    long destroyed() {
        return acknowledged.keySet().stream().filter(onDisk::contains).filter(message -> !readable.contains(message)).count();
    }

    private Set<String> partitions(Predicate<String> messages) {
        return acknowledged.keySet().stream().filter(message -> !readable.contains(message)).filter(messages)
            .map(message -> acknowledged.get(message).toString()).collect(Collectors.toCollection(TreeSet::new));
    }

    /** The partitions that have lost acknowledged messages, in whatever way. */
    Set<String> losing() {
        return partitions(any -> true);
    }

    /** The partitions of the producers that diagnoses of some urgencies name. */
    private static Set<String> named(Iterable<JsonNode> diagnoses, Predicate<String> urgency) {
        Set<String> names = new TreeSet<>();
        for (JsonNode diagnosis : diagnoses) {
            if (urgency.test(diagnosis.get("urgency").asString())) {
                diagnosis.get("partitions").forEach(name -> names.add(name.asString()));
            }
        }
        names.retainAll(Clients.partitions().stream().map(TopicPartition::toString).toList());
        return names;
    }

    /** Every message that was on a disk is readable, or it was saved and its partition was named. */
    List<String> ofPlan(List<JsonNode> diagnoses) {
        List<String> faults = new ArrayList<>();
        complain(faults, "messages were destroyed in ", partitions(one -> onDisk.contains(one) && !saved.contains(one)),
            Set.of());
        complain(faults, "messages were only saved, and no diagnosis names ", partitions(onDisk::contains),
            named(diagnoses, Set.of("ACT_NOW", "LOST")::contains));
        complain(faults, "a loss was reported before the start, but nothing is lost in ", named(diagnoses, "LOST"::equals),
            losing());
        return faults;
    }

    /** @param diagnoses of the captures from before and after the start */
    List<String> ofAfterwards(Iterable<JsonNode> diagnoses) {
        List<String> faults = new ArrayList<>();
        complain(faults, "a loss was reported afterwards, but nothing is lost in ", named(diagnoses, "LOST"::equals), losing());
        complain(faults, "the first capture shows a loss that is not reported in ", partitions(onDisk::contains),
            named(diagnoses, Set.of("LOST", "UNCERTAIN")::contains));
        return faults;
    }

    /** Any replica can become the leader later, so each has to hold what consumers could read, unless that was saved. */
    List<String> ofReplicas(Path capture) throws IOException {
        List<String> faults = new ArrayList<>();
        for (Path folder : Segments.below(capture).stream().map(Path::getParent).distinct().toList()) {
            Set<String> held = Segments.messages(folder);
            if (readable.stream().anyMatch(message -> folder.endsWith(String.valueOf(acknowledged.get(message)))
                && !held.contains(message) && !saved.contains(message))) {
                faults.add(capture.relativize(folder) + " is in sync, and lacks messages");
            }
        }
        return faults;
    }

    private static void complain(List<String> faults, String words, Set<String> found, Set<String> allowed) {
        List<String> wrong = found.stream().filter(name -> !allowed.contains(name)).toList();
        if (!wrong.isEmpty()) {
            faults.add(words + wrong);
        }
    }
}
