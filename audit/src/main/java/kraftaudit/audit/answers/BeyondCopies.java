package kraftaudit.audit.answers;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.function.Predicate;
import kraftaudit.audit.English;
import kraftaudit.audit.words.Names;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.identity.LeaderEpochs;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.MissingRecords;

/** Signs that the log went on after the end of every copy. Then no answer about its end is the last word. */
public final class BeyondCopies {
    private BeyondCopies() {
    }

    /** The clearest sign, as a clause; empty if there is none. */
    public static Optional<String> of(CaptureHistory history, Recovery recovery) {
        return of(history, recovery, ids -> Names.nodes("node", ids));
    }

    /** The same without the signs that a copy is cut short: only those of a leader whose records no copy has. */
    public static Optional<String> laterEpoch(CaptureHistory history, Recovery recovery) {
        return epoch(history, lastEpoch(history)).or(() -> led(history, recovery, ids -> Names.nodes("node", ids)));
    }

    /** @param names says what to call some nodes */
    static Optional<String> of(CaptureHistory history, Recovery recovery, Function<List<Integer>, String> names) {
        return epoch(history, lastEpoch(history)).or(() -> records(history, recovery)).or(() -> led(history, recovery, names));
    }

    private static Optional<String> led(CaptureHistory history, Recovery recovery, Function<List<Integer>, String> names) {
        return leader(history, recovery).map(leader -> names.apply(List.of(leader.id())) + " led epoch " + leader.epoch()
            + ", but the files contain no record of that epoch");
    }

    /**
     * The last leader, if only quorum-state remembers it and it may have committed records. It cannot have if too many voters
     * lack them, unless the logs are older than the files beside them, as that of the leader itself would be.
     */
    public static Optional<Leader> leader(CaptureHistory history, Recovery recovery) {
        return history.copies().stream().flatMap(copy -> Leader.named(copy).stream()).max(Comparator.comparingInt(Leader::epoch))
            .filter(leader -> leader.epoch() > lastEpoch(history) && (mayHaveMajority(leader, history, recovery)
                || history.copies().stream().anyMatch(copy -> copy.id().nodeId().equals(OptionalInt.of(leader.id())))));
    }

    /** If a follower's leader-epoch-checkpoint was not copied, nothing shows that it had none of the leader's records. */
    private static boolean mayHaveMajority(Leader leader, CaptureHistory history, Recovery recovery) {
        Predicate<CopyHistory> doubtful = copy -> copy.scan().leaderEpochs().flatMap(FileReading::value).isEmpty()
            && Leader.named(copy).filter(named -> named.epoch() == leader.epoch()).isPresent();
        return recovery.lastProven().flatMap(VoterSpan::voters).map(set -> !set.hasId(leader.id()) || set.voters().stream()
            .filter(voter -> Copies.of(history, voter).stream().allMatch(doubtful)).count() >= set.majority()).orElse(true);
    }

    /** Records behind damage count too, although a restart would drop them. */
    private static int lastEpoch(CaptureHistory history) {
        return history.copies().stream().mapToInt(copy -> Math.max(Copies.tip(copy).epoch(), copy.held().lastEpoch().orElse(-1)))
            .max().orElse(-1);
    }

    /** Nodes that entered an epoch of which no copy has a record: the committed log may leave these copies there. */
    private static Optional<String> epoch(CaptureHistory history, int last) {
        Map<LeaderEpochs.Start, List<String>> later = new LinkedHashMap<>();
        history.copies().forEach(copy -> copy.scan().leaderEpochs().flatMap(FileReading::value).stream()
            .flatMap(epochs -> epochs.starts().stream()).filter(start -> start.epoch() > last).findFirst()
            .ifPresent(start -> later.computeIfAbsent(start, key -> new ArrayList<>()).add(copy.id().name())));
        return later.entrySet().stream().findFirst().map(entry -> "leader-epoch-checkpoint in "
            + English.and(entry.getValue()) + " shows that epoch " + entry.getKey().epoch() + " began at offset "
            + entry.getKey().startOffset() + ", but the files contain no record of that epoch");
    }

    private static Optional<String> records(CaptureHistory history, Recovery recovery) {
        long end = recovery.best().map(Recovery.Ranked::endOffset).orElse(0L);
        for (CopyHistory copy : history.copies()) {
            MissingRecords missing = MissingRecords.of(copy, history.copies());
            if (missing.atEnd() && Math.max(missing.reached(), missing.end() + 1) > end) {
                return Optional.of("the copy of " + copy.id().name() + " is cut short, and its disk may hold more");
            }
        }
        return Optional.empty();
    }
}
