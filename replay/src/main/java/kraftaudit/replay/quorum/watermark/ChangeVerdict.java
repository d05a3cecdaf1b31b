package kraftaudit.replay.quorum.watermark;

import java.util.Optional;
import kraftaudit.replay.Status;

/**
 * What became of a voter change, as far as the files show. A record passes through three states:
 *
 * <pre>
 * written ---> final ---> committed
 *    |
 *    +---> lost
 *
 * written    its leader has appended it. Kafka counts majorities among the new voters from then on
 * final      every possible leader has it, so it can no longer be lost
 * committed  a leader's high watermark has passed it. Only now do the committed voters change
 * lost       another record was committed in its place
 * </pre>
 *
 * <p>A leader learns what a follower has from that follower's next fetch. So a record can be final for a long time without being
 * committed, and a change is only called committed where a {@link CommitSign} shows it.
 *
 * @param isFinal whether a proof shows that the record can no longer be lost
 * @param sign    what shows the commit, if no proof does
 * @param stall   present if the change has stalled. An open or a committed change can have stalled earlier
 */
public record ChangeVerdict(State state, boolean isFinal, Optional<CommitSign> sign, Optional<Stall> stall) {
    public enum State {
        /** A leader's high watermark passed it. The new voters are the committed ones. */
        COMMITTED,
        /** No leader's high watermark has passed it. The old voters are still the committed ones. */
        STALLED,
        /** The files show neither, so the committed voters are the old or the new ones. Reports call this undecided. */
        OPEN,
        LOST
    }

    public ChangeVerdict {
        if (sign.isPresent() && state != State.COMMITTED) {
            throw new IllegalArgumentException("a sign of a commit, but the change is " + state);
        }
        if (state == State.COMMITTED && !isFinal && sign.isEmpty()) {
            throw new IllegalArgumentException("committed without any evidence");
        }
        if (state == State.STALLED && stall.filter(Stall::isOngoing).isEmpty()) {
            throw new IllegalArgumentException("stalled without an ongoing stall");
        }
    }

    /** For voters that no change has set, such as those of a checkpoint, and for a change that the proofs decide. */
    public static ChangeVerdict of(Status status) {
        State state = switch (status) {
            case PROVEN -> State.COMMITTED;
            case UNPROVEN -> State.OPEN;
            case LOST -> State.LOST;
        };
        return new ChangeVerdict(state, status == Status.PROVEN, Optional.empty(), Optional.empty());
    }

    public boolean isCommitted() {
        return state == State.COMMITTED;
    }
}
