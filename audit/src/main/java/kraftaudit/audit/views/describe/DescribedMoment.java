package kraftaudit.audit.views.describe;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import kraftaudit.replay.Branch;
import kraftaudit.replay.quorum.QuorumAnswer;
import kraftaudit.replay.quorum.QuorumHistory;
import kraftaudit.replay.quorum.describe.Description;

/** Finds the answer of {@link QuorumHistory} for the moment and the branch of a description. */
final class DescribedMoment {
    private DescribedMoment() {
    }

    static QuorumAnswer of(Described described, Description answer) {
        QuorumHistory history = QuorumHistory.of(described.analysis().quorum());
        Branch branch = answer.branch();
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
}
