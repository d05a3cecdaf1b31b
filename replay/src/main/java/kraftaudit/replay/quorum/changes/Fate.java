package kraftaudit.replay.quorum.changes;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.proof.Proof;
import kraftaudit.replay.quorum.watermark.CommitSign;
import kraftaudit.replay.quorum.watermark.Stall;
import kraftaudit.replay.textlog.LogLine;

/** What became of a voter change, with the evidence for that. */
public sealed interface Fate {
    /** Whether a leader can still commit it, as far as the files show. */
    default boolean isPending() {
        return switch (this) {
            case Stalled _, Open _, Untrusted _ -> true;
            case Proven _, Signed _, LoggedCommit _, Lost _, PerhapsCommitted _, Aborted _ -> false;
        };
    }

    // ---- committed ----

    /** @param proofs those that cover its record */
    record Proven(List<Proof> proofs) implements Fate {
    }

    /** @param proofs those that show it final, if any do */
    record Signed(CommitSign sign, List<Proof> proofs) implements Fate {
    }

    /** The commit of a change whose record no copy has. */
    sealed interface LoggedCommit extends Fate {
    }

    /** A node logged that a later offset was committed. */
    record LaterOffset(LogLine line) implements LoggedCommit {
    }

    /** The metadata log has later committed records of the epoch in which a node got it. */
    record LaterRecord(int epoch) implements LoggedCommit {
    }

    /** Its leader accepted the next change. */
    record NextChange(LogLine line) implements LoggedCommit {
    }

    // ---- pending ----

    record Stalled(Stall stall) implements Fate {
    }

    /** @param isFinal whether the proofs show that it can no longer be lost */
    record Open(boolean isFinal, List<Proof> proofs) implements Fate {
    }

    /** A client can have forged the only line about it. */
    record Untrusted() implements Fate {
    }

    // ---- dropped ----

    /**
     * The quorum went on without it.
     *
     * @param successor the next leader
     * @param proofs    those of the records that took its place
     * @param without   a line that shows its offset committed without a voters record, if nothing else shows the loss
     */
    record Lost(OptionalInt successor, List<Proof> proofs, Optional<LogLine> without) implements Fate {
    }

    /** The quorum went on without it, but it may have been committed first. */
    sealed interface PerhapsCommitted extends Fate {
    }

    /** These voters may have acknowledged it, and then came back without their logs. */
    record Forgotten(List<Integer> emptied, Optional<LogLine> without) implements PerhapsCommitted {
    }

    record Restored() implements PerhapsCommitted {
    }

    /** The sources disagree. */
    record Contradicted(LoggedCommit commit) implements PerhapsCommitted {
    }

    /** No node logged a truncation, and nothing rules out that all controllers were restored after its commit. */
    record Unwitnessed() implements PerhapsCommitted {
    }

    /** A majority of the new voters had it, and none logged a truncation. */
    record HeldByMajority() implements PerhapsCommitted {
    }

    /** The leader gave it up before it wrote anything. */
    record Aborted(RaftMessage.Aborted addition, int tries) implements Fate {
    }
}
