package kraftaudit.reader.batch;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HexFormat;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.zip.CRC32C;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileNames;
import kraftaudit.reader.capture.SystemReason;
import kraftaudit.reader.event.Place;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.reader.record.Cursor;
import kraftaudit.reader.record.Decoder;
import kraftaudit.reader.record.FieldVisitor;
import kraftaudit.reader.record.Malformed;
import kraftaudit.reader.record.MessageHead;
import kraftaudit.reader.stored.StoredFiles;

/**
 * Moves over the sound batches of a segment or checkpoint, and over the records of each:
 *
 * <pre>
 * Batches batches = Batches.open(scan, from, to);
 * while (batches.nextBatch()) {
 *     while (batches.nextRecord()) {
 *         ... batches.offset(), batches.key(), batches.decode(decoder, values)
 *     }
 * }
 * </pre>
 *
 * <p>Everything that reads a log uses this class, so that all agree which bytes are a sound batch and which offset a record
 * has: the base offset plus the record's index, as in Kafka's own reader. No object is created for a batch or record; the
 * methods answer for the current one. Not safe for use by several threads, but several instances can read the same file
 * ({@link #beside}).
 */
public final class Batches {
    /** The key of a record that has none, or whose key cannot be read. */
    public static final int NO_KEY = Integer.MIN_VALUE;

    /** Bytes copied at a time. Java reads arrays fast from the start, but mapped files only after a while. */
    private static final int WINDOW = 64 << 10;
    private static final int LEAST_WINDOW = 2 << 10;
    /** Longer batches are read in several pieces, which stay in the processor's cache. */
    private static final int LONGEST_WINDOW = 2 * WINDOW;

    /** Where a batch of {@link IdleBatches#LENGTH} bytes has these 8 bytes if its record is a NoOp. */
    private static final int NO_OP_AT = 64;
    private static final long NO_OP = 0x0001_0801_1400_0000L;

    /** Length of the shortest value: three numbers, and the tag buffer of a message without fields. */
    private static final int LEAST_VALUE = 4;
    /** Length of the shortest usual record, without its length field. */
    private static final int LEAST_USUAL = LEAST_VALUE + 6;

    private final CapturedFile file;
    private final ByteBuffer bytes;
    private final int length;
    private final long beyond;
    private final OptionalLong named;
    private final CRC32C crc = new CRC32C();
    private final RecordFrames frames;
    private final BatchSearch search;
    private final DamageFinder damages;
    private final MessageHead head = new MessageHead();
    private final Cursor value = new Cursor();

    /** A copy of the file's bytes from position windowFrom to windowTo. */
    private byte[] window = new byte[0];
    private int windowFrom;
    private int windowTo;

    /** For a scanned file: the runs of sound batches that are still to be read, and the offsets wanted. */
    private final Deque<Run> runs = new ArrayDeque<>();
    private Marks marks = Marks.NONE;
    private long from;
    private long to = Long.MAX_VALUE;
    /** Batches before this position are known to be sound. */
    private int soundTo;
    private boolean onlyKnown;
    private boolean withoutNoOps;
    /** Position of the last batch that {@link #nextBatch} looked at since {@link #seek}; -1 if there is none. */
    private int lookedAt = -1;

    private int next;
    private int unsoundAt = -1;
    private boolean ended;
    /** End offset of the region read last, if its offsets are known, and whether a sound batch was read last. */
    private OptionalLong endBefore;
    private boolean afterSound;

    private int batchAt;
    private int batchEnd;
    private long baseOffset;
    private int epoch;
    private int attributes;
    private int lastOffsetDelta;
    private long baseTimestamp;
    private long maxTimestamp;
    private int count;
    private int checksum;

    private boolean thorough;
    private int index;
    private int recordAt;
    private int nextRecord;
    /** Whether the current record's frame is as KRaft writes it. If so, {@link #frames} belongs to another record. */
    private boolean usual;
    private int valueAt;
    private int valueEnd;
    private int messageAt;
    private int key;
    private int version;
    private Malformed fault;

