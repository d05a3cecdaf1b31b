package kraftaudit.audit.facts.lineage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import kraftaudit.audit.PackedCaptures;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.verdict.diagnosis.Audits;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restore undid the topic {@code payments}. Its records look like a lost tail, but the topic was in use. */
class UndoneTopicTest {
    private static final String CAPTURE = PackedCaptures.history("restore-undoes-topic");

    @Test
    void aRecoveryFromTheRestoredLogNamesTheLossAndWritesNothing(@TempDir Path folder) {
        Path output = folder.resolve("recovered");
        Ran ran = Ran.onLoaded("recover", "--voters", "1,2,3", "--from", "node1", "--output", output.toString(), CAPTURE);

        assertEquals(1, ran.code(), ran.err());
        assertTrue(ran.flat().contains("yes topic payments created"), ran.out());
        assertTrue(ran.flat().contains("yes ACL added to topic payments"), ran.out());
        assertFalse(Files.exists(output));
    }

    /** On real Kafka, a plan that ignored the other nodes left the topic's messages in a stray folder. */
    @Test
    void theRestoredControllersAloneDoNotShowThatNothingIsLost(@TempDir Path folder) {
        Path output = folder.resolve("recovered");
        Ran ran = Ran.onLoaded("recover", "--voters", "1,2,3", "--output", output.toString(), CAPTURE + "/host1",
            CAPTURE + "/host2");

        assertEquals(1, ran.code(), ran.err());
        assertTrue(ran.flat().contains("that a restore or a wipe undid. It may still be on nodes 3 and 4"), ran.out());
        assertFalse(Files.exists(output));
        String compared = Ran.onLoaded("compare", CAPTURE + "/host1", CAPTURE + "/host2").flat();
        assertTrue(compared.contains("except what a restore undid"), compared);
    }

    @Test
    void compareKnowsARestoreThatOnlyEarlierCopiesShow() {
        String compared = Ran.onLoaded("compare", PackedCaptures.history("collected-restore-passes")).flat();

        assertTrue(compared.contains("except what a restore undid"), compared);
    }

    @Test
    void aRecoveryFromTheEarlierLogGetsNoHintToGoBackToIt() {
        Ran ran = Ran.onLoaded("recover", "--voters", "1,2,3", "--from", "node3", "--plan", CAPTURE);

        assertEquals(0, ran.code(), ran.err());
        assertFalse(ran.err().contains("count as lost"), ran.err());
    }

    @Test
    void neitherDoesTheDefaultWhichIsThatLog() {
        Ran ran = Ran.onLoaded("recover", "--voters", "1,2,3", "--plan", CAPTURE);

        assertTrue(ran.flat().contains("from the log of node3"), ran.out());
        assertEquals("", ran.err());
    }

    @Test
    void aPlanKeepsTheChosenSide() {
        Audits.assertInOrder(Ran.onLoaded("plan", "--from=node1", CAPTURE).flat(),
            "--from=node1 --voters 1,2,3 > from the log of node1 > topic payments created", "bring the topics back");
        Audits.assertInOrder(Ran.onLoaded("plan", "--from=node4", CAPTURE).flat(),
            "the history with the topic payments > from the log of node3", "from the log of node1");
    }

    @Test
    void compareSaysWhichCopiesStillHaveIt() {
        Ran ran = Ran.onLoaded("compare", CAPTURE);

        assertTrue(ran.err().contains("node3 and node4 count as lost here, but they had been committed"), ran.err());
        assertTrue(ran.flat().contains("Recover from: node3 (only its history has the topic payments"), ran.out());
        assertTrue(ran.flat().contains("node1 voter 2 158 the committed records that the restore undid"), ran.out());
        assertFalse(ran.flat().contains("nothing that another copy holds"), ran.out());
    }
}
