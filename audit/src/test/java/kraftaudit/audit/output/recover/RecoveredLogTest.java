package kraftaudit.audit.output.recover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.output.OutputFolder;
import kraftaudit.audit.output.recover.RecoveryPlan.Circumstances;
import kraftaudit.audit.verdict.diagnosis.Obstacles;
import kraftaudit.oracle.KafkaReplay;
import kraftaudit.reader.archive.Access;
import kraftaudit.reader.capture.CheckpointId;
import kraftaudit.reader.event.Voter;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.replay.plan.crash.ClusterAtEnd;
import kraftaudit.replay.plan.crash.RepairBatch;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import kraftaudit.written.WrittenLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kafka's own log and state machine load what a recovery has written. Each rule of a recovery is also broken on purpose once. */
final class RecoveredLogTest {
    private static final String LOG = "__cluster_metadata-0";
    private static final String OLD_VOTERS = "[1/pXTJOvkHSvGBJiqsG5prEQ/[CONTROLLER://127.0.0.1:22011]/0-1, "
        + "2/QR5VYWceZ7S0co7XrH3jWA/[CONTROLLER://127.0.0.1:22012]/0-1]";
    private static final String NEW_VOTERS = "[1/pXTJOvkHSvGBJiqsG5prEQ/[CONTROLLER://new:9093]/0-1]";

    @TempDir
    private Path folder;

    private static RecoveryPlan plan(Path capture, String voters, long margin) throws Exception {
        CaptureInput read = CaptureLoader.load(List.of(capture), Pipe.Settings.defaults());
        return Planner.plan(read, read.clusters().get(0),
            new Request(WantedVoter.parse(voters), Optional.empty(), false, margin, 1_800_000_000_000L,
            () -> new DirectoryId(7, 7), OptionalLong.empty(), List.of()));
    }

    private Path write(RecoveryPlan plan) throws Exception {
        Path output = Files.createTempDirectory(folder, "recovered").resolve("out");
        try (OutputFolder writing = OutputFolder.openNew(output, Access.OWNER_ONLY, List.of())) {
            RecoveredFolders.write(writing, plan);
            writing.commit();
        }
        return output;
    }

    private KafkaReplay kafka(Path logDirectory) throws IOException {
        return new KafkaReplay(logDirectory.resolve(LOG), Files.createTempDirectory(folder, "kafka"), true);
    }

    /** A copy of node 1 as it was some records earlier. */
    private Path earlier(int bytesLess) throws IOException {
        Path copy = Files.createTempDirectory(folder, "earlier").resolve("node1");
        Files.createDirectories(copy.resolve(LOG));
        Path node = Samples.folder("reconfiguration").resolve("node1");
        for (String name : List.of("meta.properties", LOG + "/quorum-state", LOG + "/00000000000000000000.log")) {
            Files.copy(node.resolve(name), copy.resolve(name));
        }
        Path segment = copy.resolve(LOG + "/00000000000000000000.log");
        try (FileChannel channel = FileChannel.open(segment, StandardOpenOption.WRITE)) {
            channel.truncate(Files.size(segment) - bytesLess);
        }
        return copy;
    }

    @Test
    void kafkaFindsTheNewVotersAtTheEndOfTheLog() throws Exception {
        RecoveryPlan plan = plan(Samples.folder("reconfiguration"), "1=new:9093", 100);
        try (KafkaReplay kafka = kafka(write(plan).resolve("node1"))) {
            assertEquals(219, kafka.endOffset());
            assertEquals(OLD_VOTERS, kafka.votersAt(217).orElseThrow().toString());
            assertEquals(NEW_VOTERS, kafka.votersAt(218).orElseThrow().toString());
        }
    }

