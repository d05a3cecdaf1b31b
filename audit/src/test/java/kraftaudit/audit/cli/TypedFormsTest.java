package kraftaudit.audit.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import kraftaudit.audit.cli.shell.ArgumentFiles;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Options as people type them, on a log that begins at 2026-12-17 09:06:02Z and lasts a few minutes. */
class TypedFormsTest {
    private static final String SAMPLE = Samples.folder("night-of-trouble").toString();

    @TempDir
    Path folder;

    /** Words are separated by spaces; a ~ is a space within a word. */
    private static Ran run(String line) {
        return Ran.run(Stream.concat(Stream.of(line.split(" +")).map(word -> word.replace('~', ' ')), Stream.of(SAMPLE))
            .toArray(String[]::new));
    }

    @Slow
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        changes --since 1797498420000                   | changes --since 2026-12-17T09:07Z
        changes --since 1797498420                      | changes --since 2026-12-17T09:07Z
        changes --since 2026-12-17~10:07:00~cet         | changes --since 2026-12-17T09:07Z
        changes --since 10:07 --zone europe/berlin      | changes --since 2026-12-17T09:07Z
        changes --since 09:00 --until 22:00             | changes
        changes --since 20:00 --until 10:00             | changes
        changes --since 20261217 --until 1,609          | changes
        changes --since -2H                             | changes
        changes --until node1:offset=5                  | changes --until 6
        state --at 2026-12-17~09:06:04Z                 | state --at 2026-12-17T09:06:04.999Z
        state --at offset~4                             | state --at 5
        state --principal user:alice                    | state --principal alice
        voters --profile KIP-1262 --at offset=2         | voters --profile kip-1262 --at 3
        dump --at 1797498364 --to 1,609                 | dump --at 2026-12-17T09:06:04Z
        audit --zone +05:30                             | audit
        """)
    void anOrdinaryFormGetsTheCleanAnswer(String form, String clean) {
        Ran expected = run(clean + " --format csv");
        assertTrue(expected.lines().size() > 1, expected::toString);
        assertEquals(expected.out(), run(form + " --format CSV").out());
    }

    @Slow
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        changes --since 9000                | beyond the end of the log. It covers offsets 0 to 479, from 2026-12-17 09:06:02Z to
        dump --at 2026-01-01                | It covers offsets 0 to 479
        state --at 2027-01-01               | It covers offsets 0 to 479
        voters --at 2                       | --at offset=2 includes it
        changes --name xorders              | did you mean orders?
        state --kind acl --name ORDERS      | did you mean orders?
        changes --name min.insync.replicas  | the key of a setting
        state --principal Alice             | no principal 'Alice'; did you mean alice?
        changes --broker 77                 | no broker 77
        changes --zone Mars                 | the zone 'Mars' is unknown
        """)
    void whatNamesNothingIsTold(String line, String message) {
        Ran ran = run(line + " --format csv");
        assertTrue(ran.err().contains(message), ran.err());
    }

    @Slow
    @Test
    void everyNameThatChangedIsKnown() throws Exception {
        Map<String, String> oneOfEachKind = new TreeMap<>();
        run("changes --format csv").csv().forEach(row -> oneOfEachKind.put(row.get("kind") + row.get("action"), row.get("name")));
        assertTrue(oneOfEachKind.containsKey("topicdeleted"));
        oneOfEachKind.values().forEach(name -> assertEquals("", Ran.run("changes", "--name", name, SAMPLE).err(), name));
    }

    /** Offset 15 is the second record of its batch. */
    @Test
    void aPrintedOffsetFindsItsChange() {
        assertTrue(run("changes --at 15").out().contains("controller 3 registered"));
    }

    /** Covers every command, those that are added later too. */
    @Slow
    @Test
    void allTextShowsTheZone() {
        int times = 0;
        for (List<String> question : Questions.all().stream().filter(asked -> asked.contains("text")).toList()) {
            String out = run(String.join(" ", question) + " --zone Asia/Tokyo").out();
            assertEquals(List.of(), out.lines().filter(line -> line.matches(".*[ T]09:[01][0-9]:.*")
                && !line.contains("kraft-audit check")).limit(3).toList(),
                question.get(0));
            times += out.contains("18:06:") ? 1 : 0;
        }
        assertTrue(times >= 5, times + " commands show a time");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void filesOfArgumentsFromWindows(String encoding) throws IOException {
        Path spaced = Files.createDirectory(folder.resolve("my case"));
        Path file = Files.write(folder.resolve("arguments"),
            ("\ufeffcase#42 'a b' # comment\r\n\"C:\\new\" @@x\r\n" + spaced).getBytes(encoding));
        assertEquals(List.of("case#42", "a b", "C:\\new", "@x", spaced.toString()),
            List.of(ArgumentFiles.expand(new String[] {"@" + file})));
    }

    @Test
    void filesOfArgumentsAndProfilesHaveLimits() throws IOException {
        Path large = Files.writeString(folder.resolve("large"), " ".repeat(5 << 20));
        assertTrue(Ran.run("audit", "@" + large).err().contains("more than 4194304 bytes"));
        assertTrue(Ran.run("audit", "--profile", large.toString(), SAMPLE).err().contains("more than 1048576 bytes"));
        assertTrue(Ran.run("audit", "@" + Files.writeString(large, "a ".repeat(60_000))).err().contains("50000 arguments"));
    }
}
