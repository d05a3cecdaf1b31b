package kraftaudit.gui;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import kraftaudit.audit.facts.lineage.Generations;
import kraftaudit.audit.views.timeline.Axis;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.reader.capture.SystemReason;
import kraftaudit.replay.Branch;
import kraftaudit.replay.Status;
import kraftaudit.replay.quorum.QuorumAnswer;
import kraftaudit.replay.quorum.QuorumHistory;
import kraftaudit.replay.quorum.timing.Stalls;
import kraftaudit.replay.quorum.watermark.Stall;

/** What {@code voters --at} answers for the places of the cursor. Every pane takes the committed voters from here. */
final class CursorAnswers {
    private final ClusterViewModel model;
    private final QuorumHistory history;

    /**
     * The answers for a time.
     *
     * @param otherwise what to say about the voters if there is no answer
     */
    record Then(long time, List<QuorumAnswer> answers, String otherwise) {
    }

    CursorAnswers(ClusterViewModel model) {
        this.model = model;
        history = QuorumHistory.of(model.report().analysis().quorum());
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
        return lost ? model.branchAtCursor().orElseThrow().forkOffset().orElse(h)
            : stallAt(h).map(Stall::highWatermark).orElse(h);
    }

    /**
     * The stall behind which the last record below the cursor waited. On the axis of high watermarks, a stall that has ended
     * does not count, because the high watermark got there in the end.
     */
    Optional<Stall> stallAt(long cursor) {
        boolean isAboutTime = model.viewport().get().axis() == Axis.TIME && cursor == model.cursor().get();
        return Stalls.of(model.report().analysis().quorum()).at(cursor, isAboutTime ? model.cursorTime() : Long.MAX_VALUE)
            .filter(stall -> model.branchAtCursor().filter(Branch::isMain).isPresent());
    }

    /** Reads the log, so it is not for the window's thread. */
    Then atTime(long time) {
        if (Generations.isOfEarlierLog(model.report().analysis(), time)) {
            return new Then(time, List.of(), "not in this log; choose the earlier one above");
        }
        try {
            List<QuorumAnswer> answers = history.atTime(time).stream()
                .filter(answer -> answer.branch().isPresent() && answer.outside().isEmpty()).toList();
            return new Then(time, answers, "unknown, because no copy covers this time");
        } catch (IOException gone) {
            return new Then(time, List.of(), "unknown, because the log cannot be read any more: " + SystemReason.of(gone));
        }
    }
}
