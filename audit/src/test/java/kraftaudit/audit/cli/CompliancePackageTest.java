package kraftaudit.audit.cli;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TimeZone;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.output.ArchiveWriter;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.capture.CaptureFinder;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** {@code audit --output}: what is in the folder, that it repeats, and that nothing else is touched. */
class CompliancePackageTest {
    private static final Set<String> FILES =
        new TreeSet<>(Set.of("report.txt", "report.html", "outcomes.csv", "findings.csv", "incidents.csv", "voters.csv",
            "post-mortems.md",
            "voter-changes.csv", "controls.csv", "quorum-history.csv", "witnesses.csv",
            "columns.html", "coverage.csv", "diagnoses.csv", "plan.csv", "gaps.csv", "quorum.csv", "access-changes.csv",
            "evidence.csv", "evidence.sha256",
        "timeline.csv", "report.json", "report.sarif", "timeline.svg", "manifest.json", "manifest.sha256"));
    private static final Path SAMPLE = Samples.folder("lost-voter-change");

    @TempDir
    Path folder;

    private static SortedMap<String, byte[]> contents(Path root) throws IOException {
        SortedMap<String, byte[]> contents = new TreeMap<>();
        try (Stream<Path> walk = Files.walk(root)) {
            for (Path file : walk.filter(Files::isRegularFile).toList()) {
                contents.put(root.relativize(file).toString().replace('\\', '/'), Files.readAllBytes(file));
            }
        }
        return contents;
    }

    private static String sha256(byte[] bytes) throws Exception {
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
    }

    private static List<String> names(Path in) throws IOException {
        try (Stream<Path> list = Files.list(in)) {
            return list.map(p -> p.getFileName().toString()).sorted().toList();
        }
    }

    private SortedMap<String, byte[]> written(String name, Path input) throws IOException {
        Ran ran = Ran.run("audit", "--output", folder.resolve(name).toString(), input.toString());
        assertEquals("", ran.err());
        assertTrue(ran.code() <= 1, ran.toString());
        return contents(folder.resolve(name));
    }

    // ---- what is in it ----

    @Slow
    @Test
    void everyFileIsTheOutputOfItsCommand() throws Exception {
        SortedMap<String, byte[]> before = contents(SAMPLE);
        SortedMap<String, byte[]> written = written("out", SAMPLE);
        assertEquals(FILES, written.keySet());
        String sample = SAMPLE.toString();
        Map<String, String[]> commands = Map.of("report.txt", new String[] {"audit", "--details", sample}, "outcomes.csv",
            new String[] {"audit", "--format", "csv", sample}, "report.json", new String[] {"audit", "--format", "json", sample},
            "report.sarif", new String[] {"audit", "--format", "sarif", sample}, "voters.csv",
            new String[] {"voters", "--format", "csv", sample}, "timeline.csv",
            new String[] {"timeline", "--format", "csv", sample}, "timeline.svg",
            new String[] {"timeline", "--format", "svg", "--axis", "offset", sample});
        for (var command : commands.entrySet()) {
            assertEquals(Ran.run(command.getValue()).out().replace(" " + sample, " COPIES"),
                new String(written.get(command.getKey()), StandardCharsets.UTF_8)
                    .replaceFirst("  In these commands COPIES stands for .*\n", ""), command.getKey());
        }
        SortedMap<String, byte[]> after = contents(SAMPLE);
        assertEquals(before.keySet(), after.keySet());
        before.forEach((name, bytes) -> assertArrayEquals(bytes, after.get(name), name));
        assertEquals(List.of("out"), names(folder), "nothing beside the folder");
    }

