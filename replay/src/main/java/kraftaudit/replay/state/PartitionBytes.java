package kraftaudit.replay.state;

import kraftaudit.reader.batch.Batches;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.reader.record.Cursor;

/**
 * Reads versions 0 to 2 of PartitionRecord and PartitionChangeRecord straight from their bytes. They are nearly all the records
 * of a large cluster. Fast path only: anything unusual is left to the decoder, which gives the same result.
 */
final class PartitionBytes {
    private static final int NEWEST_VERSION = 2;
    private static final int SUBJECT = 4 + 16;
    private static final int ISR_TAG = 0;
    private static final int LEADER_TAG = 1;
    /** The tagged fields of a plain change are not longer than this. */
    private static final int LONGEST_PLAIN = 64;
    private static final int KEPT = 1 << 12;
    /** The slot of each tag, and the first version that has it. */
    private static final int[] CHANGE_SLOTS = {PartitionState.ISR, PartitionState.LEADER, PartitionState.REPLICAS,
        PartitionState.REMOVING, PartitionState.ADDING, PartitionState.RECOVERY, PartitionState.ELR,
        PartitionState.LAST_KNOWN_ELR, PartitionState.DIRECTORIES};
    private static final int[] CHANGE_SINCE = {0, 0, 0, 0, 0, 0, 2, 2, 1};
    private static final int[] WHOLE_SLOTS = {PartitionState.RECOVERY, PartitionState.ELR, PartitionState.LAST_KNOWN_ELR};
    private static final int[] WHOLE_SINCE = {0, 2, 2};
    /** The untagged fields of a PartitionRecord. Version 0 lacks the last. */
    private static final int[] WHOLE_FIELDS = {PartitionState.REPLICAS, PartitionState.ISR, PartitionState.REMOVING,
        PartitionState.ADDING, PartitionState.LEADER, PartitionState.LEADER_EPOCH, PartitionState.PARTITION_EPOCH,
        PartitionState.DIRECTORIES};

    /** Recent ids by hash, so that partitions share them. */
    private final DirectoryId[] recent = new DirectoryId[KEPT];
    private final int[] scratch = new int[Byte.MAX_VALUE];
    private byte[] in;
    private int at;
    private int end;
    /** What the current record has set so far, as in {@link PartitionState}. */
    private final long[] packed = new long[PartitionState.SLOTS];
    private DirectoryId[] directories;
    private RareValues rare;
    private int touched;

    /** Adds a PartitionChangeRecord if it sets the ISR, the leader or both, and nothing else. Otherwise it returns false. */
    boolean readPlain(Batches record, PlainChanges changes) {
        Cursor message = record.message();
        byte[] bytes = message.bytes();
        int subject = message.index();
        int last = message.endIndex();
        int next = subject + SUBJECT + 1;
        if (record.version() < 0 || record.version() > NEWEST_VERSION || last - next < 3 || last - next > LONGEST_PLAIN) {
            return false;
        }
        int tags = bytes[next - 1];
        long isr = Packed.NONE;
        if (bytes[next] == ISR_TAG) {
            int count = bytes[next + 2] - 1;
            int length = 1 + 4 * count;
            if (count < 0 || bytes[next + 1] != length || last - next < 2 + length) {
                return false;
            }
            for (int i = 0; i < count; i++) {
                scratch[i] = Cursor.int32(bytes, next + 3 + 4 * i);
            }
            isr = Packed.ofIds(scratch, count);
            next += 2 + length;
            tags--;
        }
        long leader = Packed.NONE;
        if (last - next == 6 && bytes[next] == LEADER_TAG && bytes[next + 1] == 4) {
            leader = Packed.ofLeader(Cursor.int32(bytes, next + 2));
            next = last;
            tags--;
        }
        if (tags != 0 || next != last || isr == Packed.TOO_LARGE || leader == Packed.TOO_LARGE) {
            return false;
        }
        changes.add(Cursor.int64(bytes, subject + 4), Cursor.int64(bytes, subject + 12), Cursor.int32(bytes, subject), isr,
            leader);
        return true;
    }

