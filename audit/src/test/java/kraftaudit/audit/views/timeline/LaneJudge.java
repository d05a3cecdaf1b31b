package kraftaudit.audit.views.timeline;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kraftaudit.audit.cli.Ran;

/**
 * Compares the controllers' lanes in {@code timeline --format csv} with the record of a test driver. The argument is a folder of
 * histories from {@code samples/harness/voter-campaign}, each with its processes.txt.
 */
public final class LaneJudge {
    /** The model of the nodes dates a kill to within this time. */
    static final long TOLERANCE_MS = 2_500;
    /** A process cannot be seen before its first line, and Java takes some seconds to get there on a busy machine. */
    static final long LAUNCH_MS = 10_000;

    /** A process ran from its launch until it was asked to stop, and was gone when the driver saw it exit. */
    record Life(int node, long launched, long stopping, long gone) {
    }

    record Bar(int node, String state, long from, long until) {
        long overlap(long first, long last) {
            return Math.max(0, Math.min(until, last) - Math.max(from, first));
        }
    }

    /** The worst errors in milliseconds, and how many restarts the lanes show. */
    record Score(long downTooEarly, long downAfterLaunch, long leadingWhileDown, int restarts, int shown) {
        boolean passes() {
            return downTooEarly <= TOLERANCE_MS && downAfterLaunch <= LAUNCH_MS && leadingWhileDown == 0 && shown == restarts;
        }

        Score with(Score other) {
            return new Score(Math.max(downTooEarly, other.downTooEarly), Math.max(downAfterLaunch, other.downAfterLaunch),
                Math.max(leadingWhileDown, other.leadingWhileDown), restarts + other.restarts, shown + other.shown);
        }
    }

    private LaneJudge() {
    }

    public static void main(String[] args) throws Exception {
        List<Score> scores = new ArrayList<>();
        for (Path history : children(Path.of(args[0]))) {
            if (Files.exists(history.resolve("seen.txt"))) {
                Stream<Path> nodes = children(history).stream().filter(path -> path.getFileName().toString().startsWith("node"));
                Score score = judge(lives(history.resolve("processes.txt")), bars(nodes.map(Path::toString)));
                System.out.println(history.getFileName() + (score.passes() ? " ok " : " FAILED ") + score);
                scores.add(score);
            }
        }
        Score total = scores.stream().reduce(Score::with).orElseThrow();
        System.out.println(scores.size() + " histories: " + total);
        System.exit(total.passes() ? 0 : 1);
    }

    static Score judge(List<Life> lives, List<Bar> bars) {
        Score score = new Score(0, 0, 0, 0, 0);
        for (Life life : lives) {
            List<Bar> own = bars.stream().filter(bar -> bar.node == life.node).toList();
            long back = lives.stream().filter(next -> next.node == life.node && next.launched > life.launched)
                .mapToLong(Life::launched).min().orElse(Long.MAX_VALUE);
            score = score.with(judge(life, back, own));
        }
        return score;
    }

    private static Score judge(Life life, long back, List<Bar> bars) {
        long early = 0;
        long late = 0;
        long leading = 0;
        boolean shown = false;
        for (Bar bar : bars) {
            if (bar.state.equals("leader")) {
                leading += bar.overlap(life.gone, back);
            } else if (Stream.of("down", "stopped", "unreachable").anyMatch(bar.state::startsWith)) {
                long wrong = bar.overlap(life.launched, life.stopping);
                boolean endsWithLaunch = bar.until < life.stopping && bar.until - life.launched <= LAUNCH_MS;
                late += endsWithLaunch ? wrong : 0;
                early += endsWithLaunch ? 0 : wrong;
                shown |= bar.until >= back && bar.from - back <= LAUNCH_MS;
            }
        }
        boolean restarted = back < Long.MAX_VALUE;
        return new Score(early, late, leading, restarted ? 1 : 0, shown ? 1 : 0);
    }

    static List<Life> lives(Path record) throws IOException {
        List<Life> lives = new ArrayList<>();
        Map<Integer, Long> launched = new HashMap<>();
        Map<Integer, Long> stopping = new HashMap<>();
        for (String line : Files.readAllLines(record)) {
            String[] words = line.split(" ");
            long time = Long.parseLong(words[0]);
            int node = Integer.parseInt(words[1]);
            switch (words[2]) {
                case "STARTED" -> launched.put(node, time);
                case "STOPPING" -> stopping.put(node, time);
                case "STOPPED" -> lives.add(new Life(node, launched.remove(node), stopping.remove(node), time));
                case "KILLED" -> lives.add(new Life(node, launched.remove(node), time, time));
                case "FROZEN", "CUT_OFF", "RELEASED" -> { }
                default -> throw new IllegalArgumentException(line);
            }
        }
        launched.forEach((node, time) -> lives.add(new Life(node, time, Long.MAX_VALUE, Long.MAX_VALUE)));
        return lives;
    }

    static List<Bar> bars(Stream<String> nodes) throws Exception {
        return Ran.run(Stream.concat(Stream.of("timeline", "--format", "csv"), nodes).toArray(String[]::new)).csv().stream()
            .filter(row -> row.get("lane").matches("controller \\d+"))
            .map(row -> new Bar(Integer.parseInt(row.get("lane").split(" ")[1]), row.get("label").split(": ")[1],
                Instant.parse(row.get("timestamp_from")).toEpochMilli(), Instant.parse(row.get("timestamp_to")).toEpochMilli()))
            .toList();
    }

    static List<Path> children(Path folder) throws IOException {
        try (Stream<Path> all = Files.list(folder)) {
            return all.sorted().toList();
        }
    }
}
