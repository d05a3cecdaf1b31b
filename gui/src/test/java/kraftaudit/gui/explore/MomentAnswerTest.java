package kraftaudit.gui.explore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.audit.views.timeline.lanes.TimelineBuilder;
import kraftaudit.written.Samples;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MomentAnswerTest {
    @Test
    void deletedFilesAreNotMistakenForATimeOutsideTheLog(@TempDir Path folder) throws Exception {
        Path capture = folder.resolve("capture");
        Samples.copy(Samples.folder("lost-voter-change"), capture);
        ClusterReport report = Rules.check(CaptureLoader.load(List.of(capture), Pipe.Settings.defaults())).clusters().get(0);
        Timeline timeline = TimelineBuilder.ofLog(report);
        try (Stream<Path> files = Files.walk(capture)) {
            for (Path segment : files.filter(file -> file.toString().endsWith(".log")).toList()) {
                Files.delete(segment);
            }
        }

        MomentAnswer then = MomentAnswer.of(new SelectedMoment.Time((timeline.timeFrom() + timeline.timeTo()) / 2),
            report.analysis());

        assertEquals(List.of(), then.answers());
        assertTrue(then.otherwise().contains("cannot be read any more"), then.otherwise());
    }
}
