package kraftaudit.reader.batch;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.EventDecoder;
import kraftaudit.reader.event.Place;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.reader.event.Remark;
import kraftaudit.reader.event.RemarkList;

/**
 * One pass over the bytes of one segment or checkpoint. {@link Batches} decides what is a sound batch; here the sound ones
 * become runs, events and remarks.
 *
 * <p>Nearly all records of a log have types that are only counted. {@link PlainBatches} handles batches of such records,
 * which makes a scan of storms three times as fast. Fast path only: the scan gives the same result without it.
 */
final class FileScan {
    static final long YEAR_2000 = 946_684_800_000L;
    static final long YEAR_2200 = 7_258_118_400_000L;

    private static final int REPORT_EVERY = 16 << 20;

    private final CapturedFile file;
    private final Batches batches;
    private final EventDecoder decoder;
    private final RemarkList remarks;
    private final PlainRecords plainRecords;
    private final PlainBatches plainBatches;
    private final boolean fast;
    private final Optional<LongConsumer> progress;
    private final List<Event> events = new ArrayList<>();
    private final List<Region> regions = new ArrayList<>();
    private final OpenRun run;
    private final Fingerprints.Builder fingerprints = new Fingerprints.Builder();
    private final SortedMap<Integer, Long> counts = new TreeMap<>();
    private final int length;
    private final long beyond;
    private int nextReport;
    private int reported;
    private long lastTimestamp = -1;

    /**
     * @param bytes  the file from its first byte, big-endian; position and limit are not used
     * @param beyond bytes of the file after those in {@code bytes}, which are reported as unsupported
     * @param fast   whether to use the fast paths; the result must be the same
     */
    FileScan(CapturedFile file, ByteBuffer bytes, long beyond, EventDecoder decoder, RemarkList remarks, boolean fast,
             Optional<LongConsumer> progress) {
        this.file = file;
        this.batches = new Batches(file, bytes, beyond);
        if (!fast) {
            batches.readThoroughly();
        }
        this.decoder = decoder;
        this.remarks = remarks;
        this.fast = fast;
        this.plainRecords = new PlainRecords(bytes);
        this.plainBatches = new PlainBatches(bytes, plainRecords, fingerprints);
        this.progress = progress;
        this.run = new OpenRun(file.name());
        this.length = bytes.limit();
        this.beyond = beyond;
        this.nextReport = progress.isPresent() ? REPORT_EVERY : Integer.MAX_VALUE;
    }

    /** @throws IOException if the file becomes shorter during the scan */
    Scan scan() throws IOException {
        while (true) {
            skipPlain();
            while (batches.nextBatch()) {
                batch();
                skipPlain();
            }
            closeRun();
            Optional<Region> region = batches.nextRegion();
            if (region.isEmpty()) {
                break;
            }
            regions.add(region.get());
        }
        progress.ifPresent(listener -> listener.accept(length + beyond - reported));
        plainRecords.addCounts(counts);
        return new Scan(file, length + beyond, regions, events, remarks.kept(), remarks.counts(), counts, fingerprints.build());
    }

    /** Lets {@link PlainBatches} handle as many batches as it can. */
    private void skipPlain() {
        boolean more = fast && run.takesPlainBatches();
        while (more) {
            int at = batches.position();
            if (at >= nextReport) {
                report(at);
            }
            fingerprints.marks.offer(at, run.endOffset());
            int stop = Math.min(nextReport, fingerprints.marks.due());
            int taken = plainBatches.take(run, at, Math.min(length, stop));
            if (taken > at) {
                batches.skipTo(taken, run.endOffset());
                lastTimestamp = run.lastTimestamp();
            }
            more = taken >= stop && taken < length;
        }
        if (batches.position() >= nextReport) {
            report(batches.position());
        }
    }

    private void report(int at) {
        int more = at - reported;
        progress.ifPresent(listener -> listener.accept(more));
        reported = at;
        nextReport = (int) Math.min(Integer.MAX_VALUE, (long) at + REPORT_EVERY);
    }

    // ---- batches ----

    private void batch() throws IOException {
        records();
        long timestamp = batches.baseTimestamp();
        long maxTimestamp = batches.maxTimestamp();
        boolean plain = (batches.attributes() & ~BatchHeader.CONTROL) == 0 && batches.count() > 0 && maxTimestamp == timestamp
            && !batches.hasProducer() && timestamp >= lastTimestamp && isTime(timestamp);
        if (!plain) {
            remarkHeader();
        }
        lastTimestamp = maxTimestamp;
        long baseOffset = batches.baseOffset();
        int at = batches.batchPosition();
        int bytes = batches.batchLength();
        if (run.takes(baseOffset, batches.epoch())) {
            run.extend(at, bytes, baseOffset, batches.endOffset(), batches.isControl(), timestamp, maxTimestamp, batches.count());
        } else {
            closeRun();
            batches.namedOffset().ifPresent(named -> {
                if (at == 0 && named != baseOffset && file.kind() == FileKind.SEGMENT) {
                    remarks.add(Remark.Kind.FILE_NAME, header(), Long.toString(named), baseOffset);
                }
            });
            run.begin(at, bytes, baseOffset, batches.endOffset(), batches.epoch(), batches.isControl(), timestamp, maxTimestamp,
                batches.count());
        }
        fingerprints.addSum(baseOffset, Fingerprints.mix(baseOffset, batches.epoch(), bytes, batches.crc()));
    }

