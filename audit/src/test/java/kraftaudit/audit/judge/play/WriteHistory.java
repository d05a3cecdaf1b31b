package kraftaudit.audit.judge.play;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import kraftaudit.audit.judge.Truth.Answer;
import kraftaudit.audit.judge.Truth.Loss;
import kraftaudit.audit.judge.Truth.Writes;
import kraftaudit.audit.judge.When;
import kraftaudit.audit.judge.play.Writers.Result;
import kraftaudit.audit.judge.play.Writers.Write;

/**
 * Turns the single writes to one partition into its truth.
 *
 * @param leaderless for each round, the partitions that had no leader in the newest metadata
 */
record WriteHistory(String partition, List<Write> writes, SortedMap<Long, List<String>> leaderless) {
    /** A broker that works answers within the timeout of the request. */
    private static final int SILENT_MS = Writers.TIMEOUT_MS + 700;

    private record Round(long sent, long answered, Answer answer, Integer broker, boolean leaderless) {
        boolean isLike(Round other) {
            return answer == other.answer && Objects.equals(broker, other.broker) && leaderless == other.leaderless;
        }
    }

    List<Writes> stretches() {
        List<Round> rounds = writes.stream().filter(Write::waitsForAll)
            .collect(Collectors.groupingBy(Write::round, TreeMap::new, Collectors.toList())).values().stream()
            .map(this::roundOf).toList();
        List<Writes> stretches = new ArrayList<>();
        Round first = rounds.getFirst();
        When from = When.between(first.sent(), first.answered());
        for (int i = 1; i <= rounds.size(); i++) {
            Round last = rounds.get(i - 1);
            if (i == rounds.size() || !rounds.get(i).isLike(last)) {
                When until = i == rounds.size() ? null : boundary(last, rounds.get(i));
                if (last.answer() != Answer.ACCEPTED || last.leaderless()) {
                    stretches.add(new Writes(partition, last.answer(), last.broker(), last.leaderless(), from, until));
                }
                from = until;
            }
        }
        return stretches;
    }

    /** The metadata of a round was asked for in the round before it. */
    private static When boundary(Round before, Round after) {
        return When.between(before.sent() - (before.leaderless() == after.leaderless() ? 0 : 2 * Observer.TICK_MS),
            after.answered());
    }

    private Round roundOf(List<Write> toReplicas) {
        Write best = toReplicas.stream().min(Comparator.comparing(WriteHistory::answerOf)
            .thenComparing(Comparator.comparingLong(Write::answered).reversed())).orElseThrow();
        Answer answer = answerOf(best);
        return new Round(best.round(), answer == Answer.UNANSWERED ? best.round() + Observer.TICK_MS : best.answered(), answer,
            answer == Answer.UNANSWERED || answer == Answer.NOT_LED ? null : best.broker(),
            leaderless.get(best.round()).contains(partition));
    }

    private static Answer answerOf(Write write) {
        return write.answered() - write.round() > SILENT_MS ? Answer.UNANSWERED : switch (write.result()) {
            case ACKNOWLEDGED -> Answer.ACCEPTED;
            case REFUSED -> Answer.REFUSED;
            case TIMED_OUT -> Answer.TIMED_OUT;
            case NOT_SENT -> Answer.UNANSWERED;
            case NOT_LEADER, DOWN, BROKEN -> Answer.NOT_LED;
        };
    }

    /** @param kept the numbers of the messages that were read back */
    List<Loss> losses(Set<Long> kept) {
        Map<Integer, List<Write>> missing = writes.stream().filter(write -> !kept.contains(write.number()))
            .filter(write -> write.offset() >= 0 || write.result() == Result.BROKEN)
            .collect(Collectors.groupingBy(Write::broker, TreeMap::new, Collectors.toList()));
        return missing.values().stream().map(this::lossOf).toList();
    }

    private Loss lossOf(List<Write> missing) {
        Map<Boolean, List<Long>> offsets = missing.stream().filter(write -> write.offset() >= 0)
            .sorted(Comparator.comparingLong(Write::offset)).collect(Collectors.partitioningBy(
                write -> write.result() == Result.ACKNOWLEDGED, Collectors.mapping(Write::offset, Collectors.toList())));
        LongSummaryStatistics sent = missing.stream().mapToLong(Write::round).summaryStatistics();
        return new Loss(partition, missing.getFirst().broker(), offsets.get(true).size(), offsets.get(true), offsets.get(false),
            (int) missing.stream().filter(write -> write.offset() < 0).count(),
            When.between(sent.getMin(), missing.stream().mapToLong(Write::answered).max().orElseThrow()));
    }
}
