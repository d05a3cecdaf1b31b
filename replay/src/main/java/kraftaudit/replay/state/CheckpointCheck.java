package kraftaudit.replay.state;

import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import kraftaudit.reader.batch.Scan;
import kraftaudit.reader.event.Event;
import kraftaudit.replay.copy.CheckpointFacts;

/** Compares checkpoints with the state of a fold that passes them. It has to see the fold's changes. */
public final class CheckpointCheck implements Change.Listener {
    private static final int KEPT = 1000;
    /**
     * Attributes that checkpoints do not hold as state: they come from control records or the profile's record, or later releases
     * leave them out.
     */
    private static final Set<String> NOT_STATE = Set.of("clusterId", "voters", RecordTypes.QUORUM_LEADER, "zkMigrationState");
    /** Settings of topics that Kafka 4.0 removed: later releases leave them out of their checkpoints. */
    private static final Set<String> REMOVED_SETTINGS = Set.of("message.format.version", "message.timestamp.difference.max.ms");

    private final StateFold fold;
    /** The attributes that the log has removed since the state was last taken from a checkpoint. */
    private final Map<Entity, Set<String>> removed = new HashMap<>();
    /** By copy, its first checkpoint that was compared since then. */
    private final Map<String, First> firsts = new HashMap<>();
    private long restoredAt = -1;
    private CheckpointFacts last;
    private List<Change> lastDifferences = List.of();

    /** @param differing the attributes in which it differed from the state */
    private record First(CheckpointFacts checkpoint, Map<Entity, Set<String>> differing) {
        boolean agreed(Entity entity, String attribute) {
            return !differing.getOrDefault(entity, Set.of()).contains(attribute);
        }
    }

    /**
     * One checkpoint against the state.
     *
     * @param withLog  the differences that this checkpoint is to blame for
     * @param withBase the differences in values that come from the checkpoint of another copy: either can be wrong
     * @param base     the checkpoint that values without a record come from
     * @param earlier  present if no record decides any difference of {@code withLog}: the earlier checkpoint of the same copy
     *                 that it differs from
     */
    public record Result(CheckpointComparison withLog, CheckpointComparison withBase, Optional<CheckpointFacts> base,
        Optional<CheckpointFacts> earlier) {
    }

    public CheckpointCheck(StateFold fold) {
        this.fold = fold;
    }

    @Override
    public void changed(Change change) {
        for (int i = 0; restoredAt >= 0 && i < change.differences().size(); i++) {
            Difference difference = change.differences().get(i);
            if (difference.after() == Value.NONE) {
                removed.computeIfAbsent(change.entity(), entity -> new HashSet<>()).add(difference.attribute());
            }
        }
    }

    @Override
    public void partitionChanged(PartitionChange change) {
        // Partitions remember the record that removed a value.
    }

    @Override
    public void restored(Origin checkpoint) {
        restoredAt = checkpoint.offset();
        removed.clear();
        firsts.clear();
    }

