package kraftaudit.audit.verdict.compliance;

import java.util.Optional;
import kraftaudit.audit.facts.voters.EffectWords;
import kraftaudit.audit.facts.words.StallWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.verdict.table.QuorumTable;
import kraftaudit.replay.quorum.changes.QuorumChange;
import kraftaudit.replay.quorum.changes.QuorumChanges;
import kraftaudit.replay.quorum.timing.TookEffect;
import kraftaudit.replay.quorum.watermark.Stall;

/** A voter change that was written by the end of a period, and is only known to have been committed after it. */
record UnfinishedChange(QuorumChange change, TookEffect effect, Optional<Stall> stall, long end) {
    /** A change that was taking effect can have been written before the period began. */
    static Optional<UnfinishedChange> of(QuorumTable period) {
        if (period.period().lastTime().isEmpty()) {
            return Optional.empty();
        }
        long end = period.period().lastTime().getAsLong();
        return QuorumChanges.of(period.cluster().analysis().quorum()).all().stream()
            .filter(change -> change.timestamp().orElse(Long.MAX_VALUE) <= end && period.outlastsPeriod(change)).findFirst()
            .map(change -> new UnfinishedChange(change, period.effectOf(change).orElseThrow(), period.stallOf(change), end));
    }

    boolean hadStalled() {
        return stall.isPresent() && effect.beginsAfter(end);
    }

    String sentence() {
        String later = "It was committed later, " + EffectWords.briefly(effect, end) + ".";
        if (hadStalled()) {
            return "At the end of the period, " + StallWords.subject(stall.orElseThrow()) + " had stalled. " + later;
        }
        String subject = "The change to " + English.list(change.after());
        return effect.beginsAfter(end) ? subject + " was still in progress at the end of the period. " + later
            : subject + " may still have been in progress at the end of the period. It was committed "
                + EffectWords.briefly(effect, end) + ".";
    }
}
