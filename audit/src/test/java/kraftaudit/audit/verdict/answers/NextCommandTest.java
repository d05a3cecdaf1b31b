package kraftaudit.audit.verdict.answers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class NextCommandTest {
    @Test
    void quotesForTheShellOfTheSystem() {
        assertEquals("'it'\\''s C:'\\\\'old'", NextCommand.quoted("it's C:\\old", false));
        assertEquals("C:\\captures\\node-1", NextCommand.quoted("C:\\captures\\node-1", true));
        assertEquals("\"C:\\it's here\"", NextCommand.quoted("C:\\it's here", true));
    }

    @Test
    void aCaseFolderQuotesTheSameOnWindows() {
        NextCommand dump = new NextCommand("dump", "node 1:offset=54");
        assertEquals("'node 1:offset=54'", dump.quotedOperand(NextCommand.COPIES, true));
        assertEquals("\"node 1:offset=54\"", dump.quotedOperand("C:\\captures", true));
    }

    @Test
    void commandThatNamesTheStoppedNodesDropsTheOptionsThatContradictIt() {
        assertEquals("kraft-audit plan COPIES --details --stopped=1,13",
            NextCommand.filled("kraft-audit plan COPIES --stopped=1,13", "COPIES --running=1,11 --stopped=13 --details"));
    }
}
