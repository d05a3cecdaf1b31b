package kraftaudit.audit.collect;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.cli.CliAccess;
import kraftaudit.audit.cli.Main;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.reader.capture.CaptureFinder;
import kraftaudit.reader.collect.Collector;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import kraftaudit.written.WrittenLog;
import kraftaudit.written.WrittenVoter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** What the commands make of a folder of {@code collect --into}. */
class CollectIntoTest {
    private static final String CLUSTER = "kRaftAuditSampleClust0";
    private static final WrittenLog START = WrittenLog.of("static 1 2 3; lead 1 + kraft 1 + voters 1 2 3; mv 21; noop 10");

    @TempDir
    private Path folder;

    @Slow
    @Test
    void everyCommandReadsARealCapture() throws Exception {
        String sample = Samples.folder("dynamic-4.1").toString();
        assertEquals(0, Ran.run("collect", "--into", into(), sample).code());
        for (List<String> question : CliAccess.questions().stream().filter(words -> words.contains("json")).toList()) {
            assertEquals(ask(question, sample).code(), ask(question, into()).code(), question::toString);
        }
        assertEquals(check(sample).findValues("committedVoters"), check(into()).findValues("committedVoters"));
    }

    @Test
    void aLostChangeIsShownByItsOwnRecord() throws Exception {
        collect(1, START.then("voters 1 2"), 1);
        collectAll(START.then("lead 2; noop 10"), 2);
        JsonNode answer = check(into());
        assertEquals("FAIL", answer.get("verdict").asString());
        assertTrue(answer.findValuesAsString("outcome").contains("LOST"), answer::toPrettyString);
    }

    @Test
    void aHistoryStaysWholeAfterEachNodeHasTruncatedItsLog() throws Exception {
        WrittenLog log = START;
        for (int leader = 1; leader <= 3; leader++) {
            collect(leader, log.then("noop 3"), leader);
            int next = leader % 3 + 1;
            log = log.then("lead " + next + "; noop 10");
            collectAll(log, next);
        }
        JsonNode answer = check(into());
        assertEquals("PASS", answer.get("verdict").asString(), answer::toPrettyString);
        assertEquals(100, answer.at("/clusters/0/coveredPercent").asDouble());
    }

    @Test
    void twoMachinesWithOneIdAreNotTakenForOneNodeAtTwoTimes() throws Exception {
        // Both write after the later collector has begun.
        for (int machine = 1; machine <= 2; machine++) {
            START.node(CLUSTER, 1, 1).identity(CLUSTER, 1, WrittenVoter.directory(1, machine)).write(data(machine));
            try (Collector collector = new Collector(Path.of(into(), "" + machine), List.of(data(machine)), Optional.empty(),
                Optional.empty())) {
                collector.collect(Instant.ofEpochMilli(WrittenLog.START).plusSeconds(machine));
            }
        }
        assertTrue(Ran.run("audit", "--format", "csv", into()).csv().stream()
            .anyMatch(row -> row.get("rule_id").equals("R04") && row.get("outcome").equals("broken")));
    }

    @Test
    void aFolderThatGrowsWhileItIsReadIsIntact() throws Exception {
        collectAll(START, 1);
        CaptureLoader.Progress growing = new CaptureLoader.Progress() {
            @Override
            public void total(long bytes) {
                collectAll(START.then("lead 2; noop 5"), 2);
            }

            @Override
            public void read(long bytes) {
            }
        };
        CaptureInput capture = CaptureLoader.load(CaptureFinder.find(List.of(Path.of(into()))), Pipe.Settings.defaults(),
            growing);
        assertFalse(capture.files().changed().isEmpty());
        assertEquals(List.of(),
            Rules.check(capture).findings().stream().filter(found -> found.rule().id().startsWith("F")).toList());
    }

    @Slow
    @Test
    void aFullDiskLeavesWholeBatchesAndTheNextRunContinues() throws Exception {
        collectAll(START, 1);
        WrittenLog longer = START.then("noop 200");
        longer.node(CLUSTER, 1, 1).write(data(1));
        Process limited = new ProcessBuilder("sh", "-c", "ulimit -f 8; exec \"$@\"", "sh",
            Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData",
            "-cp", System.getProperty("java.class.path"), Main.class.getName(), "collect", "--into", into(), data(1).toString())
            .start();
        assertEquals(1, limited.errorReader().lines().filter(line -> line.startsWith("kraft-audit: "))
            .filter(line -> !line.contains("found no text log")).count());
        assertEquals(3, limited.waitFor());
        assertArrayEquals(START.bytes(), firstSegment());
        collect(1, longer, 1);
        assertArrayEquals(longer.bytes(), firstSegment());
    }

    @Slow
    @Test
    void aCollectorThatIsStoppedTakesTheLastLines(@TempDir Path logs) throws Exception {
        START.node(CLUSTER, 1, 1).write(data(1));
        Path log = Files.writeString(logs.resolve("server.log"), "[2026-12-01 10:00:00,000] INFO first\n");
        Path evidence = Path.of(into() + "-followed");
        Process collector = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"), Main.class.getName(), "collect", "--follow",
            "--into", evidence.toString(), "--logs", logs.toString(), data(1).toString()).start();
        try {
            assertTrue(collector.errorReader().lines().anyMatch(line -> line.contains("collecting into")));
            Files.writeString(log, "[2026-12-01 10:00:01,000] INFO last\n", StandardOpenOption.APPEND);
        } finally {
            collector.destroy();
        }
        collector.waitFor();
        try (Stream<Path> files = Files.walk(evidence)) {
            Path copy = files.filter(file -> file.getFileName().toString().startsWith("server.log")).findFirst().orElseThrow();
            assertEquals(Files.readString(log), Files.readString(copy));
        }
    }

    @Test
    void aMistakeGetsOneError() {
        collect(1, START, 1);
        Map.of(Ran.run("collect", "--follow", data(1).toString()), 2, Ran.run("collect", "--into", into()), 2,
            Ran.run("collect", "--into", data(1).resolve("evidence").toString(), data(1).toString()), 2,
            Ran.run("collect", "--into", into(), data(2).toString()), 3).forEach((ran, code) -> {
                assertEquals(code, ran.code(), ran.err());
                assertEquals(1, ran.err().lines().count(), ran.err());
            });
    }

    private byte[] firstSegment() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of(into()))) {
            return Files.readAllBytes(files.filter(file -> file.toString().endsWith(".log")).sorted().findFirst().orElseThrow());
        }
    }

    private static Ran ask(List<String> question, String path) {
        return Ran.run(Stream.concat(question.stream(), Stream.of(path)).toArray(String[]::new));
    }

    private static JsonNode check(String path) throws Exception {
        return Ran.run("check", "--format", "json", path).json();
    }

    private String into() {
        return folder.resolve("evidence").toString();
    }

    private Path data(int node) {
        return folder.resolve("data" + node);
    }

    private void collectAll(WrittenLog log, int leader) {
        List.of(1, 2, 3).forEach(node -> collect(node, log, leader));
    }

    private void collect(int node, WrittenLog log, int leader) {
        log.node(CLUSTER, node, leader).write(data(node));
        Ran ran = Ran.run("collect", "--into", into(), data(node).toString());
        assertEquals(0, ran.code(), ran.err());
    }
}
