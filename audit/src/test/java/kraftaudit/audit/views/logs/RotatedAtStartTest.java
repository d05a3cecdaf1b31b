package kraftaudit.audit.views.logs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.replay.WrittenCopies;
import kraftaudit.replay.textlog.KafkaProcess;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that is down when its log is due to rotate begins the next file with its start. */
class RotatedAtStartTest {
    @Test
    void theEarlierProcessEndsWithItsOwnLastLine(@TempDir Path folder) throws Exception {
        WrittenCopies.write(folder, "lead 1 + kraft 1 + voters 1; noop 9", "1");
        Files.writeString(folder.resolve("node1/server.log.1"), started("22:13:19")
            + "[2023-11-14 22:13:24,000] INFO App info kafka.server for 1 unregistered (org.apache.kafka.AppInfoParser)\n");
        Files.writeString(folder.resolve("node1/server.log"), started("22:13:28"));

        List<KafkaProcess> processes = CaptureLoader.load(List.of(folder), Pipe.Settings.defaults()).analyses().get(0).textLogs()
            .nodes()
            .get(0).processes();

        assertEquals(List.of("2023-11-14T22:13:24Z", "2023-11-14T22:13:28.500Z"),
            processes.stream().map(process -> Instant.ofEpochMilli(process.last().written()).toString()).toList());
    }

    private static String started(String time) {
        return """
            [2023-11-14 %1$s,000] INFO [ControllerServer id=1] Starting controller (kafka.server.ControllerServer)
            [2023-11-14 %1$s,500] INFO [KafkaRaftServer nodeId=1] Kafka Server started (kafka.server.KafkaRaftServer)
            """.formatted(time);
    }
}
