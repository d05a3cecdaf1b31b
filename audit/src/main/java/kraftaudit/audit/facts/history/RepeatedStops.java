package kraftaudit.audit.facts.history;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import kraftaudit.replay.health.Cause;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Incident;

/** A node that was stopped again and again, although no single stop was a failure. It is the node's busiest hour. */
public record RepeatedStops(int node, int times, int withinSeconds) {
    /** An upgrade can restart each node three times. */
    private static final int FEWEST = 4;
    private static final long HOUR = Duration.ofHours(1).toMillis();

    static List<RepeatedStops> in(List<Incident> incidents) {
        Map<Integer, RepeatedStops> byNode = new TreeMap<>();
        // A combined node shows each stop in both roles.
        for (Episode.Type type : List.of(Episode.Type.BROKER_DOWN, Episode.Type.CONTROLLER_RESTART)) {
            stops(incidents, type).forEach((node, times) -> busiestHour(node, times)
                .ifPresent(found -> byNode.putIfAbsent(node, found)));
        }
        return List.copyOf(byNode.values());
    }

    private static Map<Integer, List<Long>> stops(List<Incident> incidents, Episode.Type type) {
        return incidents.stream().filter(Incident::planned).flatMap(routine -> routine.of(type).stream()).map(Episode::began)
            .filter(stop -> type == Episode.Type.CONTROLLER_RESTART || stop.type() != Cause.Type.REGISTERED)
            .sorted(Comparator.comparingLong(Cause::time))
            .collect(Collectors.groupingBy(Cause::node, Collectors.mapping(Cause::time, Collectors.toList())));
    }

    private static Optional<RepeatedStops> busiestHour(int node, List<Long> times) {
        RepeatedStops most = new RepeatedStops(node, 0, 0);
        int first = 0;
        for (int last = 0; last < times.size(); last++) {
            while (times.get(last) - times.get(first) > HOUR) {
                first++;
            }
            if (last - first + 1 >= most.times) {
                most = new RepeatedStops(node, last - first + 1, (int) Math.ceil((times.get(last) - times.get(first)) / 1000.0));
            }
        }
        return Optional.of(most).filter(found -> found.times >= FEWEST);
    }
}
