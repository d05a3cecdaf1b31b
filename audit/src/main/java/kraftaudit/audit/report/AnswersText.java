package kraftaudit.audit.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.English;
import kraftaudit.audit.Family;
import kraftaudit.audit.Severity;
import kraftaudit.audit.answers.Answer;
import kraftaudit.audit.answers.Answers;
import kraftaudit.audit.answers.ClusterAnswers;
import kraftaudit.audit.answers.FindingLine;
import kraftaudit.audit.answers.NextCommand;
import kraftaudit.audit.answers.Overview;
import kraftaudit.audit.answers.Period;
import kraftaudit.audit.rules.Rules;
import kraftaudit.audit.start.Problem;
import kraftaudit.audit.start.UpgradeChecks;
import kraftaudit.audit.timeline.Timeline;
import kraftaudit.audit.words.IncidentWords;
import kraftaudit.audit.words.TimeWords;
import kraftaudit.replay.Status;
import kraftaudit.replay.health.Incident;

/** The first screen: a headline, the answers, one line for each finding, and the voters over time. */
public final class AnswersText {
    /** How many findings of one rule are shown. {@code --details} shows more, CSV and JSON show all. */
    private static final int OF_ONE_RULE = 3;
    /** The rule about files that Kafka was about to delete, which most running nodes have. */
    private static final String LEFT_OVER = "F11";
    /** How many voter sets are shown; older ones are left out. */
    private static final int SETS = 6;
    /** For how many rules the advice is shown. */
    private static final int ADVISED = 3;
    /** The notes that need action: a lost change, and a node that must be restarted. */
    private static final List<String> URGENT_NOTES = List.of("V10", "V23");
    static final String COPIES = "In these commands " + NextCommand.COPIES
        + " stands for the folder or archive that was audited.";
    /** How many incidents are listed. */
    private static final int INCIDENTS = 4;
    private static final int FIX_LINES = 8;
    static final NextCommand MORE = new NextCommand("incidents", "--details");

    private AnswersText() {
    }

    /** @param paths the audited PATHs, quoted for a shell */
    public static String render(Answers answers, String paths, Style style) {
        Page page = new Page(style);
        render(page, answers, true);
        boolean advised = advice(page, answers, paths);
        if (hadIncident(answers)) {
            next(page, paths);
            return page.toString();
        }
        page.blank().line(0, 2, "--details shows proofs, rules and files. "
            + findings(answers).map(FindingLine::ruleId).findFirst()
            .filter(id -> !advised).map(id -> "What " + id + " means and what to do: " + NextCommand.tool(paths)
                + " explain " + id)
            .orElse("What a word means: " + NextCommand.tool(paths) + " explain proven"));
        return page.toString();
    }

    /** The answers, then what happened in the chosen part of the log. */
    public static String render(Answers answers, List<Timeline> timelines, List<Period> parts, Style style) {
        Page page = new Page(style);
        headline(page, answers);
        for (int i = 0; i < parts.size(); i++) {
            page.heading(heading(answers, i));
            answers(page, answers.clusters().get(i));
            TimelineText.events(page, timelines.get(i), Optional.of(parts.get(i)));
        }
        return page.toString();
    }

    private static Stream<FindingLine> findings(Answers answers) {
        return Stream.concat(answers.clusters().stream().flatMap(cluster -> cluster.findings().stream()),
            answers.shared().stream());
    }

    /**
     * The most severe findings, one for each rule. Most notes need no action. What another finding explains
     * is dealt with by the advice for that one.
     */
    static List<FindingLine> urgent(Answers answers) {
        Map<String, FindingLine> rules = new LinkedHashMap<>();
        findings(answers).filter(finding -> finding.severity() != Severity.NOTE || URGENT_NOTES.contains(finding.ruleId()))
            .sorted(Comparator.comparing(FindingLine::severity)).forEach(finding -> rules.putIfAbsent(finding.ruleId(), finding));
        return rules.values().stream().filter(finding -> Rules.find(finding.ruleId()).stream()
            .flatMap(rule -> rule.explainedBy().stream()).noneMatch(rules::containsKey)).limit(ADVISED).toList();
    }

    static boolean hadIncident(Answers answers) {
        return answers.clusters().stream().anyMatch(cluster -> !cluster.overview().incidents().isEmpty());
    }

    /** Findings that are not incidents, which have a list of their own. */
    static List<FindingLine> besideIncidents(List<FindingLine> findings) {
        return findings.stream().filter(finding -> !isIncident(finding)).toList();
    }

    static boolean isIncident(FindingLine finding) {
        return Rules.find(finding.ruleId()).filter(rule -> rule.family() == Family.H).isPresent();
    }

    /** What to do about the most severe findings, with commands to paste. */
    private static boolean advice(Page page, Answers answers, String paths) {
        List<FindingLine> urgent = urgent(answers);
        if (urgent.isEmpty()) {
            return false;
        }
        page.heading("What to do");
        if (NextCommand.isPlaceholder(paths)) {
            page.line(2, 2, COPIES);
        }
        urgent.forEach(finding -> {
            List<String> steps = RulesReport.advice(finding.ruleId());
            List<Problem.Step> fix = fix(answers, finding);
            for (int i = 0; i < steps.size(); i++) {
                page.line(i == 0 ? 2 : 7, 7, (i == 0 ? finding.ruleId() + "  " : "") + steps.get(i));
            }
            FixText.variables(fix).ifPresent(sentence -> page.line(7, 7, sentence));
            FixText.steps(page, fix);
            if (!isIncident(finding)) {
                page.command(7, finding.next().line(paths));
            }
        });
        return true;
    }

