package kraftaudit.replay.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.reader.record.Profile;
import kraftaudit.reader.record.Schemas;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Replayed;
import kraftaudit.replay.branch.ReplayOptions;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.written.Batches;
import kraftaudit.written.Checkpoints;
import kraftaudit.written.DataValues;
import kraftaudit.written.NodeDirectory;
import kraftaudit.written.Samples;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.metadata.UserScramCredentialRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.junit.jupiter.api.Test;

/** The checkpoints of real nodes agree with their logs, except for a node that was hit by a bug of Kafka 4.4.0. */
class CheckpointComparisonTest {
    private static final Set<String> STRUCK = Set.of("wrong-checkpoint node1");

    @Test
    void everyCheckpointOfEverySampleIsTheFoldedState() throws IOException {
        int compared = 0;
        Set<String> differ = new TreeSet<>();
        try (Stream<Path> samples = Files.list(Samples.all())) {
            for (Path sample : samples.filter(folder -> Files.isRegularFile(folder.resolve("about.md"))).sorted().toList()) {
                for (CheckpointComparison comparison : comparisons(sample)) {
                    compared++;
                    if (!comparison.isEqual()) {
                        differ.add(sample.getFileName() + " " + comparison.checkpoint().copy());
                    }
                }
            }
        }
        assertEquals(STRUCK, differ);
        assertTrue(compared >= 18, compared + " checkpoints");
    }

    /** It replayed its whole log at once. Its about.md has what the live cluster said about its users. */
    @Test
    void usersThatAreGoneAndSettingsThatCameBackAreNamed() throws IOException {
        List<String> found = new ArrayList<>();
        for (CheckpointComparison comparison : comparisons(Samples.folder("wrong-checkpoint"))) {
            comparison.differences().forEach(change ->
                found.add(comparison.checkpoint().id().endOffset() + " " + change.entity() + " " + change.action()));
        }
        assertEquals(List.of("114 user alice deleted", "114 user bob deleted", "114 config topic payments created",
            "139 user alice deleted", "139 user bob deleted", "139 config topic payments created"), found);
    }

    @Test
    void everyPartitionIsComparedHoweverManyThereAre() throws IOException {
        for (int batches : List.of(1, 51)) {
            NodeDirectory node = new NodeDirectory();
            List<byte[]> log = new ArrayList<>();
            Uuid topic = new Uuid(7, 7);
            log.add(Batches.data(0, 1, 1000, version(new TopicRecord().setName("orders").setTopicId(topic)),
                version(new UserScramCredentialRecord().setName("alice").setMechanism((byte) 1).setIterations(4096))));
            for (int batch = 0; batch < batches; batch++) {
                int first = 1000 * batch;
                log.add(Batches.data(2 + first, 1, 1000, IntStream.range(first, first + 1000).mapToObj(i -> version(
                    new PartitionRecord().setTopicId(topic).setPartitionId(i).setReplicas(List.of(1)).setIsr(List.of(1))))
                    .toArray(ApiMessageAndVersion[]::new)));
            }
            node.segment(0, log.toArray(new byte[0][])).checkpoint(2 + 1000L * batches, 1,
                Checkpoints.fixed(1, 1000, 1000, DataValues.topic("orders", topic)));
            CheckpointComparison found = comparisons(Replayed.nodes(ReplayOptions.NONE, node), Schemas.builtIn(),
                Replayed.profile()).get(0);
            assertEquals(1000 * batches + 1, found.count(), "the user and the partitions");
            assertTrue(found.differences().stream().anyMatch(change -> change.entity().toString().equals("user alice")));
        }
    }

    private static ApiMessageAndVersion version(ApiMessage message) {
        return new ApiMessageAndVersion(message, (short) 0);
    }

    private static List<CheckpointComparison> comparisons(Path sample) throws IOException {
        return comparisons(Replayed.folder(ReplayOptions.NONE, sample), Schemas.builtIn(), Replayed.profile());
    }

    /**
     * Compares every whole checkpoint on the main branch that the log leads up to. If the log begins late, some values come
     * from a checkpoint. They count only against the same copy: if two nodes differ, nothing says which is right.
     *
     * @throws IOException when a file cannot be read any more
     */
    private static List<CheckpointComparison> comparisons(CaptureHistory history, Schemas schemas,
            Profile profile) throws IOException {
        List<CheckpointComparison> found = new ArrayList<>();
        for (Branch main : history.main().stream().toList()) {
            try (StateFold fold = new StateFold(history, main, schemas, profile, true, new KeyNumbers())) {
                CheckpointCheck check = new CheckpointCheck(fold);
                for (CheckpointFacts checkpoint : fold.checkpoints()) {
                    fold.advance(checkpoint.id().endOffset(), check);
                    check.compare(checkpoint).ifPresent(result -> found.add(result.withLog()));
                }
            }
        }
        return found;
    }
}
