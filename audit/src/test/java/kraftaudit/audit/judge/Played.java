package kraftaudit.audit.judge;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import kraftaudit.audit.judge.Account.NodeState;
import kraftaudit.audit.judge.Account.PartitionState;
import kraftaudit.audit.judge.Account.QuorumState;
import kraftaudit.audit.judge.Truth.Answer;
import kraftaudit.audit.judge.Truth.Fault;
import kraftaudit.audit.judge.Truth.Kind;
import kraftaudit.audit.judge.Truth.Life;
import kraftaudit.audit.judge.Truth.Loss;
import kraftaudit.audit.judge.Truth.Stretch;
import kraftaudit.audit.judge.Truth.Writes;

/** The truth in the terms of an account: when each node, link, quorum and partition really was in each state. */
record Played(Truth truth) {
    /** A shorter interruption is an election or the move of a leader, and need not be reported. */
    static final long NOTICEABLE_MS = 3000;
    private static final long SESSION_MS = 9000;
    /** A follower tries again after {@code replica.fetch.backoff.ms}. */
    private static final long FETCH_BACKOFF_MS = 1000;
    /** The writes of two seconds. */
    private static final int HANDOVER_MESSAGES = 8;

    /** @param states each of which is a true name for it. A removed voter has none */
    record Spell(Kind kind, int node, Set<NodeState> states, List<Integer> peers, When from, When until) implements Lasting {}

    /** Something that an operator has to be told about, and the faults that can be its cause. */
    record Trouble(When from, When until, List<Spell> causes) implements Lasting {}

    /** The time that every copy covers, and in which the clients were writing. */
    When window() {
        return When.between(truth.observed().first(), truth.copied().first());
    }

    List<Spell> spells() {
        return truth.faults().stream().map(this::spellOf).toList();
    }

    /** A node is down until some moment in its next start. */
    private Spell spellOf(Fault fault) {
        Set<NodeState> states = switch (fault.kind()) {
            case KILL -> Set.of(NodeState.DEAD);
            case STOP -> wasKilledInShutdown(fault) ? Set.of(NodeState.STOPPED, NodeState.DEAD) : Set.of(NodeState.STOPPED);
            case FREEZE -> Set.of(NodeState.FROZEN);
            case CUT_FROM_CONTROLLERS, CUT_FROM_BROKERS, CUT_FROM_ALL -> Set.of(NodeState.CUT_OFF);
            case SLOW_LINK -> Set.of(NodeState.SLOW);
            case REMOVE_VOTER -> Set.of();
        };
        Optional<When> nextStart = livesOf(fault.node()).map(Life::starting).filter(start -> start.meets(fault.end()))
            .findFirst().filter(_ -> fault.kind() == Kind.KILL || fault.kind() == Kind.STOP);
        return new Spell(fault.kind(), fault.node(), states, fault.peers(), fault.from(), nextStart.orElse(fault.until()));
    }

    private boolean wasKilledInShutdown(Fault stop) {
        return livesOf(stop.node())
            .anyMatch(life -> life.ending() != null && life.ending().meets(stop.from()) && life.signals().contains("KILL"));
    }

    private Stream<Life> livesOf(int node) {
        return truth.processes().stream().filter(life -> life.node() == node);
    }

    /** The times in which the node was in one of these states. */
    List<Lasting> ofNode(int node, Set<NodeState> states) {
        return spells().stream().filter(spell -> spell.node() == node && spell.states().stream().anyMatch(states::contains))
            .map(Lasting.class::cast).toList();
    }

    /** The times in which two nodes did not reach each other, or only slowly, whatever the reason. */
    List<Lasting> ofLink(int one, int other) {
        return spells().stream().filter(spell -> separates(spell, one, other) || separates(spell, other, one))
            .<Lasting>map(spell -> new Stretch(spell.from(), spell.until() == null ? null
                : When.between(spell.until().first(), spell.until().last() + FETCH_BACKOFF_MS))).toList();
    }

    private static boolean separates(Spell spell, int node, int peer) {
        return spell.node() == node && !spell.states().isEmpty() && (spell.peers().isEmpty() || spell.peers().contains(peer));
    }

