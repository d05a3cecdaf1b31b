package kraftaudit.audit.verdict.answers;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import kraftaudit.audit.PlanStep;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.copies.Recovering;
import kraftaudit.audit.facts.copies.Recovery;
import kraftaudit.audit.facts.copies.Reformatted;
import kraftaudit.audit.facts.nodes.DownNodes;
import kraftaudit.audit.facts.words.CoverageWords;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Quote;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.Family;
import kraftaudit.audit.rules.Unread;
import kraftaudit.audit.rules.nodefacts.NodeFact;
import kraftaudit.audit.rules.nodefacts.NodeFacts;
import kraftaudit.audit.verdict.diagnosis.Diagnoser;
import kraftaudit.audit.verdict.diagnosis.Diagnosis;
import kraftaudit.audit.verdict.diagnosis.ScriptFolder;
import kraftaudit.audit.verdict.diagnosis.Sources;
import kraftaudit.audit.verdict.diagnosis.Triage;
import kraftaudit.reader.collect.RedactedCopy;

/**
 * What people want to know first, in the words that every output uses: the text report, {@code report.html}, JSON and the window.
 *
 * @param headline the summary of the first diagnosis, or that no problem was found; then what could not be read or examined
 * @param worst    the highest severity found; empty if nothing was found
 * @param clusters the answers for each cluster, with its findings
 * @param shared   findings about the capture as a whole; if it holds only one cluster, they are listed with the cluster
 * @param triage   the diagnoses, the plan, and what was examined
 * @param nodeFacts what the files show about the nodes in trouble, whether or not a rule knows the cause
 * @param isOfRedactedCopy whether the files are a copy that {@code redact} wrote
 */
