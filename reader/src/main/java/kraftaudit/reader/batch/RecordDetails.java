package kraftaudit.reader.batch;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import kraftaudit.reader.batch.RecordDetail.Bytes;
import kraftaudit.reader.batch.RecordDetail.Field;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.event.Place;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.record.Cursor;
import kraftaudit.reader.record.DecodedRecord;
import kraftaudit.reader.record.Decoder;
import kraftaudit.reader.record.JsonText;
import kraftaudit.reader.record.Malformed;
import kraftaudit.reader.record.Profile;
import kraftaudit.reader.record.Schemas;
import kraftaudit.reader.stored.StoredFiles;
import kraftaudit.reader.text.Jackson;
import tools.jackson.core.JacksonException;

/** Reads single records again with everything that their bytes say, for a user who selects one. Secrets stay masked. */
public final class RecordDetails {
    /** Longer regions are shown up to this many bytes. */
    static final int MOST_BYTES = 1 << 14;

    /** Longer values are cut if they are shown in one line. */
    private static final int LONGEST_SHOWN = 200;

    private final Schemas schemas;

    /** @throws IllegalArgumentException naming the profile, if its schema is not a message definition */
    public RecordDetails(Schemas schemas, Profile profile) {
        this.schemas = schemas.with(profile);
    }

    /**
     * The record at a log offset.
     *
     * @param segments all segments of one copy
     * @return empty if none of them has the offset in a sound batch
     * @throws IOException if the system refuses to read the file
     */
    public Optional<RecordDetail> atOffset(List<Scan> segments, long offset) throws IOException {
        for (Scan segment : segments) {
            for (Run run : segment.runs()) {
                if (offset >= run.baseOffset() && offset < run.endOffset()) {
                    Batches batches = Batches.open(segment.file());
                    batches.seek(List.of(run), offset, offset + 1);
                    if (!batches.nextBatch()) {
                        throw new IOException("has changed since it was read");
                    }
                    return Optional.of(batches.nextRecord() ? record(batches) : header(batches));
                }
            }
        }
        return Optional.empty();
    }

    /**
     * The record, damage or zeros at a position in a file. For a position in a batch header, the batch's first record.
     *
     * @return empty if the position is after the end of the file
     * @throws IOException if the system refuses to read the file
     */
    public Optional<RecordDetail> atPosition(Scan scan, long position) throws IOException {
        for (Region region : scan.regions()) {
            if (position >= region.position() && position < region.position() + region.length()) {
                Batches batches = Batches.open(scan.file());
                return Optional.of(region instanceof Run run ? inRun(batches, run, position) : region(scan, batches, region));
            }
        }
        return Optional.empty();
    }

    /**
     * A small text file as it was read, with its first bytes.
     *
     * @throws IOException if the system refuses to read the file
     */
    public static RecordDetail file(FileReading<?> reading) throws IOException {
        CapturedFile file = reading.file();
        List<Field> fields = new ArrayList<>();
        fields.add(new Field(file.kind().description(), 0, "", 0, file.length()));
        reading.says().forEach((name, value) -> fields.add(new Field(name, 1, value, 0, 0)));
        for (FileReading.Oddity oddity : reading.oddities()) {
            fields.add(new Field("odd: " + (oddity.field().isEmpty() ? "the file" : oddity.field()), 1,
                oddity.found() + ", expected " + oddity.expected(), 0, 0));
        }
        byte[] some;
        try (InputStream in = StoredFiles.open(file.path())) {
            some = in.readNBytes(MOST_BYTES);
        }
        return new RecordDetail(new Place(file.name(), 0, file.length()), OptionalLong.empty(), OptionalInt.empty(), -1, false,
            file.kind().description(), OptionalInt.empty(), fields, List.of(new Bytes(0, HexFormat.of().formatHex(some))), "",
            Optional.empty());
    }

    // ---- regions without records ----

    private static RecordDetail region(Scan scan, Batches batches, Region region) throws IOException {
        if (batches.readable() < Math.min(scan.length(), Integer.MAX_VALUE)) {
            throw new IOException("became shorter since it was read");
        }
        List<Field> fields = new ArrayList<>();
        long end = region.position() + region.length();
        OptionalLong offset = OptionalLong.empty();
        OptionalInt epoch = OptionalInt.empty();
        String type = "zeros";
        if (region instanceof Damage damage) {
            type = "damage " + damage.reason();
            fields.add(new Field(type, 0, "", region.position(), end));
            fields.add(new Field("field", 1, damage.field(), region.position(), region.position()));
            fields.add(new Field("expected", 1, damage.expected(), region.position(), region.position()));
            fields.add(new Field("found", 1, damage.found(), region.position(), region.position()));
            fields.add(new Field("checksum", 1, damage.checksumSound() ? "passes" : "does not pass", region.position(),
                region.position()));
            offset = damage.baseOffset();
            epoch = damage.epoch();
        } else {
            fields.add(new Field(type, 0, "", region.position(), end));
        }
        fields.add(new Field("length", 1, region.length() + " bytes", region.position(), region.position()));
        return new RecordDetail(scan.place(region), offset, epoch, -1, false, type, OptionalInt.empty(), fields,
            List.of(hex(batches, region.position(), end)), "", Optional.empty());
    }

