package kraftaudit.replay.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import kraftaudit.reader.record.Schemas;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Replayed;
import kraftaudit.replay.branch.ReplayOptions;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.written.Batches;
import kraftaudit.written.Checkpoints;
import kraftaudit.written.DataValues;
import kraftaudit.written.NodeDirectory;
import kraftaudit.written.Slow;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.RemoveTopicRecord;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A record that agreed in one checkpoint is not trusted in the next if the log has overtaken it. */
@Slow
class AgreementTest {
    private final List<byte[]> log = new ArrayList<>();
    /** What a sound checkpoint holds, by topic number and a part of it. */
    private final Map<String, byte[]> sound = new LinkedHashMap<>();
    private final Map<String, Integer> epochs = new LinkedHashMap<>();
    /** Records that were sound once. */
    private final List<Map.Entry<String, byte[]>> overtaken = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void agreesExactlyWithTheSoundCheckpoints(long seed) throws IOException {
        Random random = new Random(seed);
        NodeDirectory node = new NodeDirectory();
        List<Boolean> expected = new ArrayList<>();
        for (int topic = 0; topic < 100; topic++) {
            create(topic);
        }
        for (int checkpoint = 0; checkpoint < 60; checkpoint++) {
            for (int changes = 1 + random.nextInt(3); changes > 0; changes--) {
                change(random);
            }
            List<byte[]> values = random.nextInt(3) == 0 ? wrong(random) : null;
            expected.add(values == null);
            values = values != null ? values : new ArrayList<>(sound.values());
            // Each process writes its maps in its own order.
            Collections.rotate(values, random.nextInt(4) == 0 ? random.nextInt(values.size()) : 0);
            node.checkpoint(log.size(), 1, Checkpoints.fixed(1, 1000, 1000, values.toArray(byte[][]::new)));
        }
        CaptureHistory history = Replayed.nodes(ReplayOptions.NONE, node.segment(0, log.toArray(byte[][]::new)));
        assertTrue(expected.contains(true) && expected.contains(false));
        assertEquals(expected, agreements(history, StateFold::readThoroughly));
        assertEquals(expected, agreements(history, fold -> { }));
        assertEquals(expected, agreements(history, StateFold::useSecondThread));
    }

    private static List<Boolean> agreements(CaptureHistory history, Consumer<StateFold> way) throws IOException {
        List<Boolean> found = new ArrayList<>();
        try (StateFold fold = new StateFold(history, history.main().orElseThrow(), Schemas.builtIn(), Replayed.profile(), true,
                new KeyNumbers())) {
            way.accept(fold);
            for (CheckpointFacts checkpoint : fold.checkpoints()) {
                fold.advance(checkpoint.id().endOffset(), Change.Listener.NONE);
                found.add(fold.agrees(checkpoint, Set.of()));
            }
        }
        return found;
    }

    /** With a record too few, one in place of another, or the one that the log has overtaken last. */
    private List<byte[]> wrong(Random random) {
        Map<String, byte[]> values = new LinkedHashMap<>(sound);
        List<String> keys = List.copyOf(sound.keySet());
        int index = random.nextInt(1, keys.size());
        switch (overtaken.isEmpty() ? 0 : random.nextInt(4)) {
            case 0 -> values.remove(keys.get(index));
            case 1 -> values.put(keys.get(index), values.get(keys.get(index - 1)));
            default -> values.put(overtaken.get(overtaken.size() - 1).getKey(), overtaken.get(overtaken.size() - 1).getValue());
        }
        return new ArrayList<>(values.values());
    }

    private void create(int topic) {
        append(put(topic + " topic", DataValues.topic("topic-" + topic, id(topic))));
        append(put(topic + " config", config(topic)));
        for (int partition = 0; partition < 3; partition++) {
            epochs.put(topic + " " + partition, 0);
            append(put(topic + " " + partition, partition(topic, partition, 0)));
        }
    }

    private void change(Random random) {
        int topic = random.nextInt(100);
        int partition = random.nextInt(3);
        if (!sound.containsKey(topic + " topic")) {
            create(topic);
            overtaken.clear();
        } else if (random.nextInt(5) == 0) {
            append(DataValues.of(new RemoveTopicRecord().setTopicId(id(topic)), 0));
            List.of("topic", "config", "0", "1", "2").forEach(part -> put(topic + " " + part, null));
        } else if (random.nextBoolean()) {
            append(put(topic + " config", config(topic)));
        } else {
            int epoch = epochs.merge(topic + " " + partition, 1, Integer::sum);
            append(DataValues.of(new PartitionChangeRecord().setTopicId(id(topic)).setPartitionId(partition).setIsr(isr(epoch)),
                0));
            put(topic + " " + partition, partition(topic, partition, epoch));
        }
    }

    private byte[] put(String key, byte[] value) {
        byte[] old = value == null ? sound.remove(key) : sound.put(key, value);
        if (old != null) {
            overtaken.add(Map.entry(key, old));
        }
        return value;
    }

    private void append(byte[] value) {
        log.add(Batches.data(log.size(), 1, 1000, value));
    }

    private byte[] config(int topic) {
        return DataValues.of(new ConfigRecord().setResourceType((byte) ConfigResource.TOPIC).setResourceName("topic-" + topic)
            .setName("retention.ms").setValue(Integer.toString(log.size())), 0);
    }

    private static byte[] partition(int topic, int partition, int epoch) {
        return DataValues.of(new PartitionRecord().setTopicId(id(topic)).setPartitionId(partition).setReplicas(List.of(1, 2))
            .setIsr(isr(epoch)).setLeader(1).setLeaderEpoch(0).setPartitionEpoch(epoch), 0);
    }

    private static List<Integer> isr(int epoch) {
        return epoch % 2 == 0 ? List.of(1, 2) : List.of(1);
    }

    private static Uuid id(int topic) {
        return new Uuid(7, topic);
    }
}
