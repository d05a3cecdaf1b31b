package kraftaudit.audit.manual;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.audit.cli.ExitCode;
import kraftaudit.audit.cli.Ran;
import kraftaudit.written.Samples;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The commands in the README and the manual run, and their links and scripts exist. */
class ManualTest {
    private static final Path ROOT = Samples.all().toAbsolutePath().normalize().getParent();
    /** A line of its own, or code within a line. */
    private static final Pattern EXAMPLE = Pattern.compile("(?m)(?:^ {4,}|`)(?:\\./|bin/)?kraft-audit ([a-z][^`|>#\\n]*)");
    private static final Pattern WORD = Pattern.compile("'([^']*)'|\"([^\"]*)\"|(\\S+)");

    @TempDir
    private Path folder;

    static List<Path> pages() throws IOException {
        try (Stream<Path> docs = Files.list(ROOT.resolve("docs"))) {
            return Stream.concat(Stream.of(ROOT.resolve("README.md")), docs.filter(page -> page.toString().endsWith(".md"))
                .sorted()).toList();
        }
    }

    static List<String> examples() throws IOException {
        Set<String> examples = new LinkedHashSet<>();
        for (Path page : pages()) {
            EXAMPLE.matcher(Files.readString(page).replace("\\\n", " ")).results().map(found -> found.group(1).strip())
                .filter(line -> line.contains(" ") && !line.startsWith("gui ")).forEach(examples::add);
        }
        assertTrue(examples.size() > 25, examples::toString);
        return List.copyOf(examples);
    }

    /** A sample stands in for the reader's own copies. The window has its own tests. */
    @ParameterizedTest
    @MethodSource("examples")
    void anExampleRuns(String example) {
        List<String> args = new ArrayList<>();
        WORD.matcher(example).results().map(found -> Stream.of(1, 2, 3).map(found::group).filter(Objects::nonNull).findFirst()
            .orElseThrow())
            .forEach(word -> args.add(args.isEmpty() ? word : real(args.get(args.size() - 1), word)));
        // With this option, the command would never end.
        args.remove("--follow");
        if (args.contains("--seal")) {
            Ran.run("collect", "--into", real("--into", "FOLDER"), real("", "/var/lib/kafka"));
        }
        Ran ran = Ran.run(args.toArray(String[]::new));
        assertTrue(ran.code() <= ExitCode.FINDINGS && !ran.out().isBlank(), () -> ran.code() + " " + ran.err());
    }

    private String real(String before, String word) {
        if (before.equals("--output") || before.equals("-o") || before.equals("--into")) {
            return folder.resolve("written").toString();
        }
        if (before.equals("verify")) {
            Ran.run("audit", "--output", folder.resolve(word).toString(), real("", "COPIES"));
            return folder.resolve(word).toString();
        }
        if (word.equals("copies")) {
            return real(before, "COPIES");
        }
        if (word.equals("/var/log/kafka")) {
            return ROOT.resolve("audit/src/test/logs/power-loss-after/node1/logs").toString();
        }
        if (word.equals("LOGS")) {
            return ROOT.resolve("audit/src/test/logs/disk-full").toString();
        }
        if (word.equals("/var/lib/kafka") || word.equals("LOG_DIRECTORY...")) {
            return Samples.folder("night-of-trouble").resolve("node1").toString();
        }
        if (word.equals("server.properties")) {
            return ROOT.resolve("audit/src/test/logs/power-loss-after/node1/server.properties").toString();
        }
        if (word.equals("HASH")) {
            return "0".repeat(64);
        }
        if (word.startsWith("samples/") || word.startsWith("audit/")) {
            return ROOT.resolve(word).toString();
        }
        if (word.equals("/captures")) {
            return ROOT.resolve("samples/made").toString();
        }
        if (word.equals("COMMAND")) {
            return "audit";
        }
        return word.matches("COPIES|CAPTURES|PATH\\.*|/?captures.*") ? Samples.folder("night-of-trouble").toString() : word;
    }

    @ParameterizedTest
    @MethodSource("pages")
    void headingsAndScenariosExist(Path page) throws IOException {
        String text = Files.readString(page);
        for (Matcher link = Pattern.compile("]\\((?!http)([^)#]*)#([^)]+)\\)").matcher(text); link.find();) {
            assertTrue(Files.readAllLines(link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1))).stream()
                .filter(line -> line.startsWith("#"))
                .map(line -> line.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9 _-]", "").strip().replace(' ', '-'))
                .anyMatch(link.group(2)::equals), link.group());
        }
        for (Matcher scenario = Pattern.compile("harness/capture ([a-z-]+)").matcher(text); scenario.find();) {
            assertTrue(Files.exists(ROOT.resolve("samples/harness/scenarios/" + scenario.group(1) + ".sh")), scenario.group());
        }
        assertTrue(page.endsWith("README.md") || Files.readString(ROOT.resolve("docs/README.md")).contains("("
            + page.getFileName() + ")"), "the manual's index lists every page");
    }
}
