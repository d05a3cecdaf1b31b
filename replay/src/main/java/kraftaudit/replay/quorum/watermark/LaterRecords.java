package kraftaudit.replay.quorum.watermark;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.identity.LeaderEpochs;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.MissingRecords;
import kraftaudit.replay.copy.VoterSet;

/** Signs that the log went on after the end of every copy. Then no answer about its end is the last word. */
public final class LaterRecords {
    /** A follower's copy that ends earlier than this before the last record can be an older one. */
    private static final long COPIED_TOGETHER_MS = 10_000;

    private LaterRecords() {
    }

    /** Whether there is any sign of them. */
    public static boolean areLikely(CaptureHistory history, Optional<VoterSet> voters) {
        long end = history.main().map(main -> main.held().endOffset()).orElse(0L);
        return !enteredEpochs(history).isEmpty() || cutCopy(history, Math.max(end, history.provenEnd())).isPresent()
            || leader(history, voters).isPresent();
    }

    /** Whether the voters that were not copied are a majority, which can have gone on without a trace in the copies. */
    public static boolean needNoCopiedVoter(CaptureHistory history, VoterSet voters) {
        return voters.voters().stream().filter(voter -> history.series().copiesOf(voter).isEmpty()).count() >= voters.majority();
    }

    /**
     * Whether no majority of the voters has a copy that reaches the last record. Half of them are not enough, because a leader
     * among the others can remove one of them and go on. An old copy says nothing about what its voter has done since, unless all
     * voters were copied or the operator states that they are stopped.
     */
    public static boolean lacksCurrentMajority(CaptureHistory history, VoterSet voters, long lastRecord, LogEnds ends) {
        boolean areAllCopied = voters.voters().stream().noneMatch(voter -> history.series().copiesOf(voter).isEmpty());
        long recent = areAllCopied || history.options().stopped() ? 0 : ends.orZero(lastRecord - COPIED_TOGETHER_MS);
        return voters.reachedByMajority(voter -> history.series().copiesOf(voter).stream()
            .mapToLong(copy -> copy.held().endOffset()).max().orElse(-1)).stream().anyMatch(reached -> reached < recent);
    }

    /** The names of the copies that entered an epoch of which no copy has a record, by the first such epoch of each. */
    public static Map<LeaderEpochs.Start, List<String>> enteredEpochs(CaptureHistory history) {
        int last = lastEpoch(history);
        Map<LeaderEpochs.Start, List<String>> later = new LinkedHashMap<>();
        history.copies().forEach(copy -> copy.scan().leaderEpochs().flatMap(FileReading::value).stream()
            .flatMap(epochs -> epochs.starts().stream()).filter(start -> start.epoch() > last).findFirst()
            .ifPresent(start -> later.computeIfAbsent(start, key -> new ArrayList<>()).add(copy.id().name())));
        return later;
    }

    /** A copy that is cut short, and whose disk can have had records beyond an end offset. */
    public static Optional<CopyHistory> cutCopy(CaptureHistory history, long end) {
        return history.copies().stream().filter(copy -> {
            MissingRecords missing = MissingRecords.of(copy, history.copies());
            return missing.atEnd() && Math.max(missing.reached(), missing.end() + 1) > end;
        }).findFirst();
    }

    /**
     * The last leader, if only quorum-state remembers it and it may have committed records. It cannot have if too many voters
     * lack them, unless the logs are older than the files beside them, as that of the leader itself would be.
     */
    public static Optional<Leader> leader(CaptureHistory history, Optional<VoterSet> voters) {
        return history.copies().stream().flatMap(copy -> Leaders.named(copy).stream())
            .max(Comparator.comparingInt(Leader::epoch)).filter(leader -> leader.epoch() > lastEpoch(history))
            .filter(leader -> voters.stream().allMatch(set -> mayHaveMajority(leader, set, history))
                || history.copies().stream().anyMatch(copy -> copy.id().nodeId().equals(OptionalInt.of(leader.id()))));
    }

    /** If a follower's leader-epoch-checkpoint was not copied, nothing shows that it had none of the leader's records. */
    private static boolean mayHaveMajority(Leader leader, VoterSet voters, CaptureHistory history) {
        Predicate<CopyHistory> doubtful = copy -> copy.scan().leaderEpochs().flatMap(FileReading::value).isEmpty()
            && Leaders.named(copy).filter(named -> named.epoch() == leader.epoch()).isPresent();
        long mayHaveRecords = voters.voters().stream()
            .filter(voter -> history.series().copiesOf(voter).stream().allMatch(doubtful)).count();
        return !voters.hasId(leader.id()) || mayHaveRecords >= voters.majority();
    }

    /** Records behind damage count too, although a restart would drop them. */
    private static int lastEpoch(CaptureHistory history) {
        IntStream ofCheckpoints = history.copies().stream().flatMap(copy -> copy.checkpoints().stream())
            .filter(CheckpointFacts::startable).mapToInt(checkpoint -> checkpoint.id().epoch());
        IntStream ofLogs = history.copies().stream().flatMapToInt(copy -> copy.held().lastEpoch().stream());
        return IntStream.concat(ofCheckpoints, ofLogs).max().orElse(-1);
    }
}
