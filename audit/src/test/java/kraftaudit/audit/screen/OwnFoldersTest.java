package kraftaudit.audit.screen;

import java.nio.file.Files;
import java.nio.file.Path;
import kraftaudit.audit.PackedCaptures;
import kraftaudit.audit.verdict.diagnosis.Audits;
import kraftaudit.written.Captures;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Settings and text logs stay with their machine, also if the files that show its right id are missing. */
@Slow
class OwnFoldersTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"node2, 3", "node3, 2"})
    void theFormerIdOfAMachineSaysNothingAboutTheNodeThatHasItNow(String missing, int node) throws Exception {
        Path capture = Captures.unpacked(Path.of("src/test/causes/ids-exchanged.tar.xz"));
        String screen = Reduced.of(capture, folder).without(missing + "/.*").run("audit").flat();

        Audits.assertInOrder(screen, "OVER > failed to start > No action is needed", "DOWN");
        Audits.assertInOrder(screen, "Node " + node + " unknown whether it follows the leader", "down since");
    }

    @ParameterizedTest
    @CsvSource({"ctl102/.*, no leader", "ctl102/.*, 102@ctl103", ".*/server.properties, killed"})
    void aMachineWithTheIdOfAnotherGetsItsOwnBack(String missing, String never) throws Exception {
        Reduced part = Reduced.of(FailedStartsTest.capture("controller-takes-anothers-id"), folder).without(missing);

        Audits.assertInOrder(part.run("audit").flat(), "103 has the node.id of controller 102 > node.id=103 > Format > "
            + "Start controller 103 > Controller 102 leading", never);
    }

    /** With a metadata log, the machine can as well be that voter at a new address. */
    @Test
    void noPlanGivesTwoVotersOneAddress() throws Exception {
        Reduced part = Reduced.of(FailedStartsTest.capture("controller-takes-anothers-id"), folder).without("ctl103/.*");
        Path settings = folder.resolve("ctl102/server.properties");
        Files.writeString(settings, Files.readString(settings).replace("://ctl102", "://ctl103"));

        Audits.assertInOrder(part.run("audit").flat(), "no safe plan > 102 and 103 would have the same address", "102@ctl103");
    }

    @Test
    void aFailedStartUnderTheIdOfAnotherNeedsNoStartLines() throws Exception {
        Reduced filtered = Reduced.of(PackedCaptures.ofScreens("broker-given-own-id"), folder).keepingLinesWith("epoch");

        Audits.assertInOrder(filtered.run("audit").flat(), "Controller 3 leading > Broker 12 online", "DOWN");
    }

    @Test
    void theFailureOfACloneIsNotThatOfItsOriginal() throws Exception {
        Reduced filtered = Reduced.of(PackedCaptures.named("clone-unedited"), folder).keepingLinesWith("error");

        Audits.assertInOrder(filtered.run("audit").flat(), "6 failed to start > controllers 1, 2, 4 and 5 have caught up",
            "Controller 2 failed");
    }
}