    private void closeRun() {
        if (run.isOpen()) {
            Run closed = run.close();
            regions.add(closed);
            fingerprints.cover(closed.baseOffset(), closed.endOffset());
        }
    }

    private RecordAt header() {
        return new RecordAt(new Place(file.name(), batches.batchPosition(), batches.batchLength()), batches.baseOffset(),
            batches.epoch(), batches.baseTimestamp());
    }

    private void remarkHeader() {
        RecordAt where = header();
        if ((batches.attributes() & ~BatchHeader.CONTROL) != 0) {
            remarks.add(Remark.Kind.ATTRIBUTES, where, "0x0000 or 0x0020",
                String.format(Locale.ROOT, "0x%04x", batches.attributes()));
        }
        if (batches.count() == 0) {
            remarks.add(Remark.Kind.EMPTY_BATCH, where, "at least 1 record", 0);
        }
        if (batches.producerId() != -1) {
            remarks.add(Remark.Kind.PRODUCER, where, "producerId -1", batches.producerId());
        }
        if (batches.producerEpoch() != -1) {
            remarks.add(Remark.Kind.PRODUCER, where, "producerEpoch -1", batches.producerEpoch());
        }
        if (batches.baseSequence() != -1) {
            remarks.add(Remark.Kind.PRODUCER, where, "baseSequence -1", batches.baseSequence());
        }
        remarkTime(where, batches.maxTimestamp());
    }

    /** Whether a timestamp is in the years 2000 to 2199. */
    static boolean isTime(long timestamp) {
        return timestamp >= YEAR_2000 && timestamp < YEAR_2200;
    }

    private void remarkTime(RecordAt where, long maxTimestamp) {
        long timestamp = where.timestamp();
        if (maxTimestamp != timestamp) {
            remarks.add(Remark.Kind.MAX_TIMESTAMP, where, Long.toString(timestamp), maxTimestamp);
        }
        if (timestamp == -1) {
            remarks.add(Remark.Kind.TIME_NONE, where, "a time", -1);
        } else if (!isTime(timestamp)) {
            remarks.add(Remark.Kind.TIME_ABSURD, where, "years 2000 to 2199", timestamp);
        } else if (timestamp < lastTimestamp) {
            remarks.add(Remark.Kind.TIME_BACK, where, "at least " + lastTimestamp, timestamp);
        }
    }

    // ---- records ----

    private void records() throws IOException {
        while (batches.nextRecord()) {
            if (fast && batches.isUsual() && plainRecords.skips(batches.key(), batches.version())) {
                plainRecords.count(batches.key());
            } else {
                record(batches.at());
            }
        }
    }

    private void record(RecordAt where) {
        if (batches.isUsual()) {
            data(where);
            return;
        }
        RecordFrames frame = batches.frame();
        remarkFrame(where, frame);
        if (batches.isControl()) {
            control(where, frame);
        } else if (frame.valueLength < 1) {
            events.add(new Event.Undecodable(where, OptionalInt.empty(), OptionalInt.empty(), "a value", withoutValue(frame)));
        } else {
            data(where);
        }
    }

    private void data(RecordAt where) {
        EventDecoder.Head head = decoder.data(where, batches.value(), events);
        if (head.resets()) {
            plainRecords.skipNothing();
        } else if (head.skip() != 0) {
            plainRecords.skip(head.apiKey(), head.version(), head.skip());
        }
        if (head.apiKey() >= 0) {
            counts.merge(head.apiKey(), 1L, Long::sum);
        }
    }

    private static String withoutValue(RecordFrames frame) {
        return frame.valueLength < 0 ? "null" : "0 bytes";
    }

    private void remarkFrame(RecordAt where, RecordFrames frame) {
        if (frame.attributes != 0) {
            remarks.add(Remark.Kind.RECORD_ATTRIBUTES, where, "0", frame.attributes);
        }
        if (frame.timestampDelta != 0) {
            remarks.add(Remark.Kind.TIMESTAMP_DELTA, where, "0", frame.timestampDelta);
        }
        if (frame.offsetDelta != batches.index()) {
            remarks.add(Remark.Kind.OFFSET_DELTA, where, Integer.toString(batches.index()), frame.offsetDelta);
        }
        if (frame.headers != 0) {
            remarks.add(Remark.Kind.HEADERS, where, "0", frame.headers);
        }
        if (!batches.isControl() && frame.keyLength >= 0) {
            remarks.add(Remark.Kind.DATA_KEY, where, "null", frame.keyLength + " bytes");
        }
    }

    private void control(RecordAt where, RecordFrames frame) {
        if (batches.key() == Batches.NO_KEY) {
            events.add(new Event.Undecodable(where, OptionalInt.empty(), OptionalInt.empty(), "a key of 4 bytes",
                frame.keyLength < 0 ? "null" : frame.keyLength + " bytes"));
            return;
        }
        if (batches.keyVersion() != 0) {
            remarks.add(Remark.Kind.CONTROL_KEY, where, "version 0", "version " + batches.keyVersion());
        }
        if (frame.keyLength > 4) {
            remarks.add(Remark.Kind.CONTROL_KEY, where, "4 bytes", frame.keyLength + " bytes");
        }
        counts.merge(batches.key(), 1L, Long::sum);
        if (frame.valueLength < 1) {
            events.add(new Event.Undecodable(where, OptionalInt.of(batches.key()), OptionalInt.empty(), "a value",
                withoutValue(frame)));
        } else {
            decoder.control(where, -1 - batches.key(), batches.value(), events);
        }
    }
}
