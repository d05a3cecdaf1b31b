package kraftaudit.replay.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.Random;
import kraftaudit.reader.identity.DirectoryId;
import org.junit.jupiter.api.Test;

/** A partition packs its values and their origins, and gives back what plain arrays do. */
class PartitionEntityTest {
    private static final Origin FIRST = new Origin(0, 1, 1000, false);

    private final Random random = new Random(1);
    private final PartitionEntity partition = new PartitionEntity(
        new NamedEntity(Target.byId(Kind.TOPIC, new DirectoryId(1, 2)), Values.NONE, 1), 0, PartitionState.UNKNOWN, FIRST);

    @Test
    void eachSlotKeepsTheRecordThatSetItLast() {
        Origin[] expected = new Origin[PartitionState.SLOTS + 1];
        Arrays.fill(expected, FIRST);
        for (int offset = 1; offset < 5000; offset++) {
            Origin origin = new Origin(offset, random.nextInt(), random.nextLong(), random.nextInt(20) == 0);
            int slots = random.nextInt(1 << expected.length) & random.nextInt();
            partition.setBy(slots, origin);
            PartitionEntity frozen = (PartitionEntity) partition.frozen();
            for (int slot = 0; slot < expected.length; slot++) {
                expected[slot] = (slots & 1 << slot) == 0 ? expected[slot] : origin;
                assertEquals(expected[slot], partition.originOfSlot(slot));
                assertEquals(expected[slot], frozen.originOfSlot(slot));
            }
        }
    }

    @Test
    void listsOfAnyLengthAndIdsOfAnySizeComeBack() {
        for (int step = 0; step < 5000; step++) {
            Value[] slots = RareValues.filled(Value.NONE);
            Value.Ids isr = ids();
            slots[PartitionState.ISR] = isr;
            slots[PartitionState.REPLICAS] = random.nextBoolean() ? ids() : Value.UNKNOWN;
            slots[PartitionState.LEADER_EPOCH] = new Value.Number(random.nextInt());
            PartitionState state = PartitionState.of(slots, Values.NONE);
            partition.reset(state);
            assertEquals(Arrays.asList(slots), Arrays.asList(partition.partitionState().copyOfSlots()));
            assertEquals(state, partition.partitionState());
            assertEquals(isr.count(), state.isrCount());
            int broker = isr.count() > 0 && random.nextBoolean() ? isr.get(random.nextInt(isr.count())) : random.nextInt(4);
            assertEquals(isr.has(broker), state.isInSync(broker));
        }
    }

    private Value.Ids ids() {
        int unused = random.nextInt(Integer.SIZE);
        return new Value.Ids(random.ints(random.nextInt(10)).map(id -> id >>> unused).toArray());
    }
}
