package kraftaudit.replay.state;

import java.util.Arrays;
import java.util.zip.CRC32C;
import kraftaudit.reader.batch.Batches;
import kraftaudit.reader.record.Cursor;

/**
 * What records have said. The checkpoints of a capture hold mostly the same records, and a node that restarts again and again
 * repeats its registration. So equal bytes are decoded only once. Fast path only: the state is the same without it.
 */
final class KnownRecords {
    /** Longer records are not kept, so that a hostile log cannot fill the memory. */
    private static final int LONGEST = 1 << 12;
    private static final int FEWEST = 1 << 10;
    private static final int MOST = 1 << 18;
    /** How many neighbouring places a record can have. */
    private static final int PROBES = 4;

    private final Said[] known;
    private final CRC32C crc = new CRC32C();
    private int hash;
    private int free;

    private record Said(int hash, int key, int version, byte[] bytes, Edit edit) {
    }

    /** @param expected how many records are worth keeping */
    KnownRecords(long expected) {
        known = new Said[4 * Integer.highestOneBit((int) Math.max(FEWEST, Math.min(MOST, expected)))];
    }

    /** What a record says, or null if it has to be decoded. */
    Edit find(Batches record) {
        Cursor message = record.message();
        crc.reset();
        crc.update(message.bytes(), message.index(), message.remaining());
        hash = (int) crc.getValue();
        for (int i = 0; i < PROBES; i++) {
            free = hash + i & known.length - 1;
            Said said = known[free];
            if (said == null) {
                return null;
            }
            if (said.hash == hash && said.key == record.key() && said.version == record.version()
                && Arrays.equals(said.bytes, 0, said.bytes.length, message.bytes(), message.index(), message.endIndex())) {
                return said.edit;
            }
        }
        return null;
    }

    /** Remembers the record that {@link #find} has just missed. */
    void keep(Batches record, Edit edit) {
        Cursor message = record.message();
        if (message.remaining() <= LONGEST) {
            known[free] = new Said(hash, record.key(), record.version(),
                Arrays.copyOfRange(message.bytes(), message.index(), message.endIndex()), edit);
        }
    }
}
