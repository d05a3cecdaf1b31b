package kraftaudit.replay.account.nodes;

import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import kraftaudit.replay.account.nodes.Meaning.Trait;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.textlog.Field;
import kraftaudit.replay.textlog.KafkaProcess;
import kraftaudit.replay.textlog.LogEvent;
import kraftaudit.replay.textlog.NodeLog;

/**
 * Decides when an error in a text log has ended: some node logs, or the metadata log records, that what failed works again.
 * Kafka does not log that for every error, and a log can end too soon for silence to show it.
 */
public final class Remedies {
    /** How long brokers take to apply a record, and to get the answers to calls that were under way. */
    private static final long APPLIED_WITHIN_MS = 1_000;
    /** A call to a controller is given up within this time. */
    private static final long TIMEOUT_MS = 3_000;
    private static final Set<String> OTHER_SIGNS = Set.of("BROKER_UNFENCED", "ISR_UPDATED", "CREDENTIAL_STORED");

    private final TextLogs logs;
    /** The few events of each log that can show a remedy. */
    private final Map<NodeLog, List<LogEvent>> signs = new IdentityHashMap<>();
    private final OptionalLong credentialStored;

    /** @param credentialStored the time of the metadata log's last change of a credential, unless that removed one */
    public Remedies(TextLogs logs, OptionalLong credentialStored) {
        this.logs = logs;
        this.credentialStored = credentialStored;
        logs.nodes().forEach(log -> signs.put(log, signsIn(log)));
    }

    /**
     * What has happened since the last repeat of an error, if that ends it.
     *
     * @param node one of the logs that this was made with
     */
    public Optional<Remedy> of(NodeLog node, LogEvent error) {
        return Meaning.of(error).endedBy().stream().filter(remedy -> hasHappened(remedy, node, error))
            .findFirst();
    }

    /** Whether a controller has fenced a broker, has led the quorum ever since, and has not let the broker back in. */
    public boolean isStillFenced(NodeLog controller, LogEvent event) {
        return event.is("BROKER_FENCED") && !hasNewLeader(controller, event.last().millis()) && of(controller, event).isEmpty();
    }

    private boolean hasHappened(Remedy remedy, NodeLog node, LogEvent error) {
        long last = error.last().millis();
        return switch (remedy) {
            case PEER_STARTED -> hasPeerStarted(node, error);
            case BROKER_UNFENCED -> wasUnfenced(node, error);
            // A call that was under way to the old leader still times out.
            case NEW_LEADER -> hasNewLeader(node, node.last().millis() > last + TIMEOUT_MS ? last - TIMEOUT_MS : last);
            case ISR_CHANGED -> hasIsrChanged(node, last);
            case CREDENTIAL_STORED -> hasNewCredential(node, last);
            case ADDRESS_CORRECTED -> false;
        };
    }

    /** A peer that refused the node can do so again, so the node must have had time to call it. */
    private boolean hasPeerStarted(NodeLog node, LogEvent error) {
        Optional<String> peer = error.peer();
        boolean refused = !error.is("NODE_UNREACHABLE");
        return onClockOf(node).filter(log -> peer.isPresent() ? id(log).equals(peer) : log != node)
            .flatMap(log -> log.current().flatMap(KafkaProcess::ready).stream())
            .anyMatch(ready -> ready.compareTo(error.last()) > 0
                && (!refused || node.last().millis() > ready.millis() + APPLIED_WITHIN_MS));
    }

    /** The broker that was fenced, or the one whose heartbeats failed. For other errors, any broker will do. */
    private boolean wasUnfenced(NodeLog node, LogEvent error) {
        boolean own = error.is("HEARTBEAT_FAILED");
        Optional<String> broker = own ? id(node) : error.field(Field.NODE);
        long since = error.last().millis() - (own ? APPLIED_WITHIN_MS : 0);
        return onClockOf(node).flatMap(log -> after(log, "BROKER_UNFENCED", since))
            .anyMatch(event -> broker.isEmpty() || event.field(Field.NODE).equals(broker));
    }

    /** The last refusals can follow the change, and the partition can have another leader by then. */
    private boolean hasIsrChanged(NodeLog node, long lastRefusal) {
        boolean stoppedWithChange = onClockOf(node).flatMap(log -> after(log, "ISR_UPDATED", lastRefusal - APPLIED_WITHIN_MS))
            .anyMatch(change -> change.last().millis() < lastRefusal + APPLIED_WITHIN_MS);
        boolean couldFailAgain = node.last().millis() > lastRefusal + TIMEOUT_MS;
        return after(node, "ISR_UPDATED", lastRefusal).findAny().isPresent() || stoppedWithChange && couldFailAgain;
    }

    private boolean hasNewLeader(NodeLog node, long since) {
        return signs.get(node).stream().anyMatch(event -> Trait.NEW_LEADER.isIn(event) && event.last().millis() > since);
    }

    /** The credential can be somebody else's, so the node must have had time to fail again. */
    private boolean hasNewCredential(NodeLog node, long lastFailure) {
        long since = lastFailure - APPLIED_WITHIN_MS;
        boolean recorded = hasZone(node) && credentialStored.orElse(since) > since;
        boolean logged = onClockOf(node).anyMatch(log -> after(log, "CREDENTIAL_STORED", since).findAny().isPresent());
        return (recorded || logged) && node.last().millis() > lastFailure + APPLIED_WITHIN_MS;
    }

    private Stream<NodeLog> onClockOf(NodeLog node) {
        return onClockOf(node, logs);
    }

    /** The logs of a node's cluster whose times can be compared with its own. */
    static Stream<NodeLog> onClockOf(NodeLog node, TextLogs logs) {
        return logs.nodes().stream().filter(log -> log == node || hasZone(node) && hasZone(log))
            .filter(log -> log.clusterId().isEmpty() || node.clusterId().isEmpty() || log.clusterId().equals(node.clusterId()));
    }

    private static boolean hasZone(NodeLog log) {
        return log.last().utc().isPresent();
    }

    private Stream<LogEvent> after(NodeLog log, String id, long time) {
        return signs.get(log).stream().filter(event -> event.is(id) && event.last().millis() > time);
    }

    private static List<LogEvent> signsIn(NodeLog log) {
        return log.events().stream().filter(event -> Trait.NEW_LEADER.isIn(event) || OTHER_SIGNS.contains(event.kind()))
            .toList();
    }

    private static Optional<String> id(NodeLog log) {
        return log.nodeId().stream().mapToObj(Integer::toString).findFirst();
    }
}
