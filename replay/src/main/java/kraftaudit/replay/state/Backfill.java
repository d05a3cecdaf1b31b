package kraftaudit.replay.state;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import kraftaudit.reader.identity.DirectoryId;

/**
 * Turns the state in a checkpoint into the state at an earlier offset, given every record in between. A value that no record
 * touches has held all the time. A touched value is unknown, unless its first record could only follow one value:
 *
 * <ul>
 * <li>a topic, a partition or an ACL did not exist before it was created, and existed before it was changed or removed;
 * <li>a broker was fenced before it was unfenced. It was online before a controlled shutdown, or a fencing that moved partitions;
 * <li>a partition had no leader if the unfencing of a broker made that broker its leader;
 * <li>each change raised the epochs of a partition by one.
 * </ul>
 */
final class Backfill implements Edit.Sink {
    private static final int CLEARED = 1 << PartitionState.ELR | 1 << PartitionState.LAST_KNOWN_ELR
        | 1 << PartitionState.PARTITION_EPOCH;

    private final ClusterState state;
    private final ClusterState beforeGap;
    private final Origin origin;
    /** Emptied by {@link #start}. */
    private Touches touches;
    /** For partitions whose records have fields without a slot, a patch that makes these unknown. */
    private final Map<PartitionKey, Patch> others = new HashMap<>();
    private final Set<Object> created = new HashSet<>();
    private final Map<Integer, Patch> brokers = new HashMap<>();
    private final Set<String> cleared = new HashSet<>();
    /** For partitions whose epoch the log cannot count, its value in the checkpoint. */
    private final Map<DirectoryId, Map<Integer, Value>> uncounted = new HashMap<>();
    private long lastPartitionChange = -1;
    /** The broker that was just unfenced, and the offset at which its next election would be. */
    private int unfenced;
    private long unfencedAt;
    private long nextElection = -1;
    private boolean sound = true;

    /**
     * @param state     of the checkpoint; it is changed
     * @param beforeGap an earlier state, for what an id stands for
     * @param origin    what the values get
     */
    Backfill(ClusterState state, ClusterState beforeGap, Origin origin) {
        this.state = state;
        this.beforeGap = beforeGap;
        this.origin = origin;
        this.touches = new Touches(state.count(Kind.PARTITION));
    }

    @Override
    public void unexamined(Unexamined record, Source source) {
        sound &= !record.hidesChange();
    }

    @Override
    public void expect(int[] hashes, int from, int to) {
        touches.expect(hashes, from, to);
    }

    @Override
    public void edit(PlainChanges changes, int index, Source source) {
        int row = touches.rowOf(changes.topicMost(index), changes.topicLeast(index), changes.partition(index));
        touches.mark(row, changes.touched(index));
        count(row, Packed.toLeader(changes.leader(index)), source);
        lastPartitionChange = source.offset();
    }

    @Override
    public void edit(PartitionEdit edit, Source source) {
        int row = touches.rowOf(edit.key());
        touches.mark(row, edit.creates() ? PartitionState.ALL_SLOTS : edit.touched());
        if (edit.creates() && touches.changes(row) == 0) {
            touches.mark(row, Touches.CREATED);
        }
        count(row, edit.given().leader(), source);
        if (edit.others() != null) {
            Patch unknown = others.computeIfAbsent(edit.key(), key -> new Patch(false));
            edit.others().names().forEach(name -> unknown.set(name, Value.UNKNOWN));
        }
        lastPartitionChange = edit.creates() ? -1 : source.offset();
    }

    /** @param leader {@link PartitionState#NOT_KNOWN} if the record sets none */
    private void count(int row, int leader, Source source) {
        if (source.offset() == nextElection && leader >= 0 && leader == unfenced && (source.baseOffset() <= unfencedAt
            || source.offset() - unfencedAt >= EditReader.SPLIT)) {
            nextElection++;
            touches.mark(row, touches.elections(row) == 0 ? Touches.OFFLINE : 0);
        }
        touches.countChange(row, leader != PartitionState.NOT_KNOWN);
    }

    @Override
    public void edit(Edit edit, Source source) {
        Target target = edit.target();
        if (edit.effect() == RecordTypes.Effect.CLEARS_ELR) {
            cleared.add(target.name());
        } else if (target.key() instanceof DirectoryId) {
            byId(edit);
        } else if (edit.effect() != RecordTypes.Effect.PATCHES) {
            state.add(target, Values.UNKNOWN);
        } else if (!(target.facts() instanceof ConfigResource of && of.isTopic() && state.topic(of.name()).isEmpty())) {
            NamedEntity entity = state.findOrAdd(target, Values.NONE);
            edit.patch().names().forEach(name -> entity.set(name, Value.UNKNOWN, origin));
        }
        if (target.kind() == Kind.BROKER) {
            broker((Integer) target.facts(), edit, source);
        }
    }

