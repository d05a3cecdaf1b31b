package kraftaudit.audit.rules.catalogue;

import java.util.List;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.history.QuorumSigns;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.RootCause.Shared;
import kraftaudit.audit.remedy.repair.Traces;
import kraftaudit.audit.rules.start.MemberAdvice;
import kraftaudit.replay.account.nodes.QuorumAtEnd;

/** Assesses voters whose log directories are here without a metadata log. */
final class VotersWithoutLog {

    private VotersWithoutLog() {
    }

    /** Empty where the copies do not show enough to say more than the rule's page does. */
    static List<Assessment> assess(Analysis analysis, int node) {
        QuorumAtEnd quorum = QuorumSigns.atEnd(analysis);
        List<Integer> empty = quorum.voters().stream().filter(id -> QuorumSigns.hasNoLog(analysis, id)).toList();
        if (!empty.contains(node)) {
            return List.of();
        }
        if (!Traces.ofUnfinishedRecovery(analysis).isEmpty()) {
            return List.of(Assessment.of(Urgency.ACT_NOW, Shared.BEGUN_RECOVERY, "").as(Assessment.Role.DETAIL));
        }
        String lack = Nodes.of(analysis).name(empty) + Names.verb(empty.size(), "has", "have") + " no metadata log";
        return List.of(Assessment.of(Urgency.AT_RISK, Shared.MEMBER_SYMPTOM, IncidentWords.sentence(lack)).about(empty)
            .needs(MemberAdvice.REFERRAL.on(empty)));
    }
}
