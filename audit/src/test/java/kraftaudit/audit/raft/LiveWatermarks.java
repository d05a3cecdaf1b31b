package kraftaudit.audit.raft;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.replay.quorum.QuorumAnswer;
import kraftaudit.replay.quorum.QuorumHistory;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;

/** Compares our ranges with the high watermarks that a real leader reported, as the file live.csv lists them. */
public final class LiveWatermarks {
    /** How long before its time an answer can have been given, if the file does not say when it was asked for. */
    private static final long ANSWERED_WITHIN_MS = 300;
    /** A record is dated when the leader accepts it, and written a little later. */
    private static final long TOLERANCE_MS = 100;

    private LiveWatermarks() {
    }

    /**
     * @param wrong     the live answers that lie outside our range, and the times at which the lower bound fell
     * @param distances for each answer, how far it was above our lower bound
     */
    record Result(List<String> wrong, List<Long> distances) {
        long median() {
            return distances.stream().sorted().toList().get(distances.size() / 2);
        }
    }

    /** {@code LiveWatermarks LIVE_CSV COPIES} prints the result with and without text logs, and exits with 1 if one is wrong. */
    public static void main(String[] arguments) throws Exception {
        boolean holds = true;
        for (boolean withLogs : List.of(true, false)) {
            Result result = compare(Path.of(arguments[0]), load(Path.of(arguments[1]), withLogs));
            System.out.printf("%s text logs: %d of %d live answers are outside the range; the median is %d above the bound%n",
                withLogs ? "with" : "without", result.wrong().size(), result.distances().size(), result.median());
            result.wrong().stream().limit(3).forEach(one -> System.out.println("    " + one));
            holds &= result.wrong().isEmpty();
        }
        System.exit(holds ? 0 : 1);
    }

    static QuorumEvidence load(Path copies, boolean withLogs) throws Exception {
        List<Path> paths = List.of(copies);
        if (!withLogs) {
            try (Stream<Path> nodes = Files.list(copies)) {
                paths = nodes.flatMap(node -> Stream.of(node.resolve("data"), node.resolve("server.properties")))
                    .filter(Files::exists).sorted().toList();
            }
        }
        return CaptureLoader.load(paths, Pipe.Settings.defaults()).analyses().get(0).quorum();
    }

    static Result compare(Path live, QuorumEvidence quorum) throws IOException {
        Result result = new Result(new ArrayList<>(), new ArrayList<>());
        QuorumHistory history = QuorumHistory.of(quorum);
        long lastBound = 0;
        for (String line : Files.readAllLines(live).stream().skip(1).toList()) {
            String[] cells = line.split(",");
            long answered = Instant.parse(cells[0]).toEpochMilli();
            long asked = cells.length > 4 ? Instant.parse(cells[4]).toEpochMilli() : answered - ANSWERED_WITHIN_MS;
            long highWatermark = Long.parseLong(cells[3]);
            QuorumAnswer before = history.atTime(asked - TOLERANCE_MS).get(0);
            QuorumAnswer after = history.atTime(answered + TOLERANCE_MS).get(0);
            if (highWatermark < 0 || before.outside().isPresent() || after.outside().isPresent()) {
                continue;
            }
            long atLeast = before.highWatermark().atLeast();
            if (highWatermark < atLeast || highWatermark > after.highWatermark().atMost() || atLeast < lastBound) {
                result.wrong().add(line + ": " + atLeast + " to " + after.highWatermark().atMost() + ", after " + lastBound);
            }
            lastBound = atLeast;
            result.distances().add(highWatermark - atLeast);
        }
        return result;
    }
}
