package kraftaudit.gui;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.EnumSet;
import kraftaudit.gui.widgets.Action;
import org.junit.jupiter.api.Test;

class ActionsTest {
    @Test
    void everyKeyDoesSomething() {
        assertEquals(EnumSet.allOf(Action.class), Actions.WORK.keySet());
    }
}
