package kraftaudit.replay.nodes;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import kraftaudit.replay.cluster.Ending;
import kraftaudit.replay.cluster.KafkaProcess;
import kraftaudit.replay.cluster.LogEvent;
import kraftaudit.replay.cluster.LogTime;
import kraftaudit.replay.cluster.NodeLog;
import kraftaudit.replay.cluster.TextLogs;

/**
 * A node that is down or out of reach at the end while others go on, as far as the text logs alone show it. They do not show why
 * it stays away.
 */
public sealed interface Missing permits Missing.ShutDown, Missing.FormerLeader, Unanswered {
    LogTime since();

    /** @param starting its last process, if that has neither finished starting nor ended */
    record ShutDown(LogTime since, Optional<KafkaProcess> starting) implements Missing {
    }

    /** It lost the lead of the quorum, and {@link Reachability#BROKEN nothing has reached it} since. */
    record FormerLeader(LogTime since) implements Missing {
    }

    /** @param log one of {@code all} */
    static Optional<Missing> of(NodeLog log, TextLogs all) {
        if (log.nodeId().isEmpty() || log.last().utc().isEmpty()) {
            return Optional.empty();
        }
        int node = log.nodeId().getAsInt();
        TextLogs cluster = new TextLogs(Remedies.onClockOf(log, all).toList(), List.of());
        if (cluster.ofNode(node).stream().anyMatch(other -> other.last().compareTo(log.last()) > 0)) {
            return Optional.empty();
        }
        if (log.current().filter(Missing::serves).isPresent()) {
            // A caller that has never finished starting may have a wrong address.
            return Unanswered.of(node, cluster).filter(silence -> isAnyServing(silence.callers(), cluster))
                .map(Missing.class::cast).or(() -> formerLeader(log, cluster));
        }
        Optional<KafkaProcess> starting = log.current().filter(process -> process.ending().isEmpty());
        return log.processes().stream().filter(Missing::hasServed).reduce((earlier, later) -> later).flatMap(KafkaProcess::ending)
            .filter(ending -> CauseKind.of(ending) == CauseKind.STOPPED && isOutlived(ending, cluster))
            .map(ending -> new ShutDown(ending.at(), starting));
    }

    private static boolean isAnyServing(List<Integer> nodes, TextLogs cluster) {
        return nodes.stream().flatMap(node -> cluster.ofNode(node).stream()).flatMap(log -> log.current().stream())
            .anyMatch(Missing::hasServed);
    }

    private static Optional<Missing> formerLeader(NodeLog log, TextLogs cluster) {
        return log.events().stream().filter(event -> event.is(Stalls.LOST_LEAD)).max(Comparator.comparing(LogEvent::last))
            .filter(resigned -> Reachability.of(log, resigned, cluster) == Reachability.BROKEN)
            .map(resigned -> new FormerLeader(resigned.last()));
    }

    /** Whether a process has finished starting, and its log shows no end. */
    static boolean serves(KafkaProcess process) {
        return hasServed(process) && process.ending().isEmpty();
    }

    private static boolean hasServed(KafkaProcess process) {
        return process.ready().isPresent() || !process.startSeen();
    }

    /** Nodes that are stopped to be copied end together. */
    private static boolean isOutlived(Ending ending, TextLogs cluster) {
        return cluster.nodes().stream().filter(log -> log.nodeId().isPresent()).flatMap(log -> log.current().stream())
            .anyMatch(process -> serves(process) && process.last().millis() - ending.at().millis() > Unanswered.RETRY_MS);
    }
}
