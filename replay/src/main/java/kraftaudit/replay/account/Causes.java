package kraftaudit.replay.account;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.replay.account.facts.Factor;
import kraftaudit.replay.account.facts.Fault;
import kraftaudit.replay.account.facts.Loss;
import kraftaudit.replay.account.facts.NodeState;
import kraftaudit.replay.account.facts.PartitionSpell;
import kraftaudit.replay.account.facts.QuorumSpell;
import kraftaudit.replay.account.facts.TopicImpact;
import kraftaudit.replay.account.facts.Trigger;
import kraftaudit.replay.account.facts.VoterStep;
import kraftaudit.replay.account.facts.When;
import kraftaudit.replay.account.faults.Leadership;
import kraftaudit.replay.account.faults.Timeouts;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.account.nodes.Term;

/**
 * Says why there was trouble. The cause is what came last among the faults and changes without which there would have been
 * none. What had used up the margin before, or made the trouble last longer, is a {@link Factor}.
 */
final class Causes {
    /** Faults that begin this close together have one origin. */
    private static final long TOGETHER_MS = 3_000;
    /** A quorum that loses its majority stops within this time. */
    private static final long NOTICED_MS = 15_000;
    /** A shorter pause of the quorum delays a fencing by less than a session. */
    private static final long HOLDS_UP_MS = 9_000;

    private static final long RECENT_MS = 15 * 60_000;

    private final Leadership leadership;
    private final FaultIndex faults;
    private final Timeouts timeouts;

    Causes(Leadership leadership, FaultIndex faults, Timeouts timeouts) {
        this.timeouts = timeouts;
        this.leadership = leadership;
        this.faults = faults;
    }

    record Explanation(List<Trigger> triggers, List<Factor> factors) {
        static final Explanation NONE = new Explanation(List.of(), List.of());

        Stream<Fault> faults() {
            return Stream.concat(Trigger.faults(triggers).stream(), factors.stream().flatMap(Factor::faults));
        }

        Explanation with(List<Factor> more) {
            return new Explanation(triggers, Stream.concat(factors.stream(), more.stream()).distinct().toList());
        }
    }

    /**
     * Of the worst trouble that has a known cause. All lists have the worst first.
     *
     * @param impact its first entry is the outage that people are told of
     */
    Explanation of(List<TopicImpact> impact, List<PartitionSpell> partitions, List<Loss> losses, List<QuorumSpell> heldUp,
                   List<Fault> own, long filesEnd) {
        Optional<TopicImpact> worst = impact.stream().findFirst().filter(TopicImpact::isCertain);
        Stream<Supplier<Stream<Explanation>>> byRank = Stream.of(
            () -> worst.stream().flatMap(topic -> partitions.stream().filter(spell -> begins(spell, topic)))
                .map(spell -> of(spell.faults())),
            () -> partitions.stream().filter(PartitionSpell::isCertain).map(spell -> of(spell.faults())),
            () -> heldUp.stream().map(this::of), () -> partitions.stream().map(spell -> of(spell.faults())),
            () -> Stream.of(ofFirst(own)));
        // What came after the worst trouble had begun did not cause it.
        long began = Stream.concat(worst.stream().map(TopicImpact::longest), heldUp.stream().map(QuorumSpell::span))
            .mapToLong(span -> span.from().latest()).findFirst().orElse(When.NEVER);
        Stream<Explanation> ofOutages = byRank.flatMap(Supplier::get).filter(one -> Trigger.faults(one.triggers()).stream()
            .allMatch(fault -> fault.span().from().earliest() <= began + TOGETHER_MS));
        Explanation main =
            Stream.concat(losses.stream().filter(Loss::isSerious).map(loss -> of(loss.fault().stream().toList())), ofOutages)
                .filter(one -> !one.triggers().isEmpty()).findFirst().orElse(Explanation.NONE);
        for (QuorumSpell spell : heldUp) {
            Explanation ofQuorum = of(spell);
            if (spell.state() == QuorumSpell.State.NO_COMMITS && spell.span().atMost(filesEnd) >= HOLDS_UP_MS
                && partitions.stream().anyMatch(partition -> waitedFor(spell, partition) && isOverdue(partition, filesEnd))) {
                List<Trigger> others = new ArrayList<>(ofQuorum.triggers());
                others.removeAll(main.triggers());
                main = main.with(List.of(new Factor.NobodyCouldFence(spell, others)));
            }
            main = main.with(ofQuorum.factors());
        }
        Set<Fault> blamed = new HashSet<>(Trigger.faults(main.triggers()));
        main = new Explanation(main.triggers(), main.factors().stream().filter(factor -> !isAbout(factor, blamed)).toList());
        Set<Fault> named = main.faults().collect(Collectors.toSet());
        Stream<Fault> harmful = Stream.concat(partitions.stream().flatMap(spell -> spell.faults().stream()),
            heldUp.stream().flatMap(spell -> of(spell).faults()));
        return main.with(Stream.concat(own.stream(), harmful).filter(fault -> !named.contains(fault)).distinct()
            .<Factor>map(Factor.OtherFault::new).toList());
    }

