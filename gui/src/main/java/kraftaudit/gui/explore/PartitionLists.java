package kraftaudit.gui.explore;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.Difference;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Partitions;
import kraftaudit.replay.state.Value;

/** Numbers the changes of partitions from 0, and lists the numbers of each topic and of each broker. */
final class PartitionLists {
    private static final int FIRST_ROOM = 4;

    /** Ascending numbers. */
    private static final class Numbers {
        private int[] numbers = new int[FIRST_ROOM];
        private int size;

        void add(int number) {
            if (size == numbers.length) {
                numbers = Arrays.copyOf(numbers, size + size / 2);
            }
            if (size == 0 || numbers[size - 1] != number) {
                numbers[size++] = number;
            }
        }

        int[] toArray() {
            return Arrays.copyOf(numbers, size);
        }
    }

    private record Topic(Entity entity, Numbers changes) {
    }

    private final Map<String, Numbers> ofTopics = new HashMap<>();
    private final Map<Integer, Numbers> ofBrokers = new HashMap<>();
    /** The topic that was last met with each {@link Entity#serial}. Looking up millions of names would mostly wait for memory. */
    private Topic[] bySerial = {};
    private int size;

    /** How many changes were added. */
    int size() {
        return size;
    }

    /** Lists a change under its topic, and under every broker that has a replica before or after it. */
    void add(Change change) {
        topicOf(change.entity()).changes().add(size);
        Difference replicas = change.of(Partitions.REPLICAS);
        addToBrokers(replicas.after());
        if (!replicas.before().equals(replicas.after())) {
            addToBrokers(replicas.before());
        }
        size++;
    }

    private Topic topicOf(Entity partition) {
        int serial = partition.serial();
        if (serial >= bySerial.length) {
            bySerial = Arrays.copyOf(bySerial, 2 * serial + 1);
        }
        Entity topic = partition.topic();
        if (bySerial[serial] == null || bySerial[serial].entity() != topic) {
            bySerial[serial] = new Topic(topic, ofTopics.computeIfAbsent(topic.name(), any -> new Numbers()));
        }
        return bySerial[serial];
    }

    private void addToBrokers(Value replicas) {
        if (replicas instanceof Value.Ids brokers) {
            for (int i = 0; i < brokers.count(); i++) {
                ofBrokers.computeIfAbsent(brokers.get(i), any -> new Numbers()).add(size);
            }
        }
    }

    /** The numbers of a scope's broker or topic, ascending. For a partition they are those of its whole topic. */
    int[] of(Scope scope) {
        Numbers listed = scope.broker().isPresent() ? ofBrokers.get(scope.broker().getAsInt())
            : scope.topic().map(ofTopics::get).orElse(null);
        return listed == null ? new int[0] : listed.toArray();
    }
}
