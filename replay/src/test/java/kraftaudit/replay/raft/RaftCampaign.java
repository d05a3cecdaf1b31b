package kraftaudit.replay.raft;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;
import java.util.function.LongFunction;
import kraftaudit.replay.raft.Score.Logs;
import kraftaudit.replay.raft.Score.Question;
import kraftaudit.replay.raft.Score.Result;

/**
 * {@code RaftCampaign FIRST_SEED COUNT} judges so many histories of Kafka's own Raft client, and prints the score. It exits with
 * 1 if a second has a wrong answer, if a false claim names no assumption, or if there are more false claims or wide ranges
 * than the limits below allow.
 * {@code RaftCampaign SEED 1 FOLDER} keeps the copies of one history in a folder instead, and prints what happened in it.
 */
public final class RaftCampaign {
    private static final int HISTORIES_PER_FALSE_OUTCOME = 1000;
    private static final int HISTORIES_PER_FALSE_OUTCOME_WITHOUT_LOGS = 150;
    private static final int HISTORIES_PER_WRONG_INTERVAL = 500;
    private static final double NARROW_SHARE = 0.98;
    private static final double TIMED_SHARE = 0.95;

    private RaftCampaign() {
    }

    /** Runs the campaign with the arguments of its command, and exits. */
    public static void run(String[] arguments, RaftJudge.Subject subject) throws Exception {
        long first = Long.parseLong(arguments[0]);
        int count = Integer.parseInt(arguments[1]);
        if (arguments.length > 2) {
            RaftHistory.Played history = RaftHistory.play(first, Kind.of(first), Path.of(arguments[2]));
            System.out.println(history.scenario());
            history.story().forEach(System.out::println);
            return;
        }
        Score score = judge(first, count, Kind::of, subject);
        System.out.print(score);
        boolean holds = score.cases(Result.WRONG).isEmpty();
        for (Logs logs : Logs.values()) {
            holds &= printHistories(score, logs, count);
            holds &= printWidths(score, logs);
            int wrong = 0;
            for (Kind kind : Kind.values()) {
                wrong += printSeconds(score, logs, kind);
            }
            holds &= wrong == 0;
        }
        System.exit(holds ? 0 : 1);
    }

    private static boolean printHistories(Score score, Logs logs, int count) {
        Set<Long> falseOutcomes = score.seedsWithFalseOutcome(logs);
        Set<Long> wrongIntervals = score.seedsWithWrong(logs, Question.INTERVAL_OF_A_CHANGE);
        int working = score.count(Question.NARROW_RANGE, logs, Result.values());
        System.out.printf("logs %s: of %d histories, %d have a false outcome %s, and %d a wrong interval %s; of %d seconds, %d "
            + "have open voters; of %d in a working quorum, %d have open voters%n", logs, count,
            falseOutcomes.size(), falseOutcomes, wrongIntervals.size(), wrongIntervals,
            score.count(Question.VOTERS_AT_A_TIME, logs, Result.values()),
            score.count(Question.VOTERS_AT_A_TIME, logs, Result.OPEN, Result.OPEN_IN_A_WORKING_QUORUM), working,
            score.count(Question.VOTERS_AT_A_TIME, logs, Result.OPEN_IN_A_WORKING_QUORUM));
        int limit = logs == Logs.NONE ? HISTORIES_PER_FALSE_OUTCOME_WITHOUT_LOGS : HISTORIES_PER_FALSE_OUTCOME;
        return falseOutcomes.size() * limit <= count && wrongIntervals.size() * HISTORIES_PER_WRONG_INTERVAL <= count;
    }

    private static boolean printWidths(Score score, Logs logs) {
        System.out.printf(Locale.ROOT, "    in a working quorum, half of the ranges are at most %d offsets wide, and 90%% at "
            + "most %d; the lower bound is within three fetch timeouts in %.1f%% of the seconds, and within 3 s in %.1f%% of "
            + "those with all text logs (%.1f%% before a leader is killed)%n    the estimate is within three fetch timeouts in "
            + "%.1f%% of them, and in %.1f%% of all others%n",
            score.width(logs, 50), score.width(logs, 90), 100 * score.share(Question.NARROW_RANGE, logs),
            100 * score.share(Question.TIMED_RANGE, logs), 100 * score.share(Question.TIMED_RANGE_BEFORE_A_KILL, logs),
            100 * score.share(Question.ESTIMATE, logs), 100 * score.share(Question.ESTIMATE_IN_AN_INCIDENT, logs));
        return isNarrow(score, logs);
    }

    /** The range itself only has to be narrow with whole text logs. */
    static boolean isNarrow(Score score, Logs logs) {
        return score.share(Question.ESTIMATE, logs) >= NARROW_SHARE
            && (logs != Logs.WHOLE || score.share(Question.TIMED_RANGE, logs) >= TIMED_SHARE);
    }

    /** Returns how many seconds are wrong. */
    private static int printSeconds(Score score, Logs logs, Kind kind) {
        int seconds = score.count(kind, Question.VOTERS_AT_A_TIME, logs, Result.values());
        int voters = score.count(kind, Question.VOTERS_AT_A_TIME, logs, Result.WRONG, Result.WRONG_AS_ASSUMED);
        int ranges = score.count(kind, Question.RANGE_OF_THE_HIGH_WATERMARK, logs, Result.WRONG, Result.WRONG_AS_ASSUMED);
        System.out.printf("    %s: of %d seconds, %d have a wrong range, %d of them with wrong voters; %d of %d are narrow%n",
            kind, seconds, ranges, voters, score.count(kind, Question.NARROW_RANGE, logs, Result.RIGHT),
            score.count(kind, Question.NARROW_RANGE, logs, Result.values()));
        return Math.max(voters, ranges);
    }

    static Score judge(long first, int count, LongFunction<Kind> kinds) throws Exception {
        return judge(first, count, kinds, RaftJudge.Subject.CORE);
    }

    public static Score judge(long first, int count, LongFunction<Kind> kinds, RaftJudge.Subject subject) throws Exception {
        Score score = new Score();
        for (long seed = first; seed < first + count; seed++) {
            Path folder = Files.createTempDirectory("raft");
            try {
                RaftJudge.judge(RaftHistory.play(seed, kinds.apply(seed), folder), score, subject);
            } catch (RuntimeException failed) {
                throw new IllegalStateException("seed " + seed, failed);
            } finally {
                RaftHistory.delete(folder);
            }
        }
        return score;
    }
}
