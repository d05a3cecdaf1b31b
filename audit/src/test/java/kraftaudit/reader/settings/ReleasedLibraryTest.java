package kraftaudit.reader.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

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
}
