package kraftaudit.audit.views.logs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import kraftaudit.KraftAudit;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.cli.ExitCode;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.cli.Schema;
import kraftaudit.reader.capture.Decompressed;
import kraftaudit.replay.textlog.NodeLog;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.apache.commons.compress.compressors.CompressorStreamFactory;
import org.apache.commons.csv.CSVRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code logs} on what real Kafka wrote. The truth is what was done to the processes: see {@code samples/harness/text-logs}. */
class LogsCommandTest {
    private static final Path LOGS = Samples.all().resolveSibling("audit/src/test/logs");
    private static final Map<String, ZoneOffset> ZONES = Map.of("3.6.2", ZoneOffset.of("+05:30"), "3.9.1",
        ZoneOffset.of("+01:00"), "4.4.0", ZoneOffset.of("-03:30"));

    @TempDir
    private Path folder;

    private static String text(Path file) throws IOException {
        try (InputStream in = Decompressed.of(Files.newInputStream(file))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static Path serverLog(String release) {
        return LOGS.resolve("drill-" + release + "/logs/server.log.xz");
    }

    private static List<CSVRecord> rows(Path path, String... options) throws Exception {
        Ran ran = Ran.run(Stream.concat(Stream.of("logs", "--format", "csv", path.toString()), Stream.of(options))
            .toArray(String[]::new));
        assertEquals(0, ran.code(), ran.err());
        return ran.csv();
    }

    private static List<String> columns(List<CSVRecord> rows, String... names) {
        return rows.stream().map(row -> String.join(" ", Stream.of(names).map(row::get).toList()).strip()).toList();
    }

    private static List<String> events(Path path) throws Exception {
        return columns(rows(path), "cluster_id", "node", "timestamp", "last_timestamp", "count", "kind", "summary", "zone");
    }

    @Slow
    @ParameterizedTest
    @CsvSource({"3.6.2, logs", "3.9.1, logs", "4.4.0, logs", "3.6.2, strimzi.log.xz", "3.9.1, strimzi.log.xz",
        "4.4.0, strimzi.log.xz", "4.4.0, ecs.json.xz", "4.4.0, log4j.json.xz"})
    void everyStartStopAndKillIsToldInEveryLayout(String release, String file) throws Exception {
        Path drill = LOGS.resolve("drill-" + release);
        List<String> truth = Files.readAllLines(drill.resolve("truth.txt"));
        List<CSVRecord> starts = rows(drill.resolve(file), "--kind", "PROCESS_START");
        assertEquals(truth.size(), starts.size());
        for (int i = 0; i < truth.size(); i++) {
            // A process logs its first line after its own launch and before the next one. One layout has whole seconds.
            Instant logged = Instant.parse(starts.get(i).get("timestamp"));
            Instant launched = Instant.parse(truth.get(i).split(" ")[0]);
            Instant next = i + 1 < truth.size() ? Instant.parse(truth.get(i + 1).split(" ")[0]) : launched.plusSeconds(10);
            assertTrue(logged.isAfter(launched.minusSeconds(1)) && logged.isBefore(next), truth.get(i) + " and " + logged);
        }
        List<String> fates = new ArrayList<>(truth.stream().map(line -> line.split(" ", 2)[1]).toList());
        assertEquals("RUNNING", fates.remove(fates.size() - 1));
        // The process that found its port taken ended before the one that held it.
        fates.add(2, fates.remove(3));
        assertEquals(fates, columns(rows(drill.resolve(file), "--kind", "PROCESS_END"), "ending", "cause").stream()
            .map(fate -> fate.replace(" SIGNAL", "")).toList());
        assertEquals(release, starts.get(0).get("release"));
        assertEquals(Set.of("TextLogDrillCluster00g 1"), Set.copyOf(columns(starts, "cluster_id", "node")));
    }

    @Slow
    @ParameterizedTest
    @ValueSource(strings = {"3.6.2", "3.9.1", "4.4.0"})
    void everyWrapperGivesTheEventsOfThePlainFile(String release) throws Exception {
        List<String> plain = events(serverLog(release));
        assertTrue(plain.size() > 20 && plain.get(0).endsWith("UTC" + ZONES.get(release)), plain.get(0));
        String log = text(serverLog(release));
        for (Wrapper wrapper : Wrapper.values()) {
            Path file = Files.write(folder.resolve(wrapper.name()), wrapper.wrap(log, ZONES.get(release)));
            assertEquals(plain, events(file), wrapper.name());
        }
    }

    @Test
    void rotatedCompressedAndRepeatedFilesAreOneLog() throws Exception {
        String log = text(serverLog("3.9.1"));
        List<String> formats = List.of("gz", "bzip2", "xz", "zstd", "lz4-framed");
        int from = 0;
        for (int part = 0; part < formats.size(); part++) {
            int to = part == formats.size() - 1 ? log.length() : log.indexOf("\n[2", log.length() / formats.size() * (part
                + 1)) + 1;
            // The library's own lz4 compressor takes seconds for more than a few kilobytes.
            to = part == formats.size() - 2 ? log.lastIndexOf("\n[2", log.length() - 2000) + 1 : to;
            try (OutputStream out = new CompressorStreamFactory().createCompressorOutputStream(formats.get(part),
                Files.newOutputStream(folder.resolve("server.log." + (9 - part))))) {
                out.write(log.substring(from, to).getBytes(StandardCharsets.UTF_8));
            }
            from = to;
        }
        assertEquals(events(serverLog("3.9.1")), events(folder));
        Files.writeString(folder.resolve("kafkaServer.out"), log);
        assertEquals(events(serverLog("3.9.1")), events(folder));
    }

    @Test
    void archivesAndStandardInput() throws Exception {
        byte[] log = text(serverLog("3.6.2")).getBytes(StandardCharsets.UTF_8);
        Path archive = folder.resolve("report.zip");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(archive))) {
            zip.putNextEntry(new ZipEntry("reports/pods/my-kafka-1.log.0"));
            zip.write(log);
        }
        assertEquals(events(serverLog("3.6.2")), events(archive));
        assertEquals(events(serverLog("3.6.2")), events(folder));
        InputStream original = System.in;
        try {
            System.setIn(new ByteArrayInputStream(log));
            assertEquals(events(serverLog("3.6.2")), events(Path.of("-")));
        } finally {
            System.setIn(original);
        }
    }

