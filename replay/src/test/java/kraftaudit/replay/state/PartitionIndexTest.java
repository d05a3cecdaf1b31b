package kraftaudit.replay.state;

import static org.junit.jupiter.api.Assertions.assertSame;

import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import kraftaudit.reader.identity.DirectoryId;
import org.junit.jupiter.api.Test;

/** {@link PartitionIndex} beside a {@link HashMap}. */
class PartitionIndexTest {
    @Test
    void itAnswersAsAMapDoes() {
        Random random = new Random(1);
        PartitionIndex index = new PartitionIndex();
        Map<PartitionKey, PartitionEntity> map = new HashMap<>();
        for (int step = 0; step < 100_000; step++) {
            DirectoryId id = new DirectoryId(random.nextInt(8), random.nextInt(8));
            NamedEntity topic = new NamedEntity(Target.byId(Kind.TOPIC, id), Values.NONE, 1);
            int number = random.nextInt(2 + step / 2000) - 1;
            PartitionEntity partition = new PartitionEntity(topic, number, PartitionState.UNKNOWN, null);
            assertSame(map.get(partition.key()), index.get(id.mostSignificant(), id.leastSignificant(), number), "step " + step);
            if (random.nextInt(3) == 0) {
                index.remove(partition);
                map.remove(partition.key());
            } else {
                index.put(partition);
                map.put(partition.key(), partition);
            }
        }
    }
}
