package kraftaudit.replay.state;

import java.util.ArrayList;
import java.util.List;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.reader.record.DecodedRecord;

/**
 * The attributes of partitions, named as in Kafka's records. They make up nearly all of a large cluster's metadata, so their
 * records are read field by field, which is faster than by shape.
 */
public final class Partitions {
    /** Node id of the leader; {@code none} when there is none. */
    public static final String LEADER = "leader";
    /** Replicas that are in sync. */
    public static final String ISR = "isr";
    public static final String REPLICAS = "replicas";
    public static final String LEADER_EPOCH = "leaderEpoch";
    public static final String PARTITION_EPOCH = "partitionEpoch";
    /** {@code recovering} after an unclean election, until the leader has recovered. */
    public static final String LEADER_RECOVERY_STATE = "leaderRecoveryState";
    public static final String ADDING_REPLICAS = "addingReplicas";
    public static final String REMOVING_REPLICAS = "removingReplicas";
    public static final String ELIGIBLE_LEADER_REPLICAS = "eligibleLeaderReplicas";
    public static final String LAST_KNOWN_ELR = "lastKnownElr";
    public static final String DIRECTORIES = "directories";

    /** Keys of PartitionRecord and PartitionChangeRecord. */
    static final int CREATE = 3;
    static final int CHANGE = 5;

    private static final Value RECOVERING = new Value.Text("recovering");
    private static final int NO_CHANGE = -2;

    private Partitions() {
    }

    /** A PartitionRecord sets every attribute, a PartitionChangeRecord the fields that it has. */
    static PartitionEdit read(DecodedRecord in, boolean whole) {
        Value[] slots = RareValues.filled(Value.NONE);
        int touched = 0;
        Patch others = null;
        for (int field = in.first(DecodedRecord.ROOT); field < in.end(DecodedRecord.ROOT); field = in.end(field)) {
            Value value = in.isGiven(field) ? value(in, field, whole) : null;
            if (value == null) {
                continue;
            }
            int slot = PartitionState.slot(in.name(field));
            if (slot < PartitionState.SLOTS) {
                slots[slot] = value;
                touched |= 1 << slot;
            } else {
                others = (others == null ? new Patch(false) : others).set(in.name(field), value);
            }
        }
        DirectoryId topic = in.uuid(in.field(DecodedRecord.ROOT, "topicId"));
        PartitionKey key = new PartitionKey(topic.mostSignificant(), topic.leastSignificant(),
            (int) in.number(in.field(DecodedRecord.ROOT, "partitionId")));
        return new PartitionEdit(key, whole, touched, PartitionState.of(slots, Values.NONE), others);
    }

    /** Null if the field sets no attribute. */
    private static Value value(DecodedRecord in, int field, boolean whole) {
        return switch (in.name(field)) {
            case "partitionId", "topicId", "_unknownTaggedFields" -> null;
            // A change counts the epochs. A later release may give them, but it is unknown what that means.
            case "leaderEpoch", "partitionEpoch" -> whole ? Shapes.value(in, field) : null;
            case LEADER -> whole || in.number(field) != NO_CHANGE ? leader((int) in.number(field)) : null;
            case LEADER_RECOVERY_STATE -> in.number(field) >= 0 ? recovery((int) in.number(field)) : null;
            case ISR, REPLICAS -> Shapes.ids(in, field);
            case DIRECTORIES -> directories(in, field);
            default -> Shapes.value(in, field);
        };
    }

    /** What a ClearElrRecord does. It changes only partitions with eligible leaders. */
    static PartitionState clearElr(PartitionState before) {
        Value eligible = before.get(PartitionState.ELR);
        Value lastKnown = before.get(PartitionState.LAST_KNOWN_ELR);
        if (eligible == Value.NONE && lastKnown == Value.NONE) {
            return before;
        }
        PartitionState cleared = before.with(1 << PartitionState.ELR | 1 << PartitionState.LAST_KNOWN_ELR, PartitionState.ABSENT,
            0, 1);
        return eligible.isGiven() || lastKnown.isGiven() ? cleared : cleared.with(PartitionState.PARTITION_EPOCH, Value.UNKNOWN);
    }

    private static Value leader(int id) {
        return id < 0 ? new Value.Ids() : new Value.Ids(id);
    }

    static Value recovery(int state) {
        return state == 1 ? RECOVERING : Value.NONE;
    }

    private static Value directories(DecodedRecord in, int field) {
        List<DirectoryId> ids = new ArrayList<>();
        for (int element = in.first(field); element < in.end(field); element = in.end(element)) {
            ids.add(in.uuid(element));
        }
        return ids.stream().anyMatch(Partitions::isAssigned) ? new Value.Directories(ids) : Value.NONE;
    }

    /** Ids below 2 mean that no directory is known yet. A list of only such ids counts as no value. */
    static boolean isAssigned(DirectoryId id) {
        return id.mostSignificant() != 0 || id.leastSignificant() > 1;
    }
}
