package kraftaudit.audit.verdict.compliance;

import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.answers.Compliance.Result;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.lineage.Generations;
import kraftaudit.audit.facts.lineage.SecondLogs;
import kraftaudit.audit.rules.Audit;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.Control;
import kraftaudit.audit.verdict.answers.CommittedVoters;
import kraftaudit.audit.verdict.table.AskedPeriod;
import kraftaudit.audit.verdict.table.Extent;
import kraftaudit.audit.verdict.table.Extents;
import kraftaudit.audit.verdict.table.HistoryCoverage;
import kraftaudit.audit.verdict.table.PeriodParts;
import kraftaudit.audit.verdict.table.QuorumRow;
import kraftaudit.audit.verdict.table.QuorumTable;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.lineage.Break;

/**
 * Decides the verdict on one cluster:
 * <ol>
 * <li>Divide the period among the cluster's generations, and take the next four steps for each.
 * <li>Collect what the files have against each control, with the part of the history that it affects.
 * <li>Cut the history to the period. Each of its rows is a stretch, also where no copy has the records.
 * <li>Judge each control in each stretch from named evidence, and add the objections that reach into the period.
 * <li>Ask for a witness of each election and each blackout in the period.
 * <li>Add the breaks between the generations.
 * <li>A control gets the worst of those results, and the verdict is the worst of the controls.
 * </ol>
 */
public final class ComplianceCheck {
    private final QuorumTable whole;
    private final Extents log;
    private final Majorities majorities;
    private final ChangesCompleted changes;
    private final FilesIntact intact;
    private final OriginalControls ofOriginal;
    private final Map<Control, PeriodControl> controls = new EnumMap<>(Control.class);
    private final Map<Control, Witnesses> witnesses;
    private final Map<Control, List<Ruling>> objections = new EnumMap<>(Control.class);
    /** What rules out an answer for expected-voters if it lasts until the end of the period. */
    private final List<Ruling> doubts;
    /** The same for files that may have lost records. They do not excuse a failure that an intact copy shows. */
    private final List<Ruling> damage;

    private ComplianceCheck(AuditReport report, QuorumTable whole, ComplianceRequest request) throws IOException {
        this.whole = whole;
        CaptureHistory cluster = whole.cluster().cluster();
        FileExtents files = new FileExtents(cluster);
        log = new Extents(cluster);
        majorities = new Majorities(whole);
        changes = new ChangesCompleted(whole, request, log);
        CollectedEvidence collected = new CollectedEvidence(report, whole.cluster().analysis(), files);
        intact = new FilesIntact(cluster, files, log, collected);
        controls.put(Control.ONE_HISTORY, new OneHistory(whole, majorities, log));
        controls.put(Control.VOTERS_KNOWN, new VotersKnown(whole));
        controls.put(Control.CHANGES_COMPLETED, changes);
        controls.put(Control.CLUSTER_ID_RECORDED, new ClusterIdRecorded(whole));
        controls.put(Control.CLUSTER_ID_SAME, new ClusterIdSame(report, files));
        controls.put(Control.FILES_INTACT, intact);
        witnesses = Map.of(Control.ONE_HISTORY, Witnesses.ofBlackouts(whole.cluster().analysis(), request),
            Control.CHANGES_COMPLETED, Witnesses.ofElections(whole.cluster().analysis(), request));
        ofOriginal = new OriginalControls(report.capture());
        Map<Control, List<Ruling>> own = new EnumMap<>(Control.class);
        for (Control control : controls.keySet()) {
            own.put(control, controls.get(control).objections());
            // Files that are all empty show a failed copy, and nothing about the cluster.
            List<Ruling> ofRules = MissingEvidence.areAllFilesEmpty(cluster) ? List.of()
                : RuleControls.objections(control, report, whole.cluster(), new FindingExtents(cluster, files), collected);
            objections.put(control, Stream.of(ofOriginal.doubts(control, controls.keySet()), own.get(control), ofRules)
                .flatMap(List::stream).toList());
        }
        doubts = Stream.concat(own.get(Control.VOTERS_KNOWN).stream(), changes.open().stream()).toList();
        damage = Stream.concat(ofOriginal.doubts().stream(), own.get(Control.FILES_INTACT).stream()).toList();
    }

    /** Applies the rules that the controls need. A full audit of the whole history includes them. */
    public static AuditReport applyRules(CaptureInput capture) {
        return Audit.audit(RuleControls.rules(), capture);
    }

