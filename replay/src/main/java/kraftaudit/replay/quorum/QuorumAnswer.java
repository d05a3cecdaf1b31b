package kraftaudit.replay.quorum;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import kraftaudit.replay.Branch;
import kraftaudit.replay.quorum.clusterid.ClusterIdCheck;
import kraftaudit.replay.quorum.timing.TimeBasis;
import kraftaudit.replay.quorum.timing.TookEffect;
import kraftaudit.replay.quorum.watermark.Bounds;
import kraftaudit.replay.quorum.watermark.Certainty;
import kraftaudit.replay.quorum.watermark.ChangeVerdict;
import kraftaudit.replay.quorum.watermark.Outside;
import kraftaudit.replay.quorum.watermark.Stall;

/**
 * The quorum at one moment, in one branch of the log.
 *
 * @param branch         empty if no copy has a log
 * @param change         a voter change that had been written, and is not known to have been committed by then
 * @param currentVoters  the latest voters that the leader had written, which Kafka acts on; empty if they are unknown
 * @param leader         empty if the files show none
 * @param clusterIdCheck at the upper bound of the high watermark
 */
public record QuorumAnswer(Asked asked, Optional<Branch> branch, Committed committed, Optional<Change> change,
    Optional<List<Integer>> currentVoters, Optional<Leadership> leader, HighWatermark highWatermark,
    ClusterIdCheck.Result clusterIdCheck) {

    public QuorumAnswer {
        Optional<Stall> stall = change.flatMap(Change::stall);
        if (asked == Asked.PRESENT && stall.isPresent() && highWatermark.atMost() > stall.get().record().offset()) {
            throw new IllegalArgumentException("the high watermark " + highWatermark.atMost() + " is beyond a stalled change");
        }
        if (committed.certainty().isCommitted() && committed.candidates().size() != 1) {
            throw new IllegalArgumentException("committed voters with the candidates " + committed.candidates());
        }
    }

    public enum Asked { PRESENT, HIGH_WATERMARK, TIME }

    /** @param id empty if retention has deleted the election, and no other file names the leader */
    public record Leadership(int epoch, OptionalInt id) {
    }

    /**
     * The range in which the high watermark was.
     *
     * @param proven  the part of the lower bound that is proven; 0 if nothing is
     * @param atLeast the lower bound
     * @param atMost  the upper bound, unless later records are missing from the copies
     * @param logEnd  where the copied log ended
     * @param restsOn the strongest evidence for the lower bound; empty if that is 0, or was asked for
     * @param estimate it was probably at least this, which decides nothing
     * @param shown   how far the files show that it got. That is the lower bound, unless a higher value was asked for
     */
    public record HighWatermark(long proven, long atLeast, long atMost, long logEnd, Optional<Bounds.AtLeast> restsOn,
        long estimate, long shown) {
        static final HighWatermark UNKNOWN = exactly(0, 0, 0);

        static HighWatermark exactly(long asked, long proven, long shown) {
            return new HighWatermark(proven, asked, asked, asked, Optional.empty(), asked, shown);
        }

        /** At a time, only the proofs until then count. */
        static HighWatermark at(Bounds.Range range, long logEnd, long estimate) {
            return of(range, range.atLeast(Bounds.Basis.PROOF), logEnd, estimate);
        }

        static HighWatermark of(Bounds.Range range, long proven, long logEnd, long estimate) {
            return new HighWatermark(proven, range.atLeast(), range.atMost(), logEnd,
                range.reaching(Math.max(1, range.atLeast())), estimate, range.atLeast());
        }
    }

    /**
     * @param to     ids of the voters that it asks for
     * @param effect the interval, if the change was taking effect
     * @param isFinal whether its record can no longer be lost
     */
    public record Change(State state, List<Integer> to, Optional<Stall> stall, Optional<TookEffect> effect, boolean isFinal) {
        public enum State {
            /** It was committed within an interval that contains this moment. */
            TAKING_EFFECT,
            /** It was committed after this moment. */
            COMMITTED_LATER,
            STALLED,
            UNDECIDED,
            LOST
        }

        static Change lost(List<Integer> to) {
            return new Change(State.LOST, to, Optional.empty(), Optional.empty(), false);
        }

        static Change of(Stall stall) {
            return new Change(State.STALLED, List.copyOf(stall.after().ids()), Optional.of(stall), Optional.empty(),
                stall.isFinal());
        }

        /** A change that was written but not committed yet, by what became of it. */
        static Change pending(ChangeVerdict verdict, List<Integer> to) {
            return switch (verdict.state()) {
                case COMMITTED -> new Change(State.COMMITTED_LATER, to, Optional.empty(), Optional.empty(), verdict.isFinal());
                case STALLED -> of(verdict.stall().orElseThrow());
                case OPEN -> new Change(State.UNDECIDED, to, Optional.empty(), Optional.empty(), verdict.isFinal());
                case LOST -> lost(to);
            };
        }
    }

    /** An answer that only says why there is none. */
    static QuorumAnswer unknown(Asked asked, Optional<Branch> branch, Certainty certainty, Proviso why) {
        return new QuorumAnswer(asked, branch, Committed.unknown(certainty, List.of(why)), Optional.empty(), Optional.empty(),
            Optional.empty(), HighWatermark.UNKNOWN, ClusterIdCheck.Result.UNDECIDED);
    }

    public Certainty certainty() {
        return committed.certainty();
    }

    public Optional<Stall> stall() {
        return change.flatMap(Change::stall);
    }

    /** Whether this is an answer for a time that needs neither a text log nor any assumption about the copies. */
    public boolean isProvenByRecords() {
        return committed.timeBasis().equals(Optional.of(TimeBasis.LATER_RECORD)) && committed.provisos().isEmpty()
            && !committed.isUnconfirmed();
    }

    /** Whether this is an answer for a time after the last record. See {@link kraftaudit.replay.quorum.timing.SilentEnd}. */
    public boolean isInSilentEnd() {
        return committed.provisos().contains(Proviso.Plain.IN_SILENT_END)
            || committed.provisos().contains(Proviso.Plain.STAYED_STOPPED);
    }

    public boolean isOn(Branch other) {
        return branch.orElse(null) == other;
    }

    /** Where the time lies, if no copy has its records. */
    public Optional<Outside> outside() {
        return committed.proviso(Proviso.NoRecords.class).map(Proviso.NoRecords::where);
    }
}