    /**
     * Reads bytes that have not been scanned yet.
     *
     * @param bytes  the file from its first byte, big-endian; position and limit are not used
     * @param beyond bytes of the file after those in the buffer
     */
    Batches(CapturedFile file, ByteBuffer bytes, long beyond) {
        this.file = file;
        this.bytes = bytes;
        this.length = bytes.limit();
        this.beyond = beyond;
        this.named = FileNames.baseOffset(file);
        this.frames = new RecordFrames(bytes);
        this.search = new BatchSearch(bytes);
        this.damages = new DamageFinder(bytes, beyond, search, frames, named);
        this.endBefore = named;
        this.ended = length == 0 && beyond == 0;
    }

    /**
     * Opens a whole file. {@link #nextBatch} checks every batch; if it returns false, {@link #nextRegion} says what is there
     * instead.
     *
     * @throws IOException if the system refuses; the message is the reason, without a path
     */
    public static Batches open(CapturedFile file) throws IOException {
        try (FileChannel channel = FileChannel.open(file.path(), StandardOpenOption.READ)) {
            long length = channel.size();
            ByteBuffer bytes = map(file, channel, length);
            return new Batches(file, bytes, length - bytes.limit());
        } catch (IOException refused) {
            throw new IOException(SystemReason.of(refused), refused);
        }
    }

    /** Maps a file up to the longest length that a segment can have: Kafka's positions in it have 32 bits. */
    static ByteBuffer map(CapturedFile file, FileChannel channel, long length) throws IOException {
        Optional<ByteBuffer> stored = StoredFiles.bytesOf(file.path());
        if (stored.isPresent()) {
            return stored.get();
        }
        int mapped = (int) Math.min(length, Integer.MAX_VALUE);
        return mapped == 0 ? ByteBuffer.allocateDirect(0).asReadOnlyBuffer()
            : file.mappings().map(file.path(), channel, mapped);
    }

    /**
     * Opens a scanned file, to read the sound batches that hold an offset in {@code [from, to)} and the records at those
     * offsets.
     *
     * @throws IOException if the system refuses to read the file; {@link #nextBatch} and {@link #nextRecord} throw it too if
     *                     the file has changed since the scan
     */
    public static Batches open(Scan scan, long from, long to) throws IOException {
        boolean some = scan.regions().stream().anyMatch(r -> r instanceof Run run && run.baseOffset() < to
            && run.endOffset() > from);
        Batches batches = some ? open(scan.file()) : new Batches(scan.file(), ByteBuffer.allocate(0), 0);
        batches.marks = scan.fingerprints().marks();
        batches.seek(scan.regions(), from, to);
        return batches;
    }

    /** Like {@link #open(Scan, long, long)}, for a file that is already open. Reads only the runs among these regions. */
    public void seek(Iterable<? extends Region> regions, long fromOffset, long toOffset) {
        runs.clear();
        for (Region region : regions) {
            if (region instanceof Run run && run.baseOffset() < toOffset && run.endOffset() > fromOffset) {
                runs.add(run);
            }
        }
        from = fromOffset;
        to = toOffset;
        onlyKnown = true;
        soundTo = 0;
        next = 0;
        lookedAt = -1;
        endBatch();
    }

    /** Continues with later offsets where reading has stopped after {@link #seek} to one run, instead of at the run's start. */
    public void seekOn(long fromOffset, long toOffset) {
        from = fromOffset;
        to = toOffset;
        next = lookedAt < 0 ? next : lookedAt;
        endBatch();
    }

    /** Another instance for the same bytes, to use in another thread. Call {@link #within} to tell it where to read. */
    public Batches beside() {
        return new Batches(file, bytes, beyond);
    }

    /** Continues with the batches in this range, which another instance found to be sound. */
    public void within(int position, int end) {
        onlyKnown = true;
        next = position;
        soundTo = end;
        endBatch();
    }

    /** Skips batches that only have a NoOp. These are nearly all of the log of an idle cluster. */
    public Batches withoutNoOps() {
        withoutNoOps = true;
        return this;
    }

    /** Reads every record without the fast path. The result must be the same. */
    void readThoroughly() {
        thorough = true;
    }

    private void endBatch() {
        count = 0;
        index = 0;
    }

    // ---- the file ----

    /** The file. */
    public CapturedFile file() {
        return file;
    }

    /** Number of bytes that can be read: all up to the longest length that a segment can have. */
    public int readable() {
        return length;
    }

    /** The base offset in the name of a segment; empty if the name has none. 0 for checkpoints, which have their own offsets. */
    public OptionalLong namedOffset() {
        return named;
    }

