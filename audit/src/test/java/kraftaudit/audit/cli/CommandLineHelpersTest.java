package kraftaudit.audit.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import kraftaudit.audit.cli.shell.ProgressLine;
import kraftaudit.audit.output.casefile.Columns;
import kraftaudit.audit.print.Suggestions;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import tools.jackson.databind.ObjectMapper;

/** What helps people at a terminal: suggestions, argument files, completion, the man page, progress. */
class CommandLineHelpersTest {
    private static final String SAMPLE = Samples.folder("static-3.9").toString();

    @TempDir
    Path folder;

    // ---- did you mean ----

    @ParameterizedTest
    @CsvSource({"adit, audit", "tiemline, timeline", "vooters, voters", "DUMP, dump", "compre, compare", "descibe, describe",
        "rule, rules"})
    void misspeltCommands(String word, String meant) {
        assertEquals(new Ran(2, "", "kraft-audit: no command '" + word + "'; did you mean " + meant + "?\n"),
            Ran.run(word, SAMPLE));
    }

    @ParameterizedTest
    @CsvSource({"--formt, --format", "--stoped, --stopped", "--ouput=x, --output", "--hihg-watermark, --high-watermark",
        "--hlp, --help"})
    void misspeltOptions(String word, String meant) {
        assertEquals(new Ran(2, "", "kraft-audit: unknown option: '" + word + "'; did you mean " + meant + "?\n"),
            Ran.run("audit", word, SAMPLE));
    }

    @ParameterizedTest
    @ValueSource(strings = {"xyzzy", "q"})
    void noSuggestionIfNothingIsClose(String word) {
        assertEquals(new Ran(2, "", "kraft-audit: no command '" + word + "'\n"), Ran.run(word, SAMPLE));
    }

    /** Counted by hand: swapping two neighbours is one step, and so is adding, dropping or replacing a letter. */
    @ParameterizedTest
    @CsvSource({"ab, ba, 1", "audit, adit, 1", "audit, audits, 1", "audit, audet, 1", "'', abc, 3", "kitten, sitting, 3",
        "same, same, 0"})
    void distances(String a, String b, int distance) {
        assertEquals(distance, Suggestions.distance(a, b));
        assertEquals(distance, Suggestions.distance(b, a));
    }

    // ---- files of arguments ----

    @Test
    void argumentsFromAFile() throws Exception {
        Path file = folder.resolve("arguments");
        Files.writeString(file, "voters # of all\n--format csv\n\"" + SAMPLE + "\"\n");
        assertEquals(Ran.run("voters", "--format", "csv", SAMPLE), Ran.run("@" + file));
        Files.writeString(file, "--format csv");
        assertEquals(Ran.run("voters", "--format", "csv", SAMPLE), Ran.run("voters", "@" + file, SAMPLE));
    }

    @Test
    void aFolderIsNotAFileOfArguments() {
        assertEquals(new Ran(2, "", "kraft-audit: @" + folder
            + ": this is a folder, not a file with arguments; write a PATH that begins with @ as ./@" + folder + "\n"),
            Ran.run("audit", "@" + folder));
        Ran none = Ran.run("audit", "@nothing-of-this-name");
        assertEquals(3, none.code());
        assertEquals("kraft-audit: @nothing-of-this-name: no such file or folder\n", none.err());
    }

    // ---- what is generated from the definitions ----

    @Test
    void theManPageHasEveryCommandAndOption() {
        String page = Ran.run("man").out();
        assertTrue(page.startsWith(".TH KRAFT-AUDIT 1 "), page);
        for (CommandLine command : CommandLineTool.whole().getSubcommands().values()) {
            assertTrue(page.contains("\n.SS \"" + command.getCommandName() + "\"\n"), command.getCommandName());
            for (OptionSpec option : command.getCommandSpec().options()) {
                assertTrue(page.contains(option.longestName().replace("-", "\\-")), option.longestName());
            }
        }
        assertFalse(page.contains("${"), page);
        assertTrue(page.lines().allMatch(l -> !l.startsWith(".") || l.matches("\\.(TH|SH|SS|PP|TP|nf|fi|RS|RE)( .*)?")), page);
    }

