package kraftaudit.audit.remedy.members;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.remedy.Action;
import kraftaudit.replay.plan.members.Ids;
import kraftaudit.replay.plan.members.Member;
import kraftaudit.replay.plan.members.Member.Role;
import kraftaudit.replay.plan.members.Member.Trait;
import kraftaudit.replay.plan.members.Move;
import kraftaudit.replay.plan.members.Move.Kind;
import kraftaudit.replay.plan.members.Quorum;
import kraftaudit.replay.plan.members.Quorum.Ability;
import kraftaudit.replay.plan.members.Route;

/** What a route costs, as sentences that stand before its steps. */
public record RouteSummary(Members members, Route route) {
    /** One entry for each time that a running node is stopped and started again. */
    private List<Member> restarted() {
        List<Member> restarted = new ArrayList<>();
        Set<Integer> stopped = new HashSet<>();
        for (Move move : route.moves(Kind.STOP, Kind.START, Kind.RESTART, Kind.ROLL)) {
            for (Member member : move.nodes().stream().map(move.before()::member).toList()) {
                if (move.kind() == Kind.STOP) {
                    if (!member.isAway()) {
                        stopped.add(member.id());
                    }
                } else if (stopped.remove(member.id()) || move.kind() != Kind.START) {
                    restarted.add(member);
                }
            }
        }
        return restarted;
    }

    private List<Integer> restartedBrokers() {
        return restarted().stream().filter(member -> member.role() != Role.CONTROLLER).map(Member::id).toList();
    }

    /** The running controllers that were no voters, and that the route leaves stopped. */
    private List<Integer> stoppedObservers() {
        if (route.moves().isEmpty() || route.recovers()) {
            return List.of();
        }
        Quorum start = route.moves().getFirst().before();
        Quorum end = route.moves().getLast().after();
        return start.ids(member -> member.isController() && member.isRunning() && !start.isVoter(member)
            && !route.target().voters().contains(member.id()) && end.find(member.id()).filter(Member::isAway).isPresent());
    }

    public boolean restartsAny() {
        return !restarted().isEmpty();
    }

    public String restarts() {
        List<Integer> nodes = restarted().stream().map(Member::id).toList();
        if (nodes.isEmpty()) {
            return "Restarts: none.";
        }
        int ofBrokers = restartedBrokers().size();
        return "Restarts: " + nodes.size() + ", on " + Names.nodes("node", Ids.union(nodes, List.of())) + " ("
            + (ofBrokers == 0 ? "no broker restarts" : Names.count(ofBrokers, "broker restart")) + ").";
    }

    public String outages() {
        List<String> sentences = new ArrayList<>();
        long interruptions = route.moves().stream().filter(Move::interrupts).count();
        if (route.moves(Kind.VERIFY).isEmpty()) {
            sentences.add("The quorum has no leader until the first steps are done.");
        }
        if (interruptions > 0) {
            sentences.add("The quorum has no leader during " + Names.count(interruptions, "step") + ", as marked below.");
        }
        long pauses = route.moves().stream().filter(Move::pauses).count();
        if (pauses > 0) {
            sentences.add("Metadata changes can pause during " + Names.count(pauses, "step") + ", as marked below, because the "
                + "leader counts only the voters in its own list.");
        }
        if (sentences.isEmpty()) {
            sentences.add("A majority of the voters keeps working throughout.");
        }
        if (route.moves(Kind.RESTART, Kind.ROLL, Kind.CONFIGURE).stream().anyMatch(RouteSummary::hasBrokerWithOldList)) {
            sentences.add("If a new or moved voter wins an election too early, the brokers that still have the old list are "
                + "fenced until their restart.");
        }
        if (!stoppedObservers().isEmpty()) {
            sentences.add("Only the new voters remain as controllers, so the plan also stops "
                + Names.nodes("controller", stoppedObservers()) + ".");
        }
        long unreplicated = restartedPartitions(1);
        if (unreplicated > 0) {
            sentences.add(Names.count(unreplicated, "partition") + " with only one replica in sync will be offline while that "
                + "replica's broker restarts.");
        }
        long atMinimum = restartedPartitions(2);
        if (atMinimum > 0) {
            sentences.add(Names.count(atMinimum, "partition") + " with only two replicas in sync will refuse writes with "
                + "acks=all during a restart, if min.insync.replicas is 2.");
        }
        return "Outages: " + String.join(" ", sentences);
    }

