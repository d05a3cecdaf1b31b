package kraftaudit.audit.verdict.diagnosis;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.CRC32C;
import kraftaudit.audit.remedy.Script;
import kraftaudit.audit.remedy.repair.Traces;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.replay.CaptureHistory;

/**
 * What is known about the folder of a plan's script when the plan is worded.
 *
 * @param nameIsTaken whether an earlier plan has the usual name, so that the commands must name another folder
 * @param isWritten   whether the folder is written together with this plan, so that no step has to generate it
 */
public record ScriptFolder(boolean nameIsTaken, boolean isWritten) {
    /** Nothing is known about earlier plans, and nothing is written. */
    public static final ScriptFolder NOT_WRITTEN = new ScriptFolder(false, false);

    /**
     * What the commands of a plan call the folder. After an earlier plan, the name is a checksum of the options and of the
     * script, which has those of the files beside it.
     */
    public String name(AuditReport report, Triage triage) {
        List<CaptureHistory> clusters = report.clusters().stream().map(ClusterReport::cluster).toList();
        if (triage.script().isEmpty() || !nameIsTaken && !Traces.showEarlierPlan(clusters)) {
            return Script.FOLDER;
        }
        CRC32C digest = new CRC32C();
        digest.update((triage.script().get() + clusters.get(0).options()).getBytes(StandardCharsets.UTF_8));
        return Script.FOLDER + "-" + HexFormat.of().toHexDigits((int) digest.getValue());
    }
}
