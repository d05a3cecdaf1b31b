package kraftaudit.audit.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kraftaudit.audit.cli.ExitCode;
import kraftaudit.audit.cli.Ran;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The output in the manual is real. {@code -Dgolden.rewrite=true} rewrites it. */
class ShownOutputTest {
    /** A comment that says which paragraphs to show, the command, and its output. */
    private static final Pattern BLOCK = Pattern.compile(
        "(?s)(<!-- (?:all|paragraphs (-?\\d+)(?:-(\\d+))?) -->\n```console\n\\$ kraft-audit ([^\n]*)\n).*?```\n");
    /** Relative, so that the output does not depend on where the project is. */
    private static final String SAMPLES = Path.of("").toAbsolutePath().relativize(Samples.all()) + "/";
    private static final Map<String, String> OUTPUTS = new HashMap<>();

    @ParameterizedTest
    @MethodSource("kraftaudit.audit.manual.ManualTest#pages")
    void aPageShowsWhatItsCommandsPrint(Path page) throws IOException {
        String text = Files.readString(page);
        String current = BLOCK.matcher(text)
            .replaceAll(block -> Matcher.quoteReplacement(block.group(1) + excerpt(block) + "\n```\n"));
        if (Boolean.getBoolean("golden.rewrite")) {
            Files.writeString(page, current);
            return;
        }
        assertEquals(current, text, page.getFileName() + " is out of date; -Dgolden.rewrite=true rewrites its output");
    }

    private static String excerpt(MatchResult block) {
        List<String> paragraphs = List.of(OUTPUTS.computeIfAbsent(block.group(4), ShownOutputTest::output).split("\n\n"));
        int from = 0;
        int to = paragraphs.size();
        if (block.group(2) != null) {
            int first = Integer.parseInt(block.group(2));
            if (first < 0) {
                from = paragraphs.size() + first;
            } else {
                from = first - 1;
                to = block.group(3) == null ? first : Integer.parseInt(block.group(3));
            }
        }
        List<String> shown = new ArrayList<>();
        if (from > 0) {
            shown.add("...");
        }
        shown.add(String.join("\n\n", paragraphs.subList(from, to)));
        if (to < paragraphs.size()) {
            shown.add("...");
        }
        return String.join("\n", shown);
    }

    private static String output(String command) {
        Ran ran = Ran.run(command.replace("samples/", SAMPLES).split(" "));
        assertTrue(ran.code() <= ExitCode.FINDINGS, command + ": " + ran.err());
        return ran.out().replace(SAMPLES, "samples/").replace("\r\n", "\n").stripTrailing();
    }

    /** Runs the recipe's calls of fix.sh as they are printed. */
    @Slow
    @Test
    @DisabledOnOs(OS.WINDOWS)
    void theRepairInTheRecipeLetsNoShortReplicaLead(@TempDir Path folder) throws Exception {
        String practice = folder.resolve("practice").toString();
        Captures.unpack(Samples.folder("emergencies").resolve("power-loss.tar.xz"), Path.of(practice));
        Ran.run("plan", practice, "--stopped", "--output", folder.resolve("fix").toString());

        List<String> commands = Files.readAllLines(Samples.all().resolveSibling("docs/recipes.md")).stream()
            .filter(line -> line.contains("DATA=practice")).toList();
        Process shell = new ProcessBuilder("sh", "-ec", String.join("\n", commands)).directory(folder.toFile())
            .redirectErrorStream(true).start();
        String printed = new String(shell.getInputStream().readAllBytes());
        assertEquals(0, shell.waitFor(), printed);

        String said = Ran.run("audit", practice, "--stopped").flat();
        assertTrue(said.contains("The repair is in the metadata log") && !said.contains("Kafka may elect"), said);
    }
}
