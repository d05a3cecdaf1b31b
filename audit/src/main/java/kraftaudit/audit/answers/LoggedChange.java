package kraftaudit.audit.answers;

import java.util.List;
import java.util.OptionalInt;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.copy.HeldOffsets;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.Origin;

/** A change of a cluster. */
public record LoggedChange(Change change, CaptureHistory cluster) {
    /** The commit status of its record. Looked up on each call, since it is never needed for most changes of a large group. */
    public Status status() {
        return status(cluster, change.at());
    }

    /** The copies that hold its record. */
    public List<String> copies() {
        return cluster.copies().stream().filter(copy -> isOn(copy.held())).map(copy -> copy.id().name()).toList();
    }

    /** Whether the quorum split, and this was committed by the side that is not on the main branch. */
    public boolean isOfOtherQuorum() {
        return cluster.conflict() && !change.at().checkpoint() && !isOn(cluster.main().orElseThrow().held());
    }

    private boolean isOn(HeldOffsets held) {
        return held.epochAt(change.at().offset()).equals(OptionalInt.of(change.at().epoch()));
    }

    /** The commit status of a record of the cluster's state. */
    public static Status status(CaptureHistory cluster, Origin at) {
        return at.checkpoint() ? Status.PROVEN : cluster.status(at.offset(), at.epoch());
    }
}
