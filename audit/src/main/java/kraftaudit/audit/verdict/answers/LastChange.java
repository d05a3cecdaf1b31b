package kraftaudit.audit.verdict.answers;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.voters.FateWords;
import kraftaudit.audit.facts.voters.VoterChangeWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.Status;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.quorum.changes.Effect;
import kraftaudit.replay.quorum.changes.QuorumChange;
import kraftaudit.replay.quorum.changes.QuorumChanges;
import kraftaudit.replay.quorum.changes.Transition;

/**
 * What became of the last change of the voters on any branch.
 *
 * @param answer what it changes, such as {@code adds 4}
 * @param change the change; empty if no record changed the voters
 */
public record LastChange(String answer, Optional<Transition> change, String reason) implements Answer {
    static LastChange of(Analysis analysis) {
        return of(QuorumChanges.of(analysis.quorum()), change -> QuorumChanges.undoing(change, analysis.quorum()));
    }

    /** The metadata log comes first. A later change that only text logs show is added to the reason. */
    private static LastChange of(QuorumChanges changes, Function<QuorumChange, Optional<Break>> undoing) {
        List<QuorumChange> written = changes.all().stream().filter(change -> change.offset().isPresent()).toList();
        Optional<Transition> record = changes.lastRecord();
        Optional<QuorumChange> copied = record.flatMap(changes::changeOf).or(() -> written.stream()
            .filter(change -> change.kind() == Effect.Kind.STATIC_LIST).reduce((earlier, later) -> later));
        Optional<QuorumChange> logged = written.stream().reduce((earlier, later) -> later)
            .filter(last -> last.isOnlyLogged() && changes.recordOf(last).isEmpty());
        Optional<String> outcome = logged.map(last -> VoterChangeWords.outcome(last, undoing.apply(last)));
        if (copied.isEmpty()) {
            return new LastChange(logged.map(VoterChangeWords::what).orElse("none"), Optional.empty(),
                outcome.map(words -> words + "; only the text logs show it").orElse("these copies show no voter change"));
        }
        String answer = record.map(VoterChangeWords::what).filter(words -> !words.isEmpty())
            .orElseGet(() -> VoterChangeWords.what(copied.get()));
        String reason = record.map(last -> reason(last, copied.get()))
            .orElse("controller.quorum.voters was changed before offset " + copied.get().offset().orElseThrow());
        return new LastChange(answer, record, reason + logged.map(last -> "; the text logs show a later change: "
            + FateWords.summary(last) + ", " + outcome.orElseThrow()).orElse(""));
    }

    private static String reason(Transition change, QuorumChange listed) {
        String at = (change.appended().kind() == Cause.Kind.CHECKPOINT ? "at or before offset " : "at offset ")
            + change.offset() + Times.ifKnown(", ", change.appended().timestamp());
        return switch (listed.outcome()) {
            case COMMITTED -> "committed; written " + at;
            case LOST -> "LOST at offset " + change.offset() + "; still on " + English.and(change.holders())
                + ", until a restart truncates it";
            case UNDECIDED, STALLED, ABORTED -> FateWords.reason(listed).isEmpty()
                    ? "UNPROVEN " + at + "; nothing here shows that it was committed"
                : FateWords.reason(listed) + "; written " + at;
        };
    }

    /** Whether it is known that the change was committed or lost. */
    public boolean isDecided() {
        return change.map(c -> c.status() != Status.UNPROVEN).orElse(true);
    }

    @Override
    public String question() {
        return "Last change";
    }
}
