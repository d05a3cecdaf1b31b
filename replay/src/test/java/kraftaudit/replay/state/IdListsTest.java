package kraftaudit.replay.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class IdListsTest {
    private final IdLists lists = new IdLists(2);

    @Test
    void givesBackWhatFits() {
        for (Value value : List.of(Value.UNKNOWN, new Value.Ids(), new Value.Ids(Integer.MAX_VALUE), new Value.Ids(3, 1, 2),
            new Value.Ids(7, 6, 5, 4, 3, 2, 255), Value.NONE)) {
            assertTrue(lists.set(1, value));
            assertEquals(value, lists.get(1));
        }
    }

    @Test
    void refusesWhatDoesNotFit() {
        for (Value value : List.of(new Value.Ids(1, 2, 1 << 20), new Value.Ids(1, 2, 3, 4, 5, 6, 7, 8), new Value.Ids(-5),
            new Value.Text("1"))) {
            assertFalse(lists.set(0, value));
            assertEquals(Value.NONE, lists.get(0));
        }
    }
}
