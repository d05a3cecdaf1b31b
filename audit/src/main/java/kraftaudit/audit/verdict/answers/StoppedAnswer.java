package kraftaudit.audit.verdict.answers;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Replay;
import kraftaudit.replay.Status;
import kraftaudit.replay.branch.ReplayOptions;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.quorum.changes.Transition;
import kraftaudit.replay.quorum.changes.Transitions;

/**
 * What else would be decided if every node was stopped when it was copied, which only the person who runs the audit may know.
 *
 * @param provenEnd     exclusive end of what is proven without that
 * @param provenEndThen exclusive end of what would be proven
 * @param decided       changes of voters or kraft.version that are unproven now, as they would be decided then
 */
public record StoppedAnswer(long provenEnd, long provenEndThen, List<Transition> decided) {
    private record Once(Optional<StoppedAnswer> answer) {
    }

    /** Replays the cluster only once, however often it is asked. */
    static Optional<StoppedAnswer> of(Analysis analysis) {
        return analysis.derived(Once.class, known -> new Once(of(known.cluster()))).answer();
    }

    /** The answer for a cluster; empty if {@code --stopped} was given or would decide nothing. */
    public static Optional<StoppedAnswer> of(CaptureHistory history) {
        if (history.options().stopped() || history.main().isEmpty()) {
            return Optional.empty();
        }
        ReplayOptions stopped = new ReplayOptions(true, history.options().highWatermark(), history.options().staticVoters());
        CaptureHistory then = Replay.again(history, stopped);
        if (then.main().isEmpty()) {
            return Optional.empty();
        }
        Set<Cause> decidedNow = Transitions.of(history).stream().filter(t -> t.status() != Status.UNPROVEN)
            .map(Transition::appended).collect(Collectors.toSet());
        List<Transition> decided = Transitions.of(then).stream().filter(t -> t.status() != Status.UNPROVEN)
            .filter(t -> history.status(t.offset(), t.appended().epoch()) == Status.UNPROVEN)
            .filter(t -> !decidedNow.contains(t.appended())).toList();
        long now = history.main().get().provenEnd();
        long end = then.main().get().provenEnd();
        return end > now || !decided.isEmpty() ? Optional.of(new StoppedAnswer(now, end, decided)) : Optional.empty();
    }
}
