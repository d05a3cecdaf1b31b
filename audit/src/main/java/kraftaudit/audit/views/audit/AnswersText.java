package kraftaudit.audit.views.audit;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.Examined;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.history.CommonClock;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.print.Style;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.verdict.answers.Answer;
import kraftaudit.audit.verdict.answers.Answers;
import kraftaudit.audit.verdict.answers.ClusterAnswers;
import kraftaudit.audit.verdict.answers.FindingLine;
import kraftaudit.audit.verdict.answers.NextCommand;
import kraftaudit.audit.verdict.answers.Overview;
import kraftaudit.audit.verdict.answers.Readiness;
import kraftaudit.audit.verdict.diagnosis.Sources;
import kraftaudit.replay.Status;
import kraftaudit.replay.health.Incident;

/** The first screen: what is wrong, why, and what to do; then the committed voters and what was examined. */
public final class AnswersText {
    /** How many findings of one rule are shown. CSV and JSON show all. */
    private static final int OF_ONE_RULE = 3;
    /** How many voter sets are shown; older ones are left out. */
    private static final int SETS = 6;
    public static final String COPIES = "In these commands " + NextCommand.COPIES
        + " stands for the folder or archive that was audited.";
    static final NextCommand MORE = new NextCommand("incidents", "--details");

    private AnswersText() {
    }

    /** @param paths the audited PATHs, quoted for a shell */
    public static String render(Answers answers, String paths, Style style) {
        return ScreenFit.of(FactsText.choices(answers), (facts, form) -> render(answers, paths, style, facts, form));
    }

    private static String render(Answers answers, String paths, Style style, FactsText facts, ScreenFit.Form form) {
        boolean tight = form != ScreenFit.Form.USUAL;
        Page page = new Page(style);
        TriageText.writeFirstScreen(page, answers, paths, facts, tight);
        List<ClusterAnswers> shown = answers.clusters().stream().filter(cluster -> !cluster.isStray()).toList();
        for (int i = 0; i < shown.size(); i++) {
            ClusterAnswers cluster = shown.get(i);
            page.heading(heading(shown, i) + Overview.period(cluster.overview().coverage()).map(period -> ", " + period)
                .orElse(""));
            List<List<String>> rows = new ArrayList<>();
            Optional<String> omitted = cluster.overview().changesRow().filter(any -> tight).map(Answer::question);
            cluster.overview().brief().stream().filter(answer -> !omitted.equals(Optional.of(answer.question())))
                .forEach(answer -> rows.add(List.of(answer.question(),
                    answer.answer() + (answer.reason().isEmpty() ? "" : " (" + answer.reason() + ")"))));
            cluster.overview().routine().filter(any -> !tight).ifPresent(routine -> rows.add(List.of("Routine events", routine)));
            rows.addAll(Sources.lines(sources(answers, answers.clusters().indexOf(cluster)), true));
            page.table(2, ScreenFit.table(rows, form));
        }
        long notes = answers.triage().notes().stream().mapToLong(Finding::count).sum();
        String noted = notes == 0 ? "" : ", including " + English.count(notes, "minor note");
        page.blank().line(0, 2, "Add --details to see the evidence and the result of every check" + noted + ".");
        if (hadIncident(answers) && !tight) {
            page.command(0, "Each incident step by step: " + MORE.line(paths));
        }
        return page.toString();
    }

    private static List<Examined> sources(Answers answers, int cluster) {
        int sources = Examined.Source.values().length;
        return answers.triage().examined().stream().skip((long) cluster * sources).limit(sources).toList();
    }

    /** The rows about what was examined of one cluster. */
    public static List<List<String>> examined(Answers answers, int cluster) {
        List<Examined> own = sources(answers, cluster);
        return own.isEmpty() ? List.of() : Sources.rows(own);
    }

    static boolean hadIncident(Answers answers) {
        return answers.clusters().stream().anyMatch(cluster -> !cluster.overview().incidents().isEmpty())
            || answers.triage().diagnoses().stream().anyMatch(diagnosis -> diagnosis.rules().contains(RuleId.R01));
    }

    /** Every diagnosis and every answer, and a line for each incident and finding. */
    static void details(Page page, Answers answers, String paths) {
        TriageText.write(page, answers, paths, true);
        for (int i = 0; i < answers.clusters().size(); i++) {
            ClusterAnswers cluster = answers.clusters().get(i);
            page.heading(heading(answers.clusters(), i));
            page.line(2, 4, "Examined " + cluster.overview().examined());
            page.table(2, rows(cluster.all()));
            page.blank().table(2, Stream.concat(cluster.overview().facts().stream()
                .map(fact -> List.of(fact.question(), fact.answer())), examined(answers, i).stream()).toList());
            incidents(page, cluster.overview());
            findings(page, "Findings", cluster.findings());
            voters(page, cluster);
        }
        findings(page, "Findings about the capture", answers.shared());
        if (hadIncident(answers)) {
            page.blank().command(0, "Each incident step by step: " + MORE.line(paths));
        }
    }