    /** Position after what was read last. */
    public int position() {
        return next;
    }

    /** The offset after what was read last; empty if unknown. */
    public OptionalLong nextOffset() {
        return afterSound ? OptionalLong.of(endOffset()) : endBefore;
    }

    /** Bytes of the file as hexadecimal digits. */
    public String hex(int position, int count) {
        byte[] some = new byte[count];
        bytes.get(position, some);
        return HexFormat.of().formatHex(some);
    }

    private static IOException changed(Throwable cause) {
        return new IOException(cause instanceof InternalError ? "became shorter while it was read" : "changed while it was read",
            cause);
    }

    // ---- from batch to batch ----

    /**
     * Moves to the next sound batch, before its first record. Returns false at the end. In a whole file it also returns false
     * if the next bytes are not a sound batch; then {@link #nextRegion} skips them.
     *
     * @throws IOException if the file has changed since it was scanned, or changes while it is read
     */
    public boolean nextBatch() throws IOException {
        try {
            return onlyKnown ? nextKnown() : next < length && next != unsoundAt && !ended && checked();
        } catch (InternalError unmapped) {
            // The virtual machine throws this if a mapped page no longer exists.
            throw changed(unmapped);
        }
    }

    private boolean checked() {
        if (!isSound(next)) {
            unsoundAt = next;
            return false;
        }
        next = batchEnd;
        afterSound = true;
        return true;
    }

    private boolean nextKnown() throws IOException {
        while (true) {
            if (next >= soundTo) {
                if (runs.isEmpty()) {
                    return false;
                }
                next = marks.before(from, runs.peek());
                soundTo = Math.toIntExact(runs.peek().position() + runs.remove().length());
                if (soundTo > length) {
                    throw changed(new IndexOutOfBoundsException(soundTo));
                }
            }
            if (withoutNoOps && passNoOps()) {
                continue;
            }
            if (!BatchHeader.fits(bytes, next, soundTo)) {
                throw changed(new IndexOutOfBoundsException(next));
            }
            int at = next;
            next += BatchHeader.PREFIX + BatchHeader.batchLength(bytes, at);
            long base = BatchHeader.baseOffset(bytes, at);
            // If reading stops within a batch, it has to go on in that batch and not in this one.
            lookedAt = base > to && lookedAt >= 0 ? lookedAt : at;
            if (base >= to) {
                next = soundTo;
            } else if (base + BatchHeader.lastOffsetDelta(bytes, at) >= from) {
                show(at, next - at);
                header(at);
                afterSound = true;
                return true;
            }
        }
    }

    /** Skips batches with only a NoOp, below the offset where reading ends. True if the last known batch was one. */
    private boolean passNoOps() {
        while (next < soundTo) {
            show(next, Math.min(soundTo - next, IdleBatches.LENGTH));
            int at = next - windowFrom;
            int most = (Math.min(soundTo, windowTo) - next) / IdleBatches.LENGTH;
            // In a run, offsets follow each other.
            long wanted = most == 0 ? 0 : Math.max(0, to - Cursor.int64(window, at));
            int passed = noOps(window, at, (int) Math.min(most, wanted));
            if (passed == 0) {
                return false;
            }
            next += passed * IdleBatches.LENGTH;
            lookedAt = next - IdleBatches.LENGTH;
        }
        return true;
    }

    /** How many of these sound batches in a row have only a NoOp. */
    private static int noOps(byte[] in, int from, int most) {
        int passed = 0;
        for (int at = from; passed < most && Cursor.int64(in, at + NO_OP_AT) == NO_OP
            && Cursor.int32(in, at
            + BatchHeader.LENGTH_AT) == IdleBatches.LENGTH - BatchHeader.PREFIX; at += IdleBatches.LENGTH) {
            passed++;
        }
        return passed;
    }

    /** Makes sure that the window has these bytes, or their beginning if they are too many. */
    private void show(int position, int wanted) {
        int least = Math.min(wanted, LONGEST_WINDOW);
        if (position >= windowFrom && least <= windowTo - position) {
            return;
        }
        // After a jump, the next one is probably near. The window grows again while reading goes straight on.
        int ahead = position > windowTo ? LEAST_WINDOW : Math.min(WINDOW, LEAST_WINDOW + 2 * (windowTo - windowFrom));
        int copied = Math.min(Math.max(ahead, least), length - position);
        if (window.length < copied) {
            // Reading that goes straight on soon needs all of it.
            window = new byte[copied <= 4 * LEAST_WINDOW ? copied : copied <= WINDOW ? WINDOW : LONGEST_WINDOW];
        }
        windowTo = 0;
        bytes.get(position, window, 0, copied);
        windowFrom = position;
        windowTo = position + copied;
    }

