package kraftaudit.audit.rules.start;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.replicas.BrokerCopy;
import kraftaudit.audit.facts.settings.ClusterSettings;
import kraftaudit.audit.facts.settings.NodeSettings;
import kraftaudit.audit.facts.settings.Refusal;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Action.Type;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.start.Problem.Effect;
import kraftaudit.reader.settings.Launch;
import kraftaudit.replay.cluster.Broker;
import kraftaudit.replay.plan.crash.Liveness;

/** N13: settings with which Kafka does not start. Those about voters and addresses go under N02 and N09. */
final class SettingsChecks {
    static final RuleId RULE = RuleId.N13;
    private static final String ADVERTISED = "advertised.listeners";

    private SettingsChecks() {
    }

    static List<Problem> of(Analysis analysis, BrokerCopy node) {
        List<Problem> found = new ArrayList<>();
        node.node().settingsFile().filter(file -> file.value().isPresent()).ifPresent(file -> file.oddities().forEach(oddity ->
            found.add(Problem.of(RULE, Effect.AT_RISK, node, file.file().name() + " has " + oddity.found(),
                Action.of(Type.CHANGE_SETTING, "Check the file on the node, and correct it there.")))));
        Optional<NodeSettings> settings = Optional.ofNullable(ClusterSettings.of(analysis).byId().get(node.id()));
        boolean runs = seemsToRun(analysis, node);
        for (Refusal refusal : settings.map(known -> known.acceptance().refusals()).orElse(List.of())) {
            // A node that runs has what its file lacks from --override or from the environment.
            if (!runs || refusal.kind() != Refusal.Kind.MISSING) {
                Problem problem = Problem.of(rule(refusal), Effect.REFUSES, node, what(analysis, node.id(), refusal),
                    fix(analysis, node.id(), refusal));
                found.add(runs ? problem.atNextRestart(Nodes.of(analysis)) : problem);
            }
        }
        return found;
    }

    /** The settings of nodes whose log directories were not copied. */
    static List<Problem> withoutCopy(Analysis analysis) {
        List<Problem> found = new ArrayList<>();
        for (NodeSettings node : ClusterSettings.of(analysis).byId().values()) {
            if (analysis.replicas().node(node.id()).isEmpty()) {
                node.acceptance().refusals().forEach(refusal -> found.add(Problem.ofCluster(rule(refusal), Effect.AT_RISK, "node "
                    + node.id() + " does not start with its settings: " + what(analysis, node.id(), refusal),
                    fix(analysis, node.id(), refusal).on(List.of(node.id())))));
            }
        }
        return found;
    }

    /** A refusal, worded as a risk if the node is still running. */
    static Problem atItsNextStart(Analysis analysis, BrokerCopy node, Problem refusal) {
        return seemsToRun(analysis, node) ? refusal.atNextRestart(Nodes.of(analysis)) : refusal;
    }

    /** False for a node without a copy. */
    static boolean seemsToRun(Analysis analysis, int node) {
        return analysis.replicas().node(node).filter(copy -> seemsToRun(analysis, copy)).isPresent();
    }

    static boolean seemsToRun(Analysis analysis, BrokerCopy node) {
        Liveness liveness = analysis.replicas().liveness(node.id());
        boolean ended = analysis.textLogs().lastEndings(node.id()).findAny().isPresent();
        return liveness == Liveness.RUNNING || liveness == Liveness.UNKNOWN && node.phase() == Broker.Phase.ONLINE && !ended;
    }

    private static String what(Analysis analysis, int node, Refusal refusal) {
        boolean isContainer = analysis.settings().get(node).launch().filter(Launch::isContainer).isPresent();
        return refusal.what() + (refusal.kind() == Refusal.Kind.MISSING && !isContainer
            ? ", unless --override or an environment variable supplies it" : "");
    }

    private static boolean isAboutVoters(Refusal refusal) {
        return refusal.key().equals(QuorumChecks.VOTERS) || refusal.key().equals(QuorumChecks.SERVERS);
    }

    private static RuleId rule(Refusal refusal) {
        if (isAboutVoters(refusal)) {
            return RuleId.N02;
        }
        return refusal.key().equals(ADVERTISED) ? RuleId.N09 : RULE;
    }

    private static Action fix(Analysis analysis, int node, Refusal refusal) {
        String variables = analysis.settings().get(node).overriddenIn().get(refusal.key());
        if (isAboutVoters(refusal)) {
            return MemberAdvice.REFERRAL;
        }
        if (refusal.kind() == Refusal.Kind.SCRIPT) {
            return Action.of(Type.CHANGE_SETTING, "Correct " + refusal.key() + " in its container's environment.");
        }
        if (variables != null) {
            return Action.of(Type.CHANGE_SETTING, "Correct the variable for " + refusal.key() + " in " + variables
                + ", which overrides its settings file.");
        }
        Optional<Action> asRegistered = AddressChecks.asLastRegistered(analysis, node).filter(any -> refusal.key()
            .equals(ADVERTISED));
        String verb = refusal.kind() == Refusal.Kind.MISSING ? "Set " : "Correct ";
        return asRegistered.orElse(Action.of(Type.CHANGE_SETTING, verb + refusal.key() + " in its settings."));
    }
}