    private static String heading(List<ClusterAnswers> clusters, int index) {
        return "Cluster " + (clusters.size() > 1 ? (index + 1) + " of " + clusters.size() + ": " : "")
            + Names.clusterId(clusters.get(index).clusterId());
    }

    static List<List<String>> rows(List<Answer> answers) {
        return answers.stream().map(answer -> answer instanceof Readiness readiness ? readiness.asCheck() : answer)
            .map(answer -> List.of(answer.question(), answer.answer(), answer.reason())).toList();
    }

    /** A single answer, for commands that answer only this question. */
    public static void answer(Page page, Answer answer) {
        page.line(0, 2, answer.question() + ": " + answer.answer() + " (" + answer.reason() + ")");
    }

    private static void incidents(Page page, Overview overview) {
        List<Overview.Account> incidents = overview.incidents();
        if (!incidents.isEmpty()) {
            page.heading("Incidents");
        }
        for (int i = 0; i < incidents.size(); i++) {
            Incident incident = incidents.get(i).incident();
            CommonClock clock = incidents.get(i).clock();
            page.line(2, 5, (i + 1) + "  " + Times.second(clock.of(incident)) + "  "
                + IncidentWords.duration(incident) + "  " + IncidentWords.summary(incident));
            IncidentWords.before(incident, clock, i == 0 ? 1 : 0).forEach(change -> page.line(5, 7, change));
        }
        overview.routine().ifPresent(routine -> (incidents.isEmpty() ? page.blank() : page).line(0, 2, "Routine: " + routine));
    }

    // ---- findings ----

    private static void findings(Page page, String heading, List<FindingLine> findings) {
        if (findings.isEmpty()) {
            return;
        }
        page.heading(heading + ": " + counts(findings));
        Map<String, Integer> shown = new LinkedHashMap<>();
        Map<String, Long> hidden = new LinkedHashMap<>();
        List<FindingLine> lines = findings.stream()
            .filter(f -> shown.merge(f.ruleId() + " " + f.severity(), 1, Integer::sum) <= OF_ONE_RULE).toList();
        findings.forEach(f -> hidden.merge(f.ruleId() + " " + f.severity(), f.count(), Long::sum));
        lines.forEach(f -> hidden.merge(f.ruleId() + " " + f.severity(), -1L, Long::sum));
        int widest = lines.stream().mapToInt(f -> f.what().length()).max().orElse(0);
        for (FindingLine finding : lines) {
            boolean oneLine = 7 + widest + 2 + finding.where().length() <= page.width();
            String gap = " ".repeat(oneLine ? widest - finding.what().length() + 2 : 2);
            Page.Mark mark = AuditText.mark(finding.severity());
            if (oneLine || 7 + finding.what().length() + 2 + finding.where().length() <= page.width()) {
                page.marked(mark, finding.ruleId(), 2, "  " + finding.what() + gap + finding.where());
            } else {
                page.line(mark, finding.ruleId(), 2, 7,
                    "  " + finding.what() + (finding.where().isEmpty() ? "" : ", " + finding.where()));
            }
        }
        hidden.forEach((rule, count) -> {
            if (count > 0) {
                page.line(2, 7, rule.substring(0, 3) + "  and " + count + " more of this kind");
            }
        });
    }

    /** Such as {@code 1 violation, 4 notes}. */
    public static String counts(List<FindingLine> findings) {
        List<String> counts = new ArrayList<>();
        for (Severity severity : Severity.values()) {
            long count = findings.stream().filter(f -> f.severity() == severity).mapToLong(FindingLine::count).sum();
            if (count > 0) {
                counts.add(English.count(count, Words.name(severity)));
            }
        }
        return String.join(", ", counts);
    }

    // ---- voters ----

    private static void voters(Page page, ClusterAnswers cluster) {
        List<ClusterAnswers.VotersSince> all = cluster.voters();
        if (all.size() < 2) {
            return;
        }
        page.heading("Voters over time" + (all.size() > SETS ? ", the last " + SETS + " of " + all.size() + " sets" : ""));
        page.table(2, all.subList(Math.max(0, all.size() - SETS), all.size()).stream()
            .map(set -> List.of("from offset " + set.offset(),
            set.ids().isEmpty() ? "none" : English.list(set.ids()),
            set.time(), set.status() == Status.PROVEN ? "" : set.status().name())).toList());
    }
}
