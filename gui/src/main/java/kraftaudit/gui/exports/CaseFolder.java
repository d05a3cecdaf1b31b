package kraftaudit.gui.exports;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import kraftaudit.audit.answers.Compliance;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.cli.ExitCode;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.facts.period.Period;
import kraftaudit.audit.output.OutputFolder;
import kraftaudit.audit.output.OutputRefused;
import kraftaudit.audit.output.casefile.CompliancePackage;
import kraftaudit.audit.output.casefile.PeriodAccount;
import kraftaudit.audit.output.casefile.PeriodTables;
import kraftaudit.audit.output.casefile.RunFacts;
import kraftaudit.audit.print.Zone;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.verdict.compliance.ClusterVerdict;
import kraftaudit.audit.verdict.compliance.ComplianceCheck;
import kraftaudit.audit.verdict.compliance.Decision;
import kraftaudit.gui.explore.ChosenPeriod;
import kraftaudit.gui.explore.PeriodVerdict;
import kraftaudit.gui.widgets.Reading;
import kraftaudit.gui.widgets.WindowServices;
import kraftaudit.reader.archive.Archives;
import kraftaudit.reader.capture.CaptureFinder;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.access.Authorizer;

/**
 * Writes the folder of {@code check --output} or {@code audit --output}, and gives the SHA-256 of its manifest. The capture is
 * read again, since the manifest needs the hash of every file.
 */
public final class CaseFolder extends Reading<String> {
    /** Which command's folder it is. */
    public enum Content { CHECK, AUDIT }

    /** @param replaces whether the folder may have files already */
    public record Order(Content content, Path folder, Optional<String> caseName, Optional<String> examiner, boolean replaces) {
    }

    private final Order order;
    private final List<Path> paths;
    private final WindowServices services;
    private final PeriodVerdict shown;
    private boolean isCommitted;

    /** @param shown the verdict in the window, whose request the folder answers */
    public CaseFolder(Order order, List<Path> paths, WindowServices services, PeriodVerdict shown) {
        this.order = order;
        this.paths = paths;
        this.services = services;
        this.shown = shown;
    }

    @Override
    public synchronized void giveUp() {
        if (!isCommitted) {
            cancel(false);
        }
    }

    @Override
    protected String call() throws Exception {
        // What is stored stays in UTC.
        Zone.enter(ZoneOffset.UTC);
        updateMessage("Looking for log directories");
        try (OutputFolder writing = OutputFolder.open(order.folder(), order.replaces(), paths);
             Archives archives = new Archives(services.limits())) {
            RunFacts facts = facts();
            boolean isCheck = order.content() == Content.CHECK;
            CaptureInput capture = CaptureLoader.load(CaptureFinder.findGiven(isCheck
                ? archives.givenAsSeries(paths, services.settings().threads()) : archives.given(paths)),
                services.settings(), this, true);
            updateMessage("Writing the report");
            String hash = isCheck ? writeCheck(writing, capture, facts) : writeAudit(writing, capture, facts);
            commit(writing);
            return hash;
        }
    }

    private RunFacts facts() {
        List<String> commandLine = new ArrayList<>(List.of("gui"));
        commandLine.addAll(ChosenPeriod.of(shown.period(), ZoneOffset.UTC).options());
        if (!shown.request().expectedVoters().isEmpty()) {
            commandLine.addAll(List.of("--expect-voters", voterList(shown.request().expectedVoters())));
        }
        new TreeMap<>(shown.request().accepted())
            .forEach((id, reason) -> commandLine.addAll(List.of("--accept", id + "=" + reason)));
        paths.forEach(path -> commandLine.add(path.toString()));
        Set<Path> packed = paths.stream().filter(Archives::isArchive).collect(Collectors.toSet());
        return RunFacts.begin(commandLine, Instant.now(), paths, order.caseName(), order.examiner(), packed,
            Optional.empty(), services.options());
    }

    private String writeCheck(OutputFolder writing, CaptureInput capture, RunFacts facts) throws IOException, OutputRefused {
        List<ClusterVerdict> all = ComplianceCheck.all(ComplianceCheck.applyRules(capture), shown.request());
        List<ClusterVerdict> verdicts = ClusterVerdict.counting(all);
        if (verdicts.isEmpty()) {
            throw new IOException("No copy can be read any more");
        }
        requireShown(all);
        Compliance.Result verdict = Compliance.Result.verdictOf(
            verdicts.stream().map(one -> one.compliance().verdict()).toList());
        return CompliancePackage.writeVerdicts(verdicts, writing, "", capture, false, ExitCode.of(verdict, capture), facts);
    }

    private String writeAudit(OutputFolder writing, CaptureInput capture, RunFacts facts) throws IOException, OutputRefused {
        ComplianceRequest request = shown.request();
        boolean isWhole = shown.isOfEverything();
        List<Period> periods = new ArrayList<>();
        for (CaptureHistory cluster : capture.clusters()) {
            periods.add(isWhole ? PeriodAccount.WHOLE : Period.between(request.since(), request.until(), cluster));
        }
        PeriodTables tables = PeriodTables.of(capture, periods, Authorizer.UNKNOWN, false);
        AuditReport report = Rules.check(tables.narrowed());
        List<ClusterVerdict> verdicts = ComplianceCheck.all(isWhole ? report : ComplianceCheck.applyRules(capture), request);
        requireShown(verdicts);
        return CompliancePackage.writeWith(verdicts, writing, "", tables, report, Set.of(), ExitCode.of(report), facts);
    }

    /** The files are read a second time, and what is signed has to be what the user saw. */
    private void requireShown(List<ClusterVerdict> verdicts) throws IOException {
        if (verdicts.stream().noneMatch(verdict -> outcome(verdict.decision()).equals(outcome(shown.decision())))) {
            throw new IOException("The files no longer give the verdict that the window shows. If they have changed, press F5 to "
                + "load them again. If you chose an earlier log of the cluster, choose its present log");
        }
    }

    /** Without its sentences, whose times are in the zone of the window. */
    private static List<Object> outcome(Decision decision) {
        Compliance result = decision.compliance();
        return List.of(result.clusterId(), result.from(), result.until(), result.coveredPercent(), decision.stated(),
            result.controls().stream().map(control -> control.id() + " " + control.result()).toList());
    }

    private synchronized void commit(OutputFolder writing) throws OutputRefused {
        stopIfCancelled();
        writing.commit();
        isCommitted = true;
    }

    /** As the option {@code --expect-voters} takes them. */
    public static String voterList(List<Integer> voters) {
        return voters.stream().map(String::valueOf).collect(Collectors.joining(","));
    }
}
