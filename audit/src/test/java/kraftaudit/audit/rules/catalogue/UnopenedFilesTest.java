package kraftaudit.audit.rules.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.Unread;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.capture.CaptureFinder;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A file that cannot be opened says nothing about its node. Root can open any file, so these vanish after they were listed. */
class UnopenedFilesTest {
    @ParameterizedTest
    @ValueSource(strings = {"node2/server.properties", "node2/data/__cluster_metadata-0/quorum-state"})
    void itIsNamedWithTheReasonAndNotCalledDamaged(String name, @TempDir Path folder) throws Exception {
        Captures.unpack(Samples.all().resolve("voter-changes.tar.xz"), folder);
        Capture capture = CaptureFinder.find(List.of(folder.resolve("voter-changes")));
        Files.delete(folder.resolve("voter-changes").resolve(name));
        AuditReport report = Rules.check(CaptureLoader.load(capture, Pipe.Settings.defaults(), CaptureLoader.Progress.NONE));
        String sentence = Unread.sentence(report.findings()).orElseThrow();
        assertTrue(sentence.contains(name + " (no such file"), sentence);
        assertEquals(List.of(), report.findings().stream().map(Finding::ruleId).filter(List.of("I02", "N08")::contains).toList());
    }
}
