package kraftaudit.audit.remedy.repair;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import kraftaudit.audit.cli.Ran;
import kraftaudit.written.Samples;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.compressors.xz.XZCompressorInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The samples of emergencies as an operator may have them: with new disks, with nodes left out, or after a repair. */
class IncompleteCopiesTest {
    @TempDir
    private Path folder;

    /** Two empty voters of three elect each other, and the cluster then knows no topic. */
    @Test
    void aMajorityWithUnformattedDisksIsNotFormattedAndStarted() throws IOException {
        unpack("lost-quorum", "node2/data/", "node3/data/");
        Files.createDirectory(folder.resolve("node2/data"));
        Files.createDirectory(folder.resolve("node3/data"));
        String said = audit();
        assertTrue(said.startsWith("ACT NOW Do not start any node") && said.contains("--voters 1,2,3 --plan"), said);
        assertFalse(said.contains("kafka-storage.sh format") || said.contains("Start nodes"), said);
        String plan = Ran.run("recover", folder.toString(), "--voters", "1,2,3", "--plan").flat();
        assertTrue(plan.contains("Put the new metadata log in place"), plan);
        assertFalse(plan.contains("kafka-storage.sh format") || plan.contains("Copy the whole log directories too"), plan);
    }

    @Test
    void aSoundNodeDoesNotStartWhileThePlanHoldsEveryNode() throws IOException {
        unpack("lost-quorum", "node2/data/", "node3/data/");
        Files.createDirectory(folder.resolve("node2/data"));
        Files.createDirectory(folder.resolve("node3/data"));
        String text = Ran.run("partitions", "--stopped", folder.toString()).flat();
        assertTrue(text.contains("broker 1: DO NOT START") && text.contains("not every node may start"), text);
        String json = Ran.run("partitions", "--stopped", "--format", "json", folder.toString()).flat();
        assertTrue(json.contains("DO_NOT_START") && !json.contains("\"STARTS\""), json);
        String details = Ran.run("audit", "--stopped", "--details", folder.toString()).flat();
        assertTrue(details.contains("Next start DO NOT START broker 1"), details);
    }

    @Test
    void oneVoterWithAnUnformattedDiskIsFormattedWhileTheOthersGetTheRepair() throws IOException {
        unpack("power-loss", "node2/data/");
        Files.createDirectory(folder.resolve("node2/data"));
        String said = audit();
        assertTrue(said.contains("--cluster-id _PmkTccWaRrNq6G4qRJkZQ --ignore-formatted --no-initial-controllers"), said);
        assertTrue(said.contains("On nodes 1 and 3, in any order: Make Kafka elect")
            && said.matches(".*Start nodes 1 and 3.*Wait until the quorum has a leader.*Start node 2.*add-controller.*"),
            said);
        assertFalse(said.contains("Collect the files") || said.contains("by hand or with this command"), said);
    }

    @Test
    void controllersThatWereNotCopiedAreNoReasonForARecovery() throws IOException {
        unpack("lost-quorum", "node2/", "node3/");
        String said = audit();
        assertTrue(said.contains("On nodes 2 and 3: Copy the whole log directories") && !said.contains("kraft-audit recover"),
            said);
    }

    /** With the controller, the same broker gets "Do not start": it missed an unclean election. */
    @Test
    void aStoppedBrokerAloneIsNotStarted() throws IOException {
        unpack("unclean-election", "node1/", "node11/", "node12/");
        String said = audit();
        assertTrue(said.contains("On broker 13: Leave Kafka stopped") && !said.contains("Start broker"), said);
    }

    @Test
    void aLogDirectoryThatWasLeftOutIsNotExamined() throws IOException {
        unpack("unclean-election", "node12/data2/");
        assertTrue(audit().contains("Not examined some log directories of broker 12"), audit());
    }

    @Test
    void aFailedStartWhoseCauseIsGoneSaysSo() throws IOException {
        unpack("will-not-start", "node1/data/lost+found");
        assertTrue(audit().contains("no longer show this problem"), audit());
        assertFalse(Ran.run("audit", sample("will-not-start").toString()).flat().contains("no longer show this problem"));
    }

    @Test
    void aSingleNodeWithoutItsIdentityLearnsWhatToWrite() throws IOException {
        unpack("stray-folders", "node1/data/meta.properties");
        assertTrue(audit().contains("write meta.properties with version=1, cluster.id=ID, node.id=1"), audit());
    }

    @Test
    void aRecoveryDoesNotAskForFoldersThatAreThere() {
        String plan = Ran.run("recover", sample("formatted-again").toString(), "--from=node11", "--voters", "1", "--plan").flat();
        assertTrue(plan.contains("On broker 12: Restore the original folder name of solo-1"), plan);
        assertFalse(plan.contains("Copy the whole log directories too"), plan);
    }

    @Test
    void accessSaysWhenTheLogBeginsWithinThePeriod() {
        Ran ran = Ran.run("access", Samples.folder("night-of-trouble").toString(), "--topic", "orders", "--since", "2026-11-01");
        assertTrue(ran.err().contains("The log begins at 2026-12-17"), ran.err());
    }

    private String audit() {
        return Ran.run("audit", folder.toString(), "--stopped").flat();
    }

    private static Path sample(String name) {
        return Samples.all().resolve("emergencies/" + name + ".tar.xz");
    }

    /** @param leftOut how the names of some entries begin */
    private void unpack(String name, String... leftOut) throws IOException {
        try (InputStream file = Files.newInputStream(sample(name));
            TarArchiveInputStream tar = new TarArchiveInputStream(new XZCompressorInputStream(file))) {
            for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                Path target = folder.resolve(entry.getName());
                if (Stream.of(leftOut).anyMatch(entry.getName()::startsWith)) {
                    continue;
                }
                Files.createDirectories(entry.isDirectory() ? target : target.getParent());
                if (!entry.isDirectory()) {
                    Files.copy(tar, target);
                }
            }
        }
    }
}
