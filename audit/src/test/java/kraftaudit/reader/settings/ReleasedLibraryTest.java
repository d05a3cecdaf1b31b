package kraftaudit.reader.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import kraftaudit.written.Samples;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Programs that follow the library's page in the manual keep working. */
class ReleasedLibraryTest {
    @Test
    void everyDocumentedMemberIsStillThere() throws IOException, ClassNotFoundException {
        List<String> gone = new ArrayList<>();
        String type = "";
        Set<String> today = Set.of();
        for (String line : contract()) {
            if (!line.startsWith(" ")) {
                type = line;
                today = LibraryContract.membersOf(Class.forName(type));
            } else if (!today.contains(line.strip())) {
                gone.add(type + line);
            }
        }
        assertFalse(today.isEmpty());
        assertEquals(List.of(), gone, "documented, and now gone or changed");
    }

    @Test
    void theManualListsEveryTypeOfTheContract() throws IOException {
        String page = Files.readString(Path.of("../docs/library.md"));

        assertEquals(List.of(), contract().stream().filter(line -> !line.startsWith(" "))
            .map(type -> type.replaceAll(".*\\.|\\$.*", "")).filter(name -> !page.contains("`" + name)).toList());
    }

    private static List<String> contract() throws IOException {
        return Files.readAllLines(Path.of("src/test/resources/released/library.txt"));
    }

    /** The classes were compiled against the jars of 0.8.0, from the sources beside them, and printed these lines with them. */
    @ParameterizedTest
    @CsvSource({"Voters, cluster-id-at-upgrade", "Client, night-of-trouble"})
    void aProgramOfTheLastReleaseRunsUnchanged(String program, String sample) throws Exception {
        Path folder = Path.of("src/test/resources/released/client-f752dd2b5");
        Process java = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1", "-cp", folder.resolve("classes.jar") + File.pathSeparator
                    + System.getProperty("java.class.path"),
            program, Samples.folder(sample).toString()).redirectErrorStream(true).start();
        String printed = new String(java.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(Files.readAllLines(folder.resolve(program + ".txt")), printed.lines().toList());
    }
}
