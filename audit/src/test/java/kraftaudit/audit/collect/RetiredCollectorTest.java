package kraftaudit.audit.collect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.cli.ExitCode;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.facts.lineage.Views;
import kraftaudit.reader.collect.Collector;
import kraftaudit.reader.collect.FinalSeal;
import kraftaudit.written.Samples;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One controller is collected only in the first month, and the other two also in the next. */
class RetiredCollectorTest {
    private static final Instant DECEMBER = Instant.parse("2026-12-25T11:28:30Z");
    private static final Instant JANUARY = Instant.parse("2027-01-02T00:00:02Z");

    @TempDir
    Path folder;

    private Collector collector(int node) throws Exception {
        Path disk = Samples.folder("short-retention").resolve("node" + node);
        return new Collector(folder.resolve("host" + node), List.of(disk), Optional.empty(), Optional.of(0L));
    }

    private void collect(Instant now, int... nodes) throws Exception {
        for (int node : nodes) {
            try (Collector collector = collector(node)) {
                collector.collect(now);
            }
        }
    }

    private Ran seal(String host) {
        return Ran.run("collect", "--into", folder.resolve(host).toString(), "--seal");
    }

    private List<Path> months(String host) throws Exception {
        try (Stream<Path> entries = Files.list(folder.resolve(host))) {
            return entries.map(Path::getFileName).filter(name -> name.toString().startsWith("20")).sorted().toList();
        }
    }

    @Test
    void theLastMonthIsSealedAndNoLaterOneIsMissed() throws Exception {
        collect(DECEMBER, 1, 2, 3);
        collect(JANUARY, 1, 2);
        Ran sealed = seal("host3");
        String list = Files.readString(folder.resolve("host3/2026-12/SHA256SUMS"));
        assertEquals(0, sealed.code(), sealed.err());
        assertEquals(List.of(Path.of("2026-12")), months("host3"));
        assertEquals("PASS", new Views(List.of(folder)).verdict());

        assertEquals(sealed, seal("host3"));
        assertEquals(list, Files.readString(folder.resolve("host3/2026-12/SHA256SUMS")));

        Files.delete(folder.resolve("host3/2026-12").resolve(list.lines().filter(line -> line.endsWith("partition.metadata"))
            .findFirst().orElseThrow().split(" {2}")[1]));
        assertEquals("INCOMPLETE", new Views(List.of(folder)).verdict());
    }

    @Test
    void aFileThatWasAddedToASealedMonthIsNamed() throws Exception {
        collect(DECEMBER, 1, 2, 3);
        seal("host3");
        assertFalse(Ran.run("check", folder.toString()).flat().contains("not in its seal"));
        Files.writeString(Files.createDirectory(folder.resolve("host3/2026-12/node3/logs")).resolve("server.log"), "");
        String said = Ran.run("check", folder.toString()).flat();
        assertTrue(said.contains("host3/2026-12/node3/logs/server.log is in a sealed month, but not in its seal"), said);
    }

    /** The node itself had all its records, so the hole is no fault of the cluster. */
    @Test
    void aSealedSegmentThatIsGoneIsMissingEvidence() throws Exception {
        for (int node = 1; node <= 2; node++) {
            try (Collector collector = new Collector(folder.resolve("host" + node),
                List.of(Samples.folder("snapshots").resolve("node" + node)), Optional.empty(), Optional.of(0L))) {
                collector.collect(Instant.parse("2026-11-29T20:14:00Z"));
            }
        }
        seal("host1");
        try (Stream<Path> files = Files.walk(folder.resolve("host1"))) {
            Files.delete(files.filter(file -> file.endsWith("00000000000000000167.log")).findFirst().orElseThrow());
        }
        String said = Ran.run("check", folder.toString()).flat();
        assertTrue(said.startsWith("INCOMPLETE") && said.contains("00000000000000000167.log is missing"), said);
    }

    @Test
    void theSealIsLateIfTheCollectorStoppedLongBefore() throws Exception {
        collect(DECEMBER, 2, 3);
        FinalSeal.of(folder.resolve("host2"), DECEMBER.plusSeconds(3600));
        FinalSeal.of(folder.resolve("host3"), Instant.parse("2026-12-30T00:00:00Z"));
        assertFalse(Files.readString(folder.resolve("host2/2026-12/SHA256SUMS")).contains(" late"));
        assertTrue(Files.readString(folder.resolve("host3/2026-12/SHA256SUMS")).contains(" late"));
    }

    @Test
    void aCollectorThatComesBackGoesOnInTheNextMonth() throws Exception {
        collect(DECEMBER, 1, 2, 3);
        seal("host3");
        collect(DECEMBER.plusSeconds(60), 1, 2, 3);
        assertEquals(List.of(Path.of("2026-12"), Path.of("2027-01")), months("host3"));
        assertEquals("PASS", new Views(List.of(folder)).verdict());
    }

    @Test
    void itRefusesAFolderInUseOrWithoutMonths() throws Exception {
        try (Collector running = collector(3)) {
            running.collect(DECEMBER);
            assertEquals(ExitCode.USAGE, seal("host3").code());
        }
        assertEquals(ExitCode.USAGE, seal("").code());
        assertEquals(ExitCode.USAGE, seal("absent").code());
        assertFalse(Files.exists(folder.resolve("host3/2026-12/SHA256SUMS")) || Files.exists(folder.resolve("absent")));
    }
}
