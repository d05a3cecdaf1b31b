package kraftaudit.replay.state;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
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
    /** Both are emptied by {@link #start}. */
    private List<Touches> touched = new ArrayList<>();
    private PartitionIndex<Touches> partitions = new PartitionIndex<>();
    /** Depends on all that {@link #expect} reads, so that the compiler keeps those reads. */
    private int fetched;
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

    /** What the records did to one partition. */
    private static final class Touches implements PartitionIndex.Key {
        private final long topicMost;
        private final long topicLeast;
        private final int number;
        private int slots;
        private int changes;
        private int elections;
        private boolean created;
        private boolean offline;
        private Patch others;

        Touches(long topicMost, long topicLeast, int number) {
            this.topicMost = topicMost;
            this.topicLeast = topicLeast;
            this.number = number;
        }

        @Override
        public long topicMost() {
            return topicMost;
        }

        @Override
        public long topicLeast() {
            return topicLeast;
        }

        @Override
        public int partition() {
            return number;
        }
    }

    /**
     * @param state     of the checkpoint; it is changed
     * @param beforeGap an earlier state, for what an id stands for
     * @param origin    what the values get
     */
    Backfill(ClusterState state, ClusterState beforeGap, Origin origin) {
        this.state = state;
        this.beforeGap = beforeGap;
        this.origin = origin;
    }

    @Override
    public void unreadable(String type, boolean known, Source source) {
        sound &= !known;
    }

    @Override
    public void expect(PartitionEdit[] edits, int count) {
        int read = 0;
        for (int i = 0; i < count; i++) {
            read += partitions.get(edits[i]) == null ? 0 : 1;
        }
        fetched += read;
    }

    @Override
    public void edit(PartitionEdit edit, Source source) {
        Touches touches = touches(edit.topicMost(), edit.topicLeast(), edit.partition());
        touches.created |= touches.changes == 0 && edit.creates();
        if (source.offset() == nextElection && edit.elects(unfenced) && (source.baseOffset() <= unfencedAt
            || source.offset() - unfencedAt >= EditReader.SPLIT)) {
            nextElection++;
            touches.offline |= touches.elections == 0;
        }
        touches.slots |= edit.creates() ? -1 : edit.touched();
        touches.changes++;
        touches.elections += edit.sets(PartitionState.LEADER) ? 1 : 0;
        for (int i = 0; i < edit.otherNames().size(); i++) {
            touches.others = (touches.others == null ? new Patch(false) : touches.others).set(edit.otherNames().get(i),
                Value.UNKNOWN);
        }
        lastPartitionChange = edit.creates() ? -1 : source.offset();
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

    private Touches touches(long topicMost, long topicLeast, int number) {
        Touches touches = partitions.get(topicMost, topicLeast, number);
        if (touches == null) {
            touches = new Touches(topicMost, topicLeast, number);
            partitions.put(touches);
            touched.add(touches);
        }
        return touches;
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
        for (NamedEntity topic : state.topics()) {
            if (topic.isNamed() && topic.isIncomplete()) {
                state.add(Target.of(Kind.CONFIG, ConfigResource.topic(topic.name())), Values.UNKNOWN);
            }
            if (cleared.contains("") || cleared.contains(topic.name())) {
                topic.partitions().all().forEach(this::clear);
            }
        }
        for (Touches touches : touched) {
            DirectoryId id = new DirectoryId(touches.topicMost, touches.topicLeast);
            if (!created.contains(id)) {
                NamedEntity topic = state.findTopic(id);
                undo(topic != null ? topic : state.add(Target.byId(Kind.TOPIC, id), Values.UNKNOWN), touches.number, touches);
            }
        }
        touched = List.of();
        partitions = new PartitionIndex<>();
        return Optional.of(state);
    }

    private void clear(PartitionEntity partition) {
        DirectoryId topic = partition.id().orElseThrow();
        touches(partition.topicMost(), partition.topicLeast(), partition.partition()).slots |= CLEARED;
        uncounted.computeIfAbsent(topic, id -> new HashMap<>())
            .put(partition.partition(), partition.partitionState().get(PartitionState.PARTITION_EPOCH));
    }

    private void undo(NamedEntity topic, int number, Touches touches) {
        if (touches.created) {
            state.forgetPartition(topic, number);
            return;
        }
        PartitionEntity partition = topic.partitions().get(number);
        if (partition == null) {
            partition = new PartitionEntity(topic, number, PartitionState.UNKNOWN, origin);
            topic.partitions().put(number, partition);
        }
        Value[] slots = partition.partitionState().copyOfSlots();
        slots[PartitionState.PARTITION_EPOCH] = PartitionEdit.plus(slots[PartitionState.PARTITION_EPOCH], -touches.changes);
        slots[PartitionState.LEADER_EPOCH] = PartitionEdit.plus(slots[PartitionState.LEADER_EPOCH], -touches.elections);
        for (int slot = 0; slot < slots.length; slot++) {
            slots[slot] = (touches.slots & 1 << slot) != 0 ? Value.UNKNOWN : slots[slot];
        }
        if (touches.offline) {
            slots[PartitionState.LEADER] = PartitionState.NOBODY;
        }
        Values others = partition.partitionState().others();
        partition.reset(new PartitionState(slots, touches.others == null ? others : touches.others.on(others).after()));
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
