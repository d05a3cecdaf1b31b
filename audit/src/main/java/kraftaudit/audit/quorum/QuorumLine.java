package kraftaudit.audit.quorum;

import java.util.Optional;
import kraftaudit.audit.answers.Transition;
import kraftaudit.audit.quorum.rows.QuorumRow;
import kraftaudit.audit.words.Names;

/**
 * A line of the central table as people read it: a row, or a change of the voters that was lost. Words that do not apply
 * are empty.
 *
 * @param from   milliseconds since 1970; -1 if unknown
 * @param change what is new in this line, and anything else that a reader has to know about it
 */
public record QuorumLine(long from, Optional<QuorumRow> row, Optional<Transition> aside, String voters, String change,
    String proof, String level, String check) {
    public String highWatermarks() {
        return row.filter(inLog -> inLog.first().isPresent())
            .map(inLog -> Names.range(inLog.first().orElseThrow(), inLog.last().orElseThrow())).orElse("");
    }

    /** Whether a check fails in it, or it is a lost change. */
    public boolean isTrouble() {
        return row.map(inLog -> inLog.result() == QuorumRow.Result.FAIL).orElse(true);
    }
}
