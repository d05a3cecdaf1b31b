package kraftaudit.audit.check;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.answers.Compliance.Result;
import kraftaudit.audit.answers.Reconfiguration;
import kraftaudit.audit.compliance.ClusterVerdict;
import kraftaudit.audit.lineage.BreakWords;
import kraftaudit.audit.quorum.QuorumLine;
import kraftaudit.audit.quorum.QuorumTable;
import kraftaudit.audit.quorum.QuorumWords;
import kraftaudit.audit.quorum.rows.QuorumRow;
import kraftaudit.audit.quorum.rows.QuorumRow.Facts;
import kraftaudit.audit.report.Times;
import kraftaudit.audit.timing.TookEffect;
import kraftaudit.audit.watermarks.VoterAnswer;
import kraftaudit.audit.watermarks.Watermarks;
import kraftaudit.replay.lineage.Break;

/**
 * A row of {@code quorum-history.csv}: a range of high watermarks, a gap, or a change that took effect in no such range. What
 * does not apply is empty.
 */
public record HistoryRow(Optional<String> from, Optional<String> until, OptionalLong highWatermarkFrom,
    OptionalLong highWatermarkTo, Optional<List<Integer>> committedVoters, String change, Outcome outcome,
    Optional<String> metadataVersion, Optional<Result> clusterIdCheck, String evidence, int generation,
    Optional<String> event, Optional<String> effectiveFrom, Optional<String> effectiveUntil) {

    /** What became of the voters or the change in a row. A restore or a wipe is LOST, and {@code event} says which. */
    public enum Outcome { COMMITTED, LOST, ABORTED, UNDECIDED, SPLIT, NOT_EXAMINED }

    static HistoryRow of(QuorumLine line, ClusterVerdict verdict) {
        int generation = verdict.history().cluster().analysis().lineage().numberAt(line.from());
        if (line.event().isPresent()) {
            return ofBreak(line.event().get(), generation);
        }
        String undone = line.cause().flatMap(verdict.history()::undoing).map(event -> "; undone by " + BreakWords.name(event))
            .orElse("");
        Optional<TookEffect> effect = line.cause().flatMap(verdict.history()::effectOf);
        if (line.row().isEmpty()) {
            return ofChange(line.cause().orElseThrow(), verdict.acceptance(line) + undone, generation, effect);
        }
        QuorumRow row = line.row().get();
        Optional<Facts> facts = row.facts();
        Outcome outcome = facts.map(known -> outcome(known.voters())).orElse(Outcome.NOT_EXAMINED);
        Optional<List<Integer>> voters = facts.filter(Facts::nodesAreKnown).map(Facts::voters)
            .or(() -> verdict.history().votersAcross(row)).flatMap(VoterAnswer::ids);
        return new HistoryRow(Times.iso(row.from()), Times.iso(row.until()), row.first(), row.last(), voters,
            facts.isPresent() ? line.change() : "", outcome,
            facts.filter(known -> known.level().isPresent()).map(Facts::levelName),
            facts.map(known -> check(row)),
            facts.isPresent() ? evidence(line, row, verdict.history().partWith(row)) + undone : line.change(), generation,
            Optional.empty(), from(effect), until(effect));
    }

    private static Optional<String> from(Optional<TookEffect> effect) {
        return effect.flatMap(known -> Times.iso(known.from()));
    }

    private static Optional<String> until(Optional<TookEffect> effect) {
        return effect.flatMap(known -> Times.iso(known.until()));
    }

    private static HistoryRow ofBreak(Break event, int generation) {
        Outcome outcome = event.cause().isSuccession() ? Outcome.LOST : Outcome.SPLIT;
        return new HistoryRow(Times.iso(event.time()), Optional.empty(), OptionalLong.empty(), OptionalLong.empty(),
            Optional.empty(), BreakWords.clause(event), event.isCertain() ? outcome : Outcome.UNDECIDED, Optional.empty(),
            Optional.empty(), BreakWords.evidence(event), generation, Optional.of(BreakWords.label(event)), Optional.empty(),
            Optional.empty());
    }

    static HistoryRow notExamined(String reason) {
        return new HistoryRow(Optional.empty(), Optional.empty(), OptionalLong.empty(), OptionalLong.empty(), Optional.empty(),
            "", Outcome.NOT_EXAMINED, Optional.empty(), Optional.empty(), reason, 1, Optional.empty(), Optional.empty(),
            Optional.empty());
    }

    private static HistoryRow ofChange(Reconfiguration change, String remarks, int generation, Optional<TookEffect> effect) {
        Outcome outcome = Outcome.valueOf(change.outcome().name());
        return new HistoryRow(Times.iso(change.timestamp()), Optional.empty(), OptionalLong.empty(), OptionalLong.empty(),
            outcome == Outcome.COMMITTED ? Optional.of(change.after()) : Optional.empty(), change.summary(), outcome,
            Optional.empty(), Optional.empty(), (change.reason().isEmpty() ? "" : change.reason() + "; ") + change.evidence()
                + remarks, generation, Optional.empty(), from(effect), until(effect));
    }

    private static Outcome outcome(VoterAnswer answer) {
        return switch (answer.certainty()) {
            case SPLIT -> Outcome.SPLIT;
            case PROVEN, COMMITTED -> Outcome.COMMITTED;
            case AS_FORMATTED, AS_STATED -> answer.isProven() ? Outcome.COMMITTED : Outcome.UNDECIDED;
            default -> Outcome.UNDECIDED;
        };
    }

    private static Result check(QuorumRow row) {
        return switch (row.clusterIdResult()) {
            case PASS -> Result.PASS;
            case FAIL -> Result.FAIL;
            case UNDECIDED -> Result.INCOMPLETE;
            case NOT_APPLICABLE -> Result.NOT_APPLICABLE;
        };
    }

    private static String evidence(QuorumLine line, QuorumRow row, QuorumTable history) {
        VoterAnswer answer = row.facts().orElseThrow().voters();
        if (answer.ids().isEmpty()) {
            return QuorumWords.note(row);
        }
        String source = line.cause().map(Reconfiguration::evidence)
            .orElseGet(() -> QuorumWords.source(row, Watermarks.of(history.cluster().analysis(), answer.branch())));
        boolean plain = row.result() == QuorumRow.Result.PASS && answer.isProven() && !answer.assumed();
        if (!plain) {
            return QuorumWords.note(row) + "; source of the voters: " + source;
        }
        boolean setsVoters = line.cause().isPresent() || row.first().orElseThrow() <= answer.span().from();
        return setsVoters ? source : "source of the voters: " + source;
    }
}