    @Test
    void threeNodesInTwoZonesAreOnOneClock() throws Exception {
        Path capture = LOGS.resolve("power-loss-after");
        List<CSVRecord> lives = rows(capture, "--kind", "PROCESS_START,PROCESS_END");
        List<String[]> truth = Files.readAllLines(capture.resolve("truth.txt")).stream().skip(1).map(line -> line.split(" ", 3))
            .sorted((one, other) -> one[1].compareTo(other[1])).toList();
        assertEquals(truth.stream().map(step -> step[1] + (step[2].equals("start") ? "" : " VANISHED")).toList(),
            columns(lives, "node", "ending").stream().map(row -> "node" + row).toList());
        for (int i = 0; i < truth.size(); i++) {
            long late = Duration.between(Instant.parse(truth.get(i)[0]), Instant.parse(lives.get(i).get("timestamp")))
                .toSeconds();
            assertTrue(truth.get(i)[2].equals("start") ? late >= 0 && late < 30 : late <= 0 && late > -30, lives.get(i)
                .toString());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "disk-full | Node 1 halted at 2026-12-25 21:25:42Z: no space left on device. 2 later starts failed | 1",
        "new-broker-other-id | after this error: the controllers have another cluster id | 1",
        "authorizer-no-super-user | super.users | 1",
        "offsets-rf-3 | there are fewer brokers than its replication factor | 1",
        "out-of-memory | OutOfMemoryError: Java heap space, in Processor. Node 1 logged this 3 times from 2026-12-25 21:08:04Z "
            + "to 21:08:14Z. The process kept running | 0"})
    void theCauseLeads(String capture, String cause, int code) {
        Ran ran = Ran.run("logs", "--fail-on", "irregular", LOGS.resolve(capture).toString());
        assertTrue(ran.out().split("\n\n")[0].replaceAll("\\s+", " ").contains(cause), ran.out());
        assertEquals(code, ran.code());
    }

