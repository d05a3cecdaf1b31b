package kraftaudit.audit.screen;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.audit.PlanStep;
import kraftaudit.audit.cli.InProcess;
import kraftaudit.audit.remedy.Action;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Rule 9: a command of kraft-audit in a step ends in a plan or in a clear refusal, and never leads in a circle. */
record FollowedCommands(Screen screen) {
    /** The commands that give further steps. One that writes a folder or has a placeholder cannot be run as it stands. */
    private static final Pattern ADVISING = Pattern.compile("kraft-audit (?!.*(?:--output|IDS|HOST))(audit|plan|recover) "
        + "COPIES(.*)");

    Optional<String> deadEnd() {
        return follow(screen.plan(), List.of(words("audit", ""), words("plan", "")));
    }

    /** After a step that stops running nodes, a command is meant for new copies. */
    private Optional<String> follow(List<PlanStep> plan, List<List<String>> visited) {
        return plan.stream().takeWhile(step -> Action.Type.valueOf(step.action()) != Action.Type.STOP)
            .flatMap(step -> step.commands().stream()).map(ADVISING::matcher).filter(Matcher::matches)
            .map(line -> words(line.group(1), line.group(2)))
            .distinct().flatMap(command -> run(command, visited).stream()).findFirst();
    }

    /** A command that says which nodes are stopped replaces what the user had said. */
    private List<String> words(String command, String options) {
        List<String> kept = options.contains("--stopped") || options.contains("--running") ? List.of() : screen.options();
        return Stream.concat(Stream.of((command + options).split(" ")), kept.stream()).toList();
    }

    private Optional<String> run(List<String> command, List<List<String>> visited) {
        if (visited.contains(command)) {
            return Optional.of(visited.get(visited.size() - 1) + " leads back to " + command);
        }
        boolean isRecovery = command.get(0).equals("recover");
        List<String> arguments = new ArrayList<>(command);
        arguments.addAll(1, screen.copies().stream().map(Path::toString).toList());
        arguments.addAll(isRecovery ? List.of() : List.of("--format=json"));
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int code = InProcess.run(arguments.toArray(String[]::new), new PrintWriter(out), new PrintWriter(err));
        if (code > 3 || out.toString().isBlank() && err.toString().isBlank()) {
            return Optional.of(command + " fails: " + err);
        }
        return isRecovery ? Optional.empty()
            : follow(planIn(out.toString()), Stream.concat(visited.stream(), Stream.of(command)).toList());
    }

    private static List<PlanStep> planIn(String json) {
        List<PlanStep> plan = new ArrayList<>();
        for (JsonNode step : new ObjectMapper().readTree(json).path("plan")) {
            plan.add(new PlanStep(plan.size() + 1, step.path("action").asString(), "", List.of(), "",
                step.path("commands").valueStream().map(JsonNode::asString).toList()));
        }
        return plan;
    }
}