    /** Reads the header of the batch at a position in the window. */
    private void header(int position) {
        byte[] in = window;
        int at = position - windowFrom;
        batchAt = position;
        baseOffset = Cursor.int64(in, at);
        batchEnd = position + BatchHeader.PREFIX + Cursor.int32(in, at + BatchHeader.LENGTH_AT);
        epoch = Cursor.int32(in, at + BatchHeader.EPOCH_AT);
        checksum = Cursor.int32(in, at + BatchHeader.CRC_AT);
        attributes = (in[at + BatchHeader.ATTRIBUTES_AT] & 0xff) << 8 | in[at + BatchHeader.ATTRIBUTES_AT + 1] & 0xff;
        lastOffsetDelta = Cursor.int32(in, at + BatchHeader.LAST_OFFSET_DELTA_AT);
        baseTimestamp = Cursor.int64(in, at + BatchHeader.BASE_TIMESTAMP_AT);
        maxTimestamp = Cursor.int64(in, at + BatchHeader.MAX_TIMESTAMP_AT);
        count = Cursor.int32(in, at + BatchHeader.COUNT_AT);
        firstRecord();
    }

    private void firstRecord() {
        index = -1;
        nextRecord = batchAt + BatchHeader.LENGTH;
    }

    /**
     * Whether a sound batch begins at a position, which then becomes the current one. Its length must fit the file, its
     * checksum must pass, its offsets must be possible, and its records must fill it.
     */
    private boolean isSound(int position) {
        int left = length - position;
        if (left < BatchHeader.LENGTH) {
            return false;
        }
        show(position, BatchHeader.LENGTH);
        int at = position - windowFrom;
        int batchLength = Cursor.int32(window, at + BatchHeader.LENGTH_AT);
        if (batchLength < BatchHeader.LEAST_BATCH_LENGTH || batchLength > left - BatchHeader.PREFIX
            || window[at + BatchHeader.MAGIC_AT] != BatchHeader.MAGIC) {
            return false;
        }
        int end = position + BatchHeader.PREFIX + batchLength;
        show(position, end - position);
        if (!checksumPasses(position, end)) {
            search.charge(end - position);
            return false;
        }
        // Remembered because header() overwrites the current batch, and this one may not be sound.
        long endOffset = afterSound ? endOffset() : 0;
        header(position);
        boolean sound = baseOffset >= 0 && lastOffsetDelta >= 0 && baseOffset < Long.MAX_VALUE - lastOffsetDelta
            && (attributes & BatchHeader.COMPRESSION) == 0
            && (count == lastOffsetDelta + 1 || count == 0 && end - position == BatchHeader.LENGTH) && recordsFill();
        if (!sound && afterSound) {
            endBefore = OptionalLong.of(endOffset);
            afterSound = false;
            damages.soundUpTo(endOffset);
        }
        firstRecord();
        return sound;
    }

    private boolean checksumPasses(int position, int end) {
        crc.reset();
        int covered = position + BatchHeader.CHECKED_FROM;
        if (end <= windowTo) {
            crc.update(window, covered - windowFrom, end - covered);
        } else {
            crc.update(bytes.slice(covered, end - covered));
        }
        return (int) crc.getValue() == Cursor.int32(window, position - windowFrom + BatchHeader.CRC_AT);
    }

    private boolean recordsFill() {
        try {
            for (index = 0; index < count; index++) {
                readFrame();
            }
            return nextRecord == batchEnd;
        } catch (Malformed doesNotFit) {
            return false;
        }
    }

    /**
     * Skips what is between {@link #nextBatch} returning false and the next sound batch or the end: {@link Damage} or
     * {@link Zeros}. Empty at the end of the file.
     *
     * @throws IOException if the file changes while it is read
     */
    public Optional<Region> nextRegion() throws IOException {
        try {
            return ended || next == length && beyond == 0 ? Optional.empty() : Optional.of(region());
        } catch (InternalError unmapped) {
            throw changed(unmapped);
        }
    }

