package kraftaudit.replay.state;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;

/**
 * The partitions of a topic by number. Kafka numbers them from 0, so an array finds them fastest. A number far beyond the others,
 * which only a damaged log can have, goes to a map.
 */
final class PartitionTable {
    private static final int SPARE = 1 << 10;

    private PartitionEntity[] dense = {};
    private TreeMap<Integer, PartitionEntity> sparse;
    private int count;

    /** The partition with a number, or null. */
    PartitionEntity get(int number) {
        if (number >= 0 && number < dense.length && dense[number] != null) {
            return dense[number];
        }
        return sparse == null ? null : sparse.get(number);
    }

    void put(int number, PartitionEntity partition) {
        count++;
        if (number >= 0 && number < 2 * count + SPARE) {
            if (number >= dense.length) {
                PartitionEntity[] larger = new PartitionEntity[Math.max(number + 4, 2 * dense.length)];
                System.arraycopy(dense, 0, larger, 0, dense.length);
                dense = larger;
            }
            dense[number] = partition;
        } else {
            sparse = sparse == null ? new TreeMap<>() : sparse;
            sparse.put(number, partition);
        }
    }

    void remove(int number) {
        if (get(number) != null) {
            count--;
            if (number >= 0 && number < dense.length && dense[number] != null) {
                dense[number] = null;
            } else {
                sparse.remove(number);
            }
        }
    }

    int count() {
        return count;
    }

    /** In the order of their numbers. */
    List<PartitionEntity> all() {
        List<PartitionEntity> found = new ArrayList<>(count);
        for (PartitionEntity partition : dense) {
            if (partition != null) {
                found.add(partition);
            }
        }
        if (sparse != null) {
            found.addAll(sparse.values());
            found.sort(Comparator.comparingInt(Entity::partition));
        }
        return found;
    }
}
