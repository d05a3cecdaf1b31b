package kraftaudit.audit.facts.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.print.Shell;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.apache.commons.csv.CSVRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** {@code disk}, the rules about disks, and what {@code collect} notes for them. */
class DiskCommandTest {
    private static final String STRAY = "old-0.0123456789abcdef0123456789abcdef-stray";

    @TempDir
    Path folder;

    /** A copy of node 1 without its text logs, which may be changed. */
    private Path node(String capture) throws IOException {
        Path from = Captures.folder(capture).resolve("node1");
        Path to = folder.resolve("node1");
        try (Stream<Path> paths = Files.walk(from)) {
            for (Path path : paths.filter(path -> !path.startsWith(from.resolve("logs"))).toList()) {
                Files.copy(path, to.resolve(from.relativize(path).toString()));
            }
        }
        return to;
    }

    /** Runs the script of collect and unpacks its archive, so that the notes can be changed. */
    private Path collect(Path node) throws Exception {
        Files.writeString(folder.resolve("collect.sh"), Ran.run("collect").out());
        Shell ran = Shell.run("sh", folder, Map.of("NODE", node.toString()),
            "sh collect.sh \"$NODE\" >node.tar && mkdir x && tar -xmf node.tar -C x");
        assertEquals(0, ran.code(), ran.printed());
        assertEquals(List.of(), ran.printed().lines().filter(line -> !line.contains("found no text log")).toList());
        return folder.resolve("x");
    }

    private static void editNotes(Path archive, String pattern, String replacement) throws IOException {
        try (Stream<Path> paths = Files.walk(archive)) {
            for (Path notes : paths.filter(path -> path.getFileName().toString().startsWith("kraft-audit-")).toList()) {
                Files.writeString(notes, Files.readString(notes).replaceAll(pattern, replacement));
            }
        }
    }

    private static CSVRecord row(Path capture, String kind, String... options) throws Exception {
        return Ran.run(Stream.concat(Stream.of("disk", "--format=csv", capture.toString()), Stream.of(options))
            .toArray(String[]::new)).csv().stream().filter(row -> row.get("kind").equals(kind)).findFirst().orElseThrow();
    }

    private static JsonNode partitions(Path capture) throws Exception {
        return Ran.run("partitions", "--format=json", capture.toString()).json();
    }

    private static String nextStart(JsonNode partitions) {
        return partitions.at("/clusters/0/nodes/0/atNextStart").asString();
    }

    /** Kafka 3.9.1 kept all 9,520 bytes of events-0 and emptied its twin, with a retention of ten seconds. */
    @Slow
    @Test
    void aTimestampTenYearsAheadBlocksRetention() throws Exception {
        Path capture = Captures.folder("retention-stuck");
        assertTrue(Ran.run("audit", capture.toString()).flat()
            .startsWith("AT RISK A timestamp in the future blocks the retention of events-0"));
        assertEquals(0, Ran.run("disk", capture.toString()).code());
        assertEquals(1, Ran.run("disk", "--fail-on=irregular", capture.toString()).code());
        for (Path input : List.of(capture, collect(node("retention-stuck")))) {
            CSVRecord row = row(input, "SEGMENTS", "--at=2026-12-25T21:03:24Z");
            assertEquals("events 9520 0 FUTURE_TIMESTAMP 9520", Stream.of("topic", "bytes", "deletable_bytes", "why",
                "blocked_bytes").map(row::get).collect(Collectors.joining(" ")));
        }
        assertEquals("9520", row(capture, "SEGMENTS", "--at=2037-01-01").get("deletable_bytes"));
        assertEquals(2, Ran.run("disk", "--at=offset=5", capture.toString()).code());
    }

