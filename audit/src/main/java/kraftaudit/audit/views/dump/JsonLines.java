package kraftaudit.audit.views.dump;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import kraftaudit.audit.print.Product;
import kraftaudit.reader.batch.Batches;
import kraftaudit.reader.batch.Damage;
import kraftaudit.reader.batch.RecordPayload;
import kraftaudit.reader.batch.Zeros;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.record.Decoder;
import kraftaudit.reader.record.JsonText;
import kraftaudit.replay.Status;

/**
 * Writes one JSON object per line, as {@code dump.schema.json} describes. Only the first line has the version of the schema,
 * which keeps it out of millions of others. Integers beyond 2^53 are strings, except in payloads: those are as Kafka's
 * converter prints them.
 */
final class JsonLines extends Lines {
    /** The name of the file, as a JSON string. */
    private byte[] file = new byte[0];

    JsonLines(DumpOptions options) {
        super(options);
    }

    @Override
    void begin(JsonText out) {
        out.startObject();
        end(out.field("kind", "dump").field("schemaVersion", Product.SCHEMA_VERSION)
            .field("tool", new TreeMap<>(Map.of("name", Product.THIS.name(), "version", Product.THIS.version())))
            .field("profile", options.profile().name()));
    }

    private JsonText start(JsonText out, String kind) {
        out.raw().ascii("{\"kind\":\"").ascii(kind).ascii("\",\"file\":").append(file);
        return out;
    }

    private JsonText start(JsonText out, String kind, long position, long length) {
        return start(out, kind).field("position", position).field("length", length);
    }

    private static void end(JsonText out) {
        out.raw().ascii("}\n");
    }

    @Override
    void enter(CapturedFile entered) {
        file = JsonText.quoted(entered.name()).getBytes(StandardCharsets.UTF_8);
    }

    @Override
    void file(JsonText out, CapturedFile of, String remark) {
        end(start(out, "file").field("fileKind", of.kind()).field("length", of.length()).field("remark", remark));
    }

    @Override
    void smallFile(JsonText out, CapturedFile of, SmallFiles.Content content) {
        end(content.addTo(start(out, "file").field("fileKind", of.kind()).field("length", of.length())));
    }

    @Override
    void batch(JsonText out, Batches batch, BatchPlace place) {
        start(out, "batch", batch.batchPosition(), batch.batchLength()).field("baseOffset", batch.baseOffset())
            .field("endOffset", batch.endOffset()).field("epoch", batch.epoch());
        batchDetails(time(out, batch.baseTimestamp(), batch.isControl()), batch, place);
        end(options.hex() ? out.field("hex", batch.hex(batch.batchPosition(), HEADER_LENGTH)) : out);
    }

    /** The properties of a batch that have no column in CSV. */
    static void batchDetails(JsonText out, Batches batch, BatchPlace place) {
        out.raw().ascii(",\"attributes\":\"0x").hex(batch.attributes(), 4).ascii("\",\"crc\":\"0x")
            .hex(batch.crc(), 8).ascii("\",\"crcPasses\":true");
        out.field("records", batch.count());
        if (batch.maxTimestamp() != batch.baseTimestamp()) {
            out.field("maxTimestampMs", batch.maxTimestamp());
        }
        if (batch.hasProducer()) {
            out.field("producerId", batch.producerId()).field("producerEpoch", batch.producerEpoch())
                .field("baseSequence", batch.baseSequence());
        }
        if (place.leaps(batch.baseOffset())) {
            out.field("expectedOffset", place.expectedOffset());
        }
        if (place.goesBack(batch.epoch())) {
            out.field("epochBefore", place.epochBefore());
        }
        if (place.resumes()) {
            out.field("resumes", true);
        }
    }

    private JsonText time(JsonText out, long timestamp, boolean isControl) {
        byte[] iso = time(timestamp);
        out.raw().ascii(iso.length == 0 ? ",\"timestamp\":null" : ",\"timestamp\":\"").append(iso).ascii(iso.length == 0 ? ""
                : "\"");
        orNull(out, "timestampMs", timestamp, timestamp != -1).raw().ascii(isControl ? ",\"control\":true"
                : ",\"control\":false");
        return out;
    }

    private static JsonText orNull(JsonText out, String name, long value, boolean isKnown) {
        return isKnown ? out.field(name, value) : out.field(name, Optional.empty());
    }

    @Override
    void record(JsonText out, RecordPayload payload, Optional<Status> status) {
        Batches record = payload.record();
        start(out, "record", record.recordPosition(), record.length()).field("baseOffset", record.baseOffset())
            .field("offset", record.offset()).field("epoch", record.epoch());
        time(out, record.timestamp(), record.isControl());
        orNull(out, record.isControl() ? "controlType" : "apiKey", record.isControl() ? -1 - record.key() : record.key(),
            record.key() != Batches.NO_KEY).raw().ascii(",\"type\":\"").append(typeBytes(payload)).append('"');
        orNull(out, "version", record.version(), record.version() != -1);
        status.ifPresent(known -> out.field("status", known));
        out.name("payload");
        Decoder.Outcome outcome = payload.decode(out);
        if (outcome != Decoder.Outcome.DECODED) {
            out.value(Optional.empty());
            undecoded(out, "undecoded", payload, outcome, bytesShown(record));
        }
        boolean masked = options.hex() && payload.holdsSecrets();
        List<String> notes = notes(payload);
        if (!notes.isEmpty()) {
            out.field("notes", notes);
        }
        if (options.hex()) {
            out.field("hex", masked ? MASK : record.hex(record.recordPosition(), Math.min(record.length(), MOST_BYTES_SHOWN)));
        }
        end(out);
    }

    /** A field that says why a record cannot be decoded, with its message. */
    static void undecoded(JsonText out, String name, RecordPayload payload, Decoder.Outcome outcome, int bytesShown) {
        out.name(name);
        out.startObject();
        out.field("outcome", outcome);
        payload.record().fault().ifPresent(fault -> out.field("position", fault.position()).field("field", fault.field())
            .field("expected", fault.expected()).field("found", fault.found()));
        out.field("messageLength", payload.record().messageLength())
            .field("message", payload.holdsSecrets() ? MASK : payload.messageHex(bytesShown)).endObject();
    }

    @Override
    void damage(JsonText out, Damage damage, OptionalLong expectedOffset) {
        start(out, "damage", damage.position(), damage.length()).field("baseOffset", damage.baseOffset())
            .field("endOffset", damage.endOffset()).field("epoch", damage.epoch());
        end(damageDetails(out, damage, expectedOffset));
    }

    /** The properties of damage that have no column in CSV. */
    static JsonText damageDetails(JsonText out, Damage damage, OptionalLong expectedOffset) {
        return out.field("reason", damage.reason()).field("crcPasses", damage.checksumSound()).field("field", damage.field())
            .field("expected", damage.expected()).field("found", damage.found()).field("expectedOffset", expectedOffset);
    }

    @Override
    void zeros(JsonText out, Zeros zeros) {
        end(start(out, "zeros", zeros.position(), zeros.length()));
    }

    @Override
    void bytes(JsonText out, Batches source, int position, int length) {
        end(start(out, "bytes", position, length).field("hex", source.hex(position, length)));
    }

    @Override
    void bytesMasked(JsonText out, long position, long length) {
        end(start(out, "bytes", position, length).field("hex", MASK));
    }
}