    /** The sentence that marks a step with an outage, after a space; empty for any other step. */
    static String outage(Move move) {
        if (move.interrupts()) {
            return Action.OUTAGE;
        }
        return move.pauses() ? " Metadata changes can pause until the leader has its majority back, or another is elected." : "";
    }

    private static boolean hasBrokerWithOldList(Move move) {
        return !move.before().isDynamic() && move.nodes().stream().map(move.before()::member).anyMatch(member ->
            member.role() == Role.COMBINED && !member.inForce().containsAll(member.configured())
                || member.role() != Role.CONTROLLER && member.has(Trait.WRONG_ADDRESSES));
    }

    /** How many partitions have this many replicas in sync, of which one is on a broker that restarts. */
    private long restartedPartitions(int replicas) {
        Set<Integer> brokers = Set.copyOf(restartedBrokers());
        return members.analysis().entitiesAtEnd(kraftaudit.replay.state.Kind.PARTITION)
            .map(partition -> partition.partitionState().isr())
            .filter(inSync -> inSync.count() == replicas && brokers.stream().anyMatch(inSync::has)).count();
    }

    /** Sentences on what an earlier or interrupted change has left to do for the nodes that it removed. */
    List<String> unfinished(Quorum quorum) {
        List<Integer> former = Ids.those(Ids.minus(members.listings().controllers(), route.target().voters()),
            id -> !quorum.voters().contains(id) && members.listings().hasVoted(id, Optional.empty()));
        List<Integer> combined = Ids.common(former, quorum.ids(node -> quorum.isDynamic() && node.role() == Role.COMBINED
            && members.machines().settings(node.id()).isPresent()));
        List<Integer> registered = Ids.those(former, id -> members.listings().registration(id).isPresent());
        List<String> sentences = new ArrayList<>();
        if (!combined.isEmpty()) {
            sentences.add("Take the controller role from " + members.name(combined) + ": set process.roles=broker, remove the "
                + "controller listeners from listeners and advertised.listeners, and restart Kafka.");
        }
        // A route that removes a voter ends with this warning.
        if (!registered.isEmpty() && route.target().voters().containsAll(quorum.voters())) {
            sentences.add(stillRegistered(quorum, registered));
        }
        return sentences;
    }

    /** A warning about the former voters that the route cannot unregister. */
    Optional<String> leftRegistered() {
        if (route.moves().isEmpty() || route.recovers() || route.obstacle().isPresent()) {
            return Optional.empty();
        }
        Quorum end = route.moves().getLast().after();
        List<Integer> leaving = Ids.minus(route.moves().getFirst().before().voters(), end.voters());
        // An earlier change, or this one before it was interrupted, can have left some too. An observer renews its own.
        List<Integer> earlier = Ids.those(members.listings().controllers(), id -> !leaving.isEmpty()
            && members.listings().hasVoted(id, Optional.empty()) && !end.voters().contains(id)
            && end.find(id).filter(node -> node.isController() && node.isRunning()).isEmpty());
        List<Integer> left = Ids.those(Ids.union(Ids.union(leaving, earlier), stoppedObservers()), id -> end.find(id)
            .map(node -> node.has(Trait.REGISTERED)).orElse(members.listings().registration(id).isPresent()));
        return left.isEmpty() ? Optional.empty() : Optional.of(stillRegistered(end, left));
    }

    private static String stillRegistered(Quorum end, List<Integer> left) {
        String remedy = end.can(Ability.UNREGISTERS) ? "Once a controller has stopped for good, unregister it with the "
            + "subcommand unregister-controller of kafka-cluster.sh."
            : "Kafka can only unregister a controller from metadata.version 4.4-IV2 on. Before the next upgrade, `kraft-audit "
                + "audit --upgrade-to RELEASE` gives the steps.";
        return IncidentWords.sentence(Names.nodes("controller", left) + Names.verb(left.size(), "stays", "stay")
            + " registered, which will block the metadata.version of a newer release") + " " + remedy;
    }
}
