package kraftaudit.audit.rules.catalogue;

import java.util.List;
import java.util.Optional;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.Purpose;
import kraftaudit.audit.rules.ClusterInput;
import kraftaudit.audit.rules.Verdict;
import kraftaudit.replay.Branch;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.copy.order.CopyDates;

/**
 * V23: warns of the danger that E12 and R01 report after the fact. A running process remembers how far it has read its log,
 * and truncating the log does not reset that. So it never reads voters records that are written below that offset later.
 */
final class MissedVoters {
    private MissedVoters() {
    }

    static void check(ClusterInput input, Verdict verdict) {
        Branch main = input.cluster().main().orElseThrow();
        if (input.cluster().options().stopped()) {
            verdict.notApplicable("the nodes were stopped, and a process that starts reads its whole log");
            return;
        }
        for (CopyHistory copy : input.cluster().series().current()) {
            verdict.examined();
            if (input.cluster().conflict() || copy.held().divergence(main.held()).isEmpty() || isLeftBehind(copy, input)) {
                continue;
            }
            long fork = copy.held().divergence(main.held()).getAsLong();
            Optional<Step<VoterSet>> missed = main.state().voters().steps().stream()
                .filter(step -> step.value().isPresent() && step.record().kind() == Cause.Kind.RECORD)
                .filter(step -> step.record().offset() >= fork && step.record().offset() < copy.held().endOffset()).findFirst();
            missed.ifPresent(step -> verdict.broken(Severity.NOTE, Where.copy(copy.id().name()).atOffset(step.record().offset()),
                copy.id().name(), "a process that knows the voters of its own log",
                "its log goes up to offset " + copy.held().endOffset()
                + " on an abandoned branch, beyond the voters record at "
                    + step.record().offset() + " of the main branch; if this process has not been restarted since, it cuts its "
                    + "log back to " + fork
                    + " and never reads that record: restart it once more after it has caught up, before the next election",
                List.of(restart(copy))));
        }
    }

    /** Whether a restore undid the end of a copy, and its node has no vote in the later log. It should keep those records. */
    private static boolean isLeftBehind(CopyHistory copy, ClusterInput input) {
        boolean hasNoVote = input.cluster().main().flatMap(Branch::lastVoters)
            .filter(voters -> !voters.hasId(copy.id().nodeId().orElse(-1))).isPresent();
        long written = CopyDates.lastWritten(copy).orElse(Long.MAX_VALUE);
        return hasNoVote && input.analysis().lineage().breaks().stream()
            .anyMatch(event -> event.isCertain() && event.undid(copy.held().endOffset() - 1, written));
    }

    private static Assessment restart(CopyHistory copy) {
        List<Integer> node = copy.id().nodeId().stream().boxed().toList();
        return Assessment.of(Urgency.ACT_NOW, MissedVoters.class, "Restart " + copy.id().name()
            + " once it has caught up, or a missed voter change can split the quorum.").about(node)
            .because("A running process that truncates its log does not read those offsets again, and a voters record is there.")
            .needs(Action.of(Action.Type.RESTART, node, "Let it catch up, then restart it once before the next election. That is "
                + "not needed if it was restarted after it was copied.").about(Purpose.Simple.MISSED_VOTERS));
    }
}
