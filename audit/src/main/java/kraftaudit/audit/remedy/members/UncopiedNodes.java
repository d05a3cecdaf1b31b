package kraftaudit.audit.remedy.members;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.reader.event.Event;
import kraftaudit.replay.quorum.evidence.Registrations;
import kraftaudit.replay.state.Origin;

/** Finds the side of the nodes that were not copied. Such a node has the log in which it last registered or voted. */
final class UncopiedNodes {
    private record LastSigns(Map<Integer, Long> times) {
    }

    private UncopiedNodes() {
    }

    /** Those that acted in one history after all others had begun, and later than in any of those. */
    static List<Integer> on(Analysis side, List<Analysis> all) {
        if (all.size() == 1) {
            return List.of();
        }
        List<Integer> copied = all.stream().flatMap(one -> Rivals.ids(one).stream()).toList();
        return lastSigns(side).entrySet().stream().filter(sign -> !copied.contains(sign.getKey()))
            .filter(sign -> all.stream().filter(other -> other.cluster() != side.cluster())
                .allMatch(other -> sign.getValue() > lastSigns(other).getOrDefault(sign.getKey(), firstRecord(other))))
            .map(Map.Entry::getKey).sorted().toList();
    }

    private static long firstRecord(Analysis history) {
        return history.coverage().from().map(Origin::timestamp).orElse(-1L);
    }

    private static Map<Integer, Long> lastSigns(Analysis history) {
        return history.derived(LastSigns.class, self -> {
            Map<Integer, Long> times = new HashMap<>();
            Registrations.of(self.quorum()).all().stream().filter(Registrations.Registration::logged)
                .forEach(registration -> times.merge(registration.node(), registration.at().timestamp(), Math::max));
            self.cluster().events(Event.LeaderChange.class).forEach(election -> election.grantingVoters()
                .forEach(voter -> times.merge(voter.id(), election.at().timestamp(), Math::max)));
            return new LastSigns(times);
        }).times();
    }
}
