package kraftaudit.replay.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Partitions are found whatever the order of their numbers. */
class PartitionTableTest {
    @Test
    void anEarlyHighNumberIsStillFoundWhenTheOthersReachIt() {
        PartitionTable<Integer> table = new PartitionTable<>();
        IntStream.concat(IntStream.of(5000), IntStream.range(0, 6000).filter(number -> number != 5000))
            .forEach(number -> table.put(number, number));
        assertEquals(5000, table.get(5000));
        table.remove(5000);
        assertEquals(5999, table.all().size());
    }
}
