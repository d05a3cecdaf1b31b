package kraftaudit.audit.fix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.Captures;
import kraftaudit.audit.cli.CommandLineTool;
import kraftaudit.reader.folder.SoundBatches;
import kraftaudit.written.Samples;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes, adds or removes a file of a node, or of what it has saved, before any of the calls that the plan makes there. */
@DisabledOnOs(OS.WINDOWS)
class TamperedNodeTest {
    private static final int TRIALS = 150;
    private static final Writes.Hook NOTHING = () -> { };

    @TempDir
    private Path folder;

    /** The result is right if the files on which the plan depends are those of an undisturbed run. */
    @ParameterizedTest
    @ValueSource(strings = {"two-half-replicas", "gap-before-last-segment"})
    void theProgramStopsOrTheResultIsStillRight(String capture) throws IOException {
        Captures.unpack(Path.of("src/test/crashes", capture + ".tar.xz"), folder.resolve("nodes"));
        PrintWriter nowhere = new PrintWriter(new StringWriter());
        CommandLineTool.run(new String[] {"plan", "--stopped", "-o", folder + "/fix", folder + "/nodes"}, nowhere, nowhere);
        List<List<String>> calls = InterruptedFixTest.calls(folder.resolve("fix/fix.sh"), "node2");
        Set<String> folders = calls.stream().flatMap(List::stream).collect(Collectors.toCollection(HashSet::new));
        folders.add(MetadataRepair.FOLDER);
        Path undisturbed = node("undisturbed", folders);
        assertTrue(follow(undisturbed, calls, -1, new Random(0)));
        Map<String, ByteBuffer> right = decisive(undisturbed);
        int stopped = 0;
        for (int seed = 0; seed < TRIALS; seed++) {
            Random random = new Random(new SplittableRandom(seed).nextLong());
            Path machine = node("trial" + seed, folders);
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

    /** With only the folders that the plan names. */
    private Path node(String name, Set<String> folders) throws IOException {
        Path data = Files.createDirectories(folder.resolve(name).resolve("data"));
        for (Path entry : Trees.entries(folder.resolve("nodes/node2/data"))) {
            if (Files.isRegularFile(entry)) {
                Files.copy(entry, data.resolve(entry.getFileName()));
            } else if (folders.contains(entry.getFileName().toString())) {
                Samples.copy(entry, data.resolve(entry.getFileName()));
            }
        }
        return data.getParent();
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
        switch (bytes.length == 0 ? 0 : random.nextInt(5)) {
            case 0 -> Files.delete(file);
            case 1 -> Files.write(file, Arrays.copyOf(bytes, random.nextInt(bytes.length)));
            case 2 -> Files.write(file, bytes, StandardOpenOption.APPEND);
            case 3 -> Files.write(file.resolveSibling(LogFolder.segmentName(5000 + random.nextInt(1000))), bytes);
            default -> {
                // Kafka's checksum covers the last byte of every batch.
                bytes[bytes.length - 1] ^= 1;
                Files.write(file, bytes);
            }
        }
    }

    /** The sound batches of every segment, and the files from which the controller starts. */
    private static Map<String, ByteBuffer> decisive(Path machine) throws IOException {
        Map<String, ByteBuffer> files = new TreeMap<>();
        for (Map.Entry<String, ByteBuffer> file : InterruptedFixTest.files(machine).entrySet()) {
            String name = file.getKey();
            boolean ofMetadata = name.startsWith("data/" + MetadataRepair.FOLDER);
            if (ofMetadata && (name.endsWith(".log") || name.endsWith("checkpoint"))) {
                files.put(name, file.getValue());
            } else if (name.matches(".*/.*/[0-9]{20}\\.log") && !name.contains("-metadata-")) {
                files.put(name, soundBatches(machine.resolve(name), file.getValue()));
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
