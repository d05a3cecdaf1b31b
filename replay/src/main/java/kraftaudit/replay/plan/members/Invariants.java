package kraftaudit.replay.plan.members;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import kraftaudit.replay.plan.members.Member.Disk;
import kraftaudit.replay.plan.members.Member.Log;
import kraftaudit.replay.plan.members.Member.Process;
import kraftaudit.replay.plan.members.Member.Trait;
import kraftaudit.replay.plan.members.Move.Kind;
import kraftaudit.replay.plan.members.Quorum.Ability;
import kraftaudit.replay.plan.members.Quorum.Phase;
import kraftaudit.replay.plan.members.Route.Obstacle;

/** What has to hold after every step. A danger that was there before may last, but no step may add one. */
public final class Invariants {
    private Invariants() {
    }

    public static Optional<Obstacle> brokenBy(Move move, Quorum after) {
        if (move.kind() == Kind.ROLL) {
            return brokenInAnyOrder(move.before(), move.nodes(), new HashSet<>());
        }
        return endangersRecords(move, after).or(() -> endangersQuorum(move, after)).or(() -> endangersBrokers(move, after));
    }

    /** The plan cannot know who leads by then, so every order of a rolling restart has to be safe. */
    private static Optional<Obstacle> brokenInAnyOrder(Quorum quorum, List<Integer> left, Set<List<Integer>> seen) {
        if (!seen.add(left)) {
            return Optional.empty();
        }
        return left.stream().map(id -> new Move(Kind.RESTART, List.of(id), List.of(), false, quorum))
            .flatMap(restart -> brokenBy(restart, restart.after())
                .or(() -> brokenInAnyOrder(restart.after(), Ids.minus(left, restart.nodes()), seen)).stream()).findFirst();
    }

    /** The invariants that keep committed records. They also apply to a step whose other effects the model does not know. */
    public static Optional<Obstacle> endangersRecords(Move move, Quorum after) {
        Quorum before = move.before();
        List<Member> members = move.nodes().stream().map(before::member).toList();
        if (!forgetfulLists(after).stream().allMatch(list -> forgetfulLists(before).contains(list))) {
            return Optional.of(Obstacle.FORGETFUL_MAJORITY);
        }
        if (!move.starts()) {
            return Optional.empty();
        }
        boolean electsWithEmptyLog = after.phase() != Phase.LED && members.stream().anyMatch(member -> member.log() == Log.EMPTY);
        if (electsWithEmptyLog
            && !forgetfulLists(withUnseenRunning(before)).containsAll(forgetfulLists(withUnseenRunning(after)))) {
            return Optional.of(Obstacle.FORGETFUL_MAJORITY);
        }
        if (members.stream().anyMatch(member -> member.disk() == Disk.FOREIGN)
            || !listsApart(before).containsAll(listsApart(after))) {
            return Optional.of(Obstacle.TWO_MAJORITIES);
        }
        if (members.stream().anyMatch(member -> member.log() == Log.UNSAVED)) {
            return Optional.of(Obstacle.DROPS_RECORDS);
        }
        if (members.stream().anyMatch(member -> member.has(Trait.TWIN))) {
            return Optional.of(Obstacle.TWO_PROCESSES);
        }
        return Optional.empty();
    }

    /** A voter of which the files show nothing may run, and may have missed records. */
    private static Quorum withUnseenRunning(Quorum quorum) {
        return quorum.changing(quorum.voters(voter -> voter.process() == Process.UNKNOWN),
            voter -> voter.with(Process.RUNNING).with(voter.disk() == Disk.NOT_COPIED ? Disk.OWN : voter.disk()));
    }

    private static Optional<Obstacle> endangersQuorum(Move move, Quorum after) {
        Quorum before = move.before();
        List<Member> members = move.nodes().stream().map(before::member).toList();
        if (move.changesVoters() && !before.withLongTails().isEmpty()) {
            return Optional.of(Obstacle.MISSED_CHANGE);
        }
        if (losesLeader(move, after)) {
            return Optional.of(Obstacle.LOSES_LEADER);
        }
        if (move.starts() && members.stream().anyMatch(member -> member.has(Trait.UNAUTHORIZED))) {
            return Optional.of(Obstacle.NOT_AUTHORIZED);
        }
        if (!members.stream().allMatch(member -> isAccepted(move, member))) {
            return Optional.of(Obstacle.KAFKA_REFUSES);
        }
        if (move.kind() == Kind.RECOVER && before.holders().size() >= Quorum.majorityOf(before.voters())) {
            return Optional.of(Obstacle.NEEDLESS_RECOVERY);
        }
        return Optional.empty();
    }

