package kraftaudit.audit.remedy.repair;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import kraftaudit.reader.identity.LeaderEpochs;
import kraftaudit.replay.copy.CopyHistory;

/**
 * The highest epoch and the highest log end that any copy shows. What a recovery adds has to be above both. Otherwise a node that
 * knows the same epoch or offset takes its own records for the new ones, and never learns who the voters are.
 */
public record SeenLimits(int epoch, long end) {
    /** How many elections a node that nobody copied may have seen. */
    public static final int EPOCH_MARGIN = 1000;

    public static SeenLimits of(List<CopyHistory> copies) {
        return new SeenLimits(copies.stream().flatMapToInt(SeenLimits::epochs).max().orElse(0),
            copies.stream().flatMapToLong(SeenLimits::ends).max().orElse(0));
    }

    private static IntStream epochs(CopyHistory copy) {
        Stream<Integer> log = copy.held().ranges().stream().map(range -> range.epoch());
        Stream<Integer> checkpoints = copy.checkpoints().stream().map(checkpoint -> checkpoint.id().epoch());
        Stream<Integer> state = copy.quorumState().map(quorum -> quorum.leaderEpoch()).stream();
        Stream<Integer> starts = copy.scan().leaderEpochs().flatMap(file -> file.value()).stream()
            .flatMap(epochs -> epochs.starts().stream()).map(LeaderEpochs.Start::epoch);
        return Stream.of(log, checkpoints, state, starts).flatMap(epochs -> epochs).mapToInt(Integer::intValue);
    }

    private static LongStream ends(CopyHistory copy) {
        return LongStream.concat(LongStream.of(copy.endOffset()), copy.checkpoints().stream()
            .mapToLong(checkpoint -> checkpoint.id().endOffset()));
    }
}
