package kraftaudit.audit.remedy.fix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import kraftaudit.audit.cli.InProcess;
import kraftaudit.reader.folder.SoundBatches;
import kraftaudit.reader.stored.RedactionMarks;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes, adds or removes a file of a node, or of what it has saved, before any of the calls that the plan makes there. */
@DisabledOnOs(OS.WINDOWS)
class TamperedNodeTest {
    private static final int TRIALS = 60;
    private static final Writes.Hook NOTHING = () -> { };

    @TempDir
    private Path folder;

    @Slow
    @Test
    void theProgramRefusesARedactedCopy() throws IOException {
        unpack("two-half-replicas");
        List<String> first = plan("fix", "node2").get(0);
        Path machine = node("redacted");
        Path note = Files.writeString(machine.resolve("data").resolve(RedactionMarks.NOTE), "");

        assertEquals(1, InterruptedFixTest.run("real", machine, first, NOTHING));
        Files.delete(note);
        assertEquals(0, InterruptedFixTest.run("real", machine, first, NOTHING));
    }

    /** The result is right if the files on which the plan depends are those of an undisturbed run. */
    @Slow
    @ParameterizedTest
    @CsvSource({"two-half-replicas,false", "gap-before-last-segment,false", "gap-before-last-segment,true"})
    void theProgramStopsOrTheResultIsStillRight(String capture, boolean finishesEarlierRepair) throws IOException {
        unpack(capture);
        if (finishesEarlierRepair) {
            List<String> install = plan("first", "node3").get(0);
            assertEquals(0, InterruptedFixTest.run("real", folder.resolve("nodes/node3"), install, NOTHING));
            Files.createDirectories(folder.resolve("nodes/node3/old"));
            Files.move(folder.resolve("nodes/node3/old"), folder.resolve("old"));
        }
        List<List<String>> calls = plan("fix", "node2");
        Path undisturbed = node("undisturbed");
        assertTrue(follow(undisturbed, calls, -1, new Random(0)));
        Map<String, ByteBuffer> right = decisive(undisturbed);
        int stopped = 0;
        for (int seed = 0; seed < TRIALS; seed++) {
            Random random = new Random(new SplittableRandom(seed).nextLong());
            Path machine = node("trial" + seed);
            if (follow(machine, calls, random.nextInt(calls.size()), random)) {
                Map<String, ByteBuffer> found = decisive(machine);
                assertEquals(List.of(), Stream.concat(right.keySet().stream(), found.keySet().stream())
                    .filter(name -> !Objects.equals(right.get(name), found.get(name))).distinct().toList(), "seed " + seed);
            } else {
                stopped++;
            }
        }
        assertTrue(stopped > TRIALS / 4 && stopped < TRIALS, stopped + " stopped");
    }

    /** The copy may have been incomplete, so the plan must not rest on a replica being absent. */
    @Test
    void aFolderThatTheCopyLackedStopsTheProgram() throws IOException {
        unpack("two-half-replicas");
        Path machine = node("whole");
        Path replica = Trees.entries(folder.resolve("nodes/node2/data")).stream().filter(Files::isDirectory)
            .filter(entry -> !entry.endsWith(MetadataRepair.FOLDER)).findFirst().orElseThrow();
        Files.move(replica, folder.resolve("not-copied"));
        List<List<String>> calls = plan("fix", "node2");
        assertTrue(follow(node("as-copied"), calls, -1, new Random(0)));
        assertFalse(follow(machine, calls, -1, new Random(0)));
    }

    /** Kafka would skip its recovery, delete the first segments, or swap a part of the metadata log. */
    @Slow
    @ParameterizedTest
    @ValueSource(strings = {".kafka_cleanshutdown", "log-start-offset-checkpoint",
        MetadataRepair.FOLDER + "/00000000000000000000.log.swap"})
    void aFileThatTheCopyLackedStopsTheProgram(String name) throws IOException {
        unpack("two-half-replicas");
        Files.deleteIfExists(folder.resolve("nodes/node2/data").resolve(name));
        List<List<String>> calls = plan("fix", "node2");
        assertTrue(follow(node("as-copied"), calls, -1, new Random(0)));
        Path machine = node("whole");
        Files.writeString(machine.resolve("data").resolve(name), "0\n0\n");
        assertFalse(follow(machine, calls, -1, new Random(0)));
    }

    /** The broker would refuse to start, and the partitions that only it may lead would stay offline. */
    @Slow
    @Test
    void aForeignFolderOrAnotherNodeIdStopsTheProgram() throws IOException {
        unpack("two-half-replicas");
        List<List<String>> calls = plan("fix", "node2");
        Path cluttered = node("cluttered");
        Files.createDirectory(cluttered.resolve("data/backup"));
        assertFalse(follow(cluttered, calls, -1, new Random(0)));
        Path renamed = node("renamed");
        Files.writeString(renamed.resolve("data/meta.properties"), "node.id=9\n", StandardOpenOption.APPEND);
        assertFalse(follow(renamed, calls, -1, new Random(0)));
    }

