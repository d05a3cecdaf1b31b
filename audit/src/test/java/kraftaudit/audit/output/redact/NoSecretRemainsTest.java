package kraftaudit.audit.output.redact;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.written.Batches;
import kraftaudit.written.Captures;
import kraftaudit.written.DataValues;
import kraftaudit.written.NodeDirectory;
import kraftaudit.written.NodeFiles;
import kraftaudit.written.Slow;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.metadata.MetadataRecordSerde;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The copy has no secret, and nothing with which a guess could be tested. */
class NoSecretRemainsTest {
    private static final String WORD = "Hazel42";

    @TempDir
    private Path folder;

    @Test
    void noPlantedSecretRemains() throws IOException {
        Path original = new PlantedNode(WORD).write(folder.resolve("original"));
        Run run = Run.redact(original, folder.resolve("copy"));

        assertFalse(run.out().contains(WORD), run.out());
        Map<String, String> copy = Run.contents(folder.resolve("copy"));
        copy.forEach((name, content) -> assertFalse(content.replace("\0", "").contains(WORD), name));
        for (String log : List.of("logs/server.log", "logs/server.log.1.gz", "logs/wide.log")) {
            assertEquals(8, copy.get(log).lines().filter(line -> line.endsWith("(kafka.server.BrokerServer)")).count(), log);
        }
    }

    @Test
    void aLogLineKeepsNoPartOfAValueThatHasSeveralLinesOrIsAUrl() throws IOException {
        byte[] lines = PlantedNode.config("ssl.key.password", "first-" + WORD + "\nsecond-\u00fc" + WORD);
        byte[] url = PlantedNode.config("plugin.url", "https://user:" + WORD + "-url@example.org/");
        String json = "{\"@timestamp\":\"2027-01-04T10:05:10.900Z\",\"log.level\":\"INFO\",\"message\":\"%s\","
            + "\"log.logger\":\"kafka.server.BrokerServer\"}\n";
        String log = Stream.of("using first-" + WORD + "\\nsecond-\u00fc" + WORD, "using second-\\u00fc" + WORD,
            "user sent " + WORD + "-url").map(json::formatted).collect(Collectors.joining());
        PlantedNode.empty().segment(0, Batches.data(0, 1, 1, lines, url)).file("logs/server.log", NodeFiles.utf8(log))
            .write(folder.resolve("original"));
        Run.redact(folder.resolve("original"), folder.resolve("copy"));

        String copied = Run.contents(folder.resolve("copy")).get("logs/server.log");
        assertEquals(3, copied.lines().count());
        assertFalse(copied.contains(WORD), copied);
    }

    /** So no length, position, checksum or hash of a secret is left anywhere. */
    @Test
    void otherSecretsOfOtherLengthsGiveTheSameCopy() throws IOException {
        Run.redact(new PlantedNode(WORD).write(folder.resolve("one")), folder.resolve("first"));
        Run.redact(new PlantedNode("A-far-longer-w0rd".repeat(9)).write(folder.resolve("other")), folder.resolve("second"));

        Map<String, String> second = Run.contents(folder.resolve("second"));
        Run.contents(folder.resolve("first")).forEach((name, content) -> assertEquals(content, second.remove(name), name));
        assertEquals(Map.of(), second);
    }

    /** Kafka adds an entry after every 4 KiB, so its offset shows roughly how long the records before it were. */
    @Test
    void anIndexOfAWholeSegmentKeepsNoEntry() throws IOException {
        PlantedNode.empty().segment(0, PlantedNode.noOp(0), PlantedNode.noOp(1))
            .inLog("00000000000000000000.index", ByteBuffer.allocate(8).putInt(1).putInt(72).array())
            .write(folder.resolve("original"));
        Run.redact(folder.resolve("original"), folder.resolve("copy"));

        assertEquals(0, Files.size(folder.resolve("copy/__cluster_metadata-0/00000000000000000000.index")));
    }

    @Test
    void theMessagesOfATopicBecomeASummary() throws IOException {
        PlantedNode.empty().segment(0, PlantedNode.noOp(0))
            .file("orders-0/" + NodeFiles.segmentName(0), Batches.data(0, 1, PlantedNode.TIME, NodeFiles.utf8(WORD)))
            .write(folder.resolve("original"));
        Run.redact(folder.resolve("original"), folder.resolve("copy"));

        Map<String, String> copy = Run.contents(folder.resolve("copy"));
        assertFalse(copy.toString().contains(WORD));
        assertTrue(copy.get("kraft-audit-partitions.txt").contains("folder orders-0\nverified 0 1 1 "), copy.toString());
    }

