package kraftaudit.audit.output.recover;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A PLAN.md as a person reads it: numbered steps, each with its nodes, its settings and its command. */
public record PrintedPlan(List<Step> steps) {

    private static final Pattern STEP = Pattern.compile("(?ms)^(\\d+)\\. (.*?)(?=^\\d+\\. |^## |\\z)");
    private static final String ROLE = "(?:node|broker|controller)s? ";
    private static final Pattern NODES = Pattern.compile(ROLE + "(\\d+(?:(?:, | and )(?:" + ROLE + ")?\\d+)*)");
    private static final Pattern COMMAND = Pattern.compile("Run: `(.*)`");
    private static final Pattern CHANGE_WITHIN_VALUE = Pattern.compile("# (\\S+): .* set .* to (\\S+)");
    private static final Pattern SETTING = Pattern.compile("(?m)^ {7,}((?:# )?[a-z.]+[=:].*)$");

    /** @param command empty if there is nothing to run */
    public record Step(int number, String text, List<Integer> nodes, String settings, String command) {
    }

    public static PrintedPlan read(Path plan) throws IOException {
        return new PrintedPlan(STEP.matcher(Files.readString(plan)).results().map(found -> {
            String text = found.group(2).replaceAll("\\s+", " ");
            List<Integer> nodes = NODES.matcher(text).results().limit(1)
                .flatMap(named -> Stream.of(named.group(1).split("\\D+"))).map(Integer::valueOf).toList();
            return new Step(Integer.parseInt(found.group(1)), text, nodes, String.join("\n", groups(SETTING, found.group(2))),
                String.join("\n", groups(COMMAND, found.group(2))));
        }).toList());
    }

    private static List<String> groups(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(found -> found.group(1)).toList();
    }

    /** The first step that has these words. */
    public Step step(String words) {
        return steps.stream().filter(step -> step.text().contains(words)).findFirst()
            .orElseThrow(() -> new IllegalStateException("no step with '" + words + "' among " + steps));
    }

    /** A command of "How to go back". */
    public static String back(String name) {
        return "sh \"$RECOVERED/fix.sh\" back-" + name;
    }

    /** Copies the lines of a step into a node's settings. */
    public static void apply(Step step, Properties settings) throws IOException {
        settings.load(new StringReader(step.settings()));
        // A comment says what to change within a value.
        for (String comment : step.settings().lines().filter(line -> line.startsWith("#")).toList()) {
            Matcher said = CHANGE_WITHIN_VALUE.matcher(comment);
            if (!said.matches()) {
                throw new IllegalStateException("unknown instruction: " + comment);
            }
            settings.computeIfPresent(said.group(1),
                (key, value) -> value.toString().replaceFirst("CONTROLLER://[^,]+", said.group(2)));
        }
        if (step.text().contains("Remove `controller.quorum.voters`")) {
            settings.remove("controller.quorum.voters");
        }
    }
}
