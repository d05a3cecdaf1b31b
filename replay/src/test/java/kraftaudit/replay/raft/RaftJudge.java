package kraftaudit.replay.raft;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kraftaudit.replay.Branch;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.Replayed;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.branch.ReplayOptions;
import kraftaudit.replay.quorum.Loaded;
import kraftaudit.replay.quorum.Proviso;
import kraftaudit.replay.quorum.QuorumAnswer;
import kraftaudit.replay.quorum.QuorumHistory;
import kraftaudit.replay.quorum.changes.QuorumChange;
import kraftaudit.replay.quorum.changes.QuorumChanges;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.quorum.timing.Stalls;
import kraftaudit.replay.quorum.timing.TimeBasis;
import kraftaudit.replay.quorum.timing.TookEffect;
import kraftaudit.replay.quorum.watermark.Certainty;
import kraftaudit.replay.quorum.watermark.CommitSign;
import kraftaudit.replay.quorum.watermark.Stall;
import kraftaudit.replay.raft.Score.Logs;
import kraftaudit.replay.raft.Score.Question;
import kraftaudit.replay.raft.Score.Result;

/**
 * Compares our answers for a history with what Kafka's leaders had committed: with its whole text logs and the notes of
 * {@code collect}, with logs that lack the first start, and without any.
 */
public final class RaftJudge {
    /** A record is dated when the leader accepts it, and written a little later. */
    private static final long TOLERANCE_MS = 100;
    private static final long TIMED_AGE_MS = 3000;
    private static final long TWO_REPORTS_MS = 120_000;
    private static final long FIRST_QUESTION_MS = 5000;
    private static final long LONG_AFTER_COMMIT_MS = 10_000;

    private final RaftHistory.Played history;
    private final Truth truth;
    private final Logs logs;
    private final Score score;
    private final QuorumEvidence quorum;
    private final QuorumHistory answers;
    /** An answer is right if it was true within this time. Nothing shows which of the nodes' clocks was right. */
    private final long tolerance;
    private long lastLowerBound;

    /** How the copies are read, and what else is judged. The module audit has the product's loader and the verdict. */
    public interface Subject {
        Subject CORE = new Subject() { };

        default QuorumEvidence load(Path copies, ReplayOptions options) throws Exception {
            return Loaded.from(List.of(copies), options);
        }

        /**
         * @param written the changes that the copies show
         * @param present the earliest time that the end of the copies can stand for
         */
        default void judgeMore(RaftHistory.Played history, Logs logs, Score score, List<QuorumChange> written, long present)
            throws IOException {
        }
    }

    private RaftJudge(RaftHistory.Played history, Logs logs, Score score, QuorumEvidence quorum) {
        this.history = history;
        this.logs = logs;
        this.score = score;
        this.quorum = quorum;
        truth = history.truth();
        answers = QuorumHistory.of(quorum);
        tolerance = TOLERANCE_MS + history.scenario().skew();
    }

    static void judge(RaftHistory.Played history, Score score) throws Exception {
        judge(history, score, Subject.CORE);
    }

    /** Cuts the text logs of the copies. */
    static void judge(RaftHistory.Played history, Score score, Subject subject) throws Exception {
        for (Logs logs : Logs.values()) {
            cutTextLogs(history, logs);
            QuorumEvidence quorum = subject.load(history.copies(), history.wasStopped() ? Replayed.STOPPED : ReplayOptions.NONE);
            if (quorum.cluster().main().isPresent()) {
                new RaftJudge(history, logs, score, quorum).judge(subject);
            }
        }
    }

