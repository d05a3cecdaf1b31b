package kraftaudit.audit.rules.catalogue;

import java.util.List;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.facts.replicas.BorrowedId;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.Purpose;
import kraftaudit.audit.remedy.RootCause;
import kraftaudit.audit.rules.Verdict;
import kraftaudit.replay.account.nodes.Blame;
import kraftaudit.replay.account.nodes.CauseKind;

/** The diagnosis of a broker that has another node's id. Its step names no node, because that id means the other one. */
final class BorrowedIds {
    private BorrowedIds() {
    }

    /** Returns the ids that it has reported. */
    static List<Integer> report(Analysis analysis, Verdict verdict) {
        List<BorrowedId> all = BorrowedId.among(analysis.copiesOfNodes());
        for (BorrowedId borrowed : all) {
            verdict.broken(Severity.IRREGULAR, Where.nowhere(), "node id " + borrowed.id(), "one node", "a broker in "
                + borrowed.place() + " and " + borrowed.ownerName(), List.of(assess(borrowed)));
        }
        return all.stream().map(BorrowedId::id).toList();
    }

    static Assessment assess(BorrowedId borrowed) {
        String broker = "broker in " + borrowed.place();
        return Assessment.of(Urgency.DOWN, RootCause.own(BorrowedId.class, borrowed.place()),
                "The " + broker + " has the node.id of " + borrowed.ownerName() + ".")
            .as(Assessment.Role.CAUSE).blaming(new Blame(CauseKind.SETTING, List.of()))
            .because("Node ids must be unique across brokers and controllers. The other node needs no change.")
            .shownBy(List.of(borrowed.broker().settingsFile().orElseThrow().file().name()))
            .needs(Action.of(Action.Type.CHECK, "Stop the " + broker + ", and give it an unused node.id. Move that log directory "
                + "aside, format a new one with the same cluster id, and start the broker.")
                .about(new Purpose.OwnId(borrowed.place())));
    }
}
