package kraftaudit.replay.state;

/**
 * Something for each partition of a cluster, by topic id and number. It is asked for nearly every record, and in a large cluster
 * each step from one object to the next misses the processor's cache. So the values are their own keys, in one array.
 */
final class PartitionIndex<T extends PartitionIndex.Key> {
    /** Null where the place is free. */
    private Key[] values = new Key[16];
    private int size;

    /** Names a partition by the two halves of its topic's id, and its number. */
    interface Key {
        long topicMost();

        long topicLeast();

        int partition();
    }

    /** The value for a partition, or null. */
    T get(PartitionEdit edit) {
        return get(edit.topicMost(), edit.topicLeast(), edit.partition());
    }

    @SuppressWarnings("unchecked")
    T get(long topicMost, long topicLeast, int number) {
        return (T) values[place(topicMost, topicLeast, number)];
    }

    /** Replaces any value for the same partition. */
    void put(T value) {
        if (2 * size >= values.length) {
            Key[] old = values;
            values = new Key[2 * old.length];
            size = 0;
            for (Key moved : old) {
                if (moved != null) {
                    set(moved);
                }
            }
        }
        set(value);
    }

    void remove(Key key) {
        int place = place(key.topicMost(), key.topicLeast(), key.partition());
        if (values[place] == null) {
            return;
        }
        take(place);
        // A search ends at a free place, so the values that follow are placed again.
        for (place = next(place); values[place] != null; place = next(place)) {
            set(take(place));
        }
    }

    private Key take(int place) {
        Key value = values[place];
        values[place] = null;
        size--;
        return value;
    }

    private void set(Key value) {
        int place = place(value.topicMost(), value.topicLeast(), value.partition());
        size += values[place] == null ? 1 : 0;
        values[place] = value;
    }

    /** Where the partition is, or else the free place that it would get. */
    private int place(long most, long least, int number) {
        long mixed = (most * 0xd6e8feb86659fd93L + least) * 0x9e3779b97f4a7c15L + number;
        int place = (int) ((mixed ^ mixed >>> 32) * 0x9e3779b97f4a7c15L >>> 32) & values.length - 1;
        for (Key value = values[place]; value != null; value = values[place]) {
            if (value.topicLeast() == least && value.partition() == number && value.topicMost() == most) {
                break;
            }
            place = next(place);
        }
        return place;
    }

    private int next(int place) {
        return place + 1 & values.length - 1;
    }
}