    private static void cutTextLogs(RaftHistory.Played history, Logs logs) throws IOException {
        for (Path notes : history.notes().keySet()) {
            Files.deleteIfExists(notes);
        }
        if (logs == Logs.WHOLE) {
            history.addNotes();
        }
        String firstKept = "[" + ServerLog.STAMP.format(Instant.ofEpochMilli(history.began() + 1000 + history.scenario().skew()));
        try (Stream<Path> nodes = Files.list(history.copies())) {
            for (Path file : nodes.map(node -> node.resolve("logs/server.log")).filter(Files::exists).toList()) {
                if (logs == Logs.NONE) {
                    Files.delete(file);
                } else if (logs == Logs.ROTATED) {
                    FileTime modified = Files.getLastModifiedTime(file);
                    Files.write(file, Files.readAllLines(file).stream()
                        .dropWhile(line -> !line.startsWith("[") || line.compareTo(firstKept) < 0).toList());
                    Files.setLastModifiedTime(file, modified);
                }
            }
        }
    }

    private void judge(Subject subject) throws IOException {
        // With a long timeout, everything takes longer.
        long step = history.scenario().kind() == Kind.LONG_TIMEOUT ? 3000 : 1000;
        for (long time = history.began() + FIRST_QUESTION_MS; time < history.lastCopied(); time += step) {
            judgeTime(time, answers.atTime(time).get(0));
        }
        List<QuorumChange> written = QuorumChanges.of(quorum).all().stream()
            .filter(change -> change.offset().isPresent() && change.source() != QuorumChange.Source.CHECKPOINT).toList();
        written.forEach(this::judgeChange);
        Stalls.of(quorum).all().forEach(this::judgeStall);
        judgePresent();
        subject.judgeMore(history, logs, score, written, earliestPresent());
    }

    private void judgeTime(long time, QuorumAnswer answer) {
        if (answer.certainty() == Certainty.NOT_EXAMINED) {
            return;
        }
        Supplier<String> detail = () -> Instant.ofEpochMilli(time) + " " + voters(answer) + "; true: "
            + truth.votersBetween(time, time) + " at high watermark " + truth.highWatermarkAt(time);
        List<List<Integer>> candidates = answer.committed().candidates();
        Result wrong = answer.isProvenByRecords() ? Result.WRONG : Result.WRONG_AS_ASSUMED;
        Result result = truth.isSettledAt(time) ? Result.OPEN_IN_A_WORKING_QUORUM : Result.OPEN;
        Interval meant = meantBy(time);
        if (!candidates.isEmpty() && !candidates.contains(List.<Integer>of())
            && Collections.disjoint(candidates, truth.votersBetween(meant.first(), meant.last()))) {
            result = wrong;
        } else if (candidates.size() == 1) {
            result = Result.RIGHT;
        }
        add(Question.VOTERS_AT_A_TIME, result, detail);

        QuorumAnswer.HighWatermark range = answer.highWatermark();
        judgeRange(Question.RANGE_OF_THE_HIGH_WATERMARK, answer, meant, detail);
        add(Question.RISING_RANGE, range.atLeast() >= lastLowerBound ? Result.RIGHT : Result.WRONG,
            () -> "after " + lastLowerBound + ": " + range + " " + detail.get());
        lastLowerBound = range.atLeast();
        boolean isWorking = truth.isSettledAt(time) && !history.scenario().kind().holdsMajorityBack();
        judgeEstimate(isWorking ? Question.ESTIMATE : Question.ESTIMATE_IN_AN_INCIDENT, range, meant, detail);
        if (isWorking) {
            score.addWidth(logs, range.atMost() - range.atLeast());
            judgeAge(Question.NARROW_RANGE, range, meant.first() - 3L * history.scenario().fetchTimeout(), detail);
            if (logs != Logs.NONE && !history.scenario().has(Scenario.Feature.MISSING_TEXT_LOGS)
                && !history.scenario().lacksCopies()) {
                Question question = truth.isLeaderKilledWithin(time, TWO_REPORTS_MS) ? Question.TIMED_RANGE_BEFORE_A_KILL
                    : Question.TIMED_RANGE;
                judgeAge(question, range, meant.first() - TIMED_AGE_MS, detail);
            }
        }
    }

