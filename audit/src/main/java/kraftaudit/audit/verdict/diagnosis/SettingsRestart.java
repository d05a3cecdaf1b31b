package kraftaudit.audit.verdict.diagnosis;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Action.Type;
import kraftaudit.audit.remedy.Purpose;
import kraftaudit.replay.plan.members.Member.Trait;

/** The step that restarts running nodes after a plan has changed their settings. */
record SettingsRestart(Nodes nodes, List<Integer> restarted) {

    /**
     * Voters restart early if the other steps may need their settings. Otherwise they wait until the quorum has its voters back,
     * so that the restart does not cost it the leader. Brokers restart after all other starts, so that no broker that still
     * serves is stopped while the broken ones are down. No node restarts while a removed leader leads, because it could not
     * start again.
     *
     * @param withRoute adds the steps that change the quorum's members
     */
    List<Action> into(List<Action> sorted, UnaryOperator<List<Action>> withRoute) {
        List<Action> whole = withRoute.apply(sorted);
        if (restarted.isEmpty()) {
            return whole;
        }
        List<Action> edits = sorted.stream().filter(action -> action.type() == Type.CHANGE_SETTING)
            .filter(action -> !Collections.disjoint(action.nodes(), restarted)).toList();
        boolean canWait = edits.stream().allMatch(edit -> edit.purpose() instanceof Purpose.ForClients);
        if (canWait && whole.stream().anyMatch(action -> action.move().isPresent() && action.starts())) {
            return insert(whole, after(whole, precedes(Type.RESTART).or(action -> action.move().isPresent())));
        }
        if (hasVoter(restarted) && whole.stream().noneMatch(SettingsRestart::hasRemovedLeader)) {
            boolean startsVoters = sorted.stream().anyMatch(action -> action.type() == Type.START && hasVoter(action.nodes()));
            return withRoute.apply(insert(sorted, after(sorted, precedes(startsVoters ? Type.RESTART : Type.START))));
        }
        Predicate<Action> startsBroker = action -> action.isOfRoute() && !otherBrokersStartedBy(Stream.of(action)).isEmpty();
        Predicate<Action> ordinary = precedes(Type.RESTART).and(action -> !action.isOfRoute());
        return insert(whole, after(whole, ordinary.or(startsBroker).or(SettingsRestart::hasRemovedLeader)));
    }

    private static boolean hasRemovedLeader(Action action) {
        return action.move().stream().flatMap(move -> move.before().members().stream())
            .anyMatch(member -> member.has(Trait.LEADS_WITHOUT_VOTE));
    }

    private boolean hasVoter(List<Integer> ids) {
        return !Collections.disjoint(ids, nodes.quorum().voters());
    }

    private static Predicate<Action> precedes(Type type) {
        return action -> action.type().compareTo(type) < 0;
    }

    private static int after(List<Action> plan, Predicate<Action> earlier) {
        return 1 + IntStream.range(0, plan.size()).filter(i -> earlier.test(plan.get(i))).max().orElse(-1);
    }

    private List<Integer> otherBrokersStartedBy(Stream<Action> actions) {
        return actions.filter(Action::starts).flatMap(action -> action.nodes().stream())
            .filter(id -> nodes.brokers().contains(id) && !restarted.contains(id)).distinct().sorted().toList();
    }

    private List<Action> insert(List<Action> plan, int place) {
        String text = "Restart Kafka, so that the changed settings apply.";
        if (Set.copyOf(restarted).size() > 1) {
            text += " Restart one node at a time.";
        }
        List<Integer> behind = otherBrokersStartedBy(plan.stream().limit(place));
        if (!behind.isEmpty() && !Collections.disjoint(restarted, nodes.brokers())) {
            text += " Let " + nodes.name(behind) + " catch up first, or partitions can be offline during the restart.";
        }
        List<Action> longer = new ArrayList<>(plan);
        longer.add(place, Action.of(Type.RESTART, restarted, text));
        return longer;
    }
}