    @Test
    void everyVoterGetsTheSameLog() throws Exception {
        Path output = write(plan(Samples.folder("reconfiguration"), "1,2=h2:9093,9=h9:9093", 10));
        for (String file : List.of("00000000000000000000.log", "00000000000000000118.log", "quorum-state")) {
            assertEquals(-1, Files.mismatch(output.resolve("node1/" + LOG + "/" + file),
                output.resolve("node9/" + LOG + "/" + file)), file);
        }
        assertEquals(-1, Files.mismatch(output.resolve("node2/meta.properties"), Samples.folder("reconfiguration")
            .resolve("node2/meta.properties")));
        assertEquals("version=1\ncluster.id=kRaftAuditSampleClust0\nnode.id=9\ndirectory.id=" + new DirectoryId(7, 7) + "\n",
            Files.readString(output.resolve("node9/meta.properties")));
    }

    /** Kafka does not read an offset twice. */
    @Test
    void aRunningNodeThatWasAheadLearnsTheNewVotersOnlyAfterItsOwnEnd() throws Exception {
        Path survivor = earlier(600);
        assertEquals(OLD_VOTERS, votersOfFormerVoterThatFollows(plan(survivor, "1=new:9093", 0)));
        assertEquals(NEW_VOTERS, votersOfFormerVoterThatFollows(plan(survivor, "1=new:9093", 50)));
    }

    private String votersOfFormerVoterThatFollows(RecoveryPlan plan) throws Exception {
        assertTrue(plan.source().endOffset() < 118);
        try (KafkaReplay leader = kafka(write(plan).resolve("node1")); KafkaReplay former =
            kafka(Samples.folder("reconfiguration").resolve("node2"))) {
            former.follow(leader);
            assertEquals(leader.endOffset(), former.endOffset());
            return former.lastVoters().toString();
        }
    }

    /** Two records with one offset and one epoch are one record to Kafka, so that a node keeps its own. */
    @Test
    void inAnEpochThatANodeKnowsItKeepsItsOwnRecords() throws Exception {
        RecoveryPlan plan = plan(earlier(600), "1=new:9093", 50);
        RecoveryPlan.Addition sound = plan.addition();
        assertTrue(sound.epoch() > 1000);
        RecoveryPlan.Addition known = new RecoveryPlan.Addition(2, 2, sound.seenEnd(), sound.from(), sound.from(), false,
            sound.timestamp());
        RecoveryPlan wrong = new RecoveryPlan(plan.clusterId(), true, plan.source(), known, plan.former(), plan.sure(),
            plan.voters(), plan.nodes(), plan.metadataVersion(), plan.loss(), new Circumstances(false, List.of(), List.of(),
            false, List.of(), OptionalLong.empty()), new Preparation(new Obstacles(List.of(), List.of()), Corrections.NONE,
                    new TreeMap<>(), new TreeMap<>(),
                    List.of(), true, false, ClusterAtEnd.UNKNOWN, RepairBatch.NONE, List.of(), Map.of(), false, Optional.empty(),
                    Optional.empty()));
        try (KafkaReplay leader = kafka(write(wrong).resolve("node1")); KafkaReplay former =
            kafka(Samples.folder("reconfiguration").resolve("node2"))) {
            former.follow(leader);
            assertEquals(OLD_VOTERS, former.lastVoters().toString());
        }
    }

    /** Kafka starts from the newest checkpoint, and does not look for voters in a log that ends below it. */
    @Slow
    @Test
    void aCheckpointBeyondTheKeptLogHidesTheNewVoters() throws Exception {
        Path capture = Samples.folder("snapshots").resolve("node1");
        RecoveryPlan plan = plan(capture, "1=new:9093", 10);
        Path written = write(plan).resolve("node1");
        try (KafkaReplay kafka = kafka(written)) {
            assertTrue(kafka.lastVoters().toString().contains("new:9093"));
        }
        Files.copy(newest(capture), written.resolve(LOG).resolve(new CheckpointId(9999, plan.source().lastEpoch())
            + ".checkpoint"));
        try (KafkaReplay kafka = kafka(written)) {
            assertFalse(kafka.lastVoters().toString().contains("new:9093"));
        }
    }

