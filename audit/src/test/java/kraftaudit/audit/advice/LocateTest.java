package kraftaudit.audit.advice;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocateTest {
    private static final Path SCRIPTS = Path.of("src/main/resources/kraftaudit/audit/advice");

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
        Process shell = new ProcessBuilder("sh", "-c", script, "sh", config.toString(), folder.toString(), second.toString())
            .redirectErrorStream(true).start();
        assertEquals(second + "\n" + first + "\n", new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
    }
}
