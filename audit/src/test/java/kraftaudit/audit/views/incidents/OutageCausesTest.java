package kraftaudit.audit.views.incidents;

import static kraftaudit.audit.verdict.diagnosis.Audits.assertHas;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.file.Path;
import kraftaudit.audit.cli.Ran;
import kraftaudit.written.Captures;
import org.junit.jupiter.api.Test;

/** The list of incidents has the outages of the account, whatever the records show. */
class OutageCausesTest {
    private static String incidents(String archive) throws Exception {
        return Ran.onLoaded("incidents", Captures.unpacked(Path.of("src/test", archive)).toString()).flat();
    }

    @Test
    void anOutageThatLeftNoRecordIsNoAllClear() throws Exception {
        String answer = incidents("screens/broker-stuck-on-bootstrap.tar.xz");

        assertHas(answer, "2 incidents", "brokers 11 and 12 lost contact with each other");
        assertFalse(answer.contains("No incident was found"), answer);
    }

    @Test
    void aLogThatWasWipedHasNoOutageThatGoesOn() throws Exception {
        String answer = incidents("histories/wipe-broker-halts.tar.xz");

        assertHas(answer, "before the wipe");
        assertFalse(answer.contains("old-0 had no working leader"), answer);
    }
}
