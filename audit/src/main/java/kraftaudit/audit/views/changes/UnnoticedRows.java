package kraftaudit.audit.views.changes;

import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.account.PostMortem;
import kraftaudit.audit.facts.account.SpanWords;
import kraftaudit.audit.facts.account.Unnoticed;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.Branch;
import kraftaudit.replay.account.facts.Fault;
import kraftaudit.replay.account.facts.PartitionSpell;
import kraftaudit.replay.quorum.watermark.Watermarks;
import kraftaudit.replay.state.Origin;

/** The rows for the spells that no record shows, in the offsets from {@code from} up to {@code to}. */
record UnnoticedRows(Analysis analysis, long from, long to) {
    boolean isInPeriod(PartitionSpell spell) {
        return began(spell).offset() < to && ended(spell).map(Origin::offset).orElse(Long.MAX_VALUE) >= from;
    }

    /** One for each partition. */
    Stream<Outage> of(PartitionSpell spell) {
        Origin began = began(spell);
        Optional<Origin> ended = ended(spell);
        Fault fault = Unnoticed.fault(spell);
        boolean led = spell.state() == PartitionSpell.State.LEADER_DOWN;
        // The files cannot show a failure from before the log began.
        long logStart = analysis.whole().coverage().from().map(Origin::timestamp).orElse(began.timestamp());
        long earlier = Math.max(0, began.timestamp() - Math.max(logStart, spell.span().from().earliest()));
        String cause = PostMortem.clause(fault, analysis) + (spell.isCertain() ? "" : ", and clients may still have reached it")
            + (SpanWords.isExact(spell.span().from()) ? "" : "; this began then or up to " + Times.lasted(earlier) + " earlier");
        String relief = ended.map(_ -> relief(spell, led)).orElse("");
        return spell.partitions().stream().map(partition -> new Outage(partition.name(),
            led ? Outage.Problem.LEADER_DOWN : Outage.Problem.REPLICA_DOWN, began, ended, false, cause, relief, earlier));
    }

    private static String relief(PartitionSpell spell, boolean led) {
        if (spell.endedBy().isEmpty()) {
            boolean goesOn = Unnoticed.fault(spell).span().end().earliest() > spell.span().end().latest();
            return goesOn ? "its leader failed or changed, while this fault went on" : "the fault was over";
        }
        return led ? "the broker lost the lead" : "the replica left the ISR";
    }

    /** The latest time at which it can have begun. */
    private Origin began(PartitionSpell spell) {
        long time = spell.span().from().latest();
        return at(Math.min(time, spell.endedBy().map(Origin::timestamp).orElse(time)));
    }

    /** Empty if it ended after the period. A replica can fetch early in its start, but a leader only serves after that. */
    private Optional<Origin> ended(PartitionSpell spell) {
        boolean led = spell.state() == PartitionSpell.State.LEADER_DOWN;
        return spell.endedBy().or(() -> spell.span().until().map(end -> led ? SpanWords.listed(end) : end.earliest())
            .map(time -> at(Math.max(time, spell.span().from().latest()))))
            .filter(end -> end.offset() < to);
    }

    /** The last record that had been written by a time. */
    private Origin at(long time) {
        Branch main = analysis.cluster().main().orElseThrow();
        long offset = Math.max(0, Watermarks.of(analysis.quorum(), main).logEnds().orZero(time) - 1);
        return new Origin(offset, main.held().epochAt(offset).orElse(-1), time, false);
    }
}
