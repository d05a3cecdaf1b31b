package kraftaudit.replay.plan.members;

import java.util.List;
import kraftaudit.replay.plan.members.Member.Disk;
import kraftaudit.replay.plan.members.Member.Log;
import kraftaudit.replay.plan.members.Member.Process;
import kraftaudit.replay.plan.members.Member.Role;
import kraftaudit.replay.plan.members.Member.Trait;
import kraftaudit.replay.plan.members.Quorum.Ability;
import kraftaudit.replay.plan.members.Quorum.Phase;

/**
 * One step of an operator.
 *
 * @param list       the controllers that it writes into settings, looks for there, or hands to a recovery; otherwise empty
 * @param interrupts whether it announces that the quorum is without a leader meanwhile
 * @param before     the quorum to which it is applied
 */
public record Move(Kind kind, List<Integer> nodes, List<Integer> list, boolean interrupts, Quorum before) {
    public Move {
        nodes = List.copyOf(nodes);
        list = List.copyOf(list);
    }

    /** A check or a wait that fails ends the plan. */
    public enum Kind {
        /** Check that the live quorum has a leader and the copied voters, and that these nodes have caught up. */
        VERIFY,
        /** Check that nodes which were not copied still have their disks and their settings. */
        VERIFY_DISK,
        /** Check that these nodes are running. */
        VERIFY_PROCESS,
        /** Check that these nodes started with bootstrap servers that include the list. */
        VERIFY_LIST,
        /** Wait for a leader with the expected voters, and until these nodes have caught up. */
        AWAIT,
        /** Wait until the leader's log is longer than the copies of these nodes. */
        OUTGROW,
        STOP_TWIN,
        STOP,
        /** Copy the metadata log. */
        SAVE,
        /** Move the metadata out of the log directory. */
        SET_ASIDE,
        /** Name the controllers in the settings, and correct what else is wrong there. */
        CONFIGURE,
        /** Like {@link #CONFIGURE}, and take the controller role from a combined node that has left a dynamic quorum. */
        DEMOTE,
        /** Put the principals of the listed controllers into the super users of these nodes. */
        AUTHORIZE,
        /** Make the address in the voters record work again. */
        RESTORE_ADDRESS,
        /** Put the static voters of the settings into quorum-state, keeping the epoch and the vote. */
        REWRITE_STATE,
        /** Format a node so that it joins. */
        FORMAT,
        /** Format the first voter of a new quorum. */
        FORMAT_FIRST,
        START,
        /** Let a node go on that is frozen or cut off. This is a check too: one that is down must not be started. */
        BRING_BACK,
        /** One node at a time. Where Kafka demands it, this includes {@link #REWRITE_STATE}. */
        RESTART,
        /** Restart voters one at a time, and let each catch up. Whichever of them leads comes last. */
        ROLL,
        ADD,
        /** Wait until a node with auto-join has made itself a voter. */
        AWAIT_JOIN,
        REMOVE,
        UNREGISTER,
        /** Never start a controller with the disk and the settings that it has. */
        LEAVE_OUT,
        MAKE_DYNAMIC,
        /** Hand over to a recovery. No step follows. */
        RECOVER
    }

    /** The first of its nodes. */
    public Member member() {
        return before.member(nodes.get(0));
    }

    /** Whether its nodes take part in the quorum again. */
    public boolean starts() {
        return kind == Kind.START || kind == Kind.BRING_BACK || kind == Kind.RESTART || kind == Kind.ROLL;
    }

    /** Whether commits can pause during this step, although enough voters are left to elect a leader. */
    public boolean pauses() {
        return !interrupts && Invariants.stallsLeader(this);
    }

    /** Whether Kafka writes a voters record during this step, or can do so by itself right after it. */
    boolean changesVoters() {
        return switch (kind) {
            case ADD, AWAIT_JOIN, REMOVE, MAKE_DYNAMIC -> true;
            case START, BRING_BACK, RESTART -> nodes.stream().map(before::member).anyMatch(before::wouldJoin);
            case AWAIT -> before.phase() != Phase.LED
                && !before.ids(node -> node.isRunning() && before.wouldJoin(node)).isEmpty();
            default -> false;
        };
    }

    /** The quorum once the step has succeeded. */
    public Quorum after() {
        Quorum changed = before.changing(nodes, this::applied);
        return switch (kind) {
            case VERIFY, AWAIT -> changed.with(Phase.LED).withVoters(agreedVoters(changed));
            case AUTHORIZE -> changed.changing(list, member -> member.without(Trait.UNAUTHORIZED));
            case CONFIGURE -> before.isDynamic() ? withoutOldAddresses(changed) : changed;
            case STOP, RESTART -> interrupts ? changed.with(Phase.LEADERLESS) : changed;
            case ADD, AWAIT_JOIN -> changed.withVoters(Ids.union(before.voters(), nodes));
            case REMOVE -> changed.withVoters(Ids.minus(before.voters(), nodes));
            case FORMAT_FIRST -> changed.withVoters(nodes).with(Phase.LEADERLESS);
            case MAKE_DYNAMIC -> new Quorum(true, before.abilities(), before.phase(), before.voters(), before.voters(),
                before.leader(), before.members().stream().map(Move::inDynamicQuorum).toList());
            default -> changed;
        };
    }

