package kraftaudit.audit.views.partitions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.cli.Ran;
import kraftaudit.written.Captures;
import kraftaudit.written.NodeDirectory;
import kraftaudit.written.NodeFiles;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Whole log directories that real Kafka wrote, against what its clients and its next start then showed. */
class PartitionsTest {
    @TempDir
    Path folder;

    private static JsonNode ask(Path... paths) throws IOException {
        return new ObjectMapper().readTree(Ran.run(Stream.concat(Stream.of("partitions", "--format=json"),
            Stream.of(paths).map(Path::toString)).toArray(String[]::new)).out()).at("/clusters/0");
    }

    private static List<JsonNode> rows(Path capture) throws IOException {
        return ask(capture).path("replicas").findParents("partition");
    }

    private static JsonNode truth(String capture) throws IOException {
        return new ObjectMapper().readTree(Captures.folder(capture).resolve("truth.json").toFile());
    }

    private Path copy(String capture) {
        return NodeDirectory.read(Captures.folder(capture)).write(folder.resolve("capture"));
    }

    private static void says(String words, String command, Path... paths) {
        String out = Ran.run(Stream.concat(Stream.of(command.split(" ")), Stream.of(paths).map(Path::toString))
            .toArray(String[]::new)).out();
        assertTrue(out.replaceAll("\\s+", " ").contains(words), out);
    }

    @Test
    void theBoundsEncloseWhatProducersLost() throws IOException {
        JsonNode truth = truth("unclean-2-elected").path("lost");
        List<JsonNode> cut = rows(Captures.folder("unclean-2-elected")).stream()
            .filter(row -> row.path("atNextStart").asString().equals("TRUNCATED")).toList();
        assertEquals(8, cut.size());
        for (JsonNode row : cut) {
            JsonNode lost = truth.get(row.path("partition").asString());
            long count = lost.path("count").asLong();
            assertTrue(row.path("lostAtLeast").asLong() <= count && count <= row.path("lostAtMost").asLong(), row::toString);
            if (count > 0) {
                assertEquals(count, row.path("lostAtMost").asLong());
                assertTrue(row.path("discardFrom").asLong() <= lost.at("/lostAcknowledged/0/0").asLong());
            }
        }
    }

    @Test
    void theBestReplicaHoldsEveryAcknowledgedMessage() throws IOException {
        JsonNode truth = truth("unclean-1-offline").path("partitions");
        int best = 0;
        for (JsonNode row : rows(Captures.folder("unclean-1-offline"))) {
            JsonNode real = truth.path(row.path("partition").asString()).path("replicas").get(row.path("broker").asString());
            if (real != null) {
                assertEquals(real.path("end").asLong(), row.path("logEnd").asLong(), row::toString);
                assertEquals(real.path("lastEpoch").asInt(), row.path("lastEpoch").asInt(), row::toString);
                best += row.path("best").asBoolean() && real.path("lacksAcknowledged").isEmpty() ? 1 : 0;
            }
        }
        assertEquals(truth.size(), best);
    }

    @Test
    void everyFolderGetsTheFateThatKafkaGaveIt() throws IOException {
        assertEquals("{deleted-0=STRAY, foreign-0=STRAY, gone-follower-0=FETCHED, gone-only-0=EMPTY, healthy-0=KEPT, "
            + "healthy-7=STRAY, marked-0=DELETED EMPTY, no-epochs-0=KEPT, no-id-0=STRAY EMPTY, other-dir-0=KEPT, "
            + "reassigned-0=STRAY, recreated-0=FETCHED STRAY, renamed-0=UNUSED EMPTY, was-stray-0=STRAY EMPTY}",
            rows(Captures.folder("folders-4.4.0")).stream().filter(row -> row.path("broker").asInt() == 2)
                .collect(Collectors.toMap(row -> row.path("partition").asString(), row -> row.path("atNextStart").asString(),
                    (one, other) -> one + " " + other, TreeMap::new)).toString());
    }

