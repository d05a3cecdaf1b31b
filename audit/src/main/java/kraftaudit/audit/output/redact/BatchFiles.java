package kraftaudit.audit.output.redact;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;
import kraftaudit.audit.remedy.repair.BatchEncoder;
import kraftaudit.reader.batch.BatchHeader;
import kraftaudit.reader.batch.Batches;
import kraftaudit.reader.batch.Damage;
import kraftaudit.reader.batch.Region;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.stored.StoredFiles;

/** Copies segments and checkpoints. A damaged region becomes a bare header with the same kind of damage, and the same offsets. */
final class BatchFiles {
    /** Stand for any number of zeros, which are as long as the records that they have overwritten. */
    private static final int ZEROS = 4096;
    private static final int BLOCK = 1 << 18;
    private static final int NO_OP = 20;
    private static final int NO_OP_LENGTH = 72;
    private static final int LENGTH_AT = 8;
    private static final int MAGIC_AT = 16;
    private static final int CHECKSUM_AT = 17;
    private static final int COMPRESSION_AT = 22;
    private static final int COUNT_AT = 57;

    private final RecordRedactor records;
    private final LongConsumer progress;
    private byte[] buffer = new byte[BLOCK];
    private final Map<Path, Long> soundEnds = new HashMap<>();
    private long damagedRegions;

    BatchFiles(RecordRedactor records, LongConsumer progress) {
        this.records = records;
        this.progress = progress;
    }

    long damagedRegions() {
        return damagedRegions;
    }

    /** The offset at which a file ends, or its first damage begins; 0 if it was not copied. */
    long soundEnd(Path file) {
        return soundEnds.getOrDefault(file, 0L);
    }

    void copy(CapturedFile file, OutputStream out, Positions positions) throws IOException {
        Batches batches = Batches.open(file);
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(StoredFiles.open(file.path()), BLOCK))) {
            Optional<Region> region;
            do {
                copySound(batches, in, out, positions);
                long expected = batches.nextOffset().orElse(0);
                soundEnds.putIfAbsent(file.path(), expected);
                region = batches.nextRegion();
                if (region.isPresent()) {
                    replace(region.get(), expected, batches.position() == batches.readable(), out, positions);
                    skip(in, region.get().length());
                }
            } while (region.isPresent());
            positions.endsAt(batches.readable());
        }
    }

    private void copySound(Batches batches, DataInputStream in, OutputStream out, Positions positions) throws IOException {
        int idle = 0;
        while (batches.nextBatch()) {
            int length = batches.batchLength();
            if (idle + length <= BLOCK && isNoOp(batches)) {
                idle += length;
                continue;
            }
            out.write(read(in, idle), 0, idle);
            idle = 0;
            Optional<byte[]> changed = records.redacted(batches, read(in, length));
            if (changed.isPresent()) {
                out.write(changed.get());
                positions.replaced(batches.batchPosition(), length, changed.get().length);
            } else {
                out.write(buffer, 0, length);
            }
        }
        out.write(read(in, idle), 0, idle);
    }

    /** Such batches are most of a log, and have no room for anything else. They are copied many at a time. */
    private static boolean isNoOp(Batches batch) throws IOException {
        return batch.batchLength() == NO_OP_LENGTH && batch.nextRecord() && batch.key() == NO_OP && batch.messageLength() == 1;
    }

    private byte[] read(DataInputStream in, int length) throws IOException {
        buffer = buffer.length < length ? new byte[length] : buffer;
        in.readFully(buffer, 0, length);
        progress.accept(length);
        return buffer;
    }

    private void skip(InputStream in, long length) throws IOException {
        in.skipNBytes(length);
        progress.accept(length);
    }

    private void replace(Region region, long expected, boolean isLast, OutputStream out, Positions positions) throws IOException {
        byte[] standIn = new byte[ZEROS];
        if (region instanceof Damage damage) {
            damagedRegions++;
            standIn = standIn(damage, expected, isLast);
        }
        out.write(standIn);
        positions.replaced(region.position(), region.length(), standIn.length);
    }

    /** The header of a region without a known place can be any bytes, even a secret, so nothing is taken from it. */
    private static byte[] standIn(Damage damage, long expected, boolean isLast) {
        boolean hasPlace = damage.baseOffset().isPresent();
        long base = damage.baseOffset().orElse(expected);
        int count = hasPlace ? (int) (damage.endOffset().orElseThrow() - base) : 0;
        int epoch = hasPlace || damage.reason() == Damage.Reason.TORN ? damage.epoch().orElse(0) : 0;
        ByteBuffer header = ByteBuffer.wrap(BatchEncoder.withoutRecords(base, count, epoch));
        if (!hasPlace && damage.reason() != Damage.Reason.UNDECODABLE) {
            // A count that contradicts the offsets keeps the stand-in from getting a place.
            header.putInt(COUNT_AT, 1);
        }
        if (damage.reason() == Damage.Reason.UNSUPPORTED && !damage.field().equals("magic")) {
            header.put(COMPRESSION_AT, (byte) 1);
        }
        BatchEncoder.withLengthAndChecksum(header.array());
        if (!damage.checksumSound()) {
            header.putInt(CHECKSUM_AT, ~header.getInt(CHECKSUM_AT));
        }
        if (damage.reason() == Damage.Reason.TORN) {
            header.putInt(LENGTH_AT, BatchHeader.LENGTH - BatchHeader.PREFIX + ZEROS);
            return Arrays.copyOf(header.array(), BatchHeader.LENGTH + (isLast ? 0 : ZEROS));
        }
        if (damage.field().equals("baseOffset")) {
            header.putLong(0, -1);
        } else if (damage.reason() == Damage.Reason.FRAMING) {
            header.putInt(LENGTH_AT, 0);
        } else if (damage.field().equals("magic")) {
            header.put(MAGIC_AT, (byte) -1);
        }
        return header.array();
    }
}
