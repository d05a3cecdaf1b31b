package kraftaudit.audit.views.loglines;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CancellationException;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.facts.trouble.LogWords;
import kraftaudit.reader.capture.CaptureFinder;
import kraftaudit.replay.textlog.LogLevel;
import kraftaudit.replay.textlog.LogLine;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The expected lines are those that the tests write. */
class LogLinesTest {
    private static final long START = Instant.parse("2026-12-01T02:00:00Z").toEpochMilli();
    private static final DateTimeFormatter STAMP = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss,SSS", Locale.ROOT);
    /** Enough entries for a file whose blocks are not all parsed in advance. */
    private static final int MANY = 24_000;

    @TempDir
    Path folder;

    private static String entry(int node, long time, int hoursAhead, String level, String text) {
        return "[" + STAMP.format(Instant.ofEpochMilli(time).atOffset(ZoneOffset.ofHours(hoursAhead))) + "] " + level
            + " [RaftManager id=" + node + "] " + text + " (org.apache.kafka.raft.KafkaRaftClient)\n";
    }

    /** Entry n is written at second n. Each hundredth is an error with two more lines. */
    private static String log(int node, int from, int until) {
        StringBuilder log = new StringBuilder();
        for (int n = from; n < until; n++) {
            log.append(entry(node, START + 1000L * n, 0, n % 100 == 99 ? "ERROR" : "INFO", "entry " + n));
            log.append(n % 100 == 99 ? "java.io.IOException: failure " + n + "\n\tat kafka.Log.flush(Log.scala:1)\n" : "");
        }
        return log.toString();
    }

    private Path write(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        try (OutputStream out = name.endsWith(".gz") ? new GZIPOutputStream(Files.newOutputStream(file))
            : Files.newOutputStream(file)) {
            out.write(text.getBytes(StandardCharsets.UTF_8));
        }
        return file;
    }

    private LogLines lines() throws Exception {
        CaptureInput input = CaptureLoader.load(CaptureFinder.findWithTextLogs(List.of(CaptureFinder.Given.inPlace(folder))),
            Pipe.Settings.defaults(), CaptureLoader.Progress.NONE);
        return new LogLines(input, input.textLogs(), LogWords::node);
    }

    private static List<String> texts(LogLines.Around around) {
        return Stream.concat(around.earlier().stream(), around.later().stream()).map(MaskedLine::text)
            .map(text -> text.replace("[RaftManager id=", "").replace("] entry", "")).toList();
    }

    private static LinePosition second(int n) {
        return LinePosition.at(START + 1000L * n);
    }

    @Test
    void anyKeyOfAPluginHidesItsValue() throws Exception {
        write("server.log", entry(1, START, 0, "INFO", "epoch=3")
            + "[2026-12-01 02:00:01,000] INFO Using licence=horse (com.acme.Reporter)\n");

        assertEquals(List.of("1] epoch=3", "Using licence=(hidden)"),
            texts(lines().around(second(0), LineFilter.ALL, 5, Progress.NONE)));
    }

    @Test
    void rotatedAndCompressedFilesOfSeveralNodesAreMerged() throws Exception {
        write("n1/server.log.2026-12-01-02.gz", log(1, 0, 10));
        write("n1/server.log", log(1, 10, 20));
        write("n2/server.log", log(2, 0, 20));
        LogLines lines = lines();
        assertEquals(List.of("node 1", "node 2"), lines.sources());
        assertEquals(List.of("2 8", "1 9", "2 9", "1 10", "2 10", "1 11"),
            texts(lines.around(second(10), LineFilter.ALL, 3, Progress.NONE)));
        assertEquals(List.of("1 8", "1 9", "1 10", "1 11"),
            texts(lines.around(second(10), new LineFilter(Optional.of("node 1"), LogLevel.INFO, ""), 2, Progress.NONE)));
    }

    /** A start prints the time in UTC too, which gives the zone. */
    @Test
    void theConsoleOutputDoesNotRepeatTheLinesOfServerLog() throws Exception {
        write("node1/logs/kafkaServer.out", log(1, 0, 6));
        write("node1/logs/server.log", log(1, 0, 4));
        List<String> places = lines().around(second(0), LineFilter.ALL, 10, Progress.NONE).later().stream()
            .map(line -> line.line().toString().replace("node1/logs/", "")).toList();
        assertEquals(List.of("server.log:1", "server.log:2", "server.log:3", "server.log:4", "kafkaServer.out:5",
            "kafkaServer.out:6"), places);
    }

    @Test
    void nodesInDifferentZonesAreOnOneClock() throws Exception {
        for (int node = 1; node <= 2; node++) {
            int ahead = node == 1 ? 5 : -3;
            String start = entry(node, START, ahead, "INFO", "").replaceFirst("\\[Raft.*", "Kafka startTimeMs: " + START
                + " (org.apache.kafka.common.utils.AppInfoParser)");
            write("n" + node + "/server.log", entry(node, START, ahead, "INFO", "entry 0") + start
                + entry(node, START + 1000L * node, ahead, "INFO", "entry " + node)
                + entry(node, START + 1000L * (node + 2), ahead, "INFO", "entry " + (node + 2)));
        }
        LogLines.Around around = lines().around(second(1), new LineFilter(Optional.empty(), LogLevel.INFO, "entry"), 9,
            Progress.NONE);
        assertEquals(List.of("1 0", "2 0", "1 1", "2 2", "1 3", "2 4"), texts(around));
        assertEquals(OptionalLong.of(START + 1000), around.later().get(0).time().utc());
    }

