package kraftaudit.audit.remedy.members;

import java.util.Optional;
import java.util.Set;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.copies.Recovering;
import kraftaudit.audit.facts.copies.Reformatted;
import kraftaudit.audit.facts.copies.SideTopics;

/** The other history of a capture that a plan keeps, when it gives up one. Every view of that choice asks here. */
public record KeptInstead(Analysis history, Reason reason) {
    /** What the kept history is to the one that is given up. */
    public enum Reason {
        /** Each side has messages of its own, so none is kept until the operator has chosen. */
        NO_DEFAULT,
        /** Controllers were formatted again and began it, and the old one has no messages. */
        NEW,
        /** It is from before the quorum was formatted again. */
        BEFORE_FORMAT,
        /** It is the cluster's own, and the other began separately. */
        OWN
    }

    /** Empty unless a plan gives up this history, or may do so once the operator has chosen. */
    public static Optional<KeptInstead> of(Analysis history) {
        if (SideChoice.open(history).isPresent()) {
            return Optional.of(new KeptInstead(history, Reason.NO_DEFAULT));
        }
        Rivals rivals = Rivals.of(history);
        Optional<Analysis> larger = rivals.toBringBack();
        if (larger.isPresent()) {
            boolean isNew = !Rivals.haveOtherIds(larger.get(), rivals.kept());
            return larger.filter(kept -> kept.cluster() != history.cluster())
                .map(kept -> new KeptInstead(kept, isNew ? Reason.NEW : Reason.OWN));
        }
        return afterFormat(history).or(() -> Optional.of(rivals.kept())
            .filter(own -> own.cluster() != history.cluster() && !Rivals.haveOtherIds(history, own) && afterFormat(own).isEmpty())
            .map(own -> new KeptInstead(own, rivals.keepsNewer() ? Reason.NEW : Reason.OWN)));
    }

    private static Optional<KeptInstead> afterFormat(Analysis history) {
        for (Analysis other : history.neighbours()) {
            if (Reformatted.of(other.cluster(), history.cluster()).isPresent() && SideTopics.kept(other, history) == other) {
                return Optional.of(new KeptInstead(other, Reason.BEFORE_FORMAT));
            }
            if (Reformatted.of(history.cluster(), other.cluster()).isPresent() && SideTopics.kept(history, other) == other) {
                return Optional.of(new KeptInstead(other, Reason.NEW));
            }
        }
        return Optional.empty();
    }

    /** The name of the copy to recover from; empty without a default, or if no copy of the kept history holds anything. */
    public Optional<String> copy() {
        return reason == Reason.NO_DEFAULT ? Optional.empty() : Recovering.recovery(history, Set.of()).recommended();
    }
}
