package kraftaudit.audit.output.redact;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import kraftaudit.reader.collect.RedactedCopy;
import kraftaudit.written.Captures;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A collected quarter stays checkable. December is sealed, and January is open. */
@Slow
class CollectedMonthsTest {
    private static final String LOG = "host1/2026-12/node1/logs/server.log.2026-12-30T100042Z";
    private static final String SEAL = "host1/2026-12/SHA256SUMS";

    @TempDir
    private Path folder;
    private Path original;
    private Path copy;

    @BeforeEach
    void unpack() throws IOException {
        original = folder.resolve("original");
        copy = folder.resolve("copy");
        Captures.unpack(Path.of("src/test/resources/released/collected-f2d8c5e5.tar.xz"), original);
    }

    @Test
    void intactMonthsPassWithNewSeals() throws IOException {
        Run run = Run.redact(original, copy);

        assertTrue(run.words().contains("verified by hash") && run.words().contains("Nothing is missing"), run.out());
        Run check = Run.of("check", "--expect-voters", "1,2,4", "--until", "2027-01-01T00:00:03Z", "--output",
            folder.resolve("report"), copy);
        assertEquals(0, check.code(), check.out());
        String controls = Files.readString(folder.resolve("report/controls.csv"));
        assertTrue(controls.contains("The hashes of the sealed files match") && !controls.contains("not in its seal"), controls);
    }

    @Test
    void theStatusSaysThatItIsOfACopy() throws IOException {
        Run.redact(original, copy);

        for (String format : List.of("text", "json", "prometheus")) {
            assertTrue(Run.of("collect", "--status", "--format", format, copy).words().contains(RedactedCopy.NOTICE), format);
            assertFalse(Run.of("collect", "--status", "--format", format, original).out().contains("redact"), format);
        }
    }

    @Test
    void noHashOfAFileThatHasChangedRemains() throws IOException {
        Run.redact(original, copy);

        String all = Run.contents(copy).toString();
        String ofLog = Files.readAllLines(original.resolve(SEAL)).stream().filter(line -> line.endsWith("T100042Z")).findFirst()
            .orElseThrow().substring(0, 64);
        List<String> ofSeals = Pattern.compile("[0-9a-f]{64}")
            .matcher(Files.readString(original.resolve("host1/2027-01/kraft-audit-journal.txt"))).results()
            .map(MatchResult::group).toList();
        assertFalse(all.contains(ofLog));
        assertEquals(1, ofSeals.size());
        assertFalse(all.contains(ofSeals.get(0)));
    }

    @Test
    void aMonthWithCredentialsHasTheLengthsOfItsCopy() throws IOException {
        Path node = Captures.unpacked(Path.of("src/test/resources/credentials.tar.xz")).resolve("credentials/copies/node1/data");
        Path collected = folder.resolve("collected");
        Run.of("collect", "--into", collected, node);
        Run.of("collect", "--into", collected, "--seal");
        Run.redact(collected, copy);

        String checkpoint = "00000000000000000060-0000000001.checkpoint";
        long before = Files.size(node.resolve("__cluster_metadata-0").resolve(checkpoint));
        Map<String, String> files = Run.contents(copy);
        int after = files.entrySet().stream().filter(file -> file.getKey().endsWith(checkpoint)).findFirst().orElseThrow()
            .getValue().length();
        assertTrue(after < before);
        for (String noted : List.of(checkpoint + " %d\n", "# bytes %d\n")) {
            assertTrue(files.toString().contains(noted.formatted(after)), noted);
            assertFalse(files.toString().contains(noted.formatted(before)), noted);
        }
    }

    @Test
    void textLogsThatWereLeftOutAreNotMissed() throws IOException {
        Run.redact(original, copy, "--without-text-logs");

        assertFalse(Run.of("check", copy).words().contains("is missing"));
    }

    @ParameterizedTest
    @CsvSource({"deleted, is missing", "cut, is shorter than", "longer, has changed since", "edited, has changed since",
        "seal edited, SHA256SUMS has changed since", "seal cut, is damaged", "journal cut, is damaged"})
    void aFaultOfTheOriginalStays(String fault, String sentence) throws IOException {
        String log = Files.readString(original.resolve(LOG));
        String seal = Files.readString(original.resolve(SEAL));
        switch (fault) {
            case "deleted" -> Files.delete(original.resolve(LOG));
            case "cut" -> Files.writeString(original.resolve(LOG), log.substring(0, log.lastIndexOf("\n[") + 1));
            case "longer" -> Files.writeString(original.resolve(LOG), "\n", StandardOpenOption.APPEND);
            case "edited" -> Files.writeString(original.resolve(LOG), log.replaceFirst("INFO", "WARN"));
            case "seal edited" -> Files.writeString(original.resolve(SEAL), seal + "# a comment\n");
            case "seal cut" -> Files.writeString(original.resolve(SEAL), seal.substring(0, seal.length() / 2));
            default -> Files.writeString(original.resolve("host1/2027-01/kraft-audit-journal.txt"), "2027",
                StandardOpenOption.APPEND);
        }
        Run run = Run.redact(original, copy);
        // The journals and seals have to show it by themselves.
        Files.delete(copy.resolve("REDACTED.txt"));

        assertTrue(run.words().contains("stay so in the copy"), run.out());
        Run check = Run.of("check", copy);
        assertEquals(1, check.code());
        assertTrue(check.words().contains(sentence), check.out());
    }
}
