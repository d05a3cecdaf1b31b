package kraftaudit.replay.quorum.timing;

import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.textlog.NodeLog.RaftLine;

/**
 * Tells a clock that is ahead from lines that are simply late. A node logs old records and its old epoch again when it starts or
 * gets back in touch, and the delay of such a line is only the age of the record.
 */
final class PromptLines {
    private PromptLines() {
    }

    /**
     * @param mayHaveVoted false if the leader was elected without this node, which can then have heard of it much later
     * @param echoes       those of the node's lines that follow a record of the epoch
     * @param recorded     the time of that record
     */
    static boolean areIn(List<RaftLine> lines, int epoch, boolean mayHaveVoted, List<RaftLine> echoes,
        Function<RaftLine, OptionalLong> recorded) {
        return mayHaveVoted && sawElection(lines, epoch) || haveConstantDelay(echoes, recorded);
    }

    /** Whether a process that was in an earlier epoch went on to this one. */
    private static boolean sawElection(List<RaftLine> lines, int epoch) {
        boolean wasEarlier = false;
        for (RaftLine line : lines) {
            switch (line.message()) {
                case RaftMessage.Entered entered when entered.epoch() == epoch -> {
                    return wasEarlier;
                }
                case RaftMessage.Left left -> wasEarlier = left.epoch() < epoch;
                case RaftMessage.Break _ -> wasEarlier = false;
                case RaftMessage.OfLog _, RaftMessage.Entered _, RaftMessage.Initialized _, RaftMessage.Led _,
                    RaftMessage.Followed _, RaftMessage.Wrote _, RaftMessage.Committed _, RaftMessage.Waits _,
                    RaftMessage.OfFollowers _, RaftMessage.OfController _, RaftMessage.Configured _, RaftMessage.LastLine _ -> { }
            }
        }
        return false;
    }

    /** Whether lines that are well apart have the same delay. Old records are all logged at about one time. */
    private static boolean haveConstantDelay(List<RaftLine> echoes, Function<RaftLine, OptionalLong> recorded) {
        List<RaftLine> dated = echoes.stream().filter(line -> recorded.apply(line).isPresent()).toList();
        ToLongFunction<RaftLine> delay = line -> line.time().millis() - recorded.apply(line).getAsLong();
        long shortest = dated.stream().mapToLong(delay).min().orElse(0);
        LongSummaryStatistics times = dated.stream().filter(line -> delay.applyAsLong(line) - shortest <= Witness.TOLERANCE_MS)
            .mapToLong(line -> line.time().millis()).summaryStatistics();
        return times.getCount() > 1 && times.getMax() - times.getMin() > 2 * Witness.TOLERANCE_MS;
    }
}
