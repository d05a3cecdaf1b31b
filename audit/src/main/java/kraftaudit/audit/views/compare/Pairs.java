package kraftaudit.audit.views.compare;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import kraftaudit.reader.batch.Batches;
import kraftaudit.reader.batch.Fingerprints;
import kraftaudit.reader.batch.Scan;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.EpochSpan;
import kraftaudit.replay.copy.HeldOffsets;
import kraftaudit.replay.copy.equality.BatchComparison;
import kraftaudit.replay.quorum.watermark.Leader;
import kraftaudit.replay.quorum.watermark.Leaders;

/** Compares every copy with every other one. */
final class Pairs {
    private final CaptureHistory history;
    private final Map<String, Optional<RecordAt>> records = new HashMap<>();

    private Pairs(CaptureHistory history) {
        this.history = history;
    }

    static List<PairOfCopies> of(CaptureHistory history) {
        Pairs pairs = new Pairs(history);
        List<PairOfCopies> all = new ArrayList<>();
        List<CopyHistory> copies = history.copies();
        for (int i = 0; i < copies.size(); i++) {
            for (int j = i + 1; j < copies.size(); j++) {
                all.add(pairs.pair(copies.get(i), copies.get(j)));
            }
        }
        return all;
    }

    private PairOfCopies pair(CopyHistory one, CopyHistory other) {
        OptionalLong divergence = one.held().divergence(other.held());
        OptionalLong from = one.held().overlaps(other.held()).stream().limit(1).filter(HeldOffsets.Overlap::isShared)
            .mapToLong(HeldOffsets.Overlap::from).findFirst();
        long oneEnd = one.held().endOffset();
        long otherEnd = other.held().endOffset();
        OptionalLong commonEnd = from.isEmpty() ? OptionalLong.empty()
            : OptionalLong.of(divergence.orElse(Math.min(oneEnd, otherEnd)));
        PairOfCopies.Relation relation = divergence.isPresent() ? PairOfCopies.Relation.DIVERGED
            : from.isEmpty() ? PairOfCopies.Relation.NOTHING_SHARED
            : oneEnd == otherEnd ? PairOfCopies.Relation.SAME_END
            : oneEnd < otherEnd ? PairOfCopies.Relation.ONE_IS_PREFIX : PairOfCopies.Relation.OTHER_IS_PREFIX;
        Optional<PairOfCopies.Divergence> parted = divergence.isEmpty() ? Optional.empty()
            : Optional.of(new PairOfCopies.Divergence(divergence.getAsLong(), side(one, divergence.getAsLong()),
            side(other, divergence.getAsLong())));
        return new PairOfCopies(one.id().name(), other.id().name(), relation, from, commonEnd, parted, oneEnd, otherEnd,
            aheadMs(one, other), unequal(one, other, one.held().overlaps(other.held()).stream()
                .filter(overlap -> !overlap.isShared()).mapToLong(HeldOffsets.Overlap::from).findFirst().orElse(Long.MAX_VALUE)));
    }

    private static OptionalLong aheadMs(CopyHistory one, CopyHistory other) {
        long first = lastTimestamp(one);
        long second = lastTimestamp(other);
        long ahead = one.held().endOffset() > other.held().endOffset() ? first - second : second - first;
        return first < 0 || second < 0 || ahead < 0 ? OptionalLong.empty() : OptionalLong.of(ahead);
    }

    private static long lastTimestamp(CopyHistory copy) {
        List<EpochSpan> epochs = copy.epochs();
        return epochs.isEmpty() ? -1 : epochs.get(epochs.size() - 1).lastTimestamp();
    }

    /** Offsets below the first one with different epochs, where the fingerprints of the same batches differ. */
    private static Optional<PairOfCopies.Unequal> unequal(CopyHistory one, CopyHistory other, long divergence) {
        return Fingerprints.firstDifference(BatchComparison.fingerprints(one), BatchComparison.fingerprints(other))
            .filter(window -> window.endOffset() <= divergence)
            .map(window -> new PairOfCopies.Unequal(window.offset(), window.endOffset()));
    }

    // ---- the records at a divergence ----

    private PairOfCopies.Side side(CopyHistory copy, long offset) {
        int epoch = copy.held().epochAt(offset).orElse(-1);
        Optional<RecordAt> record = records.computeIfAbsent(copy.id().name() + " " + offset, key -> read(copy, offset, epoch));
        return new PairOfCopies.Side(epoch, leader(copy, epoch), record.map(RecordAt::timestamp).orElse(-1L),
            record.map(RecordAt::place));
    }

    /** The leader in the copy's own LeaderChange record, otherwise the one that the cluster's branches and quorum-states name. */
    private OptionalInt leader(CopyHistory copy, int epoch) {
        Optional<Event.LeaderChange> own = copy.epochs().stream().filter(span -> span.epoch() == epoch)
            .flatMap(span -> span.leaderChange().stream()).findFirst();
        if (own.isPresent()) {
            return OptionalInt.of(own.get().leaderId());
        }
        return history.branches().stream().flatMap(branch -> Leaders.of(history, branch, epoch).stream()).mapToInt(Leader::id)
            .findFirst();
    }

    private Optional<RecordAt> read(CopyHistory copy, long offset, int epoch) {
        List<RecordAt> found = new ArrayList<>();
        for (Scan segment : copy.scan().segments()) {
            try {
                Batches batches = Batches.open(segment, offset, offset + 1);
                while (batches.nextBatch()) {
                    while (batches.nextRecord()) {
                        found.add(batches.at());
                    }
                }
            } catch (IOException unreadable) {
                // The branch's content names the file; here the side is shown without its place and time.
                continue;
            }
        }
        return found.stream().filter(at -> at.epoch() == epoch).findFirst();
    }
}
