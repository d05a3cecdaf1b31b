package kraftaudit.audit.verdict.table;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kraftaudit.audit.facts.lineage.BreakWords;
import kraftaudit.audit.facts.voters.Standing;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.quorum.changes.QuorumChange;

/** Puts a line for each break among the lines of the generations, and marks the changes that it undid. */
final class BreakLines {
    private BreakLines() {
    }

    static List<QuorumLine> addedTo(QuorumTable table, List<QuorumLine> ofParts) {
        List<QuorumLine> lines = new ArrayList<>(ofParts.stream().map(line ->
            line.adding(BreakWords.undone(line.cause().flatMap(table::undoing)))).toList());
        for (Break event : table.breaks()) {
            Optional<QuorumLine> rest = event.basis() == Break.Basis.TEXT_LOG && event.kind() == Break.Kind.RESTORE
                ? cut(lines, event) : Optional.empty();
            int place = (int) lines.stream().takeWhile(line -> line.from() < event.time()).count();
            rest.ifPresent(line -> lines.add(place, line));
            lines.add(place, new QuorumLine(event.time(), Optional.empty(), Optional.empty(), "", BreakWords.change(event),
                Standing.LOST, BreakWords.label(event) + BreakWords.loss(event).map(lost -> ": " + lost + " lost").orElse(""),
                "", "", Optional.of(event)));
        }
        return lines;
    }

    /**
     * The restored log has one row across the restore. This ends that row with the last record that was kept, and returns
     * the rest of it. The voters of the time between are unknown.
     */
    private static Optional<QuorumLine> cut(List<QuorumLine> lines, Break restore) {
        long offset = restore.fork().orElseThrow().offset();
        for (int i = 0; i < lines.size(); i++) {
            QuorumLine line = lines.get(i);
            Optional<QuorumRow> across = line.row().filter(row -> row.holds(offset) && row.holds(offset + 1)
                && row.from() < restore.time() && restore.time() <= row.until());
            if (across.isPresent()) {
                QuorumRow row = across.get();
                long kept = restore.fork().orElseThrow().keptTime();
                QuorumRow before = row.endingAt(kept < 0 ? restore.time() : kept).covering(row.first().orElseThrow(), offset);
                QuorumRow after = row.beginningAt(restore.time()).covering(offset + 1, row.last().orElseThrow());
                lines.set(i, with(line, line.from(), before, line.cause(), line.change()));
                return Optional.of(with(line, after.from(), after, Optional.empty(), ""));
            }
        }
        return Optional.empty();
    }

    private static QuorumLine with(QuorumLine line, long from, QuorumRow row, Optional<QuorumChange> cause, String change) {
        return new QuorumLine(from, Optional.of(row), cause, line.voters(), change, line.standing(), line.outcome(),
            line.level(), line.check());
    }
}
