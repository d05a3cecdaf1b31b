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

    /** A field for each slot. In a large cluster, each step from one object to the next misses the processor's cache. */
    private final Value adding;
    private final Value directories;
    private final Value eligible;
    private final Value isr;
    private final Value lastKnownEligible;
    private final Value leaderValue;
    private final Value leaderEpoch;
    private final Value recovery;
    private final Value partitionEpoch;
    private final Value removing;
    private final Value replicas;
    /** Fields that later releases of Kafka add. */
    private final Values others;
    /** The same values by name, built when a report asks for them. */
    private Values named;

    /** Asked for every record. */
    private final int leader;
    private final int isrCount;
    private final int replicaCount;

    PartitionState(Value[] slots, Values others) {
        this.adding = slots[ADDING];
        this.directories = slots[DIRECTORIES];
        this.eligible = slots[ELR];
        this.isr = slots[ISR];
        this.lastKnownEligible = slots[LAST_KNOWN_ELR];
        this.leaderValue = slots[LEADER];
        this.leaderEpoch = slots[LEADER_EPOCH];
        this.recovery = slots[RECOVERY];
        this.partitionEpoch = slots[PARTITION_EPOCH];
        this.removing = slots[REMOVING];
        this.replicas = slots[REPLICAS];
        this.others = others;
        this.leader = leaderOf(leaderValue);
        this.isrCount = countOf(isr);
        this.replicaCount = countOf(replicas);
    }

    /** The partition after a record. A change raises the epochs, which it does not hold. Equal values stay the same objects. */
    PartitionState(PartitionState before, PartitionEdit edit) {
        PartitionState base = edit.creates() ? ABSENT : before;
        int touched = edit.touched();
        adding = (touched & 1 << ADDING) == 0 ? base.adding : before.kept(ADDING, edit);
        directories = (touched & 1 << DIRECTORIES) == 0 ? base.directories : before.kept(DIRECTORIES, edit);
        eligible = (touched & 1 << ELR) == 0 ? base.eligible : before.kept(ELR, edit);
        isr = (touched & 1 << ISR) == 0 ? base.isr : before.kept(ISR, edit);
        lastKnownEligible = (touched & 1 << LAST_KNOWN_ELR) == 0 ? base.lastKnownEligible : before.kept(LAST_KNOWN_ELR, edit);
        leaderValue = (touched & 1 << LEADER) == 0 ? base.leaderValue : before.kept(LEADER, edit);
        recovery = (touched & 1 << RECOVERY) == 0 ? base.recovery : before.kept(RECOVERY, edit);
        removing = (touched & 1 << REMOVING) == 0 ? base.removing : before.kept(REMOVING, edit);
        replicas = (touched & 1 << REPLICAS) == 0 ? base.replicas : before.kept(REPLICAS, edit);
        int raise = edit.creates() ? 0 : 1;
        leaderEpoch = PartitionEdit.plus((touched & 1 << LEADER_EPOCH) == 0 ? base.leaderEpoch : before.kept(LEADER_EPOCH, edit),
            (touched & 1 << LEADER) == 0 ? 0 : raise);
        partitionEpoch = PartitionEdit.plus((touched & 1 << PARTITION_EPOCH) == 0 ? base.partitionEpoch
            : before.kept(PARTITION_EPOCH, edit), raise);
        others = edit.others(base.others);
        leader = leaderValue == before.leaderValue ? before.leader : leaderOf(leaderValue);
        isrCount = isr == before.isr ? before.isrCount : countOf(isr);
        replicaCount = replicas == before.replicas ? before.replicaCount : countOf(replicas);
    }

    /** The value that a record gives a slot; this state's own object if it is equal. */
    private Value kept(int slot, PartitionEdit edit) {
        Value value = edit.get(slot);
        return has(slot, value) ? get(slot) : value;
    }

    /** A bit for each slot that has another object in the other state, and bit {@link #SLOTS} for the fields without a slot. */
    int slotsUnlike(PartitionState other) {
        return (adding == other.adding ? 0 : 1 << ADDING)
            | (directories == other.directories ? 0 : 1 << DIRECTORIES)
            | (eligible == other.eligible ? 0 : 1 << ELR)
            | (isr == other.isr ? 0 : 1 << ISR)
            | (lastKnownEligible == other.lastKnownEligible ? 0 : 1 << LAST_KNOWN_ELR)
            | (leaderValue == other.leaderValue ? 0 : 1 << LEADER)
            | (leaderEpoch == other.leaderEpoch ? 0 : 1 << LEADER_EPOCH)
            | (recovery == other.recovery ? 0 : 1 << RECOVERY)
            | (partitionEpoch == other.partitionEpoch ? 0 : 1 << PARTITION_EPOCH)
            | (removing == other.removing ? 0 : 1 << REMOVING)
            | (replicas == other.replicas ? 0 : 1 << REPLICAS)
            | (others == other.others ? 0 : 1 << SLOTS);
    }

    private static int leaderOf(Value value) {
        return value instanceof Value.Ids id ? id.count() == 0 ? NO_LEADER : id.get(0) : NOT_KNOWN;
    }

    private static int countOf(Value value) {
        return value instanceof Value.Ids ids ? ids.count() : NOT_KNOWN;
    }

    /** Whether a slot has this value. */
    boolean has(int slot, Value value) {
        Value own = get(slot);
        return value == own || (slot != ISR || countOf(value) == isrCount) && value.equals(own);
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
        return leaderEpoch instanceof Value.Number epoch ? (int) epoch.number() : NOT_KNOWN;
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
        return ids(isr);
    }

    /** The replicas that are known to be assigned. */
    public Value.Ids replicas() {
        return ids(replicas);
    }

    /** The replicas that a reassignment is known to add. */
    public Value.Ids adding() {
        return ids(adding);
    }

    /** The replicas that a reassignment is known to remove. */
    public Value.Ids removing() {
        return ids(removing);
    }

    /** The known eligible leader replicas. */
    public Value.Ids eligible() {
        return ids(eligible);
    }

    /** The last known eligible leader replicas. Kafka keeps the last leader of an offline partition there. */
    public Value.Ids lastKnownEligible() {
        return ids(lastKnownEligible);
    }

    /** The log directory of each replica; empty if none is known. */
    public List<DirectoryId> directories() {
        return directories instanceof Value.Directories known ? known.ids() : List.of();
    }

    /** Whether a reassignment is known to be under way. */
    public boolean isMoving() {
        return adding instanceof Value.Ids || removing instanceof Value.Ids;
    }

    /** Whether the leader is known to recover from an unclean election. */
    public boolean isRecovering() {
        return recovery instanceof Value.Text;
    }

    private static Value.Ids ids(Value value) {
        return value instanceof Value.Ids ids ? ids : NOBODY;
    }

    Value get(int slot) {
        return switch (slot) {
            case ADDING -> adding;
            case DIRECTORIES -> directories;
            case ELR -> eligible;
            case ISR -> isr;
            case LAST_KNOWN_ELR -> lastKnownEligible;
            case LEADER -> leaderValue;
            case LEADER_EPOCH -> leaderEpoch;
            case RECOVERY -> recovery;
            case PARTITION_EPOCH -> partitionEpoch;
            case REMOVING -> removing;
            case REPLICAS -> replicas;
            default -> throw new IndexOutOfBoundsException(slot);
        };
    }

    Value get(String attribute) {
        int slot = slot(attribute);
        return slot < SLOTS ? get(slot) : others.get(attribute);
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
        return new Value[] {adding, directories, eligible, isr, lastKnownEligible, leaderValue, leaderEpoch, recovery,
            partitionEpoch, removing, replicas};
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
                if (get(slot) != Value.NONE) {
                    names[size] = NAMES[slot];
                    values[size++] = get(slot);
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
        return this == other || other instanceof PartitionState that && Arrays.equals(copyOfSlots(), that.copyOfSlots())
            && (others == that.others || others.equals(that.others));
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(copyOfSlots());
    }
}
