package kraftaudit.replay.lineage;

import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.MissingRecords;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.nodes.Interval;
import kraftaudit.replay.order.CopyDates;

/**
 * Finds a restore before the first start. No record contradicts another yet, but {@code collect} last saw a majority of the
 * voters without committed records that it had seen on them before.
 */
final class RestoredDisks {

    private RestoredDisks() {
    }

    static Optional<Break> of(CaptureHistory history) {
        Optional<VoterSet> voters = history.main().flatMap(Branch::lastVoters);
        if (voters.isEmpty() || history.conflict() || !history.series().hasSeveralTimes()) {
            return Optional.empty();
        }
        Branch main = history.main().orElseThrow();
        long lastWritten = new LogPlaces(history).end();
        List<CopyHistory> restored = voters.get().voters().stream().flatMap(voter -> shortened(voter, history).stream())
            .filter(copy -> noted(copy) > lastWritten).toList();
        if (restored.size() < voters.get().majority()) {
            return Optional.empty();
        }
        Comparator<CopyHistory> byEnd = Comparator.comparingLong(copy -> copy.held().endOffset());
        CopyHistory longest = Collections.max(restored, byEnd);
        long seen = restored.stream().mapToLong(RestoredDisks::noted).max().orElseThrow();
        Break.Fork fork = new Break.Fork(longest.held().endOffset(), CopyDates.lastWritten(longest).orElse(-1), false);
        List<Integer> nodes = restored.stream().map(copy -> copy.id().nodeId().orElseThrow()).sorted().toList();
        return Optional.of(new Break(Break.Kind.RESTORE, Break.Doubt.NOT_STARTED, Break.Basis.CURRENT_COPIES, Interval.at(seen),
            Optional.of(fork), main.provenEnd(), nodes, List.of(),
            List.of(Collections.max(history.copies(), byEnd).id().name(), longest.id().name())));
    }

    /** The last copy that {@code collect} made of a voter, if it is whole and yet has lost committed records. */
    private static Optional<CopyHistory> shortened(Voter voter, CaptureHistory history) {
        List<CopyHistory> seen = history.series().of(voter.id()).stream()
            .filter(copy -> Standings.isOf(voter, copy) && noted(copy) > 0).toList();
        long committed = Math.min(history.main().orElseThrow().exposedEnd(),
            seen.stream().mapToLong(copy -> copy.held().endOffset()).max().orElse(0));
        return seen.stream()
            .max(Comparator.comparingLong(RestoredDisks::noted).thenComparingLong(copy -> copy.held().endOffset()))
            .filter(last -> !last.held().isEmpty() && last.held().endOffset() < committed && last.scan().readWholeLog())
            .filter(last -> MissingRecords.torn(last).isEmpty() && !MissingRecords.of(last, List.of(last)).atEnd());
    }

    private static long noted(CopyHistory copy) {
        return CopyDates.of(copy).noted().map(Instant::toEpochMilli).orElse(-1L);
    }
}
