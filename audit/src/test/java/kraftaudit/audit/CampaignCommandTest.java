package kraftaudit.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The one command for campaigns and benchmarks. */
class CampaignCommandTest {
    private static final Path ROOT = Path.of("..");

    @Test
    void itListsEveryCampaignAndOnlyWhatExists() throws Exception {
        String command = Files.readString(ROOT.resolve("campaign"));
        try (Stream<Path> scripts = Files.list(ROOT.resolve("samples/harness"))) {
            assertEquals(List.of(), scripts.map(script -> script.getFileName().toString())
                .filter(name -> name.matches(".*-(campaign|drill|benchmark|check)") && !command.contains("/" + name)).toList());
        }
        for (MatchResult row : Pattern.compile("\\|(script|class) ([\\w./-]+)").matcher(command).results().toList()) {
            if (row.group(1).equals("script")) {
                assertTrue(Files.isExecutable(ROOT.resolve(row.group(2))), row.group());
            } else {
                assertEquals(void.class, Class.forName("kraftaudit." + row.group(2)).getMethod("main", String[].class)
                    .getReturnType());
            }
        }
    }

    /** A script that exits with its argument stands in for the fuzzer. */
    @ParameterizedTest
    @CsvSource({"fuzz, 0, 0", "fuzz, 1, 1", "fuzz, 77, 1", "fuzz, --help, 0", "faults, 1, 2", "unknown, 0, 2"})
    void aFailureExitsWithOne(String name, String argument, int code, @TempDir Path copy) throws Exception {
        Files.createDirectories(copy.resolve("samples/harness"));
        for (String file : List.of("campaign", "samples/harness/kafka.sh")) {
            Files.copy(ROOT.resolve(file), copy.resolve(file));
        }
        Path fuzzer = Files.writeString(Files.createDirectory(copy.resolve("audit")).resolve("fuzz"), "#!/bin/sh\nexit $1\n");
        assertTrue(fuzzer.toFile().setExecutable(true));
        assertEquals(code, new ProcessBuilder("bash", copy.resolve("campaign").toString(), name, argument).start().waitFor());
    }
}
