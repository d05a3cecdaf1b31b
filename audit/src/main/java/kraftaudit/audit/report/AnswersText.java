package kraftaudit.audit.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.English;
import kraftaudit.audit.Severity;
import kraftaudit.audit.answers.Answer;
import kraftaudit.audit.answers.Answers;
import kraftaudit.audit.answers.ClusterAnswers;
import kraftaudit.audit.answers.FindingLine;
import kraftaudit.audit.answers.NextCommand;
import kraftaudit.audit.answers.Period;
import kraftaudit.audit.rules.Rules;
import kraftaudit.audit.timeline.Timeline;
import kraftaudit.replay.Status;

/** The first screen: a headline, the answers, one line for each finding, and the voters over time. */
public final class AnswersText {
    /** How many findings of one rule are shown. {@code --details} shows more, CSV and JSON show all. */
    private static final int OF_ONE_RULE = 3;
    /** How many voter sets are shown; older ones are left out. */
    private static final int SETS = 6;
    /** For how many rules the advice is shown. */
    private static final int ADVISED = 3;
    /** The notes that need action: a lost change, and a node that must be restarted. */
    private static final List<String> URGENT_NOTES = List.of("V10", "V23");
    static final String COPIES = "In these commands " + NextCommand.COPIES
        + " stands for the folder or archive that was audited.";
    static final String OUTAGE = "Which partitions had no leader, and what ended it:";

    private AnswersText() {
    }

    /** @param paths the audited PATHs, quoted for a shell */
    public static String render(Answers answers, String paths, Style style) {
        Page page = new Page(style);
        render(page, answers);
        boolean advised = advice(page, answers, paths);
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

    static boolean hadOutage(Answers answers) {
        return answers.clusters().stream().anyMatch(cluster -> cluster.partitionLeaders().isMissing());
    }

    /** What to do about the most severe findings, with commands to paste. */
    private static boolean advice(Page page, Answers answers, String paths) {
        List<FindingLine> urgent = urgent(answers);
        if (urgent.isEmpty() && !hadOutage(answers)) {
            return false;
        }
        page.heading("What to do");
        if (NextCommand.isPlaceholder(paths)) {
            page.line(2, 2, COPIES);
        }
        urgent.forEach(finding -> {
            List<String> steps = RulesReport.advice(finding.ruleId());
            for (int i = 0; i < steps.size(); i++) {
                page.line(i == 0 ? 2 : 7, 7, (i == 0 ? finding.ruleId() + "  " : "") + steps.get(i));
            }
            page.command(7, finding.next().line(paths));
        });
        if (hadOutage(answers)) {
            outage(page, paths);
        }
        return true;
    }

    /** The command that shows more about partitions without a leader. */
    static void outage(Page page, String paths) {
        page.line(2, 7, OUTAGE);
        page.command(7, NextCommand.OUTAGES.line(paths));
    }

    static void render(Page page, Answers answers) {
        headline(page, answers);
        for (int i = 0; i < answers.clusters().size(); i++) {
            ClusterAnswers cluster = answers.clusters().get(i);
            page.heading(heading(answers, i));
            answers(page, cluster);
            findings(page, "Findings", cluster.findings());
            voters(page, cluster);
        }
        findings(page, "Findings about the capture", answers.shared());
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
        page.table(2, rows(cluster));
    }

    static List<List<String>> rows(ClusterAnswers cluster) {
        return cluster.all().stream().map(answer -> List.of(answer.question(), answer.answer(), answer.reason())).toList();
    }

    /** A single answer, for commands that answer only this question. */
    public static void answer(Page page, Answer answer) {
        page.line(0, 2, answer.question() + ": " + answer.answer() + " (" + answer.reason() + ")");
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
