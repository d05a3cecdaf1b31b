package kraftaudit.audit.rules;

import java.util.List;
import kraftaudit.audit.Severity;
import kraftaudit.audit.Verdict;
import kraftaudit.audit.Where;
import kraftaudit.audit.advice.Action;
import kraftaudit.audit.advice.Assessment;
import kraftaudit.audit.advice.Purpose;
import kraftaudit.audit.advice.RootCause;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.history.BorrowedId;
import kraftaudit.replay.nodes.Blame;
import kraftaudit.replay.nodes.CauseKind;

/** The diagnosis of a broker that has a controller's id. Its step names no node, because that id means the controller. */
final class BorrowedIds {
    private BorrowedIds() {
    }

    /** Returns the ids that it has reported. */
    static List<Integer> report(Analysis analysis, Verdict verdict) {
        List<BorrowedId> all = BorrowedId.in(analysis);
        for (BorrowedId borrowed : all) {
            verdict.broken(Severity.IRREGULAR, Where.nowhere(), "node id " + borrowed.id(), "one node", "a broker in "
                + borrowed.place() + " and a controller", List.of(assess(borrowed)));
        }
        return all.stream().map(BorrowedId::id).toList();
    }

    static Assessment assess(BorrowedId borrowed) {
        String broker = "broker in " + borrowed.place();
        return Assessment.of(Urgency.DOWN, RootCause.own(BorrowedId.class, borrowed.place()),
                "The " + broker + " has the node.id of controller " + borrowed.id() + ".")
            .as(Assessment.Role.CAUSE).blaming(new Blame(CauseKind.SETTING, List.of()))
            .because("Node ids must be unique across brokers and controllers. The controller needs no change.")
            .shownBy(List.of(borrowed.broker().settingsFile().orElseThrow().file().name()))
            .needs(Action.of(Action.Type.CHECK, "Give the " + broker + " an unused node.id. Move that log directory aside, "
                + "format a new one with the same cluster id, and start the broker.").about(new Purpose.OwnId(borrowed.place())));
    }
}
