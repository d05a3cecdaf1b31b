package kraftaudit.audit.rules.catalogue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import kraftaudit.audit.rules.ClusterInput;
import kraftaudit.audit.rules.Verdict;
import kraftaudit.reader.batch.Batch;
import kraftaudit.reader.batch.Batches;
import kraftaudit.reader.batch.Scan;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.copy.CopyHistory;

/**
 * For each checkpoint, the batch of the log that has the last record before its end. It is read from the copy's own log or,
 * if that does not have it, from another copy with the same epoch. One pass over each segment serves all checkpoints.
 */
final class CheckpointBorders {
    /** Beyond this many offsets, seeking is faster than reading on. */
    private static final int FAR = 4000;

    /** A checkpoint, and the batch with the last record before its end. */
    record Border(CopyHistory copy, CheckpointFacts checkpoint, Batch batch) {
        /** Whether the checkpoint ends within the batch. */
        boolean isInside() {
            return checkpoint.id().endOffset() < batch.endOffset();
        }
    }

    private record Asked(CopyHistory copy, CheckpointFacts checkpoint) {
    }

    private CheckpointBorders() {
    }

    static List<Border> of(ClusterInput input, Verdict verdict) {
        // Compared by identity: a history is as large as its log, and must not be compared for each checkpoint.
        Map<CopyHistory, NavigableMap<Long, List<Asked>>> asked = new IdentityHashMap<>();
        for (CopyHistory copy : input.cluster().copies()) {
            for (CheckpointFacts checkpoint : copy.checkpoints()) {
                holder(input, copy, checkpoint).ifPresent(holder -> asked.computeIfAbsent(holder, h -> new TreeMap<>())
                    .computeIfAbsent(checkpoint.id().endOffset(), o -> new ArrayList<>()).add(new Asked(copy, checkpoint)));
            }
        }
        List<Border> borders = new ArrayList<>();
        input.cluster().copies().stream().filter(asked::containsKey)
            .forEach(holder -> read(holder, asked.get(holder), borders, verdict));
        borders.sort(Comparator.comparing((Border b) -> b.copy().id().name()).thenComparing(b -> b.checkpoint().id())
            .thenComparing(b -> b.checkpoint().file().name()));
        return borders;
    }

    private static Optional<CopyHistory> holder(ClusterInput input, CopyHistory own, CheckpointFacts checkpoint) {
        long last = checkpoint.id().endOffset() - 1;
        List<CopyHistory> ownFirst = new ArrayList<>(List.of(own));
        ownFirst.addAll(input.cluster().copies());
        return ownFirst.stream().filter(r -> r.held().has(last, checkpoint.id().epoch())).findFirst();
    }

    private static void read(CopyHistory holder, NavigableMap<Long, List<Asked>> ends, List<Border> borders, Verdict verdict) {
        for (Scan segment : holder.scan().segments()) {
            try {
                Batches batches = Batches.open(segment, ends.firstKey() - 1, ends.lastKey());
                long sought = 0;
                while (batches.nextBatch()) {
                    ends.subMap(batches.baseOffset(), false, batches.endOffset(), true).values()
                        .forEach(all -> all.forEach(asked ->
                        borders.add(new Border(asked.copy(), asked.checkpoint(), batches.batch()))));
                    Long next = ends.higherKey(batches.endOffset());
                    if (next != null && next - batches.endOffset() > FAR && sought < next) {
                        sought = next;
                        batches.seek(segment.regions(), next - 1, ends.lastKey());
                    }
                }
            } catch (IOException unreadable) {
                verdict.undecided("where the batches of " + segment.file().name() + " begin, as it could not be read again");
            }
        }
    }
}
