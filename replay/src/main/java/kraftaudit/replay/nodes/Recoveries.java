package kraftaudit.replay.nodes;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import kraftaudit.replay.cluster.Field;
import kraftaudit.replay.cluster.KafkaProcess;
import kraftaudit.replay.cluster.LogEvent;
import kraftaudit.replay.cluster.NodeLog;
import kraftaudit.replay.cluster.TextLogs;

/**
 * Decides when an error in a text log has ended: some node logs, or the metadata log records, that what failed works again.
 * Kafka does not log that for every error, and a log can end too soon for silence to show it.
 */
public final class Recoveries {
    /** How long brokers take to apply a record, and to get the answers to calls that were under way. */
    private static final long APPLIED_WITHIN_MS = 1_000;

    private final TextLogs logs;
    private final OptionalLong credentialStored;

    /** @param credentialStored the time of the metadata log's last change of a credential, unless that removed one */
    public Recoveries(TextLogs logs, OptionalLong credentialStored) {
        this.logs = logs;
        this.credentialStored = credentialStored;
    }

    /** Whether something has happened since the last repeat of an error that ends it. */
    public boolean haveEnded(NodeLog node, LogEvent error) {
        long last = error.last().millis();
        Optional<String> peer = error.field(Field.NODE);
        return switch (error.kind()) {
            case "NODE_UNREACHABLE" -> onClockOf(node).filter(log -> peer.isPresent() && id(log).equals(peer))
                .flatMap(log -> log.current().flatMap(KafkaProcess::ready).stream()).anyMatch(ready -> ready.millis() > last);
            case "BROKER_FENCED" -> wasUnfenced(node, peer, last);
            case "HEARTBEAT_FAILED" -> wasUnfenced(node, id(node), last - APPLIED_WITHIN_MS) || hasNewLeader(node, last);
            case "CONTROLLER_SLOW" -> after(node, "BROKER_UNFENCED", last).findAny().isPresent() || hasNewLeader(node, last);
            case "NOT_ENOUGH_REPLICAS" -> after(node, "ISR_UPDATED", last).findAny().isPresent();
            case "LOGIN_FAILED", "CLIENT_LOGIN_FAILED" -> hasNewCredential(node, last);
            default -> false;
        };
    }

    /** Whether a controller has fenced a broker, has led the quorum ever since, and has not let the broker back in. */
    public boolean isStillFenced(NodeLog controller, LogEvent event) {
        return event.is("BROKER_FENCED") && !hasNewLeader(controller, event.last().millis()) && !haveEnded(controller, event);
    }

    private boolean wasUnfenced(NodeLog node, Optional<String> broker, long since) {
        return broker.isPresent() && onClockOf(node).flatMap(log -> after(log, "BROKER_UNFENCED", since))
            .anyMatch(event -> event.field(Field.NODE).equals(broker));
    }

    private static boolean hasNewLeader(NodeLog node, long since) {
        return Stream.of("FOUND_LEADER", "BECAME_ACTIVE", Stalls.LOST_LEAD)
            .anyMatch(id -> after(node, id, since).findAny().isPresent());
    }

    /** The credential can be somebody else's, so the node must have had time to fail again. */
    private boolean hasNewCredential(NodeLog node, long lastFailure) {
        long since = lastFailure - APPLIED_WITHIN_MS;
        boolean recorded = hasZone(node) && credentialStored.orElse(since) > since;
        boolean logged = onClockOf(node).anyMatch(log -> after(log, "CREDENTIAL_STORED", since).findAny().isPresent());
        return (recorded || logged) && node.last().millis() > lastFailure + APPLIED_WITHIN_MS;
    }

    /** The logs of a node's cluster whose times can be compared with its own. */
    private Stream<NodeLog> onClockOf(NodeLog node) {
        return logs.nodes().stream().filter(log -> log == node || hasZone(node) && hasZone(log))
            .filter(log -> log.clusterId().isEmpty() || node.clusterId().isEmpty() || log.clusterId().equals(node.clusterId()));
    }

    private static boolean hasZone(NodeLog log) {
        return log.last().utc().isPresent();
    }

    private static Stream<LogEvent> after(NodeLog log, String id, long time) {
        return log.events().stream().filter(event -> event.is(id) && event.last().millis() > time);
    }

    private static Optional<String> id(NodeLog log) {
        return log.nodeId().stream().mapToObj(Integer::toString).findFirst();
    }
}
