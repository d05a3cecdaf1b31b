package kraftaudit.replay.plan.members;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.replay.plan.members.Member.Disk;
import kraftaudit.replay.plan.members.Member.Log;
import kraftaudit.replay.plan.members.Member.Process;
import kraftaudit.replay.plan.members.Member.Role;
import kraftaudit.replay.plan.members.Member.Trait;
import kraftaudit.replay.plan.members.Quorum.Ability;
import kraftaudit.replay.plan.members.Quorum.Phase;

/** The states of a quorum. Voters have the ids from 1 on, and further controllers the next ones. */
final class States {
    static final Set<Ability> NEWEST = EnumSet.allOf(Ability.class);
    static final Set<Ability> OLDEST = Set.of();

    /** What a controller can be like. */
    enum Sort {
        FOLLOWING(Process.RUNNING, Disk.OWN, Log.CAUGHT_UP),
        DOWN(Process.DOWN, Disk.OWN, Log.BEHIND),
        EMPTY(Process.RUNNING, Disk.OWN, Log.EMPTY),
        BLANK(Process.DOWN, Disk.BLANK, Log.EMPTY),
        FOREIGN(Process.RUNNING, Disk.FOREIGN, Log.EMPTY),
        CLONE(Process.RUNNING, Disk.OWN, Log.CAUGHT_UP, Trait.CLONE),
        /** Only in a static quorum, and only beside the voters. */
        EPOCH_AHEAD(Process.RUNNING, Disk.OWN, Log.BEHIND, Trait.EPOCH_AHEAD),
        // Only voters, from here on, but for AUTO_JOIN.
        EMPTY_AND_DOWN(Process.DOWN, Disk.OWN, Log.EMPTY),
        SILENT(Process.SILENT, Disk.OWN, Log.BEHIND, Trait.LONG_TAIL),
        UNSAVED(Process.DOWN, Disk.OWN, Log.UNSAVED),
        NOT_COPIED(Process.UNKNOWN, Disk.NOT_COPIED, Log.BEHIND),
        GONE(Process.SILENT, Disk.NOT_COPIED, Log.BEHIND),
        TWIN(Process.RUNNING, Disk.OWN, Log.CAUGHT_UP, Trait.TWIN),
        WRONG_SETTINGS(Process.RUNNING, Disk.OWN, Log.CAUGHT_UP, Trait.LOOPBACK),
        // Only static.
        ROLLED(Process.RUNNING, Disk.OWN, Log.CAUGHT_UP),
        EDITED(Process.DOWN, Disk.OWN, Log.BEHIND),
        MISDIRECTED(Process.RUNNING, Disk.OWN, Log.CAUGHT_UP, Trait.WRONG_ADDRESSES),
        // Only dynamic.
        NEW_DISK(Process.RUNNING, Disk.REPLACED, Log.CAUGHT_UP),
        MOVED(Process.RUNNING, Disk.OWN, Log.CAUGHT_UP, Trait.NEW_PORT),
        RENAMED(Process.DOWN, Disk.OWN, Log.BEHIND, Trait.NEW_HOST),
        AUTO_JOIN(Process.RUNNING, Disk.OWN, Log.CAUGHT_UP, Trait.AUTO_JOIN);

        private final Member model;

        Sort(Process process, Disk disk, Log log, Trait... traits) {
            model = new Member(0, Role.CONTROLLER, process, disk, log, List.of(), List.of(), Set.of(traits));
        }

        static List<Sort> ofOthers(boolean dynamic) {
            Set<Sort> sorts = EnumSet.range(FOLLOWING, CLONE);
            sorts.add(dynamic ? AUTO_JOIN : EPOCH_AHEAD);
            return List.copyOf(sorts);
        }

        static List<Sort> ofVoters(boolean dynamic) {
            EnumSet<Sort> unfit = dynamic ? EnumSet.range(ROLLED, MISDIRECTED) : EnumSet.range(NEW_DISK, AUTO_JOIN);
            unfit.add(EPOCH_AHEAD);
            return List.copyOf(EnumSet.complementOf(unfit));
        }
    }

    private States() {
    }

    /** It has a leader if enough voters may be following. Further static controllers, and rolled voters, list everybody. */
    static Quorum of(boolean dynamic, Set<Ability> release, List<Sort> voters, List<Sort> others) {
        List<Sort> sorts = Stream.concat(voters.stream(), others.stream()).toList();
        List<Integer> ids = IntStream.rangeClosed(1, voters.size()).boxed().toList();
        List<Integer> all = IntStream.rangeClosed(1, sorts.size()).boxed().toList();
        List<Member> members = new ArrayList<>();
        for (int id : all) {
            Sort sort = sorts.get(id - 1);
            List<Integer> inForce = sort == Sort.ROLLED || id > voters.size() ? all : ids;
            members.add(new Member(id, Role.CONTROLLER, sort.model.process(), sort.model.disk(), sort.model.log(),
                dynamic || sort == Sort.BLANK ? List.of() : inForce, sort == Sort.EDITED ? all : inForce, sort.model.traits())
                .with(Trait.REGISTERED));
        }
        List<Member> following = members.subList(0, voters.size()).stream()
            .filter(voter -> voter.process() == Process.UNKNOWN || voter.log() == Log.CAUGHT_UP
                && voter.disk() == Disk.OWN).toList();
        Optional<Integer> leader = following.stream().filter(voter -> !voter.hasMoved()
            && (dynamic || voter.inForce().equals(ids)))
            .map(Member::id).findFirst();
        Quorum quorum = new Quorum(dynamic, release, Phase.LED, ids, ids, leader, members);
        return leader.isPresent() && 2 * following.size() > ids.size() ? quorum : leaderless(quorum);
    }

