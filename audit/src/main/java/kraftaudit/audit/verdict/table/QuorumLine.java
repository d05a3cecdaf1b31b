package kraftaudit.audit.verdict.table;

import java.util.Optional;
import kraftaudit.audit.facts.voters.Standing;
import kraftaudit.audit.print.Names;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.quorum.changes.QuorumChange;

/**
 * A line of the central table as people read it: rows with the same voters, or a change that begins no row. Words that do not
 * apply are empty.
 *
 * @param from   milliseconds since 1970; -1 if unknown
 * @param cause  the change of the voters that it shows
 * @param change what is new in this line, and anything else that a reader has to know about it
 * @param event  the break that it shows instead
 */
public record QuorumLine(long from, Optional<QuorumRow> row, Optional<QuorumChange> cause, String voters, String change,
    Standing standing, String outcome, String level, String check, Optional<Break> event) {
    QuorumLine(long from, Optional<QuorumRow> row, Optional<QuorumChange> cause, String voters, String change,
        Standing standing, String outcome, String level, String check) {
        this(from, row, cause, voters, change, standing, outcome, level, check, Optional.empty());
    }

    /** The same line, with more words after its outcome. */
    public QuorumLine adding(String words) {
        return new QuorumLine(from, row, cause, voters, change, standing, outcome + words, level, check, event);
    }

    public String highWatermarks() {
        return row.filter(inLog -> inLog.first().isPresent())
            .map(inLog -> Names.range(inLog.first().orElseThrow(), inLog.last().orElseThrow())).orElse("");
    }

    /** Whether a check fails in it, or it is a lost change. */
    public boolean isTrouble() {
        return standing == Standing.LOST || row.filter(inLog -> inLog.result() == QuorumRow.Result.FAIL).isPresent();
    }
}
