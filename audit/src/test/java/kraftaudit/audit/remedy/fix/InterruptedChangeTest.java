package kraftaudit.audit.remedy.fix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Stops each kind of edit before each of its writes, on one file system and between two, and runs the step again. */
@DisabledOnOs(OS.WINDOWS)
class InterruptedChangeTest {
    private static final String LOG = "__cluster_metadata-0/";
    private static final Map<String, String> BEFORE = Map.of("meta.properties", "node.id=1\n", "a-0/00000000000000000000.log",
        "short", "a-0/00000000000000000000.index", "index of short", "a-0.1-stray/00000000000000000000.log", "complete",
        "a-0.1-stray/00000000000000000000.timeindex", "zeros", "a-0.1-stray/00000000000000000000.txnindex", "aborted",
        LOG + "00000000000000000000.log", "old records", LOG + "quorum-state", "old epoch");

    @TempDir
    private Path folder;
    private int runs;

    private static void write(Path root, Map<String, String> files) throws IOException {
        for (Map.Entry<String, String> file : files.entrySet()) {
            Files.createDirectories(root.resolve(file.getKey()).getParent());
            Files.writeString(root.resolve(file.getKey()), file.getValue());
        }
    }

    private static Map<String, String> read(Path root) throws IOException {
        Map<String, String> contents = new TreeMap<>();
        try (Stream<Path> files = Files.exists(root) ? Files.walk(root) : Stream.empty()) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                contents.put(root.relativize(file).toString(), Files.readString(file));
            }
        }
        contents.keySet().removeIf(name -> name.equals(".lock") || name.endsWith(".unfinished"));
        return contents;
    }

    /** What Kafka would load; it builds the indexes again. */
    private static Map<String, String> loaded(Map<String, String> files) {
        Map<String, String> loaded = new TreeMap<>(files);
        loaded.keySet().removeIf(name -> name.endsWith(".index") || name.endsWith(".timeindex"));
        return loaded;
    }

    private static boolean refusesToStart(Path data) throws IOException {
        return Files.exists(data.resolve(LOG + MetadataRepair.BLOCK))
            || Trees.entries(data).stream().anyMatch(entry -> entry.getFileName().toString().startsWith(Change.IN_PROGRESS));
    }

    /** Returns the exit code that the program would have. */
    private int run(String mode, Path data, Path old, String edits, Writes.Hook hook) {
        try {
            // These edits do not say what the folders hold.
            String words = edits.replaceAll("(aside|copy|rename \\S+) \\S+", "$0 ");
            Change change = new Change(data, old, List.of(words.replace("NEW", folder.resolve("new").toString()).split(" ", -1)));
            if (!change.isDone() && !mode.equals("verify")) {
                change.carryOut(new Writes(hook), mode.equals("dry"));
                return 0;
            }
            return change.isDone() ? 0 : 1;
        } catch (IOException | Refusal stopped) {
            return 1;
        }
    }

    private Path newNode() throws IOException {
        Path data = folder.resolve("data" + ++runs);
        write(data, BEFORE);
        return data;
    }

    @Slow
    @ParameterizedTest
    @CsvSource(delimiter = '|', ignoreLeadingAndTrailingWhitespace = false, value = {
        "aside a-0|a-0/00000000000000000000.log|",
        "aside a-0 write a-0.1-stray/partition.metadata 1 id indexes a-0.1-stray rename a-0.1-stray a-0"
            + "|a-0/00000000000000000000.log|complete",
        "copy a-0 indexes a-0|a-0/00000000000000000000.index|",
        "write meta.properties 1 node.id=2|meta.properties|'node.id=2\n'",
        "log NEW/log put meta.properties NEW/meta.properties|" + LOG + "00000000000000000000.log|new records",
        "blocked-log NEW/log|" + LOG + "00000000000000000000.log|new records",
        "log |" + LOG + "quorum-state|"})
    void theNodeIsAsBeforeOrAsIntendedOrCannotStart(String edits, String file, String content) throws IOException {
        write(folder.resolve("new"), Map.of("log/00000000000000000000.log", "new records", "log/quorum-state", "new epoch",
            "meta.properties", "node.id=1\ndirectory.id=new\n"));
        interruptEverywhere(folder.resolve("old"), edits, file, content);
        Path memory = Path.of("/dev/shm");
        assumeTrue(Files.isWritable(memory) && !Files.getFileStore(memory).equals(Files.getFileStore(folder)));
        Path other = Files.createTempDirectory(memory, "kraft-audit");
        try {
            interruptEverywhere(other, edits, file, content);
        } finally {
            Trees.move(other, folder.resolve("moved"), new Writes(() -> { }));
        }
    }

    /** Otherwise the voter could start with the new log while the others still have the old one. */
    @Test
    void aVoterOfARecoveryCannotStartAtAnyMomentAfterItsLogHasChanged() throws IOException {
        write(folder.resolve("new"), Map.of("log/00000000000000000000.log", "new records"));
        Path data = newNode();
        Map<String, String> before = read(data);
        assertEquals(0, run("real", data, folder.resolve("old"), "blocked-log NEW/log",
            () -> assertTrue(refusesToStart(data) || read(data).equals(before))));
        assertTrue(refusesToStart(data));
    }

    private void interruptEverywhere(Path olds, String edits, String file, String content) throws IOException {
        Files.createDirectories(olds);
        Path whole = newNode();
        Path wholeOld = olds.resolve("whole");
        AtomicInteger writes = new AtomicInteger();
        assertEquals(0, run("dry", whole, wholeOld, edits, () -> fail("a dry run wrote")));
        assertEquals(1, run("verify", whole, wholeOld, edits, () -> fail("a verification wrote")));
        assertEquals(0, run("real", whole, wholeOld, edits, writes::incrementAndGet));
        assertEquals(0, run("real", whole, wholeOld, edits, () -> fail("it was done twice")));
        Map<String, String> intended = read(whole);
        assertEquals(content, intended.get(file));
        assertTrue(Stream.concat(intended.values().stream(), read(wholeOld).values().stream()).toList()
            .containsAll(BEFORE.values()));
        for (int failing = 1; failing <= writes.get(); failing++) {
            Path data = newNode();
            Path old = olds.resolve("run" + runs);
            AtomicInteger left = new AtomicInteger(failing);
            assertEquals(1, run("real", data, old, edits, () -> {
                if (left.decrementAndGet() <= 0) {
                    throw new IOException("No space left on device");
                }
            }));
            boolean isWhole = List.of(loaded(BEFORE), loaded(intended)).contains(loaded(read(data)));
            assertTrue(isWhole || refusesToStart(data), "write " + failing);
            assertEquals(0, run("real", data, old, edits, () -> { }), "write " + failing);
            assertEquals(List.of(intended, read(wholeOld), edits.startsWith("blocked-log")),
                List.of(read(data), read(old), refusesToStart(data)));
            assertEquals(0, run("verify", data, old, edits, () -> fail("a verification wrote")));
        }
    }

    @ParameterizedTest
    @CsvSource({"empty a-0 aside a-0", "present /no/such/folder aside a-0", "aside b-0", "rename a-0.1-stray a-0",
        "aside a-0 starts a-0 3 rename a-0.1-stray a-0"})
    void aCheckThatFailsChangesNothing(String edits) throws IOException {
        Path data = newNode();
        Files.writeString(data.resolve("log-start-offset-checkpoint"), "0\n1\na 0 4\n");
        for (String mode : List.of("dry", "real")) {
            assertEquals(1, run(mode, data, folder.resolve("old"), edits, () -> fail("it wrote")));
        }
    }
}
