package kraftaudit.audit.start;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import kraftaudit.audit.English;
import kraftaudit.audit.advice.Action;
import kraftaudit.audit.advice.Action.Type;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.history.QuorumSigns;
import kraftaudit.audit.replicas.BrokerCopy;
import kraftaudit.audit.settings.ClusterSettings;
import kraftaudit.audit.settings.NodeSettings;
import kraftaudit.audit.start.Problem.Effect;
import kraftaudit.audit.words.Names;
import kraftaudit.reader.event.Endpoint;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.HeldOffsets;
import kraftaudit.replay.nodes.QuorumAtEnd;
import kraftaudit.replay.state.Kind;

/** N02 and N15: the roles and addresses in the settings, compared with what the metadata expects of each node. */
final class MembershipChecks {
    private final Analysis analysis;
    private final ClusterSettings settings;
    private final QuorumAtEnd quorum;
    private final List<Problem> found = new ArrayList<>();

    private MembershipChecks(Analysis analysis) {
        this.analysis = analysis;
        settings = ClusterSettings.of(analysis);
        quorum = QuorumSigns.atEnd(analysis);
    }

    static List<Problem> of(Analysis analysis) {
        MembershipChecks checks = new MembershipChecks(analysis);
        // Kafka itself compares the settings with the voters of a static quorum.
        List<Voter> voters = QuorumChecks.voters(analysis);
        checks.votersWithoutRole(voters);
        checks.movedVoters(voters);
        checks.settings.byId().values().forEach(checks::replicasWithoutRole);
        return checks.found;
    }

    private Optional<NodeSettings> accepted(int node) {
        return Optional.ofNullable(settings.byId().get(node)).filter(own -> own.acceptance().refusals().isEmpty());
    }

    /** A node that runs still has the settings with which it was started. */
    private Effect atNextStart(List<Integer> nodes) {
        boolean anyRuns = nodes.stream().anyMatch(id -> SettingsChecks.seemsToRun(analysis, id));
        return anyRuns ? Effect.AT_RISK : Effect.BROKEN;
    }

    private void votersWithoutRole(List<Voter> voters) {
        List<Integer> brokers = voters.stream().flatMap(voter -> accepted(voter.id()).stream())
            .filter(node -> node.given().isBroker() && !node.given().isController()).map(NodeSettings::id).toList();
        if (brokers.isEmpty()) {
            return;
        }
        boolean works = quorum.worksWithout(brokers);
        String what = Names.nodes("node", brokers) + Names.verb(brokers.size(), "is a voter", "are voters")
            + ", but process.roles lacks controller there" + (works ? "" : ", so the others cannot elect a leader");
        String retire = "first take it out with `kafka-metadata-quorum.sh remove-controller`";
        if (QuorumSigns.isStatic(analysis.cluster())) {
            retire = "the quorum has to be dynamic, because Kafka's tools cannot remove a static voter";
        }
        found.add(Problem.ofNodes("N02", works ? Effect.AT_RISK : atNextStart(brokers), brokers, what,
            Action.of(Type.CHANGE_SETTING, brokers, "Put controller back into process.roles, and its listener into listeners. "
                + "To retire a controller, " + retire + ".")));
    }

    /** Only a leader can record a new address. */
    private void movedVoters(List<Voter> voters) {
        List<Voter> moved = voters.stream().filter(this::hasOtherPort).toList();
        List<Integer> ids = moved.stream().map(Voter::id).toList();
        if (quorum.worksWithout(ids)) {
            return;
        }
        boolean mayElect = ids.stream().anyMatch(id -> mayWin(id, ids));
        String recorded = English.and(moved.stream().map(voter -> voter.endpoints().get(0)).toList());
        String all = voters.stream().map(voter -> Integer.toString(voter.id())).collect(Collectors.joining(","));
        found.add(Problem.ofNodes("N02", mayElect ? Effect.AT_RISK : atNextStart(ids), ids,
            (mayElect ? "an election may fail" : "no leader can be elected") + ", because the voters look for each other at "
                + recorded + ", and their settings have other ports", Action.of(Type.CHANGE_SETTING, ids,
                "Put the old port of the controller listener back, and change it on one controller at a time while the quorum "
                    + "has a leader. If that is not possible, `kraft-audit recover --voters " + all + "` can give them new "
                    + "addresses.")));
    }

    /** A candidate need not be reachable itself, but only gets the votes of those whose logs are not ahead of its own. */
    private boolean mayWin(int candidate, List<Integer> moved) {
        return quorum.worksWithout(quorum.voters().stream()
            .filter(id -> id != candidate && (moved.contains(id) || isAhead(id, candidate))).toList());
    }

    private boolean isAhead(int voter, int candidate) {
        Comparator<HeldOffsets> age = Comparator.comparingInt((HeldOffsets log) -> log.lastEpoch().orElse(-1))
            .thenComparingLong(HeldOffsets::endOffset);
        return log(voter).flatMap(own -> log(candidate).filter(other -> age.compare(own, other) > 0)).isPresent();
    }

    private Optional<HeldOffsets> log(int node) {
        return analysis.replicas().node(node).flatMap(copy -> BrokerCopy.history(copy.node(), analysis.cluster()))
            .map(CopyHistory::held);
    }

    /** Another host can be an alias, so only another port on the same host counts. */
    private boolean hasOtherPort(Voter voter) {
        return !voter.endpoints().isEmpty() && voter.endpoints().stream().allMatch(recorded -> accepted(voter.id())
            .flatMap(node -> node.address(recorded.name())).filter(own -> isOtherPort(own, recorded)).isPresent());
    }

    private static boolean isOtherPort(Endpoint own, Endpoint recorded) {
        return (own.host().isEmpty() || own.host().equals(recorded.host())) && own.port() != recorded.port();
    }

    private void replicasWithoutRole(NodeSettings node) {
        if (node.given().isBroker() || !node.given().isController() || accepted(node.id()).isEmpty()) {
            return;
        }
        boolean registered = analysis.end().stream().flatMap(end -> end.entities(Kind.BROKER))
            .anyMatch(broker -> broker.nodeId() == node.id());
        long replicas = !registered ? 0 : analysis.end().stream().flatMap(end -> end.entities(Kind.PARTITION))
            .filter(partition -> partition.partitionState().replicas().has(node.id())).count();
        Optional<BrokerCopy> copy = analysis.replicas().node(node.id());
        if (!registered || copy.isEmpty()) {
            return;
        }
        String unregister = "unregister it with kafka-cluster.sh unregister --id " + node.id() + ".";
        Problem problem = Problem.of("N15", Effect.AT_RISK, copy.get(), Clause.it("is still registered as a broker, but "
            + "process.roles lacks broker"), Action.of(Type.ADMINISTER, "If it is to remain a mere controller, " + unregister));
        if (replicas > 0) {
            problem = Problem.of("N15", atNextStart(List.of(node.id())), copy.get(), Clause.it("has "
                + Names.count(replicas, "replica") + ", but process.roles lacks broker, so nothing serves them"),
                Action.of(Type.CHANGE_SETTING, "Put broker back into process.roles. To retire the broker instead, move its "
                    + "replicas with kafka-reassign-partitions.sh, and then " + unregister));
        }
        found.add(problem.assessed(assessment -> assessment.because("A broker stays registered until somebody unregisters it, "
            + "and Kafka also places new replicas on fenced brokers.")));
    }
}
