package kraftaudit.replay.copy.traces;

import java.util.Optional;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.Steps;
import kraftaudit.replay.copy.VoterChange;
import kraftaudit.replay.copy.VoterSet;

/**
 * Whether a voter change can have been accepted while the one before it was still in the leader's queue.
 *
 * <p>A record stays there only while the controller's thread is stalled, and so writes nothing. An addition or a removal blocks
 * further changes until its request times out. So the stall must last that long, and shows as a pause after the record. An
 * update of an address blocks nothing, and can be overtaken without a trace.
 */
public enum QueuedChange {
    RULED_OUT,
    POSSIBLE,
    /** The log has that pause, and the second change came during it or right after it. */
    TRACED;

    /** The default of controller.quorum.request.timeout.ms. */
    private static final long TIMEOUT_MS = 2000;
    /** The timeout of an addition already runs while the leader asks the new voter for its versions. */
    private static final long NO_STALL_MS = TIMEOUT_MS / 2;

    /** For two voters records that follow each other in a log. */
    public static QueuedChange between(Steps<VoterSet> voters, long firstOffset, long secondOffset, BatchTimes times) {
        Cause first = voters.at(firstOffset).cause();
        Cause second = voters.at(secondOffset).cause();
        if (first.epoch() != second.epoch()) {
            return RULED_OUT;
        }
        long resumed = times.at(first.offset() + 1, first.epoch()).orElse(-1);
        long pause = resumed - first.timestamp();
        if (first.timestamp() <= 0 || pause < 0) {
            return POSSIBLE;
        }
        if (pause >= TIMEOUT_MS && second.timestamp() - resumed <= TIMEOUT_MS) {
            return TRACED;
        }
        return pause < NO_STALL_MS && addsOrRemoves(voters, first.offset()) ? RULED_OUT : POSSIBLE;
    }

    /** An update that overtook the removal of its voter looks like an addition. */
    private static boolean addsOrRemoves(Steps<VoterSet> voters, long offset) {
        Step<VoterSet> before = voters.at(offset - 1);
        Optional<VoterSet> after = voters.at(offset).value();
        if (before.value().isEmpty() || after.isEmpty()) {
            return false;
        }
        VoterChange change = before.value().get().changeTo(after.get());
        boolean mayBeUpdate = voters.at(before.offset() - 1).value().map(older -> older.changeTo(after.get()))
            .filter(fromOlder -> fromOlder.keepsMembers() && fromOlder.isOneStep()).isPresent();
        return change.isOneStep() && !change.keepsMembers() && !mayBeUpdate;
    }
}
