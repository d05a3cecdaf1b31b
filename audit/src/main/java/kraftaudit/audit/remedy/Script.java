package kraftaudit.audit.remedy;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.print.Bundled;

/** Puts tasks together with the shell functions that they call. */
public final class Script {
    /** The name of the script in the folder that {@code --output} writes. */
    public static final String NAME = "fix.sh";
    /** What the commands of a plan call the folder of the script, unless there was an earlier repair. */
    public static final String FOLDER = "fix";

    /** What the commands of a plan call the script for Kubernetes. */
    public static final String PODS = "pods.sh";

    private static final Pattern DEFINITION = Pattern.compile("(?ms)^(?:#[^\\n]*\\n)*(\\w+)\\(\\) [{(]$.*?^[})]$");
    private static final Pattern WORD = Pattern.compile("[a-z_]+");
    /** By name, in the order of the file. */
    private static final Map<String, String> FUNCTIONS = functions();

    private Script() {
    }

    /** The script that stops pods, and collects and repairs their volumes. */
    public static String forPods() {
        return resource(PODS);
    }

    /** How a plan calls a step of its script. */
    public static String ofRepair(String folder, String step) {
        return "sh " + folder + "/" + NAME + " " + step;
    }

    /** How the plan of a recovery calls a step of its script. */
    public static String ofRecovery(String step) {
        return "sh \"$RECOVERED/" + NAME + "\" " + step;
    }

    /** The name of the step that reads what the nodes have printed in a step that verifies them. */
    public static String verdictOf(int step) {
        return "verify-" + step;
    }

    /** The whole script, given the tasks of each step by its number or name. */
    public static String of(Map<String, List<Task>> steps) {
        List<String> parts = new ArrayList<>();
        List<String> cases = new ArrayList<>();
        List<String> calls = new ArrayList<>(List.of("no"));
        steps.forEach((number, tasks) -> {
            List<String> names = new ArrayList<>();
            for (Task task : tasks) {
                String name = "step_" + number.replace('-', '_') + "_part_" + (names.size() + 1);
                names.add(name);
                calls.addAll(task.lines());
                parts.add(name + "() {\n  " + String.join("\n  ", task.lines()) + "\n}");
            }
            boolean readsReceipts = tasks.stream().anyMatch(task -> task.lines().get(0).startsWith("all_verified"));
            cases.add("  " + number + ") " + (readsReceipts ? "[ -t 0 ] || RECEIPTS=$(tr -d '\\r'); " : "") + "parts "
                + String.join(" ", names) + " ;;");
        });
        Map<String, String> values = Map.of("STEPS", String.join("\n\n", parts), "CASES", String.join("\n", cases),
            "FUNCTIONS", String.join("\n\n", definitions(calls)),
            "NUMBERS", String.join(" ", steps.keySet()));
        return Pattern.compile("@([A-Z]+)@").matcher(resource(NAME))
            .replaceAll(place -> Matcher.quoteReplacement(values.get(place.group(1))));
    }

    /** One task as a block to paste. It has no comments, because an interactive zsh would run them. */
    public static String block(Task task) {
        Stream<String> functions = definitions(task.pasted()).stream().flatMap(String::lines)
            .filter(line -> !line.startsWith("#"));
        return Stream.concat(functions, task.pasted().stream()).collect(Collectors.joining("\n  ", "( set -eu\n  ", "\n)"));
    }

    /** The functions that some lines call, and those that they call in turn. */
    private static List<String> definitions(List<String> lines) {
        Set<String> needed = new HashSet<>();
        Deque<String> unread = new ArrayDeque<>(lines);
        while (!unread.isEmpty()) {
            Matcher word = WORD.matcher(unread.pop());
            while (word.find()) {
                if (FUNCTIONS.containsKey(word.group()) && needed.add(word.group())) {
                    FUNCTIONS.get(word.group()).lines().filter(line -> !line.startsWith("#")).forEach(unread::add);
                }
            }
        }
        return FUNCTIONS.keySet().stream().filter(needed::contains).map(FUNCTIONS::get).toList();
    }

    private static Map<String, String> functions() {
        Map<String, String> functions = new LinkedHashMap<>();
        DEFINITION.matcher(resource("functions.sh") + resource("recovery.sh")).results()
            .forEach(found -> functions.put(found.group(1), found.group()));
        return functions;
    }

    private static String resource(String name) {
        return Bundled.text(Script.class, name);
    }
}
