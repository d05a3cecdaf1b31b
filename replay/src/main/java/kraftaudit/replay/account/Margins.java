package kraftaudit.replay.account;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import kraftaudit.replay.account.facts.Evidence;
import kraftaudit.replay.account.facts.Fault;
import kraftaudit.replay.account.facts.Inference;
import kraftaudit.replay.account.facts.QuorumSpell;
import kraftaudit.replay.account.facts.Span;
import kraftaudit.replay.account.facts.When;
import kraftaudit.replay.account.faults.Leadership;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.account.nodes.TimeIndex;

/** Counts the voters that could still have failed. A voter only counts as away while that is certain. */
final class Margins {
    private final Leadership leadership;
    private final List<Fault> faults;

    /** @param away 1 if a fault begins, -1 if it ends, and 0 if the voters change */
    private record Step(long time, When when, int node, int away, Evidence evidence) {
    }

    Margins(Leadership leadership, List<Fault> faults) {
        this.leadership = leadership;
        this.faults = faults;
    }

    /** A node that is cut off can still reach some voters, so this only counts those that are down. */
    List<QuorumSpell> withoutMajority() {
        return below(0, fault -> fault.isDown() && isDated(fault), QuorumSpell.State.NO_COMMITS);
    }

    /** Notes for some times without commits whether a majority of the voters was down or out of reach in them. */
    List<QuorumSpell> explained(List<QuorumSpell> stops) {
        TimeIndex<Interval> lacking = new TimeIndex<>();
        below(0, fault -> !fault.isOfLink() && fault.takesVote(), QuorumSpell.State.NO_COMMITS)
            .forEach(spell -> lacking.add(spell.span().core(), spell.span().core()));
        return stops.stream().map(stop -> lacking.near(stop.span().core()).anyMatch(stop.span().core()::overlaps)
            ? stop.withoutMajority() : stop).toList();
    }

    List<QuorumSpell> noneToSpare() {
        return below(1, fault -> !fault.isOfLink() && fault.takesVote(), QuorumSpell.State.NONE_TO_SPARE);
    }

    /**
     * The record of a controlled shutdown only dates the broker. The controller in its process votes on until that has stopped.
     */
    static boolean isDated(Fault fault) {
        return fault.evidence().basis() != Evidence.Basis.PROVEN;
    }

    /** How many more of some voters can fail if these nodes are away. */
    static int spare(List<Integer> voters, Predicate<Integer> isAway) {
        return (int) voters.stream().filter(isAway.negate()).count() - (voters.size() / 2 + 1);
    }

    private List<QuorumSpell> below(int least, Predicate<Fault> counts, QuorumSpell.State state) {
        List<QuorumSpell> spells = new ArrayList<>();
        Map<Integer, Integer> away = new HashMap<>();
        Optional<Step> since = Optional.empty();
        for (Step step : steps(counts)) {
            away.merge(step.node(), step.away(), Integer::sum);
            List<Integer> voters = leadership.votersAt(step.time());
            Predicate<Integer> isAway = node -> away.getOrDefault(node, 0) > 0;
            boolean isBelow = voters.stream().anyMatch(isAway) && spare(voters, isAway) < least;
            if (isBelow && since.isEmpty()) {
                since = Optional.of(step);
            } else if (!isBelow && since.isPresent()) {
                spells.add(spell(state, since.get(), Optional.of(end(step, state))));
                since = Optional.empty();
            }
        }
        since.ifPresent(first -> spells.add(spell(state, first, Optional.empty())));
        return spells;
    }

    /** An election shows that a majority was back. */
    private When end(Step step, QuorumSpell.State state) {
        return state != QuorumSpell.State.NO_COMMITS ? step.when()
            : step.when().notAfter(leadership.nextElection(step.time()) + Leadership.PATIENCE_MS);
    }

    private static QuorumSpell spell(QuorumSpell.State state, Step first, Optional<When> until) {
        return new QuorumSpell(state, new Span(first.when(), until), first.evidence().by(Inference.COUNTED_VOTERS));
    }

    private List<Step> steps(Predicate<Fault> counts) {
        List<Step> steps = new ArrayList<>();
        for (Fault fault : faults) {
            Span span = fault.span();
            if (counts.test(fault) && span.holdsAt(span.from().latest())) {
                int node = fault.nodes().getFirst();
                steps.add(new Step(span.from().latest(), span.from(), node, 1, fault.evidence()));
                span.until().ifPresent(end -> steps.add(new Step(end.earliest(), end, node, -1, fault.evidence())));
            }
        }
        leadership.changes(new Interval(When.LONG_AGO, When.NEVER))
            .forEach(change -> steps.add(new Step(change.time(), When.at(change.time()), -1, 0, change.evidence())));
        steps.sort(Comparator.comparingLong(Step::time));
        return steps;
    }
}
