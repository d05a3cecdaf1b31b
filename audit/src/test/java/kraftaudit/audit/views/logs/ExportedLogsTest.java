package kraftaudit.audit.views.logs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.cli.ExitCode;
import kraftaudit.audit.cli.Ran;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tukaani.xz.XZInputStream;

/** Text logs as log systems export them and as people paste them, and files that only look like logs. */
class ExportedLogsTest {
    private static final Path LOGS = Path.of("src/test/logs");
    private static final String HALTED = "disk-full/node1/logs/server.log.xz";
    private static final int SEEDS = Integer.getInteger("seeds", 3);
    private static final String START = "[2026-03-02 10:00:00,000] INFO Registered kafka:type=kafka.Log4jController MBean "
        + "(kafka.utils.Log4jControllerRegistration$)\n";
    private static final String FAILS = "[2026-03-02 10:00:00,900] ERROR Exiting Kafka due to fatal exception (kafka.Kafka$)\n";
    private static final String OF_CONNECT = "[2026-03-02 10:00:00,000] ERROR Stopping due to error "
        + "(org.apache.kafka.connect.cli.ConnectDistributed:86)\njava.net.BindException: Address already in use\n";

    @TempDir
    private Path folder;

    private static String real(String name) throws IOException {
        try (InputStream in = new XZInputStream(Files.newInputStream(LOGS.resolve(name)))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private Ran logs(String text, String... options) throws IOException {
        Path file = Files.writeString(folder.resolve("server.log"), text);
        return Ran.run(Stream.concat(Stream.of("logs", file.toString()), Stream.of(options)).toArray(String[]::new));
    }

    /** Every row, without the number of its line. */
    private List<String> rows(String text) throws IOException {
        return logs(text, "--format", "csv").out().replaceAll(",server\\.log,[0-9]+,", ",").lines().sorted().toList();
    }

    @Slow
    @ParameterizedTest
    @EnumSource(LogSystem.class)
    void everyExportGivesTheAnswerOfThePlainFile(LogSystem system) throws IOException {
        for (String name : List.of(HALTED, "drill-3.9.1/logs/server.log.xz")) {
            String log = real(name);
            List<String> plain = rows(log);
            assertTrue(plain.size() > 5, name);
            for (int seed = 0; seed < SEEDS; seed++) {
                Random random = new Random(new SplittableRandom(seed).nextLong());
                String export = system.export(log, random);
                assertIterableEquals(plain, rows(export), name + ", seed " + seed + ": " + export.substring(0, 200));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "--log-zone=Europe/Berlin"})
    void aHaltInTheRepeatedHourComesAfterTheStart(String zone) throws IOException {
        String log = START.replace("03-02 10:00:00", "10-25 02:59:40") + """
            [2026-10-25 02:59:54,881] INFO Kafka startTimeMs: 1792889994881 (org.apache.kafka.common.utils.AppInfoParser)
            [2026-10-25 02:59:54,882] INFO [KafkaRaftServer nodeId=1] Kafka Server started (kafka.server.KafkaRaftServer)
            [2026-10-25 02:00:12,000] ERROR Shutdown broker because all log dirs in /data have failed (kafka.log.LogManager)
            """;
        String said = (zone.isEmpty() ? logs(log) : logs(log, zone)).flat();
        assertTrue(said.startsWith("Node 1 halted at 2026-10-25 01:00:12Z") && !said.contains("started since"), said);
    }

    @Test
    void aLogInAnUnknownFormIsNamedAndGetsNoAllClear() throws IOException {
        Path capture = folder.resolve("capture");
        Samples.copy(LOGS.resolve("disk-full"), capture);
        Files.delete(capture.resolve("node1/logs/server.log.xz"));
        Path log = Files.writeString(capture.resolve("node1/logs/export.xml"),
            real(HALTED).replaceAll("(?m)^\\[(.{23})] ([A-Z]+) ", "<event level='$2'>").replaceAll("(?m)^", "<line>"));
        String said = Ran.run("audit", capture.toString()).flat();
        assertTrue(said.contains("lines of node1/logs/export.xml, which were not understood"), said);
        Ran alone = Ran.run("logs", log.toString());
        assertEquals(ExitCode.INPUT, alone.code());
        assertTrue(alone.flat().startsWith("These files look like text logs, but their form was not understood"), alone.out());
    }

    private static String exported(String log, String form) {
        List<String> lines = log.lines().toList();
        return switch (form) {
            case "table.md" -> "| pod | line |\n|--|--|\n" + log.replaceAll("(?m)^.*$", "| kafka-0 | $0 |");
            case "records.yaml" -> lines.stream().map(line -> "---\ntextPayload: '" + line.replace("'", "''")
                + "'\nlabels: {pod_name: kafka-0}\n").collect(Collectors.joining());
            case "list.yml" -> lines.stream().map(line -> "- host: k1\n  text: \"" + line.replace("\\", "\\\\")
                .replace("\"", "\\\"").replace(" INFO ", " INFO\n    ") + "\"\n").collect(Collectors.joining());
            case "rfc5424.log" -> escaped(log).replaceAll("(?m)^", "<14>1 - k1 kafka 12 - - ");
            case "messages" -> escaped(log).replaceAll("(?m)^", "Dec 25 21:25:18 k1 kafka[12]: ");
            default -> log.replaceAll("(.{80})(?=.)", "$1\n");
        };
    }

    private static String escaped(String log) {
        return log.strip().replaceAll("\n(?!\\[20)", "#012").replace("\t", "#011");
    }

    @Slow
    @ParameterizedTest
    @ValueSource(strings = {"table.md", "records.yaml", "list.yml", "rfc5424.log", "messages", "folded.txt"})
    void anExportIsReadWhateverItsName(String name) throws IOException {
        Files.writeString(folder.resolve(name), exported(real(HALTED), name));
        for (String command : List.of("logs", "audit")) {
            String said = Ran.run(command, folder.toString()).flat();
            assertTrue(said.matches("Node 1 halted at \\S+ \\S+ no space left on device\\. .*")
                && !said.contains("Not exam"), said);
        }
    }

    @Slow
    @ParameterizedTest
    @ValueSource(strings = {"notes.md", "page.html", "data.py", "values.yaml", "output"})
    void severalLinesAnywhereInAFileEndTheAllClear(String name) throws IOException {
        Files.writeString(folder.resolve("server.log"), START);
        String quoted = "say(\"WARN [Broker id=1] Something (kafka.server.BrokerServer)\")\n";
        Files.writeString(folder.resolve(name), "Nothing of Kafka's.\n".repeat(20_000) + quoted.repeat(3));
        String said = Ran.run("logs", folder.toString()).flat();
        assertTrue(said.contains("lines of " + name + ", which were not understood"), said);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aHaltStaysAHaltWhenTheLogEndsEarlyInTheNextStart(int lines) throws IOException {
        List<String> log = real(HALTED).lines().toList();
        int halt = log.indexOf(log.stream().filter(line -> line.contains("Shutdown broker because")).findFirst().orElseThrow());
        String said = logs(String.join("\n", log.subList(0, halt + 1 + lines))).flat();
        assertTrue(said.startsWith("Node 1 halted") && said.contains("began to start") && !said.contains("kept running"), said);
    }

    @Test
    void aRefusedNumberOfThreadsIsExplainedOnce() throws IOException {
        String paste = "[2026-03-02 10:00:00,000] ERROR Cluster default configs could not be applied: [num.io.threads] "
            + "(kafka.server.DynamicBrokerConfig)\norg.apache.kafka.common.config.ConfigException: Invalid value Dynamic thread "
            + "count update validation failed for num.io.threads=8, value should not be greater than double the current value 2 "
            + "for configuration Invalid dynamic configuration\n";
        assertTrue(logs(paste).flat().contains("num.io.threads=8 was refused"));
        assertEquals(1, Ran.run("explain", paste).flat().split("Next:").length - 1);
    }

    @Test
    void theLogOfAnotherClusterIsNamed() throws IOException {
        Samples.copy(Captures.folder("migration-5-finalised"), folder.resolve("capture"));
        Files.writeString(folder.resolve("other.log"), real(HALTED).replace("kRaftAuditSampleClust0", "anotherClusterAltogeth"));
        String said = Ran.run("audit", folder.toString()).flat();
        assertTrue(said.contains("other.log (the audit could not tell which node wrote the lines)"), said);
    }

    @Test
    void documentationAndOtherProgramsAreNoNodes() throws IOException {
        Files.writeString(folder.resolve("security.html"), "<pre>\n" + FAILS + "</pre>");
        Files.writeString(Files.createDirectory(folder.resolve("site-docs")).resolve("ops.md"), START.repeat(3) + FAILS);
        Files.writeString(folder.resolve("start.sh"), ("# " + START).repeat(3));
        Files.writeString(folder.resolve("connect.log"), OF_CONNECT.repeat(3));
        Ran alone = logs(START);
        assertEquals(alone.out(), Ran.run("logs", folder.toString()).out());
        String compose = START.replaceAll("(?m)^", "kafka-1  | ") + OF_CONNECT.replaceAll("(?m)^", "connect  | ");
        assertFalse(logs(compose).flat().contains("already in use"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"java.nio.file.NoSuchFileException: config/sever.properties | config/sever.properties",
        "org.apache.zookeeper.KeeperException$NodeExistsException: KeeperErrorCode = NodeExists | runs with ZooKeeper",
        "org.apache.zookeeper.KeeperException$NoAuthException: KeeperErrorCode = NoAuth | KeeperErrorCode=NoAuth",
        "org.apache.kafka.common.KafkaException: Socket server failed to bind to a:93: Permission denied. | below 1024"})
    void theCauseOfAFailedStartIsNamed(String exception, String words) throws IOException {
        String said = logs(START + "[2026-03-02 10:00:00,300] INFO [SharedServer id=1] Starting SharedServer (kafka.server.S)\n"
            + FAILS + exception + "\n[2026-03-02 10:00:01,000] INFO Stopped. (org.apache.kafka.coordinator.group.G)\n").flat();
        assertTrue(said.contains(words) && !said.contains("forge"), said);
    }

    @ParameterizedTest
    @CsvSource({"5000, false", "86400000, true"})
    void onlyATimestampThatIsFarAheadBlocksRetention(long ahead, boolean blocks) throws IOException {
        String said = logs(START + "[2026-03-02 10:00:01,000] WARN [UnifiedLog partition=a-0, dir=/d] LogSegment(baseOffset=0, "
            + "size=70, lastModifiedTime=1772445601000, largestRecordTimestamp=" + (1_772_445_601_000L + ahead) + ") contains "
            + "future timestamp(s), making it ineligible to be deleted (LogFutureTimestampLogger)\n").flat();
        assertEquals(blocks, said.contains("blocks retention"), said);
    }

    @Test
    void aPasswordInTheLoggedSettingsIsNotShown() throws IOException {
        String log = real(HALTED).replaceAll("\tzookeeper.connect = .*", "\tzookeeper.connect = admin:CANARY@zk:2181");
        String said = logs(log, "--format", "json").out();
        assertTrue(said.contains("zookeeper.connect") && !said.contains("CANARY"), said);
    }

    @Slow
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
        "Error while executing topic command : Topic 'orders' does not exist as expected | is not in the metadata",
        "org.apache.kafka.common.errors.SecurityDisabledException: No Authorizer is configured. | has no authorizer",
        "[2026-12-26 18:58:56,741] INFO [UnifiedLog partition=a-0, dir=/d] Truncating to offset 40 (kafka.log.L) | is routine",
        "Error: environment variable \"KAFKA_PROCESS_ROLES\" is not set | a variable that the image requires",
        "port is deprecated. Please use KAFKA_ADVERTISED_LISTENERS instead. | a Service named kafka",
        "ERROR Cluster default configs could not be applied: [num.io.threads] | refuses a dynamic setting",
        "controller.quorum.voters must contain a parseable set of controllers. | where the controllers are"})
    void explainAndLogsAgreeOnAPaste(String paste, String words) {
        assertTrue(Ran.run("explain", paste).flat().contains(words));
        Ran logs = withInput(paste, "logs");
        assertTrue(logs.flat().contains(words), logs.out() + logs.err());
        assertEquals(Ran.run("explain", paste).out(), withInput(paste, "explain").out());
    }

    @Test
    void aPasteWithoutTimesIsOnlyExplained() {
        String paste = """
            ERROR Error while appending records to a-0 in dir /d (kafka.server.LogDirFailureChannel)
            java.io.IOException: No space left on device
            \tat kafka.log.LocalLog.append(LocalLog.scala:1)
            \tat kafka.log.UnifiedLog.append(UnifiedLog.scala:1)
            """;
        assertEquals(Ran.run("explain", paste).out(), withInput(paste, "logs").out());
    }

    private static Ran withInput(String text, String command) {
        InputStream before = System.in;
        System.setIn(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
        try {
            return Ran.run(command, "-");
        } finally {
            System.setIn(before);
        }
    }
}
