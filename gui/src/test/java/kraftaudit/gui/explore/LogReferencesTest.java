package kraftaudit.gui.explore;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.verdict.diagnosis.Triage;
import kraftaudit.replay.quorum.changes.QuorumChange;
import kraftaudit.replay.quorum.changes.QuorumChanges;
import kraftaudit.replay.quorum.changes.SeenIn;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import org.junit.jupiter.api.Test;

class LogReferencesTest {
    /** The numbers are those of "Latest set of voters ... at offset 29" and "Truncated to offset 27" in the files. */
    @Test
    void aLostChangeWhoseEvidenceCitesNoLineStillHasItsLines() throws Exception {
        CaptureInput capture = CaptureLoader.load(List.of(Captures.unpacked(Samples.all().resolve("voter-changes.tar.xz"))),
            Pipe.Settings.defaults());
        AuditReport report = Rules.check(capture);
        Explorer explorer = new Explorer(capture, report, report.clusters().get(0), new Triage(List.of(), List.of(), List.of(),
                List.of(), Optional.empty(), List.of(), Map.of(), Map.of(), Optional.empty(), List.of()),
            ComplianceRequest.DEFAULT);
        QuorumChange lost = QuorumChanges.of(explorer.analysis().quorum()).all().stream()
            .filter(QuorumChange::isLost).findFirst().orElseThrow();
        QuorumChange fromCopy = new QuorumChange(lost.place(), lost.latest(), lost.timestamp(), lost.epoch(), lost.effect(),
            new SeenIn.VotersRecord("node2", List.of()), lost.fate());

        assertEquals(List.of("controller 2:574", "controller 2:636", "controller 4:1125", "controller 4:1206"),
            explorer.references().showing(fromCopy).stream().map(entry -> entry.nodeName() + ":" + entry.row().line().number())
                .toList());
    }
}
