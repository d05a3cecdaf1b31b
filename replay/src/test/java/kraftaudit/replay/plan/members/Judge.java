package kraftaudit.replay.plan.members;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import kraftaudit.replay.plan.members.Member.Disk;
import kraftaudit.replay.plan.members.Member.Log;
import kraftaudit.replay.plan.members.Member.Process;
import kraftaudit.replay.plan.members.Member.Role;
import kraftaudit.replay.plan.members.Member.Trait;
import kraftaudit.replay.plan.members.Move.Kind;
import kraftaudit.replay.plan.members.Quorum.Ability;
import kraftaudit.replay.plan.members.Quorum.Phase;

/**
 * Follows a route on its own model of Raft, and shares no logic with the planner or its invariants. Sets of nodes are bit masks.
 * It keeps every set of nodes that can be the only holders of a committed record, and lets the leader commit on every possible
 * majority after each step.
 */
final class Judge {
    private static final int NODES = 8;

    private final Quorum first;
    private final int[] inForce = new int[NODES];
    private final int[] configured = new int[NODES];
    private Set<Integer> holders = new HashSet<>();
    private boolean dynamic;
    private boolean led;
    private int voters;
    private int running;
    private int blank;
    private int foreign;
    private int unlisted;
    private int clones;
    private int twins;
    private int unsaved;
    private int autoJoin;
    private int unreachable;
    private int caughtUp;
    private int brokers;
    /** The nodes that can truncate offsets which the leader has not written yet. */
    private int tails;
    /** Static voters that call others at the wrong address: by their files, and in their running process. */
    private int wrongSettings;
    private int misdirected;
    /** The nodes that follow no leader until they get an empty log. */
    private int ahead;
    /** The brokers whose start the crash gate has not examined, and that are not shown to run. */
    private int mayHaveCrashed;
    /** The nodes that halt if a static quorum elects them. */
    private int cannotLead;
    private int wanted;
    /** The nodes with a broker, combined ones included. */
    private final int serving;
    /** The nodes that do not start as controllers until their settings are corrected. */
    private int misconfigured;
    /** The nodes that only become brokers, or controllers, with their next start. */
    private int demoted;
    private int roleless;
    private int unauthorized;
    /** The controllers that have not restarted since their super users changed, and the nodes that they so refuse. */
    private int distrusting;
    private int newlyTrusted;
    private boolean changeIsUnconfirmed;
    /** The place, among the nodes of a rolling restart, of the one that leads. */
    private final int leaderPlace;
    /** The nodes that were not copied, and have lost their logs. */
    private final int secretlyEmpty;

    /** Ends a route whose check fails, as an operator would. */
    private static final class CheckFails extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private Judge(Quorum quorum, int secretlyRunning, int secretlyEmpty, int guess) {
        first = quorum;
        leaderPlace = guess;
        serving = those(member -> member.role() != Role.CONTROLLER);
        roleless = those(member -> member.has(Trait.NO_ROLE));
        misconfigured = roleless | those(member -> member.has(Trait.OTHER_ID) || member.has(Trait.REFUSED)
            || member.has(Trait.NEW_MACHINE));
        unauthorized = those(member -> member.has(Trait.UNAUTHORIZED));
        this.secretlyEmpty = secretlyEmpty;
        dynamic = quorum.isDynamic();
        voters = mask(quorum.voters());
        running = those(Member::isRunning) | secretlyRunning;
        blank = those(member -> member.disk() == Disk.BLANK);
        foreign = those(member -> member.disk() == Disk.FOREIGN);
        unlisted = those(member -> member.disk() == Disk.REPLACED);
        clones = those(member -> member.has(Trait.CLONE));
        twins = those(member -> member.has(Trait.TWIN));
        unsaved = those(member -> member.log() == Log.UNSAVED);
        autoJoin = those(member -> member.has(Trait.AUTO_JOIN));
        unreachable = those(Member::hasMoved);
        caughtUp = those(member -> member.log() == Log.CAUGHT_UP);
        brokers = those(member -> member.role() == Role.BROKER);
        wrongSettings = those(member -> member.has(Trait.WRONG_ADDRESSES));
        misdirected = wrongSettings;
        ahead = those(member -> member.has(Trait.EPOCH_AHEAD));
        cannotLead = those(member -> member.has(Trait.DYNAMIC_FORMAT));
        mayHaveCrashed = those(member -> member.has(Trait.UNGATED)) & ~running;
        for (Member member : quorum.members()) {
            inForce[member.id()] = mask(member.inForce());
            configured[member.id()] = mask(member.configured());
            if (dynamic && member.inForce().isEmpty()) {
                // It has started with all voters as bootstrap servers, or with only one of them.
                inForce[member.id()] = guess == 0 ? voters : 1 << guess;
            }
        }
        holders.addAll(majorities(voters, voters));
        holders.addAll(majorities(mask(quorum.committed()), -1));
        forget(those(member -> member.log() == Log.EMPTY) | unlisted | secretlyEmpty);
        boolean mayBeLed = quorum.phase() == Phase.LED || quorum.phase() == Phase.NOT_SHOWN;
        led = mayBeLed && !electorates(0).isEmpty();
        tails = those(member -> member.has(Trait.LONG_TAIL)
            || !mayBeLed && member.log() != Log.EMPTY && member.disk() != Disk.NOT_COPIED);
        if (led) {
            learn(caughtUp);
            commit();
        }
    }

