package kraftaudit.audit.output.redact;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LeakSearchTest {
    private static final List<String> VALUES = List.of("s3cr", "ZqMadeUp01x");

    @TempDir
    private Path folder;

    private Map<String, Set<String>> foundIn(String text) throws IOException {
        Files.writeString(folder.resolve("file"), text);
        return LeakSearch.in(folder, List.of("file"), VALUES, bytes -> { });
    }

    @Test
    void theEndOfABlockNeitherHidesAValueNorCutsOneOutOfAWord() throws IOException {
        for (int position = LeakSearch.BLOCK - 40; position < LeakSearch.BLOCK + 5; position++) {
            String before = " ".repeat(position);
            for (String value : VALUES) {
                assertEquals(Map.of("file", Set.of(value)), foundIn(before + value), "at " + position);
                assertEquals(Map.of("file", Set.of(value)), foundIn(before + value + before), "at " + position);
            }
            assertEquals(Map.of(), foundIn(before + "s3crx xs3cr " + before), "at " + position);
        }
    }
}
