package kraftaudit.reader.archive;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/**
 * Describes a checkpoint by its differences from an earlier one. A delta is a series of steps, each with some new bytes and then
 * a range of the base. A general compressor is several times slower here, and does not save enough.
 */
final class Delta {
    /** A step has three numbers: of its new bytes, of the bytes in its range, and by how much the base is shifted further. */
    private static final int STEP_BYTES = 3 * (1 + Integer.BYTES);
    /** Marks a number that does not fit into one byte. */
    private static final int WIDE = 0xff;
    private static final int LONGEST = Character.MAX_VALUE;
    /** A shorter range would cost more than it saves. */
    private static final int SHORTEST = 12;
    private static final int HASHED = 3 * Long.BYTES;
    private static final int STRIDE = 16;
    private static final long MIX = 0x9E3779B97F4A7C15L;

    private final byte[] base;
    /** A position in the base for each hash. */
    private final int[] positions;

    Delta(byte[] base) {
        this.base = base;
        positions = new int[Integer.highestOneBit(base.length / STRIDE + 1) * 4];
        ByteBuffer bytes = ByteBuffer.wrap(base);
        for (int at = base.length - HASHED; at >= 0; at -= STRIDE) {
            positions[hash(bytes, at)] = at;
        }
    }

    /** Empty if the delta would be longer than a limit. */
    Optional<ByteBuffer> describe(byte[] file, int limit) {
        ByteBuffer delta = ByteBuffer.allocate(limit + STEP_BYTES + LONGEST);
        ByteBuffer bytes = ByteBuffer.wrap(file);
        int described = 0;
        int shift = 0;
        int at = 0;
        while (described < file.length && delta.position() <= limit) {
            // Most differences replace a few bytes, so the base usually goes on at the same distance.
            int from = at + shift;
            int length = common(file, at, from, SHORTEST);
            if (length == 0 && at - described >= SHORTEST && at + HASHED <= file.length) {
                from = positions[hash(bytes, at)];
                length = common(file, at, from, HASHED);
            }
            if (length == 0 && at < file.length && at - described < LONGEST) {
                at++;
                continue;
            }
            put(delta, at - described);
            put(delta, length);
            put(delta, from - at - shift);
            delta.put(file, described, at - described);
            shift = from - at;
            at += length;
            described = at;
        }
        return delta.position() <= limit ? Optional.of(delta.flip()) : Optional.empty();
    }

    /** Rebuilds the file that a delta describes. Most ranges are short, and much slower to copy from a mapped file. */
    static ByteBuffer apply(byte[] base, ByteBuffer delta, int fileLength) {
        byte[] file = new byte[fileLength];
        int shift = 0;
        int at = 0;
        while (delta.hasRemaining()) {
            int added = number(delta);
            int length = number(delta);
            shift += number(delta);
            delta.get(file, at, added);
            at += added;
            if (length > 0) {
                System.arraycopy(base, at + shift, file, at, length);
            }
            at += length;
        }
        return ByteBuffer.wrap(file);
    }

    private static void put(ByteBuffer delta, int number) {
        if (number >= 0 && number < WIDE) {
            delta.put((byte) number);
        } else {
            delta.put((byte) WIDE).putInt(number);
        }
    }

    private static int number(ByteBuffer delta) {
        int first = Byte.toUnsignedInt(delta.get());
        return first == WIDE ? delta.getInt() : first;
    }

    /** How many bytes are equal in the file and the base; 0 if they are fewer than a minimum. */
    private int common(byte[] file, int at, int from, int minimum) {
        int most = Math.min(LONGEST, Math.min(file.length - at, base.length - from));
        if (most < minimum || file[at] != base[from]) {
            return 0;
        }
        int mismatch = Arrays.mismatch(file, at, at + most, base, from, from + most);
        int equal = mismatch < 0 ? most : mismatch;
        return equal < minimum ? 0 : equal;
    }

    private int hash(ByteBuffer bytes, int at) {
        long mixed = 0;
        for (int i = 0; i < HASHED; i += Long.BYTES) {
            mixed = (Long.rotateLeft(mixed, Integer.SIZE) + bytes.getLong(at + i)) * MIX;
        }
        return (int) (mixed >>> Integer.SIZE) & positions.length - 1;
    }
}