    @Test
    void aLineOfALongFileIsFoundByReadingOneBlock() throws Exception {
        Path file = write("n1/server.log", log(1, 0, MANY));
        LogLines lines = lines();
        lines.prepare(Progress.NONE);
        String name = lines.filesNamed("server.log").get(0);
        for (int n = 99; n < MANY; n += 1700) {
            long number = 1 + n + 2 * (n / 100);
            MaskedLine line = lines.at(new LogLine(name, number + 2), Progress.NONE).orElseThrow();
            assertEquals(List.of(number, "[RaftManager id=1] entry " + n), List.of(line.line().number(), line.text()));
            assertEquals(List.of("java.io.IOException: failure " + n, "\tat kafka.Log.flush(Log.scala:1)"), line.more());
        }
        double[] read = {0};
        assertEquals(List.of("1 11999", "1 12000"), texts(lines.around(second(12_000), LineFilter.ALL, 1, at -> read[0] = at)));
        assertTrue(read[0] * Files.size(file) < 3 * BlockFinder.BLOCK, "share that was read: " + read[0]);
        assertEquals(IntStream.range(0, MANY).mapToObj(n -> "1 " + n).toList(),
            texts(lines.around(second(12_000), LineFilter.ALL, MANY, Progress.NONE)), "each entry is in one block");
    }

    @Test
    void aSearchFindsTheTextOfAnExceptionAndCanBeCancelled() throws Exception {
        write("n1/server.log", log(1, 0, MANY / 4));
        LogLines lines = lines();
        LineFilter filter = new LineFilter(Optional.empty(), LogLevel.ERROR, "FAILURE 5999");
        List<Double> shares = new ArrayList<>();
        assertEquals(List.of("1 5999"), texts(lines.around(second(0), filter, 5, shares::add)));
        assertEquals(1, shares.get(shares.size() - 1));

        List<Double> untilCancelled = new ArrayList<>();
        assertThrows(CancellationException.class, () -> lines.around(second(0), filter, 5, new Progress() {
            @Override
            public void reached(double share) {
                untilCancelled.add(share);
            }

            @Override
            public boolean isCancelled() {
                return !untilCancelled.isEmpty();
            }
        }));
        assertEquals(1, untilCancelled.size());
    }

    /** Plain blocks are skipped if their bytes lack a word, while a compressed file is always parsed. */
    @Test
    void aSearchFindsTheSameInAPlainAndInACompressedFile() throws Exception {
        write("n1/server.log", log(1, 0, MANY / 8));
        write("n2/server.log.gz", log(2, 0, MANY / 8));
        LogLines lines = lines();
        for (String text : List.of("ENTRY 2999", "ioexception: Failure 1", "Log.scala:1)", "] entry 150")) {
            Function<String, List<Long>> found = node -> assertDoesNotThrow(() -> lines.around(second(0),
                new LineFilter(Optional.of(node), LogLevel.TRACE, text), 50, Progress.NONE)).later().stream()
                .map(line -> line.line().number()).toList();
            assertFalse(found.apply("node 2").isEmpty(), text);
            assertEquals(found.apply("node 2"), found.apply("node 1"), text);
        }
    }

    @Test
    void aSecretOfTheSettingsIsNeitherShownNorFound() throws Exception {
        write("n1/server.properties", "node.id=1\nprocess.roles=controller\nssl.key.password=correct horse\n");
        write("n1/server.log", log(1, 0, 3) + entry(1, START + 3000, 0, "WARN", "cannot use correct horse here"));
        LogLines lines = lines();
        assertEquals("[RaftManager id=1] cannot use (hidden) here",
            lines.around(second(3), LineFilter.ALL, 1, Progress.NONE).later().get(0).text());
        assertEquals(List.of(), texts(lines.around(second(0), new LineFilter(Optional.empty(), LogLevel.TRACE, "correct"), 5,
            Progress.NONE)));
    }

    @Test
    void theOutputOfComposeNamesItsContainers() throws Exception {
        write("compose.log", log(1, 0, 3).replaceAll("(?m)^", "kafka-1  | ") + log(2, 0, 3).replaceAll("(?m)^", "kafka-2  | "));
        assertEquals(List.of("kafka-1", "kafka-2"), lines().around(second(1), LineFilter.ALL, 2, Progress.NONE).later().stream()
            .map(MaskedLine::writer).toList());
    }

    @Test
    void aFileThatHasGoneIsAnError() throws Exception {
        Path file = write("n1/server.log", log(1, 0, 3));
        LogLines lines = lines();
        Files.delete(file);
        assertThrows(IOException.class, () -> lines.around(second(0), LineFilter.ALL, 1, Progress.NONE));
    }
}