    @Test
    void theManifestNamesEveryFileReadAndWritten() throws Exception {
        SortedMap<String, byte[]> written = written("out", SAMPLE);
        JsonNode manifest = new ObjectMapper().readTree(written.get("manifest.json"));
        Map<String, JsonNode> files = new HashMap<>();
        manifest.get("files").forEach(file -> files.put(file.get("name").asString(), file));
        SortedMap<String, byte[]> input = contents(SAMPLE);
        for (var file : input.entrySet()) {
            JsonNode listed = files.remove(file.getKey());
            if (listed == null) {
                // a folder that was not entered stands for what is in it
                String top = file.getKey().substring(0, file.getKey().lastIndexOf('/'));
                assertTrue(files.containsKey(top) && files.get(top).get("sha256Before").isNull(), file.getKey());
                continue;
            }
            assertEquals(sha256(file.getValue()), listed.get("sha256Before").asString(), file.getKey());
            assertEquals(sha256(file.getValue()), listed.get("sha256After").asString(), file.getKey());
            assertEquals(file.getValue().length, listed.get("length").asLong(), file.getKey());
            assertFalse(listed.get("changed").asBoolean());
            assertEquals(Files.getLastModifiedTime(SAMPLE.resolve(file.getKey())).toMillis(),
                Instant.parse(listed.get("modified").asString()).toEpochMilli(), file.getKey());
            assertFalse(listed.get("why").asString().isEmpty());
        }
        assertTrue(files.values().stream().allMatch(f -> f.get("sha256Before").isNull()), files.keySet()::toString);
        Set<String> outputs = new TreeSet<>();
        for (JsonNode output : manifest.get("outputs")) {
            outputs.add(output.get("name").asString());
            assertEquals(sha256(written.get(output.get("name").asString())), output.get("sha256").asString());
        }
        Set<String> others = new TreeSet<>(FILES);
        others.removeAll(Set.of("manifest.json", "manifest.sha256"));
        assertEquals(others, outputs);
        List<String> lines = new String(written.get("manifest.sha256"), StandardCharsets.UTF_8).lines().toList();
        assertEquals(sha256(written.get("manifest.json")) + "  manifest.json", lines.get(0));
        assertEquals(FILES.size() - 1, lines.size());
        JsonNode run = manifest.get("run");
        assertEquals("[\"audit\",\"--output\",\"" + folder.resolve("out") + "\",\"" + SAMPLE + "\"]",
            run.get("commandLine").toString());
        assertTrue(run.get("started").asString().compareTo(run.get("ended").asString()) <= 0);
        assertEquals(System.getProperty("java.version"), run.get("javaVersion").asString());
    }

    /** The hash that is printed last is that of the manifest. */
    @Slow
    @Test
    void stdoutHasTheVerdictAndTheHash() throws Exception {
        Ran ran = Ran.run("audit", "-o", folder.resolve("out").toString(), SAMPLE.toString());
        assertTrue(ran.out().startsWith("The change that added controller 4 as a voter was lost: "), ran.out());
        assertTrue(ran.flat().endsWith(sha256(Files.readAllBytes(folder.resolve("out/manifest.json"))) + " "), ran.flat());
        Ran worse = Ran.run("audit", "-o", folder.resolve("worse").toString(), Samples.folder("made/later-batch").toString());
        assertEquals(1, worse.code());
        assertEquals(1, new ObjectMapper().readTree(Files.readAllBytes(folder.resolve("worse/manifest.json"))).get("exitCode")
            .asInt());
    }

    @Slow
    @Test
    void anArchiveIsHashedItself() throws Exception {
        ArchiveWriter writer = new ArchiveWriter();
        contents(SAMPLE).forEach(writer::file);
        Path zip = Files.write(folder.resolve("copies.zip"), writer.zip());
        SortedMap<String, byte[]> packed = written("packed", zip);
        SortedMap<String, byte[]> plain = written("plain", SAMPLE);
        plain.keySet().stream().filter(n -> !n.startsWith("manifest") && !n.equals("report.html") && !n.equals("evidence.sha256"))
            .forEach(n -> assertArrayEquals(plain.get(n), packed.get(n), n));
        String html = new String(packed.get("report.html"), StandardCharsets.UTF_8);
        assertEquals(new String(plain.get("report.html"), StandardCharsets.UTF_8),
            html.replace(">copies.zip</dd>", ">lost-voter-change</dd>"), "only the name of the capture differs");
        JsonNode input = new ObjectMapper().readTree(packed.get("manifest.json")).get("inputs").get(0);
        assertEquals(sha256(Files.readAllBytes(zip)), input.get("sha256Before").asString());
        assertEquals(sha256(Files.readAllBytes(zip)), input.get("sha256After").asString());
        assertTrue(input.get("archive").asBoolean());
    }

    // ---- it repeats ----

