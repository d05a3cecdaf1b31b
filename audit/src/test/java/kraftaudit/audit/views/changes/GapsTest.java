package kraftaudit.audit.views.changes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.answers.Moment;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.facts.period.Period;
import kraftaudit.audit.facts.words.PartitionSentences;
import kraftaudit.audit.facts.words.PartitionSentences.Event;
import kraftaudit.audit.views.changes.Outage.Problem;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.state.Action;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.KeyNumbers;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.Partitions;
import kraftaudit.replay.state.StateFold;
import kraftaudit.replay.state.Value;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nothing that is told of a log with a gap contradicts the same log without it. */
class GapsTest {
    private static final String LOG = "__cluster_metadata-0/00000000000000000000.log";
    /** Bytes of a batch before those that its checksum covers. */
    private static final int CHECKSUM_END = 21;
    private static CaptureInput undamaged;

    @TempDir
    private Path folder;

    @BeforeAll
    static void load() throws Exception {
        undamaged = CaptureLoader.load(List.of(Samples.folder("night-of-trouble").resolve("node2")), Pipe.Settings.defaults());
    }

    /** A node's log in which the batches with these offsets are damaged. */
    private CaptureInput damaged(String node, long from, long to) throws Exception {
        Path copy = folder.resolve(node);
        Path original = Samples.folder("night-of-trouble").resolve(node);
        try (Stream<Path> files = Files.walk(original)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path target = copy.resolve(original.relativize(file).toString());
                Files.createDirectories(target.getParent());
                Files.write(target, Files.readAllBytes(file));
            }
        }
        ByteBuffer log = ByteBuffer.wrap(Files.readAllBytes(copy.resolve(LOG)));
        for (int at = 0; at + CHECKSUM_END < log.limit() && log.getInt(at + 8) > 0; at += 12 + log.getInt(at + 8)) {
            if (log.getLong(at) >= from && log.getLong(at) <= to) {
                log.put(at + CHECKSUM_END + 1, (byte) ~log.get(at + CHECKSUM_END + 1));
            }
        }
        Files.write(copy.resolve(LOG), log.array());
        return CaptureLoader.load(List.of(copy), Pipe.Settings.defaults());
    }

    private static StateFold fold(CaptureInput capture, long highWatermark) throws IOException {
        CaptureHistory cluster = capture.clusters().get(0);
        StateFold fold = new StateFold(cluster, cluster.main().orElseThrow(), capture.schemas(), capture.profile(), true,
                new KeyNumbers());
        fold.advance(highWatermark, Change.Listener.NONE);
        return fold;
    }

    /** Every value by kind, name and attribute. */
    private static Map<String, String> values(ClusterState state, boolean onlyCertain) {
        Map<String, String> values = new TreeMap<>();
        state.entities().forEach(entity -> {
            for (int i = 0; i < entity.size(); i++) {
                Value value = onlyCertain ? state.certain(entity, entity.attribute(i)) : entity.value(i);
                if (value.isGiven()) {
                    String first = entity.kind() == Kind.ACL ? " " + entity.attribute(i) + " " + entity.value(i) : "";
                    values.put(entity.kind() + " " + entity.name() + first + " " + entity.attribute(i), value.toString());
                }
            }
        });
        return values;
    }

    @Test
    void aDamagedNoOpTakesNothingAway() throws Exception {
        try (StateFold whole = fold(undamaged, Long.MAX_VALUE);
            StateFold fold = fold(damaged("node1", 171, 171), Long.MAX_VALUE)) {
            Map<String, String> known = values(fold.state(), false);
            Map<String, String> truth = values(whole.state(), false);
            // Epochs of partitions are counted record by record, so after a gap they are unknown.
            truth.keySet().removeIf(name -> name.endsWith("Epoch") && !known.containsKey(name));
            assertEquals(truth, known);
            assertEquals(5, fold.state().count(Kind.TOPIC));
            assertEquals(172, fold.state().doubtedBelow());
            assertFalse(fold.isComplete());
        }
    }

    /** Node 1 has no checkpoint after a gap, node 2 has one every minute. */
    @Slow
    @ParameterizedTest
    @CsvSource({"node1, 171, 171", "node1, 50, 90", "node1, 150, 299", "node1, 160, 330", "node1, 395, 440", "node2, 171, 171",
        "node2, 20, 100", "node2, 150, 299", "node2, 160, 200", "node2, 395, 440", "node2, 0, 478"})
    void whatIsCertainIsTrueAndNoOutageIsInvented(String node, long from, long to) throws Exception {
        CaptureInput capture = damaged(node, from, to);
        for (long highWatermark = 0; highWatermark <= 479; highWatermark += 7) {
            try (StateFold fold = fold(capture, highWatermark); StateFold whole = fold(undamaged, fold.position())) {
                Map<String, String> truth = values(whole.state(), false);
                for (Map.Entry<String, String> value : values(fold.state(), true).entrySet()) {
                    // A topic that was created in the gap has no name yet, and a checkpoint does not hold the quorum's leader.
                    if (truth.containsKey(value.getKey())) {
                        assertEquals(truth.get(value.getKey()), value.getValue(), value.getKey() + " at " + fold.position());
                    }
                }
            }
        }
        List<Outage> truth = outages(undamaged);
        for (Outage told : outages(capture)) {
            assertTrue(truth.stream().anyMatch(real -> covers(real, told)), told + " is not among " + truth);
        }
    }

    @ParameterizedTest
    @CsvSource({"node1, 171, 171", "node1, 150, 299", "node1, 395, 404", "node2, 171, 171", "node2, 160, 200"})
    void changesAfterAGapClaimNothingOfWhatWasBefore(String node, long from, long to) throws Exception {
        Map<String, Change> truth = new TreeMap<>();
        Set<String> shrunk = new HashSet<>();
        new ClusterChanges(undamaged, undamaged.clusters().get(0), Wanted.ALL, Period.ofOffsets(0, Long.MAX_VALUE))
            .each(logged -> {
                truth.put(key(logged.change()), logged.change());
                if (logged.change().has(Partitions.ISR) && PartitionSentences.event(logged.change()) == Event.ISR_SHRUNK) {
                    shrunk.add(key(logged.change()));
                }
            });
        CaptureInput capture = damaged(node, from, to);
        int[] compared = {0};
        new ClusterChanges(capture, capture.clusters().get(0), Wanted.ALL, Period.ofOffsets(to + 1, Long.MAX_VALUE))
                .each(logged -> {
            Change told = logged.change();
            Change real = truth.get(key(told));
            if (real != null && !told.at().checkpoint()) {
                compared[0]++;
                assertEquals(real.action() == Action.DELETED, told.action() == Action.DELETED, told.toString());
                // If a record only repeats a value, the whole log shows no difference.
                told.differences().stream().filter(difference -> real.has(difference.attribute())).forEach(difference -> {
                    assertEquals(real.of(difference.attribute()).after(), difference.after(), told.toString());
                    assertTrue(!difference.before().isGiven() || told.action() == Action.DELETED
                        || difference.before().equals(real.of(difference.attribute()).before()), told.toString());
                });
                if (shrunk.contains(key(told))) {
                    assertNotEquals(Event.ISR_GREW, PartitionSentences.event(told), told.toString());
                }
            }
        });
        assertTrue(compared[0] > 20, compared[0] + " changes were compared");
    }

    private static String key(Change change) {
        return change.at().offset() + " " + change.entity();
    }

    private static List<Outage> outages(CaptureInput capture) throws IOException {
        List<Outage> outages = new ArrayList<>();
        new ClusterChanges(capture, capture.clusters().get(0), Wanted.ALL, Period.ofOffsets(0, Long.MAX_VALUE))
                .outages(outages::add);
        return outages.stream().filter(outage -> outage.problem() == Problem.NO_LEADER).toList();
    }

    /** Whether a partition had no leader in all of the time that is told. */
    private static boolean covers(Outage real, Outage told) {
        boolean named = !told.partition().matches("[A-Za-z0-9_-]{22}-[0-9]+");
        return (!named || real.partition().equals(told.partition())) && real.from().offset() <= told.from().offset()
            && (real.to().isEmpty() || told.to().isPresent() && told.to().get().offset() <= real.to().get().offset());
    }

    @Test
    void theAnswerSaysForWhichMomentItHolds() throws Exception {
        CaptureInput capture = damaged("node1", 150, 299);
        CaptureHistory cluster = capture.clusters().get(0);
        for (String asked : List.of("200", "09:08:30")) {
            KnownMoment moment = KnownMoment.of(cluster, Moment.parse(asked));
            assertEquals(150, moment.highWatermark());
            assertTrue(moment.time().isEmpty());
            assertTrue(moment.instead().orElseThrow().contains("the last one before it that is known"));
        }
        for (String asked : List.of("150", "350", "09:08:00", "09:12:00", "end")) {
            assertTrue(KnownMoment.of(cluster, Moment.parse(asked)).instead().isEmpty(), asked);
        }
    }
}
