package kraftaudit.audit.verdict.table;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.facts.voters.AnswerWords;
import kraftaudit.replay.quorum.QuorumAnswer;
import kraftaudit.replay.quorum.QuorumHistory;

/**
 * The answer for the first or the last moment of a period. A row of the history begins when its record was written, and a change
 * takes effect later, so the two can differ.
 *
 * @param ofRow the voters of the period's row at that edge
 */
public record PeriodEdge(boolean isEnd, QuorumAnswer answer, Optional<List<Integer>> ofRow) {
    /** Empty unless the period begins at a time of which the copies have the records. */
    public static Optional<PeriodEdge> beginning(QuorumTable table) {
        QuorumTable first = table.parts().getFirst();
        return at(false, first, first.period().firstTime(), first.rows().getFirst());
    }

    public static Optional<PeriodEdge> end(QuorumTable table) {
        return at(true, table, table.period().lastTime(), table.rows().getLast());
    }

    private static Optional<PeriodEdge> at(boolean isEnd, QuorumTable table, OptionalLong time, QuorumRow row) {
        if (time.isEmpty() || row.facts().isEmpty()) {
            return Optional.empty();
        }
        try {
            return QuorumHistory.of(table.cluster().analysis().quorum()).atTime(time.getAsLong()).stream().findFirst()
                .filter(answer -> !answer.committed().candidates().isEmpty())
                .map(answer -> new PeriodEdge(isEnd, answer, row.facts().get().voters().ids()));
        } catch (IOException gone) {
            throw new UncheckedIOException(gone);
        }
    }

    /** Whether the voters of the row had been written, but are not shown to have been committed yet. */
    public boolean isUnsettled() {
        return answer.change().isPresent() && !answer.committed().voters().equals(ofRow);
    }

    public String sentence() {
        return (isEnd ? "At the end" : "At the beginning") + ", the voters were " + AnswerWords.withReason(answer) + ".";
    }
}