    private Region region() {
        if (afterSound) {
            damages.soundUpTo(endOffset());
            afterSound = false;
        }
        if (next == length) {
            ended = true;
            return damages.unmapped(next);
        }
        Region region = damages.at(next);
        int left = length - next;
        ended = region.length() > left;
        next += (int) Math.min(region.length(), left);
        endBefore = region instanceof Damage damage ? damage.endOffset() : OptionalLong.empty();
        return region;
    }

    /**
     * Moves to just before the batch that holds an offset, or else the first batch after it, reading only headers. If offsets
     * or bytes do not follow each other, it stops at the last batch that did, so the caller has to skip everything before the
     * offset. Call it before the first {@link #nextBatch}.
     *
     * @return epoch of the previous batch, if there is one
     */
    public OptionalInt skipToOffset(long offset) {
        return skip(Long.MAX_VALUE, offset);
    }

    /** Like {@link #skipToOffset}, for the batch that contains a position in the file. */
    public OptionalInt skipToPosition(long position) {
        return skip(position, Long.MAX_VALUE);
    }

    private OptionalInt skip(long position, long offset) {
        int at = 0;
        int last = 0;
        OptionalInt epochBefore = OptionalInt.empty();
        OptionalInt lastEpoch = OptionalInt.empty();
        OptionalLong expected = named;
        while (follows(at, expected)) {
            long end = BatchHeader.baseOffset(bytes, at) + BatchHeader.lastOffsetDelta(bytes, at) + 1;
            last = at;
            epochBefore = lastEpoch;
            lastEpoch = OptionalInt.of(BatchHeader.epoch(bytes, at));
            at += BatchHeader.PREFIX + BatchHeader.batchLength(bytes, at);
            if (end > offset || at > position) {
                break;
            }
            expected = OptionalLong.of(end);
        }
        if (last == 0) {
            return OptionalInt.empty();
        }
        next = last;
        endBefore = OptionalLong.of(BatchHeader.baseOffset(bytes, last));
        damages.soundUpTo(endBefore.getAsLong());
        return epochBefore;
    }

    private boolean follows(int position, OptionalLong expected) {
        if (!BatchHeader.fits(bytes, position, length)) {
            return false;
        }
        long base = BatchHeader.baseOffset(bytes, position);
        int delta = BatchHeader.lastOffsetDelta(bytes, position);
        return base >= 0 && delta >= 0 && base < Long.MAX_VALUE - delta && (expected.isEmpty() || expected.getAsLong() == base);
    }

    /** Continues after sound batches that were read in another way and end at {@code endOffset}. */
    void skipTo(int position, long endOffset) {
        next = position;
        endBefore = OptionalLong.of(endOffset);
        damages.soundUpTo(endOffset);
        afterSound = false;
        endBatch();
    }

    // ---- the batch ----

    /** The header as an object to keep. */
    public Batch batch() {
        return new Batch(new Place(file.name(), batchAt, batchLength()), baseOffset, endOffset(), epoch, maxTimestamp, checksum);
    }

    /** Position of the batch's first byte. */
    public int batchPosition() {
        return batchAt;
    }

    /** Length of the batch in bytes. */
    public int batchLength() {
        return batchEnd - batchAt;
    }

    /** Its first offset. */
    public long baseOffset() {
        return baseOffset;
    }

    /** Exclusive end of its offsets. */
    public long endOffset() {
        return baseOffset + lastOffsetDelta + 1;
    }

    /** Its leader epoch. */
    public int epoch() {
        return epoch;
    }

    /** Milliseconds since 1970 by the writer's clock, -1 for none. */
    public long baseTimestamp() {
        return baseTimestamp;
    }

    /** Like {@link #baseTimestamp}. KRaft writes the same value. */
    public long maxTimestamp() {
        return maxTimestamp;
    }

    /** All 16 bits of its attributes. */
    public int attributes() {
        return attributes;
    }

    /** Whether it has control records. */
    public boolean isControl() {
        return (attributes & BatchHeader.CONTROL) != 0;
    }

    /** The checksum as stored. */
    public int crc() {
        return checksum;
    }

    /** Number of records. */
    public int count() {
        return count;
    }

