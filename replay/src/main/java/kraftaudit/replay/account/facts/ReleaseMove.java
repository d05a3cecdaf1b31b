package kraftaudit.replay.account.facts;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import kraftaudit.replay.textlog.KafkaProcess;
import kraftaudit.replay.textlog.NodeLog;

/**
 * A node started with another release of Kafka than the one that it had run before.
 *
 * @param time when that process began, in milliseconds since 1970
 */
public record ReleaseMove(int node, String from, String to, long time, Evidence evidence) {
    /** In the order of time. Each log has a node id and a time zone. */
    public static List<ReleaseMove> in(List<NodeLog> logs) {
        List<ReleaseMove> moves = new ArrayList<>();
        for (NodeLog log : logs) {
            List<KafkaProcess> named = log.processes().stream().filter(process -> process.release().isPresent()).toList();
            for (int i = 1; i < named.size(); i++) {
                KafkaProcess next = named.get(i);
                if (!next.release().equals(named.get(i - 1).release())) {
                    moves.add(new ReleaseMove(log.nodeId().orElseThrow(), named.get(i - 1).release().orElseThrow(),
                        next.release().orElseThrow(), next.first().millis(), Evidence.logged(next.line())));
                }
            }
        }
        moves.sort(Comparator.comparingLong(ReleaseMove::time));
        return moves;
    }
}