    @Test
    void withoutSettingsNothingIsAssumed() throws Exception {
        Path node = node("retention-stuck");
        Files.delete(node.resolve("server.properties"));
        CSVRecord row = row(node, "SEGMENTS", "--at=2037-01-01");
        assertEquals(" SETTINGS_UNKNOWN", row.get("deletable_bytes") + " " + row.get("why"));
        assertTrue(Ran.run("audit", node.toString()).flat().startsWith("UNCERTAIN A timestamp in the future may block"));
        Path log = Captures.folder("retention-stuck").resolve("node1/logs/server.log");
        assertEquals("9520", row(node, "SEGMENTS", "--at=2037-01-01", log.toString()).get("deletable_bytes"));
    }

    @Test
    void aFullDiskInTheTextLogIsOneDiagnosis() throws Exception {
        JsonNode answer = partitions(Samples.all().resolveSibling("audit/src/test/logs/disk-full"));
        assertEquals("REFUSES", nextStart(answer));
        assertEquals(1, answer.get("diagnoses").size());
        assertEquals("[\"H10\",\"D01\"]", answer.at("/diagnoses/0/rules").toString());
    }

    @Slow
    @Test
    void aFullDiskInTheNotesIsRepairedByMovingFolders() throws Exception {
        Path node = node("retention-stuck");
        Files.write(Files.createDirectory(node.resolve("data/" + STRAY)).resolve("00000000000000000000.log"), new byte[2 << 20]);
        Path archive = collect(node);
        editNotes(archive, " lock .*", " lock free");
        editNotes(archive, " space .*", " space 9000 4000 5000 /data");
        assertEquals("STARTS", nextStart(partitions(archive)));
        assertTrue(Ran.run("audit", archive.toString()).flat().contains("free disk space of 1 node"));
        editNotes(archive, " space .*", " space 9000 9000 0 /data");
        JsonNode answer = partitions(archive);
        assertEquals("REFUSES", nextStart(answer));
        assertTrue(answer.at("/diagnoses/0/summary").asString().contains("is full (0 bytes free, out of 9 MB)"),
            answer::toString);
        Ran.run("partitions", "--output", folder.resolve("fix").toString(), archive.toString());
        assertEquals(0, Shell.run("sh", folder, Map.of("OLD", folder.resolve("old").toString()), "sh fix/fix.sh 2").code());
        assertFalse(Files.exists(node.resolve("data/" + STRAY)));
        assertEquals(new Shell(0, ""), Shell.run("sh", folder, Map.of(), "test -s old/*/" + STRAY + "/*.log"));
    }

    @Slow
    @Test
    void ownersAreJudgedAsFarAsTheUserIsKnown() throws Exception {
        Path archive = collect(node("retention-stuck"));
        editNotes(archive, "owner (.)\\S+ [0-9]+ [0-9]+", "owner $1rwxr-xr-x 1001 7");
        assertFalse(partitions(archive).toString().contains("D03"));
        editNotes(archive, "owner \\S+ 1001 7 (0+400.log)", "owner -rw-rw-r-- 0 5 $1");
        assertFalse(partitions(archive).toString().contains("D03"), "the user may be in that group");
        editNotes(archive, "( top sums .*)", "$1\n user 1001 7 8");
        assertEquals("REFUSES", nextStart(partitions(archive)));
        assertTrue(partitions(archive).toString().contains("chown -R 1001 "));
    }

    @Slow
    @ParameterizedTest
    @CsvSource({"unformatted-log-dir, N01, 'node1/c is in log.dirs, but is empty and not formatted'",
        "lost-and-found, N04, node1/data/lost+found is not named like a partition"})
    void collectShowsTheSameRefusalAsTheFolders(String capture, String rule, String words) throws Exception {
        Path node = node(capture);
        for (JsonNode answer : List.of(partitions(folder), partitions(collect(node)))) {
            assertEquals("REFUSES", nextStart(answer));
            assertEquals(rule, answer.at("/clusters/0/problems/0/rule").asString());
            assertTrue(answer.at("/clusters/0/problems/0/message").asString().endsWith(words), answer::toString);
        }
    }

