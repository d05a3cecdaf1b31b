package kraftaudit.audit.facts.lineage;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Stream;
import kraftaudit.audit.PackedCaptures;
import kraftaudit.audit.cli.Ran;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A real restore on a cluster whose retention has since deleted the place of the break. See its truth.md. */
class AgedRestoreTest {
    private static Ran run(String command, String folders) {
        return Ran.run(Stream.concat(Stream.of(command.split(" ")), Stream.of(folders.split(" "))
            .map(folder -> PackedCaptures.history("restore-with-short-retention/" + folder))).toArray(String[]::new));
    }

    @Slow
    @ParameterizedTest
    @ValueSource(strings = {"backup replaced", "restored collected", "replaced collected/e4",
        "before rejoined/node1 rejoined/node3 rejoined/node9"})
    void itIsOneRestoreAndItIsOver(String folders) throws Exception {
        List<String> kinds = run("voters --table --format json", folders).json().findPath("breaks").findValuesAsString("kind");
        assertTrue(kinds.size() == 1 && kinds.get(0).startsWith("RESTORE"), kinds::toString);
        assertFalse(run("audit", folders).out().contains("ACT NOW"));
        Ran later = run("check --since 14:44:10", folders);
        assertFalse(later.out().contains("FAIL"), later.out());
    }

    /** These files do not show that controller 1 was restored too, but they do not show it on the earlier log since. */
    @Test
    void aControllerThatWasLastCopiedBeforeTheRestoreIsNotStopped() throws Exception {
        List<String> steps = UnfinishedBreaksTest.steps(run("audit --format json", "before/node1 rejoined/node2 rejoined/node3"));
        assertTrue(steps.get(0).startsWith("HOLD") && steps.stream().noneMatch(one -> one.startsWith("STOP")), steps::toString);
    }

    /** Broker 9 was shut down in order, but the restore undid that record. */
    @Test
    void theOutageOfTheBrokerIsPartOfTheRestore() {
        assertFalse(run("audit", "collected").flat().contains("On broker 9"));
        UnfinishedBreaksTest.assertSays("With it partition old-0 was offline", run("incidents", "collected"));
    }

    @Test
    void theUndoneChangesAreNamedAsFarAsTheCopiesHaveThem() {
        Ran incidents = run("incidents", "restored");
        UnfinishedBreaksTest.assertSays("topic fresh created", incidents);
        UnfinishedBreaksTest.assertSays("there can be more changes", incidents);
    }

    @Test
    void theMessagesOfTheLostTopicAreNotForgotten() {
        UnfinishedBreaksTest.assertSays("AT RISK Broker 9 has renamed 1 partition folder", run("audit", "replaced"));
    }

    @Test
    void anEarlierCopyOfAVoterIsNoObserver() {
        UnfinishedBreaksTest.assertSays("CurrentObservers: [9]", run("describe --at 280", "rejoined replaced"));
    }
}