    // ---- records ----

    /** The record that contains a position. For a position in a batch header, the batch's first record. */
    private RecordDetail inRun(Batches batches, Run run, long position) throws IOException {
        batches.seek(List.of(run), 0, Long.MAX_VALUE);
        while (batches.nextBatch()) {
            if (position < batches.batchPosition() + batches.batchLength()) {
                while (batches.nextRecord()) {
                    if (position < batches.recordPosition() + batches.length()) {
                        return record(batches);
                    }
                }
                return header(batches);
            }
        }
        throw new IOException("has changed since it was read");
    }

    /** A batch without the record asked for, such as an empty batch. */
    private static RecordDetail header(Batches batch) {
        int at = batch.batchPosition();
        return new RecordDetail(new Place(batch.file().name(), at, batch.batchLength()), OptionalLong.of(batch.baseOffset()),
            OptionalInt.of(batch.epoch()), batch.baseTimestamp(), batch.isControl(), "batch without such a record",
            OptionalInt.empty(),
            ofBatch(batch), List.of(hex(batch, at, at + batch.batchLength())), "", Optional.empty());
    }

    private static List<Field> ofBatch(Batches batch) {
        List<Field> fields = new ArrayList<>();
        int at = batch.batchPosition();
        fields.add(new Field("batch", 0, batch.batchLength() + " bytes", at, at + BatchHeader.LENGTH));
        add(fields, "baseOffset", batch.baseOffset(), at, 8);
        add(fields, "batchLength", batch.batchLength() - BatchHeader.PREFIX, at + BatchHeader.LENGTH_AT, 4);
        add(fields, "partitionLeaderEpoch", batch.epoch(), at + BatchHeader.EPOCH_AT, 4);
        add(fields, "magic", BatchHeader.MAGIC, at + BatchHeader.MAGIC_AT, 1);
        String crc = String.format(Locale.ROOT, "%08x", batch.crc()) + (batch.checksumPasses() ? ", passes" : ", does not pass");
        fields.add(new Field("crc", 1, crc, at + BatchHeader.CRC_AT, at + BatchHeader.CRC_AT + 4));
        String attributes = String.format(Locale.ROOT, "0x%02x", batch.attributes()) + (batch.isControl() ? ", control" : "");
        fields.add(new Field("attributes", 1, attributes, at + BatchHeader.ATTRIBUTES_AT, at + BatchHeader.ATTRIBUTES_AT + 2));
        add(fields, "lastOffsetDelta", batch.endOffset() - 1 - batch.baseOffset(), at + BatchHeader.LAST_OFFSET_DELTA_AT, 4);
        add(fields, "baseTimestamp", batch.baseTimestamp(), at + BatchHeader.BASE_TIMESTAMP_AT, 8);
        add(fields, "maxTimestamp", batch.maxTimestamp(), at + BatchHeader.MAX_TIMESTAMP_AT, 8);
        add(fields, "producerId", batch.producerId(), at + BatchHeader.PRODUCER_ID_AT, 8);
        add(fields, "producerEpoch", batch.producerEpoch(), at + BatchHeader.PRODUCER_EPOCH_AT, 2);
        add(fields, "baseSequence", batch.baseSequence(), at + BatchHeader.BASE_SEQUENCE_AT, 4);
        add(fields, "recordCount", batch.count(), at + BatchHeader.COUNT_AT, 4);
        return fields;
    }

    private static void add(List<Field> fields, String name, long value, long from, int length) {
        fields.add(new Field(name, 1, Long.toString(value), from, from + length));
    }