    private static Optional<Obstacle> endangersBrokers(Move move, Quorum after) {
        Quorum before = move.before();
        List<Member> members = move.nodes().stream().map(before::member).toList();
        if (move.starts() && move.kind() != Kind.BRING_BACK && members.stream().anyMatch(Member::mayHaveCrashed)) {
            return Optional.of(Obstacle.SKIPS_GATE);
        }
        if (!after.voters(voter -> voter.has(Trait.LACKS_LISTENER) && !before.isVoter(voter)).isEmpty()) {
            return Optional.of(Obstacle.MISSING_LISTENER);
        }
        return strandsBroker(move, after) ? Optional.of(Obstacle.STRANDS_BROKER) : Optional.empty();
    }

    /** Without a leader, no broker has anything to lose. */
    private static boolean strandsBroker(Move move, Quorum after) {
        boolean changesWhoAnswers = move.starts() || move.kind() == Kind.REMOVE || move.kind() == Kind.STOP;
        if (!changesWhoAnswers || after.phase() != Phase.LED) {
            return false;
        }
        boolean anyListIsUnknown = after.observingBrokers().stream().anyMatch(id -> after.member(id).inForce().isEmpty());
        if (move.kind() == Kind.REMOVE && !move.member().isAway() && anyListIsUnknown) {
            return true;
        }
        return !move.before().strandedBrokers().containsAll(after.strandedBrokers());
    }

    /** Whether every voter and every broker finds the quorum with the settings that it has on disk. */
    static boolean survivesFullRestart(Quorum quorum) {
        return quorum.members().stream().filter(member -> quorum.isVoter(member) || member.mayServe())
            .allMatch(member -> !member.hasWrongSettings() && findsQuorum(quorum, member));
    }

    private static boolean findsQuorum(Quorum quorum, Member member) {
        if (member.configured().isEmpty()) {
            return true;
        }
        if (quorum.isDynamic()) {
            return quorum.isVoter(member) || !Collections.disjoint(member.configured(), quorum.voters());
        }
        return member.configured().containsAll(quorum.voters());
    }

    private static boolean losesLeader(Move move, Quorum after) {
        return switch (move.kind()) {
            case VERIFY, ADD, AWAIT_JOIN, REMOVE -> !after.hasMajority();
            case AWAIT -> move.before().phase() == Phase.LED ? !after.hasMajority() : !after.canElect();
            case STOP, RESTART -> !move.interrupts() && interrupts(move.before(), move.nodes());
            default -> false;
        };
    }

    /** Whether a quorum that has a leader can be without one while some nodes are down. */
    public static boolean interrupts(Quorum quorum, List<Integer> nodes) {
        boolean anyVotes = quorum.listsInForce().stream().anyMatch(list -> !Collections.disjoint(quorum.counting(list), nodes));
        return quorum.phase() == Phase.LED && anyVotes && !quorum.survivesStopOf(nodes);
    }

    /**
     * Whether a static leader can be left without a majority of its own list during a step. The voters with another list may be
     * able to elect a successor, but they follow the old leader until it resigns. Any voter can be the leader by then.
     */
    static boolean stallsLeader(Move move) {
        Quorum quorum = move.before();
        // After an announced outage, the voters can elect a leader before the plan waits for one.
        boolean mayBeLed = quorum.phase() == Phase.LED || !quorum.ids(member -> member.log() == Log.CAUGHT_UP).isEmpty();
        if (quorum.isDynamic() || !mayBeLed) {
            return false;
        }
        return switch (move.kind()) {
            case STOP -> stallsLeader(quorum, move.nodes());
            // Halfway through a rolling restart, the leader can have either list.
            case RESTART, ROLL -> move.nodes().stream()
                .anyMatch(id -> stallsLeader(quorum, List.of(id)) || stallsLeader(move.after(), List.of(id)));
            default -> false;
        };
    }

