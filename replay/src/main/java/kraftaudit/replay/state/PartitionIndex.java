package kraftaudit.replay.state;

/**
 * The partitions of a state, by key. It is asked for nearly every record, and in a large cluster each step from one object to the
 * next misses the processor's cache. So the partitions are their own keys, in one array.
 */
final class PartitionIndex {
    private PartitionEntity[] partitions = new PartitionEntity[16];
    /** The hash of each key, so that a search reads no other partition than the one it finds. 0 where the place is free. */
    private int[] hashes = new int[partitions.length];
    private int size;
    private final int[] places = new int[PlainChanges.AT_ONCE];
    /** Depends on all that {@link #expect} reads, so that the compiler keeps those reads. */
    private long fetched;

    /** The partition, or null. */
    PartitionEntity get(long topicMost, long topicLeast, int number) {
        return partitions[place(topicMost, topicLeast, number)];
    }

    /** The partition of a change, or null. It is mostly where {@link #expect} has found it. */
    PartitionEntity get(PlainChanges changes, int change) {
        PartitionEntity expected = partitions[places[change & PlainChanges.AT_ONCE - 1]];
        long topicMost = changes.topicMost(change);
        long topicLeast = changes.topicLeast(change);
        int number = changes.partition(change);
        return expected != null && expected.is(topicMost, topicLeast, number) ? expected : get(topicMost, topicLeast, number);
    }

    /** See {@link Edit.Sink#expect}. Each loop goes one step further on the way to all these partitions. */
    void expect(int[] wanted, int from, int to) {
        int last = partitions.length - 1;
        long read = 0;
        for (int i = from; i < to; i++) {
            int place = wanted[i] & last;
            read += hashes[place] + (partitions[place] == null ? 0 : 1);
        }
        for (int i = from; i < to; i++) {
            places[i - from] = candidate(wanted[i] & last, wanted[i]);
        }
        for (int i = from; i < to; i++) {
            PartitionEntity partition = partitions[places[i - from]];
            read += partition == null ? 0 : partition.fetch();
        }
        fetched += read;
    }

    /** Replaces any partition with the same key. */
    void put(PartitionEntity partition) {
        makeRoom(size + 1);
        PartitionKey key = partition.key();
        int place = place(key);
        size += hashes[place] == 0 ? 1 : 0;
        partitions[place] = partition;
        hashes[place] = key.hash();
    }

    void makeRoom(int count) {
        if (2L * count <= partitions.length) {
            return;
        }
        PartitionEntity[] old = partitions;
        int[] oldHashes = hashes;
        partitions = new PartitionEntity[4 * Integer.highestOneBit(count - 1)];
        hashes = new int[partitions.length];
        for (int place = 0; place < old.length; place++) {
            if (oldHashes[place] != 0) {
                // An assignment would read the partition from memory, to check its class.
                System.arraycopy(old, place, partitions, claim(oldHashes[place]), 1);
            }
        }
    }

    void remove(PartitionEntity partition) {
        int place = place(partition.key());
        if (hashes[place] == 0) {
            return;
        }
        free(place);
        size--;
        // A search ends at a free place, so the partitions that follow are placed again.
        for (place = next(place); hashes[place] != 0; place = next(place)) {
            PartitionEntity moved = partitions[place];
            int hash = hashes[place];
            free(place);
            partitions[claim(hash)] = moved;
        }
    }

    private void free(int place) {
        partitions[place] = null;
        hashes[place] = 0;
    }

    /** Takes the first free place for a hash. */
    private int claim(int hash) {
        int place = candidate(hash & partitions.length - 1, 0);
        hashes[place] = hash;
        return place;
    }

    /** Where the partition is, or else the free place that it would get. */
    private int place(PartitionKey key) {
        return place(key.topicMost(), key.topicLeast(), key.partition());
    }

    private int place(long topicMost, long topicLeast, int number) {
        int hash = PartitionKey.hash(topicMost, topicLeast, number);
        int place = candidate(hash & partitions.length - 1, hash);
        while (hashes[place] != 0 && !partitions[place].is(topicMost, topicLeast, number)) {
            place = candidate(next(place), hash);
        }
        return place;
    }

    /** The first place from this one on that is free or has the hash. */
    private int candidate(int first, int hash) {
        int place = first;
        while (hashes[place] != hash && hashes[place] != 0) {
            place = next(place);
        }
        return place;
    }

    private int next(int place) {
        return place + 1 & partitions.length - 1;
    }
}
