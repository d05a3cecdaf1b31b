package kraftaudit.replay.plan.members;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import kraftaudit.replay.plan.members.Member.Disk;
import kraftaudit.replay.plan.members.Member.Log;
import kraftaudit.replay.plan.members.Member.Process;
import kraftaudit.replay.plan.members.Member.Role;
import kraftaudit.replay.plan.members.Member.Trait;
import kraftaudit.replay.plan.members.Move.Kind;
import kraftaudit.replay.plan.members.Quorum.Ability;
import kraftaudit.replay.plan.members.Quorum.Phase;
import kraftaudit.replay.plan.members.Route.Obstacle;

/** A route while it is being made. Each step is checked against the invariants, and none follows one that breaks them. */
final class Draft {
    private final Target target;
    private final List<Move> moves = new ArrayList<>();
    /** The brokers that are out of service from the beginning, because their static list lacks the leader. */
    private final List<Integer> lockedOut;
    private Quorum quorum;
    private Optional<Obstacle> obstacle = Optional.empty();

    Draft(Quorum quorum, Target target) {
        this.quorum = quorum;
        this.target = target;
        lockedOut = quorum.ids(quorum::isLockedOut);
    }

    /** The quorum after the steps so far. */
    Quorum now() {
        return quorum;
    }

    Target target() {
        return target;
    }

    Route route() {
        return new Route(target, moves, obstacle);
    }

    void take(Kind kind, int node) {
        take(kind, List.of(node));
    }

    void take(Kind kind, List<Integer> nodes) {
        take(kind, nodes, List.of());
    }

    /** Does nothing if there are no nodes. */
    void take(Kind kind, List<Integer> nodes, List<Integer> list) {
        take(new Move(kind, nodes, list, false, quorum));
    }

    private void take(Move move) {
        if (move.nodes().isEmpty() || obstacle.isPresent()) {
            return;
        }
        Quorum after = move.after();
        obstacle = Invariants.brokenBy(move, after);
        if (obstacle.isEmpty()) {
            append(move);
            quorum = after;
        }
    }

    /** Two waits in a row are one. */
    private void append(Move move) {
        if (move.kind() == Kind.AWAIT && !moves.isEmpty() && moves.getLast().kind() == Kind.AWAIT) {
            Move last = moves.removeLast();
            moves.add(new Move(Kind.AWAIT, Ids.union(last.nodes(), move.nodes()), List.of(), false, last.before()));
        } else {
            moves.add(move);
        }
    }

    /** A stop or restart that is needed even if the quorum is without a leader meanwhile. */
    void takeAnnounced(Kind kind, List<Integer> nodes) {
        take(new Move(kind, nodes, List.of(), !nodes.isEmpty() && Invariants.interrupts(quorum, nodes), quorum));
    }

    /** No broker can start while such a node leads. Returns those that it restarts. */
    List<Integer> restartRemovedLeaders(Predicate<Member> wanted) {
        List<Integer> leaders = among(quorum.removedLeaders(), wanted);
        takeAnnounced(Kind.RESTART, leaders);
        return leaders;
    }

    /** The last check of a route. */
    void finish() {
        if (obstacle.isEmpty() && !Invariants.survivesFullRestart(quorum)) {
            obstacle = Optional.of(Obstacle.UNFIT_FOR_RESTART);
        }
    }

    /** Gives static voters a list in one rolling restart. Does nothing unless that is safe in every order, without an outage. */
    void rollIfSafe(List<Integer> nodes, List<Integer> list) {
        Draft trial = new Draft(quorum, target);
        trial.take(Kind.CONFIGURE, among(nodes, member -> needsSettings(member, list)), list);
        trial.take(Kind.ROLL, nodes);
        if (trial.obstacle.isEmpty()) {
            trial.moves.forEach(this::take);
            take(Kind.AWAIT, nodes);
        }
    }

