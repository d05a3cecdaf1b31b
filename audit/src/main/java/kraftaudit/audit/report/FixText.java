package kraftaudit.audit.report;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.start.NextStart;
import kraftaudit.audit.start.Problem;
import kraftaudit.audit.words.IncidentWords;

/** The fixes for the problems of nodes, with commands to paste. */
public final class FixText {
    private static final List<String> VARIABLES = List.of("OLD|a folder outside the log directories, best on the same disk",
        "CONFIG|the node's server.properties", "KAFKA|Kafka's installation", "BROKER|host:port of a running broker",
        "CLIENT|a file with client settings, if any are needed");

    private FixText() {
    }

    /** @param offline the steps for offline partitions */
    public static void write(Page page, NextStart start, List<Problem.Step> offline) {
        if (start.problems().isEmpty() && offline.isEmpty()) {
            return;
        }
        page.heading("What to do");
        variables(Stream.concat(start.problems().stream().flatMap(problem -> problem.fix().stream()), offline.stream()).toList())
            .ifPresent(sentence -> page.line(2, 2, sentence));
        for (Problem problem : start.problems()) {
            page.blank().line(2, 7, problem.rule() + "  " + IncidentWords.sentence(start.words(problem)));
            steps(page, problem.fix());
        }
        if (!offline.isEmpty()) {
            steps(page.blank().line(2, 7, "H01  Offline partitions"), offline);
        }
    }

    /** Says which shell variables the commands of some steps need. */
    static Optional<String> variables(List<Problem.Step> steps) {
        List<String> used = VARIABLES.stream().map(variable -> variable.split("\\|"))
            .filter(variable -> steps.stream().anyMatch(step -> step.commands().contains("${" + variable[0])))
            .map(variable -> variable[0] + " to " + variable[1]).toList();
        return used.isEmpty() ? Optional.empty() : Optional.of("Before you paste commands, set " + String.join("; ", used) + ".");
    }

    static void steps(Page page, List<Problem.Step> steps) {
        for (Problem.Step step : steps) {
            page.line(7, 7, step.words());
            step.commands().lines().forEach(line -> page.command(9, line));
        }
    }
}
