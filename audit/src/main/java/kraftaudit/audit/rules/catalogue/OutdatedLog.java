package kraftaudit.audit.rules.catalogue;

import java.util.List;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.Purpose;
import kraftaudit.audit.rules.Verdict;
import kraftaudit.replay.quorum.Committed;
import kraftaudit.replay.quorum.Proviso;
import kraftaudit.replay.quorum.QuorumHistory;

/**
 * The part of R08 which reports that the text logs have a committed voter change which comes after the end of every copied
 * metadata log.
 */
final class OutdatedLog {
    private OutdatedLog() {
    }

    static void check(Analysis analysis, Verdict verdict) {
        Committed present = QuorumHistory.of(analysis.quorum()).present().committed();
        if (present.provisos().contains(Proviso.Plain.LATER_CHANGE_IS_LOGGED)) {
            String found = "the text logs show a voter change after the end of every copied metadata log";
            List<Integer> voters = present.candidates().get(0);
            verdict.broken(Severity.NOTE, found, Assessment.of(Urgency.UNCERTAIN,
                    OutdatedLog.class, IncidentWords.sentence(found)).about(voters).at(analysis.last().timestamp())
                .because("Either the log directories were copied before the text logs, or the disks were restored from a backup.")
                .needs(Action.of(Action.Type.CHECK, voters, "Copy the controllers again with kraft-audit collect, and audit "
                    + "those archives before you start any of them.").about(Purpose.Simple.PLAIN)));
        }
    }
}