    private static Path newest(Path logDirectory) throws IOException {
        try (Stream<Path> files = Files.list(logDirectory.resolve(LOG))) {
            return files.filter(file -> file.toString().endsWith(".checkpoint")).max(Path::compareTo).orElseThrow();
        }
    }

    private Path onlyCheckpoint() throws IOException {
        Path copy = Files.createDirectories(folder.resolve("only-checkpoint/node1"));
        Path node = Samples.folder("snapshots").resolve("node1");
        Files.createDirectories(copy.resolve(LOG));
        Files.copy(node.resolve("meta.properties"), copy.resolve("meta.properties"));
        Files.copy(newest(node), copy.resolve(LOG).resolve(newest(node).getFileName().toString()));
        return copy;
    }

    /** A log that broke below its newest checkpoint is not kept: the new one begins at the checkpoint. */
    @Test
    void aLogBehindItsCheckpointContinuesFromTheCheckpoint() throws Exception {
        Path copy = onlyCheckpoint();
        Path checkpoint = newest(copy);
        RecoveryPlan plan = plan(copy, "1=new:9093", 10);
        long end = Long.parseLong(checkpoint.getFileName().toString().substring(0, 20));
        assertEquals(end, plan.source().endOffset());
        try (KafkaReplay kafka = kafka(write(plan).resolve("node1"))) {
            assertEquals(List.of(end, end + 12), List.of(kafka.startOffset(), kafka.endOffset()));
            assertTrue(kafka.votersAt(end + 11).orElseThrow().toString().contains("new:9093"));
        }
    }

    /** Kafka compares it with meta.properties, and a node that differs waits for ever. */
    @Test
    void theDirectoryIdIsThatOfTheNode() throws Exception {
        Path written = write(plan(Samples.folder("reconfiguration"), "1=new:9093", 10));
        String own = Files.readString(written.resolve("node1/meta.properties")).replaceAll("(?s).*directory\\.id=(\\S+).*", "$1");
        try (KafkaReplay kafka = kafka(written.resolve("node1"))) {
            assertTrue(kafka.isVoter(1, own));
            assertFalse(kafka.isVoter(1, new DirectoryId(8, 8).toString()));
        }
    }

    /** Its log begins beyond the end of the new one, and it cannot go back that far. */
    @Test
    void aNodeWithALaterCheckpointCannotFollow() throws Exception {
        Path ahead = onlyCheckpoint();
        Path capture = Files.createDirectories(folder.resolve("capture"));
        Files.move(earlier(600), capture.resolve("node1"));
        Files.move(ahead, capture.resolve("node11"));
        Files.writeString(capture.resolve("node11/meta.properties"),
            "version=1\ncluster.id=kRaftAuditSampleClust0\nnode.id=11\ndirectory.id=AAAAAAAAAAcAAAAAAAAABw\n");
        CaptureInput read = CaptureLoader.load(List.of(capture), Pipe.Settings.defaults());
        RecoveryPlan plan = Planner.plan(read, read.clusters().get(0),
            new Request(WantedVoter.parse("1=new:9093"), Optional.of("node1"), false, 10, 0, () -> new DirectoryId(7, 7),
                    OptionalLong.empty(), List.of()));
        assertEquals(List.of(11), plan.nodes().stream().filter(RecoveryPlan.Node::ahead).map(RecoveryPlan.Node::id).toList());
        assertTrue(PlanText.markdown(plan).replaceAll("\\s+", " ").contains("11. Do this only if all earlier steps succeeded: "
            + "on another log, a broker can discard its partitions. The script stops the node if it is running, moves its"));
        try (KafkaReplay leader = kafka(write(plan(capture.resolve("node1"), "1=new:9093", 10))
            .resolve("node1")); KafkaReplay broker = kafka(capture.resolve("node11"))) {
            assertThrows(IllegalArgumentException.class, () -> broker.follow(leader));
        }
    }

