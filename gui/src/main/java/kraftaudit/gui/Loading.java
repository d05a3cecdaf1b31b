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
     * @param reasons  the statements that the verdicts use, by their ids
     */
    record Loaded(CaptureInput capture, AuditReport report, Answers answers, List<Explorer> clusters, Archives archives,
        List<Loaded> earlier, Map<String, String> reasons) {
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

    /** What does not depend on the question for the verdict. */
    private record Audited(CaptureInput capture, AuditReport report, Answers answers) {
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
            Audited present = new Audited(capture, report, Answers.of(report));
            List<Audited> earlier = Generations.all(capture).analyses().stream()
                .filter(one -> Generations.of(one).endedBy().isPresent()).map(one -> earlier(one, report)).toList();
            ComplianceRequest asked = services.verdict();
            Loaded loaded = explored(present, earlier, asked);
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
            Loaded decided = reasons.equals(asked.accepted()) ? loaded : explored(present, earlier, asked.withAccepted(reasons));
            whole = true;
            return decided;
        } finally {
            end(whole);
        }
    }

    private Loaded explored(Audited present, List<Audited> earlier, ComplianceRequest request) {
        return explored(present, present.report(), request,
            earlier.stream().map(one -> explored(one, present.report(), request, List.of())).toList());
    }

    private Loaded explored(Audited one, AuditReport present, ComplianceRequest request, List<Loaded> earlier) {
        List<Explorer> clusters = one.report().clusters().stream()
            .map(cluster -> new Explorer(one.capture(), present, cluster, one.answers().triage(), request)).toList();
        return new Loaded(one.capture(), one.report(), one.answers(), clusters, archives, earlier, request.accepted());
    }

    /** Advice rests on the present, so the only diagnoses of an earlier generation are the breaks. */
    private static Audited earlier(Analysis generation, AuditReport present) {
        CaptureInput capture = present.alone(generation);
        return new Audited(capture, ComplianceCheck.applyRules(capture),
            Answers.of(Audit.audit(Rules.ALL.stream().filter(rule -> rule.key() == RuleId.R03).toList(), capture)));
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
