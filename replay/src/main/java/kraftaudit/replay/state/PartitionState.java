package kraftaudit.replay.state;

import java.util.Arrays;
import java.util.List;
import kraftaudit.reader.identity.DirectoryId;

/** A partition at one moment. Immutable. Where records are missing, any of its values can be {@link Value#UNKNOWN}. */
public final class PartitionState {
    /** The leader of a partition that is offline. */
    public static final int NO_LEADER = -1;
    /** The leader, or the size of a list, if the capture does not show it. */
    public static final int NOT_KNOWN = -2;

    static final int ADDING = 0;
    static final int DIRECTORIES = 1;
    static final int ELR = 2;
    static final int ISR = 3;
    static final int LAST_KNOWN_ELR = 4;
    static final int LEADER = 5;
    static final int LEADER_EPOCH = 6;
    static final int RECOVERY = 7;
    static final int PARTITION_EPOCH = 8;
    static final int REMOVING = 9;
    static final int REPLICAS = 10;
    static final int SLOTS = 11;
    /** The attribute of each slot, ascending. */
    static final String[] NAMES = {Partitions.ADDING_REPLICAS, Partitions.DIRECTORIES, Partitions.ELIGIBLE_LEADER_REPLICAS,
        Partitions.ISR, Partitions.LAST_KNOWN_ELR, Partitions.LEADER, Partitions.LEADER_EPOCH, Partitions.LEADER_RECOVERY_STATE,
        Partitions.PARTITION_EPOCH, Partitions.REMOVING_REPLICAS, Partitions.REPLICAS};

    static final PartitionState ABSENT = all(Value.NONE);
    static final PartitionState UNKNOWN = all(Value.UNKNOWN);
    static final Value.Ids NOBODY = new Value.Ids();

    private final Value[] slots;
    /** Fields that later releases of Kafka add. */
    private final Values others;
    /** The same values by name, built when a report asks for them. */
    private Values named;

    /** Asked for every record. In a large cluster, each step from one object to the next misses the processor's cache. */
    private final int leader;
    private final int isrCount;
    private final int replicaCount;

    PartitionState(Value[] slots, Values others) {
        this(slots, others, null);
    }

    /** @param before shares most values; or null */
    PartitionState(Value[] slots, Values others, PartitionState before) {
        this.slots = slots;
        this.others = others;
        this.leader = shares(before, LEADER) ? before.leader : leaderOf(slots[LEADER]);
        this.isrCount = shares(before, ISR) ? before.isrCount : countOf(slots[ISR]);
        this.replicaCount = shares(before, REPLICAS) ? before.replicaCount : countOf(slots[REPLICAS]);
    }

    private boolean shares(PartitionState other, int slot) {
        return other != null && other.slots[slot] == slots[slot];
    }

    private static int leaderOf(Value value) {
        return value instanceof Value.Ids id ? id.count() == 0 ? NO_LEADER : id.get(0) : NOT_KNOWN;
    }

    private static int countOf(Value value) {
        return value instanceof Value.Ids ids ? ids.count() : NOT_KNOWN;
    }

    /** Whether a slot has this value. */
    boolean has(int slot, Value value) {
        return value == slots[slot] || (slot != ISR || countOf(value) == isrCount) && value.equals(slots[slot]);
    }

    private static PartitionState all(Value value) {
        Value[] slots = new Value[SLOTS];
        Arrays.fill(slots, value);
        return new PartitionState(slots, Values.NONE);
    }

    /** False before the partition is created and after it is deleted. */
    public boolean exists() {
        return this != ABSENT;
    }

    /** The node id of the leader, {@link #NO_LEADER} or {@link #NOT_KNOWN}. */
    public int leader() {
        return leader;
    }

    /** The leader epoch, or {@link #NOT_KNOWN}. */
    public int leaderEpoch() {
        return slots[LEADER_EPOCH] instanceof Value.Number epoch ? (int) epoch.number() : NOT_KNOWN;
    }

    /** How many replicas are in sync, or {@link #NOT_KNOWN}. */
    public int isrCount() {
        return isrCount;
    }

    /** How many replicas are assigned, or {@link #NOT_KNOWN}. */
    public int replicaCount() {
        return replicaCount;
    }

    /** The replicas that are known to be in sync. */
    public Value.Ids isr() {
        return ids(ISR);
    }

    /** The replicas that are known to be assigned. */
    public Value.Ids replicas() {
        return ids(REPLICAS);
    }

    /** The replicas that a reassignment is known to add. */
    public Value.Ids adding() {
        return ids(ADDING);
    }

    /** The replicas that a reassignment is known to remove. */
    public Value.Ids removing() {
        return ids(REMOVING);
    }

    /** The known eligible leader replicas. */
    public Value.Ids eligible() {
        return ids(ELR);
    }

    /** The last known eligible leader replicas. Kafka keeps the last leader of an offline partition there. */
    public Value.Ids lastKnownEligible() {
        return ids(LAST_KNOWN_ELR);
    }

    /** The log directory of each replica; empty if none is known. */
    public List<DirectoryId> directories() {
        return slots[DIRECTORIES] instanceof Value.Directories known ? known.ids() : List.of();
    }

    /** Whether a reassignment is known to be under way. */
    public boolean isMoving() {
        return slots[ADDING] instanceof Value.Ids || slots[REMOVING] instanceof Value.Ids;
    }

    /** Whether the leader is known to recover from an unclean election. */
    public boolean isRecovering() {
        return slots[RECOVERY] instanceof Value.Text;
    }

    private Value.Ids ids(int slot) {
        return slots[slot] instanceof Value.Ids ids ? ids : NOBODY;
    }

    Value get(int slot) {
        return slots[slot];
    }

    Value get(String attribute) {
        int slot = slot(attribute);
        return slot < SLOTS ? slots[slot] : others.get(attribute);
    }

    /** The slot of an attribute; {@link #SLOTS} for all that have none. */
    static int slot(String attribute) {
        int slot = Values.indexOf(attribute, NAMES, SLOTS);
        return slot < 0 ? SLOTS : slot;
    }

    Values others() {
        return others;
    }

    Value[] copyOfSlots() {
        Value[] copy = new Value[SLOTS];
        System.arraycopy(slots, 0, copy, 0, SLOTS);
        return copy;
    }

    PartitionState with(int slot, Value value) {
        Value[] changed = copyOfSlots();
        changed[slot] = value;
        return new PartitionState(changed, others);
    }

    Values values() {
        Values built = named;
        if (built == null) {
            String[] names = new String[SLOTS];
            Value[] values = new Value[SLOTS];
            int size = 0;
            for (int slot = 0; slot < SLOTS; slot++) {
                if (slots[slot] != Value.NONE) {
                    names[size] = NAMES[slot];
                    values[size++] = slots[slot];
                }
            }
            built = new Values(Arrays.copyOf(names, size), Arrays.copyOf(values, size), Value.NONE);
            for (int i = 0; i < others.names.length; i++) {
                built = new Patch(false).set(others.names[i], others.values[i]).on(built).after();
            }
            named = built;
        }
        return built;
    }

    @Override
    public boolean equals(Object other) {
        return this == other || other instanceof PartitionState that && Arrays.equals(slots, that.slots)
            && (others == that.others || others.equals(that.others));
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(slots);
    }
}