    /** A controller reads its super users only when it starts. An ACL would not count after a restart of all controllers. */
    void authorizeNewcomers() {
        List<Integer> newcomers = among(target.voters(), member -> member.has(Trait.UNAUTHORIZED));
        // While static lists differ, a restart can elect a leader that a voter does not know. So the lists have to agree first.
        if (newcomers.isEmpty() || quorum.listsInForce().size() > 1) {
            return;
        }
        List<Integer> controllers = quorum.ids(member -> !member.has(Trait.NEW_MACHINE)
            && (target.wants(member) || quorum.isVoter(member) && member.counts()));
        take(Kind.AUTHORIZE, controllers, newcomers);
        for (int id : leaderLast(among(controllers, member -> quorum.isVoter(member) && member.counts()))) {
            run(List.of(id));
            take(Kind.AWAIT, id);
        }
    }

    /** A registration limits metadata.version to what its controller supported, even when that is gone. */
    void unregister(int node) {
        Member member = quorum.member(node);
        if (member.hasNoControllerProcess() && quorum.can(Ability.UNREGISTERS) && member.has(Trait.REGISTERED)) {
            take(Kind.UNREGISTER, node);
        }
    }

    List<Integer> among(List<Integer> nodes, Predicate<Member> wanted) {
        return Ids.those(nodes, id -> wanted.test(quorum.member(id)));
    }

    /** A change of leader costs an election, so the leader comes last. */
    List<Integer> leaderLast(List<Integer> nodes) {
        return nodes.stream().sorted(Comparator.comparing(id -> quorum.leader().equals(Optional.of(id)))).toList();
    }

    /** Voters with an empty log come last, so that the others have caught up before they can vote. */
    List<Integer> emptyLast(List<Integer> nodes) {
        return nodes.stream().map(quorum::member)
            .sorted(Comparator.comparing(member -> member.log() == Log.EMPTY || member.needsNewDisk())).map(Member::id).toList();
    }

    /** Has to come before a voter change. */
    void outgrowTails() {
        take(Kind.OUTGROW, quorum.withLongTails());
    }

    /** Of the nodes that are about to make themselves voters, some must not. A broker has to go on running. */
    void keepFromJoining(Predicate<Member> unwanted) {
        List<Integer> joiners = quorum.ids(unwanted.and(member -> member.process() != Process.DOWN && quorum.wouldJoin(member)));
        take(Kind.STOP, among(joiners, member -> member.role() == Role.CONTROLLER));
        among(joiners, member -> member.role() == Role.COMBINED).forEach(this::endAutoJoin);
    }

    /** Restarts a node with settings in which auto-join is off. */
    void endAutoJoin(int node) {
        take(Kind.CONFIGURE, List.of(node), Ids.minus(Ids.union(target.voters(), quorum.voters()), List.of(node)));
        run(List.of(node));
    }

    /** Makes a controller follow the leader with a sound disk and sound settings. */
    void bringIn(int node, List<Integer> list) {
        if (quorum.member(node).has(Trait.UNAUTHORIZED)) {
            authorizeNewcomers();
        }
        // The only voter keeps even a cloned disk, because it can have records that nobody else has yet.
        boolean getsNewDisk = quorum.member(node).needsNewDisk() && !quorum.voters().equals(List.of(node));
        if (getsNewDisk) {
            empty(node);
        }
        follow(node, list);
        if (getsNewDisk && quorum.member(node).has(Trait.HAS_REPLICAS)) {
            // The first start only reports the new directory id. A partition without a leader gets one at the next.
            takeAnnounced(Kind.RESTART, List.of(node));
            take(Kind.AWAIT, node);
        }
    }

    /** The same with the disk that it has. */
    void follow(int node, List<Integer> list) {
        int before = moves.size();
        prepare(node, list);
        run(List.of(node));
        if (moves.size() > before || quorum.member(node).log() != Log.CAUGHT_UP) {
            take(Kind.AWAIT, node);
        }
    }

