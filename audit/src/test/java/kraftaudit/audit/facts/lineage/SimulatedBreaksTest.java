package kraftaudit.audit.facts.lineage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import kraftaudit.simulation.SimulatedPast;
import kraftaudit.simulation.SimulatedPast.Event;
import kraftaudit.simulation.SimulatedPast.Outcome;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Laws about single kinds of {@link SimulatedPast}. {@code -Dseed} and {@code -Dhistories} choose other seeds. */
@Slow
class SimulatedBreaksTest {
    @TempDir
    Path folder;

    private List<Outcome> histories(Event event) {
        List<Outcome> all = new ArrayList<>();
        long first = Long.getLong("seed", 1);
        for (long seed = first; seed < first + Long.getLong("histories", 24); seed++) {
            SimulatedPast.of(seed, event, folder.resolve("seed" + seed)).ifPresent(all::add);
        }
        assertFalse(all.isEmpty());
        return all;
    }

    private static String ids(List<Integer> nodes) {
        return nodes.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    @Test
    void noPlanStartsANodeWhoseLastKnownLogIsLost() throws Exception {
        List<String> violations = new ArrayList<>();
        for (Outcome past : histories(Event.VOTER_LEFT_OFF)) {
            Views views = new Views(List.of(past.folder()));
            String stopped = " --stopped=" + ids(past.off());
            for (String command : List.of("plan", "plan" + stopped, "plan --voters " + ids(past.voters()) + stopped)) {
                if (views.started(command).stream().anyMatch(past.off()::contains)) {
                    violations.add("seed " + past.seed() + ": " + command);
                }
            }
        }
        assertEquals(List.of(), violations);
    }

    @Test
    void aRestoreThatCollectorsSawIsNoCloneOnNewAddresses() throws Exception {
        List<String> kinds = new ArrayList<>();
        for (Outcome past : histories(Event.RESTORED_ELSEWHERE)) {
            Views views = new Views(List.of(past.folder().resolve("collected")));
            views.breaks().forEach(event -> kinds.add(event.path("kind").asString()));
            assertFalse(kinds.contains("CLONE"), views::toString);
        }
        assertTrue(kinds.contains("RESTORE"), kinds::toString);
    }

    @Test
    void aForcedRecoveryFailsAndIsNoRestore() throws Exception {
        for (Outcome past : histories(Event.FORCED)) {
            for (Path copies : List.of(past.folder(), past.folder().resolve("later"))) {
                Views views = new Views(List.of(copies));
                // Retention can have deleted the edit, or the record before it.
                if (views.csv("voters --changes").stream().anyMatch(row -> row.get("voters_after").equals(ids(past.voters())))) {
                    assertEquals("FAIL", views.verdict(), views::toString);
                }
                assertEquals(List.of(), views.breaks(), views::toString);
            }
        }
    }
}
