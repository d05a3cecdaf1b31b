package kraftaudit.audit.aged;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import kraftaudit.audit.aged.Truth.Expected;
import kraftaudit.audit.cli.InProcess;
import org.apache.kafka.common.record.internal.RecordBatch;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Runs {@code check} on what {@link AgedCampaign} left in the given histories, and lists each wrong answer. */
final class AgedScore {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final double REQUIRED_PASS_RATE = 0.98;

    private final boolean withLogs;
    private final Map<String, Integer> counts = new TreeMap<>();
    /** For each healthy capture that passed, the percentage of its log's duration that lies before the default period. */
    private final List<Double> leftOut = new ArrayList<>();
    private int healthy;
    private boolean failed;

    private AgedScore(boolean withLogs) {
        this.withLogs = withLogs;
    }

    public static void main(String[] histories) throws IOException {
        List<AgedScore> scores = List.of(new AgedScore(true), new AgedScore(false));
        for (AgedScore score : scores) {
            for (String history : histories) {
                score.add(Path.of(history));
            }
        }
        scores.forEach(AgedScore::print);
        System.exit(scores.stream().allMatch(AgedScore::meetsTarget) ? 0 : 1);
    }

    private boolean meetsTarget() {
        return !counts.isEmpty() && !failed && leftOut.size() >= REQUIRED_PASS_RATE * healthy;
    }

    private void add(Path history) throws IOException {
        if (Files.exists(history.resolve("committed.txt"))) {
            addCollected(history);
        }
        if (Files.exists(history.resolve("truth.jsonl"))) {
            for (String line : Files.readAllLines(history.resolve("truth.jsonl"))) {
                Truth truth = JSON.readValue(line, Truth.class);
                addCapture(history.resolve(truth.capture()), truth);
            }
        }
    }

    private void addCapture(Path capture, Truth truth) throws IOException {
        Expected expected = withLogs ? truth.withLogs() : truth.withoutLogs();
        JsonNode answer = check(capture, truth.options());
        String verdict = answer.path("verdict").asString();
        counts.merge(expected + " " + verdict, 1, Integer::sum);
        String context = expected + ", " + truth.situation() + " " + String.join(" ", truth.options());
        if (verdict.equals("ERROR") || expected == Expected.FAULT_SHOWN && verdict.equals("PASS")) {
            fail(capture, context, answer);
        } else if (expected == Expected.HEALTHY && !withLogs && lacksOnlyTheWitnessOfAnElection(answer)) {
            counts.merge("of the INCOMPLETE ones only need a text log for an election", 1, Integer::sum);
        } else if (expected == Expected.HEALTHY) {
            healthy++;
            switch (verdict) {
                case "PASS" -> addPass(capture, truth, answer);
                case "INCOMPLETE" -> list(capture, context, answer);
                default -> fail(capture, context, answer);
            }
        }
    }

    private static boolean lacksOnlyTheWitnessOfAnElection(JsonNode answer) {
        List<JsonNode> open = answer.at("/clusters/0/controls").findParents("result").stream()
            .filter(control -> List.of("FAIL", "INCOMPLETE").contains(control.path("result").asString())).toList();
        return open.size() == 1 && open.get(0).path("evidence").toString().contains("election-at-");
    }

    private void addPass(Path capture, Truth truth, JsonNode answer) {
        long from = Instant.parse(answer.at("/clusters/0/from").asString()).toEpochMilli();
        leftOut.add(100.0 * Math.max(0, from - truth.firstRecord()) / Math.max(1, truth.lastRecord() - truth.firstRecord()));
        JsonNode lastVoters = answer.at("/clusters/0/history").findValues("committedVoters").stream()
            .filter(voters -> !voters.isEmpty()).reduce(JSON.nullNode(), (earlier, later) -> later);
        if (!lastVoters.equals(JSON.valueToTree(truth.voters()))) {
            fail(capture, "the voters were " + truth.voters() + ", not " + lastVoters, answer);
        }
    }

    private void addCollected(Path history) throws IOException {
        Path collected = history.resolve("collected");
        Set<String> missing = new HashSet<>(Files.readAllLines(history.resolve("committed.txt")));
        int seen = missing.size();
        Segments.batchesBelow(collected).stream().filter(RecordBatch::isValid).map(CommittedReader::describe)
            .forEach(missing::remove);
        counts.merge("batches that the reader saw committed", seen, Integer::sum);
        counts.merge("batches that were not collected", missing.size(), Integer::sum);
        JsonNode answer = check(collected, List.of());
        String verdict = answer.path("verdict").asString();
        String kind = history.getFileName().toString().replaceAll(".*-", "");
        counts.merge("collected " + kind + " " + verdict, 1, Integer::sum);
        if (answer.findValuesAsString("outcome").contains("LOST")) {
            counts.merge("collected " + kind + " that list a lost change", 1, Integer::sum);
        }
        boolean wholePass = verdict.equals("PASS") && answer.at("/clusters/0/coveredPercent").asDouble() == 100;
        boolean right = kind.equals("healthy") ? wholePass : verdict.equals("FAIL");
        if (!right || seen == 0 || !missing.isEmpty()) {
            fail(collected, missing.size() + " of " + seen + " batches missing", answer);
        }
    }

    private JsonNode check(Path folder, List<String> options) throws IOException {
        List<String> command = new ArrayList<>(List.of("check", "--format", "json"));
        command.addAll(options);
        if (withLogs) {
            command.add(folder.toString());
        } else {
            try (Stream<Path> files = Files.walk(folder)) {
                files.filter(file -> file.endsWith("meta.properties")).sorted()
                    .forEach(file -> command.add(file.getParent().toString()));
            }
        }
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        if (InProcess.run(command.toArray(String[]::new), new PrintWriter(out), new PrintWriter(err)) > 1) {
            return JSON.createObjectNode().put("verdict", "ERROR").put("summary", err.toString());
        }
        return JSON.readTree(out.toString());
    }

    private void fail(Path folder, String context, JsonNode answer) {
        failed = true;
        list(folder, context, answer);
    }

    private void list(Path folder, String context, JsonNode answer) {
        System.out.println(folder + " " + mode() + " (" + context.strip() + "): " + answer.path("verdict").asString() + " "
            + answer.findPath("summary").asString());
    }

    private String mode() {
        return withLogs ? "with text logs" : "without text logs";
    }

    private void print() {
        System.out.println("\nScore " + mode());
        counts.forEach((what, count) -> System.out.printf(Locale.ROOT, "%7d  %s%n", count, what));
        List<Double> sorted = leftOut.stream().sorted().toList();
        if (!sorted.isEmpty()) {
            System.out.printf(Locale.ROOT, "%d of %d healthy captures passed. Their default periods left out %.1f%% of the log"
                + " on average (median %.1f%%, at most %.1f%%).%n", sorted.size(), healthy,
                sorted.stream().mapToDouble(Double::doubleValue).average().orElseThrow(), sorted.get(sorted.size() / 2),
                sorted.get(sorted.size() - 1));
        }
    }
}
