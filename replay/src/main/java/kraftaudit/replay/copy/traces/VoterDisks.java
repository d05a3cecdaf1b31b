package kraftaudit.replay.copy.traces;

import java.util.Optional;
import java.util.OptionalInt;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.copy.CopyId;

/** Matches voters with the log directories that were copied. */
public final class VoterDisks {
    private VoterDisks() {
    }

    /** Whether a copy, of any time, is of a voter's disk. A static voter has no directory id, so its node id is enough. */
    public static boolean isOf(Voter voter, CopyId copy) {
        return copy.nodeId().equals(OptionalInt.of(voter.id()))
            && (voter.directoryId().isZero() || copy.directoryId().equals(Optional.of(voter.directoryId())));
    }
}
