package kraftaudit.replay.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import kraftaudit.reader.identity.DirectoryId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IdTableTest {
    @ParameterizedTest
    @ValueSource(ints = {3, 4, 12, 60})
    void behavesLikeAMap(int halves) {
        Random random = new Random(halves);
        IdTable<Integer> table = new IdTable<>();
        Map<DirectoryId, Integer> map = new HashMap<>();
        for (int step = 0; step < 20_000; step++) {
            DirectoryId id = new DirectoryId(random.nextInt(halves) - 1, random.nextInt(halves) - 1);
            assertEquals(map.get(id), table.get(id), "step " + step);
            if (random.nextInt(5) < 2) {
                table.remove(id);
                map.remove(id);
            } else {
                table.put(id, step);
                map.put(id, step);
            }
        }
        map.forEach((id, value) -> assertEquals(value, table.get(id)));
    }
}
