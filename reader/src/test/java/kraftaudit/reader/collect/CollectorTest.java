package kraftaudit.reader.collect;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import kraftaudit.reader.collect.Notice.Kind;
import kraftaudit.written.Checkpoints;
import kraftaudit.written.NodeDirectory;
import kraftaudit.written.Slow;
import kraftaudit.written.WrittenLog;
import kraftaudit.written.WrittenVoter;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each round here is a new run, so each also tests that a collector continues from its files. */
class CollectorTest {
    private static final String CLUSTER = "kRaftAuditSampleClust0";
    private static final String FIRST = "__cluster_metadata-0/00000000000000000000.log";
    private static final WrittenLog LOG = WrittenLog.of("static 1 2 3; lead 1; noop 29");
    private static final byte[] CHECKPOINT = Checkpoints.fixed(1, 0, 0);

    @TempDir
    private Path folder;
    private Instant now = Instant.parse("2026-10-30T00:00:00Z");

    @Test
    void addsOnlyWhatIsNewAndWaitsForAnUnfinishedBatch() throws Exception {
        collect(node(LOG.upTo(10)).segment(0, LOG.bytes(0, 10), Arrays.copyOf(LOG.bytes(10, 11), 30)));
        assertLogs(LOG.bytes(0, 10));
        assertEquals(List.of(), collect(node(LOG, 15, 20)));
        assertEquals(List.of(), collect(node(LOG, 15, 20).without(FIRST).checkpoint(16, 1, CHECKPOINT)));
        assertLogs(LOG.bytes());
    }

    @Slow
    @Test
    void continuesAfterAKillAtAnyByteOfAWrite() throws Exception {
        collect(node(LOG.upTo(10)));
        Path segment = copies().get(0).resolve(FIRST);
        for (int length = LOG.bytes(0, 10).length; length <= LOG.bytes(0, 11).length; length++) {
            Files.write(segment, Arrays.copyOf(LOG.bytes(), length));
            assertEquals(List.of(), collect(node(LOG)));
            assertLogs(LOG.bytes());
        }
    }

    @Test
    void keepsATailThatWasCutAndWrittenOverBetweenTwoLooks() throws Exception {
        WrittenLog next = LOG.upTo(22).then("lead 2; noop 20");
        collect(node(LOG, 25));
        collect(node(next).checkpoint(20, 1, CHECKPOINT));
        assertLogs(next.bytes(), LOG.bytes(19, 30));
    }

    @Test
    void readsSegmentsThatRetentionHasRenamed() throws Exception {
        collect(node(LOG.upTo(10)));
        assertEquals(List.of(), collect(node(LOG, 20).without(FIRST).file(FIRST + ".deleted", LOG.bytes(0, 15))
            .inLog("00000000000000000015.log.deleted", LOG.bytes(15, 20)).checkpoint(22, 1, CHECKPOINT)));
        assertLogs(LOG.bytes());
    }

    @Test
    void aNewCopyBeginsWithTheSegmentsThatRetentionHasRenamed() throws Exception {
        collect(node(LOG.upTo(10)));
        collect(node(LOG, 20).without(FIRST).inLog("00000000000000000015.log.deleted", LOG.bytes(15, 20))
            .checkpoint(22, 1, CHECKPOINT));
        assertLogs(LOG.bytes(0, 10), LOG.bytes(15, 30));
    }

    @Test
    void readsTheRestOfASegmentThatATruncationHasRenamed() throws Exception {
        WrittenLog next = LOG.upTo(22).then("lead 2; noop 20");
        collect(node(LOG.upTo(27), 25));
        collect(node(next, 30).inLog("00000000000000000025.log.deleted", LOG.bytes(25, 30)));
        assertLogs(next.bytes(), LOG.bytes());
    }

    @Test
    void missedRecordsStartANewCopyAndAreReported() throws Exception {
        collect(node(LOG.upTo(10)));
        assertTrue(collect(node(LOG, 20).without(FIRST).file(FIRST + ".deleted", LOG.bytes(0, 12)).checkpoint(22, 1, CHECKPOINT))
            .contains(Kind.FINDING));
        assertLogs(LOG.bytes(0, 12), LOG.bytes(20, 30));
    }

