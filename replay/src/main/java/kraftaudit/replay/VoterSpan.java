package kraftaudit.replay;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.proof.Assumption;
import kraftaudit.replay.proof.ProofKind;

/**
 * The committed voters for a range of high watermarks on one branch.
 *
 * @param from         first high watermark, inclusive
 * @param to           last high watermark, inclusive
 * @param source       where the set comes from
 * @param status       commit status of the record that begins the span; empty for STATIC and UNKNOWN
 * @param proofs       kinds that show the status, strongest first
 * @param voters       the set; empty if unknown. Voters of a static set have no directory id and no endpoints
 * @param record       the record or checkpoint that begins the span; for STATIC, the file that lists the voters
 * @param kraftVersion level in force; empty if unknown
 * @param copies       names of the copies that hold the beginning of the span
 * @param why          for UNKNOWN and STATIC: one clause without a full stop
 */
public record VoterSpan(long from, long to, VoterSource source, Optional<Status> status, List<ProofKind> proofs,
                        Optional<VoterSet> voters, Optional<Cause> record, OptionalInt kraftVersion, List<String> copies,
                        String why) {
    /**
     * What the set assumes, apart from the proofs. A node writes the voters that it acts on into its checkpoints, and after it
     * truncated its log these can be older than those of the log. In the first epoch there is nothing to truncate.
     */
    public List<Assumption> assumptions() {
        return record.filter(cause -> cause.kind() == Cause.Kind.CHECKPOINT && cause.epoch() > 1).isPresent()
            ? List.of(Assumption.LATEST_VOTERS) : List.of();
    }

    /** Whether the voters are only known from a zero checkpoint. */
    public boolean isAsFormatted() {
        return record.filter(cause -> cause.kind() == Cause.Kind.ZERO_CHECKPOINT).isPresent();
    }

    public boolean isLost() {
        return status.equals(Optional.of(Status.LOST));
    }
}
