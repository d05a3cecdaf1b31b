package kraftaudit.audit.screen;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.PlanStep;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.members.Members;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.verdict.answers.Answers;
import kraftaudit.audit.verdict.diagnosis.Diagnosis;
import kraftaudit.reader.ArchiveRefused;
import kraftaudit.reader.NothingFound;
import kraftaudit.reader.archive.ArchiveLimits;
import kraftaudit.reader.archive.Archives;
import kraftaudit.reader.capture.CaptureFinder;
import kraftaudit.replay.branch.ReplayOptions;

/**
 * The typed result of one audit. The text, the JSON, the report and the window all print this.
 *
 * @param options {@code --stopped} and {@code --running}, as they are typed
 */
public record Screen(List<Path> copies, List<String> options, CaptureInput input, AuditReport report, Answers answers) {
    /** Empty if the copies contain no log directory. */
    public static Optional<Screen> of(List<Path> copies, List<String> options) throws ArchiveRefused {
        try (Archives archives = new Archives(ArchiveLimits.DEFAULT)) {
            return of(copies, options, archives);
        }
    }

    static Optional<Screen> of(List<Path> copies, List<String> options, Archives archives) throws ArchiveRefused {
        Pipe.Settings usual = Pipe.Settings.defaults();
        ReplayOptions said = new ReplayOptions(options.contains("--stopped"), Optional.empty(), List.of(),
            ids(options, "--stopped="), options.contains("--running"), ids(options, "--running="));
        try {
            CaptureInput input = CaptureLoader.load(CaptureFinder.findGiven(archives.given(copies)),
                new Pipe.Settings(usual.profile(), usual.schemas(), said, 1), CaptureLoader.Progress.NONE);
            AuditReport report = Rules.check(input);
            return Optional.of(new Screen(copies, options, input, report, Answers.of(report)));
        } catch (NothingFound nothing) {
            return Optional.empty();
        }
    }

    private static List<Integer> ids(List<String> options, String prefix) {
        return options.stream().filter(option -> option.startsWith(prefix))
            .flatMap(option -> Stream.of(option.substring(prefix.length()).split(","))).map(Integer::valueOf).toList();
    }

    List<Diagnosis> diagnoses() {
        return answers.triage().certain();
    }

    List<PlanStep> plan() {
        return answers.triage().plan();
    }

    Optional<Analysis> analysisOf(Diagnosis diagnosis) {
        return report.clusters().stream().filter(cluster -> cluster.clusterId().equals(diagnosis.clusterId()))
            .filter(cluster -> diagnosis.findings().isEmpty() || cluster.findings().contains(diagnosis.findings().get(0)))
            .map(ClusterReport::analysis).findFirst();
    }

    /** Whether it says that no problem was found, or that every problem is over. */
    boolean isAllClear() {
        return diagnoses().stream().allMatch(one -> one.urgency() == Urgency.OVER);
    }

    /** The higher, the calmer. */
    int calmness() {
        return diagnoses().stream().map(Diagnosis::urgency).filter(Urgency::isPressing).mapToInt(Urgency::ordinal).min()
            .orElse(Urgency.OVER.ordinal());
    }

    boolean recovers() {
        return plan().stream().flatMap(step -> step.commands().stream()).anyMatch(line -> line.startsWith(Action.PROGRAM
            + " recover "));
    }

    /** Whether the copies contradict each other, which is a reason for a recovery whatever else is missing. */
    boolean showsSplit() {
        return report.findings().stream().map(Finding::ruleId).anyMatch(List.of("R01", "R05")::contains);
    }

    /** The rows of the nodes. A log that was begun by mistake beside the cluster's own has no steps, and is left out. */
    List<ShownNode> nodes() {
        List<ShownNode> nodes = new ArrayList<>();
        for (int i = 0; i < report.clusters().size(); i++) {
            ClusterReport cluster = report.clusters().get(i);
            List<PlanStep> steps = plan().stream().filter(step -> step.clusterId().equals(cluster.clusterId())).toList();
            if (!Members.of(cluster.analysis()).isForeign()) {
                answers.clusters().get(i).overview().nodeStates()
                    .forEach(row -> nodes.add(new ShownNode(row, cluster.analysis(), steps)));
            }
        }
        return nodes;
    }
}
