package kraftaudit.audit.verdict.diagnosis;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import kraftaudit.audit.cli.Ran;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the files show outranks the usual explanation of an error. The truth.md of each capture says what happened. */
class FilesFirstTest {
    private static String capture(String name) {
        return "src/test/causes/" + name + ".tar.xz";
    }

    @Slow
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        one-old-volume              | Controller 0 cannot join                 | Node 1 has an unresolved problem
        newer-bootstrap             | bootstrap.checkpoint has metadata.version 27  | Run a release that supports
        newer-bootstrap-unstarted   | bootstrap.checkpoint has metadata.version 27  | No problem found
        empty-principal             | mapped to an empty name                       | Add the principals
        started-twice               | Two Kafka processes wrote                     | another port
        former-controller-port      | OVER The quorum had no working leader         | AT RISK
        damage-makes-static         | a batch fails its checksum                    | quorum is static
        lagging-voter               | 7 elections since                             | why Kafka was killed
        outage-blamed-on-later-kill | Broker 11 could not find the quorum's leader  | was killed, and
        """)
    void theHeadlineHasTheCause(String name, String headline, String misleading) {
        String screen = Ran.run("audit", capture(name)).flat();
        assertTrue(screen.split(" Why ")[0].contains(headline), screen);
        assertFalse(screen.contains(misleading), screen);
    }

    @Test
    void leadersThatCommitNothingDoNotEndAnOutage() {
        assertTrue(Ran.run("audit", capture("elected-without-commits")).flat()
            .contains("committed nothing for about 1 min 43 s"));
    }

    @Test
    void aDamagedDynamicQuorumIsRecoveredAsADynamicOne() {
        assertTrue(Ran.run("recover", capture("started-twice"), "--voters=1", "--plan").flat()
            .contains("Remove `controller.quorum.voters`"));
    }

    @Test
    void theNameOfAKafkaRequestIsNotHidden() {
        assertTrue(Ran.run("audit", capture("added-voter-crashes")).flat().contains("UpdateRaftVoterRequestData"));
    }

    @Test
    void theStateNamesSupportedFeaturesThatAreOff() {
        assertTrue(Ran.run("state", capture("feature-left-behind")).flat().contains("but off (level 0): "
            + "eligible.leader.replicas.version, group.version, share.version and transaction.version."));
    }
}
