package kraftaudit.replay.quorum.witness;

import java.time.Instant;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;
import kraftaudit.reader.collect.CollectedNotes;
import kraftaudit.reader.collect.Sightings;
import kraftaudit.reader.collect.Sightings.Watch;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.order.CopyDates;

/** Decides what the {@link Sightings} of one node's collector rule out. They only count together with the records. */
final class Collected {
    private final Map<CopyHistory, Sightings> sightings = new IdentityHashMap<>();

    /** Whether the node was the old leader, and its copies have every record that it wrote at the end of its term. */
    boolean hasWholeTerm(List<CopyHistory> copies, Handover handover) {
        OptionalLong end = seenIn(copies).flatMap(seen -> Stream.ofNullable(seen.termEnds().get(handover.oldEpoch())))
            .mapToLong(Long::longValue).max();
        return end.isPresent() && end.getAsLong() >= handover.offset()
            && copies.stream().flatMap(copy -> copy.held().ranges().stream()).anyMatch(held -> held.epoch() == handover.oldEpoch()
                && held.baseOffset() < handover.offset() && held.endOffset() >= end.getAsLong());
    }

    /** Whether a collector has both sides of a pause, and was never interrupted in between. */
    boolean watchedThroughout(List<CopyHistory> copies, Handover pause) {
        return Stream.of(pause.offset() - 1, pause.offset()).allMatch(offset -> copies.stream()
                .anyMatch(copy -> !CopyDates.isDisk(copy) && copy.held().epochAt(offset).isPresent()))
            && pause.pause().hasEnd()
            && watchedUntil(copies, Instant.ofEpochMilli(pause.pause().first())) >= pause.pause().last();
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
