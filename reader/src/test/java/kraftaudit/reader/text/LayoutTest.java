package kraftaudit.reader.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.apache.logging.log4j.core.LogEvent;
import org.apache.logging.log4j.core.config.DefaultConfiguration;
import org.apache.logging.log4j.core.impl.Log4jLogEvent;
import org.apache.logging.log4j.core.layout.PatternLayout;
import org.apache.logging.log4j.layout.template.json.JsonTemplateLayout;
import org.apache.logging.log4j.message.SimpleMessage;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.StringNode;

/** Log4j writes the entries of a real controller in other layouts, and they are read back with the same parts. */
@Slow
class LayoutTest {
    private static final List<String> THREADS = List.of("main", "kafka-2-raft-io-thread", "kafka-2-raft-io-thread",
        "quorum-controller-2-event-handler", "kafka-2-metadata-loader-event-handler", "SIGTERM handler",
        "data-plane-kafka-network-thread-2-ListenerName(CONTROLLER)-PLAINTEXT-0");
    private static final List<String> TIMES = List.of("%d{DEFAULT}{UTC}", "%d{ISO8601}{UTC}", "%d{ISO8601_BASIC}{UTC}",
        "%d{COMPACT}{UTC}", "%d{DATE}{UTC}", "%d{UNIX_MILLIS}", "%d{ISO8601_OFFSET_DATE_TIME_HHCMM}{Asia/Kolkata}",
        "%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX}{UTC}", "%d{yyyy/MM/dd HH:mm:ss.SSS}{UTC}", "%d{dd.MM.yyyy HH:mm:ss,SSS}{UTC}",
        "%d{dd/MMM/yyyy:HH:mm:ss.SSS Z}{America/Denver}");
    private static final List<String> LEVELS = List.of("%p", "%-5p", "%5p", "%level{lowerCase=true}");
    private static final List<String> LOGGERS = List.of("%c", "%c{1}", "%c{1.}", "%-40c", "%c:%L", "%c{1}:%L", "%c.%M", "%c %M");
    private static final List<String> OTHERS = List.of("%t", "%t", "%-30t", "%F:%L", "%pid", "kafka-0");
    private static final List<String> FRAMES = List.of("%s", "%s", "%s", "[%s]", "[%s]", "(%s)");
    private static final List<String> SEPARATORS = List.of(" ", " ", " ", " | ", "|", " - ", "\t");
    private static final List<Entry> ENTRIES = new ArrayList<>();

