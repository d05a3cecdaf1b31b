package kraftaudit.audit.output;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import kraftaudit.audit.cli.Ran;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** One capture in the forms that people bring. An ordinary form gets the clean answer; any other is named in the first line. */
class PackedFormsTest {
    private static final Path SAMPLE = Samples.folder("lost-voter-change");
    /** Only node3 has the branch that won. Without it, the advice would be the dead branch. */
    private static final String LOG = "node3/__cluster_metadata-0";
    private static final String SEGMENT = LOG + "/00000000000000000000.log";
    private static final String BANNER = "Defaulted container \"kafka\" out of: kafka, init (init)\n";
    private static final Ran CLEAN = Ran.run("voters", "--format", "csv", SAMPLE.toString());

    @TempDir
    Path folder;
    private Map<String, byte[]> files;

    @BeforeEach
    void load() throws IOException {
        files = Packer.files(SAMPLE, "");
        files.keySet().removeIf(name -> !name.startsWith("node"));
    }

    private Map<String, byte[]> take(String prefix) {
        Map<String, byte[]> taken = new TreeMap<>(files);
        taken.keySet().removeIf(name -> !name.startsWith(prefix));
        files.keySet().removeAll(taken.keySet());
        return taken;
    }

    private Path written() throws IOException {
        Path root = Files.createTempDirectory(folder, "form");
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            Files.createDirectories(root.resolve(file.getKey()).getParent());
            Files.write(root.resolve(file.getKey()), file.getValue());
        }
        return root;
    }

    private void assertClean() throws IOException {
        assertEquals(CLEAN, Ran.run("voters", "--format", "csv", written().toString()), files.keySet().toString());
    }

    private void assertNamed(String name, String cause, String... options) throws IOException {
        Ran ran = Ran.run(Stream.concat(Stream.of("audit", written().toString()), Stream.of(options)).toArray(String[]::new));
        String first = ran.flat().split("Cluster ")[0];
        assertTrue(first.contains("Not read: ") && first.contains(name) && first.contains(cause), first + ran.err());
        assertEquals(1, ran.code());
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    static LongStream seeds() {
        return LongStream.range(0, 20);
    }

    /** A property: no choice of formats, names, banners, folders and nesting changes the answer. */
    @Slow
    @ParameterizedTest
    @MethodSource("seeds")
    void anyPackingGivesTheCleanAnswer(long seed) throws IOException {
        SplittableRandom random = new SplittableRandom(seed);
        List<String> endings = List.of("", ".tar", ".zip", ".tar (1).gz", ".log", " #.bin");
        for (int round = 0; round < 4; round++) {
            String prefix = round == 3 && random.nextBoolean() ? "" : "node" + random.nextInt(1, 5);
            byte[] packed = Packer.values()[random.nextInt(Packer.values().length)].pack(take(prefix));
            files.put(prefix + "x/".repeat(random.nextInt(3)) + "p" + endings.get(random.nextInt(endings.size())),
                bytes(BANNER.repeat(random.nextInt(3)) + text(packed)));
        }
        assertClean();
    }

    @Slow
    @ParameterizedTest
    @EnumSource
    void everyFormatIsReadAndItsDamageNamed(Packer packer) throws IOException {
        byte[] packed = packer.pack(take("node3"));
        files.put("node3/server.log", bytes("started"));
        files.put("node3.bin", packed);
        assertClean();
        files.put("node3.bin", bytes(text(packed).replace("\n", "\r\n")));
        assertNamed("node3.bin", "line ends");
        files.put("node3.bin", ("\ufeff" + text(packed)).getBytes(StandardCharsets.UTF_16LE));
        assertNamed("node3.bin", "PowerShell");
        files.put("node3.bin", Arrays.copyOf(packed, packed.length / 2));
        assertNamed("node3.bin", "");
    }

    @Test
    void bystandersChangeNothing() throws IOException {
        files.put("._node3.tar", bytes("\0\5\26\7"));
        files.put("server.log.1.gz", Packer.GZ.compress(bytes("started\n")));
        files.put("node1/pictures.zip", Packer.ZIP.pack(Map.of("a.png", bytes("x"))));
        files.put("node3.tgz", Packer.GZ.pack(Packer.files(SAMPLE.resolve("node3"), "var/lib/kafka/")));
        files.put(SEGMENT.replace(".log", " - Copy.log"), files.get(SEGMENT));
        IntStream.range(0, 60).forEach(number -> files.put("server.log." + number, new byte[0]));
        assertClean();
        assertFalse(Ran.run("audit", "--details", written().toString()).flat().contains("NOT YET"));
    }

    @Test
    void brokenArchivesAreAllNamedAndStopNothing() throws IOException {
        files.put("dead-host.tar", new byte[0]);
        files.put("node1/pictures.zip", bytes("PK\3\4cut"));
        assertNamed("dead-host.tar (an empty file", "node1/pictures.zip (truncated");
        Ran ran = Ran.run("voters", "--format", "csv", SAMPLE.toString(), written().resolve("dead-host.tar").toString());
        assertEquals(CLEAN.out(), ran.out());
        assertTrue(ran.err().contains("Not read: dead-host.tar"), ran.err());
    }

    @Test
    void linksAbsolutePathsAndTextBetweenTars() throws IOException {
        ArchiveWriter tar = new ArchiveWriter().link("/node3/logs", "elsewhere").file("first", files.remove(SEGMENT));
        take("node3").forEach((name, content) -> tar.file("/" + name, content).hardLink(name, "/" + name));
        files.put("two.tar", bytes(text(Packer.TAR.pack(take("node1"))) + BANNER + text(tar.hardLink(SEGMENT, "first").tar())
            + "pod \"debug\" deleted\n"));
        assertClean();
    }

    @ParameterizedTest
    @CsvSource({"0.log, 0 (1).log", "meta.properties, meta copy.properties", "data-0, data-0.bak", "data-0, data-0-20261217"})
    void renamedFilesAndFoldersAreRead(String from, String to) throws IOException {
        take("node3").forEach((name, content) -> files.put(name.replace(from, to), content));
        assertClean();
    }

    @Test
    void aNodeInAnotherNodesFolderIsNoPartition() throws IOException {
        take("node3").forEach((name, content) -> files.put(name.replace("node3", "node2/controller-3"), content));
        assertClean();
    }

    @Test
    void whatIsUncertainIsNamed() throws IOException {
        byte[] segment = files.get(SEGMENT);
        files.put(SEGMENT, bytes(text(segment).replace("\n", "\r\n")));
        assertNamed(SEGMENT, "line ends");
        files.put(SEGMENT.replace(".log", " (1).log"), files.remove(SEGMENT));
        files.put(SEGMENT.replace(".log", " (2).log"), segment);
        assertNamed("(1).log", "1 more file");
        take("node3").forEach((name, content) -> files.put("d/".repeat(70) + name, content));
        assertNamed("d/d/", "64 folders deep");
    }

    @Test
    void encodingsOfSmallFilesAreNamed() throws IOException {
        files.compute("node3/meta.properties", (name, content) -> text(content).getBytes(StandardCharsets.UTF_16));
        assertClean();
        files.put("node2/meta.properties", "\ufeffnode.id=2\nversion=1\n".getBytes(StandardCharsets.UTF_8));
        String report = Ran.run("audit", "--details", written().toString()).flat();
        assertTrue(report.contains("UTF-16") && report.contains("byte order mark"), report);
    }

    @Test
    void nestedArchivesShareTheLimits() throws IOException {
        byte[] inner = Packer.GZ.pack(Map.of("zeros", new byte[60_000]));
        files.put("outer.zip", Packer.ZIP.pack(Map.of("a.tgz", inner, "b.tgz", inner)));
        assertClean();
        assertNamed("outer.zip/b.tgz", "--archive-max-bytes", "--archive-max-bytes=100K");
        assertNamed("outer.zip/b.tgz", "--archive-max-entries", "--archive-max-entries=3");
        assertNamed("outer.zip/a.tgz", "--archive-max-depth", "--archive-max-depth=1");
    }

    @Test
    void preallocatedIndexesHardlyCount() throws IOException {
        files.put("node3/orders-0/00000000000000000000.index", new byte[10 << 20]);
        files.put("node3.tar.zst", Packer.ZSTD.pack(take("node3")));
        assertEquals(CLEAN, Ran.run("voters", "--format", "csv", "--archive-max-bytes=1M", written().toString()));
    }

    @Test
    void aCopyIsChosenByItsPath() throws Exception {
        files.put("third.tar", Packer.TAR.pack(take("node3")));
        Path root = written();
        for (Map.Entry<String, String> from : Map.of("NODE2", "node2", root + "/node2/", "node2", root + "/third.tar", "node3")
            .entrySet()) {
            Ran ran = Ran.run("recover", "--plan", "--voters", "3", "--format", "json", "--from", from.getKey(), root.toString());
            assertEquals(from.getValue(), ran.json().path("source").path("copy").asString(), ran.err());
        }
    }
}
