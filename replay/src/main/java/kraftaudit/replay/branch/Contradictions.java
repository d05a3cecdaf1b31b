package kraftaudit.replay.branch;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.identity.LeaderEpochs;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.EpochRange;
import kraftaudit.replay.copy.EpochSpan;
import kraftaudit.replay.copy.HeldOffsets;

/**
 * Finds where a log contradicts its own later records. A log that Kafka wrote cannot do that: two logs that share a record
 * are equal below it. A copy can, if the node truncated its log while segments were being copied, if the epoch of a batch is
 * damaged (the checksum does not cover it), or if somebody combined files. Then a proof says nothing about the offsets below
 * the contradiction.
 */
final class Contradictions {
    private Contradictions() {
    }

    /**
     * Exclusive ends of the offsets where other files disagree with a branch below a record that they share with it, or where the
     * branch itself goes on in the middle of an epoch.
     *
     * @param held what the branch holds
     * @param on   the copies whose whole log is on the branch
     */
    static List<Long> of(HeldOffsets held, List<CopyHistory> on, List<CopyHistory> copies) {
        TreeSet<Long> ends = new TreeSet<>();
        Set<CopyHistory> own = Collections.newSetFromMap(new IdentityHashMap<>());
        own.addAll(on);
        for (CopyHistory copy : copies) {
            HeldOffsets described = described(copy);
            add(ends, held, described);
            if (own.contains(copy)) {
                ends.addAll(seams(copy));
            } else if (parts(copy.held(), described).isEmpty()) {
                // A log that contradicts its own epochs cannot be used against another.
                add(ends, held, copy.held());
            }
            for (CheckpointFacts checkpoint : copy.checkpoints()) {
                long last = checkpoint.id().endOffset() - 1;
                OptionalInt epoch = held.epochAt(last);
                if (epoch.isPresent() && epoch.getAsInt() != checkpoint.id().epoch()) {
                    ends.add(last + 1);
                    // Epochs never decrease, so records of older epochs above it do not belong there either.
                    held.ranges().stream().filter(range -> range.epoch() < checkpoint.id().epoch())
                        .mapToLong(EpochRange::endOffset).filter(end -> end > last).max().ifPresent(ends::add);
                }
            }
        }
        return List.copyOf(ends);
    }

    /**
     * Where an epoch follows another one but begins with data instead of a LeaderChange record. Only an epoch in which somebody
     * recovered the quorum has no such record. It ends with the new voters or, in a static quorum, with new producer ids.
     */
    private static List<Long> seams(CopyHistory copy) {
        Set<Long> voters = Stream.concat(copy.state().events().only(Event.Voters.class),
            copy.state().events().only(Event.ProducerIds.class).filter(ids -> ids.brokerId() < 0))
            .map(event -> event.at().offset()).collect(Collectors.toSet());
        return copy.epochs().stream().filter(span -> span.startIsHere() && !span.firstIsControl()
            && span.startOffset() > copy.held().startOffset() && !voters.contains(span.endOffset() - 1))
            .map(EpochSpan::startOffset).toList();
    }

    private static void add(TreeSet<Long> ends, HeldOffsets log, HeldOffsets other) {
        parts(log, other).forEach(part -> ends.add(part.endOffset()));
    }

    /** The offsets that two logs hold in different epochs below a record that they share. */
    private static List<EpochRange> parts(HeldOffsets log, HeldOffsets other) {
        long shared = log.sharedEnd(other);
        OptionalLong first = log.divergence(other);
        if (first.isEmpty() || first.getAsLong() >= shared) {
            return List.of();
        }
        List<EpochRange> parts = new ArrayList<>();
        for (EpochRange range : log.ranges()) {
            for (long from = Math.max(range.baseOffset(), first.getAsLong()); from < Math.min(range.endOffset(), shared);) {
                EpochRange there = other.atOrAbove(from);
                long to = Math.min(range.endOffset(), there.endOffset());
                if (there.epoch() != range.epoch() && there.baseOffset() < to) {
                    parts.add(new EpochRange(Math.max(from, there.baseOffset()), to, range.epoch()));
                }
                from = to;
            }
        }
        return parts;
    }

    /** The log as described by a copy's leader-epoch-checkpoint. For its last epoch the file has only the first offset. */
    private static HeldOffsets described(CopyHistory copy) {
        List<LeaderEpochs.Start> starts = copy.epochStarts();
        boolean ascending = starts.equals(starts.stream().sorted(Comparator.comparingInt(LeaderEpochs.Start::epoch)
            .thenComparingLong(LeaderEpochs.Start::startOffset)).toList());
        List<EpochRange> ranges = new ArrayList<>();
        for (int i = 0; ascending && i < starts.size(); i++) {
            long from = starts.get(i).startOffset();
            long to = i + 1 < starts.size() ? starts.get(i + 1).startOffset() : from + 1;
            if (from < 0 || from > to) {
                return new HeldOffsets(List.of(), OptionalLong.empty());
            }
            if (from < to) {
                ranges.add(new EpochRange(from, to, starts.get(i).epoch()));
            }
        }
        return new HeldOffsets(ranges, OptionalLong.empty());
    }
}
