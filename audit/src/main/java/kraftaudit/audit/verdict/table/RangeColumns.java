package kraftaudit.audit.verdict.table;

import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.print.Means;
import kraftaudit.audit.print.Table;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.quorum.QuorumAnswer;
import kraftaudit.replay.quorum.watermark.Certainty;

/** The range of the high watermark at the moment that was asked for, as columns of a table. */
public record RangeColumns(
    @Means("The time that was given with --at.") Optional<String> askedTime,
    @Means("The high watermark was at least this at that time, or else at the end of the copies.") long highWatermarkAtLeast,
    @Means("It was at most this, unless later records are missing from the copies.") long highWatermarkAtMost,
    @Means("How certain the committed voters of that moment are, as in JSON. Only PROVEN rests on a proof alone.")
    Certainty certainty,
    @Means("The high watermark was probably at least this. It can be wrong during an incident, and no other column depends "
        + "on it.") long highWatermarkEstimate) {

    public static final Table<RangeColumns> TABLE = Table.of(RangeColumns.class);

    /** Empty if the answer has no range. */
    public static Optional<RangeColumns> of(QuorumAnswer answer, OptionalLong time) {
        QuorumAnswer.HighWatermark range = answer.highWatermark();
        return answer.outside().isPresent() || answer.branch().isEmpty() ? Optional.empty()
            : Optional.of(new RangeColumns(Times.iso(time), range.atLeast(), range.atMost(), answer.certainty(),
                range.estimate()));
    }
}