    List<? extends Lasting> ofQuorum(QuorumState state) {
        return switch (state) {
            case NO_COMMITS -> truth.stalls();
            case LATE_COMMITS -> Stream.concat(truth.stalls().stream(), truth.lateCommits().stream()).toList();
            // A voter is missing from its fault on, and may still be catching up after it.
            case NONE_TO_SPARE -> Stream.<Lasting>concat(truth.noneToSpare().stream(), spells().stream()
                .filter(spell -> truth.controllers().contains(spell.node()) && spell.kind() != Kind.CUT_FROM_BROKERS)).toList();
        };
    }

    List<Writes> ofPartition(String partition, PartitionState state) {
        return truth.writes().stream().filter(writes -> writes.partition().equals(partition)).filter(writes -> switch (state) {
            case NO_LEADER, LEADER_DOWN -> writes.leaderless() || writes.broker() == null || reachesNobody(writes);
            case WAITS -> writes.answer() == Answer.TIMED_OUT || writes.answer() == Answer.UNANSWERED;
            case REFUSES -> writes.answer() == Answer.REFUSED;
        }).toList();
    }

    boolean hadFaultyReplica(String partition, When time) {
        return truth.partitions().stream().filter(one -> one.name().equals(partition)).flatMap(one -> one.replicas().stream())
            .anyMatch(broker -> spells().stream().anyMatch(spell -> spell.node() == broker && spell.outer().meets(time)));
    }

    /** Such a leader makes writes wait, and is also no leader that works. */
    private boolean reachesNobody(Writes writes) {
        return spells().stream().anyMatch(spell -> spell.kind() == Kind.CUT_FROM_ALL && spell.node() == writes.broker()
            && spell.outer().meets(writes.outer()));
    }

    /** The stretches in which no broker accepted a write with {@code acks=all}. */
    List<Stretch> outages(String partition) {
        return Lasting.joined(truth.writes().stream()
            .filter(writes -> writes.partition().equals(partition) && writes.answer() != Answer.ACCEPTED).toList());
    }

    boolean isInLongFault(Lasting outage) {
        return !truth.healthy() && truth.faults().stream().anyMatch(fault -> fault.outer().meets(outage.outer())
            && fault.outer().within(window()).length() > SESSION_MS);
    }

    /** The acknowledged messages that an account has to report as lost. */
    List<Loss> losses() {
        return truth.losses().stream().filter(loss -> loss.count() > 0 && !isOfHandover(loss) && !isAfterTheCopy(loss)).toList();
    }

    /** Even in a healthy roll, a leader acknowledges some writes with {@code acks=1} before it hears that it was replaced. */
    boolean isOfHandover(Loss loss) {
        return loss.count() > 0 && loss.count() <= HANDOVER_MESSAGES && truth.faults().stream()
            .anyMatch(fault -> fault.kind() == Kind.STOP && fault.node() == loss.leader() && fault.from().meets(loss.written()));
    }

    /** A leader that was copied while it was frozen only appends its waiting writes when it is thawed. */
    private boolean isAfterTheCopy(Loss loss) {
        return truth.faults().stream()
            .anyMatch(fault -> fault.kind() == Kind.FREEZE && fault.node() == loss.leader() && fault.until() == null);
    }

    /** Outages, stalls and losses that overlap are one trouble. */
    List<Trouble> troubles() {
        List<Lasting> parts = new ArrayList<>(truth.stalls());
        parts.addAll(truth.lateCommits());
        truth.partitions().forEach(partition -> parts.addAll(outages(partition.name())));
        parts.removeIf(part -> part.inner().within(window()).length() < NOTICEABLE_MS);
        losses().forEach(loss -> parts.add(new Stretch(loss.written(), loss.written())));
        return truth.healthy() ? List.of() : Lasting.joined(parts).stream()
            .map(trouble -> new Trouble(trouble.from(), trouble.until(), causesIn(trouble.outer()))).toList();
    }

    /** While the quorum commits in time, neither a fault of a dedicated controller nor a voter change causes anything. */
    List<Spell> causesIn(When time) {
        boolean quorumSuffered = ofQuorum(QuorumState.LATE_COMMITS).stream().anyMatch(late -> late.outer().meets(time));
        return spells().stream().filter(spell -> spell.outer().meets(time))
            .filter(spell -> quorumSuffered || truth.brokers().contains(spell.node()) && spell.kind() != Kind.REMOVE_VOTER)
            .toList();
    }
}