    /** Empty if the fold is not at the checkpoint's end, if no record leads up to it, or if the result is unknown. */
    public Optional<Result> compare(CheckpointFacts checkpoint) throws IOException {
        CheckpointFacts base = fold.base().orElse(null);
        boolean justLoaded = restoredAt == checkpoint.id().endOffset() - 1;
        if (!fold.isComplete() || fold.position() != checkpoint.id().endOffset()
            || justLoaded || !fold.leadsTo(checkpoint)) {
            return Optional.empty();
        }
        if (last == null || !isCopy(last, checkpoint)) {
            lastDifferences = fold.agrees(checkpoint, NOT_STATE) ? List.of()
                : StateDifferences.between(fold.state(), fold.read(checkpoint), StateFold.origin(checkpoint));
            last = checkpoint;
        }
        // Records that were not examined can explain any difference.
        if (!lastDifferences.isEmpty() && (!fold.state().unexamined().isEmpty()
            || checkpoint.scan().orElseThrow().events().stream().anyMatch(Event.UnknownRecord.class::isInstance))) {
            return Optional.empty();
        }
        // A copy that had a value in one checkpoint must have it in the next, unless a record has changed it.
        First first = base != null && base.copy().equals(checkpoint.copy()) ? new First(base, Map.of())
            : firsts.get(checkpoint.copy());
        BiPredicate<Entity, String> logged = (entity, attribute) -> base == null || isLogged(entity, attribute);
        BiPredicate<Entity, String> blamed = logged.or((entity, attribute) -> first != null && first.agreed(entity, attribute));
        CheckpointComparison withLog = part(checkpoint, blamed);
        firsts.computeIfAbsent(checkpoint.copy(), copy -> new First(checkpoint, differing()));
        return Optional.of(new Result(withLog, part(checkpoint, blamed.negate()), fold.base(),
            withLog.isEqual() || !part(checkpoint, logged).isEqual() ? Optional.empty() : Optional.of(first.checkpoint())));
    }

    private Map<Entity, Set<String>> differing() {
        Map<Entity, Set<String>> differing = new HashMap<>();
        lastDifferences.forEach(change -> change.differences().forEach(difference ->
            differing.computeIfAbsent(change.entity(), entity -> new HashSet<>()).add(difference.attribute())));
        return differing;
    }

    /** Nodes that are new or far behind download checkpoints. */
    private static boolean isCopy(CheckpointFacts one, CheckpointFacts other) {
        Scan first = one.scan().orElseThrow();
        Scan second = other.scan().orElseThrow();
        return one.id().compareTo(other.id()) == 0 && first.length() == second.length()
            && first.fingerprints().equals(second.fingerprints());
    }

    private CheckpointComparison part(CheckpointFacts checkpoint, BiPredicate<Entity, String> wanted) {
        List<Change> differences = new ArrayList<>();
        Map<Kind, Integer> counts = new EnumMap<>(Kind.class);
        int count = 0;
        for (Change change : lastDifferences) {
            List<Difference> left = change.differences().stream().filter(CheckpointCheck::counts)
                .filter(difference -> wanted.test(change.entity(), difference.attribute())).toList();
            if (change.entity().kind() != Kind.FEATURE && !left.isEmpty()) {
                count++;
                if (counts.merge(change.entity().kind(), 1, Integer::sum) <= KEPT) {
                    differences.add(new Change(change.entity(), change.action(), left, change.at(), change.baseOffset()));
                }
            }
        }
        return new CheckpointComparison(checkpoint, differences, count);
    }

    /** Whether the log decides this value without the help of a checkpoint. */
    private boolean isLogged(Entity other, String attribute) {
        Entity entity = fold.state().same(other);
        if (entity instanceof PartitionEntity partition) {
            int slot = PartitionState.slot(attribute);
            boolean counted = slot == PartitionState.LEADER_EPOCH || slot == PartitionState.PARTITION_EPOCH;
            return counted ? isNew(partition.topic()) : partition.originOfSlot(slot).offset() > restoredAt;
        }
        if (entity == null && !other.kind().hasLooseAttributes()) {
            return removed.containsKey(other.topic());
        }
        return removed.getOrDefault(other, Set.of()).contains(attribute)
            || entity != null && entity.origin(attribute).filter(at -> at.offset() > restoredAt).isPresent()
            || other.resource().filter(ConfigResource::isTopic).flatMap(of -> fold.state().topic(of.name())).filter(this::isNew)
            .isPresent();
    }

    private boolean isNew(Entity topic) {
        return topic.size() > 0 && topic.origin(0).offset() > restoredAt;
    }

    private static boolean counts(Difference difference) {
        return !NOT_STATE.contains(difference.attribute())
            && (difference.after().isGiven() || !REMOVED_SETTINGS.contains(difference.attribute()));
    }
}
