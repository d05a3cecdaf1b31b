package kraftaudit.audit.facts.voters;

import java.util.List;
import kraftaudit.audit.answers.Reconfiguration;
import kraftaudit.replay.quorum.changes.QuorumChange;

/** Gives voter changes the form in which the library returns them. The product itself works with {@link QuorumChange}. */
public final class Reconfigurations {
    private Reconfigurations() {
    }

    public static List<Reconfiguration> of(List<QuorumChange> changes) {
        return changes.stream().map(Reconfigurations::of).toList();
    }

    private static Reconfiguration of(QuorumChange change) {
        return new Reconfiguration(change.timestamp(), change.offset(), change.epoch(),
            Reconfiguration.Kind.valueOf(change.kind().name()), change.voterId(), change.directoryId(), change.before(),
            change.after(), Reconfiguration.Outcome.valueOf(change.outcome().name()),
            Reconfiguration.Source.valueOf(change.source().name()), FateWords.summary(change), FateWords.reason(change),
            FateWords.evidence(change), change.line());
    }
}
