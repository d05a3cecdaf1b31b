package kraftaudit.audit.collect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import kraftaudit.audit.Auditing;
import kraftaudit.audit.cli.CliAccess;
import kraftaudit.audit.cli.Main;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.verdict.compliance.Retimed;
import kraftaudit.reader.collect.Collector;
import kraftaudit.written.Checkpoints;
import kraftaudit.written.Slow;
import kraftaudit.written.WrittenLog;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** {@code collect --status} and {@code --max-age} notice a collector that does not collect. */
class CollectStatusTest {
    private static final String CLUSTER = "kRaftAuditSampleClust0";
    private static final WrittenLog LOG = WrittenLog.of("static 1 2 3; lead 1 + kraft 1 + voters 1 2 3; mv 21; noop 26");

    @TempDir
    private Path folder;
    private final Instant now = Instant.now();

    @Test
    void eachSituationHasItsOwnAnswer() throws Exception {
        follow(1, now);
        assertState("STUCK", 1);
        write(1, 10);
        follow(1, now.minus(Duration.ofMinutes(10)));
        assertState("STALE", 1);
        assertEquals(0, Ran.run("collect", "--status", "--max-age", "1h", evidence()).code());
        follow(1, now);
        assertState("KAFKA_SILENT", 0);
        write(1, 30);
        follow(1, now);
        assertEquals(29, assertState("OK", 0).get("newestOffset").asLong());
        Ran.run("collect", "--into", evidence() + "/host1", "--logs", folder + "/absent", data(1).toString());
        assertState("PARTIAL", 1);
        Ran.run("collect", "--into", evidence() + "/host1", "--keep-free", "9999T", data(1).toString());
        assertTrue(assertState("STUCK", 1).at("/problem/text").asString().contains("free space"));
        follow(1, now);
        assertTrue(assertState("OK", 0).at("/lastProblem/text").asString().contains("free space"));
    }

    @Test
    void theSealedFolderOfARetiredControllerIsNotTakenForABrokenCollector() throws Exception {
        write(1, 10);
        follow(1, now.minus(Duration.ofMinutes(10)));
        assertTrue(Ran.run("collect", "--status", evidence()).flat().contains("Check that the collector runs"));
        assertEquals(0, Ran.run("collect", "--into", evidence() + "/host1", "--seal").code());
        assertState("STALE", 1);
        assertTrue(Ran.run("collect", "--status", evidence()).flat().contains("Its last month is sealed"));
    }

    @Test
    void anOldGapIsShownAndDoesNotFail() throws Exception {
        write(1, 10);
        follow(1, now);
        Utils.delete(data(1).toFile());
        LOG.node(CLUSTER, 1, 1).without(Auditing.SEGMENT).segment(20, LOG.bytes(20, 30)).write(data(1));
        follow(1, now);
        JsonNode gap = assertState("KAFKA_SILENT", 0).at("/gaps/0");
        assertEquals(List.of(10, 19), List.of(gap.get("firstOffset").asInt(), gap.get("lastOffset").asInt()));
    }

    @Test
    void aDeletedMonthIsShown() throws Exception {
        write(1, 30);
        follow(1, now);
        assertEquals(0, assertState("OK", 0).get("deletedCopies").size());
        Utils.delete(Path.of(evidence(), "host1", YearMonth.from(now.atZone(ZoneOffset.UTC)).toString()).toFile());
        follow(1, now.plusSeconds(2));
        assertEquals(1, assertState("OK", 0).get("deletedCopies").size());
        assertTrue(Ran.run("collect", "--status", evidence()).out().contains("deleted"));
    }

    @Test
    void damageInKafkasLogIsShown() throws Exception {
        write(1, 10);
        follow(1, now);
        Path segment = data(1).resolve(Auditing.SEGMENT);
        long length = Files.size(segment);
        write(1, 30);
        byte[] bytes = Files.readAllBytes(segment);
        bytes[(int) length + 65] ^= 1;
        Files.write(segment, bytes);
        follow(1, now);
        assertEquals(length, assertState("OK", 0).at("/damage/0/position").asLong());
        assertTrue(Ran.run("collect", "--status", evidence()).out().contains("damage"));
    }

    /** Kafka 3.7 adds the directory id at its first start. */
    @Test
    void aKeyThatKafkaAddsBeginsNoNewCopy() throws Exception {
        write(1, 30);
        Path meta = data(1).resolve("meta.properties");
        String upgraded = Files.readString(meta);
        Files.writeString(meta, upgraded.replaceAll("directory.id=.*\n", ""));
        follow(1, now);
        Files.writeString(meta, upgraded);
        follow(1, now.plusSeconds(2));
        try (Stream<Path> files = Files.walk(Path.of(evidence()))) {
            List<Path> collected = files.filter(file -> file.endsWith("meta.properties")).toList();
            assertEquals(1, collected.size());
            assertEquals(upgraded, Files.readString(collected.get(0)));
        }
    }

