package kraftaudit.audit.views.audit;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.audit.PlanStep;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.print.Quote;
import kraftaudit.audit.print.Style;
import kraftaudit.audit.remedy.SideRow;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.verdict.answers.Answers;
import kraftaudit.audit.verdict.answers.ClusterAnswers;
import kraftaudit.audit.verdict.answers.NextCommand;
import kraftaudit.audit.verdict.diagnosis.Diagnosis;
import kraftaudit.audit.verdict.diagnosis.Triage;

/** The diagnoses and the plan as text. Every command that advises prints them with this. */
public final class TriageText {
    /** The first screen lists this many further diagnoses, and all that ask for action. */
    private static final int FURTHER = 4;
    private static final int WHY = "  Why  ".length();

    private TriageText() {
    }

    /**
     * The first diagnosis with its cause, the plan, and the other diagnoses.
     *
     * @param paths   the audited PATHs, quoted for a shell
     * @param details whether to list every diagnosis, each with its cause
     */
    public static void write(Page page, Answers answers, String paths, boolean details) {
        upToPlan(page, answers, paths, details, details ? new FactsText(answers.nodeFacts(), 0)
                : FactsText.choices(answers).get(0));
        further(page, answers, details, FURTHER);
    }

    /** The same with the whole explanation of the first diagnosis, for somebody who is about to follow the plan. */
    public static void writeExplained(Page page, Answers answers, String paths) {
        upToPlan(page, answers, paths, true, FactsText.choices(answers).get(0));
        further(page, answers, false, FURTHER);
    }

    /** @param tight whether to only count the further diagnoses that ask for no action */
    static void writeFirstScreen(Page page, Answers answers, String paths, FactsText facts, boolean tight) {
        upToPlan(page, answers, paths, false, facts);
        further(page, answers, false, tight ? 0 : FURTHER);
    }

    private static void upToPlan(Page page, Answers answers, String paths, boolean wholeWhy, FactsText facts) {
        lead(page, answers);
        answers.triage().certain().stream().findFirst().ifPresent(first -> why(page, first, wholeWhy));
        if (!answers.triage().sides().isEmpty()) {
            page.blank().table(2, Stream.concat(Stream.of(SideRow.HEADER), answers.triage().sides().stream().map(SideRow::cells))
                .toList());
        }
        facts.write(page);
        plan(page, answers.triage(), paths);
    }

    /** The summary of the first diagnosis behind its urgency, or that no problem was found. */
    static void lead(Page page, Answers answers) {
        Optional<Diagnosis> first = answers.triage().certain().stream().findFirst();
        if (first.isEmpty()) {
            page.line(0, 2, answers.lead());
            return;
        }
        answers.warning().ifPresent(warning -> page.line(0, 2, warning + " If it is running:").blank());
        String label = first.get().urgency().label();
        page.line(mark(first.get().urgency()), label, 0, label.length() + 2, "  " + summary(answers, first.get()));
    }

    private static String summary(Answers answers, Diagnosis diagnosis) {
        boolean several = answers.clusters().stream().filter(cluster -> !cluster.isStray()).map(ClusterAnswers::clusterId)
            .distinct().count() > 1;
        return (several && !diagnosis.clusterId().isEmpty() ? "Cluster " + diagnosis.clusterId() + ": " : "")
            + diagnosis.summary() + (diagnosis.rules().isEmpty() ? "" : " [" + String.join(" ", RuleId.names(diagnosis.rules()))
                    + "]");
    }

    private static Page.Mark mark(Urgency urgency) {
        return switch (urgency) {
            case ACT_NOW, LOST, DOWN -> Page.Mark.BAD;
            case AT_RISK -> Page.Mark.ODD;
            case OVER, UNCERTAIN -> Page.Mark.HEAD;
        };
    }

    private static void why(Page page, Diagnosis diagnosis, boolean details) {
        List<String> why = details ? diagnosis.why() : diagnosis.shortWhy();
        List<String> related = details ? List.of() : diagnosis.related();
        if (!why.isEmpty() || !related.isEmpty()) {
            page.blank();
        }
        labelled(page, "Why  ", why);
        labelled(page, "And  ", related);
    }

    private static void labelled(Page page, String label, List<String> paragraphs) {
        paragraphs.stream().limit(1).forEach(first -> page.line(2, WHY, label + first));
        paragraphs.stream().skip(1).forEach(next -> page.line(WHY, WHY, next));
    }

    /** The numbered steps with their commands. */
    public static void plan(Page page, Triage triage, String paths) {
        if (triage.plan().isEmpty()) {
            if (triage.urgency().equals(Optional.of(Urgency.OVER))
                && triage.diagnoses().stream().noneMatch(TriageText::isNeverFolded)) {
                long over = triage.diagnoses().stream().filter(one -> one.urgency() == Urgency.OVER).count();
                page.blank().line(0, 2, "No action is needed for " + (over == 1 ? "this incident."
                    : "the incidents that are over."));
            }
            return;
        }
        page.heading("What to do");
        for (PlanStep step : triage.plan()) {
            String number = step.number() + ". ";
            page.line(2, 2 + number.length(), number + step.text());
            step.commands().forEach(command -> page.command(4 + number.length(), NextCommand.filled(command, paths)));
        }
        if (NextCommand.isPlaceholder(paths)
            && triage.plan().stream().flatMap(step -> step.commands().stream()).anyMatch(NextCommand::needsPaths)) {
            page.line(2, 2, AnswersText.COPIES);
        }
    }