    /** The script completes commands, options and their values, in a real bash. */
    @Test
    void bashCompletes() throws Exception {
        Path script = Files.writeString(folder.resolve("completion"), Ran.run("completion", "bash").out());
        assertEquals(List.of("voters"), completed(script, "kraft-audit", "vo"));
        assertEquals(List.of("--format"), completed(script, "kraft-audit", "audit", "--form"));
        assertEquals(List.of("text", "csv", "json"), completed(script, "kraft-audit", "voters", "--format", ""));
        assertEquals(List.of("PARTITION_CHANGE_RECORD"), completed(script, "kraft-audit", "dump", "--type", "PARTITION_CH"));
        assertEquals(List.of("V22", "V23"), completed(script, "kraft-audit", "explain", "V2").subList(2, 4));
        assertTrue(Ran.run("completion", "zsh").out().contains("compinit"));
    }

    private static List<String> completed(Path script, String... words) throws Exception {
        StringBuilder array = new StringBuilder();
        for (String word : words) {
            array.append(" '").append(word).append("'");
        }
        Process bash = new ProcessBuilder("bash", "-c",
            "source '" + script + "'; COMP_WORDS=(" + array + "); COMP_CWORD=" + (words.length - 1)
            + "; COMP_LINE='" + String.join(" ", words)
            + "'; _complete_kraft-audit 2>/dev/null; printf '%s\\n' \"${COMPREPLY[@]}\"")
            .redirectErrorStream(true).start();
        List<String> lines = new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        assertEquals(0, bash.waitFor(), lines::toString);
        return lines;
    }

    /** Every shell asks this command for the names of copies. Words that are not files belong to the command line. */
    @Test
    void namesOfCopies() {
        assertEquals(new Ran(0, "node1\nnode2\nnode3\n", ""), Ran.run("completion", "--copies", "recover", SAMPLE, ""));
        for (String shell : List.of("bash", "zsh", "fish", "powershell")) {
            String script = Ran.run("completion", shell).out();
            assertTrue(script.contains("kraft-audit completion --copies"), shell);
            assertTrue(script.contains("PARTITION_CHANGE_RECORD") && script.contains("V23"), shell);
        }
    }

    @Test
    void everySchemaIsPrinted() throws Exception {
        for (String name : CommandLineTool.documents().keySet()) {
            assertTrue(new ObjectMapper().readTree(Ran.run("schema", name).out()).get("$schema").asString()
                .endsWith("2020-12/schema"), name);
        }
        assertEquals(new Ran(2, "", "kraft-audit: no schema 'adit'; did you mean audit? ("
            + String.join(", ", CommandLineTool.documents().keySet()) + ")\n"),
            Ran.run("schema", "adit"));
    }

    /** The help and the README name the columns that the table really has. */
    @Slow
    @Test
    void columnsAreDocumented() throws Exception {
        String readme = Files.readString(Samples.all().resolveSibling("docs/formats.md"));
        List<List<String>> tables = new ArrayList<>(Questions.all());
        tables.removeIf(question -> !question.contains("csv"));
        tables.add(List.of("rules", "--format", "csv"));
        for (List<String> table : tables) {
            String command = table.get(0);
            List<String> args = new ArrayList<>(table);
            args.addAll(command.equals("rules") ? List.of() : List.of(SAMPLE));
            String header = Ran.run(args.toArray(String[]::new)).lines().get(0);
            assertTrue(Ran.run(command, "--help").flat().contains("Its columns: " + header.replace(",", ", ")), header);
            // The tables of a case folder are on a generated page.
            String file = Map.of("audit", "outcomes", "check", "controls").getOrDefault(command, command) + ".csv";
            assertTrue(readme.contains("- `" + command + "`: `" + header + "`.\n")
                || Columns.all().stream().anyMatch(generated -> generated.files().contains(file)),
                "docs/formats.md lacks " + command + ": " + header);
        }
    }

    @Test
    void helpAsACommand() {
        assertEquals(Ran.run("--help"), Ran.run("help"));
        assertEquals(Ran.run("audit", "--help"), Ran.run("help", "audit"));
    }

