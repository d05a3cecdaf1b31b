package kraftaudit.replay.state;

import java.util.Arrays;
import java.util.zip.CRC32C;
import kraftaudit.reader.batch.Batches;
import kraftaudit.reader.record.Cursor;

/**
 * Gives equal records the same number, counting from 0. The checkpoints of a capture hold mostly the same records in the same
 * order, and a node that restarts again and again repeats its registration. So equal bytes are decoded only once. Fast path only:
 * the state is the same without it.
 */
final class KnownRecords {
    /** The number of a record that is not kept. */
    static final int NONE = -1;

    /** Longer records are not kept. */
    private static final int LONGEST = 1 << 12;
    /** How many neighbouring places a record can have. */
    private static final int PROBES = 32;
    /** About what the arrays here, and those that are indexed by the numbers, need for a record besides its bytes. */
    private static final int OVERHEAD = 64;

    private final long room;
    private final CRC32C crc = new CRC32C();
    /** The messages, one after the other. */
    private byte[] bytes = new byte[2 * LONGEST];
    /** By number: where the message begins, its key and version, its hash, and the record that last came after it. */
    private int[] starts = new int[1 << 8];
    private long[] types = new long[starts.length];
    private int[] hashes = new int[starts.length];
    private int[] followers = new int[starts.length];
    /** Numbers plus 1, by hash. */
    private int[] table = new int[2 * starts.length];
    private int count;
    /** How many are in the table. */
    private int filed;
    private int last;

    /** @param room how many bytes of memory it may fill */
    KnownRecords(long room) {
        this.room = room;
    }

    /**
     * Makes room for a checkpoint at once, and for the next ones if they are a little longer. Growing step by step would take
     * twice the memory.
     */
    void makeRoom(long length) {
        if (bytes.length < Math.min(length, room) + LONGEST) {
            bytes = Arrays.copyOf(bytes, (int) Math.min(length + length / 8, room) + LONGEST);
        }
    }

    /** Whether it takes no new records. */
    boolean isFull() {
        return starts[count] + (long) count * OVERHEAD >= room;
    }

    /** The number of the current record, which must have a key; or {@link #NONE}. */
    int numberOf(Batches record) {
        if (record.messageLength() > LONGEST) {
            return NONE;
        }
        Cursor message = record.message();
        long type = (long) record.key() << 32 | record.version() & 0xffff_ffffL;
        int number = followers[last];
        if (number >= count || !matches(number, type, message)) {
            number = record.key() == Partitions.CREATE ? inPlaceOf(number, type, message) : search(type, message);
            if (number == NONE) {
                return NONE;
            }
            followers[last] = number;
        }
        last = number;
        return number;
    }

    private boolean matches(int number, long type, Cursor message) {
        return types[number] == type
            && Arrays.equals(bytes, starts[number], starts[number + 1], message.bytes(), message.index(), message.endIndex());
    }

    /**
     * Partitions keep their order after their topic. So a record of one that does not follow as before is new, and is not looked
     * for: they are most of a checkpoint.
     */
    private int inPlaceOf(int displaced, long type, Cursor message) {
        if (isFull()) {
            last = displaced;
            return NONE;
        }
        int number = add(type, message);
        followers[number] = followers[displaced];
        return number;
    }

    private int search(long type, Cursor message) {
        crc.reset();
        crc.update(message.bytes(), message.index(), message.remaining());
        int hash = (int) crc.getValue();
        for (int i = 0; i < PROBES; i++) {
            int place = hash + i & table.length - 1;
            int number = table[place] - 1;
            if (number == NONE) {
                return isFull() ? NONE : file(add(type, message), place, hash);
            }
            if (hashes[number] == hash && matches(number, type, message)) {
                return number;
            }
        }
        return NONE;
    }

    private int add(long type, Cursor message) {
        int start = starts[count];
        if (start + LONGEST > bytes.length) {
            bytes = Arrays.copyOf(bytes, (int) Math.min(bytes.length + bytes.length / 2L + LONGEST, room + LONGEST));
        }
        System.arraycopy(message.bytes(), message.index(), bytes, start, message.remaining());
        types[count] = type;
        starts[++count] = start + message.remaining();
        if (count == starts.length - 1) {
            grow();
        }
        return count - 1;
    }

    private void grow() {
        starts = Arrays.copyOf(starts, 2 * starts.length);
        types = Arrays.copyOf(types, starts.length);
        hashes = Arrays.copyOf(hashes, starts.length);
        followers = Arrays.copyOf(followers, starts.length);
    }

    /** Puts a record into the table, and returns its number. */
    private int file(int number, int place, int hash) {
        hashes[number] = hash;
        table[place] = number + 1;
        if (2 * ++filed >= table.length) {
            growTable();
        }
        return number;
    }

    private void growTable() {
        int[] old = table;
        table = new int[2 * old.length];
        for (int entry : old) {
            if (entry == 0) {
                continue;
            }
            int place = hashes[entry - 1] & table.length - 1;
            while (table[place] != 0) {
                place = place + 1 & table.length - 1;
            }
            table[place] = entry;
        }
    }
}