    @Test
    void aFetchedSnapshotStartsANewCopyEvenAtOurEndOffset() throws Exception {
        WrittenLog other = LOG.upTo(5).then("lead 2; noop 9");
        collect(node(LOG.upTo(10)));
        collect(node(LOG.upTo(10)).segment(10, other.bytes(10, 15)).checkpoint(10, 2, CHECKPOINT));
        assertLogs(LOG.bytes(0, 10), other.bytes(10, 15));
    }

    @Test
    void aNewDiskAndAWipedLogEachStartANewCopy() throws Exception {
        WrittenLog wiped = WrittenLog.of("static 1 2 3; lead 3; noop 5");
        collect(node(LOG.upTo(10)));
        collect(node(LOG).identity(CLUSTER, 1, WrittenVoter.directory(1, 2)));
        collect(node(wiped).identity(CLUSTER, 1, WrittenVoter.directory(1, 2)));
        assertLogs(LOG.bytes(0, 10), LOG.bytes(), wiped.bytes());
    }

    @Test
    void keepsAndReportsDamage() throws Exception {
        byte[] damaged = LOG.bytes();
        damaged[LOG.bytes(0, 12).length - 1] ^= 1;
        damaged[LOG.bytes(0, 20).length + 9] ^= 1;
        collect(node(LOG.upTo(10)));
        assertEquals(List.of(Kind.FINDING, Kind.FINDING), collect(node(LOG).segment(0, damaged)));
        assertEquals(List.of(), collect(node(LOG).segment(0, damaged)));
        assertLogs(damaged);
    }

    @Test
    void aMonthStandsAloneAndTheOneBeforeCanBeDeleted() throws Exception {
        collect(node(LOG.upTo(20)));
        now = now.plus(Duration.ofDays(3));
        collect(node(LOG.upTo(25)).checkpoint(15, 1, CHECKPOINT).checkpoint(24, 1, CHECKPOINT));
        assertLogs(LOG.bytes(0, 25), LOG.bytes(14, 25));
        Utils.delete(folder.resolve("into/2026-10").toFile());
        assertEquals(List.of(), collect(node(LOG, 28)));
        assertLogs(LOG.bytes(14, 30));
        assertEquals(Set.of(15L), LogListing.of(copies().get(0)).checkpoints().keySet());
    }

    @Test
    void aMonthThatBeginsWithinASegmentTakesManyChunksInOneRound() throws Exception {
        collect(node(LOG.upTo(20)).checkpoint(15, 1, CHECKPOINT));
        now = now.plus(Duration.ofDays(3));
        collect(node(LOG.upTo(20)));
        // Damage ends a chunk, so this small log has more chunks than a round has attempts.
        byte[] damaged = LOG.bytes();
        List.of(22, 24, 26).forEach(end -> damaged[LOG.bytes(0, end).length - 1] ^= 1);
        assertEquals(List.of(Kind.FINDING, Kind.FINDING, Kind.FINDING), collect(node(LOG).segment(0, damaged)));
        assertEquals(Optional.of(new NewestRecord(29, Instant.ofEpochMilli(WrittenLog.START).plusSeconds(29))),
            CollectedNotes.nodeOf(copies().get(1)).orElseThrow().newest());
    }

    @Test
    void keepsTheStateOfAStaticLeaderWhoseElectionIsGone() throws Exception {
        NodeDirectory leading = node(LOG, 20).without(FIRST).checkpoint(22, 1, CHECKPOINT);
        byte[] state = leading.bytes(NodeState.QUORUM_STATE);
        collect(leading);
        collect(leading.staticQuorumState(2, 2, List.of(1, 2, 3)));
        collect(leading.staticQuorumState(3, 3, List.of(1, 2, 3)));
        assertLogs(LOG.bytes(20, 30), LOG.bytes(21, 30));
        assertArrayEquals(state, Files.readAllBytes(copies().get(1).resolve(NodeState.QUORUM_STATE)));
    }

