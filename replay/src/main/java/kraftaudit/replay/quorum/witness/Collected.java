package kraftaudit.replay.quorum.witness;

import java.time.Instant;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.reader.collect.CollectedNotes;
import kraftaudit.reader.collect.Sightings;
import kraftaudit.reader.collect.Sightings.Watch;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.order.CopyDates;

/** Decides what the {@link Sightings} of one node's collector rule out. They only count together with the records. */
final class Collected {
    private final Map<CopyHistory, Sightings> sightings = new IdentityHashMap<>();

    /** If the node was the old leader: its copy that has every record that it wrote at the end of its term. */
    Optional<CopyHistory> withWholeTerm(List<CopyHistory> copies, Handover handover) {
        long end = seenIn(copies).flatMap(seen -> Stream.ofNullable(seen.termEnds().get(handover.oldEpoch())))
            .mapToLong(Long::longValue).max().orElse(-1);
        return copies.stream().filter(copy -> end >= handover.offset() && copy.held().ranges().stream().anyMatch(held ->
            held.epoch() == handover.oldEpoch() && held.baseOffset() < handover.offset() && held.endOffset() >= end)).findFirst();
    }

    /** The copy of a collector that has both sides of a pause, and was never interrupted in between. */
    Optional<CopyHistory> watchedThroughout(List<CopyHistory> copies, Handover pause) {
        boolean wasWatched = pause.pause().hasEnd() && collectedWith(pause.offset() - 1, copies).isPresent()
            && watchedUntil(copies, Instant.ofEpochMilli(pause.pause().first())) >= pause.pause().last();
        return wasWatched ? collectedWith(pause.offset(), copies) : Optional.empty();
    }

    private static Optional<CopyHistory> collectedWith(long offset, List<CopyHistory> copies) {
        return copies.stream().filter(copy -> !CopyDates.isDisk(copy) && copy.held().epochAt(offset).isPresent()).findFirst();
    }

    /** The end of the last watch that had begun at a time. A watch goes on in the copy of the next month. */
    private long watchedUntil(List<CopyHistory> copies, Instant time) {
        List<Watch> watches = seenIn(copies).flatMap(seen -> seen.watches().stream())
            .sorted(Comparator.comparing(Watch::from)).toList();
        Watch joined = new Watch(Instant.EPOCH, Instant.EPOCH);
        for (Watch next : watches) {
            if (!next.from().isAfter(joined.until()) || joined.isContinuedAt(next.from())) {
                joined = new Watch(joined.from(), next.until().isAfter(joined.until()) ? next.until() : joined.until());
            } else if (!next.from().isAfter(time)) {
                joined = next;
            }
        }
        return joined.until().toEpochMilli();
    }

    private Stream<Sightings> seenIn(List<CopyHistory> copies) {
        return copies.stream().map(copy -> sightings.computeIfAbsent(copy, one -> CollectedNotes.sightings(one.scan())));
    }
}
