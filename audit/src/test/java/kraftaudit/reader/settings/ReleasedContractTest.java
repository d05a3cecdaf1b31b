package kraftaudit.reader.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.reader.archive.ArchiveLimits;
import kraftaudit.reader.archive.Archives;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.capture.CaptureFinder;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.reader.folder.DirectoryNotes;
import kraftaudit.written.Samples;
import org.apache.commons.csv.CSVRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Scripts and stored files of earlier releases keep working. Those releases wrote the files in {@code released}. */
class ReleasedContractTest {
    private static final Path RELEASED = Path.of("src/test/resources/released");
    private static final Path SAMPLE = Samples.folder("lost-voter-change");

    @TempDir
    static Path writtenOnce;
    @TempDir
    Path folder;

    private static String stored(String name) {
        return RELEASED.resolve(name).toString();
    }

    @Test
    void everyFlagColumnAndFieldIsStillThere() throws Exception {
        List<String> released = Files.readAllLines(RELEASED.resolve("contract.txt"));
        Set<String> today = Contract.today(folder);
        assertFalse(released.isEmpty());
        assertEquals(List.of(), released.stream().filter(line -> !today.contains(line)).toList(), "gone or changed");
    }

    @Test
    void aProfileOpens() throws Exception {
        JsonNode profile = Ran.run("audit", "--format", "json", "--profile", stored("profile-1.json"), SAMPLE.toString()).json()
            .get("profile");
        assertEquals(29, profile.get("apiKey").asInt());
        assertEquals(33, profile.get("firstLevel").asInt());
    }

    @Test
    void anArchiveOfCollectOpensWithItsNotes() throws Exception {
        assertEquals(Ran.run("state", "--format", "csv", SAMPLE.resolve("node3").toString()),
            Ran.run("state", "--format", "csv", stored("collect-1.tar")));
        try (Archives archives = new Archives(ArchiveLimits.DEFAULT)) {
            Capture capture = CaptureFinder.findGiven(archives.given(List.of(RELEASED.resolve("collect-1.tar"))));
            DirectoryScan scan = CaptureLoader.load(capture, Pipe.Settings.defaults(), CaptureLoader.Progress.NONE).clusters()
                .get(0).copies()
                .get(0).scan();
            assertEquals(List.of(), scan.copyNotes().orElseThrow().oddities());
        }
    }

    @Test
    void theNotesOnSpaceAndOwnersOpen() throws Exception {
        try (Archives archives = new Archives(ArchiveLimits.DEFAULT)) {
            Capture capture = CaptureFinder.findGiven(archives.given(List.of(RELEASED.resolve("collect-d8f5ca48.tar.xz"))));
            DirectoryScan scan = CaptureLoader.load(capture, Pipe.Settings.defaults(), CaptureLoader.Progress.NONE).clusters()
                .get(0).copies()
                .get(0).scan();
            assertEquals(List.of(), scan.copyNotes().orElseThrow().oddities());
        }
        // The archive has the line "space 12288 12288 0", in units of 1024 bytes.
        assertTrue(Ran.run("disk", stored("collect-d8f5ca48.tar.xz")).flat().contains("0 bytes of 13 MB"));
    }

