package kraftaudit.audit.output.recover;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import kraftaudit.audit.print.Quote;

/** The plan for people: numbered steps with the commands to paste, in Markdown that reads well as plain text. */
public final class PlanText {
    /** The page with the whole plan, beside a PLAN.md that has only the steps. */
    static final String DETAILS = "DETAILS.md";

    private static final int WIDTH = 120;
    /** How many lost changes are listed. The plan as JSON has more. */
    private static final int SHOWN = 20;

    private final StringBuilder text = new StringBuilder();

    private PlanText() {
    }

    /** The whole plan. */
    public static String markdown(RecoveryPlan plan) {
        return new PlanText().write(plan, new GuideBuilder(plan).build());
    }

    /** The steps without the settings that they name, so that the length hardly depends on the number of voters. */
    static String onlySteps(RecoveryPlan plan) {
        return new PlanText().writeSteps(plan, new GuideBuilder(plan).build());
    }

    private String writeSteps(RecoveryPlan plan, Guide guide) {
        title(plan);
        say("First read " + DETAILS + " up to its steps. It says what is lost, and which variables the commands need. It also "
            + "explains how to undo the recovery.");
        guide.steps().stream().map(PlanText::withoutSettings).forEach(this::step);
        return text.toString();
    }

    private static Guide.Step withoutSettings(Guide.Step step) {
        List<Guide.Part> parts = new ArrayList<>(step.parts());
        if (parts.removeIf(part -> part.kind() == Guide.Kind.SETTINGS)) {
            String words = parts.get(0).text() + " " + DETAILS + " has the lines for this step.";
            parts.set(0, new Guide.Part(Guide.Kind.WORDS, OptionalInt.empty(), words));
        }
        return new Guide.Step(step.number(), step.title(), step.nodes(), parts);
    }

    private void title(RecoveryPlan plan) {
        heading("# How to bring back the quorum of cluster " + Quote.markdown(plan.clusterId()));
        Sentences.warnings(plan).forEach(warning -> say(Quote.markdown(warning.replace("`", ""))));
    }

    private String write(RecoveryPlan plan, Guide guide) {
        title(plan);
        say(Sentences.result(plan, Quote::markdown));
        Sentences.loss(plan, Quote::markdown).forEach(this::say);
        if (!plan.loss().changes().isEmpty()) {
            table(Sentences.changes(plan.loss(), SHOWN));
        }
        Sentences.consequences(plan).forEach(this::say);
        Sentences.margin(plan).ifPresent(this::say);
        parts(guide.before());
        heading("## Steps");
        guide.steps().forEach(this::step);
        text.append(text.charAt(text.length() - 2) == '\n' ? "" : "\n");
        heading("## How to go back");
        parts(guide.back());
        return text.toString();
    }

    /** An item of a numbered list. A single command stands in its line, so that the plan stays short. */
    private void step(Guide.Step step) {
        String number = step.number() + ". ";
        String indent = " ".repeat(number.length());
        Set<String> printed = new HashSet<>();
        for (Guide.Part part : step.parts()) {
            // The words of the step name its nodes, so a command that is the same on each of them stands once.
            if (!printed.add(part.text())) {
                continue;
            }
            if (part.kind() == Guide.Kind.WORDS) {
                wrap(number, Quote.markdownWithCode(part.text()));
            } else if (part.kind() == Guide.Kind.COMMANDS && part.text().matches("[^`\\n]*")) {
                text.append(indent).append("Run: `").append(part.text()).append("`\n");
            } else {
                text.append('\n');
                part.text().lines().forEach(line -> text.append(indent).append("    ").append(line).append('\n'));
                text.append('\n');
            }
        }
    }

    private void parts(List<Guide.Part> parts) {
        for (Guide.Part part : parts) {
            if (part.kind() == Guide.Kind.WORDS) {
                say(part.text());
            } else {
                part.text().lines().forEach(line -> text.append("    ").append(line).append('\n'));
                text.append('\n');
            }
        }
    }

    private void heading(String line) {
        text.append(line).append("\n\n");
    }

    private void say(String words) {
        wrap("", words);
        text.append('\n');
    }

    /** @param first begins the first line; the others are indented as far */
    private void wrap(String first, String words) {
        int start = text.length();
        text.append(first);
        for (String word : words.split(" +")) {
            // A word is never cut, which could part it from its escape. No line begins like a list or a heading's underline.
            if (text.length() > start + first.length()) {
                boolean wrap = text.length() - start + word.length() >= WIDTH && !word.matches("[-+=]+|\\d+[.)]");
                text.append(wrap ? '\n' : ' ');
                start = wrap ? text.length() : start;
                text.append(wrap ? " ".repeat(first.length()) : "");
            }
            text.append(word);
        }
        text.append('\n');
    }

    private void table(List<List<String>> rows) {
        // It has text from the capture, so it must not look like a block to paste.
        for (int i = 0; i < rows.size(); i++) {
            text.append(rows.get(i).stream().map(Quote::markdown).collect(Collectors.joining(" | ", "| ", " |\n")));
            text.append(i == 0 ? "|---".repeat(rows.get(0).size()) + "|\n" : "");
        }
        text.append('\n');
    }
}
