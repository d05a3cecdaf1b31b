package kraftaudit.audit.views.check;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.print.Means;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.rules.Control;
import kraftaudit.audit.verdict.compliance.CheckedMoment;
import kraftaudit.replay.quorum.witness.Handover;
import kraftaudit.replay.quorum.witness.Witness;

/** A row of {@code witnesses.csv}: an election or a blackout of the period, with its witness or the operator's statement. */
public record WitnessRow(
    @Means("The name of the moment for `--accept`.") String id,
    @Means("ELECTION, which can hide a lost voter change, or BLACKOUT, which can hide a restore.") Kind moment,
    @Means("When the pause in the log began, which is usually the time of the last record before it.") Optional<String> from,
    @Means("When that pause ended.") Optional<String> until,
    @Means("The kind of witness, which `kraft-audit explain witness` describes. STATEMENT if only the operator vouches for the "
        + "moment, and NONE if nothing does.") String witness,
    @Means("The id of the node that is the witness. WATCHED_LOGS has several.") Optional<List<Integer>> node,
    @Means("The text log, the segment or the copies that show it.") Optional<List<String>> file,
    @Means("The line in that text log.") OptionalLong line,
    @Means("The reason that the operator gave.") Optional<String> statement) {

    public enum Kind { ELECTION, BLACKOUT }

    static WitnessRow of(CheckedMoment checked) {
        Handover at = checked.moment().handover();
        Optional<Witness> witness = checked.moment().witness();
        return new WitnessRow(checked.moment().id(), checked.control() == Control.ONE_HISTORY ? Kind.BLACKOUT : Kind.ELECTION,
            Times.iso(Math.min(at.lastRecord(), at.began())), Times.iso(Math.max(at.lastRecord(), at.began())),
            witness.map(one -> one.kind().name()).orElse(checked.isOpen() ? "NONE" : "STATEMENT"), witness.map(Witness::nodes),
            witness.map(Witness::files), witness.map(Witness::line).orElse(OptionalLong.empty()), checked.statement());
    }
}
