package kraftaudit.reader.collect;

import static kraftaudit.reader.collect.CollectingHost.lines;
import static kraftaudit.reader.collect.CollectingHost.node;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.reader.stored.StoredFiles;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How a month ends. The node here writes no record after November, so each month waits a day for one. */
class SealTest {
    private CollectingHost host;

    @BeforeEach
    void collectInNovember(@TempDir Path folder) throws Exception {
        host = new CollectingHost(folder);
        host.collect();
    }

    @Test
    void eachListIsPrintedChainedAndAcceptedBySha256sum() throws Exception {
        host.collectOn("2023-12-01");
        assertFalse(Files.exists(list("2023-11")));
        String printed = host.collectOn("2023-12-02");
        String hash = sha256sum("2023-11", Seal.FILE).substring(0, 64);
        assertTrue(printed.contains(hash), printed);
        assertEquals(Months.files(host.into.resolve("2023-11")).size() - 1,
            sha256sum("2023-11", "--strict", "-c", Seal.FILE).lines().count());
        assertFalse(seal("2023-11").isLate());

        Utils.delete(host.into.resolve("2023-11").toFile());
        host.collectOn("2024-01-20");
        assertEquals(hash, seal("2023-12").previous().orElseThrow().sha256());
        assertTrue(seal("2023-12").isLate());
        assertEquals(List.of(), lines(host.into));
    }

    @Test
    void aSealedMonthNeverChangesEvenIfTheClockGoesBack() throws Exception {
        host.collectOn("2023-12-02");
        List<Path> files = Months.files(host.into.resolve("2023-11"));
        host.now = Instant.parse("2023-11-20T00:00:00Z");
        host.log("server.log", "second\n");
        host.write("data", node(8));
        host.collect();
        assertEquals(List.of("second"), lines(host.into.resolve("2023-12")));
        Utils.delete(host.into.resolve(StoredFiles.COLLECTOR_WORK_FOLDER).toFile());
        host.collect();
        assertEquals(files, Months.files(host.into.resolve("2023-11")));
        sha256sum("2023-11", "-c", Seal.FILE);
    }

    @Test
    void aDeletedListIsNotMadeAgain() throws Exception {
        host.collectOn("2023-12-02");
        Files.delete(list("2023-11"));
        host.collect();
        assertFalse(Files.exists(list("2023-11")));
    }

    @Test
    void aKillBeforeOrAfterTheListLosesNothing() throws Exception {
        try (Collector stopped = host.open()) {
            stopped.collectLast(Instant.parse("2023-12-02T00:00:00Z"));
        }
        assertFalse(Files.exists(list("2023-11")));
        Path journal = host.into.resolve("2023-12").resolve(Journal.FILE);
        byte[] before = Files.readAllBytes(journal);
        host.collectOn("2023-12-02");
        Seal.Link link = host.status().lastSeal().orElseThrow();

        Files.write(journal, before);
        Files.delete(host.into.resolve(StoredFiles.COLLECTOR_WORK_FOLDER).resolve("last-seal"));
        assertTrue(host.collect().contains(link.sha256()));
        assertEquals(Optional.of(link), host.status().lastSeal());
    }

    @Test
    void aMonthWaitsForACollectorThatIsStuck() throws Exception {
        host.write("data", node(30));
        host.usedByOthers = host.diskBytes;
        host.collectOn("2023-12-05");
        host.usedByOthers = 0;
        host.collect();
        Path copy = Months.copies(host.into.resolve("2023-11")).get(0);
        assertEquals(29, NewestRecord.in(LogListing.of(copy)).orElseThrow().offset());
        sha256sum("2023-11", "-c", Seal.FILE);
    }

    @Test
    void aListThatIsCutOrLeadsOutOfItsMonthIsRefused() throws Exception {
        host.collectOn("2023-12-02");
        String text = Files.readString(list("2023-11"));
        for (int length = 0; length < text.length(); length++) {
            assertEquals(Optional.empty(), Seal.parse(text.substring(0, length)));
        }
        assertEquals(Optional.empty(), Seal.parse(text.replace("node1/", "node1/../../")));
    }

    private Path list(String month) {
        return host.into.resolve(month).resolve(Seal.FILE);
    }

    private Seal seal(String month) throws IOException {
        return Seal.parse(Files.readString(list(month))).orElseThrow();
    }

    private String sha256sum(String month, String... arguments) throws Exception {
        Process process = new ProcessBuilder(Stream.concat(Stream.of("sha256sum"), Stream.of(arguments)).toList())
            .directory(host.into.resolve(month).toFile()).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
        return output;
    }

    @Test
    void theJournalOfASealedMonthListsItsTextLogs() throws Exception {
        host.collectOn("2023-12-02");
        Path month = host.into.resolve("2023-11");
        Path log = Months.files(month).stream().filter(file -> file.getParent().endsWith("logs")).findFirst().orElseThrow();
        assertEquals(Files.size(log), Journal.read(month).lengths().get(Months.nameIn(month, log)));
    }
}
