package kraftaudit.audit.verdict.diagnosis;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import kraftaudit.audit.cli.Ran;
import kraftaudit.written.Captures;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A quorum without a leader is reported with the voters that it lacked. The truth.md of each capture says what happened. */
class LostMajorityTest {
    private static String run(String command, String name) {
        return Ran.run(command, Captures.unpacked(Path.of("src/test", name + ".tar.xz")).toString()).flat();
    }

    @Slow
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        audit     | causes/leader-and-voter-frozen | DOWN Controller 3 cannot find or elect a leader: controllers 1 and 2 do not
        incidents | causes/leader-and-voter-frozen | Controller 3 cannot find or elect a leader at the end
        incidents | causes/leader-and-voter-frozen | Controllers 1 and 3 were frozen.
        incidents | causes/leader-and-voter-frozen | At 07:34:53Z, controller 3 froze.
        incidents | causes/leader-lacked-majority  | Leader 2 needed 3 of the 4 voters
        incidents | causes/leader-lacked-majority  | Controller 1 was down; controller 3 was frozen.
        audit     | causes/leader-lacked-majority  | On controller 3: Separately, find out why Kafka froze
        audit     | causes/leader-copied-early     | Controller 3 leading since 07:35:24Z
        incidents | causes/leader-and-voter-frozen | The text logs also show 2 lost voter changes
        incidents | members/phantom-voter          | no fetch from controllers 10001 and 11001
        """)
    void theAbsentVotersAreNamed(String command, String name, String words) {
        String printed = run(command, name);
        assertTrue(printed.contains(words), printed);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        causes/leader-copied-early         | Controller 3 is down
        causes/leader-copied-early         | does not grow
        voters/diverged-copy-hides-changes | remove-controller
        voters/diverged-copy-hides-changes | Controller 2 was killed
        """)
    void anEarlierCopyIsNoEvidenceOfAFaultToday(String name, String words) {
        String printed = run("audit", name);
        assertTrue(printed.contains("Committed voters"), printed);
        assertFalse(printed.contains(words), printed);
    }

    @Test
    void aPlanAnnouncesThatItStopsAnObserver() {
        String plan = Ran.run("plan", "--voters=1,2", "src/test/members/tls-without-settings.tar.xz").flat();
        assertTrue(plan.contains("also stops controller 4"), plan);
    }
}
