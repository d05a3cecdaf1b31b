package kraftaudit.fuzz;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import kraftaudit.audit.cli.InProcess;

/**
 * What a fuzzer calls: one file of a small capture is replaced by bytes that the fuzzer made, and a command reads the capture.
 * Whatever the bytes are, the command has to answer, and never with "a fault of kraft-audit itself". Byte 0 chooses the command,
 * byte 1 the file. If byte 2 is even, the checksums of all batches are repaired first: a fuzzer does not get past them alone.
 */
public final class CommandsFuzz {
    private static final int HEAD = 3;
    private static final int LENGTH_AT = 8;
    private static final int CHECKSUM_AT = 17;
    private static final int CHECKED_FROM = 21;

    private static final List<List<String>> COMMANDS = List.of(List.of("audit"), List.of("audit", "--details"),
        List.of("audit", "--format", "json"), List.of("audit", "--stopped", "--format", "sarif"), List.of("dump"),
        List.of("dump", "--format", "csv"), List.of("changes", "--details"), List.of("state"), List.of("voters"),
        List.of("describe"), List.of("compare"), List.of("timeline"), List.of("recover", "--voters", "1", "--plan"),
        List.of("partitions", "--stopped"));
    private static final int SLICE = 3000;
    private static final String NOTES = "kraft-audit-collect.txt";
    private static final String INDEX = "__cluster_metadata-0/00000000000000000007.index";
    private static final List<String> FILES = List.of("__cluster_metadata-0/00000000000000000000.log",
        "__cluster_metadata-0/00000000000000000007.log", "__cluster_metadata-0/00000000000000000007-0000000001.checkpoint",
        "__cluster_metadata-0/quorum-state", "__cluster_metadata-0/leader-epoch-checkpoint",
        "__cluster_metadata-0/partition.metadata", "meta.properties", INDEX, NOTES, "server.properties",
        "replication-offset-checkpoint", "a-0/partition.metadata", "a-0/leader-epoch-checkpoint", "a-0/00000000000000000000.log",
        "../node2/kraft-audit-partitions.txt");

    private static final Path CAPTURE = capture();

    private CommandsFuzz() {
    }

    /** Writes the files of the sound capture as inputs to begin with, one for each command and file, and real batches. */
    public static void main(String[] folder) throws IOException {
        Path seeds = Files.createDirectories(Path.of(folder[0]));
        for (byte[] seed : seeds()) {
            Files.write(seeds.resolve("seed-" + seed[0] + "-" + seed[1]), seed);
        }
        ByteBuffer real = ByteBuffer.wrap(Files.readAllBytes(Path.of("samples/night-of-trouble/node1", FILES.get(0))));
        for (int at = 0; at + CHECKED_FROM < real.limit(); at += LENGTH_AT + Integer.BYTES + real.getInt(at + LENGTH_AT)) {
            int length = Math.min(SLICE, real.limit() - at);
            Files.write(seeds.resolve("real-" + at), ByteBuffer.allocate(HEAD + length).put((byte) (at % COMMANDS.size()))
                .put((byte) 1).put((byte) 0).put(real.array(), at, length).array());
        }
    }

    static List<byte[]> seeds() throws IOException {
        Path sound = Files.createTempDirectory("kraft-audit-seeds");
        write(sound);
        byte[][] seeds = new byte[COMMANDS.size() * FILES.size()][];
        for (int i = 0; i < seeds.length; i++) {
            byte[] file = Files.readAllBytes(sound.resolve("node1").resolve(FILES.get(i % FILES.size())));
            seeds[i] = ByteBuffer.allocate(HEAD + file.length).put((byte) (i / FILES.size())).put((byte) (i % FILES.size()))
                .put((byte) 0).put(file).array();
        }
        delete(sound);
        // The last command reads all the files after the notes.
        return Stream.of(seeds).filter(seed -> seed[1] <= FILES.indexOf(NOTES) || seed[0] == COMMANDS.size() - 1).toList();
    }

    /** Called by Jazzer, which knows it by this name. */
    public static void fuzzerTestOneInput(byte[] input) {
        if (input.length < HEAD) {
            return;
        }
        List<String> command = COMMANDS.get((input[0] & 0xff) % COMMANDS.size());
        Path file = CAPTURE.resolve("node1").resolve(FILES.get((input[1] & 0xff) % FILES.size()));
        byte[] bytes = Arrays.copyOfRange(input, HEAD, input.length);
        if (input[2] % 2 == 0) {
            repairChecksums(bytes);
        }
        try {
            byte[] sound = Files.readAllBytes(file);
            Files.write(file, bytes);
            try {
                run(command);
            } finally {
                Files.write(file, sound);
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static void run(List<String> command) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int code = InProcess.run(Stream.concat(command.stream(), Stream.of("--verbose", CAPTURE.toString()))
            .toArray(String[]::new), new PrintWriter(out), new PrintWriter(err));
        // No file changes during a command, so a second read that fails is a bug too.
        if (code < 0 || code > 3 || err.toString().contains("a file cannot be read any more")) {
            throw new AssertionError(command + " ended with " + code + ": " + err + out);
        }
    }

    /** Of every batch whose length lies within the file. */
    private static void repairChecksums(byte[] file) {
        ByteBuffer buffer = ByteBuffer.wrap(file);
        for (long at = 0; at + CHECKED_FROM <= file.length;) {
            long end = at + LENGTH_AT + Integer.BYTES + buffer.getInt((int) at + LENGTH_AT);
            if (end < at + CHECKED_FROM || end > file.length) {
                return;
            }
            CRC32C checksum = new CRC32C();
            checksum.update(file, (int) at + CHECKED_FROM, (int) (end - at) - CHECKED_FROM);
            buffer.putInt((int) at + CHECKSUM_AT, (int) checksum.getValue());
            at = end;
        }
    }

    private static Path capture() {
        try {
            Path folder = Files.createTempDirectory("kraft-audit-fuzz");
            Runtime.getRuntime().addShutdownHook(new Thread(() -> delete(folder)));
            write(folder);
            return folder;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static void write(Path folder) throws IOException {
        SmallCapture.writeWithPartitions(folder);
        Files.writeString(folder.resolve("node1").resolve(NOTES), "kraft-audit collect 1\nhost h\ndirectory /d\n"
            + " at 2026-12-01T00:00:00Z\n lock free\n file 9 quorum-state\n".repeat(2));
        // One entry: the second record of the segment begins at byte 72.
        Files.write(folder.resolve("node1").resolve(INDEX), ByteBuffer.allocate(Long.BYTES).putInt(1).putInt(72).array());
    }

    private static void delete(Path folder) {
        try (Stream<Path> files = Files.walk(folder)) {
            files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
        } catch (IOException left) {
            // A temporary folder more does no harm.
        }
    }
}