    /** Whether the longest outage of a topic began with a spell. */
    private static boolean begins(PartitionSpell spell, TopicImpact topic) {
        return spell.isCertain() && spell.span().from().latest() == topic.longest().from().latest()
            && spell.partitions().stream().anyMatch(partition -> partition.topic().equals(topic.topic()));
    }

    private static boolean isAbout(Factor factor, Set<Fault> faults) {
        return switch (factor) {
            case Factor.NoVoterToSpare(Fault away, _) -> faults.contains(away);
            case Factor.OtherFault(Fault fault) -> faults.contains(fault);
            case Factor.NoReplicaToSpare _, Factor.RolledTooEarly _ -> false;
            case Factor.NobodyCouldFence _, Factor.OtherVoterRemoved _, Factor.FewerVoters _ -> false;
        };
    }

    /** Whether a partition still depended on a failed broker while nothing was committed. */
    private static boolean waitedFor(QuorumSpell spell, PartitionSpell partition) {
        return partition.state().isUnnoticed() && partition.span().from().latest() < spell.span().end().earliest()
            && spell.span().from().earliest() < partition.span().end().earliest()
            && (partition.endedBy().isPresent() || partition.span().lasts());
    }

    /** Whether it lasted longer than a working quorum takes to fence a broker, or a leader to drop a follower. */
    private boolean isOverdue(PartitionSpell partition, long filesEnd) {
        boolean keptSession = partition.faults().stream().noneMatch(Fault::takesVote);
        return partition.span().atLeast(filesEnd) > (keptSession ? timeouts.lag().least() * 3 / 2 : timeouts.session().least());
    }

    private static Explanation ofFirst(List<Fault> own) {
        return new Explanation(
            own.stream().filter(fault -> areTogether(fault, own.getFirst())).<Trigger>map(Trigger.OfFault::new).toList(),
            List.of());
    }

    private static boolean areTogether(Fault one, Fault other) {
        return Math.abs(one.span().from().latest() - other.span().from().latest()) <= TOGETHER_MS;
    }

    /** @param lacking the faults of a partition's replicas, in the order of time */
    private static Explanation of(List<Fault> lacking) {
        if (lacking.isEmpty()) {
            return Explanation.NONE;
        }
        Fault last = lacking.getLast();
        List<Factor> earlier = lacking.stream().filter(fault -> !areTogether(fault, last)).map(
            fault -> isRoll(last, fault) ? (Factor) new Factor.RolledTooEarly(last, fault) : new Factor.NoReplicaToSpare(fault))
            .toList();
        return new Explanation(
            lacking.stream().filter(fault -> areTogether(fault, last)).<Trigger>map(Trigger.OfFault::new).toList(), earlier);
    }

    /** Nodes that may have been stopped at once were no rolling restart. */
    private static boolean isRoll(Fault stopped, Fault earlier) {
        return stopped.states().equals(Set.of(NodeState.STOPPED)) && earlier.states().equals(Set.of(NodeState.STOPPED))
            && stopped.span().from().earliest() > earlier.span().from().latest() + TOGETHER_MS;
    }