    private static boolean stallsLeader(Quorum quorum, List<Integer> stopped) {
        return takesMajorityOfAnyList(quorum, stopped) || takesMajorityOfAnyList(withUnseenRunning(quorum), stopped);
    }

    private static boolean takesMajorityOfAnyList(Quorum quorum, List<Integer> stopped) {
        Quorum meanwhile = quorum.changing(stopped, member -> member.with(Process.DOWN));
        return meanwhile.listsInForce().stream().anyMatch(list -> quorum.counting(list).size() >= Quorum.majorityOf(list)
            && meanwhile.counting(list).size() < Quorum.majorityOf(list));
    }

    /**
     * The lists with a running majority that may lack a committed record. Such a majority has nobody who is known to have caught
     * up, and too few of the old voters to meet every majority that can have committed something.
     */
    private static List<List<Integer>> forgetfulLists(Quorum quorum) {
        int mayHaveMissed = (Math.max(quorum.voters().size(), quorum.committed().size()) - 1) / 2;
        List<Integer> caughtUp = quorum.ids(member -> member.log() == Log.CAUGHT_UP);
        return quorum.listsInForce().stream().filter(list -> {
            List<Integer> lagging = Ids.minus(quorum.counting(list), caughtUp);
            int holders = Ids.common(lagging, quorum.holders()).size();
            return lagging.size() - holders + Math.min(holders, mayHaveMissed) >= Quorum.majorityOf(list);
        }).toList();
    }

    /** The pairs of static lists whose running majorities need not have a node in common. */
    static Set<Set<List<Integer>>> listsApart(Quorum quorum) {
        List<List<Integer>> able = quorum.listsInForce().stream()
            .filter(list -> quorum.counting(list).size() >= Quorum.majorityOf(list)).toList();
        Set<Set<List<Integer>>> pairs = new HashSet<>();
        for (List<Integer> one : able) {
            for (List<Integer> other : able) {
                if (quorum.counting(Ids.union(one, other)).size() >= Quorum.majorityOf(one) + Quorum.majorityOf(other)) {
                    pairs.add(Set.of(one, other));
                }
            }
        }
        return pairs;
    }

    /** The conditions of Kafka's AddVoterHandler, RemoveVoterHandler, LeaderState, Formatter and KafkaConfig. */
    private static boolean isAccepted(Move move, Member member) {
        Quorum quorum = move.before();
        boolean takesChanges = quorum.isDynamic() && quorum.phase() == Phase.LED && quorum.voters().equals(quorum.committed());
        boolean isDown = member.process() == Process.DOWN;
        return switch (move.kind()) {
            case ADD -> takesChanges && !quorum.isVoter(member) && member.counts() && member.log() == Log.CAUGHT_UP
                && !member.has(Trait.LEADS_WITHOUT_VOTE);
            case REMOVE -> takesChanges && quorum.isVoter(member) && quorum.voters().size() > 1
                && (isDown || !member.has(Trait.AUTO_JOIN));
            case UNREGISTER -> quorum.can(Ability.UNREGISTERS) && member.hasNoControllerProcess() && !quorum.isVoter(member);
            case DEMOTE -> !quorum.isVoter(member);
            case MAKE_DYNAMIC -> quorum.can(Ability.BECOMES_DYNAMIC) && member.counts();
            case SET_ASIDE, REWRITE_STATE -> isDown;
            case FORMAT, FORMAT_FIRST -> isDown && member.disk() == Disk.BLANK;
            case START, BRING_BACK -> canStart(quorum, member) && !quorum.refusesStoredVoters(member);
            case RESTART -> canStart(quorum, member);
            default -> true;
        };
    }

    private static boolean canStart(Quorum quorum, Member member) {
        boolean listFitsRole = quorum.isDynamic() || member.configured().contains(member.id()) == member.isController();
        // A static node cannot follow a leader that its list lacks.
        boolean knowsLeader = quorum.isDynamic() || member.configured().equals(List.of(member.id()))
            || member.configured().containsAll(quorum.counting(quorum.voters()));
        boolean settingsWork = !member.has(Trait.OTHER_ID) && !member.has(Trait.REFUSED) && !member.has(Trait.NO_ROLE);
        return listFitsRole && knowsLeader && member.disk() != Disk.BLANK && settingsWork;
    }
}
