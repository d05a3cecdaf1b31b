package kraftaudit.audit.rules.controllers;

import java.util.List;
import java.util.Optional;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.quorum.changes.Effect;
import kraftaudit.replay.quorum.changes.QuorumChange;
import kraftaudit.replay.quorum.changes.QuorumChanges;

/** Says how the absence of a controller ended if that controller never came back. */
public final class Replacements {
    private Replacements() {
    }

    /** A sentence for each of these faults that ended with the removal of its node. */
    public static List<String> ending(List<Absence> faults, Analysis analysis) {
        return faults.stream().filter(analysis.absences()::endedWithRemoval).map(fault -> sentence(fault, analysis)).distinct()
            .toList();
    }

    private static String sentence(Absence fault, Analysis analysis) {
        long removed = fault.notice().back().orElseThrow();
        Optional<QuorumChange> added = QuorumChanges.of(analysis.quorum()).all().stream()
            .filter(change -> change.isCommitted() && change.kind() == Effect.Kind.ADD)
            .filter(change -> change.timestamp().orElse(-1) > fault.from()).findFirst();
        return "Controller " + fault.node() + " was removed from the voters at " + Times.second(removed, fault.from())
            + added.map(change -> ", and controller " + change.voterId().orElseThrow() + " was added at "
                + Times.second(change.timestamp().orElseThrow(), fault.from())).orElse("") + ".";
    }
}