    private void byId(Edit edit) {
        Target target = edit.target();
        if (edit.effect() == RecordTypes.Effect.SETS) {
            created.add(target.key());
            state.forget(target);
            if (target.kind() == Kind.TOPIC) {
                state.forget(Target.of(Kind.CONFIG, ConfigResource.topic(target.name())));
            }
        } else if (!created.contains(target.key()) && state.find(target) == null) {
            NamedEntity old = beforeGap.find(target);
            NamedEntity entity = state.add(old == null ? target : old.target(), Values.UNKNOWN);
            for (int i = 0; old != null && i < old.size(); i++) {
                entity.set(old.attribute(i), old.value(i), old.origin(i));
            }
        }
    }

    private void broker(int id, Edit edit, Source source) {
        boolean patches = edit.effect() == RecordTypes.Effect.PATCHES;
        Value fenced = edit.patch().get(Brokers.FENCED);
        Patch before = new Patch(false);
        if (patches && fenced == Brokers.FALSE) {
            unfenced = id;
            unfencedAt = source.offset();
            nextElection = source.offset() + 1;
            before.set(Brokers.FENCED, Brokers.TRUE);
        } else if (patches && (edit.patch().get(Brokers.IN_CONTROLLED_SHUTDOWN) != null
            || fenced != null && lastPartitionChange == source.offset() - 1 && lastPartitionChange >= source.baseOffset())) {
            before.set(Brokers.FENCED, Brokers.FALSE).set(Brokers.IN_CONTROLLED_SHUTDOWN, Value.NONE);
        } else if (patches && fenced == null) {
            return;
        }
        brokers.putIfAbsent(id, before);
    }

    /** The state before the first record; empty if a record could not be decoded, since that may have touched anything. */
    Optional<ClusterState> start() {
        if (!sound) {
            return Optional.empty();
        }
        brokers.forEach((id, before) -> state.find(Target.of(Kind.BROKER, id)).apply(before, origin));
        for (NamedEntity topic : state.all(Kind.TOPIC)) {
            if (topic.isNamed() && topic.isIncomplete()) {
                state.add(Target.of(Kind.CONFIG, ConfigResource.topic(topic.name())), Values.UNKNOWN);
            }
            if (cleared.contains("") || cleared.contains(topic.name())) {
                topic.partitions().all().forEach(this::clear);
            }
        }
        int[] rows = touches.all();
        for (int from = 0; from < rows.length; from += PlainChanges.AT_ONCE) {
            undo(Arrays.copyOfRange(rows, from, Math.min(rows.length, from + PlainChanges.AT_ONCE)));
        }
        touches = new Touches(0);
        return Optional.of(state);
    }

    private void clear(PartitionEntity partition) {
        DirectoryId topic = partition.id().orElseThrow();
        touches.mark(touches.rowOf(partition.key()), CLEARED);
        uncounted.computeIfAbsent(topic, id -> new HashMap<>())
            .put(partition.partition(), partition.partitionState().get(PartitionState.PARTITION_EPOCH));
    }

    private void undo(int[] rows) {
        int[] hashes = new int[rows.length];
        for (int i = 0; i < rows.length; i++) {
            hashes[i] = touches.key(rows[i]).hash();
        }
        state.expect(hashes, 0, hashes.length);
        for (int row : rows) {
            undo(touches.key(row), row);
        }
    }

    private void undo(PartitionKey key, int row) {
        PartitionEntity partition = state.findPartition(key);
        if (partition == null) {
            if (created.contains(key.topic())) {
                return;
            }
            NamedEntity topic = state.findOrAdd(Target.byId(Kind.TOPIC, key.topic()), Values.UNKNOWN);
            partition = state.addPartition(topic, key.partition(), PartitionState.UNKNOWN, origin);
        }
        if (touches.has(row, Touches.CREATED)) {
            state.forgetPartition((NamedEntity) partition.topic(), key.partition());
            return;
        }
        PartitionState before = partition.partitionState()
            .with(touches.slots(row), PartitionState.UNKNOWN, -touches.elections(row), -touches.changes(row));
        if (touches.has(row, Touches.OFFLINE)) {
            before = before.with(PartitionState.LEADER, PartitionState.NOBODY);
        }
        Patch unknown = others.isEmpty() ? null : others.get(key);
        partition.reset(unknown == null ? before : before.withOthers(unknown.on(before.others()).after()));
    }

    /** Call it when the state has reached the checkpoint. The records have set all other unknown values by then. */
    void arrived() {
        uncounted.forEach((id, epochs) -> epochs.forEach((number, epoch) -> {
            PartitionEntity partition = state.findTopic(id) == null ? null : state.findTopic(id).partitions().get(number);
            if (partition != null && partition.partitionState().get(PartitionState.PARTITION_EPOCH) == Value.UNKNOWN) {
                partition.reset(partition.partitionState().with(PartitionState.PARTITION_EPOCH, epoch));
            }
        }));
    }
}
