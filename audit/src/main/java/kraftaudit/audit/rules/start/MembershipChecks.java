package kraftaudit.audit.rules.start;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.history.QuorumSigns;
import kraftaudit.audit.facts.replicas.BrokerCopy;
import kraftaudit.audit.facts.settings.ClusterSettings;
import kraftaudit.audit.facts.settings.NodeSettings;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Action.Type;
import kraftaudit.audit.remedy.KafkaCommand;
import kraftaudit.audit.remedy.tools.KafkaTools;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.start.Problem.Effect;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.account.nodes.QuorumAtEnd;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.PartitionState;

/** N02 and N15: the roles in the settings, compared with what the metadata expects of each node. */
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
        found.add(Problem.ofNodes(RuleId.N02, works ? Effect.AT_RISK : atNextStart(brokers), brokers, what,
            MemberAdvice.REFERRAL.on(brokers)));
    }

    private void replicasWithoutRole(NodeSettings node) {
        if (node.given().isBroker() || !node.given().isController() || accepted(node.id()).isEmpty()) {
            return;
        }
        boolean registered = analysis.entitiesAtEnd(Kind.BROKER).anyMatch(broker -> broker.nodeId() == node.id());
        List<PartitionState> replicas = !registered ? List.of() : analysis.end().orElseThrow().entities(Kind.PARTITION)
            .map(Entity::partitionState).filter(partition -> partition.replicas().has(node.id())).toList();
        Optional<BrokerCopy> copy = analysis.replicas().node(node.id());
        if (!registered || copy.isEmpty()) {
            return;
        }
        found.add(formerBroker(copy.get(), replicas)
            .assessed(assessment -> assessment.because("A broker stays registered until somebody unregisters it, "
            + "and Kafka also places new replicas on fenced brokers.")));
    }

    private Problem formerBroker(BrokerCopy node, List<PartitionState> replicas) {
        KafkaCommand unregister = new KafkaTools(analysis).unregisterBroker(node.id());
        if (replicas.isEmpty()) {
            return Problem.of(RuleId.N15, Effect.AT_RISK, node,
                Clause.it("is still registered as a broker, but process.roles lacks broker"),
                Action.of(Type.ADMINISTER, "If it is to remain a controller only, unregister it.").run(unregister));
        }
        Clause unserved = Clause.it("has " + Names.count(replicas.size(), "replica")
            + ", but process.roles lacks broker, so nothing serves them");
        boolean canBeMoved = replicas.stream().allMatch(partition -> partition.leader() >= 0);
        if (canBeMoved && analysis.replicas().states().runsWithoutBroker(node.id())) {
            return Problem.of(RuleId.N15, Effect.AT_RISK, node, unserved,
                    Action.of(Type.ADMINISTER, "Move the replicas of broker "
                + node.id() + " to other brokers with kafka-reassign-partitions.sh. When that has finished, unregister it with "
                + "this command. To keep the broker instead, put broker back into process.roles and restart the node.")
                .run(unregister));
        }
        return Problem.of(RuleId.N15, atNextStart(List.of(node.id())), node, unserved, Action.of(Type.CHANGE_SETTING,
            "Put broker back into process.roles. To retire the broker instead, move its replicas with "
            + "kafka-reassign-partitions.sh, and then unregister it."));
    }
}
