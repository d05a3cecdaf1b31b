package kraftaudit.audit.judge;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import kraftaudit.audit.judge.Account.Cause;
import kraftaudit.audit.judge.Account.Incident;
import kraftaudit.audit.judge.Account.LinkFact;
import kraftaudit.audit.judge.Account.NodeFact;
import kraftaudit.audit.judge.Account.PartitionFact;
import kraftaudit.audit.judge.Account.PartitionState;
import kraftaudit.audit.judge.Account.QuorumFact;
import kraftaudit.audit.judge.Played.Spell;

/** A fact is false if the truth lies outside its intervals or its set. The only allowance is the truth's own uncertainty. */
record FactJudge(Played played, Account account) {
    /** A shorter state can fall between two writes. */
    private static final long BETWEEN_WRITES_MS = 500;
    /** A write that waits for less than a second is accepted, and an idle leader commits only twice a second. */
    private static final long SHORT_WAIT_MS = 1500;
    /** After a fault, leaders move back and replicas catch up. */
    private static final long AFTERMATH_MS = 15_000;

    List<Ruling> rulings() {
        List<Ruling> rulings = new ArrayList<>();
        account.nodes().forEach(fact -> rulings.add(judge(fact)));
        account.links().forEach(fact -> rulings.add(judge(fact)));
        account.quorum().forEach(fact -> rulings.add(judge(fact)));
        account.partitions().forEach(fact -> fact.partitions().forEach(partition -> rulings.add(judge(partition, fact))));
        account.losses().forEach(fact -> rulings.add(new LossJudge(played, account).judge(fact)));
        account.incidents().forEach(fact -> rulings.add(judge(fact)));
        return rulings;
    }

    private Ruling judge(NodeFact fact) {
        String text = "node " + fact.node() + " " + new TreeSet<>(fact.states())
            + (fact.peers().isEmpty() ? "" : " peers " + fact.peers()) + " " + Clock.of(fact);
        Optional<String> flaw = flawOf(fact, played.ofNode(fact.node(), fact.states()),
            account.nodes().stream().filter(other -> other.node() == fact.node()).toList());
        return flaw.or(() -> fact.peers().stream().filter(peer -> played.ofLink(fact.node(), peer).stream()
                .noneMatch(lost -> lost.outer().meets(fact.outer()))).findFirst().map(peer -> "it reached node " + peer))
            .map(reason -> Ruling.isFalse(text, reason)).orElse(Ruling.isTrue(text));
    }

    private Ruling judge(LinkFact fact) {
        String text = "link " + fact.nodes() + " " + Clock.of(fact);
        return flawOf(fact, played.ofLink(fact.nodes().getFirst(), fact.nodes().getLast()), List.of())
            .map(reason -> Ruling.isFalse(text, reason)).orElse(Ruling.isTrue(text));
    }

    private Ruling judge(QuorumFact fact) {
        return ofSampled("quorum " + fact.state(), fact, played.ofQuorum(fact.state()), account.quorum(), SHORT_WAIT_MS);
    }

    private Ruling judge(String partition, PartitionFact fact) {
        if (!fact.certain()) {
            // It leaves open that the partition was writable, so it only claims a fault of one of its brokers.
            String text = partition + " perhaps " + fact.state() + " " + Clock.of(fact);
            return played.hadFaultyReplica(partition, fact.outer()) ? Ruling.isTrue(text)
                : Ruling.isFalse(text, "none of its brokers had a fault then");
        }
        return ofSampled(partition + " " + fact.state(), fact, played.ofPartition(partition, fact.state()),
            account.about(partition), fact.state() == PartitionState.WAITS ? SHORT_WAIT_MS : BETWEEN_WRITES_MS);
    }

    /** For the states that the player only sees by asking four times a second. */
    private Ruling ofSampled(String subject, Lasting fact, List<? extends Lasting> real, List<? extends Lasting> neighbours,
        long blindMs) {
        String text = subject + " " + Clock.of(fact);
        Optional<String> flaw = flawOf(fact, real, neighbours);
        if (flaw.isEmpty()) {
            return Ruling.isTrue(text);
        }
        if (fact.end().first() < played.window().first() || fact.from().first() > played.window().last()) {
            return Ruling.unobserved(text, "the clients were not writing then");
        }
        boolean wasSeen = real.stream().anyMatch(state -> state.inner().length() > blindMs && state.inner().meets(fact.outer()));
        return !wasSeen && fact.inner().length() < blindMs && followsAFault(fact.outer())
            ? Ruling.unobserved(text, "it may have been too short to see") : Ruling.isFalse(text, flaw.get());
    }

    private boolean followsAFault(When time) {
        return played.spells().stream().anyMatch(spell -> spell.outer().meets(reachingBack(time)));
    }

    private static When reachingBack(When time) {
        return When.between(time.first() - AFTERMATH_MS, time.last());
    }

    /**
     * The state has to hold throughout, and to begin and end where the fact says. Where another fact about the same thing takes
     * over, the account has only cut one state into pieces.
     */
    private Optional<String> flawOf(Lasting fact, List<? extends Lasting> real, List<? extends Lasting> neighbours) {
        List<? extends Lasting> met = real.stream().filter(state -> state.outer().meets(fact.outer())).toList();
        if (met.isEmpty()) {
            return Optional.of("it was not so then, but " + Clock.of(real));
        }
        When certain = fact.inner().within(played.window());
        String really = "; really " + Clock.of(met);
        if (certain.length() > 0 && Lasting.joined(met).stream().noneMatch(state -> state.outer().contains(certain))) {
            return Optional.of("it did not hold all that time" + really);
        }
        List<? extends Lasting> others = neighbours.stream().filter(other -> other != fact).toList();
        if (Stream.concat(met.stream().map(Lasting::from), others.stream().map(Lasting::end)).noneMatch(fact.from()::meets)) {
            return Optional.of("it began at another time" + really);
        }
        if (Stream.concat(met.stream().map(this::endOf), others.stream().map(Lasting::from)).noneMatch(endOf(fact)::meets)) {
            return Optional.of("it ended at another time" + really);
        }
        return Optional.empty();
    }

    /** What lasts to the end of the files ends at any time after the first node was copied. */
    private When endOf(Lasting state) {
        return state.until() == null ? When.between(played.window().last(), When.NEVER) : state.until();
    }

    private Ruling judge(Incident incident) {
        String text = "incident " + incident.number() + " " + Clock.of(incident) + ", " + incident.cause()
            + (incident.factors().isEmpty() ? "" : ", made worse by " + incident.factors());
        if (!followsAFault(incident.outer())) {
            return Ruling.isFalse(text, "no fault was played then");
        }
        When time = reachingBack(incident.outer());
        List<Spell> present = played.spells().stream().filter(spell -> spell.outer().meets(time)).toList();
        return Stream.concat(Stream.ofNullable(incident.cause()).flatMap(cause -> wronglyBlamed(cause, played.causesIn(time))),
                incident.factors().stream().flatMap(factor -> wronglyBlamed(factor, present))).findFirst()
            .map(node -> Ruling.isFalse(text, "it blames node " + node + " for what that did not do"))
            .orElse(Ruling.isTrue(text));
    }

    static Stream<Integer> wronglyBlamed(Cause cause, List<Spell> spells) {
        return cause.nodes().stream().filter(node -> spells.stream().noneMatch(spell -> spell.node() == node
            && (cause.states().isEmpty() || spell.states().stream().anyMatch(cause.states()::contains))));
    }
}