    @Slow
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        unclean-2-elected | audit | Do not start broker 13: it would discard
        unclean-2-elected | audit | (those in payments-1 are not known to be committed)
        unclean-2-elected | incidents | save the missing messages (at least 207, at most 263) from node13/data
        unclean-3-truncated | incidents | the files no longer tell
        unclean-3-truncated | partitions --topic orders-0 | began at offset 185 or before
        unclean-1-offline | partitions | Do not start brokers 11, 12 and 13 yet
        unclean-2-elected/node13 | partitions | broker 13: unknown
        reformatted-1-one-copy-left | partitions | Stop controller 1 now
        unclean-without-gap | audit | Only the partition folders can show how many messages were lost
        choose-4.4.0 | audit | broker 13 could become the leader of folder-gone-0 with an empty log
        choose-4.4.0 | partitions --format=json | elect folder-gone N9IPsmRLQoqQf8b9OAkPrg 0 12,11
        unknown-topic | audit | refuses to start: Kafka cannot replay the record at offset 59
        scale-1-to-3 | audit --details | the new history of node2 and node3, and only node1 still has the old topics (orders)
        reformatted-2-epoch-overtaken | audit | From offset 78 on, the log of node11 continues
        reformatted-3-all-stray | audit | The controller was formatted again
        metadata-wiped-before | audit | Do not start broker 1: without its metadata log, which is gone
        no-topic-id-before | audit | orders-0 would come up empty and lose 10 committed messages
        jbod-removed | audit | orders-1 with an empty folder, because the log directory with the only replica in sync
        new-id-on-one-disk | audit | Node 1 refuses to start: node1/d2 has the cluster id
        lost-meta | audit | cluster.id=fieldCaseCluster00000A, node.id=1 and directory.id=C8E4dnig2XwHjtrwB5iFYg
        ghost-broker | audit | Broker 5 has no replicas. If it is gone for good, unregister it
        small-segment-bytes-before | audit | Kafka 4.4 does not start with segment.bytes=100000
        small-segment-bytes-before | audit --upgrade-to 3.9.1 | Upgrade to 3.9 no obstacle
        removed-configs-before | audit --upgrade-to 4.4 | drops message.format.version (topic legacy)
        removed-configs-after | audit | No problem found
        folders-4.4.0 | audit --upgrade-to 4.0 | Kafka 4.0 cannot read metadata.version 33
        migration-1-waiting | audit | is waiting for broker 12 to register
        migration-1-waiting | state --kind acl | ZooKeeper still held
        migration-not-enabled | audit | is not enabled
        migration-not-enabled | state --kind topic | ZooKeeper still held
        migration-2-dual-write | audit --upgrade-to 4.0 | Upgrade to 4.0 BLOCKED
        migration-5-finalised | changes --kind topic | imported from ZooKeeper: topic orders
        migration-5-finalised | audit | Migration finalised
        settings-and-acls | audit | Not examined partition folders
        """)
    void answers(String capture, String command, String words) {
        says(words, command, Captures.folder(capture));
    }

    @Test
    void minIsrComesFromSettingsThatAreGiven() throws IOException {
        Path capture = Captures.folder("settings-and-acls");
        says("1 is assumed", "changes --outages", capture);
        says("orders-0", "changes --outages --details", capture,
            Files.writeString(folder.resolve("one.properties"), "node.id=1\nmin.insync.replicas=2"),
            Files.writeString(folder.resolve("two.properties"), "node.id=2\nmin.insync.replicas=2"));
        assertFalse(Ran.run("changes", "--outages", "--details", capture.toString()).out().contains("below min"));
    }

    @Test
    void anOlderCopyStillHasTheMessagesAndPredictsNothing() throws IOException {
        Path[] both = {Captures.folder("unclean-3-truncated"), Captures.folder("unclean-2-elected")};
        assertEquals(List.of(), ask(both).path("problems").findValuesAsString("message"));
        says("You can still save a copy from unclean-2-elected/node13/data", "incidents", both);
    }

    @Test
    void aRunningBrokerInTheMiddleOfChangesRaisesNoAlarm() throws IOException {
        Path capture = copy("unclean-3-truncated");
        Files.move(capture.resolve("node11/data/clicks-0"), folder.resolve("not-yet-copied"));
        Files.createDirectory(capture.resolve("node11/data/new-0"));
        NodeDirectory.read(capture.resolve("node12/data2/clicks-0")).write(capture.resolve("node12/data1/clicks-0"));
        Files.write(capture.resolve("node11/data/idle-0/" + NodeFiles.segmentName(0)), new byte[30], StandardOpenOption.APPEND);
        assertEquals(List.of(), ask(capture).path("problems").findValuesAsString("message"));
    }

    @Test
    void theOnlyReplicaOfAKilledBrokerIsEmptiedOrRenamed() throws IOException {
        Path capture = copy("migration-5-finalised");
        Path solo = capture.resolve("node12/data/solo-0");
        Files.writeString(solo.resolve(NodeFiles.segmentName(0)), "");
        says("solo-0 offsets 0 to 19", "partitions --stopped", capture);
        says("Look for them in your backups before the brokers start", "partitions --stopped", capture);
        Files.move(solo, solo.resolveSibling("solo-0.bak"));
        says("Rename it to solo-0", "partitions --stopped", capture);
    }

    @Test
    void aDiskThatWasNotCopiedRaisesNoAlarm() throws IOException {
        assertEquals(List.of(), ask(Captures.folder("removed-configs-after/node1/d1")).findValuesAsString("message"));
    }

    @Test
    void aFixRunsOnceAndOnlyInItsOwnDirectory() throws Exception {
        Path capture = copy("removed-configs-after");
        String name = "orders-0 '$(touch x)'.bak";
        NodeDirectory.read(capture.resolve("node1/d1/orders-0")).write(capture.resolve("node1/d1/" + name));
        String commands = ask(capture).at("/problems/0/fix/0/commands").asString();
        List<Integer> codes = new ArrayList<>();
        for (String disk : List.of("d2", "d1", "d1")) {
            ProcessBuilder shell = new ProcessBuilder("sh", "-c", commands);
            shell.environment().putAll(Map.of("DATA", capture + "/node1/" + disk, "OLD", folder + "/old"));
            codes.add(shell.start().waitFor());
        }
        assertEquals(List.of(1, 0, 1), codes);
        assertTrue(ask(capture).path("problems").isEmpty());
        assertFalse(Files.exists(capture.resolve("node1/d1/x")));
        assertTrue(new File(folder.resolve("old").toFile().listFiles(File::isDirectory)[0], name + "/partition.metadata")
            .exists());
    }

    @Slow
    @Test
    void damagedFoldersNeverStopTheReading() throws IOException {
        Path capture = copy("unclean-2-elected");
        List<Path> files;
        try (Stream<Path> all = Files.walk(capture)) {
            files = all.filter(file -> Files.isRegularFile(file) && !file.toString().matches(".*(__cluster_|meta\\.prop).*"))
                .sorted().toList();
        }
        Random random = new Random(1);
        for (int round = 0; round < 15; round++) {
            for (int i = 0; i < 40; i++) {
                Path file = files.get(random.nextInt(files.size()));
                byte[] bytes = Arrays.copyOf(Files.readAllBytes(file), (int) Math.max(8, Files.size(file)));
                bytes[random.nextInt(bytes.length)] = (byte) (random.nextBoolean() ? random.nextInt() : '0' + random.nextInt(10));
                Files.write(file, bytes);
            }
            Ran ran = Ran.run("partitions", capture.toString());
            assertEquals(0, ran.code(), ran.err());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        N01 | No `meta.properties` found in /d2 (have you run `kafka-storage.sh` to format the directory?)
        N03 | ERROR Encountered metadata loading fault: Error loading metadata log record from offset 87
        N04 | Duplicate log directories for orders-0 are found in both /d1/orders-0 and /d2/orders-0.
        N07 | Found stray log dir Log(dir=/d/a-0): the topicId 3zjbhoM6TFS2_uIBOADfMQ does not exist in the metadata image.
        N10 | Controller does not support registering ZK brokers.
        N11 | Invalid value 100000 for configuration segment.bytes: Value must be at least 1048576
        """)
    void explainsKafkasMessages(String rule, String message) {
        says("Rule " + rule, "explain " + message);
    }
}
