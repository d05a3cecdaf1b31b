package kraftaudit.audit.answers;

import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import kraftaudit.audit.English;
import kraftaudit.audit.answers.Attempt.Fate;
import kraftaudit.audit.answers.Reconfiguration.Outcome;
import kraftaudit.audit.stalls.SignWords;
import kraftaudit.audit.stalls.StallWords;
import kraftaudit.audit.watermarks.CommitSign;
import kraftaudit.audit.watermarks.ProofNames;
import kraftaudit.audit.watermarks.Stall;
import kraftaudit.audit.words.Names;
import kraftaudit.replay.Assumption;
import kraftaudit.replay.Evidence;
import kraftaudit.replay.Proof;

/** Why a change has its outcome, in words. */
final class Grounds {
    private Grounds() {
    }

    /** @param proofs those that cover its record */
    static Fate proven(String record, List<Proof> proofs) {
        Optional<Proof> best = best(proofs);
        List<Assumption> unseen = best.stream().flatMap(proof -> proof.assumptions().stream()).filter(Assumption::canBreakUnseen)
            .toList();
        return new Fate(Outcome.COMMITTED, "", record + best.map(proof -> "; proven by " + name(proof)).orElse("")
            + assumes(unseen));
    }

    /**
     * A record that a majority had acknowledged can only be replaced if one of them forgot it.
     *
     * @param proofs those of the records that took its place
     */
    static Fate lost(String record, OptionalInt successor, List<Proof> proofs) {
        Optional<Proof> best = best(proofs);
        Set<Assumption> assumed = EnumSet.of(Assumption.FSYNC, Assumption.NO_WIPED_VOTER);
        best.ifPresent(proof -> assumed.addAll(proof.assumptions()));
        String next = successor.isPresent() ? "controller " + successor.getAsInt() + " took over" : "the quorum continued";
        return new Fate(Outcome.LOST, next + " without it", record
            + best.map(proof -> "; other records were committed in its place, as shown by " + name(proof)).orElse("")
            + assumes(assumed));
    }

    /** @param emptied the voters that may have acknowledged it before they lost their logs */
    static Fate forgotten(String record, List<Integer> emptied) {
        return perhapsCommitted(record + "; " + Names.nodes("controller", emptied)
            + " may have acknowledged it, and then came back without it");
    }

    static Fate perhapsCommitted(String evidence) {
        return new Fate(Outcome.UNDECIDED, true, "dropped, but it may have been committed first", evidence);
    }

    /** @param proofs those that show it final, if any do */
    static Fate committed(String record, CommitSign sign, List<Proof> proofs) {
        return new Fate(Outcome.COMMITTED, "", record + finality(proofs) + "; " + SignWords.evidence(sign));
    }

    static Fate stalled(String record, Stall stall) {
        return new Fate(Outcome.UNDECIDED, "stalled; " + StallWords.outlook(stall), record + "; " + StallWords.evidence(stall));
    }

    /** @param proofs those that show it final */
    static Fate onlyFinal(String record, List<Proof> proofs) {
        return new Fate(Outcome.UNDECIDED, "it can no longer be lost, but nothing shows that a leader committed it",
            record + finality(proofs));
    }

    private static String finality(List<Proof> proofs) {
        return best(proofs).map(proof -> "; final, as shown by " + name(proof)).orElse("");
    }

    static Fate open(String record) {
        return new Fate(Outcome.UNDECIDED, "", record + "; nothing shows whether it was committed");
    }

    private static Optional<Proof> best(List<Proof> proofs) {
        return proofs.stream().min(Comparator.comparing((Proof proof) -> !proof.kind().exposed())
            .thenComparing(proof -> !proof.isFirm()));
    }

    private static String name(Proof proof) {
        if (!proof.kind().exposed()) {
            return ProofNames.of(proof.kind()) + " on "
                + English.and(proof.evidence().stream().map(Evidence::copy).distinct().sorted().toList());
        }
        return ProofNames.of(proof.kind()) + " at offset " + proof.shownAt();
    }

    private static String assumes(Collection<Assumption> assumptions) {
        return assumptions.isEmpty() ? ""
            : "; this assumes " + English.and(assumptions.stream().map(one -> "that " + ProofNames.of(one)).toList());
    }
}