    /** Whether producerId, producerEpoch or baseSequence is set. KRaft writes -1 for all of them. */
    public boolean hasProducer() {
        return (bytes.getLong(batchAt + BatchHeader.PRODUCER_ID_AT) & bytes.getLong(batchAt + BatchHeader.PRODUCER_ID_AT
            + 6)) != -1;
    }

    /** -1 for none. */
    public long producerId() {
        return BatchHeader.producerId(bytes, batchAt);
    }

    /** -1 for none. */
    public int producerEpoch() {
        return BatchHeader.producerEpoch(bytes, batchAt);
    }

    /** -1 for none. */
    public int baseSequence() {
        return BatchHeader.baseSequence(bytes, batchAt);
    }

    // ---- from record to record ----

    /**
     * Moves to the next wanted record of the batch. Returns false if there is none.
     *
     * @throws IOException if the file has changed since its batches were found to be sound
     */
    public boolean nextRecord() throws IOException {
        try {
            while (index + 1 < count) {
                index++;
                readFrame();
                if (offset() >= from) {
                    readHead();
                    return offset() < to;
                }
            }
            return false;
        } catch (Malformed | IndexOutOfBoundsException | InternalError other) {
            throw changed(other);
        }
    }

    /** Reads the frame of the record at {@link #index}. */
    private void readFrame() {
        recordAt = nextRecord;
        usual = !thorough && usualFrame();
        // Not for every unusual record, because that would copy the window again and again.
        boolean elsewhere = recordAt < windowFrom || windowTo < batchEnd && recordAt - windowFrom > LONGEST_WINDOW / 2;
        if (!usual && !thorough && elsewhere) {
            show(recordAt, batchEnd - recordAt);
            usual = usualFrame();
        }
        if (!usual) {
            frames.read(recordAt, batchEnd);
            nextRecord = frames.end;
        }
    }

    /**
     * Reads the frame if it is in the window and looks as KRaft writes it for data records, with lengths of one or two bytes.
     * Otherwise it reads nothing. Fast path only: {@link RecordFrames#read} gives the same result.
     */
    private boolean usualFrame() {
        byte[] in = window;
        int at = recordAt - windowFrom;
        int end = Math.min(batchEnd, windowTo) - windowFrom;
        if (at < 0 || end - at <= LEAST_USUAL || (attributes & BatchHeader.CONTROL) != 0) {
            return false;
        }
        int recordLength = in[at++];
        if (recordLength < 0) {
            recordLength = recordLength & 0x7f | in[at++] << 7;
        }
        int recordEnd = at + (recordLength >>> 1);
        if (recordLength < 2 * LEAST_USUAL || (recordLength & 1) != 0 || recordEnd > end || in[at] != 0 || in[at + 1] != 0) {
            return false;
        }
        at += 2;
        int offsetDelta = in[at++];
        if (offsetDelta < 0) {
            offsetDelta = offsetDelta & 0x7f | in[at++] << 7;
            // The batches of a checkpoint have tens of thousands of records.
            offsetDelta = offsetDelta < 0 ? offsetDelta & 0x3fff | in[at++] << 14 : offsetDelta;
        }
        if (offsetDelta != index << 1 || in[at++] != 1) {
            return false;
        }
        int valueLength = in[at++];
        if (valueLength < 0) {
            valueLength = valueLength & 0x7f | in[at++] << 7;
        }
        // The last byte is the number of headers.
        if (valueLength != recordEnd - 1 - at << 1 || valueLength < 2 * LEAST_VALUE || in[recordEnd - 1] != 0) {
            return false;
        }
        valueAt = windowFrom + at;
        nextRecord = windowFrom + recordEnd;
        return true;
    }

    private void readHead() {
        fault = null;
        if (usual) {
            valueEnd = nextRecord - 1;
            int at = valueAt - windowFrom;
            if (window[at] == 1 && window[at + 1] >= 0 && window[at + 2] >= 0) {
                key = window[at + 1];
                version = window[at + 2];
                messageAt = valueAt + 3;
                return;
            }
        } else {
            valueAt = frames.valueAt;
            valueEnd = valueAt + Math.max(frames.valueLength, 0);
        }
        key = NO_KEY;
        version = -1;
        messageAt = valueAt;
        if (isControl()) {
            readControlHead();
        } else if (valueEnd == valueAt) {
            fault = noValue();
        } else {
            readDataHead();
        }
    }