    @Test
    void aFolderWithoutACollectorFailsBesideOneThatWorks() throws Exception {
        write(1, 30);
        follow(1, now);
        Files.createDirectory(Path.of(evidence(), "a\"b"));
        Ran ran = Ran.run("collect", "--status", "--format", "prometheus", evidence());
        assertEquals(1, ran.code());
        assertTrue(ran.out().contains("_up{folder=\"" + evidence() + "/a\\\"b\",node_id=\"\"} 0\n"), ran.out());
    }

    @Slow
    @Test
    void anotherAccountKeepsTheRecordsAndNamesWhatItCannotRead() throws Exception {
        LOG.node(CLUSTER, 1, 1).checkpoint(20, 1, Checkpoints.fixed(1, 0, 0)).write(data(1));
        Path checkpoint = data(1).resolve("__cluster_metadata-0").resolve(Checkpoints.name(20, 1));
        collectWithoutAccessTo(checkpoint);
        JsonNode node = assertState("PARTIAL", 1);
        assertEquals(29, node.get("newestOffset").asLong());
        assertTrue(node.at("/problem/text").asString().startsWith(checkpoint + ": permission denied for the account "));
        collectWithoutAccessTo(data(1));
        assertTrue(assertState("STUCK", 1).at("/problem/text").asString().startsWith(data(1) + ": permission denied"));
    }

    @Test
    void maxAgeNamesEachOldVoterAndNeedsAMajority() throws Exception {
        for (int node = 1; node <= 3; node++) {
            write(node, node == 1 ? 30 : 20);
            follow(node, now);
        }
        Ran audit = Ran.run("audit", "--max-age", "2h", "--fail-on", "never", evidence());
        assertEquals(1, audit.code());
        assertTrue(audit.err().contains("controller 2") && audit.err().contains("controller 3"), audit.err());
        write(2, 30);
        follow(2, now);
        audit = Ran.run("audit", "--max-age", "2h", "--fail-on", "never", evidence());
        assertEquals(0, audit.code());
        assertTrue(audit.err().contains("controller 3"), audit.err());
        Ran check = Ran.run("check", "--max-age", "2h", "--format", "csv", evidence());
        assertEquals(0, check.code(), check.out());
        assertTrue(check.out().contains("but the log of controller 3 ends"), check.out());
    }

    /** Root can read any file, unless it gives up that right. */
    private void collectWithoutAccessTo(Path path) throws Exception {
        Files.setPosixFilePermissions(path, Set.of());
        List<String> command = new ArrayList<>(Files.isReadable(path)
            ? List.of("setpriv", "--bounding-set=-dac_override,-dac_read_search") : List.of());
        command.addAll(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1",
            "-cp", System.getProperty("java.class.path"), Main.class.getName(), "collect", "--into", evidence() + "/host1",
            data(1).getParent().toString()));
        assertEquals(3, new ProcessBuilder(command).start().waitFor());
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwx------"));
    }

    private JsonNode assertState(String state, int code) throws Exception {
        Ran text = Ran.run("collect", "--status", evidence());
        assertTrue(text.out().contains("\n" + state + " "), text.out());
        assertEquals(code, text.code());
        assertTrue(Ran.run("collect", "--status", "--format", "prometheus", evidence()).out().contains(state + "\"} 1\n"));
        Ran json = Ran.run("collect", "--status", "--format", "json", evidence());
        CliAccess.assertFitsSchema("collect", json.out());
        assertEquals(List.of(state), json.json().findValuesAsString("state"));
        return json.json().at("/nodes/0");
    }

    /** The log has a record every hour, and reaches the present at offset 29. */
    private void write(int node, int end) {
        Retimed.of(LOG.upTo(end).node(CLUSTER, node, 1),
            offset -> now.minus(Duration.ofHours(29 - offset)).toEpochMilli() - WrittenLog.START - 1000 * offset)
            .write(data(node));
    }

    private void follow(int node, Instant time) throws Exception {
        try (Collector collector = new Collector(Path.of(evidence(), "host" + node), List.of(data(node)), Optional.empty(),
            Optional.empty())) {
            collector.follow(time);
        }
    }

    private Path data(int node) {
        return folder.resolve("kafka" + node).resolve("data");
    }

    private String evidence() {
        return folder.resolve("evidence").toString();
    }
}
