package kraftaudit.audit.evidence;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import kraftaudit.audit.verdict.compliance.TrialCopies;
import tools.jackson.databind.JsonNode;

/** Takes evidence out of captures at random, and keeps the {@link Contradictions} that follow. */
final class ReducedCaptures {
    private static final int TIMES_ASKED = 2;
    private static final String NO_LEADER = "DOWN .*has no (quorum )?leader.*";

    private final Path work;
    private final List<String> violations = new ArrayList<>();
    private int count;

    /** @param work a folder on the file system of the captures */
    ReducedCaptures(Path work) {
        this.work = work;
    }

    /** Tries so many reductions of a capture whose folders are its nodes. One without text logs only loses a node. */
    void examine(String name, Path capture, long seed, int reductions) throws Exception {
        if (nodesIn(capture).isEmpty()) {
            return;
        }
        boolean hasLogs = !Reduction.logsOf(nodesIn(capture)).isEmpty();
        Random random = new Random(new SplittableRandom(seed + name.hashCode()).nextLong());
        List<Instant> times = timesIn(capture, random);
        TypedAnswers whole = TypedAnswers.of(capture, times);
        JsonNode logs = TypedAnswers.json(capture, "logs");
        for (int i = 0; i < (hasLogs ? reductions : 1); i++) {
            Reduction reduction = hasLogs ? Reduction.values()[random.nextInt(Reduction.values().length)] : Reduction.NODE;
            Path part = new TrialCopies(capture, work).linkedWithout(List.of());
            String how = reduction.apply(nodesIn(part), random);
            List<String> found = Contradictions.of(whole, logs, TypedAnswers.of(part, times), reduction).stream()
                .filter(claim -> !claim.matches(NO_LEADER) || !TypedAnswers.endsWithoutLeader(capture)).toList();
            found.forEach(one -> violations.add(name + ", " + how + ": " + one));
            count++;
            if (found.isEmpty() || !Boolean.getBoolean("keep")) {
                TrialCopies.delete(part);
            } else {
                System.out.println(part + " " + capture + " | " + name + ", " + how + ": " + found);
            }
        }
    }

    private static List<Instant> timesIn(Path capture, Random random) throws Exception {
        JsonNode period = TypedAnswers.json(capture, "check").at("/clusters/0");
        if (!period.hasNonNull("from") || !period.hasNonNull("until")) {
            return List.of();
        }
        Instant from = Contradictions.time(period, "from");
        long length = Math.max(1, Duration.between(from, Contradictions.time(period, "until")).toMillis());
        return random.longs(TIMES_ASKED, 0, length).mapToObj(from::plusMillis).toList();
    }

    private static List<Path> nodesIn(Path capture) throws IOException {
        try (Stream<Path> folders = Files.list(capture)) {
            return folders.filter(folder -> folder.getFileName().toString().matches("node\\d+") && Files.isDirectory(folder))
                .sorted().toList();
        }
    }

    List<String> violations() {
        return violations;
    }

    int count() {
        return count;
    }
}
