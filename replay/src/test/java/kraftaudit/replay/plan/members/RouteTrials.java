package kraftaudit.replay.plan.members;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.replay.plan.members.Quorum.Ability;
import kraftaudit.replay.plan.members.States.Sort;
import kraftaudit.written.Sweep;

/** Plans routes, lets the {@link Judge} follow them, and counts the results. */
abstract class RouteTrials {
    final Random random = new Random(Sweep.seed(853));
    final Map<String, String> faults = new TreeMap<>();
    final Map<String, Integer> outcomes = new TreeMap<>();

    void assertSafeAndRarelyBlocked() {
        assertEquals("", String.join("\n", faults.values()), outcomes::toString);
        int blocked = outcomes.values().stream()
            .mapToInt(count -> count).sum() - outcomes.get("reached") - outcomes.get("recovery");
        assertTrue(blocked * 100 < outcomes.get("reached"), outcomes::toString);
    }

    void judge(boolean dynamic, List<Sort> voters, List<Sort> others, boolean everyTarget) {
        List<Set<Ability>> releases = List.of(States.OLDEST, States.NEWEST);
        for (Set<Ability> release : everyTarget ? releases : List.of(releases.get(random.nextInt(2)))) {
            Quorum state = States.of(dynamic, release, voters, others);
            int sets = 1 << state.members().size();
            for (Quorum quorum : Stream.of(state, States.leaderless(state), States.duringRemoval(state)).distinct().toList()) {
                IntStream chosen = everyTarget ? IntStream.range(1, sets) : IntStream.of(random.nextInt(1, sets));
                Stream.concat(Stream.of(Target.shownBy(quorum)),
                    chosen.mapToObj(bits -> States.target(quorum, bits, !release.isEmpty() && random.nextInt(4) == 0)))
                    .forEach(target -> judge(quorum, target, () -> (dynamic ? "dynamic " : "static ") + voters + others));
            }
        }
    }

    Route judge(Quorum quorum, Target target, Supplier<String> name) {
        Route route = RoutePlanner.plan(quorum, target);
        outcomes.merge(route.obstacle().map(Enum::name).orElse(route.recovers() ? "recovery" : "reached"), 1, Integer::sum);
        Judge.fault(quorum, route)
            .ifPresent(fault -> faults.computeIfAbsent(fault.replaceAll("\\[.*", ""), any -> fault + ": " + name.get() + " "
                + quorum.phase() + " " + quorum.abilities().size() + " to " + target + ": " + shown(route)));
        return route;
    }

    static String shown(Route route) {
        return route.moves().stream().map(move -> move.kind() + "" + move.nodes() + (move.list().isEmpty() ? "" : move.list()))
            .collect(Collectors.joining(" "));
    }
}
