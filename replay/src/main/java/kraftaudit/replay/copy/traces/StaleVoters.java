package kraftaudit.replay.copy.traces;

import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.reader.event.VoterKey;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.VoterChange;
import kraftaudit.replay.copy.VoterSet;

/**
 * Signs that a checkpoint has outdated voters. A node writes the voters that it acts on into its checkpoints, and after a
 * truncation it can miss a voters record until its next start (Kafka 3.8 to 4.4).
 */
public final class StaleVoters {
    private StaleVoters() {
    }

    /**
     * Why voters that are only known from a checkpoint cannot be trusted, as a clause. Empty if nothing contradicts them.
     *
     * @param copies those whose records make up the state
     */
    public static Optional<String> contradiction(LogState state, Step<VoterSet> step, Stream<CopyHistory> copies) {
        // In the first epoch there is nothing to truncate.
        if (step.cause().kind() != Cause.Kind.CHECKPOINT || step.cause().epoch() <= 1 || step.value().isEmpty()) {
            return Optional.empty();
        }
        VoterSet voters = step.value().get();
        String checkpoint = "the checkpoint at offset " + (step.cause().offset() + 1) + " may have outdated voters: ";
        Optional<Step<VoterSet>> next = state.voters().within(step.offset() + 1, Long.MAX_VALUE).stream().findFirst();
        Optional<VoterSet> nextRecord = next.filter(one -> one.cause().kind() == Cause.Kind.RECORD).flatMap(Step::value);
        if (nextRecord.isPresent() && differingMembers(voters, nextRecord.get()) > 1) {
            return Optional.of(checkpoint + "the next record differs by more than one voter");
        }
        long end = next.map(Step::offset).orElse(Long.MAX_VALUE);
        boolean otherCheckpoint = copies.flatMap(copy -> copy.checkpoints().stream())
            .filter(other -> other.usable() && other.id().endOffset() > step.offset() && other.id().endOffset() <= end)
            .flatMap(other -> other.voters().stream()).anyMatch(other -> differingMembers(voters, other) > 0);
        if (otherCheckpoint) {
            return Optional.of(checkpoint + "another checkpoint has different ones");
        }
        boolean otherElection = state.elections()
            .filter(election -> election.at().offset() > step.offset() && election.at().offset() < end)
            .anyMatch(election -> !election.voters().stream().map(VoterKey::id).collect(Collectors.toSet()).equals(voters.ids()));
        return otherElection ? Optional.of(checkpoint + "an election lists different ones") : Optional.empty();
    }

    private static int differingMembers(VoterSet one, VoterSet other) {
        VoterChange change = one.changeTo(other);
        return change.added().size() + change.removed().size();
    }
}