    @Test
    void keepsEachLineOfRotatingTextLogsOnce() throws Exception {
        node(LOG).write(folder.resolve("data"));
        Path logs = Files.createDirectory(folder.resolve("logs"));
        Files.writeString(logs.resolve("kafka-request.log"), "secret\n");
        Files.writeString(logs.resolve("server.log"), "a\nb\nunfini");
        assertEquals(List.of("a\nb\n"), collectTextLogs(logs));
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(logs.resolve("server.log.1.gz")))) {
            out.write("a\nb\nunfinished\n".getBytes(StandardCharsets.UTF_8));
        }
        Files.writeString(logs.resolve("server.log"), "a\nother\n");
        assertEquals(List.of("a\nb\nunfinished\n", "a\nother\n"), collectTextLogs(logs));
        Files.delete(logs.resolve("server.log.1.gz"));
        Files.move(logs.resolve("server.log"), logs.resolve("server.log.1"));
        Files.writeString(logs.resolve("server.log"), "c\n");
        collectTextLogs(logs);
        assertEquals(List.of("a\nb\nunfinished\n", "a\nother\n", "c\n"), collectTextLogs(logs));
    }

    @Test
    void everythingIsPrivate() throws Exception {
        collect(node(LOG).checkpoint(20, 1, CHECKPOINT));
        for (Path file : collected()) {
            assertEquals("------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)).substring(3), "" + file);
        }
    }

    @Test
    void refusesASecondWriterAndAFolderInsideALogDirectory() throws Exception {
        Path data = node(LOG).write(folder.resolve("data"));
        Path link = Files.createSymbolicLink(folder.resolve("link"), data);
        assertThrows(Collector.Refused.class, () -> new Collector(link.resolve("a/b"), List.of(data), Optional.empty(),
            Optional.empty()));
        assertFalse(Files.exists(data.resolve("a")));
        try (Collector first = open(Optional.empty())) {
            assertThrows(Collector.Refused.class, () -> open(Optional.empty()));
            first.collect(now);
        }
        assertLogs(LOG.bytes());
    }

    private static NodeDirectory node(WrittenLog log, long... rolls) {
        return log.directory(rolls).identity(CLUSTER, 1, WrittenVoter.directory(1, 1))
            .staticQuorumState(1, log.lastEpoch(), List.of(1, 2, 3));
    }

    private Collector open(Optional<Path> logs) throws Exception {
        return new Collector(folder.resolve("into"), List.of(folder.resolve("data")), logs, Optional.empty());
    }

    private List<Kind> collect(NodeDirectory node) throws Exception {
        Utils.delete(folder.resolve("data").toFile());
        node.write(folder.resolve("data"));
        now = now.plusSeconds(2);
        try (Collector collector = open(Optional.empty())) {
            return collector.collect(now).stream().filter(notice -> !notice.text().startsWith("found no text log"))
                .map(Notice::kind).toList();
        }
    }

    private List<String> collectTextLogs(Path logs) throws Exception {
        try (Collector collector = open(Optional.of(logs))) {
            collector.collect(now);
        }
        List<String> texts = new ArrayList<>();
        for (Path file : collected().stream().filter(any -> any.getParent().endsWith("node1/logs")).toList()) {
            texts.add(Files.readString(file));
        }
        return texts.stream().sorted().toList();
    }

    private List<Path> collected() throws IOException {
        try (Stream<Path> files = Files.walk(folder.resolve("into"))) {
            return files.sorted().toList();
        }
    }

    private List<Path> copies() throws IOException {
        return collected().stream().filter(file -> file.endsWith("meta.properties")).map(Path::getParent).toList();
    }

    /** The segments of each copy, joined, in the order in which the copies were made. */
    private void assertLogs(byte[]... expected) throws IOException {
        List<byte[]> logs = new ArrayList<>();
        for (Path copy : copies()) {
            ByteArrayOutputStream log = new ByteArrayOutputStream();
            for (Map.Entry<Long, Path> segment : LogListing.of(copy).segments().entrySet()) {
                byte[] bytes = Files.readAllBytes(segment.getValue());
                assertEquals(segment.getKey(), ByteBuffer.wrap(bytes).getLong());
                log.write(bytes);
            }
            logs.add(log.toByteArray());
        }
        assertArrayEquals(expected, logs.toArray());
    }
}
