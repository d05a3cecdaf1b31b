package kraftaudit.audit.views.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.answers.Compliance.Result;
import kraftaudit.audit.facts.lineage.BreakWords;
import kraftaudit.audit.facts.voters.EffectWords;
import kraftaudit.audit.facts.voters.FateWords;
import kraftaudit.audit.facts.voters.Standing;
import kraftaudit.audit.print.Means;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.verdict.compliance.ClusterVerdict;
import kraftaudit.audit.verdict.table.QuorumLine;
import kraftaudit.audit.verdict.table.QuorumRow;
import kraftaudit.audit.verdict.table.QuorumRow.Facts;
import kraftaudit.audit.verdict.table.QuorumTable;
import kraftaudit.audit.verdict.table.QuorumWords;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.quorum.changes.QuorumChange;
import kraftaudit.replay.quorum.timing.TookEffect;
import kraftaudit.replay.quorum.watermark.VoterAnswer;
import kraftaudit.replay.quorum.watermark.Watermarks;

/**
 * A row of {@code quorum-history.csv}: a range of high watermarks, the interval in which its voters took effect, a gap, or a
 * change that took effect in no such range. What does not apply is empty.
 */
public record HistoryRow(
    @Means("From when the row holds. New voters hold from the time by which their change had taken effect. For a change that "
        + "did not take effect, this is when it was attempted.") Optional<String> from,
    @Means("When the row ended. Empty for a change that did not take effect.") Optional<String> until,
    OptionalLong highWatermarkFrom, OptionalLong highWatermarkTo,
    @Means("The node ids of the voters. Empty if the copies do not show that they were committed.")
    Optional<List<Integer>> committedVoters,
    @Means("What changed at the beginning of the row, or which change was attempted.") String change,
    @Means("COMMITTED; LOST if the change was written and then discarded; ABORTED if Kafka gave up before writing it; "
        + "UNDECIDED; STALLED if it waits for the new voters; SPLIT if there are two histories; NOT_EXAMINED if the "
            + "copies lack this part of the log; CHANGING for "
        + "the interval in which new voters took effect, so that either set can have been the committed one. A change that "
        + "was committed only after the period is UNDECIDED.") Outcome outcome,
    @Means("The metadata.version in force, such as 4.4-IV2.") Optional<String> metadataVersion,
    @Means("The result of the KIP-1262 check: PASS, FAIL, INCOMPLETE or NOT_APPLICABLE.") Optional<Result> clusterIdCheck,
    @Means("The record, checkpoint or log line that shows the row, and its proof.") String evidence,
    int generation,
    @Means("RESTORED, WIPED, SPLIT or NEW SETUP, if the row is a break in the history. A restore or a wipe has the outcome "
        + "LOST.") Optional<String> event,
    Optional<String> effectiveFrom, Optional<String> effectiveUntil,
    @Means("When the voter change of the row was written or attempted.") Optional<String> written,
    Optional<Stalled> stall) {

    /** What became of the voters or the change in a row. A restore or a wipe is LOST, and {@code event} says which. */
    public enum Outcome { COMMITTED, LOST, ABORTED, UNDECIDED, SPLIT, NOT_EXAMINED, CHANGING, STALLED }

    /** How long the voter change of a row kept the quorum from committing. */
    public record Stalled(
        @Means(column = "stalled_from", value = "If that change stalled, when the quorum stopped committing.")
        Optional<String> from,
        @Means(column = "stalled_until", value = "The stall lasted at least until then.") Optional<String> until,
        @Means(column = "stall_waited_for", value = "The node ids of the controllers that it waited for, if the files name "
            + "them.") List<Integer> waitedFor,
        @Means(column = "stall_ongoing", value = "Whether the change was still stalled at the end of the copies.")
        boolean ongoing) {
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
        QuorumChange change = line.cause().orElseThrow();
        boolean isLater = verdict.history().outlastsPeriod(change);
        Outcome outcome = isLater ? Outcome.UNDECIDED : Outcome.valueOf(change.outcome().name());
        String reason = isLater ? line.outcome() : FateWords.reason(change);
        return new HistoryRow(written(line), Optional.empty(), OptionalLong.empty(), OptionalLong.empty(),
            outcome == Outcome.COMMITTED ? Optional.of(change.after()) : Optional.empty(), FateWords.summary(change), outcome,
            Optional.empty(), Optional.empty(), (reason.isEmpty() ? "" : reason + "; ") + FateWords.evidence(change)
                + verdict.acceptance(line) + undone, generation, Optional.empty(), from(effect), until(effect), written(line),
            stall(line, verdict.history()));
    }

    private static Outcome outcome(VoterAnswer answer) {
        return switch (answer.certainty()) {
            case SPLIT -> Outcome.SPLIT;
            case STALLED -> Outcome.STALLED;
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
        String source = line.cause().map(FateWords::evidence)
            .orElseGet(() -> QuorumWords.source(row, Watermarks.of(history.cluster().analysis().quorum(), answer.branch())));
        boolean plain = row.result() == QuorumRow.Result.PASS && answer.isProven() && !answer.assumed();
        if (!plain) {
            return QuorumWords.note(row) + "; source of the voters: " + source;
        }
        boolean setsVoters = line.cause().isPresent() || row.first().orElseThrow() <= answer.span().from();
        return setsVoters ? source : "source of the voters: " + source;
    }
}