    /** Node 1 with another segment after its log. */
    private Path withSegment(String statements) throws IOException {
        Path copy = earlier(0);
        WrittenLog log = WrittenLog.of("at 118 epoch 2; " + statements);
        Files.write(copy.resolve(LOG + "/00000000000000000118.log"), log.bytes());
        return copy;
    }

    @Test
    void anOpenTransactionIsReportedAndLeftToTheNewLeader() throws Exception {
        RecoveryPlan plan = plan(withSegment("epoch 2; noop; begin; topic late"), "1=new:9093", 10);
        assertEquals(OptionalLong.of(119), plan.source().openFrom());
        assertEquals(121, plan.source().endOffset());
        assertTrue(PlanText.markdown(plan).contains("A metadata transaction was open"));
    }

    @Test
    void nothingIsLeftWhenTheInputGoesAway() throws Exception {
        Path copy = earlier(0);
        RecoveryPlan plan = plan(copy, "1=new:9093", 10);
        Files.delete(copy.resolve(LOG + "/00000000000000000000.log"));
        Path output = Files.createDirectories(folder.resolve("outputs"));
        RecoveryRefused refused = assertThrows(RecoveryRefused.class, () -> {
            try (OutputFolder writing = OutputFolder.openNew(output.resolve("recovered"), Access.OWNER_ONLY, List.of())) {
                RecoveredFolders.write(writing, plan);
            }
        });
        assertEquals("__cluster_metadata-0/00000000000000000000.log: could not be read: no such file or folder",
            refused.getMessage());
        try (Stream<Path> left = Files.list(output)) {
            assertEquals(List.of(), left.toList());
        }
    }

    /** A broker's copy may go further than that of the controller that is left. */
    @Test
    void theBestCopyMayBeABrokers() throws Exception {
        Path capture = folder.resolve("capture");
        Files.createDirectories(capture);
        Files.move(earlier(5000), capture.resolve("node1"));
        Path broker = Samples.folder("reconfiguration").resolve("node11");
        Files.createDirectories(capture.resolve("node11/" + LOG));
        for (String name : List.of("meta.properties", LOG + "/quorum-state", LOG + "/00000000000000000000.log")) {
            Files.copy(broker.resolve(name), capture.resolve("node11").resolve(name));
        }
        RecoveryPlan plan = plan(capture, "1", 10);
        assertEquals("node11", plan.source().copy());
        assertEquals("pXTJOvkHSvGBJiqsG5prEQ", plan.voters().get(0).voter().directoryId().toString());
        assertEquals(List.of(2, 3), plan.loss().unseen().stream().map(Voter::id).toList());
    }

    @Test
    void aStaticQuorumBecomesDynamic() throws Exception {
        CaptureInput read = CaptureLoader.load(List.of(Samples.folder("static-3.9")), Pipe.Settings.defaults());
        Request request = new Request(WantedVoter.parse("1=new:9093,2=other:9093"), Optional.empty(), true, 10, 0,
            () -> new DirectoryId(7, 7), OptionalLong.empty(), List.of());
        RecoveryPlan plan = Planner.plan(read, read.clusters().get(0), request);
        try (KafkaReplay kafka = kafka(write(plan).resolve("node2"))) {
            assertEquals(List.of(0, 1), List.of(kafka.kraftVersionAt(plan.source().endOffset()),
                kafka.kraftVersionAt(kafka.endOffset() - 1)));
            assertEquals(2, kafka.lastVoters().size());
        }
    }

    @Test
    void thePlanExplainsTheMarginForNodesThatNobodyCopied() throws Exception {
        String text = PlanText.markdown(plan(Samples.folder("reconfiguration"), "1=new:9093", 100)).replaceAll("\\s+", " ");
        assertTrue(text.contains("Metadata offsets will jump to 218."), text);
        assertTrue(text.contains("padded by 100 records and skips 1000 epochs"), text);
    }
}