    /** An estimate may be off, but never outside its range. */
    private void judgeEstimate(Question question, QuorumAnswer.HighWatermark range, Interval meant, Supplier<String> detail) {
        long lag = 3L * history.scenario().fetchTimeout();
        boolean isNear = truth.highWatermarkAt(meant.first() - lag) <= range.estimate()
            && range.estimate() <= truth.highWatermarkAt(meant.last() + lag);
        boolean isInRange = range.atLeast() <= range.estimate() && range.estimate() <= range.atMost();
        add(question, !isInRange ? Result.WRONG : isNear ? Result.RIGHT : Result.OPEN, () -> range + " " + detail.get());
    }

    private void judgeAge(Question question, QuorumAnswer.HighWatermark range, long oldest, Supplier<String> detail) {
        add(question, range.atLeast() >= truth.highWatermarkAt(oldest) ? Result.RIGHT : Result.OPEN_IN_A_WORKING_QUORUM,
            () -> range + " " + detail.get());
    }

    /** The times that a time on the leader's clock can stand for. */
    private Interval meantBy(long time) {
        if (history.scenario().kind() != Kind.CLOCKS_SLIGHTLY_OFF) {
            return new Interval(time - tolerance, time + tolerance);
        }
        LongSummaryStatistics ahead = truth.clocksAround(time, tolerance);
        return new Interval(time - ahead.getMax() - TOLERANCE_MS, time - ahead.getMin() + TOLERANCE_MS);
    }

    /** No assumption excuses a lower bound. The upper one only holds for the records that were copied. */
    private void judgeRange(Question question, QuorumAnswer answer, Interval meant, Supplier<String> detail) {
        QuorumAnswer.HighWatermark range = answer.highWatermark();
        long lowest = truth.highWatermarkAt(meant.first());
        long highest = truth.highWatermarkAt(meant.last());
        boolean mayLackRecords = answer.asked() == QuorumAnswer.Asked.PRESENT
            ? history.scenario().lacksCopies() || answer.committed().proviso(Proviso.AsOf.class).isPresent()
            : answer.committed().provisos().contains(Proviso.Plain.MAY_MISS_A_CHANGE) || answer.isInSilentEnd();
        Result result = Result.RIGHT;
        if (Math.max(range.proven(), range.atLeast()) > highest) {
            result = Result.WRONG;
        } else if (range.atMost() < lowest) {
            result = mayLackRecords ? Result.WRONG_AS_ASSUMED : Result.WRONG;
        }
        add(question, result, () -> range + " " + detail.get());
    }

    private void judgeChange(QuorumChange change) {
        OptionalLong commit = truth.commitOf(change.offset().orElseThrow(), change.after());
        Supplier<String> detail = () -> change.outcome() + " " + change.effect() + ": " + change.fate()
            + "; true commit: " + (commit.isPresent() ? Instant.ofEpochMilli(commit.getAsLong()) : "none");
        add(Question.OUTCOME_OF_A_CHANGE, resultOf(change, commit), detail);

        Optional<TookEffect> effect = QuorumChanges.effectOf(change, quorum);
        if (effect.isPresent() && commit.isPresent()) {
            // The same difference between the clocks, in the other direction.
            Interval meant = meantBy(commit.getAsLong());
            boolean isInside = !effect.get().beginsAfter(2 * commit.getAsLong() - meant.first())
                && effect.get().until().stream().allMatch(until -> until >= 2 * commit.getAsLong() - meant.last());
            boolean isProven = effect.get().by().filter(by -> by.basis() == TimeBasis.LATER_RECORD).isPresent()
                && !effect.get().wasHeldUp();
            add(Question.INTERVAL_OF_A_CHANGE, isInside ? Result.RIGHT : isProven ? Result.WRONG : Result.WRONG_AS_ASSUMED,
                () -> effect.get() + "; " + detail.get());
        }
    }