    /** With one more node, which is only a broker. Its list is unknown if it is empty. */
    static Quorum withBroker(Quorum quorum, Sort sort, List<Integer> inForce, List<Integer> configured) {
        Member broker = new Member(quorum.members().size() + 1, Role.BROKER, sort.model.process(), sort.model.disk(),
            sort.model.log(), inForce, configured, Set.of());
        return quorum.withMembers(Stream.concat(quorum.members().stream(), Stream.of(broker)).toList());
    }

    /** Whether the files can show a further trait on a controller. Those that a {@link Sort} has come only with it. */
    static boolean fits(Trait trait, Quorum quorum, Member member) {
        boolean isCopied = member.disk() == Disk.OWN;
        boolean isDown = isCopied && member.process() == Process.DOWN;
        boolean isVoter = quorum.isVoter(member);
        return switch (trait) {
            case TWIN, CLONE, EPOCH_AHEAD, LONG_TAIL, AUTO_JOIN, NEW_PORT, NEW_HOST, WRONG_ADDRESSES, LOOPBACK, REGISTERED,
                UNGATED -> false;
            case CUT_OFF -> isVoter && member.isRunning();
            case PRESUMED_RUNNING, NEEDS_RESTART, UNNAMED, LACKS_LISTENER -> isCopied;
            case MOVING, BORROWED_ADDRESS, DEAD_ADDRESS -> isCopied && isVoter;
            case REFUSED, OTHER_ID -> isDown;
            case NO_ROLE -> isDown && member.role() == Role.COMBINED;
            case HAS_REPLICAS -> member.role() == Role.COMBINED;
            case FORGOT_LEADING -> isVoter && member.log() == Log.EMPTY;
            case DYNAMIC_FORMAT -> isCopied && !quorum.isDynamic() && quorum.leader().filter(id -> id != member.id()).isPresent();
            case OTHER_KIND -> isCopied && quorum.isDynamic();
            case FORMER_VOTER -> isCopied && !isVoter;
            case LEADS_WITHOUT_VOTE -> isCopied && !isVoter && member.isRunning() && quorum.isDynamic();
            case REJOINED -> isVoter && member.has(Trait.AUTO_JOIN);
            case NEW_MACHINE -> member.disk() == Disk.BLANK;
            case UNAUTHORIZED -> !isVoter && member.process() == Process.DOWN;
        };
    }

    /** The same quorum in a phase, as far as its members allow that. */
    static Quorum in(Phase phase, Quorum quorum) {
        return switch (phase) {
            case LED -> quorum;
            case LEADERLESS -> leaderless(quorum);
            case NOT_SHOWN -> quorum.phase() == Phase.LED ? quorum.with(phase) : quorum;
            case SPLIT -> quorum.with(phase);
            case NEVER_FORMED -> of(true, OLDEST, Collections.nCopies(quorum.voters().size(), Sort.EMPTY), List.of()).with(phase);
        };
    }

    /** With a broker in each voter. The crash gate knows of those that are down. */
    static Quorum combined(Quorum quorum) {
        return quorum.changing(quorum.voters(), voter -> voter.with(Role.COMBINED))
            .changing(quorum.voters(voter -> voter.process() != Process.DOWN), voter -> voter.with(Trait.UNGATED));
    }

    /** With a leader whose registration has failed. */
    static Quorum withHiddenLeader(Quorum quorum) {
        return quorum.changing(quorum.leader().stream().toList(),
            leader -> leader.without(Trait.REGISTERED).with(Trait.NEEDS_RESTART));
    }

    static Quorum leaderless(Quorum quorum) {
        return quorum.with(Phase.LEADERLESS).changing(quorum.ids(member -> member.log() == Log.CAUGHT_UP),
            member -> member.with(Log.BEHIND));
    }

    /** Without a leader, and with the removal of the first further controller written but not committed. */
    static Quorum duringRemoval(Quorum state) {
        Quorum quorum = leaderless(state);
        return new Quorum(quorum.isDynamic(), quorum.abilities(), quorum.phase(), quorum.voters(),
            quorum.ids(member -> member.id() <= quorum.voters().size() + (quorum.isDynamic() ? 1 : 0)), quorum.leader(),
            quorum.members());
    }

    /** All ways to choose some sorts, whatever their order. */
    static List<List<Sort>> choices(List<Sort> sorts, int count) {
        if (count == 0) {
            return List.of(List.of());
        }
        return IntStream.range(0, sorts.size()).boxed().flatMap(i -> choices(sorts.subList(i, sorts.size()), count - 1).stream()
            .map(rest -> Stream.concat(Stream.of(sorts.get(i)), rest.stream()).toList())).toList();
    }

    /** The target with the controllers whose bits are set. */
    static Target target(Quorum quorum, int bits, boolean dynamic) {
        return new Target(quorum.ids(member -> (bits >> member.id() - 1 & 1) == 1), dynamic && !quorum.isDynamic());
    }
}