    /** The archives are of the sample, whose segments they only describe. */
    @Test
    void theVerifiedLogEndsInArchivesOpen() throws Exception {
        List<List<List<String>>> ends = new ArrayList<>();
        for (String copies : List.of(stored("collect-659087fd.tar.xz"), "../samples/emergencies/power-loss.tar.xz")) {
            ends.add(Ran.run("partitions", "--stopped", "--format", "csv", copies).csv().stream()
                .map(row -> Stream.of("partition", "broker", "log_end", "best", "at_next_start").map(row::get).toList())
                .toList());
        }
        assertFalse(ends.get(0).isEmpty());
        assertEquals(ends.get(1), ends.get(0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"case-d8f5ca48.tar.gz", "case-659087fd.tar.gz", "case-e2f7e2ac.tar.gz",
        "case-4046bc51.tar.gz", "case-9c173a3f.tar.gz", "case-d0d7610f.tar.gz", "verdict-d0d7610f.tar.gz",
        "case-f2d8c5e5.tar.gz", "verdict-f2d8c5e5.tar.gz", "case-d091edf8.tar.gz", "verdict-d091edf8.tar.gz",
        "case-364a3aaf.tar.gz", "verdict-364a3aaf.tar.gz", "case-b4ed937b.tar.gz", "verdict-b4ed937b.tar.gz",
        "case-f752dd2b5.tar.gz", "verdict-f752dd2b5.tar.gz"})
    void aStoredCaseFolderIsVerifiedAgainstItsEvidence(String archive) throws Exception {
        try (Archives archives = new Archives(ArchiveLimits.DEFAULT)) {
            String stored = archives.unpack(RELEASED.resolve(archive)).path().toString();
            Ran same = Ran.run("verify", stored, SAMPLE.toString());
            assertEquals(0, same.code(), same.out() + same.err());
            assertEquals(1, Ran.run("verify", stored, SAMPLE.resolve("node3").toString()).code());
        }
    }

    /** The folders were collected from this sample. Its lost and aborted changes are only in the text logs. */
    @Test
    void theFoldersOfTheCollectorOpen() throws Exception {
        List<List<String>> outcomes = new ArrayList<>();
        for (String copies : List.of(stored("collected-d0d7610f.tar.xz"), "../samples/voter-changes.tar.xz")) {
            assertEquals(0, Ran.run("check", "--expect-voters", "1,2,4", copies).code());
            outcomes.add(Ran.run("voters", "--changes", "--format", "csv", copies).csv().stream()
                .map(row -> row.get("outcome")).toList());
        }
        assertEquals(List.of("ABORTED", "LOST", "COMMITTED", "COMMITTED"), outcomes.get(0));
        assertEquals(outcomes.get(1), outcomes.get(0));
    }

    @Test
    void theOutputOfRecoverOpens() throws Exception {
        Ran voters = Ran.run("voters", "--at", "end", "--format", "csv", stored("recover-1.tar.gz"));
        assertEquals("", voters.err());
        assertEquals(List.of("3"), voters.csv().stream().map(row -> row.get("voter_id")).toList());
    }

    /** A program that reads the stored case folder finds the same files, columns and fields in one of today. */
    @ParameterizedTest
    @ValueSource(strings = {"case-1.tar.gz", "case-d8f5ca48.tar.gz", "case-659087fd.tar.gz", "case-e2f7e2ac.tar.gz",
        "case-4046bc51.tar.gz", "case-9c173a3f.tar.gz", "case-d0d7610f.tar.gz", "verdict-d0d7610f.tar.gz",
        "case-f2d8c5e5.tar.gz", "verdict-f2d8c5e5.tar.gz", "case-d091edf8.tar.gz", "verdict-d091edf8.tar.gz",
        "case-364a3aaf.tar.gz", "verdict-364a3aaf.tar.gz", "case-b4ed937b.tar.gz", "verdict-b4ed937b.tar.gz",
        "case-f752dd2b5.tar.gz", "verdict-f752dd2b5.tar.gz"})
    void aCaseFolderKeepsItsNames(String archive) throws Exception {
        String command = archive.startsWith("verdict") ? "check" : "audit";
        Path today = writtenOnce.resolve(command);
        if (!Files.exists(today)) {
            Ran.run(command, "--output", today.toString(), SAMPLE.toString());
        }
        try (Archives archives = new Archives(ArchiveLimits.DEFAULT)) {
            Path stored = archives.unpack(RELEASED.resolve(archive)).path();
            for (String line : Files.readAllLines(stored.resolve("manifest.sha256"))) {
                String name = line.substring(line.lastIndexOf(' ') + 1);
                Set<String> gone = names(stored.resolve(name));
                gone.removeAll(names(today.resolve(name)));
                // That list has the jars of the build, and tests may run without any.
                gone.removeIf(field -> field.startsWith("$.tool.build[]"));
                // 0.8.0 dropped these older names, with a step in the changelog.
                gone.removeIf(field -> field.matches("replicas?|.*\\.replica|.*\\.branches\\[]\\.replicas(\\[])?"));
                assertEquals(Set.of(), gone, name);
            }
        }
    }

    @Test
    void theTableOfBranchesKeepsItsColumnsAndRows() throws Exception {
        Ran.run("audit", "--output", folder.resolve("case").toString(), Samples.folder("split-quorum").toString());
        List<String> released = Files.readAllLines(RELEASED.resolve("quorum-branches-e2f7e2ac.csv"));
        List<String> today = Files.readAllLines(folder.resolve("case/quorum-branches.csv"));
        assertTrue(today.get(0).startsWith(released.get(0)), today.get(0));
        assertEquals(released.size(), today.size());
    }

    /** The evidence is text for people, so only its column has to stay. */
    @Test
    void theTableOfVoterChangesKeepsItsColumnsAndRows() throws Exception {
        Ran.run("audit", "--output", folder.resolve("case").toString(), "../samples/voter-changes.tar.xz");
        List<String> released = Files.readAllLines(RELEASED.resolve("voter-changes-4046bc51.csv"));
        List<String> today = Files.readAllLines(folder.resolve("case/voter-changes.csv"));
        assertTrue(today.get(0).startsWith(released.get(0)), today.get(0));
        assertEquals(beforeEvidence(released), beforeEvidence(today));
    }

    private static List<List<String>> beforeEvidence(List<String> lines) {
        int evidence = List.of(lines.get(0).split(",")).indexOf("evidence");
        return lines.stream().map(line -> List.of(line.replace("\"", "").split(",")).subList(0, evidence)).toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"controls", "quorum-history"})
    void theTablesOfTheVerdictKeepTheirValues(String table) throws Exception {
        Ran.run("audit", "--output", folder.resolve("case").toString(), "../samples/voter-changes.tar.xz");
        JsonNode released = rows(RELEASED.resolve(table + "-9c173a3f.csv"));
        assertFalse(released.isEmpty());
        assertEquals(List.of(), new KeptValues(ReleasedValuesTest.corrected("9c173a3f", table + ".csv"))
            .missed(released, rows(folder.resolve("case/" + table + ".csv"))));
    }

