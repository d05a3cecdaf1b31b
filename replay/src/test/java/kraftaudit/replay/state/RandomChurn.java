package kraftaudit.replay.state;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import kraftaudit.written.Batches;
import kraftaudit.written.Checkpoints;
import kraftaudit.written.DataValues;
import kraftaudit.written.NodeDirectory;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.RemoveTopicRecord;
import org.apache.kafka.metadata.PartitionRegistration;

/**
 * A log that mostly changes ISRs and leaders, with everything in between that makes such a change more than routine. Kafka's own
 * class keeps the partitions for its checkpoints.
 */
final class RandomChurn {
    private static final int TOPICS = 12;
    private static final int BATCHES = 1500;
    /** The leader in a record that leaves it as it is. */
    private static final int SAME_LEADER = -2;

    /** What a node holds of the log. */
    enum Copy { WHOLE, BEGINS_LATE, WITH_GAP }

    private final Random random;
    private final Map<Integer, List<PartitionRegistration>> topics = new TreeMap<>();
    private final Map<Integer, byte[]> settings = new TreeMap<>();
    private final List<byte[]> values = new ArrayList<>();

    RandomChurn(long seed) {
        random = new Random(seed);
    }

    NodeDirectory node(Copy copy) {
        NodeDirectory node = new NodeDirectory();
        long offset = 0;
        values.addAll(brokers());
        for (int part = 0; part < 5; part++) {
            long base = offset;
            List<byte[]> batches = new ArrayList<>();
            while (batches.size() < BATCHES / 5) {
                for (int steps = 1 + random.nextInt(20); steps > 0; steps--) {
                    step(random.nextInt(TOPICS));
                }
                batches.add(Batches.data(offset, 1, 1000 + offset, values.toArray(byte[][]::new)));
                offset += values.size();
                values.clear();
            }
            if (!(part == 0 && copy == Copy.BEGINS_LATE || part == 1 && copy == Copy.WITH_GAP)) {
                node.segment(base, batches.toArray(byte[][]::new));
            }
            if (part == 2 || part == 3) {
                node.checkpoint(offset, 1, checkpoint());
            }
        }
        return node;
    }

    private void step(int topic) {
        int choice = random.nextInt(400);
        if (!topics.containsKey(topic)) {
            create(topic);
        } else if (choice == 0) {
            values.add(DataValues.of(new RemoveTopicRecord().setTopicId(id(topic)), 0));
            topics.remove(topic);
            settings.remove(topic);
        } else if (choice < 4 && topic > 2) {
            settings.put(topic, DataValues.of(new ConfigRecord().setResourceType((byte) ConfigResource.TOPIC)
                .setResourceName("topic-" + topic).setName("min.insync.replicas").setValue("" + random.nextInt(1, 5)), 0));
            values.add(settings.get(topic));
        } else {
            int number = random.nextInt(topics.get(topic).size());
            PartitionRegistration partition = topics.get(topic).get(number);
            PartitionChangeRecord record = change(partition).setTopicId(id(topic)).setPartitionId(number);
            topics.get(topic).set(number, partition.merge(record));
            values.add(DataValues.of(record, 2));
        }
    }

    /** A deleted topic comes back with its old id, so a partition that was looked up early can be out of date. */
    private void create(int topic) {
        values.add(DataValues.topic("topic-" + topic, id(topic)));
        topics.put(topic, new ArrayList<>());
        for (int number = 0; number < 4 + topic; number++) {
            PartitionRecord record = record(topic, number).setReplicas(List.of(1, 2, 3)).setIsr(List.of(1, 2, 3)).setLeader(1)
                .setLeaderEpoch(0).setPartitionEpoch(0);
            topics.get(topic).add(new PartitionRegistration(record));
            values.add(DataValues.of(record, 0));
        }
    }

    private PartitionChangeRecord change(PartitionRegistration partition) {
        PartitionChangeRecord record = new PartitionChangeRecord();
        int choice = random.nextInt(100);
        if (choice == 0 || partition.addingReplicas.length > 0 && choice < 40) {
            return record.setAddingReplicas(choice == 0 ? List.of(3) : List.of());
        }
        if (choice == 1 || partition.elr.length > 0 && choice < 40) {
            return record.setEligibleLeaderReplicas(choice == 1 ? List.of(2) : List.of());
        }
        List<Integer> brokers = new ArrayList<>(List.of(1, 2, 3));
        Collections.shuffle(brokers, random);
        record.setLeader(random.nextBoolean() ? SAME_LEADER : brokers.get(0));
        if (choice < 5) {
            return record.setLeader(PartitionState.NO_LEADER);
        }
        return choice < 20 ? record : record.setIsr(brokers.subList(0, Math.min(3, 1 + random.nextInt(5))));
    }

    private byte[] checkpoint() {
        List<byte[]> all = new ArrayList<>(brokers());
        topics.forEach((topic, partitions) -> {
            all.add(DataValues.topic("topic-" + topic, id(topic)));
            for (int number = 0; number < partitions.size(); number++) {
                PartitionRegistration partition = partitions.get(number);
                all.add(DataValues.of(record(topic, number).setReplicas(list(partition.replicas)).setIsr(list(partition.isr))
                    .setAddingReplicas(list(partition.addingReplicas)).setLeader(partition.leader)
                    .setEligibleLeaderReplicas(partition.elr.length == 0 ? null : list(partition.elr))
                    .setLeaderEpoch(partition.leaderEpoch).setPartitionEpoch(partition.partitionEpoch), 2));
            }
        });
        all.addAll(settings.values());
        return Checkpoints.fixed(1, 1000, 1000, all.toArray(byte[][]::new));
    }

    /** They stay online, so a replica that is missing from an ISR at the end is reported with the record that dropped it. */
    private static List<byte[]> brokers() {
        return Stream.of(1, 2, 3).map(id -> DataValues.registerBroker(id, id, new Uuid(8, id), false)).toList();
    }

    private static PartitionRecord record(int topic, int number) {
        return new PartitionRecord().setTopicId(id(topic)).setPartitionId(number);
    }

    private static List<Integer> list(int[] ids) {
        return Arrays.stream(ids).boxed().toList();
    }

    private static Uuid id(int topic) {
        return new Uuid(7, topic);
    }
}
