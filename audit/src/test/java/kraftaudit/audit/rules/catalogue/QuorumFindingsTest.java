package kraftaudit.audit.rules.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.Profiles;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.reader.record.Schemas;
import kraftaudit.replay.branch.ReplayOptions;
import kraftaudit.written.Samples;
import org.junit.jupiter.api.Test;

class QuorumFindingsTest {
    @Test
    void theFindingsAreThoseOfTheFullRules() throws Exception {
        CaptureInput capture = CaptureLoader.load(List.of(Samples.folder("lost-voter-change")),
            new Pipe.Settings(Profiles.builtIn().get(0), Schemas.builtIn(), ReplayOptions.NONE, 1));
        AuditReport quick = QuorumFindings.of(capture);
        assertTrue(quick.findings().stream().anyMatch(finding -> finding.ruleId().equals("V10")));
        assertEquals(findings(Rules.auditQuorum(capture)), findings(quick));
    }

    private static List<List<Object>> findings(AuditReport report) {
        return report.findings().stream()
            .map(finding -> List.<Object>of(finding.ruleId(), finding.severity(), finding.where(), finding.message())).toList();
    }
}
