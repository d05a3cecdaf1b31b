package kraftaudit.audit.facts.voters;

import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import kraftaudit.audit.facts.Locator;
import kraftaudit.audit.facts.words.ProofNames;
import kraftaudit.audit.facts.words.SignWords;
import kraftaudit.audit.facts.words.StallWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.proof.Assumption;
import kraftaudit.replay.proof.Evidence;
import kraftaudit.replay.proof.Proof;
import kraftaudit.replay.quorum.changes.Effect;
import kraftaudit.replay.quorum.changes.Fate;
import kraftaudit.replay.quorum.changes.QuorumChange;
import kraftaudit.replay.quorum.changes.SeenIn;
import kraftaudit.replay.textlog.LogLine;

/** Says in words what a voter change does, what became of it, and how we know. */
public final class FateWords {
    private FateWords() {
    }

    /** What it changes in a few words, such as {@code added controller 3}. */
    public static String summary(QuorumChange change) {
        Effect effect = change.effect();
        boolean done = change.isCommitted();
        String controller = effect.voter().map(one -> "controller " + one.id()).orElse("");
        return switch (effect.kind()) {
            case ADD -> (done ? "added " : "adding ") + controller;
            case REMOVE -> (done ? "removed " : "removing ") + controller;
            case NEW_DISK -> "new disk for " + controller;
            case NEW_ADDRESS -> "new address for " + controller;
            case NEW_VERSIONS -> "new kraft.version range for " + controller;
            case STATIC_LIST -> "static list changed from " + English.list(effect.before());
            case TO_DYNAMIC -> (done ? "upgraded" : "upgrading") + " to a dynamic quorum";
            case OTHER -> (done ? "voters set to " : "setting the voters to ") + English.list(effect.after());
        };
    }

    /** A clause about an outcome that is not a proven commit; otherwise empty. */
    public static String reason(QuorumChange change) {
        return switch (change.fate()) {
            case Fate.Proven _, Fate.Signed _ -> "";
            case Fate.LoggedCommit _ -> "by the text logs";
            case Fate.Stalled stalled -> "stalled; " + StallWords.outlook(stalled.stall());
            case Fate.Open open -> open.isFinal() ? "it can no longer be lost, but nothing shows that a leader committed it" : "";
            case Fate.Untrusted _ -> "a client could have forged the line";
            case Fate.Lost lost -> (lost.successor().isPresent() ? "controller " + lost.successor().getAsInt() + " took over"
                : "the quorum continued") + " without it";
            case Fate.Aborted aborted -> whyAborted(aborted.addition());
            case Fate.PerhapsCommitted _ -> "dropped, but it may have been committed first";
        };
    }

    private static String whyAborted(RaftMessage.Aborted addition) {
        return switch (addition.reason()) {
            case NO_ANSWER -> "it did not answer";
            case BEHIND -> "it had not caught up";
            case UNSUPPORTED -> "it does not support the kraft.version";
        };
    }

    /** The proof or the lines that show the outcome, and what they assume. */
    public static String evidence(QuorumChange change) {
        boolean hasAddress = change.kind() == Effect.Kind.NEW_ADDRESS && change.effect().voter().isPresent();
        return where(change) + grounds(change)
            + (hasAddress ? "; the new address is " + English.and(change.effect().voter().get().endpoints()) : "");
    }

    private static String where(QuorumChange change) {
        return switch (change.seenIn()) {
            case SeenIn.VotersRecord record -> "the record at " + Locator.offset(record.copy(), change.place()).text()
                + onlyOn(record.onlyOn());
            case SeenIn.Election election -> "the election at " + Locator.offset(election.copy(), change.place()).text()
                + onlyOn(election.onlyOn());
            case SeenIn.ListOfEpoch list -> "the list of epoch " + change.epoch().orElseThrow() + " from " + list.list().source()
                + onlyOn(list.onlyOn());
            case SeenIn.Checkpoint checkpoint -> "the checkpoint " + checkpoint.file()
                + " lists different voters from the log before it; no copy holds the records between them";
            case SeenIn.Lines lines -> "logged at " + lines.best() + (lines.truncations().isEmpty() ? "" : "; truncated at "
                + English.and(lines.truncations().stream().map(LogLine::toString).sorted().distinct().toList()));
        };
    }

    private static String onlyOn(List<String> copies) {
        return copies.isEmpty() ? "" : ", only on " + English.and(copies);
    }

    /** Clauses that follow {@link #where}. */
    private static String grounds(QuorumChange change) {
        return switch (change.fate()) {
            case Fate.Proven proven -> proof(proven);
            case Fate.Signed signed -> finality(signed.proofs()) + "; " + SignWords.evidence(signed.sign());
            case Fate.LoggedCommit commit -> "; " + logged(commit);
            case Fate.Stalled stalled -> "; " + StallWords.evidence(stalled.stall());
            case Fate.Open open -> open.isFinal() ? finality(open.proofs()) : "; nothing shows whether it was committed";
            case Fate.Untrusted _ -> "";
            case Fate.Lost lost -> loss(lost);
            case Fate.Aborted aborted -> {
                boolean mayBeForged = change.seenIn() instanceof SeenIn.Lines lines && lines.mayBeForged();
                yield (aborted.tries() == 1 ? "" : ", the first of " + aborted.tries() + " tries")
                    + (mayBeForged ? "; a client could have forged the line" : "");
            }
            case Fate.PerhapsCommitted dropped -> doubt(dropped);
        };
    }

    private static String proof(Fate.Proven proven) {
        Optional<Proof> best = best(proven.proofs());
        return best.map(proof -> "; proven by " + name(proof)).orElse("") + assumes(best.stream()
            .flatMap(proof -> proof.assumptions().stream()).filter(Assumption::canBreakUnseen).toList());
    }

    private static String logged(Fate.LoggedCommit commit) {
        return switch (commit) {
            case Fate.LaterOffset later -> later.line() + " shows that a later offset was committed";
            case Fate.NextChange next -> next.line() + " shows that its leader accepted the next change";
            case Fate.LaterRecord later -> "the metadata log has later committed records of epoch " + later.epoch();
        };
    }

    /** A record that a majority had acknowledged can only be replaced if one of them forgot it. */
    private static String loss(Fate.Lost lost) {
        Optional<Proof> best = best(lost.proofs());
        Set<Assumption> assumed = EnumSet.of(Assumption.FSYNC, Assumption.NO_WIPED_VOTER);
        best.ifPresent(proof -> assumed.addAll(proof.assumptions()));
        return without(lost.without())
            + best.map(proof -> "; other records were committed in its place, as shown by " + name(proof)).orElse("")
            + assumes(assumed);
    }

    private static String doubt(Fate.PerhapsCommitted fate) {
        return switch (fate) {
            case Fate.Forgotten forgotten -> without(forgotten.without()) + "; " + Names.nodes("controller", forgotten.emptied())
                + " may have acknowledged it, and then came back without it";
            case Fate.Contradicted contradicted -> "; but " + logged(contradicted.commit());
            case Fate.Restored _ -> "; the log was restored to an earlier offset";
            case Fate.Unwitnessed _ -> "; but no node logged a truncation, and nothing rules out a restore";
            case Fate.HeldByMajority _ -> "; but a majority of the new voters had it, and none truncated it";
        };
    }

    private static String without(Optional<LogLine> line) {
        return line.map(shown -> "; " + shown + " shows this offset committed without a voters record").orElse("");
    }

    private static String finality(List<Proof> proofs) {
        return best(proofs).map(proof -> "; final, as shown by " + name(proof)).orElse("");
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