    @Test
    void kafkaReadsEqualSecretsAsEqualAndOthersAsDifferent() throws IOException {
        byte[] first = PlantedNode.config("ssl.key.password", WORD + "-a");
        byte[] second = PlantedNode.config("ssl.key.password", WORD + "-b");
        PlantedNode.empty().segment(0, Batches.data(0, 1, 1, first, second, first)).write(folder.resolve("original/a"));
        PlantedNode.empty().segment(0, Batches.data(0, 1, 1, second, PlantedNode.config("log.retention.ms", "5")))
            .write(folder.resolve("original/b"));
        Run.redact(folder.resolve("original"), folder.resolve("copy"));

        assertEquals(List.of("redacted-1", "redacted-2", "redacted-1"), values(folder.resolve("copy/a")));
        assertEquals(List.of("redacted-2", "5"), values(folder.resolve("copy/b")));
    }

    private static List<String> values(Path directory) throws IOException {
        return readByKafka(directory.resolve(PlantedNode.SEGMENT)).stream().map(one -> ((ConfigRecord) one).value()).toList();
    }

    private static List<ApiMessage> readByKafka(Path file) throws IOException {
        List<ApiMessage> messages = new ArrayList<>();
        MemoryRecords records = MemoryRecords.readableRecords(ByteBuffer.wrap(Files.readAllBytes(file)));
        assertEquals(Files.size(file), records.validBytes());
        for (RecordBatch batch : records.batches()) {
            batch.ensureValid();
            for (Record record : batch) {
                if (!batch.isControlBatch()) {
                    messages.add(MetadataRecordSerde.INSTANCE.read(new ByteBufferAccessor(record.value()), record.valueSize())
                        .message());
                }
            }
        }
        return messages;
    }

    @Test
    @Slow
    void theCredentialsOfARealClusterAreRemovedAndListed() throws IOException {
        Path real = Captures.unpacked(Path.of("src/test/resources/credentials.tar.xz")).resolve("credentials");
        Run run = Run.redact(real.resolve("copies"), folder.resolve("copy"));

        JsonNode truth = new ObjectMapper().readTree(real.resolve("truth.json").toFile());
        List<String> secrets = new ArrayList<>(List.of(truth.get("word").asString()));
        truth.get("keys").forEach(key -> secrets.add(new String(HexFormat.of().parseHex(key.asString()),
            StandardCharsets.ISO_8859_1)));
        String original = Run.contents(real.resolve("copies")).toString();
        String copy = Run.contents(folder.resolve("copy")).toString();
        for (String secret : secrets) {
            assertTrue(original.contains(secret));
            assertFalse(copy.contains(secret));
        }
        for (String listed : List.of("user admin, SCRAM-SHA-256", "user alice, SCRAM-SHA-512", "ssl.key.password (1 value",
                "ssl.truststore.password of broker 2 (2 values", "rsm.config.storage.access of all brokers")) {
            assertTrue(run.words().contains(listed), run.out());
        }
        Path segment = Path.of("node1/data", PlantedNode.SEGMENT);
        assertEquals(readByKafka(real.resolve("copies").resolve(segment)).size(),
            readByKafka(folder.resolve("copy").resolve(segment)).size());
        assertTrue(Run.of("changes", folder.resolve("copy")).words().contains("(another value)"));
    }

    @Test
    void aPasswordThatIsAlsoANameStopsTheRun() {
        Run run = Run.of("redact", withPasswordAsTopic(WORD + "-x9"), "--output", folder.resolve("copy"));

        assertEquals(3, run.code());
        assertTrue(run.err().contains("ssl.key.password of broker 1") && !run.err().contains(WORD), run.err());
        assertTrue(run.err().contains("change that password"), run.err());
        assertEquals(List.of("original"), List.of(folder.toFile().list()));
    }

    @Test
    void onlyTheOperatorIsWarnedOfAPasswordThatIsAnOrdinaryName() throws IOException {
        Run run = Run.redact(withPasswordAsTopic("orders"), folder.resolve("copy"));

        assertTrue(run.words().contains("is also a name"), run.out());
        assertFalse(Run.contents(folder.resolve("copy")).toString().contains("is also a name"));
    }

