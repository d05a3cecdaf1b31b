package kraftaudit.replay.state;

import kraftaudit.reader.identity.DirectoryId;

/**
 * Something for each topic id. It is asked for every record of a partition, so the ids lie in one array: a {@code HashMap} would
 * need an object for the key, and two more reads from memory.
 */
final class IdTable<T> {
    /** The two halves of the id at each place. */
    private long[] ids = new long[2 * 16];
    /** Null where the place is free. */
    private Object[] values = new Object[16];
    private int size;

    /** The value of an id, or null. */
    @SuppressWarnings("unchecked")
    T get(long most, long least) {
        return (T) values[place(most, least)];
    }

    T get(DirectoryId id) {
        return get(id.mostSignificant(), id.leastSignificant());
    }

    void put(DirectoryId id, T value) {
        if (3 * size >= 2 * values.length) {
            long[] oldIds = ids;
            Object[] old = values;
            ids = new long[2 * oldIds.length];
            values = new Object[2 * old.length];
            size = 0;
            for (int i = 0; i < old.length; i++) {
                if (old[i] != null) {
                    set(oldIds[2 * i], oldIds[2 * i + 1], old[i]);
                }
            }
        }
        set(id.mostSignificant(), id.leastSignificant(), value);
    }

    void remove(DirectoryId id) {
        int place = place(id.mostSignificant(), id.leastSignificant());
        if (values[place] == null) {
            return;
        }
        take(place);
        // A search ends at a free place, so the ids that follow are placed again.
        for (place = next(place); values[place] != null; place = next(place)) {
            set(ids[2 * place], ids[2 * place + 1], take(place));
        }
    }

    private Object take(int place) {
        Object value = values[place];
        values[place] = null;
        size--;
        return value;
    }

    private void set(long most, long least, Object value) {
        int place = place(most, least);
        size += values[place] == null ? 1 : 0;
        ids[2 * place] = most;
        ids[2 * place + 1] = least;
        values[place] = value;
    }

    /** Where the id is, or else the free place that it would get. */
    private int place(long most, long least) {
        int place = (int) ((most * 0xd6e8feb86659fd93L + least) * 0x9e3779b97f4a7c15L >>> 32) & values.length - 1;
        while (values[place] != null && (ids[2 * place] != most || ids[2 * place + 1] != least)) {
            place = next(place);
        }
        return place;
    }

    private int next(int place) {
        return place + 1 & values.length - 1;
    }
}
