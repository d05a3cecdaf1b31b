package kraftaudit.replay.lineage;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.HeldOffsets;
import kraftaudit.replay.copy.MissingRecords;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.copy.order.CopyDates;
import kraftaudit.replay.copy.order.CopyOrder;
import kraftaudit.replay.copy.traces.VoterDisks;

/**
 * Finds a restore before the first start. No record contradicts another yet, but a majority of the voters were last seen without
 * committed records that other copies have, or that the text logs show.
 */
final class RestoredDisks {
    /** A copy can have records that its voter had not synced yet. Even a slow disk needs less than this. */
    private static final long SYNCED_WITHIN_MS = 10_000;
    private static final Comparator<CopyHistory> BY_END = Comparator.comparingLong(copy -> copy.held().endOffset());

    private final CaptureHistory history;
    private final Branch main;
    private final long lastWritten;

    private RestoredDisks(CaptureHistory history) {
        this.history = history;
        main = history.main().orElseThrow();
        lastWritten = new LogPlaces(history).end();
    }

    static Optional<Break> of(CaptureHistory history, TextLogs logs) {
        if (history.conflict()) {
            return Optional.empty();
        }
        return history.main().flatMap(Branch::lastVoters).flatMap(voters -> {
            RestoredDisks disks = new RestoredDisks(history);
            return disks.among(voters).or(() -> disks.beforeCommit(voters, logs))
                .or(() -> disks.behindOtherCopy(voters, logs));
        });
    }

    private Optional<Break> beforeCommit(VoterSet voters, TextLogs logs) {
        return without(main.held(), lastWritten, lastSeen(voters, (last, _) -> CopyDates.isDisk(last)), voters, logs);
    }

    /** The copy of a broker can have the records that the voters have lost. It does not show that they were committed. */
    private Optional<Break> behindOtherCopy(VoterSet voters, TextLogs logs) {
        List<CopyHistory> behind = lastSeen(voters, (last, _) -> CopyDates.isDisk(last) && isFarBehind(last));
        return behind.stream().max(BY_END).flatMap(longest -> without(longest.held(), written(longest), behind, voters, logs));
    }

    /**
     * A majority had any commit after the end of a log, so each majority that was seen afterwards should have it.
     *
     * @param disks none of them goes beyond that log
     */
    private Optional<Break> without(HeldOffsets log, long ended, List<CopyHistory> disks, VoterSet voters, TextLogs logs) {
        if (disks.size() < voters.majority()) {
            return Optional.empty();
        }
        return LaterCommit.first(history, log, ended, disks, logs).flatMap(commit -> {
            List<CopyHistory> restored = disks.stream()
                .filter(last -> noted(last) < 0 || noted(last) > commit.time() + LaterCommit.CLOCKS_DIFFER_MS).toList();
            long seen = restored.stream().mapToLong(RestoredDisks::noted).reduce(commit.time(), Math::max);
            return restored.size() < voters.majority() ? Optional.empty()
                : Optional.of(new Break(Break.Kind.RESTORE, Break.Doubt.NOT_STARTED, Break.Basis.TEXT_LOG, Interval.at(seen),
                    Optional.of(new Break.Fork(log.endOffset(), ended, false)), commit.highWatermark(), nodesOf(restored),
                    List.of(), List.of(commit.source())));
        });
    }

    private static List<Integer> nodesOf(List<CopyHistory> copies) {
        return copies.stream().map(copy -> copy.id().nodeId().orElseThrow()).sorted().toList();
    }

    private Optional<Break> among(VoterSet voters) {
        List<CopyHistory> behind = lastSeen(voters, (last, own) -> isFarBehind(last));
        List<CopyHistory> restored = behind.size() == voters.voters().size() ? behind : lastSeen(voters, this::hasLostCommitted);
        if (restored.size() < voters.majority()) {
            return Optional.empty();
        }
        CopyHistory longest = Collections.max(restored, BY_END);
        long seen = restored.stream().mapToLong(RestoredDisks::noted).reduce(lastWritten + 1, Math::max);
        Break.Fork fork = new Break.Fork(longest.held().endOffset(), written(longest), false);
        return Optional.of(new Break(Break.Kind.RESTORE, Break.Doubt.NOT_STARTED, Break.Basis.CURRENT_COPIES, Interval.at(seen),
            Optional.of(fork), main.provenEnd(), nodesOf(restored), List.of(),
            List.of(Collections.max(history.copies(), BY_END).id().name(), longest.id().name())));
    }

    /** The last copy of each voter, if it is whole and yet too short. */
    private List<CopyHistory> lastSeen(VoterSet voters, BiPredicate<CopyHistory, List<CopyHistory>> isShort) {
        List<CopyHistory> found = new ArrayList<>();
        for (Voter voter : voters.voters()) {
            List<CopyHistory> own = history.series().of(voter.id()).stream().filter(copy -> VoterDisks.isOf(voter, copy.id()))
                .toList();
            Optional<CopyHistory> lastNoted = own.stream().filter(copy -> noted(copy) > lastWritten)
                .max(Comparator.comparingLong(RestoredDisks::noted).thenComparing(BY_END));
            Stream.concat(lastNoted.stream(), stoppedDisk(own).stream())
                .filter(last -> !last.held().isEmpty() && isShort.test(last, own) && last.scan().readWholeLog())
                .filter(last -> MissingRecords.torn(last).isEmpty() && !MissingRecords.of(last, List.of(last)).atEnd())
                .findFirst().ifPresent(found::add);
        }
        return found;
    }

    /** If only the copies of a majority prove the records, a power loss can explain the last few of them. */
    private boolean hasLostCommitted(CopyHistory last, List<CopyHistory> own) {
        CopyHistory longest = Collections.max(own, BY_END);
        boolean wereSynced = written(longest) - written(last) > SYNCED_WITHIN_MS;
        return last.held().endOffset() < Math.min(longest.held().endOffset(), wereSynced ? main.provenEnd() : main.exposedEnd());
    }

    /** A voter wrote whatever an observer has. So they cannot all lack more of it than a power loss takes. */
    private boolean isFarBehind(CopyHistory last) {
        return CopyDates.of(last).noted().isPresent() && last.held().endOffset() < main.held().endOffset()
            && lastWritten - written(last) > CopyOrder.UNSYNCED_ON_BROKER.toMillis();
    }

    private static long written(CopyHistory copy) {
        return CopyDates.lastWritten(copy).orElse(-1);
    }

    /**
     * A plain copy has no date. But if the disks were copied from stopped nodes, and one of them has all committed records, they
     * show the present. A collected folder with more records must not hide what the others lack.
     */
    private Optional<CopyHistory> stoppedDisk(List<CopyHistory> own) {
        List<CopyHistory> disks = own.stream().filter(CopyDates::isDisk).toList();
        boolean showPresent = history.options().stopped() && history.series().current().stream()
            .anyMatch(copy -> CopyDates.isDisk(copy) && copy.held().endOffset() >= main.provenEnd());
        return disks.stream().filter(disk -> showPresent && disks.size() == 1 && CopyDates.of(disk).noted().isEmpty())
            .findFirst();
    }

    private static long noted(CopyHistory copy) {
        return CopyDates.of(copy).noted().map(Instant::toEpochMilli).orElse(-1L);
    }
}
