package kraftaudit.audit.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TimeZone;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The first screen and the findings of every sample, and whole outputs in every format for three of them, byte for byte, with
 * exit codes: a new rule changes about ten files, which a person can review. With {@code -Dgolden.rewrite=true} the files in
 * {@code expected/} are written instead, for a person to read the difference.
 */
class GoldenTest {
    /** Outputs of every sample, by file name. {@code SAMPLE} stands for its folder. */
    private static final Map<String, String> EVERY = sorted(
            "audit.txt", "audit SAMPLE",
            "findings.csv", "audit --format csv SAMPLE");

    /** Samples whose outputs are kept in every format. */
    private static final Set<String> WHOLE = Set.of("reconfiguration", "lost-voter-change", "made/never");

    /** Further outputs of these samples: every command in every format, but for those that have tests of their own. */
    private static final Map<String, String> FORMATS = formats();

    /** Outputs that only some samples have. */
    private static final Map<String, Map<String, String>> MORE = Map.of(
            "reconfiguration", sorted("voters-at-102.txt", "voters --at 102 SAMPLE", "voters-node2.txt", "voters SAMPLE/node2",
                    "describe-at-100.txt", "describe --at 100 SAMPLE", "state-at-100.txt",
                    "state --at 100 SAMPLE"),
            "lost-voter-change", sorted("voters-node1.txt", "voters SAMPLE/node1", "describe-at-55.txt",
            "describe --at 55 SAMPLE", "voters-node1-end.txt", "voters --at end SAMPLE/node1"),
            "night-of-trouble", sorted("changes.txt", "changes SAMPLE", "changes-net.txt",
                    "changes --net --since 137 --until 212 SAMPLE", "outages.txt", "changes --outages SAMPLE",
                    "state.txt", "state --at 212 SAMPLE", "state-payments.csv",
                    "state --name payments --at 09:08:40 --format csv SAMPLE"),
            "mv-4.5-without-cluster-id", sorted("audit-draft.txt", "audit --profile kip-1262-draft SAMPLE"),
            "mv-upgrade", sorted("audit-draft.txt", "audit --profile kip-1262-draft SAMPLE"),
            "static-to-dynamic", sorted("audit-stopped.txt", "audit --stopped SAMPLE", "voters-stopped.csv",
                    "voters --stopped --format csv SAMPLE", "describe-stopped.txt", "describe --stopped SAMPLE"),
            "dynamic-4.1", sorted("audit-stopped.txt", "audit --stopped SAMPLE"),
            "unclean-stop", sorted("audit-stopped.txt", "audit --stopped SAMPLE", "compare-stopped.txt",
            "compare --stopped SAMPLE"));

    /** What was run, and how it ended. */
    private static final String COMMANDS = "commands.txt";

    @ParameterizedTest
    @MethodSource("kraftaudit.written.Samples#names")
    void outputsAreThoseExpected(String sample) throws IOException {
        Path folder = Samples.folder(sample);
        Path expected = folder.resolve("expected");
        boolean rewrite = Boolean.getBoolean("golden.rewrite");
        if (rewrite) {
            // the audit says how many files it has seen, including these
            keepOnly(expected, wanted(sample).keySet());
        }
        SortedMap<String, String> before = contents(folder);
        SortedMap<String, String> outputs = outputs(sample, folder);
        assertEquals(before, contents(folder), "the input is as it was");
        if (rewrite) {
            for (var output : outputs.entrySet()) {
                Files.writeString(expected.resolve(output.getKey()), output.getValue());
            }
        }
        assertSame(contents(expected), outputs);
    }

    /** A file that differs in one character, and a file too many, must not pass. */
    @Slow
    @Test
    void canary() throws IOException {
        SortedMap<String, String> outputs = outputs("made/never", Samples.folder("made/never"));
        SortedMap<String, String> wrong = new TreeMap<>(outputs);
        wrong.computeIfPresent("audit.txt", (name, text) -> text.replaceFirst("M10", "M11"));
        assertThrows(AssertionError.class, () -> assertSame(wrong, outputs));
        SortedMap<String, String> more = new TreeMap<>(outputs);
        more.put("orphan.txt", "");
        assertThrows(AssertionError.class, () -> assertSame(more, outputs));
        assertSame(outputs, outputs);
    }

