package kraftaudit.replay.lineage;

import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.MissingRecords;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.nodes.Interval;
import kraftaudit.replay.order.CopyDates;

/**
 * Finds a restore before the first start. No record contradicts another yet, but a majority of the voters were last seen without
 * committed records that other copies of them have.
 */
final class RestoredDisks {
    private static final Comparator<CopyHistory> BY_END = Comparator.comparingLong(copy -> copy.held().endOffset());

    private final CaptureHistory history;
    private final Branch main;
    private final long lastWritten;

    private RestoredDisks(CaptureHistory history) {
        this.history = history;
        main = history.main().orElseThrow();
        lastWritten = new LogPlaces(history).end();
    }

    static Optional<Break> of(CaptureHistory history) {
        if (history.conflict() || !history.series().hasSeveralTimes()) {
            return Optional.empty();
        }
        return history.main().flatMap(Branch::lastVoters).flatMap(voters -> new RestoredDisks(history).among(voters));
    }

    private Optional<Break> among(VoterSet voters) {
        List<CopyHistory> restored = voters.voters().stream().flatMap(voter -> shortened(voter).stream()).toList();
        if (restored.size() < voters.majority()) {
            return Optional.empty();
        }
        CopyHistory longest = Collections.max(restored, BY_END);
        long seen = restored.stream().mapToLong(RestoredDisks::noted).reduce(lastWritten + 1, Math::max);
        Break.Fork fork = new Break.Fork(longest.held().endOffset(), CopyDates.lastWritten(longest).orElse(-1), false);
        List<Integer> nodes = restored.stream().map(copy -> copy.id().nodeId().orElseThrow()).sorted().toList();
        return Optional.of(new Break(Break.Kind.RESTORE, Break.Doubt.NOT_STARTED, Break.Basis.CURRENT_COPIES, Interval.at(seen),
            Optional.of(fork), main.provenEnd(), nodes, List.of(),
            List.of(Collections.max(history.copies(), BY_END).id().name(), longest.id().name())));
    }

    /** The last copy of a voter, if it is whole and yet has lost committed records. */
    private Optional<CopyHistory> shortened(Voter voter) {
        List<CopyHistory> own = history.series().of(voter.id()).stream().filter(copy -> Standings.isOf(voter, copy)).toList();
        long committed = Math.min(main.exposedEnd(), own.stream().mapToLong(copy -> copy.held().endOffset()).max().orElse(0));
        Optional<CopyHistory> lastNoted = own.stream().filter(copy -> noted(copy) > lastWritten)
            .max(Comparator.comparingLong(RestoredDisks::noted).thenComparing(BY_END));
        return Stream.concat(lastNoted.stream(), stoppedDisk(own).stream())
            .filter(last -> !last.held().isEmpty() && last.held().endOffset() < committed && last.scan().readWholeLog())
            .filter(last -> MissingRecords.torn(last).isEmpty() && !MissingRecords.of(last, List.of(last)).atEnd()).findFirst();
    }

    /**
     * A plain copy has no date. But if the disks were copied from stopped nodes, and one of them has all committed records, they
     * show the present. A collected folder with more records must not hide what the others lack.
     */
    private Optional<CopyHistory> stoppedDisk(List<CopyHistory> own) {
        List<CopyHistory> disks = own.stream().filter(CopyDates::isDisk).toList();
        boolean showPresent = history.options().stopped() && history.series().current().stream()
            .anyMatch(copy -> CopyDates.isDisk(copy) && copy.held().endOffset() >= main.exposedEnd());
        return disks.stream().filter(disk -> showPresent && disks.size() == 1 && CopyDates.of(disk).noted().isEmpty())
            .findFirst();
    }

    private static long noted(CopyHistory copy) {
        return CopyDates.of(copy).noted().map(Instant::toEpochMilli).orElse(-1L);
    }
}
