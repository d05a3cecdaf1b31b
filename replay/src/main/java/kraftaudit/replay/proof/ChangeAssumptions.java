package kraftaudit.replay.proof;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.replay.branch.BranchRecords;
import kraftaudit.replay.copy.EpochRange;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.VoterChange;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.copy.traces.BatchTimes;
import kraftaudit.replay.copy.traces.QueuedChange;

/**
 * What it takes for a voter change to prove the previous one of the same epoch. A leader can write a change without having
 * waited, in two ways. The proof assumes that neither happened, unless the log rules it out.
 *
 * <ul>
 * <li>The previous record was still <i>queued</i>. For example, a leader accepts the addition of voter 4, and pauses before
 *     it writes the record. The request times out, the leader accepts another change, and then it writes both.
 * <li>The leader had <i>missed</i> the previous record, because it had read its log up to there before a truncation.
 * </ul>
 */
final class ChangeAssumptions {
    /** A change is compared with at most this many older sets. After more, its proof keeps its assumptions. */
    private static final int MOST_OLDER_SETS = 500;

    private final BranchRecords branch;
    private final List<EpochRange> gaps;
    private final boolean votersCanBeMissed;
    private final BatchTimes times;

    ChangeAssumptions(BranchRecords branch) {
        this.branch = branch;
        gaps = branch.held().gaps();
        votersCanBeMissed = branch.votersCanBeMissed();
        times = new BatchTimes(branch.on());
    }

    /** Empty if the log has the pause of a queued record, so that the change proves nothing about the last one. */
    Optional<List<Assumption>> of(RecordAt last, Event.Voters change, VoterChange step) {
        boolean buildsOnLast = onlyFromLast(last, change);
        // That is not enough for an addition: Kafka adds the voter to the latest set, whichever set it checked before.
        boolean wasCheckedAgainstLast = buildsOnLast && step.added().isEmpty();
        QueuedChange queued = wasCheckedAgainstLast ? QueuedChange.RULED_OUT
            : QueuedChange.between(branch.state().voters(), last.offset(), change.at().offset(), times);
        // In an upgrade to kraft.version 1, the voters are not the first record of their batch. The controller's own thread
        // writes that batch, so a pause after it shows no queue.
        boolean isOfUpgrade = last.offset() != last.baseOffset();
        if (queued == QueuedChange.TRACED && !isOfUpgrade) {
            return Optional.empty();
        }
        List<Assumption> assumptions = new ArrayList<>(List.of(Assumption.NOT_EDITED));
        if (queued != QueuedChange.RULED_OUT) {
            assumptions.add(Assumption.NO_QUEUED_CHANGE);
        }
        if (votersCanBeMissed && !buildsOnLast) {
            assumptions.add(Assumption.LATEST_VOTERS);
        }
        return Optional.of(assumptions);
    }

    /**
     * Whether a change can only have been made from the voters record before it, because it is more than one step away from all
     * older sets. A leader uses an older set if that record is still queued, or if it has missed the record in its own log.
     */
    private boolean onlyFromLast(RecordAt last, Event.Voters change) {
        VoterSet next = new VoterSet(change.voters());
        List<Step<VoterSet>> older = branch.state().voters().within(-1, last.offset());
        return older.size() <= MOST_OLDER_SETS && branch.held().startOffset() == 0
            && LogProofs.held(gaps, 0, change.at().offset())
            && older.stream().flatMap(step -> step.value().stream()).allMatch(set -> set.changeTo(next).steps() > 1);
    }
}
