package kraftaudit.audit.raft;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import kraftaudit.audit.raft.Score.Logs;
import kraftaudit.audit.raft.Score.Question;
import kraftaudit.audit.raft.Score.Result;

/**
 * {@code RaftCampaign FIRST_SEED COUNT} judges so many histories of Kafka's own Raft client, and prints the score. It exits with
 * 1 if a false claim names no assumption, or if there are more false claims than the limits below allow.
 * {@code RaftCampaign SEED 1 FOLDER} keeps the copies of one history in a folder instead, and prints what happened in it.
 */
public final class RaftCampaign {
    private static final int HISTORIES_PER_FALSE_OUTCOME = 1000;
    private static final int HISTORIES_PER_FALSE_OUTCOME_WITHOUT_LOGS = 150;
    private static final int SECONDS_PER_WRONG_ONE = 2000;

    private RaftCampaign() {
    }

    public static void main(String[] arguments) throws Exception {
        long first = Long.parseLong(arguments[0]);
        int count = Integer.parseInt(arguments[1]);
        if (arguments.length > 2) {
            RaftHistory.Played history = RaftHistory.play(first, Path.of(arguments[2]));
            System.out.println(history.scenario());
            history.story().forEach(System.out::println);
            return;
        }
        Score score = judge(first, count);
        System.out.print(score);
        boolean holds = score.cases(Result.WRONG).isEmpty();
        for (Logs logs : Logs.values()) {
            Set<Long> falseOutcomes = score.seedsWithFalseOutcome(logs);
            int seconds = score.count(Question.VOTERS_AT_A_TIME, logs, Result.values());
            int wrong = score.count(Question.VOTERS_AT_A_TIME, logs, Result.WRONG, Result.WRONG_AS_ASSUMED);
            int open = score.count(Question.VOTERS_AT_A_TIME, logs, Result.OPEN_IN_A_WORKING_QUORUM);
            System.out.printf("logs %s: a false outcome in %d of %d histories %s; of %d seconds, %d are wrong, and %d open in a "
                + "working quorum%n", logs, falseOutcomes.size(), count, falseOutcomes, seconds, wrong, open);
            int limit = logs == Logs.NONE ? HISTORIES_PER_FALSE_OUTCOME_WITHOUT_LOGS : HISTORIES_PER_FALSE_OUTCOME;
            holds &= falseOutcomes.size() * limit <= count && wrong * SECONDS_PER_WRONG_ONE <= seconds;
        }
        System.exit(holds ? 0 : 1);
    }

    static Score judge(long first, int count) throws Exception {
        Score score = new Score();
        for (long seed = first; seed < first + count; seed++) {
            Path folder = Files.createTempDirectory("raft");
            try {
                RaftJudge.judge(RaftHistory.play(seed, folder), score);
            } catch (RuntimeException failed) {
                throw new IllegalStateException("seed " + seed, failed);
            } finally {
                RaftHistory.delete(folder);
            }
        }
        return score;
    }
}