    /** Another folder, made in another order, in another locale and time zone: only the manifest differs. */
    @Slow
    @Test
    void theSameBytesElsewhere() throws Exception {
        SortedMap<String, byte[]> here = written("here", SAMPLE);
        List<Map.Entry<String, byte[]>> files = new ArrayList<>(contents(SAMPLE).entrySet());
        Collections.reverse(files);
        Path copy = folder.resolve("a b/é/lost-voter-change");
        for (var file : files) {
            Files.createDirectories(copy.resolve(file.getKey()).getParent());
            Files.write(copy.resolve(file.getKey()), file.getValue());
        }
        Locale locale = Locale.getDefault();
        TimeZone zone = TimeZone.getDefault();
        try {
            Locale.setDefault(Locale.of("ar", "EG"));
            TimeZone.setDefault(TimeZone.getTimeZone("Pacific/Kiritimati"));
            SortedMap<String, byte[]> there = written("there", copy);
            assertEquals(FILES, there.keySet());
            FILES.stream().filter(n -> !n.startsWith("manifest")).forEach(n -> assertArrayEquals(here.get(n), there.get(n), n));
        } finally {
            Locale.setDefault(locale);
            TimeZone.setDefault(zone);
        }
    }

    // ---- where it may be written ----

    private void assertRefused(int code, String line, String output, String... more) throws IOException {
        SortedMap<String, byte[]> before = contents(folder);
        List<String> args = new ArrayList<>(List.of("audit", "-o", output));
        args.addAll(List.of(more));
        assertEquals(new Ran(code, "", "kraft-audit: " + line + "\n"), Ran.run(args.toArray(String[]::new)));
        assertEquals(before.keySet(), contents(folder).keySet(), "nothing is written");
        try (Stream<Path> walk = Files.walk(folder)) {
            assertTrue(walk.noneMatch(p -> p.getFileName().toString().startsWith(".kraft-audit")));
        }
    }

    @Test
    void neverIntoTheInput() throws Exception {
        Path input = folder.resolve("in");
        contents(SAMPLE).forEach((name, bytes) -> write(input.resolve(name), bytes));
        Path link = Files.createSymbolicLink(folder.resolve("link"), input.resolve("node1"));
        String in = input.toString();
        assertRefused(2, in + "/out: is inside the input " + in + ", which is never changed", in + "/out", in);
        assertRefused(2, in + ": is inside the input " + in + ", which is never changed", in, "--overwrite", in);
        assertRefused(2, link + "/x/y: is inside the input " + in + ", which is never changed", link + "/x/y", in);
        assertRefused(2, in + "/out/../node1/x: is inside the input " + in + ", which is never changed", in + "/out/../node1/x",
            in);
        String segment = in + "/node1/__cluster_metadata-0/00000000000000000000.log";
        assertRefused(2, in + "/node1/__cluster_metadata-0/o: is inside the input " + segment + ", which is never changed",
            in + "/node1/__cluster_metadata-0/o", segment);
        assertRefused(2, segment + ": is not a folder", segment, segment);
    }