    /**
     * The verdict on each cluster.
     *
     * @param report of the whole history, whatever the period
     * @throws IOException if a file can no longer be read
     */
    public static List<ClusterVerdict> all(AuditReport report, ComplianceRequest request) throws IOException {
        List<ClusterVerdict> all = new ArrayList<>();
        for (ClusterReport cluster : report.clusters()) {
            all.add(of(report, QuorumTable.of(cluster), request));
        }
        return all;
    }

    /** @param whole the table of one of the report's clusters, for all of its log */
    public static ClusterVerdict of(AuditReport report, QuorumTable whole, ComplianceRequest request) throws IOException {
        Analysis analysis = whole.cluster().analysis();
        PeriodParts period = PeriodParts.of(analysis, request.since(), request.until());
        List<ComplianceCheck> checks = new ArrayList<>();
        List<Rulings> parts = new ArrayList<>();
        for (PeriodParts.Part part : period.parts()) {
            ComplianceCheck own = new ComplianceCheck(WholeHistory.reportOn(part.generation(), report),
                WholeHistory.tableOf(part.generation(), report, whole), part.of(request));
            checks.add(own);
            parts.add(own.decide(part.of(request)));
        }
        List<Break> breaks = analysis.lineage().breaks().stream().filter(event -> event.isIn(period.time())).toList();
        Rulings rulings = BreakRulings.addedTo(Rulings.joined(parts, breaks), period.time());
        ComplianceCheck check = checks.getLast();
        if (request.since().isEmpty() && request.until().isEmpty() && report.clusters().size() == 1) {
            rulings = check.ofOriginal.withFailures(rulings);
        }
        boolean mayPassInPart = rulings.verdict() == Result.INCOMPLETE && report.clusters().size() == 1
            && analysis.lineage().parts().size() == 1;
        List<NextStep> periods = mayPassInPart ? new PassingPeriods(check, check.log, request).within(rulings) : List.of();
        ClusterVerdict verdict = new VerdictWords(rulings, check.controls, Witnesses.checked(rulings.period(), request))
            .verdict(WholeHistory.of(report, whole), request, periods);
        boolean beginsLater = SecondLogs.departure(analysis).filter(event -> period.time().last() < event.during().first())
            .isPresent();
        return beginsLater ? verdict.beginningLater() : verdict;
    }

    Rulings decide(ComplianceRequest request) throws IOException {
        QuorumTable period = whole.within(AskedPeriod.of(request, whole.cluster().cluster()));
        HistoryCoverage coverage = period.coverage();
        Map<Control, List<Ruling>> inside = new EnumMap<>(Control.class);
        List<Ruling> outside = new ArrayList<>();
        for (Control control : controls.keySet()) {
            List<Ruling> own = new ArrayList<>();
            objections.get(control).forEach(one -> (one.extent().overlaps(period.period().extent()) ? own : outside).add(one));
            for (QuorumRow stretch : coverage.rows()) {
                own.add(controls.get(control).judge(stretch, coverage));
            }
            Optional.ofNullable(witnesses.get(control)).ifPresent(needed -> own.addAll(needed.rulings(period)));
            inside.put(control, own);
        }
        Extent end = Extent.from(coverage.last().last().orElse(Long.MAX_VALUE));
        if (!request.expectedVoters().isEmpty()) {
            inside.put(Control.EXPECTED_VOTERS, List.of(expectedVoters(period, request.expectedVoters()).during(end)));
        }
        request.maxAge().ifPresent(age -> inside.put(Control.COPIES_RECENT,
            List.of(Age.judge(Generations.present(whole.cluster().analysis()), age).during(Extent.ALWAYS))));
        return new Rulings(period, inside, outside);
    }

    private Judgement expectedVoters(QuorumTable period, List<Integer> expected) throws IOException {
        Analysis analysis = whole.cluster().analysis();
        Optional<Break> doubt = analysis.lineage().doubt()
            .filter(event -> event.doubt() == Break.Doubt.WRONG_CLOCK || event.doubt() == Break.Doubt.NOT_STARTED);
        if (doubt.isPresent() && period.period().until().isEmpty() && CommittedVoters.ofPresent(analysis).ids().isEmpty()) {
            return BreakRulings.judgement(doubt.get());
        }
        QuorumRow end = period.coverage().last();
        Judgement known = controls.get(Control.VOTERS_KNOWN).judge(end, period.coverage()).judgement();
        ExpectedVoters control = new ExpectedVoters(period, majorities, log);
        Judgement ofRecords = control.judge(expected, known, doubts);
        if (damage.isEmpty() || ofRecords.result() == Result.FAIL && intact.hasIntactCopyWith(end.last().orElseThrow())) {
            return ofRecords;
        }
        return control.judge(expected, known, Stream.concat(doubts.stream(), damage.stream()).toList());
    }
}
