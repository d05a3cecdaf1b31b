package kraftaudit.audit.rules.start;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.replicas.BrokerCopy;
import kraftaudit.audit.facts.settings.NodeSettings;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.rules.Check;
import kraftaudit.audit.rules.Rule;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.Verdict;
import kraftaudit.reader.node.Disk;
import kraftaudit.reader.node.NodeCopy;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.state.Kind;

/** N01 to N16: the {@link Problem}s as findings. */
public final class StartRules {
    /** The id of the rule about connections between nodes. */
    public static final RuleId CONNECTIONS = ConnectionChecks.RULE;

    private static final String NO_SETTINGS = "no server.properties";
    private static final String NO_FOLDERS = "no partition folder was copied";

    /** The rows of the catalogue. */
    public static final List<Rule> ROWS = List.of(
        row(RuleId.N01, "The log directories and the settings of a node agree on who it is", "only metadata logs were copied",
            nodes(node -> node.hasFolders() || node.settings().isPresent() || node.disks().size() > 1)),
        row(RuleId.N02, "The settings of a node name the voters of its quorum", "no server.properties",
            nodes(node -> node.settings().isPresent())),
        row(RuleId.N03, "Kafka can replay the metadata log of every node", "no copy holds a log",
            nodes(node -> node.disks().get(0).hasMetadataLog())),
        row(RuleId.N04, "A node can load everything in its log directories", NO_FOLDERS, StartRules::folders),
        row(RuleId.N05, "A broker takes every folder of its partitions as it is", NO_FOLDERS, StartRules::folders),
        rule(RuleId.N06, "The leader of a partition has every committed message", Severity.VIOLATION,
            check(RuleId.N06, NO_FOLDERS, StartRules::folders)),
        row(RuleId.N07, "The metadata knows the topics that are on the disks", NO_FOLDERS, StartRules::folders),
        row(RuleId.N08, "Settings, offset checkpoints and the ends of partitions can be read", NO_FOLDERS, StartRules::folders),
        row(RuleId.N09, "Nodes have addresses at which they can reach each other", "no broker is registered",
            analysis -> analysis.end().map(end -> end.count(Kind.BROKER)).orElse(0)),
        row(RuleId.N10, "A migration from ZooKeeper is finalised", "the cluster shows no trace of ZooKeeper",
            analysis -> analysis.migration().stream().count()),
        row(UpgradeChecks.RULE, "Nothing stands in the way of an upgrade", "no copy holds a log",
            analysis -> analysis.last().offset() < 0 ? 0 : 1),
        rule(LostMessages.RULE, "Some replica holds every committed message", Severity.VIOLATION,
            check(LostMessages.RULE, NO_FOLDERS, StartRules::folders)),
        row(SettingsChecks.RULE, "Kafka accepts the settings of a node", NO_SETTINGS, StartRules::settings),
        row(AdmissionChecks.RULE, "The metadata lets a node register and load its partitions", "no copy holds a log",
            analysis -> analysis.last().offset() < 0 ? 0 : analysis.replicas().nodes().size()),
        row(WorkChecks.RULE, "The settings of the nodes fit the cluster and each other", NO_SETTINGS, StartRules::settings),
        row(ConnectionChecks.RULE, "Nodes can connect and log in to each other, and are allowed to", NO_SETTINGS,
            StartRules::settings));

    /** The rows of the rules about disks and retention. */
    public static final List<Rule> OF_DISKS = DiskRules.ROWS;

    private StartRules() {
    }

    /** Compares the nodes with each other when only their settings were given. */
    public static List<Problem> betweenNodes(Analysis analysis, boolean hasAllBrokers) {
        List<Problem> ofWork = hasAllBrokers ? WorkChecks.ofSettings(analysis) : List.of();
        return Stream.of(PeerChecks.of(analysis), ConnectionChecks.of(analysis), ofWork).flatMap(List::stream).toList();
    }

    /** What the networks and volumes of containers show about the nodes in them. */
    public static List<Problem> ofContainers(List<NodeSettings> nodes) {
        return ContainerChecks.of(nodes, false);
    }

    private static ToLongFunction<Analysis> nodes(Predicate<NodeCopy> examined) {
        return analysis -> analysis.replicas().nodes().stream().map(BrokerCopy::node).filter(examined).count();
    }

    private static long settings(Analysis analysis) {
        return analysis.settings().size();
    }

    private static long folders(Analysis analysis) {
        return analysis.replicas().nodes().stream().flatMap(node -> node.node().disks().stream()).filter(Disk::hasFolders)
            .mapToLong(disk -> disk.contents().folders().size()).sum();
    }

    static Rule row(RuleId id, String title, String otherwise, ToLongFunction<Analysis> examined) {
        return rule(id, title, Severity.IRREGULAR, check(id, otherwise, examined));
    }

    static Rule rule(RuleId id, String title, Severity severity, Check check) {
        return new Rule(id, title, severity, Set.of(), check);
    }

    private static List<Assessment> assess(Analysis analysis, NextStart start, Problem problem) {
        boolean waits = problem.effect() == Problem.Effect.REFUSES && analysis.replicas().liveness(problem.node()).isKnownDown();
        String words = start.words(problem, node -> Nodes.of(analysis).name(List.of(node.id())));
        return problem.assessment().stream()
            .map(one -> one.summary().isEmpty() ? one.saying(IncidentWords.sentence(words)) : one)
            .map(one -> waits ? one.needs(Action.start(List.of(problem.node()))) : one).toList();
    }

    /** Reports the problems of the next start that belong to a rule. */
    public static void report(RuleId id, Analysis analysis, Verdict verdict) {
        NextStart start = NextStart.of(analysis);
        start.of(id).forEach(problem -> verdict.broken(problem.effect().severity(), problem.where(), "", "",
            start.words(problem), assess(analysis, start, problem)));
    }

    private static Check.OnCluster check(RuleId id, String otherwise, ToLongFunction<Analysis> examined) {
        return (input, verdict) -> {
            Analysis analysis = input.analysis();
            report(id, analysis, verdict);
            verdict.examined(examined.applyAsLong(analysis));
            verdict.otherwise(otherwise);
            if (id.equals(LostMessages.RULE) && MissingMessages.isUndecided(analysis)) {
                verdict.undecided("whether a replica that was not examined has the committed messages that the others lack");
            }
            if (Set.of(CrashChecks.RULE, LostMessages.RULE).contains(id) && analysis.replicas().areExamined()
                && analysis.unplanned().stream().flatMap(incident -> incident.of(Episode.Type.UNCLEAN_ELECTION).stream())
                .anyMatch(election -> analysis.replicas().loss(election).atMost().isEmpty())) {
                verdict.undecided("what an unclean election cost, as no copy has the former leader's segments as they were");
            }
        };
    }
}