    private Malformed noValue() {
        return new Malformed(valueAt, "value", "at least 1 byte", frames.valueLength < 0 ? "null" : "0 bytes");
    }

    private void readControlHead() {
        if (frames.keyLength < 4) {
            fault = new Malformed(frames.keyAt, "key", "4 bytes", frames.keyLength < 0 ? "null" : frames.keyLength + " bytes");
            return;
        }
        key = -1 - bytes.getShort(frames.keyAt + 2);
        version = frames.valueLength < 2 ? -1 : bytes.getShort(valueAt);
        if (frames.valueLength < 1) {
            fault = noValue();
        }
    }

    private void readDataHead() {
        Cursor in = value();
        try {
            head.read(in);
            version = head.version();
            messageAt = (int) in.position();
        } catch (Malformed malformed) {
            fault = malformed;
        }
        key = head.apiKey() < 0 ? NO_KEY : head.apiKey();
    }

    // ---- the record ----

    /** Its place, offset and epoch and the time of its batch, as an object to keep. */
    public RecordAt at() {
        return new RecordAt(new Place(file.name(), recordAt, length()), offset(), epoch, baseTimestamp, baseOffset);
    }

    /** Position of the record's first byte, where its length field begins. */
    public int recordPosition() {
        return recordAt;
    }

    /** Length of the record in bytes, including its length field. */
    public int length() {
        return nextRecord - recordAt;
    }

    /** Its log offset; in a checkpoint the offset within the file. */
    public long offset() {
        return baseOffset + index;
    }

    /** Its index in the batch. */
    public int index() {
        return index;
    }

    /** When it was written, in milliseconds since 1970 by the writer's clock; -1 for none. */
    public long timestamp() {
        return usual ? baseTimestamp : baseTimestamp + frames.timestampDelta;
    }

    /**
     * Key of the record's type, as in {@link kraftaudit.reader.record.Schemas}: the api key of a data record, or
     * {@code -1 - type} of a control record. {@link #NO_KEY} if it cannot be read.
     */
    public int key() {
        return key;
    }

    /** Version of the value, -1 if it cannot be read. */
    public int version() {
        return version;
    }

    /** Position of the message. In a data record it comes after three numbers, if those can be read. */
    public int messagePosition() {
        return messageAt;
    }

    /** Length of the message in bytes. */
    public int messageLength() {
        return valueEnd - messageAt;
    }

    /** Whether everything around the message is as KRaft writes it for data records, so that there is nothing odd to report. */
    boolean isUsual() {
        return usual && messageAt == valueAt + 3;
    }

    /** Version of a control record's key. The key must have at least 4 bytes. */
    int keyVersion() {
        return bytes.getShort(frames.keyAt);
    }

    /** Number of bytes that the last {@link #decode} did not read. */
    int unread() {
        return value.remaining();
    }

    /** The record's frame in full. */
    RecordFrames frame() {
        if (usual) {
            frames.read(recordAt, batchEnd);
        }
        return frames;
    }

    /** Whether the batch's checksum matches its bytes as they are now. */
    boolean checksumPasses() {
        return BatchHeader.checksumPasses(bytes, batchAt, batchEnd, crc);
    }

    /**
     * The value from its first byte; if it is too long for a {@link Decoder}, only its beginning. Valid until the next call
     * or record.
     */
    public Cursor value() {
        return usual ? value.over(window, valueAt - windowFrom, valueEnd - windowFrom, windowFrom) : frames.value(value);
    }

    /** Like {@link #value}, but starting at the message. */
    public Cursor message() {
        Cursor in = value();
        in.moveTo(in.index() + messageAt - valueAt);
        return in;
    }

    /** Reports the contents of the record to a visitor. Reports nothing unless the outcome is {@link Decoder.Outcome#DECODED}. */
    public Decoder.Outcome decode(Decoder decoder, FieldVisitor out) {
        if (fault != null) {
            return Decoder.Outcome.UNDECODABLE;
        }
        try {
            return key < 0 ? decoder.control(-1 - key, message(), out) : decoder.message(key, version, message(), out);
        } catch (Malformed malformed) {
            fault = malformed;
            return Decoder.Outcome.UNDECODABLE;
        }
    }

    /** After {@link #decode}: why the record cannot be decoded. */
    public Optional<Malformed> fault() {
        return Optional.ofNullable(fault);
    }
}
