package kraftaudit.replay.state;

import static org.junit.jupiter.api.Assertions.assertSame;

import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** {@link PartitionIndex} beside a {@link HashMap}. */
class PartitionIndexTest {
    private record Named(long topicMost, long topicLeast, int partition) implements PartitionIndex.Key {
    }

    @Test
    void itAnswersAsAMapDoes() {
        Random random = new Random(1);
        PartitionIndex<Named> index = new PartitionIndex<>();
        Map<Named, Named> map = new HashMap<>();
        PartitionEdit edit = new PartitionEdit();
        for (int step = 0; step < 100_000; step++) {
            Named key = new Named(random.nextInt(8), random.nextInt(8), random.nextInt(2 + step / 2000) - 1);
            edit.begin(key.topicMost(), key.topicLeast(), key.partition(), false);
            assertSame(map.get(key), index.get(edit), "step " + step);
            if (random.nextInt(3) == 0) {
                index.remove(key);
                map.remove(key);
            } else {
                index.put(key);
                map.put(key, key);
            }
        }
    }
}
