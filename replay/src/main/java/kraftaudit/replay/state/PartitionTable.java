package kraftaudit.replay.state;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Something for each partition of a topic, by number. Kafka numbers them from 0, so an array finds them fastest. A number far
 * beyond the others goes to a map.
 */
final class PartitionTable<T> {
    private static final int SPARE = 1 << 10;

    private Object[] dense = {};
    private TreeMap<Integer, T> sparse;
    private int count;

    /** The partition with a number, or null. */
    @SuppressWarnings("unchecked")
    T get(int number) {
        if (number >= 0 && number < dense.length && dense[number] != null) {
            return (T) dense[number];
        }
        return sparse == null ? null : sparse.get(number);
    }

    void put(int number, T partition) {
        count++;
        if (number >= 0 && number < 2 * count + SPARE) {
            if (number >= dense.length) {
                dense = Arrays.copyOf(dense, Math.max(number + 4, 2 * dense.length));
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

    boolean anyMatch(Predicate<? super T> wanted) {
        for (int number = 0; number < dense.length; number++) {
            T partition = get(number);
            if (partition != null && wanted.test(partition)) {
                return true;
            }
        }
        return sparse != null && sparse.values().stream().anyMatch(wanted);
    }

    /** In the order of their numbers. */
    List<T> all() {
        List<T> found = new ArrayList<>(sparse == null ? List.of() : sparse.headMap(0).values());
        for (int number = 0; number < dense.length; number++) {
            if (get(number) != null) {
                found.add(get(number));
            }
        }
        if (sparse != null) {
            found.addAll(sparse.tailMap(dense.length).values());
        }
        return found;
    }
}
