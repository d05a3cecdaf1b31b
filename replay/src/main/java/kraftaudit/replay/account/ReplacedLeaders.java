package kraftaudit.replay.account;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.health.Dependencies;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.PartitionState;

/**
 * When partitions were taken from their leaders. Not each of those had a fault: a healthy broker is fenced too if its heartbeats
 * do not reach the active controller.
 */
final class ReplacedLeaders {
    private final Map<String, NavigableMap<Long, Replaced>> byPartition = new HashMap<>();

    /** @param fenced the partition until then; empty if its leader handed it over in a controlled shutdown */
    record Replaced(int broker, Optional<PartitionState> fenced) {
    }

    /** @param wanted the names of the partitions that will be asked for */
    ReplacedLeaders(Dependencies dependencies, Set<String> wanted) {
        if (wanted.isEmpty()) {
            return;
        }
        wanted.forEach(name -> byPartition.put(name, new TreeMap<>()));
        dependencies.relieved().stream().filter(Dependencies.Share::led).forEach(share -> add(share.partition(),
            share.relief().orElseThrow().timestamp(), new Replaced(share.broker(), Optional.of(share.before()))));
        for (Dependencies.Handover handover : dependencies.handovers()) {
            Replaced leader = new Replaced(handover.broker(), Optional.empty());
            handover.partitions().forEach(partition -> add(partition, handover.at().timestamp(), leader));
        }
    }

    private void add(Entity partition, long time, Replaced leader) {
        Optional.ofNullable(byPartition.get(partition.name())).ifPresent(own -> own.put(time, leader));
    }

    /** The latest come first. */
    Stream<Replaced> of(String partition, Interval time) {
        return byPartition.getOrDefault(partition, Collections.emptyNavigableMap())
            .subMap(Math.min(time.first(), time.last()), true, time.last(), true).reversed().values().stream();
    }
}