    /** The running nodes know a controller that moves only by its old address. */
    private Quorum withoutOldAddresses(Quorum quorum) {
        List<Integer> moved = Ids.those(nodes, id -> before.member(id).has(Trait.MOVING));
        return moved.isEmpty() ? quorum : quorum.changing(quorum.ids(member -> true),
            member -> member.withLists(Ids.minus(member.inForce(), moved), member.configured()));
    }

    private static List<Integer> agreedVoters(Quorum quorum) {
        List<List<Integer>> lists = quorum.listsInForce();
        return lists.size() == 1 ? lists.get(0) : quorum.voters();
    }

    private static Member inDynamicQuorum(Member member) {
        Member free = member.without(Trait.DYNAMIC_FORMAT);
        return member.has(Trait.OTHER_KIND) ? free.without(Trait.OTHER_KIND) : free.with(Trait.OTHER_KIND);
    }

    private Member applied(Member member) {
        return switch (kind) {
            case VERIFY, AWAIT -> withKnownDisk(member).with(Process.RUNNING).with(Log.CAUGHT_UP);
            case VERIFY_DISK -> withKnownDisk(member);
            case VERIFY_PROCESS -> member.without(Trait.PRESUMED_RUNNING, Trait.UNGATED);
            case OUTGROW -> member.without(Trait.LONG_TAIL);
            case STOP_TWIN -> member.without(Trait.TWIN);
            case STOP -> (member.isRunning() ? member.without(Trait.UNGATED) : member).with(Process.DOWN)
                .without(Trait.LEADS_WITHOUT_VOTE);
            case SAVE -> member.with(Log.BEHIND);
            case SET_ASIDE -> member.with(Disk.BLANK).with(Log.EMPTY)
                .without(Trait.CLONE, Trait.EPOCH_AHEAD, Trait.DYNAMIC_FORMAT, Trait.LONG_TAIL)
                .withLists(List.of(), member.configured());
            case VERIFY_LIST -> member.withLists(list, member.configured());
            case CONFIGURE -> configured(member);
            case DEMOTE -> configured(member).with(Role.BROKER);
            case AUTHORIZE -> member.with(Trait.NEEDS_RESTART);
            case RESTORE_ADDRESS -> atOldAddress(member);
            case REWRITE_STATE -> member.withLists(member.configured(), member.configured());
            case FORMAT -> member.with(before.isDynamic() && before.isVoter(member) ? Disk.REPLACED : Disk.OWN);
            case FORMAT_FIRST -> member.with(Disk.OWN).with(Log.CAUGHT_UP);
            case START, RESTART, ROLL -> started(member).without(Trait.LEADS_WITHOUT_VOTE);
            case BRING_BACK -> started(member);
            case REMOVE, AWAIT_JOIN -> member.with(member.disk() == Disk.REPLACED ? Disk.OWN : member.disk())
                .without(Trait.NEW_PORT, Trait.NEW_HOST);
            case UNREGISTER -> member.without(Trait.REGISTERED);
            case ADD, LEAVE_OUT, MAKE_DYNAMIC, RECOVER -> member;
        };
    }

    private static Member withKnownDisk(Member member) {
        return member.disk() == Disk.NOT_COPIED ? member.with(Disk.OWN) : member;
    }

    /** A controller that is left out of the list must not join again. In a static quorum it can only be a broker. */
    private Member configured(Member member) {
        Member changed = member.without(Member.IN_SETTINGS.toArray(Trait[]::new)).without(Trait.OTHER_KIND, Trait.UNNAMED)
            .withLists(member.inForce(), list).with(Trait.NEEDS_RESTART);
        if (list.contains(member.id())) {
            return changed;
        }
        return before.isDynamic() ? changed.without(Trait.AUTO_JOIN) : changed.with(Role.BROKER);
    }

    private static Member atOldAddress(Member member) {
        Member reachable = member.without(Trait.NEW_PORT, Trait.NEW_HOST);
        return member.has(Trait.NEW_PORT) ? reachable.with(Trait.NEEDS_RESTART) : reachable;
    }

    private Member started(Member member) {
        Member running = member.with(Process.RUNNING).without(Trait.NEEDS_RESTART);
        if (!before.isDynamic()) {
            return running.withLists(member.configured(), member.configured());
        }
        // New settings have the address that a controller gets when it has moved.
        running = running.withLists(Ids.minus(member.configured(), before.ids(other -> other.has(Trait.MOVING))),
            member.configured());
        boolean recordFollows = before.voters().size() == 1
            || before.can(Ability.UPDATES_ADDRESSES) && before.phase() == Phase.LED && !interrupts;
        return recordFollows ? running.without(Trait.NEW_PORT, Trait.NEW_HOST) : running;
    }
}