    private Path withPasswordAsTopic(String password) {
        return PlantedNode.empty().segment(0, Batches.data(0, 1, 1, PlantedNode.config("ssl.key.password", password),
            DataValues.topic(password, new Uuid(3, 3)))).write(folder.resolve("original"));
    }

    @Test
    void aLogInJsonStaysJson() throws IOException {
        String line = "{\"time\":\"2026-09-21T14:13:20Z\",\"level\":\"INFO\",\"message\":\"a\\nuser_b=\\\"" + WORD + "\\\"\\nc\","
            + "\"secret\":\"" + WORD + "\",\"logger\":\"kafka.server.KafkaConfig\"}\n";
        new NodeDirectory().file("server.log", NodeFiles.utf8(line)).write(folder.resolve("original"));
        Run.redact(folder.resolve("original"), folder.resolve("copy"));

        JsonNode masked = new ObjectMapper().readTree(folder.resolve("copy/server.log").toFile());
        assertEquals(List.of("a\n(left out)\n(left out)", "kafka.server.KafkaConfig"),
            List.of(masked.get("message").asString(), masked.get("logger").asString()));
        assertFalse(masked.has("secret"));
    }

    @Test
    void anExportBecomesAPlainLogWithTheSameLineNumbers() throws IOException {
        String rows = "time,message\n1,\"" + PlantedNode.line("token=" + WORD).strip() + "\"\n2,\""
            + PlantedNode.line("next").strip() + "\"\n";
        new NodeDirectory().file("export.csv", NodeFiles.utf8(rows)).write(folder.resolve("original"));
        Run.redact(folder.resolve("original"), folder.resolve("copy"));

        assertEquals("\n" + PlantedNode.line("token=redacted-1") + PlantedNode.line("next"),
            Files.readString(folder.resolve("copy/export.csv")));
    }

    @Test
    void aPrivateKeyIsMaskedToItsLastLine() throws IOException {
        String log = PlantedNode.line("loaded") + "-----BEGIN PRIVATE KEY-----\n" + WORD + "=\n-----END PRIVATE KEY-----\n";
        new NodeDirectory().file("server.log", NodeFiles.utf8(log)).write(folder.resolve("original"));
        Run.redact(folder.resolve("original"), folder.resolve("copy"));

        assertEquals(PlantedNode.line("loaded") + "(left out)\n".repeat(3), Files.readString(folder.resolve("copy/server.log")));
    }

    @Test
    void onlyItsOwnerCanReadACopy() throws IOException {
        Path original = new PlantedNode(WORD).write(folder.resolve("original"));
        Path outputs = Files.createDirectory(folder.resolve("outputs"));
        Run.redact(original, outputs.resolve("copy"));
        Run.redact(original, outputs.resolve("copy.tar.gz"));

        try (Stream<Path> files = Files.walk(outputs)) {
            for (Path file : files.skip(1).toList()) {
                assertEquals("------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)).substring(3));
            }
        }
    }

    @Test
    void unknownKeysStayApartInTheState() {
        Path original = PlantedNode.empty().segment(0, Batches.data(0, 1, 1, PlantedNode.config(WORD + "a", "1"),
            PlantedNode.config(WORD + "b", "1"), PlantedNode.config(WORD + "a", null))).write(folder.resolve("original"));

        assertEquals(1, Run.of("state", "--format", "csv", original).out().lines().filter(row -> row.contains("(redacted key "))
            .count());
    }

    @Test
    void theNumberOfAnUnknownKeyDoesNotDependOnOtherCaptures() {
        for (String ending : List.of("a", "b")) {
            Path original = PlantedNode.empty().segment(0, Batches.data(0, 1, 1, PlantedNode.config(WORD + ending, "1")))
                .write(folder.resolve(ending));

            assertTrue(Run.of("state", "--format", "csv", original).out().contains("(redacted key 1)"));
        }
    }

    @Test
    void textLogsCanBeLeftOut() throws IOException {
        Run.redact(new PlantedNode(WORD).write(folder.resolve("original")), folder.resolve("copy"), "--without-text-logs");

        assertFalse(Files.exists(folder.resolve("copy/logs")));
        assertNotEquals(0, Files.size(folder.resolve("copy/data").resolve(PlantedNode.SEGMENT)));
    }
}
