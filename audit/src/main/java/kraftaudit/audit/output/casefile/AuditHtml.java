package kraftaudit.audit.output.casefile;

import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.lineage.Generations;
import kraftaudit.audit.facts.period.Period;
import kraftaudit.audit.print.HtmlPage;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.verdict.answers.Answers;
import kraftaudit.audit.verdict.compliance.ClusterVerdict;
import kraftaudit.audit.verdict.compliance.ComplianceCheck;
import kraftaudit.audit.views.timeline.Axis;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.Subject;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.audit.views.timeline.drawing.Palette;
import kraftaudit.audit.views.timeline.exports.TimelineSvg;
import kraftaudit.audit.views.timeline.lanes.ClusterLanes;
import kraftaudit.audit.views.timeline.lanes.EarlierLogs;

/**
 * The audit as one HTML file to read, print and keep with a case. The post-mortem of the worst outage and the page of the verdict
 * each stand alone, and the rest backs them up. The file has no scripts and loads nothing, and colours only repeat what the
 * words say.
 */
public final class AuditHtml {
    /** Wide enough for the labels of the timeline, narrow enough to read them on paper. */
    private static final double TIMELINE_WIDTH = 1000;
    /** The lanes about files and single records are for operators, who find them in timeline.svg. */
    private static final Set<Subject.Type> LANES = EnumSet.of(Subject.Type.FINDINGS, Subject.Type.EPOCHS, Subject.Type.PROVEN,
        Subject.Type.VOTER_SETS, Subject.Type.BROKER, Subject.Type.CLUSTER, Subject.Type.METADATA_VERSION,
        Subject.Type.CLUSTER_ID, Subject.Type.COMMITS);

    private final HtmlPage page = new HtmlPage();
    private final AuditReport report;
    private final Answers answers;
    private final List<ClusterCase> clusters;

    private AuditHtml(AuditReport report, List<ClusterCase> clusters, CaseFile caseFile) {
        this.report = report;
        this.answers = Answers.of(report).readWith(caseFile.options());
        this.clusters = clusters;
    }

    /** @param evidence the SHA-256 of the folder's list of evidence */
    public static String ofCaseFolder(AuditReport report, List<Timeline> timelines, CaseFile caseFile,
        List<PeriodSection> periods, List<ClusterCase> clusters, Set<String> files, Optional<String> evidence) {
        return new AuditHtml(report, clusters, caseFile).document(timelines, caseFile, periods, files, evidence);
    }

    /**
     * The report.html of {@code check}, which is only about the verdicts.
     *
     * @param evidence the SHA-256 of the folder's list of evidence
     */
    public static String ofVerdicts(List<ClusterVerdict> verdicts, CaptureInput capture, CaseFile caseFile, String evidence)
        throws IOException {
        Optional<String> picture = Optional.empty();
        if (verdicts.size() == 1 && !verdicts.get(0).history().coverage().examined().isEmpty()) {
            ComplianceRequest request = verdicts.get(0).request();
            ClusterReport cluster = verdicts.get(0).history().cluster();
            Timeline whole = EarlierLogs.addedTo(ClusterLanes.of(capture, cluster), capture, cluster.analysis(),
                generation -> ComplianceCheck.applyRules(Generations.only(capture, List.of(generation))).clusters().get(0));
            Period asked = Period.between(request.since(), request.until(), cluster.cluster());
            Period copied = new Period(Math.max(asked.from(), whole.offsetFrom()), asked.to(), asked.timeFrom(), asked.timeTo());
            picture = quorumPicture(List.of(request.since().or(request::until).isEmpty() ? whole : whole.within(copied)));
        }
        return new VerdictHtml(verdicts, caseFile).document(picture, evidence);
    }

    private String document(List<Timeline> timelines, CaseFile caseFile, List<PeriodSection> periods, Set<String> files,
        Optional<String> evidence) {
        String ids = String.join(", ", clusters.stream().map(cluster -> PageOneHtml.name(cluster.report())).toList());
        page.begin(caseFile.name().map(name -> name + ": ").orElse("") + "KRaft audit of " + ids,
            "Audit of " + ids + caseFile.date().map(date -> ", " + date).orElse(""));
        PostMortemHtml postMortems =
            new PostMortemHtml(page, clusters.stream().map(one -> one.report().analysis()).toList(), timelines);
        postMortems.writeWorst();
        PageOneHtml pageOne = new PageOneHtml(page, answers, clusters);
        pageOne.write(caseFile, !files.isEmpty(), evidence, quorumPicture(timelines));
        int contents = page.mark();

        postMortems.writeRest();
        TriageHtml.write(page, answers.triage(), answers.nodeFacts());
        pageOne.writeRest();
        HistoryHtml history = new HistoryHtml(page, answers, clusters);
        history.table();
        history.incidents();
        history.lostMessages();
        history.access();
        timeline(timelines);
        new RulesHtml(page, report).write();
        new MethodHtml(page, report, answers).write(periods);
        if (!files.isEmpty()) {
            files(files);
        }
        List<List<String>> terms = Terms.usedIn(page.words());
        page.section("terms", "Terms").facts(terms).close("section");
        page.contentsAt(contents);
        return page.end();
    }

    private static Optional<String> quorumPicture(List<Timeline> timelines) {
        if (timelines.size() != 1 || timelines.get(0).lanes().stream().noneMatch(Lane::hasFigures)) {
            return Optional.empty();
        }
        return Optional.of(TimelineSvg.inset(shown(timelines, Set.of(Subject.Type.VOTER_SETS, Subject.Type.COMMITS)).get(0),
            TIMELINE_WIDTH));
    }

    private void timeline(List<Timeline> timelines) {
        String svg = TimelineSvg.svg(shown(timelines, LANES), Axis.TIME, TIMELINE_WIDTH, Palette.LIGHT);
        page.section("timeline", "Timeline").open("figure").raw(svg).close("figure").close("section");
    }

    /** The lanes of the quorum, and those of these types. */
    private static List<Timeline> shown(List<Timeline> timelines, Set<Subject.Type> types) {
        return timelines.stream().map(whole -> whole.withLanes(
            whole.lanes().stream().filter(lane -> lane.hasFigures() || types.contains(lane.subject().type())).toList())).toList();
    }

    private void files(Set<String> written) {
        List<List<String>> rows = new ArrayList<>(List.of(List.of("file", "what it holds")));
        List<String> links = new ArrayList<>();
        for (CaseFiles.Entry file : CaseFiles.ALL) {
            if (written.contains(file.name())) {
                rows.add(List.of(file.name(), file.holds()));
                links.add(file.name());
            } else if (file.option().isPresent()) {
                rows.add(List.of(file.name(), file.holds() + " Not in this folder: it is written with " + file.option().get()
                    + "."));
                links.add("");
            }
        }
        page.section("files", "The files of this folder").table(rows, links).element("h3", "How to check this folder");
        page.prose("`kraft-audit verify FOLDER COPIES` names every file that was changed, removed or added, in this folder "
            + "and in the copies; topic data is compared only by its length and its end. "
            + "Add `--manifest-sha256` with the hash that the examiner noted, to rule out that all of it "
            + "was rewritten. Without that program, run `sha256sum -c manifest.sha256` in this folder, and "
            + "`sha256sum -c FOLDER/evidence.sha256` in the folder of the copies.").close("section");
    }
}