    /** What is wrong with a route, for any value of what the copies do not show. */
    static Optional<String> fault(Quorum quorum, Route route) {
        int unsure = mask(quorum.ids(member -> member.process() == Process.UNKNOWN));
        int unseen = mask(quorum.ids(member -> member.disk() == Disk.NOT_COPIED));
        int guesses = quorum.ids(member -> member.role() != Role.CONTROLLER).isEmpty() ? 0 : quorum.voters().size();
        for (int up : subsets(unsure)) {
            for (int empty : subsets(unseen & ~up)) {
                for (int guess = 0; guess <= guesses; guess++) {
                    try {
                        new Judge(quorum, up, empty, guess).follow(route);
                    } catch (CheckFails stopped) {
                        if (up == unsure && empty == 0 && guess == 0) {
                            return Optional.of("a check fails although all is as copied");
                        }
                    } catch (IllegalStateException wrong) {
                        return Optional.of(wrong.getMessage());
                    }
                }
            }
        }
        return Optional.empty();
    }

    private void follow(Route route) {
        wanted = mask(route.target().voters());
        Set<Integer> known = dangers();
        for (Move move : route.moves()) {
            int lost = led ? lostBrokers() : -1;
            require(!changeIsUnconfirmed || move.kind() == Kind.AWAIT, "nothing checks a voter change");
            apply(move, mask(move.nodes()));
            require(!led || (lostBrokers() & ~lost) == 0, "a broker cannot find the leader", move);
            commit();
            Set<Integer> dangers = dangers();
            require(known.containsAll(dangers) || isDoomed(known), "a majority without a committed record can form", move);
            known = dangers;
        }
        if (route.obstacle().isEmpty() && !route.recovers()) {
            require(led && lists().equals(Set.of(wanted)) && (counting() & wanted) == wanted, "the target is not reached");
            require(dynamic || !route.target().becomesDynamic(), "the quorum is still static");
            require(twins == 0 && (foreign & running) == 0 && ((unreachable | misdirected) & wanted) == 0
                && dangers().isEmpty(), "it is not sound");
            require(!changeIsUnconfirmed, "nothing checks the last voter change");
            require((misconfigured & wanted) == 0, "a voter cannot restart");
            require((wanted & those(member -> member.has(Trait.LACKS_LISTENER) && !first.isVoter(member))) == 0,
                "a new voter lacks the listener of a broker");
            require(wanted == mask(first.voters()) || lostBrokers() == 0, "a broker ends without the leader");
            require(dynamic || (cannotLead & wanted) == 0, "a voter cannot lead");
            require((clones & wanted) == 0 || Integer.bitCount(wanted) == 1, "a clone votes");
        }
    }

