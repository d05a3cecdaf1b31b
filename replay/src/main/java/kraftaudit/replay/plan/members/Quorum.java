package kraftaudit.replay.plan.members;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import kraftaudit.replay.plan.members.Member.Disk;
import kraftaudit.replay.plan.members.Member.Log;
import kraftaudit.replay.plan.members.Member.Process;
import kraftaudit.replay.plan.members.Member.Role;
import kraftaudit.replay.plan.members.Member.Trait;

/**
 * The members of a quorum at one moment. All lists ascend by node id.
 *
 * @param voters    those of the newest voters record, which Kafka acts on at once; of a static quorum, those of its last election
 * @param committed the voters before a change that is still in progress, and otherwise the same
 * @param leader    the last one, whether or not it still leads
 * @param members   all nodes, with one for each voter
 */
public record Quorum(boolean isDynamic, Set<Ability> abilities, Phase phase, List<Integer> voters, List<Integer> committed,
                     Optional<Integer> leader, List<Member> members) {
    public Quorum {
        abilities = Set.copyOf(abilities);
        voters = List.copyOf(voters);
        committed = List.copyOf(committed);
        members = List.copyOf(members);
    }

    /** What its release of Kafka is known to do. */
    public enum Ability {
        /** A node starts although its quorum-state has other static voters than its settings. */
        IGNORES_STORED_VOTERS,
        /** The voters record follows when a voter comes back at another address. */
        UPDATES_ADDRESSES,
        BECOMES_DYNAMIC,
        UNREGISTERS
    }

    /** How the quorum is as a whole. */
    public enum Phase {
        LED,
        LEADERLESS,
        /** It may have a leader, but the files do not show one. */
        NOT_SHOWN,
        /** It has no record yet, and the way it was formatted lets it elect nobody. */
        NEVER_FORMED,
        /** Two sides have committed different records. */
        SPLIT
    }

    public static int majorityOf(List<Integer> voters) {
        return voters.size() / 2 + 1;
    }

    public boolean can(Ability ability) {
        return abilities.contains(ability);
    }

    public Optional<Member> find(int id) {
        for (Member member : members) {
            if (member.id() == id) {
                return Optional.of(member);
            }
        }
        return Optional.empty();
    }

    public Member member(int id) {
        return find(id).orElseThrow();
    }

    public List<Integer> ids(Predicate<Member> wanted) {
        List<Integer> ids = new ArrayList<>();
        for (Member member : members) {
            if (wanted.test(member)) {
                ids.add(member.id());
            }
        }
        return Collections.unmodifiableList(ids);
    }

    public List<Integer> voters(Predicate<Member> wanted) {
        return ids(member -> isVoter(member) && wanted.test(member));
    }

    public boolean isVoter(Member member) {
        return voters.contains(member.id());
    }

    /** Whether a node makes itself a voter once it runs and finds a leader. */
    boolean wouldJoin(Member member) {
        boolean lacksSeat = member.disk() == Disk.REPLACED || member.disk() == Disk.OWN && !isVoter(member);
        return isDynamic && lacksSeat && member.has(Trait.AUTO_JOIN);
    }

    /** The voters that are shown to work, and that an election could count on. */
    public List<Integer> working() {
        return voters(voter -> voter.counts() && !isOut(voter));
    }

    /** A plan relies only on voters whose disks it has seen, but a follower's copy shows that the leader works too. */
    public List<Integer> shownToWork() {
        return Ids.union(working(), voters(voter -> voter.isRunning() && voter.disk() == Disk.NOT_COPIED && !isOut(voter)));
    }

    /** The nodes that go on leading although their removal is committed. Stopping one earlier could leave nobody to elect. */
    List<Integer> removedLeaders() {
        return ids(member -> member.has(Trait.LEADS_WITHOUT_VOTE) && !member.isAway() && !committed.contains(member.id()));
    }

    /** The voters that are shown not to work. */
    public List<Integer> missing() {
        return voters(Quorum::isOut);
    }

    /** Whether a broker is out of service with a static list that lacks the leader. Up to Kafka 3.7, that makes it halt. */
    public boolean isLockedOut(Member member) {
        return !isDynamic && !member.isController() && member.isAway() && !member.configured().isEmpty()
            && !leader.stream().allMatch(member.configured()::contains);
    }

    private static boolean isOut(Member voter) {
        boolean hasItsDisk = voter.disk() == Disk.OWN || voter.disk() == Disk.NOT_COPIED;
        return voter.isAway() || !hasItsDisk || voter.log() == Log.EMPTY || voter.hasMoved() || voter.advertisesWrongly()
            || voter.has(Trait.NO_ROLE);
    }

    /** The same if every voter works of which the files show nothing. */
    public int toleratedAtBest() {
        return voters.size() - missing().size() - majorityOf(voters);
    }

    /** The controllers that could vote and do not. One that somebody removed or shut down is not waiting for that. */
    public List<Integer> spares() {
        return ids(member -> member.isController() && !isVoter(member) && !member.has(Trait.FORMER_VOTER)
            && (member.isRunning() || member.has(Trait.CLONE) || member.has(Trait.UNAUTHORIZED)
            || member.disk() == Disk.FOREIGN
            || member.process() == Process.SILENT && member.has(Trait.WRONG_ADDRESSES)));
    }

    /** How many failures it would tolerate if its spares voted too. */
    int allowedFailures() {
        return (voters.size() + spares().size() - 1) / 2;
    }

    /** The voters that are shown to have everything that they ever acknowledged. */
    public List<Integer> holders() {
        return voters(voter -> voter.disk() == Disk.OWN && voter.log() != Log.EMPTY);
    }

    /** Whether Kafka refuses to start a node, because its quorum-state has other voters than its settings. */
    public boolean refusesStoredVoters(Member member) {
        return !isDynamic && !can(Ability.IGNORES_STORED_VOTERS) && !member.inForce().isEmpty()
            && !member.configured().isEmpty() && !member.inForce().equals(member.configured());
    }

    /** The brokers that do not vote, and so depend on the list with which they started. */
    List<Integer> observingBrokers() {
        return ids(member -> member.mayServe() && (isDynamic ? !isVoter(member) : !member.isController()));
    }

    /**
     * The brokers that may not find the next leader. In a dynamic quorum, a broker asks its bootstrap servers, so one of them has
     * to be a running voter. In a static quorum, it can only use a leader that is in its list.
     */
    public List<Integer> strandedBrokers() {
        List<Integer> mayLead = isDynamic ? voters(voter -> !voter.isAway() && voter.disk() != Disk.FOREIGN)
            : ids(member -> member.counts() && member.inForce().contains(member.id()));
        return Ids.those(observingBrokers(), id -> {
            List<Integer> known = member(id).inForce();
            return !known.isEmpty() && (isDynamic ? Collections.disjoint(known, mayLead) : !known.containsAll(mayLead));
        });
    }

    /** Whether a node may still run with bootstrap servers of which none is a voter. */
    public boolean hasStaleBootstrap(Member member) {
        return isDynamic && member.role() != Role.CONTROLLER && member.process() != Process.DOWN && !isVoter(member)
            && !member.needsNewDisk() && !member.inForce().isEmpty() && Collections.disjoint(member.inForce(), voters);
    }

    /** The lists of voters by which a running controller may stand for election. */
    List<List<Integer>> listsInForce() {
        if (isDynamic) {
            return List.of(voters);
        }
        return members.stream().filter(member -> member.counts() && member.inForce().contains(member.id())).map(Member::inForce)
            .distinct().toList();
    }

    List<Integer> counting(List<Integer> list) {
        return ids(member -> member.counts() && list.contains(member.id()));
    }

    boolean hasMajority() {
        return listsInForce().stream().anyMatch(list -> counting(list).size() >= majorityOf(list));
    }

    /** A voter that has moved can follow a leader, but gets no request for its vote. */
    boolean canElect() {
        return changing(ids(member -> member.hasMoved() && voters.size() > 1), member -> member.with(Process.DOWN)).hasMajority();
    }

    /** Whether enough voters run, and can be reached, to elect a leader while some nodes are down. */
    boolean survivesStopOf(List<Integer> nodes) {
        List<Integer> cutOff = ids(member -> member.hasMoved() || member.has(Trait.DEAD_ADDRESS)
            || member.has(Trait.BORROWED_ADDRESS) || !isDynamic && member.has(Trait.WRONG_ADDRESSES));
        return changing(Ids.union(nodes, cutOff), member -> member.with(Process.DOWN)).hasMajority();
    }

    public Quorum changing(List<Integer> nodes, UnaryOperator<Member> change) {
        return withMembers(members.stream().map(member -> nodes.contains(member.id()) ? change.apply(member) : member).toList());
    }

    public Quorum withMembers(List<Member> others) {
        return new Quorum(isDynamic, abilities, phase, voters, committed, leader, others);
    }

    public Quorum with(Phase other) {
        return new Quorum(isDynamic, abilities, other, voters, committed, leader, members);
    }

    /** Before an election, any log can be longer than that of the winner. */
    Quorum beforeElection() {
        return with(Phase.LEADERLESS).changing(ids(member -> member.disk() != Disk.NOT_COPIED && member.log() != Log.EMPTY),
            member -> member.with(Trait.LONG_TAIL));
    }

    List<Integer> withLongTails() {
        return ids(member -> member.has(Trait.LONG_TAIL));
    }

    Quorum withVoters(List<Integer> others) {
        return new Quorum(isDynamic, abilities, phase, others, others, leader, members);
    }
}