    /** Returns null if the record has to be decoded. */
    PartitionEdit read(Batches record) {
        int version = record.version();
        if (version < 0 || version > NEWEST_VERSION) {
            return null;
        }
        Cursor message = record.message();
        int subject = message.index();
        in = message.bytes();
        at = subject + SUBJECT;
        end = message.endIndex();
        directories = null;
        rare = RareValues.NONE;
        touched = 0;
        boolean whole = record.key() == Partitions.CREATE;
        if (at >= end || message.remainingInFile() != end - subject || !fields(whole, version)) {
            return null;
        }
        PartitionState given = new PartitionState(given(PartitionState.ISR), given(PartitionState.LEADER),
            given(PartitionState.LEADER_EPOCH), given(PartitionState.PARTITION_EPOCH), given(PartitionState.REPLICAS),
            directories, rare);
        PartitionKey key = new PartitionKey(Cursor.int64(in, subject + 4), Cursor.int64(in, subject + 12),
            Cursor.int32(in, subject));
        return new PartitionEdit(key, whole, touched, given, null);
    }

    private long given(int slot) {
        return (touched & 1 << slot) == 0 ? Packed.NONE : packed[slot];
    }

    private boolean fields(boolean whole, int version) {
        if (!whole) {
            return tags(CHANGE_SLOTS, CHANGE_SINCE, version);
        }
        for (int i = 0; i < WHOLE_FIELDS.length - (version == 0 ? 1 : 0); i++) {
            if (!field(WHOLE_FIELDS[i])) {
                return false;
            }
        }
        return tags(WHOLE_SLOTS, WHOLE_SINCE, version);
    }

    private boolean tags(int[] slots, int[] since, int version) {
        int count = small();
        int last = -1;
        for (int i = 0; i < count; i++) {
            int tag = small();
            int length = small();
            int from = at;
            if (tag <= last || tag >= slots.length || version < since[tag] || !field(slots[tag]) || at - from != length) {
                return false;
            }
            last = tag;
        }
        return count >= 0 && at == end;
    }

    /** A number of one byte; negative if it is longer or missing. */
    private int small() {
        return at < end ? in[at++] : -1;
    }

    /** Like the methods that it calls, it returns false if the field is unusual. */
    private boolean field(int slot) {
        touched |= 1 << slot;
        return switch (slot) {
            case PartitionState.LEADER -> leader();
            case PartitionState.LEADER_EPOCH, PartitionState.PARTITION_EPOCH -> epoch(slot);
            case PartitionState.RECOVERY -> recovery(small());
            case PartitionState.DIRECTORIES -> placement(small() - 1);
            default -> list(slot, small() - 1);
        };
    }

    private boolean leader() {
        if (!numbers(1)) {
            return false;
        }
        packed[PartitionState.LEADER] = Packed.ofLeader(scratch[0]);
        return packed[PartitionState.LEADER] != Packed.TOO_LARGE;
    }

    private boolean epoch(int slot) {
        if (!numbers(1)) {
            return false;
        }
        packed[slot] = scratch[0];
        return true;
    }

    private boolean recovery(int state) {
        rare = rare.with(PartitionState.RECOVERY, Partitions.recovery(state));
        return state >= 0;
    }

    private boolean list(int slot, int count) {
        if (!numbers(count)) {
            return false;
        }
        boolean packs = slot == PartitionState.ISR || slot == PartitionState.REPLICAS;
        packed[slot] = Packed.ofIds(scratch, count);
        if (packs ? packed[slot] == Packed.TOO_LARGE : count > 0) {
            rare = rare.with(slot, new Value.Ids(scratch, count));
        }
        return true;
    }

    /** Reads numbers of four bytes into {@link #scratch}. */
    private boolean numbers(int count) {
        if (count < 0 || end - at < 4 * count) {
            return false;
        }
        for (int i = 0; i < count; i++) {
            scratch[i] = Cursor.int32(in, at + 4 * i);
        }
        at += 4 * count;
        return true;
    }

    private boolean placement(int count) {
        if (count < 0 || end - at < 16 * count) {
            return false;
        }
        DirectoryId[] ids = new DirectoryId[count];
        boolean assigned = false;
        for (int i = 0; i < count; i++) {
            ids[i] = directory(Cursor.int64(in, at), Cursor.int64(in, at + 8));
            assigned |= Partitions.isAssigned(ids[i]);
            at += 16;
        }
        directories = assigned ? ids : null;
        return true;
    }

    private DirectoryId directory(long most, long least) {
        int place = (int) least & KEPT - 1;
        DirectoryId id = recent[place];
        if (id == null || id.mostSignificant() != most || id.leastSignificant() != least) {
            id = new DirectoryId(most, least);
            recent[place] = id;
        }
        return id;
    }
}
