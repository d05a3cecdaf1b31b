package kraftaudit.audit.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import kraftaudit.written.NodeDirectory;
import kraftaudit.written.Samples;
import kraftaudit.written.WrittenLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

final class RecoverCommandTest {
    private static final String SAMPLE = Samples.folder("reconfiguration").toString();
    private static final String SURVIVOR = Samples.folder("reconfiguration").resolve("node1").toString();

    @TempDir
    private Path folder;

    private List<String> entries() throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.map(entry -> entry.getFileName().toString()).sorted().toList();
        }
    }

    @Test
    void writesALogDirectoryForEachVoterAndThePlan() throws Exception {
        Path output = folder.resolve("recovered");
        Ran ran = Ran.run("recover", "--voters", "1,2", "--output", output.toString(), SAMPLE);
        assertEquals(0, ran.code(), ran.err());
        assertTrue(ran.flat().contains("No metadata that was committed before the copies were taken is lost."), ran.out());
        try (Stream<Path> written = Files.list(output)) {
            assertEquals(List.of("PLAN.md", "fix.jar", "fix.sh", "manifest.json", "node1", "node2", "topic-names"),
                written.map(p -> p.getFileName().toString())
                .sorted().toList());
        }
        assertEquals(List.of("recovered"), entries());
    }

    /** In the sample, controller 3 was removed from the voters 1, 2 and 3. It is still registered. */
    @Test
    void aRemovedControllerIsNotMadeAVoterAgain() {
        String plan = Ran.run("recover", "--voters", "1", "--plan", SAMPLE).flat();
        assertTrue(plan.contains("On node 2: Make each of them a voter again"), plan);
    }

    @Test
    void anEmptyFolderWillDo() throws Exception {
        Ran ran = Ran.run("recover", "--voters", "1", "--output", folder.toString(), SAMPLE);
        assertEquals(0, ran.code(), ran.err());
        assertEquals(List.of("PLAN.md", "fix.jar", "fix.sh", "manifest.json", "node1", "topic-names"), entries());
    }

    @Test
    void stopsWhereChangesMayBeLost() throws Exception {
        String output = folder.resolve("recovered").toString();
        Ran refused = Ran.run("recover", "--voters", "1", "--output", output, SURVIVOR);
        assertEquals(1, refused.code());
        assertTrue(refused.flat().contains("There is no intact copy of controllers 2 and 3"), refused.out());
        assertTrue(refused.flat().contains("Nothing was written."), refused.out());
        assertEquals(List.of(), entries());
        assertEquals(0, Ran.run("recover", "--voters", "1", "--output", output, "--accept-loss", SURVIVOR).code());
        assertEquals(List.of("recovered"), entries());
    }

    /** Broker 13's copy as it was some minutes earlier. */
    @Test
    void whatWouldBeLostIsListedByName() {
        for (String node : List.of("node1", "node2", "node3")) {
            NodeDirectory.read(Samples.folder("night-of-trouble").resolve(node)).write(folder.resolve("capture").resolve(node));
        }
        NodeDirectory broker = NodeDirectory.read(Samples.folder("night-of-trouble").resolve("node13"));
        String segment = "__cluster_metadata-0/00000000000000000000.log";
        broker.file(segment, Arrays.copyOf(broker.bytes(segment), 23_000)).write(folder.resolve("capture/node13"));
        Ran ran = Ran.run("recover", "--voters", "1", "--from", "node13", "--output", folder.resolve("out").toString(),
            folder.resolve("capture").toString());
        assertEquals(1, ran.code(), ran.err());
        for (String lost : List.of("399 2026-12-17T09:12:01.792Z yes topic legacy deleted",
            "ACL removed from topic payments: User:mallory ALLOW READ", "user bob: SCRAM-SHA-512 credential removed",
            "quota of user alice: request_percentage removed", "broker 12: num.io.threads removed")) {
            assertTrue(ran.flat().contains(lost), lost + "\n" + ran.out());
        }
        String plan = Ran.run("recover", "--voters", "1", "--from", "node13", "--plan", folder.resolve("capture").toString())
            .flat();
        assertTrue(plan.contains("renames the folders of lost topics to `*-stray`"), plan);
        assertTrue(plan.contains("cannot keep a replica that is behind from leading"), plan);
        assertTrue(plan.contains("2 and 3: Make each of them a voter again"), plan);
    }

    /** Only one of them holds the metadata log. Its directory id is that of the voter. */
    @Test
    void aNodeWithSeveralLogDirectories() {
        NodeDirectory node = NodeDirectory.read(Path.of(SURVIVOR));
        node.write(folder.resolve("capture/disk2"));
        WrittenLog.of("").node("kRaftAuditSampleClust0", 1, 1).write(folder.resolve("capture/disk1"));
        String plan = Ran.run("recover", "--voters", "1", "--format", "json", folder.resolve("capture").toString()).flat();
        assertTrue(plan.contains("must_be_disk pXTJOvkHSvGBJiqsG5prEQ"), plan);
    }

    /** Kafka ends a broker that is asked to forget what it has applied; one that knows nothing lost goes on. */
    @Test
    void thePlanSaysWhetherBrokersEndByThemselves() {
        String warning = "Brokers that have seen the lost changes stop by themselves";
        assertTrue(Ran.run("recover", "--voters", "1", "--plan", SURVIVOR).flat().contains(warning));
        assertFalse(Ran.run("recover", "--voters", "1", "--plan", SAMPLE).flat().contains(warning));
        assertFalse(Ran.run("recover", "--voters", "1=other:9093", "--plan", SURVIVOR).flat().contains(warning));
    }

    @Test
    void theSamePlanIsPrintedAndWritten() throws Exception {
        Path output = folder.resolve("recovered");
        Ran ran = Ran.run("recover", "--voters", "1", "--plan", "--output", output.toString(), SAMPLE);
        assertEquals(Files.readString(output.resolve("PLAN.md")), ran.out());
        assertEquals(ran.out(), Ran.run("recover", "--voters", "1", "--plan", SAMPLE).out());
    }

    /** The JSON has the same commands, for people who recover with a tool of their own. */
    @Test
    void theJsonHasEveryCommandOfThePlan() throws Exception {
        String plan = Ran.run("recover", "--voters", "1", "--plan", SAMPLE).out();
        JsonNode guide = Ran.run("recover", "--voters", "1", "--format", "json", SAMPLE).json().get("guide");
        List<String> lines = new ArrayList<>();
        guide.findParents("kind").stream().filter(part -> !part.get("kind").asString().equals("WORDS"))
            .flatMap(part -> part.get("text").asString().lines()).forEach(lines::add);
        assertTrue(lines.size() > 15);
        assertEquals(plan.lines().filter(line -> line.matches(" {7,}\\S.*| +Run: .*| {4}(sh|export) .*"))
            .map(line -> line.strip().replaceFirst("Run: `(.*)`", "$1")).toList(), lines);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "--voters 1                            | --output DIR says where to write; --plan only shows what to do",
        "--voters x --plan                     | --voters: expected a node id such as 1, or 1=host1:9093, got 'x'",
        "--voters 1,1 --plan                   | --voters: voter 1 is listed twice",
        "--voters 1=host --plan                | --voters: expected host:port or NAME://host:port, got 'host'",
        "--voters 1=host:0 --plan              | --voters: expected a port from 1 to 65535, got 0",
        "--voters 1=host:99999 --plan          | --voters: expected a port from 1 to 65535, got 99999",
        "--voters 99999999999 --plan           | --voters: expected a node id such as 1, or 1=host1:9093, got '99999999999'",
        "--voters 7 --plan                     | --voters: no copy has the address of controller 7; write it as 7=host:port",
        "--voters 1 --plan --from node9        | --from: no copy is named node9; there are node1, node11, node2, node3",
        "--voters 1 --plan --margin -1         | --margin: expected a number from 0 to 10000000, got -1"})
    void wrongUseIsOneLine(String options, String line) throws IOException {
        Ran ran = Ran.run(Stream.concat(Stream.of("recover", SAMPLE), Stream.of(options.split(" "))).toArray(String[]::new));
        assertEquals(2, ran.code(), ran.out());
        assertEquals("kraft-audit: " + line + "\n", ran.err());
        assertEquals(List.of(), entries());
    }

    @Test
    void neverIntoTheInputNorOverAnything() throws Exception {
        Path copy = Files.createDirectories(folder.resolve("node1"));
        Files.copy(Path.of(SURVIVOR, "meta.properties"), copy.resolve("meta.properties"));
        assertEquals(2, Ran.run("recover", "--voters", "1", "--output", copy.resolve("new").toString(), copy.toString()).code());
        Ran full = Ran.run("recover", "--voters", "1", "--output", folder.toString(), SAMPLE);
        assertEquals(2, full.code());
        assertFalse(full.err().contains("--overwrite"), full.err());
        assertEquals(List.of("node1"), entries());
    }
}
