package kraftaudit.audit.recover;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import kraftaudit.audit.CaptureInput;
import kraftaudit.audit.Pipe;
import kraftaudit.written.Samples;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the steps of a plan that move files. */
final class PlanStepsTest {
    @Test
    void goingBackOnACombinedNodeKeepsBothLogs(@TempDir Path folder) throws Exception {
        CaptureInput read = Pipe.load(List.of(Samples.folder("reconfiguration")), Pipe.Settings.defaults());
        Guide guide = Guide.of(Planner.plan(read, read.clusters().get(0),
            new Request(WantedVoter.parse("1"), Optional.empty(), false, 10, 0, Request::randomId)));
        Path log = Files.createDirectories(folder.resolve("data/__cluster_metadata-0")).resolve("log");
        Files.writeString(log, "new");
        Files.writeString(Files.createDirectories(folder.resolve("old/__cluster_metadata-0")).resolve("log"), "old");
        String back = guide.back().stream().filter(part -> part.kind() == Guide.Kind.COMMANDS).map(Guide.Part::text)
            .collect(Collectors.joining("\n", "DATA=data OLD=old\n", "\n"));
        new ProcessBuilder("sh", "-c", back + back).directory(folder.toFile()).start().waitFor();
        assertEquals("old", Files.readString(log));
        assertEquals("new", Files.readString(folder.resolve("old/.undone/__cluster_metadata-0/log")));
    }
}
