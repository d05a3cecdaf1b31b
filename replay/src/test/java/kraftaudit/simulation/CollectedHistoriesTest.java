package kraftaudit.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import kraftaudit.reader.collect.Collector;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.identity.QuorumState;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.written.Slow;
import kraftaudit.written.WrittenVoter;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;

/**
 * The real collector follows the controllers of simulated histories, at random intervals and with restarts. Its folder must have
 * every batch that it could see, mix no two logs, and give no false proof. Files do not change during a round.
 */
@Slow
class CollectedHistoriesTest {
    /** With a step each hour, a history spans several months. */
    private static final Duration STEP = Duration.ofHours(1);

    private final Figures figures = new Figures();

    @Test
    void theFolderIsCompleteAndGivesNoFalseProof() throws Exception {
        long first = Long.getLong("seed", 1);
        for (long seed = first; seed < first + Long.getLong("histories", 12); seed++) {
            try (Pipe pipe = new Pipe()) {
                Simulation history = new Simulation(seed, false);
                Copies seen = follow(history, pipe.folder);
                if (seen.nodes.stream().anyMatch(look -> !look.batches().isEmpty())) {
                    history.run();
                    judge(history, seen, pipe);
                }
            }
        }
        if (System.getProperty("histories") != null) {
            System.out.println(figures.text());
        }
        assertEquals(List.of(), figures.faults());
        assertTrue(figures.count("records LOST") > 0 && figures.count("claims MAJORITY") > 0, figures::text);
    }

    /** Collects for three quarters of the history, so that the rest can refute a proof. Returns every look at a node. */
    private static Copies follow(Simulation history, Path folder) throws Exception {
        Cluster cluster = history.cluster;
        Random random = new Random(history.seed);
        int stepsPerLook = 4 << history.seed % 4;
        Copies seen = new Copies(Copies.Kind.SOME, List.of());
        Map<Integer, Collector> collectors = new HashMap<>();
        while (cluster.step < cluster.world.steps() * 3 / 4 && cluster.truth.broken().isEmpty()) {
            history.step();
            Node node = cluster.nodes.get(random.nextInt(cluster.nodes.size()));
            if (!node.controller || random.nextInt(stepsPerLook) > 0) {
                continue;
            }
            Path data = folder.resolve("live/node" + node.id);
            seen.nodes.add(write(node, cluster.step, data));
            if (!collectors.containsKey(node.id)) {
                collectors.put(node.id, new Collector(folder.resolve("collected/" + node.id), List.of(data), Optional.empty(),
                    Optional.empty()));
            }
            collectors.get(node.id).collect(Instant.ofEpochMilli(Cluster.START).plus(STEP.multipliedBy(cluster.step)));
            if (random.nextInt(4) == 0) {
                collectors.remove(node.id).close();
            }
        }
        for (Collector collector : collectors.values()) {
            collector.close();
        }
        // All looks are complete, so this only notes the state of the quorum.
        seen.takeOne(cluster);
        return seen;
    }

    private static NodeCopy write(Node node, int step, Path data) throws IOException {
        NodeCopy look = new NodeCopy(node);
        while (!look.complete()) {
            look.take(step);
        }
        Utils.delete(data.toFile());
        look.directory().write(data);
        return look;
    }

    private void judge(Simulation history, Copies seen, Pipe pipe) throws Exception {
        List<CaptureHistory> answers = pipe.replay(pipe.read(pipe.folder.resolve("collected")), false);
        new Verdict(history, seen, figures).on(answers);
        List<CopyHistory> copies = answers.stream().flatMap(answer -> answer.copies().stream()).toList();
        for (CopyHistory copy : copies) {
            assertEquals(List.of(), copy.held().gaps(), "seed " + history.seed);
            int epoch = copy.scan().quorumState().flatMap(FileReading::value).map(QuorumState::leaderEpoch).orElse(0);
            assertTrue(seen.nodes.stream().filter(look -> isOf(copy, look) && look.epoch == epoch)
                    .anyMatch(look -> liesOn(copy, look.log.lineage())),
                "seed " + history.seed + ": no node ever had the log and the epoch of " + copy.id().label());
        }
        for (NodeCopy look : seen.nodes) {
            List<CopyHistory> own = copies.stream().filter(copy -> isOf(copy, look)).toList();
            for (Batch batch : look.batches()) {
                assertTrue(own.stream().anyMatch(copy -> copy.held().epochAt(batch.base).equals(OptionalInt.of(batch.epoch))),
                    () -> "seed " + history.seed + ": offset " + batch.base + " is missing of " + look);
            }
        }
    }

    private static boolean isOf(CopyHistory copy, NodeCopy look) {
        return copy.id().directoryId().orElseThrow().toString()
            .equals(WrittenVoter.directory(look.node.id, look.node.generation).toString());
    }

    private static boolean liesOn(CopyHistory copy, Lineage log) {
        return copy.held().ranges().stream()
            .allMatch(range -> log.has(range.baseOffset(), range.epoch()) && log.has(range.endOffset() - 1, range.epoch()));
    }
}
