package kraftaudit.audit.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.WrittenCapture;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.reader.record.ReleasedJars;
import kraftaudit.reader.record.Schemas;
import kraftaudit.written.DataValues;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import kraftaudit.written.WrittenJars;
import kraftaudit.written.WrittenLog;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Kafka's own jars decide the cluster id check, and define the records of a later release. */
@Slow
class KafkaJarsTest {
    private static final String START = "lead 1 + kraft 1 + voters 1; begin + mv 33 + end; controller 1; ";
    private static final String SAMPLE = Samples.folder("mv-4.5-without-cluster-id").toString();
    private static final String SECRET = "w7Qk2-Zx9pLm";
    /** A new type, and a new version of TopicRecord with a tagged field. Each has the secret as text. */
    private static final String LATER_RECORDS = "hex 011e00 0d" + hex(SECRET) + " 03 00; "
        + "hex 010201 07" + hex("orders") + " 0102030405060708090a0b0c0d0e0f10 01 00 0d 0d" + hex(SECRET);

    @TempDir
    Path folder;

    private static String hex(String text) {
        return HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8));
    }

    private String written(String statements) {
        WrittenLog.of(START + statements + "; noop 3").node(WrittenCapture.ID, 1, 1).checkpoint(0, 0, WrittenCapture.zero(1))
            .write(folder.resolve("capture/node1"));
        return folder.resolve("capture").toString();
    }

    private static WrittenJars later() throws IOException {
        return new WrittenJars().level(35, "4.5-IV1").level(36, "4.6-IV0");
    }

    private static WrittenJars withLaterRecords() throws IOException {
        return later().record("MirrorRecord", 30, "{'name': 'Source', 'type': 'string', 'versions': '0+'}, "
                + "{'name': 'State', 'type': 'int8', 'versions': '0+'}")
            .version("TopicRecord", 1, "{'name': 'Owner', 'type': 'string', 'versions': '1+', 'taggedVersions': '1+', 'tag': 0}");
    }

    private String libs(WrittenJars jars, String version) throws IOException {
        return jars.write(folder.resolve("libs-" + version), version).toString();
    }

    private String released() throws IOException {
        return WrittenJars.released(folder.resolve("libs")).toString();
    }

    /** The result of the control, its details and its evidence. */
    private static String control(String... arguments) throws Exception {
        return Ran.run(Stream.concat(Stream.of("check", "--format", "csv"), Stream.of(arguments)).toArray(String[]::new)).csv()
            .stream().filter(row -> row.get("control").equals("cluster-id-recorded"))
            .map(row -> row.get("result") + " " + row.get("details") + " " + row.get("evidence")).findFirst().orElseThrow();
    }

    private static void assertHas(String text, String... parts) {
        Stream.of(parts).forEach(part -> assertTrue(text.contains(part), part + " is not in: " + text));
    }

    // ---- the check ----

    @Test
    void withoutJarsTheStepAsksForThem() {
        for (String command : List.of("check", "audit", "voters")) {
            String said = Ran.run(command, SAMPLE).flat();
            assertHas(said, "kafka-metadata-*.jar and kafka-server-common-*.jar");
            assertFalse(said.contains("--profile kip"), said);
        }
    }

    @Test
    void aReleaseWithoutTheRecordIsNotApplicable() throws Exception {
        String libs = released();
        assertHas(control(SAMPLE, libs), "NOT_APPLICABLE", "Kafka 4.4.0, whose jars define no", "libs/kafka-metadata-4.4.0.jar");
        Ran ran = Ran.run("check", SAMPLE, libs + "/kafka-metadata-4.4.0.jar", libs + "/kafka-server-common-4.4.0.jar");
        assertEquals(0, ran.code(), ran.out());
        assertFalse(ran.flat().contains("operator"), ran.out());
        assertHas(control(SAMPLE, libs, "--profile", "kip-1262"), "FAIL");
    }

    @ParameterizedTest
    @CsvSource({"31, 35, 4.5-IV1", "40, 36, 4.6-IV0"})
    void otherNumbersNeedNoOption(int key, int level, String name) throws Exception {
        String libs = libs(later().clusterId(key, level), "4.6.0");
        assertHas(control(written("mv " + (level - 1)), libs), "NOT_APPLICABLE");
        assertHas(control(written("mv " + level + " + cid " + key + " " + WrittenCapture.ID), libs), "PASS", "4.6.0.jar");
        assertHas(Ran.run("dump", folder.resolve("capture").toString(), libs).flat(), "CLUSTER_ID_RECORD v0 {\"clusterId\":\"k");
        String lacking = written("mv " + level);
        assertHas(control(lacking, libs), "FAIL", "(" + name + ") requires a cluster id record according to the jars of Kafka");
        assertHas(control(lacking, libs, "--profile", "none"), "FAIL");
        assertEquals(1, Ran.run("audit", "--fail-on", "violation", lacking, libs).code());
    }

    @Test
    void whatAPatchedKafkaWrotePassesByJarsWithItsNumbers() throws Exception {
        String libs = libs(later().clusterId(30, 34), "4.6.0");
        assertHas(control(Samples.folder("cluster-id-at-upgrade").toString(), libs), "PASS", "kafka-metadata-4.6.0.jar");
    }

    @Test
    void jarsThatCannotHaveWrittenTheLogDecideNothing() throws Exception {
        String libs = released();
        assertHas(control(written("mv 35"), libs), "INCOMPLETE", "they do not know metadata.version 35");
        assertHas(control(written("mv 34; hex 011e00 0274 03 00"), libs), "INCOMPLETE", "records of key 30");
        assertHas(control(written("mv 34; hex 010c01 00; mv 34"), libs), "INCOMPLETE");
        assertHas(control(written("mv 34; " + WrittenCapture.record(DataValues.registerController(1, new Uuid(5, 5), 36))), libs),
            "INCOMPLETE", "older than a controller");
        String confluent = written("feature confluent.metadata.version 120");
        assertEquals(control(confluent), control(confluent, libs));
        // A patched Kafka wrote the record under a key that 4.4.0 uses for another one.
        String patched = Samples.folder("cluster-id-other-numbers").toString();
        assertEquals(Ran.run("voters", patched).lines().get(1), Ran.run("voters", patched, libs).lines().get(1));
    }

    /** The sample's controller supports no level above 34. */
    @Test
    void aNewerReleaseDoesNotFailAnUnstableLevelOfAnOlderOne() throws Exception {
        assertHas(control(SAMPLE, libs(later().clusterId(31, 34).stable(35), "4.5.0")), "INCOMPLETE", "are newer than the");
        assertHas(control(SAMPLE, libs(later().clusterId(31, 35).stable(35), "4.5.1")), "NOT_APPLICABLE");
        assertHas(control(SAMPLE, libs(new WrittenJars().clusterId(31, 34), "4.4.0-patched")), "FAIL");
    }

    @Test
    void unclearJarsOfANewerReleaseChangeNoAnswer() throws Exception {
        String sample = Samples.folder("dynamic-4.1").toString();
        assertHas(control(sample, libs(later().clusterIdRecord(31).stable(35), "4.5.0")), "NOT_APPLICABLE");
    }

    /** A controller does not always register again after an upgrade (KAFKA-20247). */
    @Test
    void aLevelInTheLogCountsForMoreThanAnOldRegistration() throws Exception {
        assertHas(control(written("mv 36"), libs(later().clusterId(31, 36).stable(36), "4.6.0")), "FAIL");
    }

    @Test
    void theIdOfAnotherClusterGivesNoLevel() throws Exception {
        WrittenJars jars = later().clusterIdRecord(31).method("isMirrorClusterIdSupported", 35);
        assertHas(control(written("mv 35"), libs(jars, "4.6.0")), "INCOMPLETE");
        assertHas(control(written("mv 35"), libs(jars.clusterId(31, 36), "4.6.1")), "NOT_APPLICABLE");
    }

    @Test
    void theJarsNameTheLevels() throws Exception {
        String capture = written("mv 36");
        String libs = libs(later(), "4.6.0");
        assertHas(Ran.run("audit", "--details", capture, libs).flat(), "36 (4.6-IV0) from high watermark 8");
        assertHas(Ran.run("timeline", "--format", "csv", capture, libs).out(), "36 (4.6-IV0)");
        assertHas(Ran.run("changes", capture, libs).flat(), "36 (4.6-IV0)");
        assertHas(Ran.run("audit", "--details", written("mv 36; mv 35"), libs).flat(), "36 (4.6-IV0) or above");
    }

    @Test
    void aRecordWithoutItsLevelDecidesNothing() throws Exception {
        assertHas(control(written("noop"), libs(later().clusterIdRecord(31), "4.6.0")), "INCOMPLETE", "do not show which level");
    }

    @Test
    void nodesHaveDifferentJarsDuringAnUpgrade() throws Exception {
        String old = released();
        String next = libs(later().clusterId(31, 35), "4.6.0");
        assertHas(control(written("noop"), old, next), "NOT_APPLICABLE");
        assertHas(control(written("mv 35"), old, next), "FAIL");
        assertHas(control(written("mv 34"), old, libs(later().clusterId(31, 34), "4.5.0")), "INCOMPLETE", "differ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"cut", "empty", "huge", "unpacks to too much", "of another program", "not JSON", "endless",
        "no class", "alone"})
    void aJarThatCannotBeUsedGetsOneFindingAndChangesNoAnswer(String fault) throws Exception {
        Path libs = Path.of(libs(new WrittenJars(), "4.5.0"));
        Path jar = libs.resolve("kafka-metadata-4.5.0.jar");
        switch (fault) {
            case "cut" -> Files.write(jar, Arrays.copyOf(Files.readAllBytes(jar), 5000));
            case "empty" -> Files.write(jar, new byte[0]);
            case "huge" -> {
                try (RandomAccessFile file = new RandomAccessFile(jar.toFile(), "rw")) {
                    file.setLength(1 << 27);
                }
            }
            case "unpacks to too much" -> WrittenJars.zip(jar, Map.of("common/metadata/A.json", new byte[1 << 23]));
            case "of another program" -> WrittenJars.zip(jar, Map.of("Main.class", new byte[1]));
            case "not JSON" -> new WrittenJars().definition("TopicRecord", "{").write(libs, "4.5.0");
            case "endless" -> new WrittenJars().record("A", 40, "{'name': 'B', 'type': 'C', 'versions': '0+'}], 'commonStructs': "
                + "[{'name': 'C', 'fields': [{'name': 'D', 'type': 'C', 'versions': '0+'}]}").write(libs, "4.5.0");
            case "no class" -> WrittenJars.zip(libs.resolve("kafka-server-common-4.5.0.jar"),
                Map.of("org/apache/kafka/server/common/MetadataVersion.class", new byte[100]));
            default -> Files.delete(jar);
        }
        assertEquals(control(SAMPLE), control(SAMPLE, libs.toString()).replace("mv-4.5-without-cluster-id/", ""));
        Ran audit = Ran.run("audit", "--details", SAMPLE, libs.toString());
        assertEquals(0, audit.code(), audit.out());
        assertHas(audit.flat(), "Findings: 1 note F01 a jar was not used: ");
        assertHas(audit.err(), "Not used: libs-4.5.0/kafka-");
    }

    // ---- records ----

    @Test
    void theRecordsOfALaterReleaseAreDecodedWithoutTheirText() throws Exception {
        String capture = written(LATER_RECORDS);
        String libs = libs(withLaterRecords(), "4.5.0");
        Map<String, List<String>> expected = Map.of(
            "dump", List.of("MIRROR_RECORD v0 {\"source\":\"(redacted)\",\"state\":3}", "TOPIC_RECORD v1", "orders"),
            "changes", List.of("MIRROR_RECORD: not examined (source (redacted); state 3)", "topic orders created",
                "TOPIC_RECORD: new fields not examined (owner (redacted))"),
            "state", List.of("orders", "Not examined: MIRROR_RECORD (1 record) and TOPIC_RECORD (1 record)"),
            "audit", List.of("Not examined 2 records", "not applicable"));
        expected.forEach((command, parts) -> {
            Ran ran = Ran.run(command, capture, libs);
            assertEquals(0, ran.code(), ran.out());
            assertHas(ran.flat(), parts.toArray(String[]::new));
            assertFalse(ran.out().contains(SECRET), ran.out());
        });
        assertHas(Ran.run("dump", "--show-secrets", capture, libs).out(), SECRET);
    }

    @Test
    void aKnownKeyCanBeAnotherRecord() throws Exception {
        String libs = libs(later().definition("UnregisterControllerRecord", "{\"type\": \"data\", \"name\": \"A\", "
            + "\"validVersions\": \"0\"}")
            .record("PauseRecord", 29, "{'name': 'Seconds', 'type': 'int32', 'versions': '0+'}"), "9");
        String capture = written("hex 011d00 00000001 00");
        assertHas(Ran.run("changes", capture, libs).flat(), "PAUSE_RECORD: not examined (seconds 1)");
        assertHas(Ran.run("state", capture, libs).flat(), "Controllers");
    }

    @ParameterizedTest
    @ValueSource(strings = {"reconfiguration", "snapshots", "mv-upgrade", "mv-4.5-without-cluster-id"})
    void withTheTablesOfKafkaFourTheJarsGiveTheSameAnswers(String sample) throws Exception {
        Schemas old = ReleasedJars.schemasUpTo("4.0.0");
        assertEquals(3, old.highestVersion(0).orElseThrow());
        String libs = released();
        Loader cutBack = (capture, settings, progress, hashes) -> CaptureLoader.load(capture,
            new Pipe.Settings(settings.profile(), old, settings.options(), 1), progress, hashes);
        for (String command : List.of("voters", "check", "state")) {
            String[] arguments = {command, "--format", "csv", Samples.folder(sample).toString(), libs};
            assertEquals(Ran.run(arguments).out(), Ran.runWith(cutBack, arguments).out());
        }
    }

    // ---- the ways in which the jars arrive ----

    @Test
    void aRedactedCopyKeepsTheDefinitions() throws Exception {
        String capture = written(LATER_RECORDS + "; mv 36 + cid 31 " + WrittenCapture.ID);
        withLaterRecords().clusterId(31, 36).write(Path.of(capture, "libs"), "4.6.0");
        Path copy = folder.resolve("copy");
        Ran redact = Ran.run("redact", "--output", copy.toString(), capture);
        assertEquals(0, redact.code(), redact.out() + redact.err());
        assertHas(control(copy.toString()), "PASS", "libs/kafka-metadata-4.6.0.jar");
        String dump = Ran.run("dump", "--show-secrets", copy.toString()).out();
        assertHas(dump, "MIRROR_RECORD v0", "TOPIC_RECORD v1", "orders");
        assertFalse(dump.contains(SECRET), dump);
    }

    @ParameterizedTest
    @EnabledOnOs(OS.LINUX)
    @CsvSource({"4.6.0, FAIL", "8.1.0-ce, FAIL", "4.4.1, INCOMPLETE"})
    void theScriptAndTheCollectorTakeTheJarsOfAnUnknownRelease(String version, String result) throws Exception {
        String node = written("mv 35") + "/node1";
        later().clusterId(31, 35).write(folder.resolve("capture/libs"), version);
        assertHas(control(byScript(node)), result);
        Path evidence = folder.resolve("evidence");
        Ran collector = Ran.run("collect", "--into", evidence.toString(), node);
        assertEquals(0, collector.code(), collector.out() + collector.err());
        assertHas(control(evidence.toString()), result);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void theScriptLeavesAJarThatIsTooLargeToBeRead() throws Exception {
        String node = written("mv 35") + "/node1";
        Path libs = later().write(folder.resolve("capture/libs"), "4.6.0");
        try (RandomAccessFile file = new RandomAccessFile(libs.resolve("kafka-metadata-4.6.0.jar").toFile(), "rw")) {
            file.setLength((64 << 20) + 1);
        }
        assertTrue(Files.size(Path.of(byScript(node))) < 1 << 20);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void theClassPathOfTheRunningNodeComesFirst() throws Exception {
        String node = written("mv 35") + "/node1";
        later().write(folder.resolve("capture/libs"), "4.5.0");
        later().clusterId(31, 35).write(folder.resolve("running"), "4.6.0");
        String tests = Path.of(Holder.class.getProtectionDomain().getCodeSource().getLocation().toURI()).toString();
        Process kafka = new ProcessBuilder(ProcessHandle.current().info().command().orElseThrow(), "-cp",
            tests + ":running/kafka-metadata-4.6.0.jar", Holder.class.getName(), node).directory(folder.toFile()).start();
        try {
            assertEquals(1, kafka.getInputStream().read());
            assertHas(control(byScript(node)), "FAIL", "4.6.0");
            Ran.run("collect", "--into", folder.resolve("evidence").toString(), node);
            assertHas(control(folder.resolve("evidence").toString()), "FAIL", "4.6.0");
        } finally {
            kafka.destroy();
        }
    }

    /** Locks a log directory, as Kafka does. */
    static final class Holder {
        private Holder() {
        }

        static void main(String[] arguments) throws IOException {
            try (FileChannel file = FileChannel.open(Path.of(arguments[0], ".lock"), StandardOpenOption.CREATE,
                StandardOpenOption.WRITE)) {
                file.lock();
                System.out.write(1);
                System.out.flush();
                System.in.read();
            }
        }
    }

    private String byScript(String node) throws Exception {
        Path script = Files.writeString(folder.resolve("collect.sh"), Ran.run("collect").out());
        Path archive = folder.resolve("node1.tar");
        assertEquals(0, new ProcessBuilder("sh", script.toString(), node).redirectOutput(archive.toFile())
            .redirectError(ProcessBuilder.Redirect.DISCARD).start().waitFor());
        return archive.toString();
    }
}