    /** The running brokers that do not vote, and that some election would leave without a leader. */
    private int lostBrokers() {
        int candidates = nodes(this::mayLead);
        int observers = running & ~foreign & ~clones & (dynamic ? serving & ~voters : brokers);
        return observers & nodes(id -> inForce[id] != 0)
            & nodes(id -> dynamic ? (inForce[id] & voters & running & ~foreign) == 0 : (candidates & ~inForce[id]) != 0);
    }

    /** While two static lists can elect apart, each restart changes which nodes could. The route has to end that. */
    private boolean isDoomed(Set<Integer> known) {
        return !dynamic && !known.isEmpty() && first.members().stream().filter(Member::isRunning).map(Member::inForce).distinct()
            .count() > 1;
    }

    private void apply(Move move, int nodes) {
        switch (move.kind()) {
            case VERIFY, AWAIT -> await(nodes);
            case VERIFY_DISK -> check((nodes & secretlyEmpty) == 0);
            case VERIFY_PROCESS -> {
                // A silent node can pass this check, because it can be cut off.
                check((nodes & ~running & ~mayHaveCrashed) == 0);
                mayHaveCrashed &= ~nodes;
            }
            case VERIFY_LIST -> move.nodes().forEach(id -> check(inForce[id] == 0 || (mask(move.list()) & ~inForce[id]) == 0));
            case AUTHORIZE -> {
                newlyTrusted = mask(move.list());
                unauthorized &= ~newlyTrusted;
                distrusting = running;
            }
            case DEMOTE -> {
                require((nodes & voters) == 0, "a voter loses its controller role");
                move.nodes().forEach(id -> configure(id, mask(move.list())));
                demoted |= nodes;
            }
            case ROLL -> {
                List<Integer> order = new ArrayList<>(move.nodes());
                Collections.rotate(order, leaderPlace);
                for (int id : order) {
                    stop(move, 1 << id);
                    start(id);
                    await(1 << id);
                }
            }
            case OUTGROW -> {
                require(led, "no log grows without a leader");
                tails &= ~nodes;
            }
            case LEAVE_OUT -> require((nodes & running) == 0, "a node that is left out still runs");
            case STOP_TWIN -> twins &= ~nodes;
            case STOP -> stop(move, nodes);
            case SAVE -> unsaved &= ~nodes;
            case SET_ASIDE -> setAside(move, nodes);
            case CONFIGURE -> move.nodes().forEach(id -> configure(id, mask(move.list())));
            case RESTORE_ADDRESS -> unreachable &= ~nodes;
            case REWRITE_STATE -> move.nodes().forEach(id -> inForce[id] = configured[id]);
            case FORMAT, FORMAT_FIRST -> {
                require((nodes & ~blank) == 0, "a directory in use is formatted");
                blank &= ~nodes;
                if (move.kind() == Kind.FORMAT_FIRST) {
                    voters = nodes;
                } else if (dynamic) {
                    unlisted |= nodes & voters;
                }
            }
            case START -> move.nodes().forEach(this::start);
            case BRING_BACK -> {
                mayHaveCrashed &= ~nodes;
                move.nodes().forEach(this::start);
            }
            case RESTART -> move.nodes().forEach(id -> {
                stop(move, 1 << id);
                inForce[id] = configured[id];
                start(id);
            });
            case ADD, AWAIT_JOIN -> add(move, nodes);
            case REMOVE -> {
                require((nodes & voters) != 0 && nodes != voters, "Kafka refuses the removal");
                require((nodes & autoJoin & running) == 0, "auto-join undoes the removal");
                change(voters & ~nodes, nodes);
            }
            case UNREGISTER -> require((nodes & (wanted | running & ~brokers)) == 0 && first.can(Ability.UNREGISTERS),
                "it stays registered");
            case MAKE_DYNAMIC -> {
                voters = lists().iterator().next();
                require(led && first.can(Ability.BECOMES_DYNAMIC) && lists().size() == 1 && (voters & ~counting()) == 0,
                    "Kafka refuses the upgrade");
                require(tails == 0, "a node can miss the first voters record");
                dynamic = true;
            }
            case RECOVER -> {
                int sound = those(member -> member.disk() == Disk.OWN && member.log() != Log.EMPTY);
                require(majorities(voters, sound).isEmpty(), "a recovery is not needed");
            }
            default -> throw new AssertionError(move);
        }
    }

