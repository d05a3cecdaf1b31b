package kraftaudit.audit.views.timeline;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.print.English;
import tools.jackson.databind.JsonNode;

/**
 * Compares who is said to have missed a leader's records with what the live leaders reported. The argument is a folder of
 * histories from {@code samples/harness/voter-campaign isolate}. Each is judged with its text logs and without them.
 */
public final class FollowerJudge {
    /** A leader holds a fetch for up to 500 ms, and notes its time again when it answers. */
    private static final long ANSWER_MS = 600;

    /**
     * @param marks    the bars that say "not following"
     * @param fetching those during which a leader reported a fetch of that voter
     * @param lost     the lost changes that the files hold
     * @param named    those for which the screen and the picture name exactly the voters that were isolated
     */
    record Score(long marks, long fetching, long lost, long named) {
        boolean passes() {
            return fetching == 0 && named == lost;
        }

        Score with(Score other) {
            return new Score(marks + other.marks, fetching + other.fetching, lost + other.lost, named + other.named);
        }
    }

    private FollowerJudge() {
    }

    public static void main(String[] args) throws Exception {
        List<Score> scores = new ArrayList<>();
        for (Path history : LaneJudge.children(Path.of(args[0]))) {
            if (Files.exists(history.resolve("seen.txt"))) {
                Score score = judge(history);
                System.out.println(history.getFileName() + (score.passes() ? " ok " : " FAILED ") + score);
                scores.add(score);
            }
        }
        Score total = scores.stream().reduce(Score::with).orElseThrow();
        System.out.println(scores.size() + " histories: " + total);
        System.exit(total.passes() ? 0 : 1);
    }

    /** Without the text logs, only the last lost change is left, because its holders have not truncated it. */
    static Score judge(Path history) throws Exception {
        List<Path> nodes = LaneJudge.children(history).stream().filter(path -> path.getFileName().toString().startsWith("node"))
            .toList();
        List<List<Long>> missed = numbers(history.resolve("missed.txt"));
        List<List<Long>> fetches = numbers(history.resolve("fetches.txt"));
        return judge(nodes, missed, fetches).with(judge(nodes.stream().map(node -> node.resolve("data")).toList(),
            missed.subList(missed.size() - 1, missed.size()), fetches));
    }

    private static Score judge(List<Path> copies, List<List<Long>> missed, List<List<Long>> fetches) throws Exception {
        List<LaneJudge.Bar> marks = LaneJudge.bars(copies.stream().map(Path::toString)).stream()
            .filter(bar -> bar.state().startsWith("not following")).toList();
        String screen = run(copies, "audit").out().replaceAll("\\s+", " ");
        String picture = run(copies, "timeline", "--format=svg").out();
        JsonNode diagnoses = run(copies, "audit", "--format=json").json().get("diagnoses");
        long named = 0;
        for (List<Long> change : missed) {
            String voters = English.and(change.subList(1, change.size()));
            boolean isOnScreen = summaryAt(diagnoses, change.get(0)).filter(screen::contains)
                .filter(summary -> summary.matches(".*never reached controllers? " + voters + "\\..*")).isPresent();
            named += isOnScreen && picture.contains("missed by " + voters + "<") ? 1 : 0;
        }
        return new Score(marks.size(), marks.stream().filter(bar -> wasFetching(bar, fetches)).count(), missed.size(), named);
    }

    /** @param fetches each with its time and its voter */
    static boolean wasFetching(LaneJudge.Bar bar, List<List<Long>> fetches) {
        return fetches.stream()
            .anyMatch(fetch -> fetch.get(1) == bar.node() && bar.from() + ANSWER_MS < fetch.get(0) && fetch.get(0) < bar.until());
    }

    /** That of the lost change which was asked for at a time. */
    private static Optional<String> summaryAt(JsonNode diagnoses, long asked) {
        for (JsonNode diagnosis : diagnoses) {
            if (diagnosis.at("/rules/0").asString().equals("V10")
                && Math.abs(Instant.parse(diagnosis.get("time").asString()).toEpochMilli() - asked) < LaneJudge.TOLERANCE_MS) {
                return Optional.of(diagnosis.get("summary").asString());
            }
        }
        return Optional.empty();
    }

    private static Ran run(List<Path> copies, String... command) {
        return Ran.run(Stream.concat(Stream.of(command), copies.stream().map(Path::toString)).toArray(String[]::new));
    }

    static List<List<Long>> numbers(Path file) throws IOException {
        return Files.readAllLines(file).stream().map(line -> Stream.of(line.split(" ")).map(Long::valueOf).toList()).toList();
    }
}
