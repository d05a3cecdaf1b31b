package kraftaudit.gui;

import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.cli.WrongUsage;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.facts.lineage.Generations;
import kraftaudit.audit.print.Zone;
import kraftaudit.audit.rules.Audit;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.verdict.answers.Answers;
import kraftaudit.audit.verdict.compliance.Acceptable;
import kraftaudit.audit.verdict.compliance.ComplianceCheck;
import kraftaudit.audit.verdict.compliance.LostChanges;
import kraftaudit.gui.explore.Explorer;
import kraftaudit.gui.model.Statement;
import kraftaudit.gui.widgets.Problem;
import kraftaudit.gui.widgets.Reading;
import kraftaudit.gui.widgets.WindowServices;
import kraftaudit.reader.ArchiveRefused;
import kraftaudit.reader.NothingFound;
import kraftaudit.reader.archive.Archives;
import kraftaudit.reader.capture.CaptureFinder;

/** Loads a capture in the background. */
final class Loading extends Reading<Loading.Loaded> {
    /**
     * A loaded capture: the report, its answers, and each cluster ready to be explored.
     *
     * @param archives unpacked files; to be closed when nothing reads them any more
     */
    record Loaded(CaptureInput capture, AuditReport report, Answers answers, List<Explorer> clusters, Archives archives,
        List<Loaded> earlier) {
        List<Acceptable> acceptable() {
            return clusters.stream().flatMap(cluster -> cluster.verdict().acceptable().stream()).toList();
        }

        /** With those from before a wipe. */
        List<String> clusterIds() {
            return choices().stream().map(choice -> choice.timeline().clusterId()).distinct().toList();
        }

        /** The present of each cluster, and then the generations that have ended. */
        List<Explorer> choices() {
            return Stream.concat(clusters.stream(), earlier.stream().map(one -> one.clusters.get(0))).toList();
        }
    }

    private final List<Path> paths;
    private final WindowServices services;
    private final ZoneId zone = Zone.current();
    private final Archives archives;
    private final boolean isFirst;
    private final List<Statement> statements;
    private boolean ended;

    /**
     * @param isFirst    whether the statements are those of the command line. Later files can have made one needless
     * @param statements those that the user made about earlier copies
     */
    Loading(List<Path> paths, WindowServices services, boolean isFirst, List<Statement> statements) {
        this.statements = statements;
        this.isFirst = isFirst;
        this.paths = paths;
        this.services = services;
        this.archives = new Archives(services.limits());
    }

    @Override
    public synchronized void giveUp() {
        cancel(false);
        if (ended) {
            archives.close();
        }
    }

    @Override
    protected Loaded call() throws Exception {
        Zone.enter(zone);
        boolean whole = false;
        try {
            updateMessage(paths.stream().anyMatch(Archives::isArchive) ? "Unpacking" : "Looking for log directories");
            CaptureInput capture = CaptureLoader.load(CaptureFinder.findWithTextLogs(archives.given(paths)), services.settings(),
                this);
            AuditReport report = services.audit().apply(capture);
            stopIfCancelled();
            updateProgress(1, 1);
            updateMessage("Arranging the timeline");
            Answers answers = Answers.of(report);
            ComplianceRequest asked = services.verdict();
            Loaded loaded = explored(capture, report, answers, asked);
            if (loaded.clusters().stream().anyMatch(cluster -> cluster.verdict().period().isReversed())) {
                throw new WrongUsage("the period ends before it begins");
            }
            Optional<String> unknown = LostChanges.unknownId(asked, loaded.acceptable().stream()
                .map(Acceptable::id));
            if (unknown.isPresent() && isFirst) {
                throw new WrongUsage("--accept: " + unknown.get());
            }
            // No verdict may be shown that applies a statement to something that the user has not seen.
            Map<String, String> reasons = Statement.applied(statements, asked.accepted(), loaded.acceptable());
            Loaded decided = reasons.equals(asked.accepted()) ? loaded
                : explored(capture, report, answers, asked.withAccepted(reasons));
            whole = true;
            return decided;
        } finally {
            end(whole);
        }
    }

    private Loaded explored(CaptureInput capture, AuditReport report, Answers answers, ComplianceRequest request) {
        return new Loaded(capture, report, answers, report.clusters().stream()
            .map(cluster -> new Explorer(capture, report, cluster, answers.triage(), request)).toList(), archives,
            Generations.all(capture).analyses().stream().filter(one -> Generations.of(one).endedBy().isPresent())
                .map(one -> earlier(one, report, request)).toList());
    }

    /** Advice rests on the present, so the only diagnoses of an earlier generation are the breaks. */
    private Loaded earlier(Analysis generation, AuditReport present, ComplianceRequest request) {
        CaptureInput capture = present.alone(generation);
        AuditReport report = ComplianceCheck.applyRules(capture);
        Answers answers = Answers.of(Audit.audit(Rules.ALL.stream().filter(rule -> rule.key() == RuleId.R03).toList(), capture));
        Explorer explorer = new Explorer(capture, present, report.clusters().get(0), answers.triage(), request);
        return new Loaded(capture, report, answers, List.of(explorer), archives, List.of());
    }

    private synchronized void end(boolean whole) {
        ended = true;
        if (!whole || isCancelled()) {
            archives.close();
        }
    }

    /** Why loading failed. */
    Problem problem() {
        Throwable thrown = getException();
        if (thrown instanceof WrongUsage usage) {
            return new Problem("An option does not fit these copies", usage.getMessage(), "");
        }
        return thrown instanceof NothingFound nothing ? Problem.nothingFound(paths, nothing.lines())
            : thrown instanceof ArchiveRefused refused ? Problem.refused(refused.getMessage())
            : thrown instanceof OutOfMemoryError ? Problem.tooLarge() : Problem.fault(thrown);
    }
}