    /** The fix of a rule's worst problem, if it is short: {@code partitions} has them all, except those for one release. */
    static List<Problem.Step> fix(Answers answers, FindingLine finding) {
        Stream<Problem> problems = answers.clusters().stream()
            .flatMap(cluster -> cluster.overview().start().of(finding.ruleId()).stream());
        return (finding.ruleId().equals(UpgradeChecks.RULE) ? problems : problems.limit(1)
            .filter(problem -> problem.fix().stream().flatMap(step -> step.commands().lines()).count() <= FIX_LINES))
            .flatMap(problem -> problem.fix().stream()).toList();
    }

    /** The command that shows more about the incidents. */
    static void next(Page page, String paths) {
        page.blank().command(0, "Next: " + MORE.line(paths));
    }

    /** @param brief whether to leave out what is the same for nearly every cluster */
    static void render(Page page, Answers answers, boolean brief) {
        headline(page, answers);
        for (int i = 0; i < answers.clusters().size(); i++) {
            ClusterAnswers cluster = answers.clusters().get(i);
            page.heading(heading(answers, i)
                + (brief && cluster.overview().start().isBare() ? " (partition folders were not examined)" : ""));
            page.line(2, 4, "Examined " + cluster.overview().examined());
            page.table(2, rows(brief ? cluster.overview().brief() : cluster.all()));
            incidents(page, cluster.overview(), brief ? INCIDENTS : Integer.MAX_VALUE);
            findings(page, "Findings", besideIncidents(cluster.findings()), brief);
            voters(page, cluster);
        }
        findings(page, "Findings about the capture", answers.shared(), brief);
    }

    private static String heading(Answers answers, int index) {
        String id = answers.clusters().get(index).clusterId();
        return "Cluster " + (answers.clusters().size() > 1 ? (index + 1) + " of " + answers.clusters().size() + ": " : "")
            + (id.isEmpty() ? "of unknown id" : id);
    }

    static void headline(Page page, Answers answers) {
        Page.Mark mark = answers.tone().map(AuditText::mark).orElse(Page.Mark.GOOD);
        String first = answers.headline().substring(0, answers.headline().indexOf(' '));
        page.line(mark, first, 0, 2, answers.headline().substring(first.length()));
    }

    /** A row for each question. */
    static void answers(Page page, ClusterAnswers cluster) {
        page.table(2, rows(cluster.all()));
    }

    static List<List<String>> rows(List<Answer> answers) {
        return answers.stream().map(answer -> List.of(answer.question(), answer.answer(), answer.reason())).toList();
    }

    /** A single answer, for commands that answer only this question. */
    public static void answer(Page page, Answer answer) {
        page.line(0, 2, answer.question() + ": " + answer.answer() + " (" + answer.reason() + ")");
    }

    private static void incidents(Page page, Overview overview, int most) {
        List<Incident> incidents = overview.incidents();
        if (!incidents.isEmpty()) {
            long open = incidents.stream().skip(most).filter(Incident::lasts).count();
            page.heading("Incidents" + (incidents.size() > most ? ", the worst " + most + " of " + incidents.size() : "")
                + (open > 0 ? " (" + open + " more not over)" : ""));
        }
        for (int i = 0; i < Math.min(most, incidents.size()); i++) {
            Incident incident = incidents.get(i);
            page.line(2, 5, (i + 1) + "  " + TimeWords.second(incident.from().timestamp()) + "  "
                + IncidentWords.duration(incident) + "  " + IncidentWords.summary(incident));
            IncidentWords.before(incident, i == 0 ? 1 : 0).forEach(change -> page.line(5, 7, change));
        }
        overview.routine().ifPresent(routine -> (incidents.isEmpty() ? page.blank() : page).line(0, 2, "Routine: " + routine));
    }

    // ---- findings ----

    private static void findings(Page page, String heading, List<FindingLine> findings, boolean brief) {
        if (findings.isEmpty()) {
            return;
        }
        page.heading(heading + ": " + counts(findings));
        Map<String, Integer> shown = new LinkedHashMap<>();
        Map<String, Long> hidden = new LinkedHashMap<>();
        List<FindingLine> lines = findings.stream()
            .filter(f -> shown.merge(f.ruleId() + " " + f.severity(), 1, Integer::sum) <= (brief && f.ruleId().equals(LEFT_OVER)
            ? 1 : OF_ONE_RULE)).toList();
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
    static String counts(List<FindingLine> findings) {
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
            set.ids().isEmpty() ? "none" : set.ids().stream().map(String::valueOf)
            .collect(java.util.stream.Collectors.joining(", ")),
            set.time(), set.status() == Status.PROVEN ? "" : set.status().name())).toList());
    }
}
