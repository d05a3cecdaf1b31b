package kraftaudit.audit.facts.words;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import kraftaudit.replay.health.Cause;

/** What began or ended episodes. */
public final class CauseWords {
    private CauseWords() {
    }

    /** A clause. */
    public static String of(Cause cause) {
        return of(cause.type(), cause.node() < 0 ? List.of() : List.of(cause.node()), Naming.BY_ROLE);
    }

    static List<String> of(Stream<Cause> causes, Naming naming) {
        Map<Cause.Type, Set<Integer>> nodes = new LinkedHashMap<>();
        causes.forEach(cause -> nodes.computeIfAbsent(cause.type(), type -> new TreeSet<>()).add(cause.node()));
        return nodes.entrySet().stream().map(same -> of(same.getKey(), same.getValue().stream().filter(node -> node >= 0)
            .toList(), naming)).toList();
    }

    private static String of(Cause.Type type, List<Integer> ids, Naming naming) {
        String brokers = ids.isEmpty() ? "a broker" : naming.of("broker", ids);
        String were = brokers + (ids.size() > 1 ? " were" : " was");
        String controllers = ids.isEmpty() ? "a controller" : naming.of("controller", ids);
        return switch (type) {
            case BEFORE_LOG -> ids.isEmpty() ? "the cause is in records that no copy holds" : were
                + " already down before the first copied record";
            case GAP -> "not known, because the next records are in no copy";
            case CONTROLLED_SHUTDOWN -> were + " shut down";
            case FENCED -> brokers + " stopped sending heartbeats";
            case STOPPED -> were + " fenced";
            case RESTARTED -> brokers + " restarted without a controlled shutdown";
            case REGISTERED -> brokers + " registered";
            case UNFENCED -> were + " unfenced";
            case UNREGISTERED -> were + " unregistered";
            case DIRECTORY_FAILED -> brokers + " lost a log directory";
            case ISR_SHRANK -> brokers + " fell out of sync";
            case ISR_GREW -> "replicas came back into sync";
            case LEADER_LOST -> "the leader was lost";
            case ELECTED -> were + " elected";
            case UNCLEAN_ELECTION -> "an unclean election chose " + brokers;
            case MIN_ISR_CHANGED -> "min.insync.replicas changed";
            case CREATED -> "partitions were created";
            case DELETED -> "the topic was deleted";
            case REASSIGNED -> "replicas were reassigned";
            case CANCELLED -> "the reassignment was cancelled";
            case LAST_RECORD -> (ids.isEmpty() ? "the leader of the quorum" : controllers)
                    + " wrote its last record that was kept";
            case DISCARDED_CHANGE -> controllers + " wrote a change that was later discarded";
            case QUORUM_LEADER -> controllers + " took over";
        };
    }
}
