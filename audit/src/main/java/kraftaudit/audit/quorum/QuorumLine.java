package kraftaudit.audit.quorum;

import java.util.Optional;
import kraftaudit.audit.answers.Reconfiguration;
import kraftaudit.audit.quorum.rows.QuorumRow;
import kraftaudit.audit.watermarks.Standing;
import kraftaudit.audit.words.Names;

/**
 * A line of the central table as people read it: rows with the same voters, or a change that begins no row. Words that do not
 * apply are empty.
 *
 * @param from   milliseconds since 1970; -1 if unknown
 * @param cause  the change of the voters that it shows
 * @param change what is new in this line, and anything else that a reader has to know about it
 */
public record QuorumLine(long from, Optional<QuorumRow> row, Optional<Reconfiguration> cause, String voters, String change,
    Standing standing, String outcome, String level, String check) {

    public String highWatermarks() {
        return row.filter(inLog -> inLog.first().isPresent())
            .map(inLog -> Names.range(inLog.first().orElseThrow(), inLog.last().orElseThrow())).orElse("");
    }

    /** Whether a check fails in it, or it is a lost change. */
    public boolean isTrouble() {
        return standing == Standing.LOST || row.filter(inLog -> inLog.result() == QuorumRow.Result.FAIL).isPresent();
    }
}
