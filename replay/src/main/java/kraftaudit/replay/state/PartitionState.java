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

    static final int ALL_SLOTS = (1 << SLOTS) - 1;

    static final PartitionState ABSENT = of(RareValues.filled(Value.NONE), Values.NONE);
    static final PartitionState UNKNOWN = of(RareValues.filled(Value.UNKNOWN), Values.NONE);
    static final Value.Ids NOBODY = new Value.Ids();

    /** What most records change, {@link Packed}. */
    final long isr;
    final long leader;
    final long leaderEpoch;
    final long partitionEpoch;
    final long replicas;
    /** Never changed; null if the value is missing. */
    final DirectoryId[] directories;
    /** Every value that the other fields do not hold. */
    final RareValues rare;

    PartitionState(long isr, long leader, long leaderEpoch, long partitionEpoch, long replicas, DirectoryId[] directories,
        RareValues rare) {
        this.isr = isr;
        this.leader = leader;
        this.leaderEpoch = leaderEpoch;
        this.partitionEpoch = partitionEpoch;
        this.replicas = replicas;
        this.directories = directories;
        this.rare = rare;
    }

    /** @param others fields that later releases of Kafka add */
    static PartitionState of(Value[] slots, Values others) {
        Value[] rest = slots.clone();
        DirectoryId[] directories = null;
        if (slots[DIRECTORIES] instanceof Value.Directories known) {
            directories = known.ids().toArray(new DirectoryId[0]);
            rest[DIRECTORIES] = Value.NONE;
        }
        return new PartitionState(takeOut(ISR, rest), takeOut(LEADER, rest), takeOut(LEADER_EPOCH, rest),
            takeOut(PARTITION_EPOCH, rest), takeOut(REPLICAS, rest), directories, RareValues.of(rest, others));
    }

    /** Packs the value of a slot, and removes it from the array unless it is too large. */
    private static long takeOut(int slot, Value[] slots) {
        long packed = slot == LEADER_EPOCH || slot == PARTITION_EPOCH ? Packed.ofEpoch(slots[slot]) : Packed.ofIds(slots[slot]);
        slots[slot] = packed == Packed.TOO_LARGE ? slots[slot] : Value.NONE;
        return packed;
    }

    /**
     * With some values of another state, and then with higher epochs.
     *
     * @param taken a bit for each slot that gets the other's value
     */
    PartitionState with(int taken, PartitionState other, int elections, int changes) {
        return new PartitionState(
            (taken & 1 << ISR) == 0 ? isr : other.isr,
            (taken & 1 << LEADER) == 0 ? leader : other.leader,
            Packed.plus((taken & 1 << LEADER_EPOCH) == 0 ? leaderEpoch : other.leaderEpoch, elections),
            Packed.plus((taken & 1 << PARTITION_EPOCH) == 0 ? partitionEpoch : other.partitionEpoch, changes),
            (taken & 1 << REPLICAS) == 0 ? replicas : other.replicas,
            (taken & 1 << DIRECTORIES) == 0 ? directories : other.directories,
            rare.with(taken, other.rare));
    }

    PartitionState with(int slot, Value value) {
        Value[] changed = copyOfSlots();
        changed[slot] = value;
        return of(changed, others());
    }

    PartitionState withOthers(Values others) {
        return new PartitionState(isr, leader, leaderEpoch, partitionEpoch, replicas, directories, rare.withOthers(others));
    }

    /** A bit for each slot that differs in the other state, and bit {@link #SLOTS} for the fields without a slot. */
    int slotsUnlike(PartitionState other) {
        return (isr == other.isr ? 0 : 1 << ISR)
            | (leader == other.leader ? 0 : 1 << LEADER)
            | (leaderEpoch == other.leaderEpoch ? 0 : 1 << LEADER_EPOCH)
            | (partitionEpoch == other.partitionEpoch ? 0 : 1 << PARTITION_EPOCH)
            | (replicas == other.replicas ? 0 : 1 << REPLICAS)
            | (directories == other.directories || Arrays.equals(directories, other.directories) ? 0 : 1 << DIRECTORIES)
            | (rare == other.rare ? 0 : rare.slotsUnlike(other.rare));
    }

    /** False before the partition is created and after it is deleted. */
    public boolean exists() {
        return this != ABSENT;
    }

    /** The node id of the leader, {@link #NO_LEADER} or {@link #NOT_KNOWN}. */
    public int leader() {
        return Packed.toLeader(leader);
    }

    /** The leader epoch, or {@link #NOT_KNOWN}. */
    public int leaderEpoch() {
        return Packed.isEpoch(leaderEpoch) ? (int) leaderEpoch : NOT_KNOWN;
    }

    /** How many replicas are in sync, or {@link #NOT_KNOWN}. */
    public int isrCount() {
        return Packed.isList(isr) ? Packed.count(isr) : rareCount(ISR);
    }

    /** How many replicas are assigned, or {@link #NOT_KNOWN}. */
    public int replicaCount() {
        return Packed.isList(replicas) ? Packed.count(replicas) : rareCount(REPLICAS);
    }

    private int rareCount(int slot) {
        return rare.get(slot) instanceof Value.Ids ids ? ids.count() : NOT_KNOWN;
    }

    /** The replicas that are known to be in sync. */
    public Value.Ids isr() {
        return ids(get(ISR));
    }

    public boolean isInSync(int broker) {
        return Packed.isList(isr) ? Packed.has(isr, broker) : ids(rare.get(ISR)).has(broker);
    }

    /** The replicas that are known to be assigned. */
    public Value.Ids replicas() {
        return ids(get(REPLICAS));
    }

    boolean isReplica(int broker) {
        return Packed.isList(replicas) ? Packed.has(replicas, broker) : ids(rare.get(REPLICAS)).has(broker);
    }

    /** The replicas that a reassignment is known to add. */
    public Value.Ids adding() {
        return ids(rare.get(ADDING));
    }

    /** The replicas that a reassignment is known to remove. */
    public Value.Ids removing() {
        return ids(rare.get(REMOVING));
    }

    /** The known eligible leader replicas. */
    public Value.Ids eligible() {
        return ids(rare.get(ELR));
    }

    /** The last known eligible leader replicas. Kafka keeps the last leader of an offline partition there. */
    public Value.Ids lastKnownEligible() {
        return ids(rare.get(LAST_KNOWN_ELR));
    }

    /** The log directory of each replica; empty if none is known. */
    public List<DirectoryId> directories() {
        return directories == null ? List.of() : List.of(directories);
    }

    /** Whether a reassignment is known to be under way. */
    public boolean isMoving() {
        return rare.get(ADDING) instanceof Value.Ids || rare.get(REMOVING) instanceof Value.Ids;
    }

    /** Whether the leader is known to recover from an unclean election. */
    public boolean isRecovering() {
        return rare.get(RECOVERY) instanceof Value.Text;
    }

    private static Value.Ids ids(Value value) {
        return value instanceof Value.Ids ids ? ids : NOBODY;
    }

    Value get(int slot) {
        return switch (slot) {
            case ISR -> Packed.toIds(isr, rare.get(slot));
            case LEADER -> Packed.toIds(leader, rare.get(slot));
            case REPLICAS -> Packed.toIds(replicas, rare.get(slot));
            case LEADER_EPOCH -> Packed.toEpoch(leaderEpoch, rare.get(slot));
            case PARTITION_EPOCH -> Packed.toEpoch(partitionEpoch, rare.get(slot));
            case DIRECTORIES -> directories == null ? rare.get(slot) : new Value.Directories(directories());
            default -> rare.get(slot);
        };
    }

    Value get(String attribute) {
        int slot = slot(attribute);
        return slot < SLOTS ? get(slot) : others().get(attribute);
    }

    /** The slot of an attribute; {@link #SLOTS} for all that have none. */
    static int slot(String attribute) {
        int slot = Values.indexOf(attribute, NAMES, SLOTS);
        return slot < 0 ? SLOTS : slot;
    }

    /** Fields that later releases of Kafka add. */
    Values others() {
        return rare.others();
    }

    Value[] copyOfSlots() {
        Value[] slots = new Value[SLOTS];
        for (int slot = 0; slot < SLOTS; slot++) {
            slots[slot] = get(slot);
        }
        return slots;
    }

    /** The same values by name. */
    Values values() {
        String[] names = new String[SLOTS];
        Value[] values = new Value[SLOTS];
        int size = 0;
        for (int slot = 0; slot < SLOTS; slot++) {
            Value value = get(slot);
            if (value != Value.NONE) {
                names[size] = NAMES[slot];
                values[size++] = value;
            }
        }
        Values built = new Values(Arrays.copyOf(names, size), Arrays.copyOf(values, size), Value.NONE);
        Values others = others();
        for (int i = 0; i < others.names.length; i++) {
            built = new Patch(false).set(others.names[i], others.values[i]).on(built).after();
        }
        return built;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof PartitionState that && slotsUnlike(that) == 0;
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(copyOfSlots());
    }
}