    private void await(int nodes) {
        check((nodes & ~running) == 0 && !electorates(led || Integer.bitCount(voters) == 1 ? 0 : unreachable).isEmpty());
        require(led || dangers().isEmpty() || !dynamic, "a leader without a committed record can be elected");
        require((nodes & ahead) == 0, "a node never follows");
        if (!led) {
            joinByThemselves(running);
        }
        led = true;
        changeIsUnconfirmed = false;
        learn(nodes);
    }

    private void joinByThemselves(int nodes) {
        int joining = dynamic ? nodes & autoJoin & (unlisted | ~voters) : 0;
        require((joining & ~wanted) == 0, "an unwanted node joins by itself");
        require(joining == 0 || tails == 0, "a node can miss a change by auto-join");
    }

    private void stop(Move move, int nodes) {
        boolean counted = lists().stream().anyMatch(list -> (list & counting() & nodes) != 0);
        List<Integer> committing = lists().stream().filter(list -> !majorities(list, counting()).isEmpty()).toList();
        running &= ~nodes;
        caughtUp &= ~nodes;
        if (led && counted && electorates(unreachable | misdirected).isEmpty()) {
            require(move.interrupts(), "an outage is not announced at " + move.kind() + move.nodes());
            led = false;
        }
        boolean stalls = lists().stream().anyMatch(list -> committing.contains(list) && majorities(list, counting()).isEmpty());
        require(!led || !stalls || move.interrupts() || move.pauses(),
            "a pause is not announced at " + move.kind() + move.nodes());
    }

    private void setAside(Move move, int nodes) {
        require((nodes & running) == 0, "the files of a running node are moved");
        require(!holders.contains(nodes), "the only copy of a committed record leaves the quorum");
        forget(nodes);
        blank |= nodes;
        foreign &= ~nodes;
        clones &= ~nodes;
        tails &= ~nodes;
        ahead &= ~nodes;
        cannotLead &= ~nodes;
        move.nodes().forEach(id -> inForce[id] = 0);
    }

    private void configure(int id, int list) {
        configured[id] = list;
        wrongSettings &= ~(1 << id);
        misconfigured &= ~(1 << id);
        if ((list & 1 << id) == 0) {
            autoJoin &= ~(1 << id);
            brokers |= dynamic ? 0 : 1 << id;
        }
    }

    private void start(int id) {
        int node = 1 << id;
        if ((running & node) != 0) {
            return;
        }
        require((node & unsaved) == 0, "a start drops records that were not saved");
        require((node & mayHaveCrashed) == 0, "a broker starts past the crash gate");
        require((node & twins) == 0, "two processes act as one voter");
        require((node & (blank | foreign)) == 0, "a node starts with the wrong disk");
        if (!dynamic) {
            require((configured[id] & node) != (brokers & node), "a node's list does not fit its role");
            require(first.can(Ability.IGNORES_STORED_VOTERS) || inForce[id] == 0 || inForce[id] == configured[id],
                "Kafka refuses its quorum-state");
            int mayLead = lists().stream().reduce(-1, (some, others) -> some & others) & counting();
            require(configured[id] == node || (mayLead & ~configured[id]) == 0, "a node's list lacks a possible leader");
        }
        require((node & misconfigured) == 0, "a node starts with settings that do not work");
        require((node & unauthorized) == 0, "the controllers refuse a node");
        require((node & newlyTrusted) == 0 || (distrusting & counting() & caughtUp & voters) == 0,
            "a voter still runs with its old super users");
        inForce[id] = configured[id];
        brokers |= node & demoted;
        roleless &= ~node;
        distrusting &= ~node;
        joinByThemselves(node);
        misdirected &= ~node | wrongSettings;
        running |= node;
        unreachable &= led && first.can(Ability.UPDATES_ADDRESSES) || voters == node ? ~node : -1;
    }