    @Test
    void everyCommandHasHelpWithExamples() {
        for (String command : CommandLineTool.whole().getSubcommands().keySet()) {
            Ran help = Ran.run(command, "--help");
            assertEquals(0, help.code(), command);
            assertEquals("", help.err());
            assertTrue(help.out().contains("Usage: kraft-audit " + command) && help.out().contains("Examples:\n  "), help.out());
            assertTrue(help.out().lines().allMatch(l -> l.length() <= 100), help.out());
        }
        assertEquals(new TreeSet<>(CommandLineTool.whole().getSubcommands().keySet()), new TreeSet<>(Ran.run("--help").out()
            .replaceAll("(?s).*Start here:\n(.*)Options:.*", "$1").lines().filter(l -> l.startsWith(" "))
            .map(l -> l.strip().split(" ")[0]).toList()));
    }

    // ---- colours, width, progress ----

    private static String on(Terminal terminal, String... args) {
        StringWriter out = new StringWriter();
        InProcess.run(args, new PrintWriter(out), new PrintWriter(new StringWriter()), terminal);
        return out.toString();
    }

    @Test
    void coloursAndWidthAreThoseOfTheTerminal() {
        Terminal wide = new Terminal(true, 140, false);
        assertTrue(on(wide, "audit", SAMPLE).contains("\u001b["));
        assertFalse(on(wide, "audit", "--color", "never", SAMPLE).contains("\u001b["));
        assertTrue(on(Terminal.NONE, "audit", "--color=always", SAMPLE).contains("\u001b["));
        for (String command : List.of("audit", "voters", "describe", "compare", "timeline")) {
            String plain = on(new Terminal(false, 140, false), command, SAMPLE);
            assertTrue(plain.lines().allMatch(l -> l.length() <= 140), command);
            String narrow = on(new Terminal(false, 80, false), command, SAMPLE);
            assertTrue(narrow.lines().allMatch(l -> l.codePointCount(0, l.length()) <= 80), () -> command + narrow);
        }
        assertTrue(on(new Terminal(false, 140, false), "audit", SAMPLE).lines().anyMatch(l -> l.length() > 100));
    }

    /** Nothing within the first second, then one line that says how far it is, and nothing at the end. */
    @Test
    void progressIsOneLineThatGoesAway() {
        AtomicLong clock = new AtomicLong();
        StringWriter err = new StringWriter();
        try (ProgressLine line = new ProgressLine(new PrintWriter(err), clock::get)) {
            line.total(10_000_000_000L);
            line.read(1_000_000_000L);
            clock.set(900_000_000L);
            line.read(1);
            assertEquals("", err.toString());
            clock.set(2_000_000_000L);
            line.read(999_999_999L);
            assertEquals("\rreading  20%  2.0 GB of 10 GB  1.0 GB/s  8 s left", err.toString());
            clock.set(2_100_000_000L);
            line.read(1);
            assertEquals(1, err.toString().chars().filter(c -> c == '\r').count(), "not too often");
            clock.set(10_000_000_000L);
            line.read(7_999_999_999L);
            assertTrue(err.toString().endsWith("\rreplaying and auditing" + " ".repeat(27)), err.toString());
        }
        assertTrue(err.toString().endsWith("\r" + " ".repeat(22) + "\r"), err.toString());
    }

    @ParameterizedTest
    @CsvSource({"0, 0 B", "999, 999 B", "1000, 1.0 kB", "25300, 25 kB", "9999999, 10.0 MB", "123456789012, 123 GB"})
    void bytes(long bytes, String shown) {
        assertEquals(shown, ProgressLine.bytes(bytes));
    }

    @Test
    void verboseTellsOnStderrAndQuietDoesNot() {
        Ran plain = Ran.run("voters", SAMPLE);
        Ran verbose = Ran.run("voters", "-v", SAMPLE);
        assertEquals(plain.out(), verbose.out());
        assertEquals("", plain.err());
        assertTrue(verbose.err().startsWith("kraft-audit: found 3 log directories with "), verbose.err());
        assertEquals("", Ran.run("voters", "-v", "-q", SAMPLE).err());
    }
}
