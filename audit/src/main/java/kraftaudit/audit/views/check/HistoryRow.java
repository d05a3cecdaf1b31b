package kraftaudit.audit.views.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.answers.Compliance.Result;
import kraftaudit.audit.answers.Reconfiguration;
import kraftaudit.audit.facts.lineage.BreakWords;
import kraftaudit.audit.facts.voters.EffectWords;
import kraftaudit.audit.facts.voters.Standing;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.verdict.compliance.ClusterVerdict;
import kraftaudit.audit.verdict.table.QuorumLine;
import kraftaudit.audit.verdict.table.QuorumRow;
import kraftaudit.audit.verdict.table.QuorumRow.Facts;
import kraftaudit.audit.verdict.table.QuorumTable;
import kraftaudit.audit.verdict.table.QuorumWords;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.quorum.timing.TookEffect;
import kraftaudit.replay.quorum.watermark.VoterAnswer;
import kraftaudit.replay.quorum.watermark.Watermarks;

/**
 * A row of {@code quorum-history.csv}: a range of high watermarks, the interval in which its voters took effect, a gap, or a
 * change that took effect in no such range. What does not apply is empty.
 */
public record HistoryRow(Optional<String> from, Optional<String> until, OptionalLong highWatermarkFrom,
    OptionalLong highWatermarkTo, Optional<List<Integer>> committedVoters, String change, Outcome outcome,
    Optional<String> metadataVersion, Optional<Result> clusterIdCheck, String evidence, int generation,
    Optional<String> event, Optional<String> effectiveFrom, Optional<String> effectiveUntil, Optional<String> written,
    Optional<Stalled> stall) {

    /** What became of the voters or the change in a row. A restore or a wipe is LOST, and {@code event} says which. */
    public enum Outcome { COMMITTED, LOST, ABORTED, UNDECIDED, SPLIT, NOT_EXAMINED, CHANGING }

    /**
     * How long the voter change of a row kept the quorum from committing.
     *
     * @param until     it lasted at least until then
     * @param waitedFor empty if the evidence does not name the controllers
     * @param ongoing   whether it had not ended when the files were copied
     */
    public record Stalled(Optional<String> from, Optional<String> until, List<Integer> waitedFor, boolean ongoing) {
    }

    /** One row, or two if the voters of the line were changing at first. */
    static List<HistoryRow> of(QuorumLine line, ClusterVerdict verdict) {
        int generation = verdict.history().cluster().analysis().lineage().numberAt(line.row().map(QuorumRow::from)
            .orElse(line.from()));
        if (line.event().isPresent()) {
            return List.of(ofBreak(line.event().get(), generation));
        }
        String undone = line.cause().flatMap(verdict.history()::undoing).map(event -> "; undone by " + BreakWords.name(event))
            .orElse("");
        Optional<TookEffect> effect = line.cause().flatMap(verdict.history()::effectOf);
        if (line.row().isEmpty()) {
            return List.of(ofChange(line, verdict, undone, generation, effect));
        }
        QuorumRow row = line.row().get();
        List<HistoryRow> rows = new ArrayList<>();
        if (row.settled() > row.from()) {
            rows.add(changing(line, row, verdict.history(), generation));
        }
        if (line.standing() != Standing.CHANGING) {
            rows.add(ofRange(line, verdict.history(), undone + verdict.statementsOn(row), generation, effect));
        }
        return rows;
    }

    private static HistoryRow ofRange(QuorumLine line, QuorumTable history, String undone, int generation,
        Optional<TookEffect> effect) {
        QuorumRow row = line.row().orElseThrow();
        Optional<Facts> facts = row.facts();
        Outcome outcome = facts.map(known -> outcome(known.voters())).orElse(Outcome.NOT_EXAMINED);
        Optional<List<Integer>> voters = facts.filter(Facts::nodesAreKnown).map(Facts::voters)
            .or(() -> history.votersWithoutRecords(row)).flatMap(VoterAnswer::ids);
        // The voters of a stalled change have not held at any time.
        boolean isStalled = row.standing() == Standing.STALLED;
        long from = isStalled ? line.from() : row.settled();
        long until = isStalled || row.until() < 0 ? -1 : Math.max(from, row.until());
        return new HistoryRow(Times.iso(from), Times.iso(until), row.first(), row.last(), voters,
            facts.isPresent() ? line.change() : "", outcome,
            facts.filter(known -> known.level().isPresent()).map(Facts::levelName),
            facts.map(known -> check(row)),
            facts.isPresent() ? evidence(line, row, history.partWith(row)) + undone : line.change(), generation,
            Optional.empty(), from(effect), until(effect), written(line), stall(line, history));
    }

    private static HistoryRow changing(QuorumLine line, QuorumRow row, QuorumTable history, int generation) {
        TookEffect effect = row.effect().orElseThrow();
        Facts facts = row.facts().orElseThrow();
        return new HistoryRow(Times.iso(row.from()), Times.iso(Math.min(row.settled(), row.until())), OptionalLong.empty(),
            OptionalLong.empty(), Optional.empty(), "the voters were changing to " + line.voters(), Outcome.CHANGING,
            facts.level().map(known -> facts.levelName()), Optional.of(check(row)),
            "the change took effect " + EffectWords.withEvidence(effect, row.from()), generation, Optional.empty(),
            from(row.effect()), until(row.effect()), written(line), stall(line, history));
    }

    private static Optional<String> written(QuorumLine line) {
        return line.cause().flatMap(change -> Times.iso(change.timestamp()));
    }

    private static Optional<Stalled> stall(QuorumLine line, QuorumTable history) {
        return line.cause().flatMap(history::stallOf).map(stall -> new Stalled(Times.iso(stall.record().timestamp()),
            Times.iso(stall.until()), stall.waitsFor(), stall.isOngoing()));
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
            Optional.empty(), Optional.empty(), Optional.empty());
    }

    static HistoryRow notExamined(String reason) {
        return new HistoryRow(Optional.empty(), Optional.empty(), OptionalLong.empty(), OptionalLong.empty(), Optional.empty(),
            "", Outcome.NOT_EXAMINED, Optional.empty(), Optional.empty(), reason, 1, Optional.empty(), Optional.empty(),
            Optional.empty(), Optional.empty(), Optional.empty());
    }

    private static HistoryRow ofChange(QuorumLine line, ClusterVerdict verdict, String undone, int generation,
        Optional<TookEffect> effect) {
        Reconfiguration change = line.cause().orElseThrow();
        boolean isLater = verdict.history().outlastsPeriod(change);
        Outcome outcome = isLater ? Outcome.UNDECIDED : Outcome.valueOf(change.outcome().name());
        String reason = isLater ? line.outcome() : change.reason();
        return new HistoryRow(written(line), Optional.empty(), OptionalLong.empty(), OptionalLong.empty(),
            outcome == Outcome.COMMITTED ? Optional.of(change.after()) : Optional.empty(), change.summary(), outcome,
            Optional.empty(), Optional.empty(), (reason.isEmpty() ? "" : reason + "; ") + change.evidence()
                + verdict.acceptance(line) + undone, generation, Optional.empty(), from(effect), until(effect), written(line),
            stall(line, verdict.history()));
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
            .orElseGet(() -> QuorumWords.source(row, Watermarks.of(history.cluster().analysis().quorum(), answer.branch())));
        boolean plain = row.result() == QuorumRow.Result.PASS && answer.isProven() && !answer.assumed();
        if (!plain) {
            return QuorumWords.note(row) + "; source of the voters: " + source;
        }
        boolean setsVoters = line.cause().isPresent() || row.first().orElseThrow() <= answer.span().from();
        return setsVoters ? source : "source of the voters: " + source;
    }
}