    /** A possible loss ranks late because it is uncertain, not because it matters less. */
    private static boolean isNeverFolded(Diagnosis diagnosis) {
        boolean possibleLoss = diagnosis.urgency() == Urgency.UNCERTAIN && !diagnosis.partitions().isEmpty();
        return diagnosis.urgency().isPressing() || possibleLoss;
    }

    private static boolean isLostVoterChange(Diagnosis diagnosis) {
        return diagnosis.rules().stream().limit(1).anyMatch(RuleId.V10::equals);
    }

    private static void further(Page page, Answers answers, boolean details, int most) {
        List<Diagnosis> others = answers.triage().certain().stream().skip(1).toList();
        if (others.isEmpty()) {
            return;
        }
        boolean all = details || others.size() <= most + 1;
        Map<Boolean, List<Diagnosis>> byShown = IntStream.range(0, others.size()).boxed().collect(Collectors.partitioningBy(
            i -> all || i < most || isNeverFolded(others.get(i)) || i < FURTHER && isLostVoterChange(others.get(i)),
            Collectors.mapping(others::get, Collectors.toList())));
        List<Diagnosis> shown = byShown.get(true);
        int width = shown.stream().mapToInt(diagnosis -> diagnosis.urgency().label().length()).max().orElse(0) + 2;
        page.heading("Also");
        for (Diagnosis diagnosis : shown) {
            String label = diagnosis.urgency().label();
            page.line(mark(diagnosis.urgency()), label, 2, 2 + width,
                " ".repeat(width - label.length()) + summary(answers, diagnosis));
            if (details) {
                diagnosis.why().forEach(sentence -> page.line(2 + width, 2 + width, sentence));
            }
        }
        Map<Urgency, Long> folded = byShown.get(false).stream()
            .collect(Collectors.groupingBy(Diagnosis::urgency, TreeMap::new, Collectors.counting()));
        if (!folded.isEmpty()) {
            page.line(2, 4, "`kraft-audit audit --details` also lists " + English.and(folded.entrySet().stream()
                .map(same -> same.getValue() + " more marked " + same.getKey().label()).toList()) + ".");
        }
    }

    /** @param paths {@link NextCommand#COPIES} and the options with which they were read, quoted for a shell */
    public static String markdown(Answers answers, String paths) {
        StringBuilder text = new StringBuilder("# What to do\n\n");
        List<Diagnosis> pressing = answers.triage().diagnoses().stream().filter(one -> one.urgency().isPressing()).toList();
        paragraph(text, pressing.isEmpty() ? "" : "**" + pressing.get(0).urgency().label() + "** ", answers.lead());
        for (PlanStep step : answers.triage().plan()) {
            paragraph(text, "**" + step.number() + ".** ", step.text());
            for (String command : step.commands()) {
                text.append("    ").append(Quote.visible(NextCommand.filled(command, paths))).append("\n\n");
            }
        }
        if (answers.triage().script().isPresent()) {
            text.append("""
                ## About the commands

                Run each command on the nodes that its step names, as Kafka's user or as root, in the folder above
                this one. The script needs Java 17. Set `OLD` to a folder outside the log directories: whatever is
                saved or moved aside goes there. If the script does not find a log directory, set `DATA` to it,
                and run the step once for each. Any `COPIES` stands for the copies that were audited.

                `--dry-run` before the number of a step previews it, and any step can be run again with the same
                `OLD`. If the script prints STOPPED, do not go on. Once Kafka has run again, you need a new plan.

                """);
        }
        List<Diagnosis> others = answers.triage().diagnoses().stream().skip(1).filter(one -> one.urgency() != Urgency.OVER)
            .toList();
        if (!others.isEmpty()) {
            text.append("## Also\n\n");
            others.stream().limit(FURTHER)
                .forEach(one -> paragraph(text, "**" + one.urgency().label() + "** ", one.summary()));
        }
        text.append("""
            `diagnoses.csv` has every diagnosis with its cause and its partitions. `offsets.csv` has the
            offsets that the repair saves, and the committed ones that are on no disk. The nodes need neither.""");
        return text.toString().stripTrailing() + "\n";
    }

    /** No line may begin like a list or like the underline of a heading. */
    private static void paragraph(StringBuilder text, String first, String words) {
        for (String line : Page.wrap(first + Quote.markdownWithCode(words.strip()), Style.WIDTH, Style.WIDTH)) {
            text.append(line.replaceFirst("^([-+=])(?!-?[a-z])|^(\\d+)([.)])", "$2\\\\$1$3")).append('\n');
        }
        text.append('\n');
    }
}