    @Slow
    @ParameterizedTest
    @ValueSource(strings = {"out-of-memory/node1/logs/kafka-request.log.xz", "drill-4.4.0/logs/server.log.xz"})
    void plantedSecretsAreNotShown(String file) throws IOException {
        assertTrue(text(LOGS.resolve(file)).contains("CANARY"));
        String capture = LOGS.resolve(file.split("/")[0]).toString();
        for (String options : List.of("logs --details", "logs --format csv", "logs --format json", "audit --details",
            "audit", "audit --format json", "incidents --details")) {
            Ran ran = Ran.run(Stream.concat(Stream.of(options.split(" ")), Stream.of(capture)).toArray(String[]::new));
            assertFalse((ran.out() + ran.err()).matches("(?is).*(CANARY|salted).*"), options);
        }
    }

    @Slow
    @Test
    void filtersAndMoments() throws Exception {
        Path capture = LOGS.resolve("out-of-memory");
        assertEquals(List.of("denied DELETE on Topic:LITERAL:orders to User:bob from 127.0.0.1"),
            columns(rows(capture, "--principal", "bob", "--topic", "ord*"), "summary"));
        assertTrue(columns(rows(capture, "--principal", "alice"), "summary").contains("CREATE_TOPICS request by User:alice"));
        assertEquals(List.of("2026-12-25T21:07:06.649Z"),
            columns(rows(capture, "--since", "21:06", "--kind", "process_start"), "timestamp"));
        assertEquals(1, rows(capture, "--until", "-3m", "--kind", "PROCESS_START").size());
        assertEquals(List.of(), rows(capture, "--node", "2"));
        assertEquals(2, Ran.run("logs", "--since", "1609", capture.toString()).code());
        assertEquals(2, Ran.run("logs", "--kind", "DISK_FUL", capture.toString()).code());
    }

    @Test
    void anUnknownZoneIsSaidAndCanBeGiven() throws Exception {
        Path log = LOGS.resolve("new-broker-other-id/node2/logs");
        assertTrue(Ran.run("logs", log.toString()).flat().contains("time zone unknown"));
        assertTrue(columns(rows(log), "timestamp", "zone").get(0).matches("2026-12-25T21:06:33\\.[0-9]{3}"));
        assertTrue(columns(rows(log, "--log-zone", "2=Asia/Tokyo"), "timestamp", "zone").get(0)
            .matches("2026-12-25T12:06:33\\.[0-9]{3}Z UTC\\+09:00"));
        assertEquals("UTC+05:30", rows(serverLog("3.6.2"), "--log-zone", "Asia/Tokyo").get(0).get("zone"),
            "the log knows better");
    }

    @Test
    void aRegistrationShowsTheZoneOfALogWithoutAStartTime() throws Exception {
        Files.writeString(folder.resolve("server.log"), text(serverLog("4.4.0")).replace("startTimeMs", "removed"));
        assertEquals("", rows(folder).get(0).get("zone"));
        assertEquals("UTC-03:30", rows(folder, LOGS.resolve("drill-4.4.0/data").toString()).get(0).get("zone"));
    }

    @Test
    void theFormatsAreThoseDocumented() throws Exception {
        for (String capture : List.of("disk-full", "new-broker-other-id", "out-of-memory")) {
            assertEquals(Set.of(), Schema.of(Ran.run("schema", "logs").out())
                .validate(Ran.run("logs", "--format", "json", LOGS.resolve(capture).toString()).json()));
        }
    }

    @Test
    void aCaptureWithoutTextLogsIsNoGoodNews() {
        Ran ran = Ran.run("logs", Samples.folder("lost-voter-change").toString());
        assertEquals(ExitCode.INPUT, ran.code());
        assertTrue(ran.err().contains("no text log"), ran.err());
    }

    @Test
    void theLibraryGivesTypedValues() throws Exception {
        NodeLog node = KraftAudit.readTextLogs(List.of(LOGS.resolve("power-loss-after")), Pipe.Settings.defaults()).nodes()
            .get(1);
        assertEquals("4.4.0", node.release().orElseThrow());
        assertEquals(List.of("/var/lib/kafka/node2/data"), node.settings().orElseThrow().directories());
        NodeLog.Truncation first = node.truncations().get(0);
        assertEquals("clicks-0 794 852", first.partition() + " " + first.offset() + " " + first.highWatermark());
    }
}