    private void add(Move move, int node) {
        boolean joinsItself = (node & autoJoin) != 0;
        require(joinsItself == (move.kind() == Kind.AWAIT_JOIN), "auto-join is overlooked");
        require((node & running & caughtUp) != 0 && (joinsItself || (node & voters) == 0), "Kafka refuses the addition");
        change(voters | node, node);
    }

    /** The tool returns once a majority of the new voters has the record, and with it all earlier ones. */
    private void change(int next, int node) {
        require(dynamic && led, "Kafka takes no voter change");
        require(tails == 0, "a node can miss a voter change");
        voters = next;
        changeIsUnconfirmed = true;
        unlisted &= ~node;
        unreachable &= ~node;
        require(!electorates(0).isEmpty(), "a voter change takes the majority away");
        holders = new HashSet<>(electorates(0));
    }

    private void commit() {
        if (led) {
            holders.addAll(electorates(0));
        }
    }

    private void learn(int nodes) {
        caughtUp |= nodes;
        holders = holders.stream().map(some -> some | nodes).collect(Collectors.toCollection(HashSet::new));
    }

    /** A record that no disk has any more is beyond any plan. */
    private void forget(int nodes) {
        holders = holders.stream().map(some -> some & ~nodes).filter(some -> some != 0)
            .collect(Collectors.toCollection(HashSet::new));
    }

    /** The majorities that can elect a leader without some committed record. Two majorities apart are such a case. */
    private Set<Integer> dangers() {
        List<Integer> all = electorates(0);
        Set<Integer> dangers = new HashSet<>();
        for (int majority : all) {
            if (missesOne(majority, holders) || missesOne(majority, all)) {
                dangers.add(majority);
            }
        }
        return dangers;
    }

    private static boolean missesOne(int nodes, Collection<Integer> sets) {
        for (int some : sets) {
            if ((some & nodes) == 0) {
                return true;
            }
        }
        return false;
    }

    private int counting() {
        return running & ~foreign & ~unlisted & ~brokers & ~ahead & ~roleless;
    }

    private Set<Integer> lists() {
        if (dynamic) {
            return Set.of(voters);
        }
        Set<Integer> lists = new HashSet<>();
        for (int id = 0; id < NODES; id++) {
            if (mayLead(id)) {
                lists.add(inForce[id]);
            }
        }
        return lists;
    }

    private boolean mayLead(int id) {
        return (counting() & inForce[id] & 1 << id) != 0;
    }

    private static int nodes(IntPredicate wanted) {
        int mask = 0;
        for (int id = 0; id < NODES; id++) {
            mask |= wanted.test(id) ? 1 << id : 0;
        }
        return mask;
    }

    /** A static majority needs a candidate that has the list. */
    private List<Integer> electorates(int without) {
        List<Integer> all = new ArrayList<>();
        for (int list : lists()) {
            int candidates = dynamic ? list : nodes(id -> inForce[id] == list);
            for (int some : majorities(list, counting() & ~without)) {
                if ((some & candidates) != 0) {
                    all.add(some);
                }
            }
        }
        return all;
    }

    private static List<Integer> majorities(int list, int among) {
        List<Integer> all = new ArrayList<>();
        int set = list & among;
        for (int some = set; some != 0; some = (some - 1) & set) {
            if (Integer.bitCount(some) == Integer.bitCount(list) / 2 + 1) {
                all.add(some);
            }
        }
        return all;
    }

    private static List<Integer> subsets(int set) {
        List<Integer> all = new ArrayList<>(List.of(0));
        for (int some = set; some != 0; some = (some - 1) & set) {
            all.add(some);
        }
        return all;
    }

    private int those(Predicate<Member> wanted) {
        return mask(first.ids(wanted));
    }

    private static int mask(List<Integer> ids) {
        int mask = 0;
        for (int id : ids) {
            mask |= 1 << id;
        }
        return mask;
    }

    private static void check(boolean holds) {
        if (!holds) {
            throw new CheckFails();
        }
    }

    private static void require(boolean holds, String otherwise, Move after) {
        if (!holds) {
            throw new IllegalStateException(otherwise + " after " + after.kind() + after.nodes());
        }
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalStateException(otherwise);
        }
    }
}
