package kraftaudit.audit.answers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class NextCommandTest {
    @Test
    void quotesForTheShellOfTheSystem() {
        assertEquals("'it'\\''s C:'\\\\'old'", NextCommand.quoted("it's C:\\old", false));
        assertEquals("C:\\captures\\node-1", NextCommand.quoted("C:\\captures\\node-1", true));
        assertEquals("\"C:\\it's here\"", NextCommand.quoted("C:\\it's here", true));
    }
}