    private static void write(Path file, byte[] bytes) {
        try {
            Files.createDirectories(file.getParent());
            Files.write(file, bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void aFolderThatHoldsSomethingOnlyWithOverwrite() throws Exception {
        Path out = Files.createDirectories(folder.resolve("out"));
        Files.writeString(out.resolve("mine"), "kept");
        Files.writeString(out.resolve("report.txt"), "old");
        assertRefused(2, out + ": is not empty; use --overwrite to write into it anyway", out.toString(), SAMPLE.toString());
        assertEquals(new Ran(2, "", "kraft-audit: --overwrite requires --output\n"),
            Ran.run("audit", "--overwrite", SAMPLE.toString()));
    }

    @Slow
    @Test
    void overwriteReplacesOnlyItsOwnFiles() throws Exception {
        Path out = Files.createDirectories(folder.resolve("out"));
        Files.writeString(out.resolve("mine"), "kept");
        Files.writeString(out.resolve("report.txt"), "old");
        assertTrue(Ran.run("audit", "-o", out.toString(), "--overwrite", SAMPLE.toString()).code() <= 1);
        SortedMap<String, byte[]> after = contents(out);
        assertEquals("kept", new String(after.remove("mine"), StandardCharsets.UTF_8));
        assertEquals(FILES, after.keySet());
        SortedMap<String, byte[]> fresh = written("fresh", SAMPLE);
        assertArrayEquals(fresh.get("report.txt"), after.get("report.txt"));
    }

    @Slow
    @Test
    void anEmptyFolderAndMissingParents() throws Exception {
        Files.createDirectories(folder.resolve("empty"));
        assertEquals(FILES, written("empty", SAMPLE).keySet());
        assertEquals(FILES, written("a/b/c", SAMPLE).keySet());
        assertEquals(List.of("a", "empty"), names(folder));
    }

    @Test
    void whatCannotBeWritten() throws Exception {
        Path file = Files.writeString(folder.resolve("file"), "x");
        assertRefused(2, file + ": is not a folder", file.toString(), SAMPLE.toString());
        assertRefused(2, file + "/x: is below a file", file + "/x", SAMPLE.toString());
        Path out = Files.createDirectories(folder.resolve("out/report.json")).getParent();
        assertRefused(2, out + ": has a folder named report.json", out.toString(), "--overwrite", SAMPLE.toString());
    }

    /** An input that cannot be audited leaves no folder. */
    @Test
    void nothingIsLeftOfARunThatFails() throws Exception {
        Path out = folder.resolve("out");
        Path empty = Files.createDirectories(folder.resolve("nothing"));
        assertRefused(3, empty + ": empty folder", out.toString(), empty.toString());
        assertFalse(Files.exists(out));
        assertRefused(2, "--output writes every format; --format csv applies only to standard output", out.toString(),
            "--format", "csv",
            SAMPLE.toString());
    }

    // ---- files that change under the audit ----

    private Path copied() throws IOException {
        Path copy = folder.resolve("copy");
        contents(SAMPLE).forEach((name, bytes) -> write(copy.resolve(name), bytes));
        return copy;
    }

    /** Does something once, when a number of bytes was read. */
    private static CaptureLoader.Progress when(long bytes, Runnable then) {
        return new CaptureLoader.Progress() {
            private long read;
            private boolean done;

            @Override
            public void total(long all) {
            }

            @Override
            public synchronized void read(long more) {
                read += more;
                if (read >= bytes && !done) {
                    done = true;
                    then.run();
                }
            }
        };
    }

    private static List<Finding> changed(CaptureInput input) {
        AuditReport report = Rules.check(input);
        return report.findings().stream().filter(f -> f.ruleId().equals("F01")).toList();
    }

    @Test
    void aFileThatGrowsWhileItIsRead() throws Exception {
        Path copy = copied();
        Path segment = copy.resolve("node2/__cluster_metadata-0/00000000000000000000.log");
        long length = Files.size(segment);
        Capture capture = CaptureFinder.find(List.of(copy));
        CaptureInput input = CaptureLoader.load(capture, Pipe.Settings.defaults(), when(1, () -> {
            try {
                Files.write(segment, new byte[7], StandardOpenOption.APPEND);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }));
        List<Finding> findings = changed(input);
        assertEquals(1, findings.size(), findings::toString);
        assertEquals("changed while it was read: its length went from " + length + " to " + (length + 7),
            findings.get(0).found());
        assertEquals("node2", findings.get(0).where().copy());
        assertEquals(List.of(), changed(CaptureLoader.load(CaptureFinder.find(List.of(copy)), Pipe.Settings.defaults(),
            CaptureLoader.Progress.NONE)));
    }

    private static void flipUnderItsOldTime(Path file) {
        try {
            FileTime time = Files.getLastModifiedTime(file);
            byte[] bytes = Files.readAllBytes(file);
            bytes[0] ^= 1;
            Files.write(file, bytes);
            Files.setLastModifiedTime(file, time);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until a file written now would get a later time than these. */
    private void tick(Path copied) throws IOException {
        Path clock = folder.resolve("clock");
        do {
            Files.writeString(clock, "");
        } while (Files.getLastModifiedTime(clock).equals(Files.getLastModifiedTime(copied)));
    }

    /** Counts what is read of a capture with hashes. */
    private static final class Counted implements CaptureLoader.Progress {
        private final AtomicLong total = new AtomicLong();
        private final AtomicLong read = new AtomicLong();

        @Override
        public void total(long bytes) {
            total.addAndGet(bytes);
        }

        @Override
        public void read(long bytes) {
            read.addAndGet(bytes);
        }
    }

    private static Counted counted(Path path) throws Exception {
        Counted counted = new Counted();
        CaptureLoader.load(CaptureFinder.find(List.of(path)), Pipe.Settings.defaults(), counted, true);
        return counted;
    }

    private static void assumeMarks() {
        assumeTrue(FileSystems.getDefault().supportedFileAttributeViews().contains("unix"),
            "elsewhere files are hashed once more at the end");
    }

    /**
     * A file that nobody touches is hashed once. One that has just been written could be written again in the same tick of the
     * clock, so it is hashed again.
     */
    @Test
    void everyFileIsHashedOnce() throws Exception {
        assumeMarks();
        Capture capture = CaptureFinder.find(List.of(SAMPLE));
        List<CapturedFile> files = Stream.concat(capture.directories().stream().flatMap(d -> d.files().stream()),
            capture.others().stream()).toList();
        long scanned = files.stream().filter(f -> f.name().endsWith(".log") || f.name().endsWith(".checkpoint"))
            .mapToLong(CapturedFile::length).sum();
        Counted counted = counted(SAMPLE);
        assertEquals(scanned + files.stream().mapToLong(CapturedFile::length).sum(), counted.total.get());
        assertEquals(counted.total.get(), counted.read.get());
    }

    /**
     * Bytes that change after they were hashed, with the same length and time: the change time of the file shows it, and so does
     * the second hash.
     */
    @Test
    void aFileWhoseBytesChangeUnderItsOldTime() throws Exception {
        Path copy = copied();
        long all = counted(copy).total.get();
        Path file = copy.resolve("node3/meta.properties");
        CaptureInput input = CaptureLoader.load(CaptureFinder.find(List.of(copy)), Pipe.Settings.defaults(),
            when(all, () -> flipUnderItsOldTime(file)), true);
        assertTrue(changed(input).stream().anyMatch(
            f -> f.found().equals("changed while it was read: its bytes have changed")
            && f.where().place().orElseThrow().file().equals("node3/meta.properties")), changed(input)::toString);
        int changed = input.files().files().stream().map(CapturedFile::name).toList().indexOf("node3/meta.properties");
        assertEquals(sha256(Files.readAllBytes(SAMPLE.resolve("node3/meta.properties"))),
            input.files().before().get(changed).sha256().orElseThrow());
        assertEquals(sha256(Files.readAllBytes(file)), input.files().after().get(changed).sha256().orElseThrow());
    }

    /** Bytes that change before they are hashed: both hashes are the same, but the change time of the file shows it. */
    @Test
    void aFileWhoseBytesChangeBeforeTheyAreHashed() throws Exception {
        assumeMarks();
        Path copy = copied();
        Path file = copy.resolve("node3/meta.properties");
        Pipe.Settings defaults = Pipe.Settings.defaults();
        tick(file);
        Pipe.Settings oneThread = new Pipe.Settings(defaults.profile(), defaults.schemas(), defaults.options(), 1);
        CaptureInput input = CaptureLoader.load(CaptureFinder.find(List.of(copy)), oneThread,
            when(1, () -> flipUnderItsOldTime(file)),
            true);
        assertTrue(changed(input).stream().anyMatch(f -> f.found().equals(
            "changed while it was read: it was written to, replaced or renamed, or its times or permissions changed")
            && f.where().place().orElseThrow().file().equals("node3/meta.properties")), changed(input)::toString);
    }

    /** A file that is gone at the end, and one that was replaced by another. */
    @Test
    void filesThatAreGoneOrReplaced() throws Exception {
        Path copy = copied();
        long all = counted(copy).total.get();
        Path gone = copy.resolve("node1/meta.properties");
        Path replaced = copy.resolve("node2/__cluster_metadata-0/00000000000000000000.log");
        long length = Files.size(replaced);
        CaptureInput input = CaptureLoader.load(CaptureFinder.find(List.of(copy)), Pipe.Settings.defaults(), when(all, () -> {
            try {
                Files.delete(gone);
                Files.delete(replaced);
                Files.write(replaced, new byte[5]);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }), true);
        assertEquals(Set.of("node1/meta.properties: changed while it was read: at the end of the audit: no such file or folder",
            "node2/__cluster_metadata-0/00000000000000000000.log: changed while it was read: its length went from " + length
            + " to 5"),
            changed(input).stream().map(f -> f.where().place().orElseThrow().file() + ": " + f.found())
            .filter(found -> found.contains("changed while")).collect(Collectors.toSet()));
    }
}