    @BeforeAll
    static void readRealLog() throws IOException {
        Path archive = Samples.all().resolveSibling("audit/src/test/logs/production/confluent-operator-layout.tar.xz");
        try (InputStream in = Files.newInputStream(Captures.unpacked(archive).resolve("kafkas-own/node2/pod.log"))) {
            EntryReader.read(in, ENTRIES::add);
        }
        ENTRIES.removeIf(entry -> !entry.more().isEmpty() || entry.origin() != Entry.Origin.LOGGER);
        Entry last = ENTRIES.get(ENTRIES.size() - 1);
        ENTRIES.add(new Entry(last.writer(), last.origin(), 0, last.stamp(), Level.ERROR, "kafka.Kafka$",
            "Exiting Kafka due to fatal exception", List.of(),
            List.of(new Thrown("java.io.IOException", "Broken pipe", List.of())), ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {
        // Strimzi for Kafka 3 and 4, Confluent for Kubernetes, and the defaults of log4j 2, log4j 1 and Spring Boot
        "%d{ISO8601}{UTC} %p %m (%c) [%t]%n", "%d{yyyy-MM-dd HH:mm:ss.SSS}{UTC} %-5p [%t] %c{1}:%L - %m%n",
        "[%p] %d{DEFAULT}{UTC} [%t] %c %M - %m%n", "%d{DEFAULT}{UTC} [%t] %-5level %logger{36} - %msg%n",
        "%d{DEFAULT}{UTC} %-4r [%t] %-5p %c %x - %m%n", "%d{DEFAULT}{UTC} %5p %pid --- [%15.15t] %-40c{1.} : %m%n",
        "[%d{DEFAULT}{UTC}] %p [%t] %m (%c)%n", "[%d{DEFAULT}{UTC}] %p %m [%t] (%c)%n",
        "%highlight{%-5p} %d{DEFAULT}{UTC} %style{%c}{cyan}: %m%n",
        "time=%d{ISO8601}{UTC} level=%p thread=\"%t\" msg=\"%m\" logger=%c%n",
        "kafka-2  | [%p] %d{DEFAULT}{UTC} [%t] %c %M - %m%n%ex{0}",
        "%d{yyyy-MM-dd'T'HH:mm:ss.SSS'000000Z'}{UTC} stdout F [%p] %d{DEFAULT}{UTC} [%t] %c %M - %m%n%ex{0}",
        "{\"severity\":\"%p\",\"timestamp\":\"%d{ISO8601}{UTC}Z\",\"textPayload\":\"%enc{%m%n%ex}{JSON}\","
            + "\"sourceLocation\":{\"file\":\"%F\",\"line\":\"%L\",\"function\":\"%c\"},\"thread\":\"%t\"}%n%ex{0}",
        "{\"t\":%d{UNIX_MILLIS},\"thread\":\"%t\",\"l\":\"%p\",\"n\":\"%c\",\"m\":\"%enc{%m}{JSON}\","
            + "\"x\":\"%enc{%ex}{JSON}\"}%n%ex{0}"})
    void usualPatternsKeepEveryPart(String pattern) {
        assertReadBack(pattern, text(pattern), !pattern.endsWith("%ex{0}") || pattern.startsWith("{"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"EcsLayout", "GcpLayout", "GelfLayout", "JsonLayout", "LogstashJsonEventLayoutV1"})
    void theJsonTemplatesOfLog4jKeepEveryPart(String template) {
        JsonTemplateLayout layout = JsonTemplateLayout.newBuilder().setConfiguration(new DefaultConfiguration())
            .setEventTemplateUri("classpath:" + template + ".json").build();

        assertReadBack(template, layout::toSerializable, true);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {"@timestamp":"2026-12-01T02:13:07.120Z","host":{"name":"kafka-2"},"message":LINE} | false
        {"level":"info","@timestamp":"2026-12-01T02:13:07.120Z","message":LINE}            | false
        {"_index":"logs","_source":{"line":LINE}}                                          | true
        """)
    void aLayoutIsAlsoLearntInsideTheJsonOfAShipper(String record, boolean isNewestFirst) {
        Function<LogEvent, String> layout = text("%-5p|%d{yyyy/MM/dd HH:mm:ss.SSS}{UTC}|%t|%c|%m%n");
        Random random = new Random(1);
        List<String> records = ENTRIES.stream().map(entry -> layout.apply(event(entry, random)))
            .map(line -> record.replace("LINE", StringNode.valueOf(line).toString())).collect(Collectors.toList());
        if (isNewestFirst) {
            Collections.reverse(records);
        }
        List<Entry> read = new ArrayList<>();
        EntryReader.Tally tally =
            EntryReader.read(new ByteArrayInputStream(String.join("\n", records).getBytes(StandardCharsets.UTF_8)), read::add);

        assertEquals(ENTRIES.stream().map(entry -> parts(entry, true)).toList(),
            read.stream().map(entry -> parts(entry, true)).toList());
        assertEquals(0, tally.notUnderstood());
    }

    static LongStream seeds() {
        return LongStream.range(0, Integer.getInteger("histories", 150));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void generatedPatternsKeepEveryPart(long seed) {
        Random random = new Random(seed * 1_000_003);
        List<String> fields = new ArrayList<>(List.of(one(TIMES, random), one(LEVELS, random), one(LOGGERS, random)));
        String other = one(OTHERS, random);
        if (random.nextInt(4) > 0) {
            fields.add(other);
        }
        Collections.shuffle(fields, random);
        int message = random.nextInt(3) > 0 ? fields.size() : 2 + random.nextInt(fields.size() - 1);
        // After the message, a bare name or number cannot be told from the message's last word.
        if (fields.indexOf(other) == message && !other.contains("t") && !other.contains("F")) {
            message++;
        }
        fields.replaceAll(field -> one(FRAMES, random).formatted(field));
        fields.add(message, "%m");
        String pattern = String.join(one(SEPARATORS, random), fields) + "%n";

        assertReadBack(pattern, text(pattern), true);
    }

    @Test
    void linesWithoutALevelAreCountedAsUnread() {
        EntryReader.Tally tally = read(text("%d %c - %m%n"), new ArrayList<>());

        long ofRaft = ENTRIES.stream().filter(entry -> entry.message().startsWith("[RaftManager ")).count();
        assertTrue(ofRaft > 0 && tally.unreadOfQuorum() >= ofRaft, tally.toString());
    }

    @Test
    void theWordsOfASingleMessageAreNotTakenForALayout() {
        String message = "[QuorumController id=1] Performing controller activation.";
        List<Entry> read = new ArrayList<>();

        EntryReader.read(new ByteArrayInputStream(("WARN 2026-12-01 02:13:07,120 " + message).getBytes(StandardCharsets.UTF_8)),
            read::add);

        assertEquals(List.of(message), read.stream().map(Entry::message).toList());
    }

    private static String one(List<String> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static Function<LogEvent, String> text(String pattern) {
        return PatternLayout.newBuilder().setPattern(pattern).setDisableAnsi(false).build()::toSerializable;
    }

    private static void assertReadBack(String name, Function<LogEvent, String> layout, boolean hasTraces) {
        List<Entry> read = new ArrayList<>();
        EntryReader.Tally tally = read(layout, read);

        for (int i = 0; i < Math.min(ENTRIES.size(), read.size()); i++) {
            assertEquals(parts(ENTRIES.get(i), hasTraces), parts(read.get(i), hasTraces), name);
        }
        assertEquals(ENTRIES.size(), read.size(), name);
        assertEquals(0, tally.notUnderstood(), name);
        assertEquals(1, read.stream().map(Entry::writer).distinct().count(), name);
    }

    private static List<Object> parts(Entry entry, boolean hasTraces) {
        Stamp stamp = entry.stamp();
        return List.of(stamp.hasOffset() ? stamp.utc() : stamp.written(), entry.level(), entry.simpleLogger(),
            entry.message().strip(), hasTraces && !entry.thrown().isEmpty());
    }

    private static EntryReader.Tally read(Function<LogEvent, String> layout, List<Entry> into) {
        Random random = new Random(1);
        String log = ENTRIES.stream().map(entry -> layout.apply(event(entry, random))).collect(Collectors.joining());
        return EntryReader.read(new ByteArrayInputStream(log.getBytes(StandardCharsets.UTF_8)), into::add);
    }

    private static LogEvent event(Entry entry, Random random) {
        boolean isScala = entry.logger().startsWith("kafka.");
        return Log4jLogEvent.newBuilder().setTimeMillis(entry.stamp().written()).setLoggerName(entry.logger())
            .setLevel(org.apache.logging.log4j.Level.valueOf(entry.level().name())).setThreadName(one(THREADS, random))
            .setMessage(new SimpleMessage(entry.message())).setIncludeLocation(true)
            .setSource(new StackTraceElement(entry.logger(), isScala ? "info" : one(List.of("poll", "lambda$run$0"), random),
                isScala ? "Logging.scala" : entry.simpleLogger() + ".java", 1 + random.nextInt(3000)))
            .setThrown(entry.thrown().isEmpty() ? null : new IOException("Broken pipe")).build();
    }
}