    /** Node 1 with its directories a and b, and with settings that name some more. */
    private Path nodeWith(String directories) throws IOException {
        Path node = node("unformatted-log-dir").toRealPath();
        Files.writeString(node.resolve("server.properties"), "\nlog.dirs=" + directories.replace("@", node.toString()) + "\n",
            StandardOpenOption.APPEND);
        return node;
    }

    /** Kafka 3.6.2, 3.9.1 and 4.4.0 exit with "No `meta.properties` found". */
    @Slow
    @ParameterizedTest
    @CsvSource({"'@/a,@/b,@/gone'", "'@/a, @/gone/ ,@/b'", "'@/a,@/b,\\\n  @/gone'"})
    void collectNotesALogDirectoryThatIsMissing(String directories) throws Exception {
        Path node = nodeWith(directories);
        Path archive = collect(node);
        JsonNode answer = partitions(archive);
        assertEquals("REFUSES", nextStart(answer));
        assertTrue(answer.at("/clusters/0/problems/0/message").asString().endsWith(node + "/gone did not exist when collect ran"),
            answer::toString);
        editNotes(archive, " missing .*\n", "");
        assertEquals("STARTS", nextStart(partitions(archive)));
    }

    @Slow
    @ParameterizedTest
    @CsvSource({"'/not/mounted/here/a,/not/mounted/here/b,/not/mounted/here/gone'", "'@/a,@/b\nlog.dir=@/gone'"})
    void aPathThatKafkaDoesNotUseHereIsNotMissing(String directories) throws Exception {
        assertEquals("STARTS", nextStart(partitions(collect(nodeWith(directories)))));
    }

    @Slow
    @Test
    void lostAndFoundStopsABrokerThatNeverRan() throws Exception {
        Path node = node("lost-and-found");
        assertEquals(0, Shell.run("sh", node, Map.of(), "rm data/*-offset-checkpoint").code());
        assertEquals("REFUSES REFUSES", nextStart(partitions(node)) + " " + nextStart(partitions(collect(node))));
    }

    @Slow
    @Test
    void collectShowsATimeIndexThatEndsInZeros() throws Exception {
        Path node = node("unformatted-log-dir");
        Files.write(node.resolve("a/one-0/00000000000000000000.timeindex"), new byte[24], StandardOpenOption.APPEND);
        for (Path input : List.of(node, collect(node))) {
            assertTrue(partitions(input).findValuesAsString("why").contains("EXPIRES"));
            assertTrue(Ran.run("disk", "--format=csv", input.toString()).out().contains("one,SEGMENTS,1600,1600,,ANCIENT"));
        }
    }

    @ParameterizedTest
    @CsvSource({"b/replication-offset-checkpoint, UTF-16, in UTF-16", "b/two-0/partition.metadata, UTF-16, in UTF-16",
        "b/two-0/leader-epoch-checkpoint, UTF-16, in UTF-16", "b/recovery-point-offset-checkpoint, UTF-8, byte order mark",
        "b/cleaner-offset-checkpoint, UTF-8, byte order mark", "b/two-0/leader-epoch-checkpoint, UTF-8, byte order mark"})
    void theEncodingOfASmallFileIsNamed(String name, String charset, String words) throws Exception {
        Path file = node("unformatted-log-dir").resolve(name);
        Files.write(file, ((charset.equals("UTF-8") ? "\ufeff" : "") + Files.readString(file)).getBytes(charset));
        assertTrue(partitions(folder).findValuesAsString("message").stream()
            .anyMatch(message -> message.contains(file.getFileName().toString()) && message.contains(words)));
    }

    @Test
    void anOffsetCheckpointOfTooManyPartitionsIsNotRead() throws Exception {
        Files.write(node("unformatted-log-dir").resolve("b/replication-offset-checkpoint"), IntStream.range(0, 330_000)
            .mapToObj(i -> "t " + i + " 5\n").collect(Collectors.joining("", "0\n330000\n", ""))
            .getBytes(StandardCharsets.UTF_8));
        assertTrue(partitions(folder).toString().contains("could not be read: expected at most 100000 partitions"));
    }
}
