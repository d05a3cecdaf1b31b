package kraftaudit.audit.verdict.table;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import kraftaudit.audit.facts.voters.Standing;
import kraftaudit.audit.verdict.table.QuorumRow.Facts;
import kraftaudit.replay.quorum.watermark.VoterAnswer;

/** Joins the rows that differ only in what a reader does not see, such as the kind of their proof. */
final class JoinedRows {
    private JoinedRows() {
    }

    /** A row begins wherever one of its words or the metadata.version changes. */
    static List<QuorumRow> byLevel(List<QuorumRow> rows) {
        return joined(rows, (one, next) -> continues(one, next) && one.standing() == next.standing()
            && facts(one).level().equals(facts(next).level()) && facts(one).voters().below() == facts(next).voters().below());
    }

    /**
     * A row begins only where the voters or the cluster id check change. What says nothing new has none: the first batch of a new
     * cluster, unproven last records that change nothing, and the stretches between checkpoints that have no log at all.
     */
    static List<QuorumRow> byVoters(QuorumTable table) {
        return telling(table, JoinedRows::saySame);
    }

    /** Like {@link #byVoters}, and each new metadata.version begins a row too. */
    static List<QuorumRow> byVotersAndLevel(QuorumTable table) {
        return telling(table, (one, next) -> saySame(one, next) && facts(one).level().equals(facts(next).level()));
    }

    private static List<QuorumRow> telling(QuorumTable table, BiPredicate<QuorumRow, QuorumRow> same) {
        BiPredicate<QuorumRow, QuorumRow> alike = same.and((one, next) -> one.standing() == next.standing());
        List<QuorumRow> rows = joined(table.allRows(), (one, next) -> adjoins(one, next) && alike.test(one, next));
        boolean onlyCheckpoints = table.cluster().cluster().main().filter(main -> main.held().isEmpty()).isPresent();
        List<QuorumRow> telling = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            QuorumRow row = rows.get(i);
            boolean firstBatch = row.facts().isPresent() && facts(row).voters().bootstrap();
            boolean tail = i > 0 && row.standing() == Standing.UNDECIDED && adjoins(rows.get(i - 1), row)
                && same.test(rows.get(i - 1), row) && (i + 1 == rows.size() || !adjoins(row, rows.get(i + 1)));
            if (row.result() == QuorumRow.Result.FAIL || !(firstBatch || tail || onlyCheckpoints && row.facts().isEmpty())) {
                telling.add(row);
            }
        }
        if (telling.isEmpty()) {
            return rows;
        }
        return onlyCheckpoints ? joined(telling, alike) : telling;
    }

    private static List<QuorumRow> joined(List<QuorumRow> rows, BiPredicate<QuorumRow, QuorumRow> alike) {
        List<QuorumRow> joined = new ArrayList<>();
        for (QuorumRow row : rows) {
            int end = joined.size() - 1;
            if (end >= 0 && alike.test(joined.get(end), row)) {
                joined.add(row.since(joined.remove(end)));
            } else {
                joined.add(row);
            }
        }
        return joined;
    }

    /** Whether both were examined, and the second follows the first on the same branch. */
    private static boolean adjoins(QuorumRow one, QuorumRow next) {
        return one.facts().isPresent() && next.facts().isPresent()
            && facts(one).voters().branch() == facts(next).voters().branch()
            && one.last().orElseThrow() + 1 == next.first().orElseThrow();
    }

    private static boolean continues(QuorumRow one, QuorumRow next) {
        return adjoins(one, next) && saySame(one, next);
    }

    private static boolean saySame(QuorumRow one, QuorumRow next) {
        VoterAnswer voters = facts(one).voters();
        VoterAnswer later = facts(next).voters();
        return voters.bootstrap() == later.bootstrap() && voters.span().voters().equals(later.span().voters())
            && voters.actedOn().equals(later.actedOn()) && facts(one).check() == facts(next).check()
            && one.brokenRules().equals(next.brokenRules());
    }

    private static Facts facts(QuorumRow row) {
        return row.facts().orElseThrow();
    }
}
