package kraftaudit.audit.rules.start;

import java.util.List;
import java.util.Optional;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.copies.Recovering;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.replicas.BrokerCopy;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.Quote;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.RootCause.Shared;
import kraftaudit.audit.remedy.repair.Traces;

/** N06: a recovery has changed some nodes, and no quorum has started since. Only that recovery's own plan knows what is left. */
final class BegunRecovery {
    private BegunRecovery() {
    }

    static Optional<Problem> of(Analysis analysis) {
        List<Integer> placed = Traces.ofUnfinishedRecovery(analysis);
        if (placed.isEmpty()) {
            return Optional.empty();
        }
        Nodes nodes = Nodes.of(analysis);
        List<Integer> others = analysis.replicas().nodes().stream().map(BrokerCopy::id).filter(id -> !placed.contains(id))
            .toList();
        String what = "a recovery was begun and is not finished: it has reached " + nodes.name(placed)
            + (others.isEmpty() ? ", and the block is not lifted everywhere" : ", but not " + nodes.name(others));
        Assessment assessment = Assessment.of(Urgency.ACT_NOW, Shared.BEGUN_RECOVERY, IncidentWords.sentence(what)).about(placed)
            .as(Assessment.Role.CAUSE_OF_ALL)
            .because("Nodes with the old log can form a quorum of their own. The recovered log has a much higher leader epoch, "
                + "so it would win the next election, and they would halt.")
            .needs(Action.of(Action.Type.HOLD, "Start no node, except by the steps of that recovery."))
            .needs(Action.of(Action.Type.CHECK, "Finish the recovery: follow PLAN.md in the folder that was written for it, from "
                + "its first step and with the same OLD. The script skips what is done. If that folder is lost, or its script "
                + "has refused a node, run this command with the voters that you want, and follow its plan instead.")
                .tool("recover", source(analysis) + "--voters IDS --plan"));
        return Optional.of(Problem.diagnosed(CrashChecks.RULE, Problem.Effect.ENDANGERS, placed.get(0), what, assessment));
    }

    /** Nodes that the recovery has not reached can have an unrelated log, and then the command has to name this one. */
    private static String source(Analysis analysis) {
        return analysis.neighbours().isEmpty() ? ""
            : Recovering.recovery(analysis.cluster()).recommended().map(copy -> "--from=" + Quote.shell(copy) + " ").orElse("");
    }
}