public record Answers(String headline, Optional<Severity> worst, List<ClusterAnswers> clusters, List<FindingLine> shared,
                      Triage triage, List<NodeFact> nodeFacts, boolean isOfRedactedCopy) {
    public Answers {
        clusters = List.copyOf(clusters);
        shared = List.copyOf(shared);
        nodeFacts = List.copyOf(nodeFacts);
    }

    /** The answers of an audit. */
    public static Answers of(AuditReport report) {
        return of(report, ScriptFolder.NOT_WRITTEN);
    }

    public static Answers of(AuditReport report, ScriptFolder script) {
        boolean alone = report.clusters().size() == 1;
        List<ClusterAnswers> clusters = new ArrayList<>();
        List<Recovery> recoveries = new ArrayList<>();
        Map<ClusterReport, List<Assessment>> doubts = new IdentityHashMap<>();
        for (ClusterReport cluster : report.clusters()) {
            List<String> rules = (alone ? report.outcomes() : cluster.outcomes()).stream().filter(o -> !o.undecided().isEmpty())
                .filter(o -> o.rule().family() != Family.H)
                .map(o -> o.rule().id()).toList();
            Recovery recovery = Recovering.recovery(cluster.analysis(), cluster.wrongCheckpoints());
            ClusterAnswers answers = ClusterAnswers.of(cluster, report, recovery, rules,
                FindingLine.of(alone ? report.findings() : cluster.findings()));
            clusters.add(answers);
            recoveries.add(recovery);
            doubts.put(cluster, Doubts.of(cluster, doubts.isEmpty() ? report.findings() : List.of(), recovery));
        }
        Triage triage = Diagnoser.of(report, doubts::get, script);
        List<Reformatted> reformatted = Reformatted.among(report.clusters().stream().map(ClusterReport::cluster).toList());
        for (int i = 0; i < clusters.size(); i++) {
            clusters.set(i, clusters.get(i).under(triage, report.clusters().get(i), recoveries.get(i), reformatted));
        }
        Set<String> sentences = new LinkedHashSet<>(List.of(lead(triage, clusters)));
        Unread.sentence(report.findings()).ifPresent(sentences::add);
        clusters.forEach(cluster -> CoverageWords.sentence(cluster.overview().coverage()).ifPresent(sentences::add));
        RedactedCopy.notice(report.capture()).ifPresent(sentences::add);
        String headline = String.join(" ", sentences);
        Answers all = new Answers(headline, report.worst(), clusters, alone ? List.of() : FindingLine.of(report.sharedFindings()),
            triage, report.clusters().stream().flatMap(cluster -> nodeFacts(cluster, triage).stream()).distinct().toList(),
            RedactedCopy.is(report.capture()));
        return report.clusters().stream().findFirst().flatMap(one -> one.analysis().keptCopy()).map(all::keeping).orElse(all);
    }

    /** They are about the present, so a period that ended before the trouble has none. */
    private static List<NodeFact> nodeFacts(ClusterReport cluster, Triage triage) {
        List<List<Integer>> problems = triage.certain().stream()
            .filter(one -> one.urgency().isPressing() && one.urgency() != Urgency.LOST)
            .filter(one -> one.clusterId().equals(cluster.clusterId())).map(Diagnosis::nodes).toList();
        return cluster.analysis().precedesTrouble() ? List.of() : NodeFacts.of(cluster.analysis().whole(), problems);
    }

    private static String lead(Triage triage, List<ClusterAnswers> clusters) {
        if (!triage.certain().isEmpty()) {
            return lead(triage, "");
        }
        return lead(triage, undecided(clusters))
            + DownNodes.sentence(clusters.stream().flatMap(one -> one.overview().nodeStates().stream()).toList())
                .map(" "::concat).orElse("");
    }

    /** A clause for an all-clear that would stand above an undecided cluster id check; otherwise empty. */
    public static String undecided(List<ClusterAnswers> clusters) {
        return clusters.stream().anyMatch(one -> one.kip1262().state() == Readiness.State.UNKNOWN)
            ? ", but the cluster id check is undecided" : "";
    }

    /** @param undecided a clause that limits an all-clear */
    private static String lead(Triage triage, String undecided) {
        List<Diagnosis> certain = triage.certain();
        if (triage.question().isEmpty()) {
            return certain.isEmpty() ? Sources.allClear(triage.examined(), undecided) : certain.get(0).summary();
        }
        return certain.isEmpty() ? Sources.allClear(triage.examined(), ", if the cluster is running" + undecided) + " "
            + ifCrashed("it", triage.question().get())
            : certain.get(0).summary() + " " + ifCrashed("the cluster", triage.question().get());
    }

    private static String ifCrashed(String cluster, Diagnosis question) {
        return "If " + cluster + " has crashed, do not start it yet: that can destroy acknowledged messages in "
            + Names.count(question.partitions().size(), "partition") + ".";
    }

    /** What to say before the first diagnosis if the files do not tell a running cluster from a crashed one. */
    public Optional<String> warning() {
        return triage.question().map(question -> ifCrashed("the cluster", question));
    }

    /** The same answers, with options such as {@code --stopped} in each command of the plan that reads the copies again. */
    public Answers readWith(List<String> options) {
        String copies = NextCommand.paths(List.of(), options);
        return withCommands(commands -> commands.map(command -> NextCommand.filled(command, copies)));
    }

    /** The same answers, in which each further {@code plan} keeps the side that the operator has chosen. */
    private Answers keeping(String copy) {
        String plan = new NextCommand("plan", "").line(NextCommand.COPIES);
        return withCommands(commands -> commands.map(command -> command.startsWith(plan) && !command.contains(" --from=")
            ? plan + " --from=" + Quote.shell(copy) + command.substring(plan.length()) : command));
    }

    /** The same answers as a command such as {@code disk} prints them, which need not advise running itself. */
    public Answers shownBy(String name) {
        String itself = new NextCommand(name, "").line(NextCommand.COPIES);
        return withCommands(commands -> commands.filter(command -> !command.equals(itself)));
    }

    private Answers withCommands(UnaryOperator<Stream<String>> change) {
        List<PlanStep> plan = triage.plan().stream().map(step -> new PlanStep(step.number(), step.action(), step.clusterId(),
            step.nodes(), step.text(), change.apply(step.commands().stream()).toList())).toList();
        return new Answers(headline, worst, clusters, shared,
            new Triage(triage.diagnoses(), plan, triage.examined(), triage.notes(), triage.script(), triage.files(),
                triage.effects(), triage.recoveries(), triage.question(), triage.sides()), nodeFacts, isOfRedactedCopy);
    }

    /** The summary of the first diagnosis, or that no problem was found. */
    public String lead() {
        return triage.examined().isEmpty() ? headline : lead(triage, clusters);
    }

    /** How bad the headline is; empty if all is well. What asks for action is trouble, even if its findings are notes. */
    public Optional<Severity> tone() {
        if (triage.needsAttention() && !worst.equals(Optional.of(Severity.VIOLATION))) {
            return Optional.of(Severity.IRREGULAR);
        }
        return worst.or(() -> isAllClear() ? Optional.empty() : Optional.of(Severity.NOTE));
    }

    /** Whether the metadata log was examined in full and nothing calls for a diagnosis. {@link #triage} has the other sources. */
    public boolean isAllClear() {
        return worst.orElse(Severity.NOTE) == Severity.NOTE && triage.diagnoses().isEmpty()
            && clusters.stream().allMatch(cluster -> cluster.overview().coverage().isComplete()) && undecided(clusters).isEmpty();
    }
}