    private RecordDetail record(Batches record) {
        RecordFrames frame = record.frame();
        int from = record.recordPosition();
        int to = from + record.length();
        List<Field> fields = ofBatch(record);
        fields.add(new Field("record", 0, record.length() + " bytes", from, to));
        add(fields, "length", to - frame.attributesAt, from, frame.attributesAt - from);
        add(fields, "attributes", frame.attributes, frame.attributesAt, 1);
        add(fields, "timestampDelta", frame.timestampDelta, frame.attributesAt + 1, frame.offsetDeltaAt - frame.attributesAt - 1);
        add(fields, "offsetDelta", frame.offsetDelta, frame.offsetDeltaAt, frame.keyLengthAt - frame.offsetDeltaAt);
        add(fields, "keyLength", frame.keyLength, frame.keyLengthAt, frame.keyAt - frame.keyLengthAt);
        int keyEnd = frame.keyAt + Math.max(0, frame.keyLength);
        if (frame.keyLength > 0) {
            fields.add(new Field("key", 1, "", frame.keyAt, keyEnd));
            if (record.isControl() && frame.keyLength >= 4) {
                fields.add(new Field("version", 2, Integer.toString(record.keyVersion()), frame.keyAt, frame.keyAt + 2));
                fields.add(new Field("type", 2, Integer.toString(-1 - record.key()), frame.keyAt + 2, frame.keyAt + 4));
            }
        }
        add(fields, "valueLength", frame.valueLength, keyEnd, frame.valueAt - keyEnd);
        int valueEnd = frame.valueAt + Math.max(0, frame.valueLength);
        Value decoded = value(record, frame.valueAt, valueEnd, fields);
        add(fields, "headers", frame.headers, valueEnd, frame.headersEnd - valueEnd);
        int batch = record.batchPosition();
        List<Bytes> shown = record.index() == 0 ? List.of(hex(record, batch, to))
            : List.of(hex(record, batch, batch + BatchHeader.LENGTH), hex(record, from, to));
        return new RecordDetail(new Place(record.file().name(), from, to - from), OptionalLong.of(record.offset()),
            OptionalInt.of(record.epoch()), record.timestamp(), record.isControl(), decoded.type, decoded.version, fields, shown,
            decoded.json, decoded.problem);
    }

    // ---- values ----

    private record Value(String type, OptionalInt version, String json, Optional<String> problem) {
    }

    private Value value(Batches record, int from, int to, List<Field> fields) {
        Decoder decoder = new Decoder(schemas, false);
        DecodedRecord values = new DecodedRecord();
        Decoder.Outcome outcome = record.decode(decoder, values);
        Optional<String> problem = switch (outcome) {
            case DECODED -> Optional.empty();
            case UNKNOWN_TYPE -> Optional.of("no schema for this type");
            case UNKNOWN_VERSION -> Optional.of("no schema for this version of the type");
            case UNDECODABLE -> record.fault().map(Malformed::getMessage);
        };
        int key = record.key();
        String name = key == Batches.NO_KEY ? "record without a readable type"
            : schemas.typeName(key).filter(_ -> outcome != Decoder.Outcome.UNKNOWN_TYPE)
                .orElse(key < 0 ? "control record of type " + (-1 - key) : "record of key " + key);
        fields.add(new Field(name, 0, problem.isPresent() ? "does not decode" : "", from, to));
        if (!record.isControl()) {
            numbers(record.value(), fields);
        }
        if (outcome == Decoder.Outcome.DECODED) {
            // The heading stands for the whole value, so its fields are indented by one step.
            inside(values, DecodedRecord.ROOT, 1, fields);
        }
        return new Value(name, record.version() < 0 ? OptionalInt.empty() : OptionalInt.of(record.version()),
            problem.isPresent() ? "" : json(record, decoder), problem);
    }

    /** The numbers before the message of a data record, as far as they can be read. */
    private static void numbers(Cursor value, List<Field> fields) {
        try {
            for (String name : List.of("frameVersion", "apiKey", "version")) {
                long from = value.position();
                int number = value.uvarint(name);
                fields.add(new Field(name, 1, Long.toString(number), from, value.position()));
            }
        } catch (Malformed shown) {
            // The decoder has reported the same problem.
        }
    }

    /** Adds the contents of an object or array. */
    private static void inside(DecodedRecord values, int outer, int depth, List<Field> fields) {
        int element = 0;
        for (int value = values.first(outer); value < values.end(outer); value = values.end(value)) {
            String text = values.text(value);
            fields.add(new Field(values.isArray(outer) ? "[" + element++ + "]" : values.name(value), depth,
                text.length() <= LONGEST_SHOWN ? text : text.substring(0, LONGEST_SHOWN) + "…", values.position(value),
                values.endPosition(value)));
            inside(values, value, depth + 1, fields);
        }
    }

    private static String json(Batches record, Decoder decoder) {
        JsonText json = new JsonText();
        record.decode(decoder, json);
        try {
            return Jackson.MAPPER.readTree(json.toString()).toPrettyString();
        } catch (JacksonException tooDeep) {
            return json.toString();
        }
    }

    private static Bytes hex(Batches batches, long from, long to) {
        return new Bytes(from, batches.hex((int) from, (int) Math.min(Math.min(to, batches.readable()) - from, MOST_BYTES)));
    }
}