    private static JsonNode rows(Path table) throws Exception {
        List<CSVRecord> rows = new Ran(0, Files.readString(table), "").csv();
        return new ObjectMapper().valueToTree(rows.stream().map(CSVRecord::toMap).toList());
    }

    @Test
    void theUptimeInAnArchiveOpens() throws Exception {
        try (Archives archives = new Archives(ArchiveLimits.DEFAULT)) {
            Capture capture = CaptureFinder.findGiven(archives.given(List.of(RELEASED.resolve("collect-4046bc51.tar.xz"))));
            DirectoryNotes notes = DirectoryNotes.read(capture.directories().get(0).one(FileKind.COPY_NOTES).orElseThrow());
            // The archive has the line "up-since 1798690319".
            assertEquals(Optional.of(Instant.ofEpochSecond(1798690319L)), notes.upSince());
        }
    }

    private static Set<String> names(Path file) throws IOException {
        Set<String> names = new TreeSet<>();
        String text = Files.readString(file);
        if (file.toString().endsWith(".csv")) {
            names.addAll(List.of(text.lines().findFirst().orElseThrow().split(",")));
        } else if (text.startsWith("{")) {
            fields("$", new ObjectMapper().readTree(text), names);
        }
        return names;
    }

    private static void fields(String path, JsonNode node, Set<String> names) {
        if (node.isArray()) {
            node.forEach(element -> fields(path + "[]", element, names));
        }
        node.properties().forEach(field -> {
            names.add(path + "." + field.getKey());
            fields(path + "." + field.getKey(), field.getValue(), names);
        });
    }
}
