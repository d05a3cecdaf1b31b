package kraftaudit.replay.nodes;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import kraftaudit.replay.cluster.Field;
import kraftaudit.replay.cluster.LogEvent;
import kraftaudit.replay.cluster.LogLine;
import kraftaudit.replay.cluster.LogTime;
import kraftaudit.replay.cluster.NodeLog;
import kraftaudit.replay.cluster.TextLogs;

/**
 * A node whose text log stops without an ending, and which other nodes fail to reach from then until their own logs end.
 *
 * @param since   the time of its last line
 * @param callers the nodes that try to reach it
 * @param line    where one of them says so
 */
public record Unanswered(LogTime since, List<Integer> callers, LogLine line) {
    /** Nodes retry each other every few seconds. */
    static final long RETRY_MS = 5_000;

    public Unanswered {
        callers = List.copyOf(callers);
    }

    /** Silence alone is no evidence, because idle nodes are silent. */
    static Optional<Unanswered> of(int node, TextLogs logs) {
        Optional<NodeLog> own = logs.ofNode(node).stream().max(Comparator.comparing(NodeLog::last))
            .filter(log -> log.last().utc().isPresent() && log.current().filter(last -> last.ending().isEmpty()).isPresent());
        if (own.isEmpty()) {
            return Optional.empty();
        }
        LogTime since = own.get().last();
        SortedMap<Integer, LogEvent> calls = new TreeMap<>();
        for (NodeLog other : logs.nodes()) {
            if (other.nodeId().isPresent() && other.last().utc().isPresent()) {
                other.events().stream().filter(event -> isCallTo(node, event))
                    .filter(event -> event.last().millis() - since.millis() > RETRY_MS)
                    .filter(event -> other.last().millis() - event.last().millis() <= RETRY_MS).findFirst()
                    .ifPresent(event -> calls.put(other.nodeId().getAsInt(), event));
            }
        }
        return calls.values().stream().findFirst().map(call -> new Unanswered(since, List.copyOf(calls.keySet()), call.line()));
    }

    private static boolean isCallTo(int node, LogEvent event) {
        return event.is("NODE_UNREACHABLE") && event.field(Field.NODE).equals(Optional.of(Integer.toString(node)));
    }
}
