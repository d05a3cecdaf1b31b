package kraftaudit.audit.screen;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import kraftaudit.reader.archive.TemporaryFolder;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;
import kraftaudit.simulation.SimulatedPast;
import kraftaudit.simulation.SimulatedPast.Event;
import kraftaudit.simulation.SimulatedPast.Outcome;
import kraftaudit.written.Batches;
import kraftaudit.written.NodeDirectory;
import kraftaudit.written.Slow;
import kraftaudit.written.WrittenLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The {@link SideLaw} for simulated restores, wipes and clones that one node has missed. {@link ScreenRulesTest} applies it to
 * the packed captures. {@code -Dseed} and {@code -Dhistories} choose other seeds.
 */
@Slow
class SideLawTest {
    private static final List<Event> EVENTS = List.of(Event.ALL_RESTORED, Event.WIPED, Event.RESTORED_TWICE, Event.CLONED);

    @Test
    void noPlanGivesUpMessagesUnasked(@TempDir Path folder) throws Exception {
        List<String> violations = new ArrayList<>();
        int defaults = 0;
        int choices = 0;
        long first = Long.getLong("seed", 1);
        for (long seed = first; seed < first + Long.getLong("histories", 48); seed++) {
            Optional<Outcome> past = SimulatedPast.of(seed, EVENTS.get((int) (seed % EVENTS.size())), folder.resolve("s" + seed));
            if (past.isPresent()) {
                Screen screen = AuditedFixtures.of(withSides(past.get())).orElseThrow();
                SideLaw law = new SideLaw(screen);
                law.violations().forEach(violation -> violations.add("seed " + past.get().seed() + ": " + violation));
                defaults += law.recovered().isPresent() ? 1 : 0;
                choices += law.asksForSide() ? 1 : 0;
            }
        }
        assertEquals(List.of(), violations);
        assertTrue(defaults >= 3 && choices >= 1, defaults + " defaults and " + choices + " choices");
    }

    /** The later copies, of which one is still as it was before the event. Each side can have messages in a topic of its own. */
    private static Path withSides(Outcome past) throws Exception {
        Random random = new Random(new SplittableRandom(past.seed()).nextLong());
        Path copies = past.folder().resolve("later");
        Path earlier = past.folder().resolve("earlier/first/node" + past.voters().getFirst());
        Path leader = copies.resolve("node" + past.leader());
        if (!Files.exists(earlier) || earlier.getFileName().equals(leader.getFileName())) {
            earlier = past.folder().resolve("earlier/first/node" + past.voters().getLast());
        }
        Path odd = copies.resolve(earlier.getFileName());
        if (Files.exists(earlier) && !odd.equals(leader)) {
            TemporaryFolder.deleteTree(odd);
            Files.move(earlier, odd);
            Map<DirectoryId, String> ofOdd = topics(odd);
            Map<DirectoryId, String> ofLeader = topics(leader);
            addFolders(odd, ofOdd, ofLeader.keySet(), random.nextInt(5) > 0);
            addFolders(leader, ofLeader, ofOdd.keySet(), random.nextInt(5) > 0);
        }
        return copies;
    }

    private static Map<DirectoryId, String> topics(Path node) throws Exception {
        return Screen.of(List.of(node), List.of()).stream().flatMap(screen -> screen.input().analyses().stream())
            .flatMap(history -> history.entitiesAtEnd(Kind.TOPIC))
            .collect(Collectors.toMap(topic -> topic.id().orElseThrow(), Entity::name, (one, _) -> one, LinkedHashMap::new));
    }

    private static void addFolders(Path node, Map<DirectoryId, String> topics, Set<DirectoryId> shared, boolean hasMessages) {
        NodeDirectory folders = new NodeDirectory();
        byte[] segment = hasMessages ? Batches.data(0, 0, WrittenLog.START, new byte[] {1}) : new byte[0];
        for (DirectoryId id : topics.keySet().stream().filter(topic -> !shared.contains(topic)).toList()) {
            folders.file(topics.get(id) + "-0/partition.metadata", ("version: 0\ntopic_id: " + id).getBytes(UTF_8))
                .file(topics.get(id) + "-0/00000000000000000000.log", segment);
            segment = new byte[0];
        }
        folders.write(node);
    }
}
