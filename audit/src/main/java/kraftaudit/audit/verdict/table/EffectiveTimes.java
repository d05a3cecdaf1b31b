package kraftaudit.audit.verdict.table;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.voters.Standing;
import kraftaudit.replay.Branch;
import kraftaudit.replay.quorum.timing.CommitTimes;
import kraftaudit.replay.quorum.timing.TookEffect;
import kraftaudit.replay.quorum.timing.WrittenChange;

/** Moves the rows of a branch from the times at which their records were written to those at which they took effect. */
record EffectiveTimes(Analysis analysis, Branch branch) {
    List<QuorumRow> applyTo(List<QuorumRow> written) {
        List<QuorumRow> rows = new ArrayList<>();
        Optional<TookEffect> effect = Optional.empty();
        for (int i = 0; i < written.size(); i++) {
            QuorumRow row = written.get(i);
            boolean changesNodes = i > 0 && !nodes(row).equals(nodes(written.get(i - 1)));
            if (changesNodes) {
                effect = effectOf(row, written.get(i - 1));
            }
            long from = row.from();
            if (row.standing() == Standing.STALLED) {
                // The high watermark has not got here yet, so the row before lasts until the log ends.
                from = written.getLast().until();
            } else if (effect.isPresent()) {
                // A text log can show that an open change still waited after the last record.
                long latest = row.standing() == Standing.UNDECIDED ? written.getLast().until() : Long.MAX_VALUE;
                long earliest = Math.min(effect.get().from().orElse(from), Math.max(from, latest));
                from = changesNodes ? earliest : Math.max(from, earliest);
            } else if (changesNodes && isUnnamedStart(written.get(i - 1)) && from >= 0) {
                from = Math.min(Math.max(from, heldUpUntil(row.first().orElseThrow() - 1)), Math.max(from, row.until()));
            }
            if (changesNodes && nodes(written.get(i - 1)).isEmpty()) {
                from = Math.max(from, Math.min(row.until(),
                    CommitTimes.of(analysis.quorum(), branch).waitedUntil(row.facts().orElseThrow().voters().span()).orElse(-1)));
            }
            if (from != row.from() && i > 0) {
                rows.set(i - 1, rows.get(i - 1).endingAt(from));
            }
            rows.add(new QuorumRow(from, row.until(), row.first(), row.last(), row.place(), row.facts(), row.brokenRules(),
                effect));
        }
        return rows;
    }

    private static Optional<List<Integer>> nodes(QuorumRow row) {
        return row.facts().flatMap(facts -> facts.voters().ids());
    }

    private static boolean isUnnamedStart(QuorumRow row) {
        return row.facts().filter(facts -> facts.voters().bootstrap() && facts.voters().ids().isEmpty()).isPresent();
    }

    /** The first voters are no change, but their record also waits for a majority. It is -1 if nothing shows a wait. */
    private long heldUpUntil(long offset) {
        return CommitTimes.of(analysis.quorum(), branch).heldUpUntil(offset).orElse(-1);
    }

    /** The record below the row is the voters record, or the election of a leader with another static list. */
    private Optional<TookEffect> effectOf(QuorumRow row, QuorumRow before) {
        long offset = row.first().orElseThrow() - 1;
        OptionalInt epoch = branch.held().epochAt(offset);
        boolean followsVoters = nodes(before).isPresent() && !before.facts().orElseThrow().voters().bootstrap();
        if (!followsVoters || nodes(row).isEmpty() || epoch.isEmpty() || row.standing() == Standing.STALLED) {
            return Optional.empty();
        }
        WrittenChange change = new WrittenChange(offset, epoch, OptionalLong.of(row.from()), nodes(row).get());
        return Optional.of(CommitTimes.of(analysis.quorum(), branch).intervalOf(change));
    }
}