    private Result resultOf(QuorumChange change, OptionalLong commit) {
        if (change.outcome().isPending()) {
            if (commit.isEmpty()) {
                return Result.RIGHT;
            }
            return commit.getAsLong() < history.firstCopied() - LONG_AFTER_COMMIT_MS ? Result.OPEN_IN_A_WORKING_QUORUM
                : Result.OPEN;
        }
        boolean isCalledCommitted = change.isCommitted();
        // The repetition of a lost change can get its offset.
        boolean isRepeated = QuorumChanges.of(quorum).retryOf(change)
            .filter(retry -> !isCalledCommitted && retry.offset().equals(change.offset())).isPresent();
        if (isCalledCommitted == commit.isPresent() || isRepeated) {
            return Result.RIGHT;
        }
        boolean isAssumed = answers.atHighWatermark(change.offset().orElseThrow() + 1).stream().anyMatch(RaftJudge::isAssumed);
        return isCalledCommitted && isAssumed ? Result.WRONG_AS_ASSUMED : Result.WRONG;
    }

    private static boolean isAssumed(QuorumAnswer answer) {
        return answer.committed().source().flatMap(voters -> voters.verdict().sign())
            .filter(sign -> sign instanceof CommitSign.Acknowledged acknowledged && !acknowledged.assumed().isEmpty())
            .isPresent();
    }

    /** A stall says that the change was not committed before its end. */
    private void judgeStall(Stall stall) {
        long until = stall.isOngoing() ? Math.min(stall.until(), history.firstCopied()) : stall.until();
        long committed = truth.commitOf(stall.record().offset(), List.copyOf(stall.after().ids())).orElse(Long.MAX_VALUE);
        add(Question.STALL, committed >= until - tolerance ? Result.RIGHT : Result.WRONG, stall::toString);
    }

    /** If a node was not copied, the present is that of the last record which the others have. */
    private long earliestPresent() throws IOException {
        Branch main = quorum.cluster().main().orElseThrow();
        long lastRecord = new LogClock(quorum.cluster(), main).end().orElse(history.began()) - tolerance;
        return history.scenario().lacksCopies() ? Math.min(lastRecord, history.firstCopied()) : history.firstCopied();
    }

    private void judgePresent() throws IOException {
        long from = earliestPresent();
        Set<List<Integer>> truths = truth.votersBetween(from, history.lastCopied());
        QuorumAnswer present = answers.present();
        Result wrong = isAssumed(present) ? Result.WRONG_AS_ASSUMED : Result.WRONG;
        Result result = present.committed().voters().isPresent() ? Result.RIGHT : Result.OPEN;
        if (!present.committed().candidates().isEmpty() && Collections.disjoint(present.committed().candidates(), truths)) {
            result = wrong;
        }
        add(Question.PRESENT_VOTERS, result, () -> voters(present) + "; true: " + truths);
        judgeRange(Question.PRESENT_RANGE, present, new Interval(from, history.lastCopied()),
            () -> "true: " + truth.highWatermarkAt(history.lastCopied()));
        boolean isStale = Collections.disjoint(present.committed().candidates(),
            truth.votersBetween(history.firstCopied(), history.lastCopied()));
        if (isStale && result != wrong && !present.committed().candidates().isEmpty()) {
            boolean saysSo = present.committed().proviso(Proviso.AsOf.class).isPresent()
                || present.committed().provisos().contains(Proviso.Plain.END_IS_MISSING)
                || present.committed().provisos().contains(Proviso.Plain.LATER_CHANGE_IS_LOGGED);
            add(Question.STALE_PRESENT, saysSo ? Result.RIGHT : Result.WRONG, () -> voters(present));
        }
    }

    private static String voters(QuorumAnswer answer) {
        return answer.certainty() + " " + answer.committed().candidates() + " " + answer.committed().provisos();
    }

    private void add(Question question, Result result, Supplier<String> detail) {
        score.add(history.seed(), history.scenario().kind(), question, logs, result,
            () -> history.scenario().features() + " " + detail.get());
    }
}
