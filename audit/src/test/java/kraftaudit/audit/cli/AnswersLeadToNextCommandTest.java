package kraftaudit.audit.cli;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kraftaudit.KraftAudit;
import kraftaudit.audit.Pipe;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A command answers what was asked, and its advice leads on. */
class AnswersLeadToNextCommandTest {
    private static String emergency(String name) {
        return Samples.folder("emergencies").resolve(name + ".tar.xz").toString();
    }

    @Test
    void theShortHelpExplainsItsOptions() {
        String help = Ran.run("audit", "-h").flat();
        assertTrue(help.contains("--stopped every node was stopped") && !help.contains("--archive-max"), help);
    }

    @Slow
    @Test
    void aTopicComesBeforeThePlanButNotBeforeTheWarning() {
        String said = Ran.run("partitions", "--topic", "orders", emergency("power-loss")).flat();
        assertTrue(said.matches("Cluster .*DO NOT START.*orders-1: leader 2.*ACT NOW.*What to do.*"), said);
    }

    @Test
    void diskDoesNotAdviseItself() {
        assertTrue(Ran.run("audit", emergency("full-disk")).out().contains("kraft-audit disk "));
        assertFalse(Ran.run("disk", emergency("full-disk")).out().contains("kraft-audit disk "));
    }

    @Test
    void routineDoesNotPushTroubleOutOfTheTimeline() {
        String said = Ran.run("timeline", Samples.folder("night-of-trouble").toString()).flat();
        assertTrue(said.contains("epoch 1, leader 1") && said.contains("Broker 12 is fenced"), said);
    }

    /** It takes another process to have another working directory. */
    @Slow
    @Test
    void aPlanDoesNotAdviseAFolderThatExists(@TempDir Path folder) throws Exception {
        Files.createDirectory(folder.resolve("fix"));
        Process plan = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"), Main.class.getName(), "plan",
            emergency("stray-folders")).directory(folder.toFile()).redirectErrorStream(true).start();
        String said = new String(plan.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertTrue(said.matches("(?s).*--output (fix-\\w+)\n.*sh \\1/fix.sh.*"), said);
    }

    @Test
    void theLibraryCanSayThatTheNodesWereStopped() throws Exception {
        Pipe.Settings stopped = Pipe.Settings.defaults().withStoppedNodes();
        try (KraftAudit capture = KraftAudit.read(List.of(Samples.folder("static-3.9")), stopped)) {
            assertTrue(capture.clusters().get(0).options().wasStopped(1));
        }
    }
}
