package kraftaudit.audit;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.replay.health.Incident;

/**
 * The findings that share a root cause: what is wrong, how urgent it is, why, and how we know.
 *
 * @param clusterId  empty if it is unknown, or if this is about several clusters
 * @param summary    one or two whole sentences
 * @param why        sentences about the cause and its consequences
 * @param time       when it began, in milliseconds since 1970
 * @param partitions the names of all partitions that have this urgency
 * @param evidence   places in the capture, as {@code dump} takes them or as names of files
 * @param rules      the ids of the broken rules, the root cause first
 * @param causeKind  such as {@code KILLED}, {@code DISK_FULL} or {@code NOT_SHOWN}; later releases can add kinds
 * @param causeNodes the nodes at which the cause lies; empty if it lies with the whole cluster, or that is unknown
 * @param related    a sentence for each other trouble that has the same cause
 */
public record Diagnosis(Urgency urgency, String clusterId, String summary, List<String> why, OptionalLong time,
                        List<Integer> nodes, List<String> partitions, List<String> evidence, List<String> rules,
                        Optional<Incident> incident, String causeKind, List<Integer> causeNodes, List<String> related) {
    /** All of {@link #why} as one text. */
    public String cause() {
        return String.join(" ", why);
    }
}