    /** Only the call that releases a controller sees these, because it has no replicas to compare. */
    @ParameterizedTest
    @CsvSource({"meta.properties,node.id=2,node.id=9", MetadataRepair.FOLDER + "/partition.metadata,AAQ,ABQ"})
    void aControllerThatCouldNotStartIsNotReleased(String name, String right, String wrong) throws IOException {
        unpack("two-half-replicas");
        List<List<String>> calls = plan("fix", "node2");
        Path machine = node("changed");
        assertEquals(0, InterruptedFixTest.run("real", machine, calls.get(0), NOTHING));
        Path file = machine.resolve("data").resolve(name);
        Files.writeString(file, Files.readString(file).replace(right, wrong));
        assertEquals(1, InterruptedFixTest.run("real", machine, calls.get(calls.size() - 1), NOTHING));
    }

    private void unpack(String capture) throws IOException {
        Captures.unpack(Path.of("src/test/crashes", capture + ".tar.xz"), folder.resolve("nodes"));
    }

    private List<List<String>> plan(String name, String node) throws IOException {
        PrintWriter nowhere = new PrintWriter(new StringWriter());
        InProcess.run(new String[] {"plan", "--stopped", "-o", folder + "/" + name, folder + "/nodes"}, nowhere, nowhere);
        return InterruptedFixTest.calls(folder.resolve(name).resolve("fix.sh"), node);
    }

    private Path node(String name) throws IOException {
        Path machine = Files.createDirectories(folder.resolve(name));
        Samples.copy(folder.resolve("nodes/node2/data"), machine.resolve("data"));
        return machine;
    }

    /** As the script does, the release verifies the node's other calls again. Returns false if any call stops. */
    private static boolean follow(Path machine, List<List<String>> calls, int tamperedBefore, Random random) throws IOException {
        for (int i = 0; i < calls.size(); i++) {
            if (i == tamperedBefore) {
                tamper(machine, random);
            }
            for (List<String> earlier : i == calls.size() - 1 ? calls.subList(1, i) : List.<List<String>>of()) {
                if (InterruptedFixTest.run("verify", machine, earlier, NOTHING) != 0) {
                    return false;
                }
            }
            if (InterruptedFixTest.run("real", machine, calls.get(i), NOTHING) != 0) {
                return false;
            }
        }
        return true;
    }

    private static void tamper(Path machine, Random random) throws IOException {
        List<String> names = InterruptedFixTest.files(machine).keySet().stream()
            .filter(name -> name.contains(".log") || random.nextInt(4) == 0).toList();
        Path file = machine.resolve(names.get(random.nextInt(names.size())));
        byte[] bytes = Files.readAllBytes(file);
        boolean ofReplica = file.getParent().getParent().endsWith("data") && !file.getParent().endsWith(MetadataRepair.FOLDER);
        switch (bytes.length == 0 ? 0 : random.nextInt(ofReplica ? 7 : 5)) {
            case 0 -> Files.delete(file);
            case 1 -> Files.write(file, Arrays.copyOf(bytes, random.nextInt(bytes.length)));
            case 2 -> Files.write(file, bytes, StandardOpenOption.APPEND);
            case 3 -> Files.write(file.resolveSibling(LogFolder.segmentName(5000 + random.nextInt(1000))), bytes);
            case 5 -> Files.write(file.resolveSibling(LogFolder.segmentName(0) + ".swap"),
                Arrays.copyOf(bytes, bytes.length / 2));
            case 6 -> Samples.copy(file.getParent(), Path.of(file.getParent() + ".0123abcd-future"));
            default -> {
                // Kafka's checksum covers the last byte of every batch.
                bytes[bytes.length - 1] ^= 1;
                Files.write(file, bytes);
            }
        }
    }

    /** The sound batches of every segment, the files that decide how Kafka loads them, and those of the controller. */
    private static Map<String, ByteBuffer> decisive(Path machine) throws IOException {
        Map<String, ByteBuffer> files = new TreeMap<>();
        for (Map.Entry<String, ByteBuffer> file : InterruptedFixTest.files(machine).entrySet()) {
            String name = file.getKey();
            boolean ofMetadata = name.startsWith("data/" + MetadataRepair.FOLDER);
            if (ofMetadata && (name.endsWith(".log") || name.endsWith("checkpoint"))) {
                files.put(name, file.getValue());
            } else if (name.matches(".*/.*/[0-9]{20}\\.log") && !name.contains("-metadata-")) {
                files.put(name, soundBatches(machine.resolve(name), file.getValue()));
            } else if (!ofMetadata && name.matches("data/.*(-checkpoint|partition\\.metadata|\\.swap)")) {
                String text = new String(file.getValue().array(), StandardCharsets.ISO_8859_1);
                files.put(name, StandardCharsets.ISO_8859_1.encode(text.strip()));
            }
        }
        // A foreign file beside those that were saved does no harm.
        files.keySet().removeIf(name -> !name.startsWith("data/") && name.matches(".*/0+5[0-9]{3}\\.log"));
        return files;
    }

    private static ByteBuffer soundBatches(Path segment, ByteBuffer bytes) throws IOException {
        ByteBuffer sound = ByteBuffer.allocate(bytes.remaining());
        try (SoundBatches batches = new SoundBatches(segment, LogFolder.base(segment))) {
            for (Optional<SoundBatches.Batch> next = batches.next(); next.isPresent(); next = batches.next()) {
                sound.put(bytes.slice((int) next.get().position(), (int) (next.get().endPosition() - next.get().position())));
            }
        }
        return sound.flip();
    }
}
