package kraftaudit.audit.rules.catalogue;

import java.util.List;
import java.util.Optional;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.lineage.BreakWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.order.CopyDates;
import kraftaudit.replay.lineage.Break;

/** The advice for a directory that is left over from an earlier setup with the same cluster id. */
final class Leftovers {
    private Leftovers() {
    }

    static Optional<Assessment> of(Analysis analysis) {
        return analysis.lineage().doubt().filter(event -> event.kind() == Break.Kind.LEFTOVER)
            .flatMap(event -> analysis.cluster().branches().stream()
                .filter(branch -> branch.copies().contains(event.sources().get(0))).findFirst()
                .map(old -> assess(event, old, analysis.cluster())));
    }

    private static Assessment assess(Break event, Branch old, CaptureHistory cluster) {
        long ended = CopyDates.lastWritten(cluster.copy(event.sources().get(0)).orElseThrow()).orElseThrow();
        List<Integer> ids = event.holders();
        String names = English.and(old.copies());
        Action hold = Action.of(Action.Type.HOLD, ids, "Never start Kafka from the directory " + names
            + " in this cluster. Keep the directory as long as you may need its topics.");
        Action repeat = Action.of(Action.Type.CHECK, "Repeat the audit without " + names
            + ", to learn about the present cluster.");
        return Assessment.of(Urgency.AT_RISK, Leftovers.class, BreakWords.sentence(event)).as(Assessment.Role.CAUSE_OF_ALL)
            .about(ids)
            .because("That log ends at " + Times.second(ended) + ", and the log in the other directories begins at "
                + Times.second(event.time(), ended) + ".")
            .because("The two logs have no record in common. If the cluster was formatted again by mistake, only the old log has "
                + "the original topics.")
            .needs(hold).needs(repeat);
    }
}
