package kraftaudit.gui;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import kraftaudit.audit.lineage.Generations;
import kraftaudit.audit.moment.QuorumAnswer;
import kraftaudit.audit.moment.QuorumHistory;
import kraftaudit.audit.quorum.QuorumAnswers;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.replay.Status;

/** What {@code voters --at} answers for the places of the cursor. Every pane takes the committed voters from here. */
final class CursorAnswers {
    private final ClusterViewModel model;
    private final QuorumHistory history;

    CursorAnswers(ClusterViewModel model) {
        this.model = model;
        history = QuorumAnswers.of(model.report());
    }

    /**
     * The answers at the cursor, one for each branch that is not lost. While a leader wrote records that were lost, its high
     * watermark got no further than the fork.
     */
    List<QuorumAnswer> at(long cursor) {
        return history.atHighWatermark(highWatermark(cursor));
    }

    private long highWatermark(long h) {
        boolean lost = model.statusAtCursor().equals(Optional.of(Status.LOST));
        return lost ? model.branchAtCursor().orElseThrow().forkOffset().orElse(h) : h;
    }

    /** Reads the log, so it is not for the window's thread. Empty if no copy has the records of that time. */
    List<QuorumAnswer> atTime(long time) {
        if (Generations.isOfEarlierLog(model.report().analysis(), time)) {
            return List.of();
        }
        try {
            return history.atTime(time).stream().filter(answer -> answer.branch().isPresent() && answer.outside().isEmpty())
                .toList();
        } catch (IOException gone) {
            // The cursor then says that the voters are unknown.
            return List.of();
        }
    }
}
