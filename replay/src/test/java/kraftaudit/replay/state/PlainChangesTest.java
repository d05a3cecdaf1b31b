package kraftaudit.replay.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kraftaudit.reader.record.Schemas;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Replayed;
import kraftaudit.replay.branch.ReplayOptions;
import kraftaudit.replay.cluster.ClusterWalk;
import kraftaudit.replay.cluster.Observer;
import kraftaudit.replay.health.Health;
import kraftaudit.replay.health.HealthObserver;
import kraftaudit.written.Slow;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A walk finds the same decisions, health and state with plain changes as with every record decoded and passed on whole. */
class PlainChangesTest {
    @Slow
    @ParameterizedTest
    @CsvSource({"1,WHOLE,0", "2,WHOLE,0", "3,WHOLE,9000", "4,BEGINS_LATE,0", "5,BEGINS_LATE,0", "6,WITH_GAP,0", "7,WITH_GAP,0"})
    void sameAnswers(long seed, RandomChurn.Copy copy, long uncappedUntil) throws IOException {
        CaptureHistory history = Replayed.nodes(ReplayOptions.NONE, new RandomChurn(seed).node(copy));
        Map<Integer, Long> uncapped = uncappedUntil == 0 ? Map.of() : Map.of(1, uncappedUntil);
        List<String> thorough = told(history, uncapped, StateFold::readThoroughly);
        assertEquals(thorough, told(history, uncapped, fold -> { }));
        assertEquals(thorough, told(history, uncapped, StateFold::useSecondThread));
    }

    private List<String> told(CaptureHistory history, Map<Integer, Long> uncapped, Consumer<StateFold> way) throws IOException {
        List<String> told = new ArrayList<>();
        HealthObserver observer = new HealthObserver(broker -> broker == 2 ? OptionalInt.of(2) : OptionalInt.empty(), uncapped,
            List.of());
        Observer teller = (decision, state) -> {
            told.add(decision.first() + " to " + decision.last());
            decision.partitions().forEach(change -> told.add(change.partition() + " " + change.at() + " " + change.baseOffset()
                + List.of(change.before().copyOfSlots()) + List.of(change.after().copyOfSlots()) + change.isLatest()));
        };
        Branch branch = history.main().orElseThrow();
        try (StateFold fold = new StateFold(history, branch, Schemas.builtIn(), Replayed.profile(), true, new KeyNumbers())) {
            way.accept(fold);
            ClusterWalk.Result result = ClusterWalk.along(history, branch, fold, List.of(observer, teller), any -> true);
            result.checkpoints().forEach(check -> assertTrue(check.withLog().isEqual() && check.withBase().isEqual()));
            Health health = observer.finish(result.end());
            assertTrue(health.episodes().size() > 100, "hardly a test");
            health.episodes().forEach(episode -> told.add(episode
                + episode.partition().map(PlainChangesTest::values).orElse("")));
            told.add(health.counts() + " " + health.holes() + health.assumedMinIsr() + health.hasPartitions());
            result.end().entities().forEach(entity -> told.add(entity + values(entity)));
            assertEquals(result.end().entities(Kind.PARTITION).filter(partition -> partition.partition() > 6).toList(),
                result.end().entities(Kind.PARTITION, partition -> partition.partition() > 6).toList());
        }
        return told;
    }

    private static String values(Entity entity) {
        return IntStream.range(0, entity.size()).mapToObj(i -> entity.attribute(i) + " " + entity.value(i) + entity.origin(i))
            .collect(Collectors.joining());
    }
}
