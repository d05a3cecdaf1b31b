package kraftaudit.audit.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a report says to do next works when it is pasted into a shell. */
class AdviceTest {
    private static final String LOST_CHANGE = "the voter change at offset 54 was lost: adds 4; only on node1, node4; lost to "
        + "epoch 3, as shown by a leader's later write [EPOCH_DATA] at node3:offset=53. [V10";

    @TempDir
    Path folder;

    /** The words of a command as a real shell splits them. */
    private static String[] words(String command) throws Exception {
        Process shell = new ProcessBuilder("sh", "-c",
            "words() { printf '%s\\n' \"$@\"; }\n" + command.replace("kraft-audit", "words"))
            .redirectErrorStream(true).start();
        String[] words = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8).split("\n");
        assertEquals(0, shell.waitFor(), command);
        return words;
    }

    private static List<String> commands(Path capture) {
        return Ran.run("audit", "--details", capture.toString()).lines().stream().map(String::strip)
            .filter(line -> line.startsWith("kraft-audit ")).distinct().toList();
    }

    @Slow
    @ParameterizedTest
    @ValueSource(strings = {"lost-voter-change", "night-of-trouble", "split-quorum", "wrong-checkpoint", "recovered",
        "made/other-in-meta-properties", "made/missing-in-checkpoint", "finds/last-segment-missing",
            "finds/only-voters-disk-lost"})
    void everyCommandRuns(String sample) throws Exception {
        List<String> commands = commands(Samples.folder(sample));
        assertFalse(commands.isEmpty(), "a finding without a command");
        // collect is run on a node.
        for (String command : commands.stream().filter(line -> !line.contains(" collect LOG_DIRECTORY")).toList()) {
            Ran ran = Ran.run(words(command));
            assertEquals(0, ran.code(), command + "\n" + ran.err());
            assertFalse(ran.out().isEmpty(), command);
        }
    }

    @Slow
    @Test
    void pathsAreQuoted() throws Exception {
        Path capture = folder.resolve("it's $HOME; `x` & more");
        try (Stream<Path> files = Files.walk(Samples.folder("lost-voter-change"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = capture.resolve(Samples.folder("lost-voter-change").relativize(file).toString());
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy);
            }
        }
        List<String> commands = commands(capture);
        assertTrue(commands.size() > 2, commands::toString);
        for (String command : commands) {
            assertEquals(0, Ran.run(words(command)).code(), command);
        }
    }

    /** "What happened at 02:13?" The voter change was written at 20:06:59.341, on a branch that was lost. */
    @Slow
    @ParameterizedTest
    @CsvSource(quoteCharacter = '`', value = {"timeline, `" + LOST_CHANGE + "`",
        "audit, The change that added controller 4 as a voter was lost",
        "dump, 54 @4651+221 KRAFT_VOTERS"})
    void whatHappenedAtATime(String command, String expected) {
        String sample = Samples.folder("lost-voter-change").toString();
        for (String at : List.of("20:06:59", "2026-11-29T20:06:59Z", "2026-11-29T21:06:59+01:00", "-54s")) {
            Ran ran = Ran.run(command, "--at", at, sample);
            assertTrue(ran.flat().contains(expected), at + ": " + ran.out() + ran.err());
            assertFalse(ran.flat().contains("adds 2"), "that was 5 seconds earlier");
        }
        assertTrue(Ran.run(command, "--since", "20:06:50", "--until", "20:07", sample).flat().contains(expected));
        assertFalse(Ran.run(command, "--since", "20:07", sample).flat().contains(expected.substring(0, 3) + " the voter"));
        assertEquals(2, Ran.run(command, "--at", "54", "--since", "50", sample).code());
    }

    @Test
    void aTimeThatTheLogDoesNotHave() {
        String sample = Samples.folder("lost-voter-change").toString();
        assertTrue(Ran.run("timeline", "--at", "02:13", sample).flat()
            .contains("The log goes from 2026-11-29T20:06:40.636Z to 2026-11-29T20:07:53.038Z"));
        assertTrue(Ran.run("changes", "--at", "02:13", sample).flat()
            .contains("from 2026-11-29 20:06:40Z to 2026-11-29 20:07:53Z"));
    }

    /** A link is seen and not followed: every command says so first. */
    @ParameterizedTest
    @ValueSource(strings = {"audit", "voters", "compare", "describe"})
    void whatWasNotReadComesFirst(String command) throws Exception {
        Path sample = Samples.folder("lost-voter-change");
        Path log = Files.createDirectories(folder.resolve("capture/node1/__cluster_metadata-0"));
        Files.copy(sample.resolve("node1/meta.properties"), log.resolveSibling("meta.properties"));
        String segment = "00000000000000000000.log";
        Files.copy(sample.resolve("node1/__cluster_metadata-0").resolve(segment), log.resolve(segment));
        Path elsewhere = folder.resolve("quorum-state");
        Files.copy(sample.resolve("node1/__cluster_metadata-0/quorum-state"), elsewhere);
        Files.createSymbolicLink(log.resolve("quorum-state"), elsewhere);
        Ran ran = Ran.run(command, folder.resolve("capture").toString());
        String first = (ran.err() + ran.flat()).replaceFirst("^(kraft-audit:|AT RISK) ", "");
        assertTrue(first.startsWith("Not read: node1/__cluster_metadata-0/quorum-state (symbolic link"), first);
    }
}
