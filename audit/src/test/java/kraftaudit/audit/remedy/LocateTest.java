package kraftaudit.audit.remedy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LocateTest {
    private static final Path SCRIPTS = Path.of("src/main/resources/kraftaudit/audit/remedy");

    /** Kafka 3.6 writes the same meta.properties into each log directory of a node. */
    @Test
    void aRecoveryFindsTheSecondOfTwoDirectoriesWithoutIds(@TempDir Path folder) throws Exception {
        Path first = Files.createDirectory(folder.resolve("first"));
        Path second = Files.createDirectory(folder.resolve("second"));
        Files.writeString(first.resolve("meta.properties"), "version=1\ncluster.id=c\nnode.id=1\n");
        Files.copy(first.resolve("meta.properties"), second.resolve("meta.properties"));
        Path config = Files.writeString(folder.resolve("server.properties"), "node.id=1\nlog.dirs=" + first + "," + second);
        String script = Files.readString(SCRIPTS.resolve("functions.sh")) + Files.readString(SCRIPTS.resolve("recovery.sh"))
            + "CONFIG=$1 OLD=$2/old FIX=$2 DATA=; recovery c 5 1; locate 1 c '' \"$3\"; locate 1 c '' /elsewhere";
        assertEquals(second + "\n" + first + "\n", run(script, config, folder, second));
    }

    /** The directory is node 2's, and still where it was copied. An id can be wrong, or come from a config provider. */
    @ParameterizedTest
    @CsvSource({"1, /elsewhere, false", "2, /elsewhere, true", "1, HERE, true", "${env:ID}, /elsewhere, true"})
    void theSettingsOfANodeLeaveOutTheOthersOnItsMachine(String id, String logDirs, boolean found, @TempDir Path folder)
        throws Exception {
        Files.writeString(folder.resolve("meta.properties"), "version=1\ncluster.id=c\nnode.id=2\n");
        Path config = Files.writeString(folder.resolve("server.properties"),
            "node.id=" + id + "\nlog.dirs=" + logDirs.replace("HERE", folder.toString()));
        String script = Files.readString(SCRIPTS.resolve("functions.sh")) + "CONFIG=$1 FIX=$2 DATA=; locate 2 c '' \"$2\"";
        assertEquals(found ? folder + "\n" : "", run(script, config, folder));
    }

    private static String run(String script, Path... arguments) throws IOException {
        List<String> command = Stream.concat(Stream.of("sh", "-c", script, "sh"), Stream.of(arguments).map(Path::toString))
            .toList();
        Process shell = new ProcessBuilder(command).redirectErrorStream(true).start();
        return new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
