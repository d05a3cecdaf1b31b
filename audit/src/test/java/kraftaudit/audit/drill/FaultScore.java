package kraftaudit.audit.drill;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import kraftaudit.audit.drill.FaultJudge.Mistake;
import kraftaudit.audit.drill.Truth.Injected;
import kraftaudit.audit.faults.Heard;
import kraftaudit.audit.faults.Heard.Command;
import kraftaudit.audit.faults.Told;
import kraftaudit.audit.screen.CampaignScreens;
import kraftaudit.reader.NothingFound;
import tools.jackson.databind.JsonNode;

/**
 * Judges every fault of the captures of {@link CauseBenchmark} in every command, and prints each wrong answer and the totals. A
 * fault counts once for each capture that was made after it struck.
 */
public final class FaultScore {
    private static final String EVERY_COMMAND = "all three";

    private final Map<String, Map<String, Integer>> totals = new TreeMap<>();
    private boolean anyWrong;

    private FaultScore() {
    }

    /** Takes the folders of captures. Exits with 1 if an answer is wrong, or if there is no capture. */
    public static void main(String[] args) throws IOException, NothingFound {
        FaultScore score = new FaultScore();
        for (Path capture : Stream.of(args).map(Path::of).filter(folder -> Files.exists(folder.resolve(Truth.FILE))).toList()) {
            score.add(capture, Truth.of(capture));
        }
        score.totals.forEach((row, counts) -> System.out.println(row + " " + counts));
        System.exit(CampaignScreens.exitCode(score.anyWrong || score.totals.isEmpty() ? 1 : 0));
    }

    private void count(String row, String column) {
        totals.computeIfAbsent(row, any -> new TreeMap<>()).merge(column, 1, Integer::sum);
    }

    private void add(Path capture, Truth truth) throws IOException, NothingFound {
        Heard heard = Heard.of(capture.resolve("copies"));
        List<Injected> alwaysRight = new ArrayList<>(truth.faults());
        List<String> report = new ArrayList<>();
        for (Command command : Command.values()) {
            FaultJudge judge = new FaultJudge(truth, command, heard.told().getOrDefault(command, List.of()));
            List<String> wrong = new ArrayList<>();
            for (Injected fault : truth.faults()) {
                Set<Mistake> mistakes = judge.mistakes(fault);
                count("total: " + command, "faults");
                count("fault: " + fault.fault(), command + (mistakes.isEmpty() ? " right" : " wrong"));
                mistakes.forEach(mistake -> count("total: " + command, mistake.name()));
                if (mistakes.isEmpty()) {
                    count("total: " + command, "right");
                } else {
                    alwaysRight.remove(fault);
                    wrong.add(mistakes + " " + fault.fault() + fault.nodes());
                }
            }
            for (Told invented : judge.invented()) {
                count("total: " + command, "INVENTED");
                wrong.add("[INVENTED] " + invented);
            }
            if (!wrong.isEmpty()) {
                report.add(command + " " + String.join(", ", wrong) + "; told " + judge.told());
            }
        }
        if (startsRecoveringBroker(capture, truth)) {
            count("total: " + Command.AUDIT, "STARTS_RECOVERING_BROKER");
            report.add("the plan starts a broker that is recovering its logs");
        }
        truth.faults().forEach(fault -> count("total: " + EVERY_COMMAND, "faults"));
        alwaysRight.forEach(fault -> count("total: " + EVERY_COMMAND, "right"));
        count("total: captures", truth.faults().size() + " faults");
        if (!report.isEmpty()) {
            anyWrong = true;
            System.out.println(capture + " " + truth.release() + ", " + truth.layout() + " " + truth.faults());
            report.forEach(line -> System.out.println("    " + line));
        }
    }

    /** By its kind, a slow recovery is a kill. Only the plan shows whether the audit saw that the broker runs again. */
    private static boolean startsRecoveringBroker(Path capture, Truth truth) throws IOException {
        List<Integer> recovering = truth.lasting().stream().filter(fault -> fault.fault().equals(Injection.SLOW_RECOVERY.name()))
            .flatMap(fault -> fault.nodes().stream()).toList();
        if (recovering.isEmpty()) {
            return false;
        }
        List<Integer> started = new ArrayList<>();
        for (JsonNode step : Operator.ask("audit", capture.resolve("copies").toString()).get("plan")) {
            if (Set.of("START", "RESTART").contains(step.get("action").asString())) {
                step.get("nodes").forEach(node -> started.add(node.asInt()));
            }
        }
        return recovering.stream().anyMatch(started::contains);
    }
}
