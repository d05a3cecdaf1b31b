package kraftaudit.audit.views.describe;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import kraftaudit.audit.answers.BranchName;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.quorum.QuorumAnswer;
import kraftaudit.replay.quorum.QuorumHistory;

/** Finds the answer of {@link QuorumHistory} for the moment and the branch of a description. */
final class DescribedMoment {
    private DescribedMoment() {
    }

    static QuorumAnswer of(Described described, Description answer) {
        QuorumHistory history = QuorumHistory.of(described.analysis().quorum());
        Branch branch = branch(described.cluster(), answer);
        if (!described.ofTime() && answer.asked().isEmpty()) {
            return history.present(branch);
        }
        try {
            List<QuorumAnswer> all = described.ofTime() ? history.atTime(described.time().getAsLong())
                : history.atHighWatermark(answer.highWatermark());
            return all.stream().filter(one -> one.isOn(branch)).findFirst().orElseGet(() -> history.present(branch));
        } catch (IOException gone) {
            throw new UncheckedIOException(gone);
        }
    }

    static Branch branch(CaptureHistory cluster, Description answer) {
        return cluster.branches().stream().filter(branch -> BranchName.of(branch).equals(answer.branch())).findFirst()
            .orElseThrow();
    }
}
