package kraftaudit.replay.account;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.health.Dependencies;

/**
 * The leaders that lost a partition without a controlled shutdown. Not each of them had a fault: a healthy broker is fenced too
 * if its heartbeats do not reach the active controller.
 */
final class FencedLeaders {
    private final Map<String, NavigableMap<Long, Dependencies.Share>> byPartition = new HashMap<>();

    /** @param wanted the names of the partitions that will be asked for */
    FencedLeaders(List<Dependencies.Share> replaced, Set<String> wanted) {
        for (Dependencies.Share share : wanted.isEmpty() ? List.<Dependencies.Share>of() : replaced) {
            String name = share.partition().name();
            if (wanted.contains(name)) {
                byPartition.computeIfAbsent(name, _ -> new TreeMap<>()).put(share.relief().orElseThrow().timestamp(), share);
            }
        }
    }

    /** The latest come first. */
    List<Dependencies.Share> of(String partition, Interval time) {
        return List.copyOf(byPartition.getOrDefault(partition, Collections.emptyNavigableMap())
            .subMap(time.first(), true, time.last(), true).reversed().values());
    }

    /** The last time that one broker lost a partition, up to some time. */
    Optional<Dependencies.Share> last(String partition, int broker, long by) {
        return byPartition.getOrDefault(partition, Collections.emptyNavigableMap()).headMap(by, true).reversed().values().stream()
            .filter(share -> share.broker() == broker).findFirst();
    }
}