    /** What the node has acknowledged must be on the others before it forgets it. */
    void empty(int node) {
        List<Integer> listed = quorum.listsInForce().stream().reduce(List.of(), Ids::union);
        boolean counted = quorum.counting(listed).contains(node);
        takeAnnounced(Kind.STOP, among(List.of(node), member -> member.process() != Process.DOWN));
        if (counted && quorum.phase() == Phase.LED) {
            take(Kind.AWAIT, quorum.counting(listed));
        }
        take(Kind.SET_ASIDE, among(List.of(node), member -> member.disk() != Disk.BLANK));
    }

    /** Gives a node the settings and the format that it needs for a start. */
    void prepare(int node, List<Integer> list) {
        take(Kind.VERIFY_DISK, among(List.of(node), member -> member.disk() == Disk.NOT_COPIED && list.contains(node)));
        take(Kind.CONFIGURE, among(List.of(node), member -> needsSettings(member, list)), list);
        take(Kind.FORMAT, among(List.of(node), member -> member.disk() == Disk.BLANK));
    }

    boolean needsSettings(Member member, List<Integer> list) {
        if (member.hasWrongSettings()) {
            return true;
        }
        if (!quorum.isDynamic()) {
            return !member.configured().equals(list);
        }
        boolean joins = !quorum.isVoter(member) || member.disk() != Disk.OWN;
        // An empty node has nothing but its settings to find the leader with, and would take a static list for the voters.
        boolean findsNobody = member.has(Trait.OTHER_KIND)
            || !member.configured().isEmpty() && Collections.disjoint(member.configured(), quorum.voters(Member::counts));
        return joins && member.has(Trait.UNNAMED) || member.log() == Log.EMPTY && findsNobody;
    }

    /** Starts or restarts nodes, unless they already run with their settings. */
    void run(List<Integer> nodes) {
        run(nodes, !quorum.isDynamic());
    }

    /** @param needsList whether a node has to run with the very list that is in its settings */
    private void run(List<Integer> nodes, boolean needsList) {
        Predicate<Member> outdated = member -> member.has(Trait.NEEDS_RESTART)
            || needsList && !member.inForce().equals(member.configured());
        List<Integer> restarting = among(nodes, outdated.and(member -> member.process() != Process.DOWN));
        take(Kind.VERIFY_PROCESS, among(restarting, Member::mayHaveCrashed));
        takeAnnounced(Kind.RESTART, restarting);
        take(Kind.REWRITE_STATE, among(nodes, quorum::refusesStoredVoters));
        take(Kind.BRING_BACK, among(nodes, Member::mayHaveCrashed));
        take(Kind.START, among(nodes, member -> !member.isRunning()));
    }

    /** Gives nodes that do not vote the controllers to call. One that is down gets them for its next start. */
    void redirect(List<Integer> nodes, List<Integer> list) {
        List<Integer> blocked = among(nodes, member -> member.hasWrongSettings() || quorum.refusesStoredVoters(member)
            || isSilentForItsList(member) || lockedOut.contains(member.id()) || quorum.hasStaleBootstrap(member));
        take(Kind.CONFIGURE, among(nodes, member -> member.hasWrongSettings() || !member.configured().equals(list)
            || quorum.isDynamic() && member.has(Trait.OTHER_KIND)), list);
        run(Ids.union(blocked, among(nodes, member -> !member.isAway())), true);
        take(Kind.REWRITE_STATE, among(nodes, member -> member.process() == Process.DOWN && quorum.refusesStoredVoters(member)));
    }

    /**
     * A broker that started with a static list without the leader gets fenced, although it runs. Unlike
     * {@link Quorum#isLockedOut}, this goes by the process, so it also holds once the file has been corrected.
     */
    private boolean isSilentForItsList(Member member) {
        return !quorum.isDynamic() && member.process() == Process.SILENT
            && !quorum.leader().stream().allMatch(member.inForce()::contains);
    }
}
