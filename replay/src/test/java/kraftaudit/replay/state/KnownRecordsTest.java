package kraftaudit.replay.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import kraftaudit.reader.record.RecordSchema;
import kraftaudit.reader.record.Schemas;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Replayed;
import kraftaudit.replay.branch.ReplayOptions;
import kraftaudit.written.Batches;
import kraftaudit.written.BigLogs;
import kraftaudit.written.DataValues;
import kraftaudit.written.NodeDirectory;
import kraftaudit.written.Slow;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Records that say what an earlier one said have the same effect as if they were decoded, on one thread or two. */
class KnownRecordsTest {
    @Slow
    @ParameterizedTest
    @ValueSource(longs = {4, 5, 6, 7})
    void sameStateAndChanges(long seed, @TempDir Path folder) throws IOException {
        new NodeDirectory().segment(0, new RandomMetadata(seed).batches(3000)).write(folder);
        assertSame(folder);
    }

    @Slow
    @ParameterizedTest
    @EnumSource(names = {"TOPICS", "TOPIC_STORM", "MIXED", "RESTARTS"})
    void sameStateAndChangesOfLargeClusters(BigLogs.Shape shape, @TempDir Path folder) throws IOException {
        BigLogs.write(folder.resolve("__cluster_metadata-0"), shape, 1, 2 << 20, 1 << 20);
        assertSame(folder);
    }

    /** Nodes come back with a registration that they had before, and their old one was removed in the meantime or not. */
    @ParameterizedTest
    @ValueSource(longs = {8, 9})
    void sameStateAndChangesIfTheLogRepeatsItself(long seed, @TempDir Path folder) throws IOException {
        RandomMetadata metadata = new RandomMetadata(seed);
        byte[] once = metadata.batches(1000);
        byte[] log = Arrays.copyOf(once, 2 * once.length);
        ByteBuffer again = ByteBuffer.wrap(log, once.length, once.length).put(once).position(once.length);
        while (again.hasRemaining()) {
            again.putLong(again.position(), again.getLong(again.position()) + metadata.endOffset());
            again.position(again.position() + Long.BYTES + Integer.BYTES + again.getInt(again.position() + Long.BYTES));
        }
        new NodeDirectory().segment(0, log).write(folder);
        assertSame(folder);
    }

    /** Half of the changes have a byte that is wrong, missing or too many. */
    @ParameterizedTest
    @ValueSource(longs = {10, 11})
    void sameStateAndChangesIfRecordsOfPartitionsAreOdd(long seed, @TempDir Path folder) throws IOException {
        Random random = new Random(seed);
        Uuid topic = new Uuid(1, 2);
        List<byte[]> values = new ArrayList<>(List.of(DataValues.topic("orders", topic), DataValues.of(new PartitionRecord()
            .setTopicId(topic).setPartitionId(0).setReplicas(List.of(1)).setIsr(List.of(1)).setLeader(1), 0)));
        for (int i = 0; i < 5000; i++) {
            int unused = random.nextInt(Integer.SIZE);
            byte[] value = DataValues.of(new PartitionChangeRecord().setTopicId(topic).setPartitionId(0)
                .setIsr(random.nextBoolean() ? null : random.ints(random.nextInt(9)).map(id -> id >>> unused).boxed().toList())
                .setLeader(random.nextInt(-3, 3)), random.nextInt(3));
            switch (random.nextInt(6)) {
                case 0, 1 -> value[random.nextInt(value.length)] = (byte) random.nextInt(-2, 12);
                case 2 -> value = Arrays.copyOf(value, value.length + random.nextInt(-7, 7));
                default -> { }
            }
            values.add(value);
        }
        new NodeDirectory().segment(0, Batches.data(0, 1, 1000, values.toArray(byte[][]::new))).write(folder);
        assertSame(folder);
    }

    private static void assertSame(Path node) throws IOException {
        List<String> fast = told(node, fold -> { });
        assertTrue(fast.size() > 1000, "hardly a test");
        assertEquals(told(node, StateFold::readThoroughly), fast);
        assertEquals(told(node, StateFold::useSecondThread), fast);
    }

    /** Every change, and every value of the state at the end with the record that set it. */
    private static List<String> told(Path node, Consumer<StateFold> way) throws IOException {
        CaptureHistory history = Replayed.folder(ReplayOptions.NONE, node);
        List<String> told = new ArrayList<>();
        try (StateFold fold = new StateFold(history, history.main().orElseThrow(), Schemas.builtIn(), Replayed.profile(), true,
                new KeyNumbers())) {
            way.accept(fold);
            fold.advance(Long.MAX_VALUE, change -> told.add(change.toString()));
            fold.state().entities().forEach(entity -> IntStream.range(0, entity.size())
                .forEach(i -> told.add(entity + " " + entity.attribute(i) + " " + entity.value(i) + " " + entity.origin(i))));
        }
        return told;
    }

    /** Only the bytes after partition and topic are compared, so those must have the same place in every version. */
    @Test
    void recordsBeginWithPartitionAndTopic() {
        for (int key : List.of(Partitions.CREATE, Partitions.CHANGE)) {
            for (int version = 0; version <= Schemas.builtIn().highestVersion(key).orElseThrow(); version++) {
                for (RecordSchema layout : Schemas.builtIn().layouts(key, version)) {
                    assertEquals(List.of(RecordSchema.Kind.INT32, RecordSchema.Kind.UUID),
                        List.of(layout.struct.fields[0].kind, layout.struct.fields[1].kind), layout.name + " " + version);
                    assertTrue(layout.struct.fields[0].tag < 0 && layout.struct.fields[1].tag < 0);
                }
            }
        }
    }
}