    @Slow
    @Test
    void theSameBytesInAnotherFolderLocaleAndTimeZone(@TempDir Path elsewhere) throws IOException {
        Path folder = Samples.folder("lost-voter-change");
        SortedMap<String, String> here = outputs("lost-voter-change", folder);
        Path copy = elsewhere.resolve("a b/lost-voter-change");
        try (Stream<Path> paths = Files.walk(folder)) {
            for (Path path : paths.toList()) {
                Files.createDirectories(copy.resolve(folder.relativize(path).toString()).getParent());
                if (Files.isRegularFile(path)) {
                    Files.copy(path, copy.resolve(folder.relativize(path).toString()));
                }
            }
        }
        Locale locale = Locale.getDefault();
        TimeZone zone = TimeZone.getDefault();
        try {
            Locale.setDefault(Locale.of("tr", "TR"));
            TimeZone.setDefault(TimeZone.getTimeZone("Pacific/Kiritimati"));
            assertSame(here, outputs("lost-voter-change", copy));
        } finally {
            Locale.setDefault(locale);
            TimeZone.setDefault(zone);
        }
    }

    private static void assertSame(SortedMap<String, String> expected, SortedMap<String, String> found) {
        assertEquals(new TreeSet<>(expected.keySet()), new TreeSet<>(found.keySet()), "the files in expected/");
        expected.forEach((file, text) -> assertEquals(text, found.get(file), file));
    }

    private static SortedMap<String, String> outputs(String sample, Path folder) {
        SortedMap<String, String> outputs = new TreeMap<>();
        StringBuilder commands = new StringBuilder();
        wanted(sample).forEach((file, command) -> {
            if (file.equals(COMMANDS)) {
                return;
            }
            StringWriter out = new StringWriter();
            StringWriter err = new StringWriter();
            String[] args = Arrays.stream(command.split(" ")).map(word -> word.replace("SAMPLE", folder.toString()))
                .toArray(String[]::new);
            int code = InProcess.run(args, new PrintWriter(out), new PrintWriter(err));
            // Only an answer for programs has to put its remarks on standard error.
            assertTrue(err.toString().isEmpty() || command.contains("--format") && err.toString().contains("on them is marked"),
                command + ": " + err);
            // Advice names the PATH as it was typed.
            String text = out.toString().replace("'" + folder + "'", "samples/" + sample)
                .replace(folder.toString(), "samples/" + sample);
            outputs.put(file, file.startsWith("findings") ? findings(text) : text);
            commands.append("exit ").append(code).append("  ").append(file).append("  kraft-audit ")
                    .append(command.replace("SAMPLE", "samples/" + sample)).append('\n');
        });
        outputs.put(COMMANDS, commands.toString());
        return outputs;
    }

    /** The header, then the rows of broken rules. */
    private static String findings(String outcomes) {
        return outcomes.lines().filter(line -> line.startsWith("cluster_id,") || line.contains(",broken,"))
            .map(line -> line + "\n")
                .collect(Collectors.joining());
    }

    /** The outputs of a sample: file names and command lines; none for the list of commands itself. */
    private static SortedMap<String, String> wanted(String sample) {
        SortedMap<String, String> wanted = new TreeMap<>(EVERY);
        wanted.putAll(WHOLE.contains(sample) ? FORMATS : Map.of());
        wanted.putAll(MORE.getOrDefault(sample, Map.of()));
        wanted.put(COMMANDS, "");
        return wanted;
    }

    private static void keepOnly(Path folder, Set<String> names) throws IOException {
        Files.createDirectories(folder);
        for (String name : contents(folder).keySet()) {
            if (!names.contains(name)) {
                Files.delete(folder.resolve(name));
            }
        }
        for (String name : names) {
            if (!Files.exists(folder.resolve(name))) {
                Files.createFile(folder.resolve(name));
            }
        }
    }

    /** Every file below a folder, by its name. */
    private static SortedMap<String, String> contents(Path folder) throws IOException {
        SortedMap<String, String> contents = new TreeMap<>();
        if (Files.isDirectory(folder)) {
            try (Stream<Path> paths = Files.walk(folder)) {
                for (Path path : paths.filter(Files::isRegularFile).toList()) {
                    contents.put(folder.relativize(path).toString().replace('\\', '/'),
                            new String(Files.readAllBytes(path), path.toString().contains("__cluster")
                            ? StandardCharsets.ISO_8859_1
                                    : StandardCharsets.UTF_8));
                }
            }
        }
        return contents;
    }

    private static Map<String, String> formats() {
        SortedMap<String, String> formats = sorted("audit-details.txt", "audit --details SAMPLE");
        for (List<String> question : Questions.all()) {
            String command = question.get(0);
            String format = question.get(2);
            if (!Set.of("timeline", "dump", "recover").contains(command) && !format.equals("sarif")) {
                formats.put(command + "." + format.replace("text", "txt").replace("markdown", "md"),
                    command + (format.equals("text") ? "" : " --format " + format) + " SAMPLE");
            }
        }
        return formats;
    }

    private static SortedMap<String, String> sorted(String... pairs) {
        SortedMap<String, String> map = new TreeMap<>();
        for (int i = 0; i < pairs.length; i += 2) {
            map.put(pairs[i], pairs[i + 1]);
        }
        return map;
    }
}