    Explanation of(QuorumSpell spell) {
        When from = spell.span().from();
        List<Integer> voters =
            spell.stalled().map(change -> Stream.concat(change.before().stream(), change.after().stream()).toList())
                .orElseGet(() -> leadership.votersAt(from.latest()));
        List<Fault> away =
            faults.during(new Interval(Math.max(from.earliest(), from.latest() - NOTICED_MS * 4), from.latest() + TOGETHER_MS))
                .filter(fault -> fault.takesVote() && voters.containsAll(fault.nodes()))
                .filter(fault -> fault.span().from().earliest() <= from.latest() + TOGETHER_MS / 3).toList();
        Optional<VoterStep> stalled = spell.stalled()
            .filter(change -> Margins.spare(change.before(), node -> away.stream().anyMatch(fault -> fault.isOf(node))) >= 0);
        List<Fault> last = stalled.isPresent() ? List.of() : lastNeeded(away, voters, spell);
        List<Trigger> triggers = Stream
            .concat(stalled.<Trigger>map(Trigger.OfVoterChange::new).stream(), last.stream().map(Trigger.OfFault::new)).toList();
        List<Fault> earlier = away.stream()
            .filter(fault -> !last.contains(fault) && fault.span().end().latest() >= from.earliest())
            .filter(fault -> last.isEmpty() || fault.span().from().latest() <= last.getFirst().span().from().latest()).toList();
        return new Explanation(triggers, margin(earlier, last, voters, from))
            .with(earlier.isEmpty() ? fewerVoters(last, from) : List.of());
    }

    private List<Factor> fewerVoters(List<Fault> last, When stopped) {
        Predicate<Integer> isAway = node -> last.stream().anyMatch(fault -> fault.isOf(node));
        return leadership.changes(new Interval(stopped.latest() - RECENT_MS, stopped.latest())).reversed().stream().limit(1)
            .filter(change -> !change.removed().isEmpty() && Margins.spare(change.before(), isAway) >= 0
                && Margins.spare(change.after(), isAway) < 0)
            .<Factor>map(Factor.FewerVoters::new).toList();
    }

    /**
     * The last faults that it took to stop the quorum: that of its leader, or of a majority. If the other voters were just
     * enough, one of them was behind, and then only a fault at that very moment counts.
     */
    private List<Fault> lastNeeded(List<Fault> away, List<Integer> voters, QuorumSpell spell) {
        When from = spell.span().from();
        OptionalInt leader = leadership.at(Math.max(from.earliest(), from.latest() - 4 * NOTICED_MS) + Leadership.PATIENCE_MS)
            .filter(term -> term.elected() <= from.latest()).or(() -> leadership.at(from.earliest())).stream()
            .mapToInt(Term::leader).findFirst();
        List<Fault> withOneBehind = List.of();
        for (int count = 1; count <= away.size(); count++) {
            List<Fault> soFar = away.subList(0, count);
            Fault last = soFar.getLast();
            int spare = Margins.spare(voters.stream().distinct().toList(),
                node -> soFar.stream().anyMatch(fault -> fault.nodes().getLast().equals(node)));
            When began = last.span().from();
            boolean isAtOnce = began.width() <= NOTICED_MS / 3 && began.widened(Leadership.PATIENCE_MS)
                .overlaps(When.isKnown(from.earliest()) ? When.at(from.earliest()) : from);
            boolean tookLeader = leader.isPresent() && last.isOf(leader.getAsInt());
            List<Fault> together = away.stream().filter(fault -> areTogether(fault, last)).toList();
            if (began.latest() >= from.earliest() - NOTICED_MS && (spare < 0 || tookLeader)) {
                return together;
            }
            withOneBehind = withOneBehind.isEmpty() && spare == 0 && isAtOnce ? together : withOneBehind;
        }
        return withOneBehind;
    }

    private List<Factor> margin(List<Fault> earlier, List<Fault> last, List<Integer> voters, When until) {
        List<Factor> factors = new ArrayList<>();
        Predicate<Integer> isAway = node -> earlier.stream().anyMatch(fault -> fault.isOf(node));
        for (Fault fault : earlier) {
            When since = fault.span().from();
            for (VoterStep change : leadership.changes(new Interval(since.latest(), until.earliest()))) {
                boolean tookMargin = Margins.spare(change.after(), isAway) < Margins.spare(change.before(), isAway);
                if (change.removed().stream().anyMatch(isAway.negate())) {
                    factors.add(new Factor.OtherVoterRemoved(change));
                }
                since = tookMargin ? When.at(change.time()) : since;
            }
            boolean leftNone = !fault.isOfLink() && Margins.spare(voters.stream().distinct().toList(), isAway) == 0;
            factors.add(last.size() == 1 && isRoll(last.getFirst(), fault) ? new Factor.RolledTooEarly(last.getFirst(), fault)
                : leftNone ? new Factor.NoVoterToSpare(fault, since) : new Factor.OtherFault(fault));
        }
        return factors;
    }
}
