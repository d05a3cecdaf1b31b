package kraftaudit.audit.verdict.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kraftaudit.audit.cli.ExitCode;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.output.recover.PrintedPlan;
import kraftaudit.written.Captures;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PlanCommandTest {
    @TempDir
    private Path folder;

    @Slow
    @Test
    void onKubernetesTheStepsNamePods() {
        String said = Ran.run("plan", "--stopped", "src/test/crashes/on-kubernetes.tar.xz").flat();
        for (String command : List.of("stop kafka-controller-0..2", "run 3 kafka-controller-0..2", "start")) {
            assertTrue(said.contains("sh pods.sh -n prod " + command), said);
        }
        assertFalse(said.contains("OLD="), said);
    }

    /** Two of the three controllers have lost their logs, so what the third lacks is unknown. */
    @Slow
    @Test
    void aLostQuorumGetsItsRecoveryWithoutNamingTheVoters() throws IOException {
        String capture = Captures.folder("stale-survivor").toString();
        assertTrue(Ran.run("plan", capture).flat().contains("The new voters are controllers 1, 2 and 3."));
        Path fix = folder.resolve("fix");
        assertEquals(ExitCode.FINDINGS, Ran.run("plan", capture, "--output", fix.toString()).code());
        assertFalse(Files.exists(fix));
        assertEquals(ExitCode.NOTHING, Ran.run("plan", capture, "--output", fix.toString(), "--accept-loss").code());
        assertTrue(Files.isDirectory(fix.resolve("node3/__cluster_metadata-0")));
        List<String> lines = Files.readAllLines(fix.resolve("PLAN.md"));
        assertTrue(lines.size() <= 40 && lines.subList(0, 10).stream().anyMatch(line -> line.startsWith("1. ")), lines::toString);
        assertEquals(PrintedPlan.read(fix.resolve("DETAILS.md")).steps().stream().map(PrintedPlan.Step::command).toList(),
            PrintedPlan.read(fix.resolve("PLAN.md")).steps().stream().map(PrintedPlan.Step::command).toList());
    }

    /** No replica had all of orders-1. The one that has led since lacks two messages in the middle. */
    @Slow
    @Test
    void aGapInALeaderIsReportedAfterwards() {
        String said = Ran.run("audit", "--details", "src/test/crashes/led-with-a-gap.tar.xz").flat();
        assertTrue(said.contains("Consumers may have skipped messages") && said.contains("orders-1 offsets 41 to 42"), said);
    }
}
