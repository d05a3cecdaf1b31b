package kraftaudit.audit.views.dump;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.print.Cells;
import kraftaudit.reader.batch.Batches;
import kraftaudit.reader.batch.Damage;
import kraftaudit.reader.batch.RecordPayload;
import kraftaudit.reader.batch.Zeros;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.record.Decoder;
import kraftaudit.reader.record.JsonText;
import kraftaudit.reader.record.TextBytes;
import kraftaudit.replay.Status;

/**
 * Rows as in RFC 4180. The type of a record is its name. Rows for other things have the type FILE, BATCH, DAMAGE or ZEROS,
 * and NOTE and BYTES rows follow the row they belong to. Whatever has no column of its own is in the payload, as JSON.
 */
final class CsvLines extends Lines {
    /** The payload of the current row, before its quotes are doubled. */
    private final JsonText json = new JsonText();
    private byte[] file = new byte[0];

    CsvLines(DumpOptions options) {
        super(options);
    }

    @Override
    void begin(JsonText out) {
        out.raw().append(String.join(",", Dump.COLUMNS)).ascii("\r\n");
    }

    @Override
    void enter(CapturedFile entered) {
        file = (Cells.first(entered.name(), options.csvRaw()) + ",").getBytes(StandardCharsets.UTF_8);
    }

    /** The cells before the payload, for a row that is not a record. Unknown cells are empty texts. */
    private TextBytes row(JsonText out, Object position, long length, Object baseOffset, Object epoch, String type) {
        return out.raw().append(file).append(position + "," + length + "," + baseOffset + ",," + epoch + ",,," + type + ",,,");
    }

    private JsonText object() {
        json.startObject();
        return json;
    }

    /** Ends a row with the payload. */
    private void end(TextBytes row, String rest) {
        row.cell(json.raw().append(rest)).ascii("\r\n");
        json.raw().setLength(0);
    }

    @Override
    void file(JsonText out, CapturedFile of, String remark) {
        object().field("fileKind", of.kind()).field("remark", remark);
        end(row(out, "", of.length(), "", "", "FILE"), "}");
    }

    @Override
    void smallFile(JsonText out, CapturedFile of, SmallFiles.Content content) {
        content.addTo(object().field("fileKind", of.kind()));
        end(row(out, 0, of.length(), "", "", "FILE"), "}");
    }

    @Override
    void batch(JsonText out, Batches batch, BatchPlace place) {
        JsonLines.batchDetails(object().field("endOffset", batch.endOffset()).field("timestampMs", batch.baseTimestamp()), batch,
                place);
        end(out.raw().append(file).append(batch.batchPosition()).append(',').append(batch.batchLength()).append(',')
            .append(batch.baseOffset()).ascii(",,").append(batch.epoch()).append(',').append(time(batch.baseTimestamp()))
            .append(',').ascii(Boolean.toString(batch.isControl())).ascii(",BATCH,,,"), "}");
        if (options.hex()) {
            bytes(out, batch, batch.batchPosition(), HEADER_LENGTH);
        }
    }

    @Override
    void record(JsonText out, RecordPayload payload, Optional<Status> status) {
        Batches record = payload.record();
        TextBytes row = out.raw().append(file).append(record.recordPosition()).append(',').append(record.length()).append(',')
            .append(record.baseOffset()).append(',').append(record.offset()).append(',').append(record.epoch()).append(',')
            .append(time(record.timestamp())).append(',').ascii(Boolean.toString(record.isControl())).append(',')
                    .append(typeBytes(payload))
                    .append(',');
        if (record.version() != -1) {
            row.append(record.version());
        }
        row.append(',').ascii(status.isPresent() ? status.get().name() : "").append(',');
        Decoder.Outcome outcome = payload.decode(json);
        if (outcome != Decoder.Outcome.DECODED) {
            JsonLines.undecoded(object(), "_undecoded", payload, outcome, bytesShown(record));
            json.endObject();
        }
        end(row, "");
        boolean masked = options.hex() && payload.holdsSecrets();
        for (String note : notes(payload)) {
            end(row(out, record.recordPosition(), record.length(), record.baseOffset(), record.epoch(), "NOTE"),
                    JsonText.quoted(note));
        }
        bytesOf(out, payload, masked);
    }

    @Override
    void damage(JsonText out, Damage damage, OptionalLong expectedOffset) {
        JsonLines.damageDetails(object().field("endOffset", damage.endOffset()), damage, expectedOffset);
        end(row(out, damage.position(), damage.length(), damage.baseOffset().isPresent() ? damage.baseOffset().getAsLong() : "",
            damage.epoch().isPresent() ? damage.epoch().getAsInt() : "", "DAMAGE"), "}");
    }

    @Override
    void zeros(JsonText out, Zeros zeros) {
        row(out, zeros.position(), zeros.length(), "", "", "ZEROS").ascii("\r\n");
    }

    @Override
    void bytes(JsonText out, Batches source, int position, int length) {
        row(out, position, length, "", "", "BYTES").append(source.hex(position, length)).ascii("\r\n");
    }

    @Override
    void bytesMasked(JsonText out, long position, long length) {
        row(out, position, length, "", "", "BYTES").append(MASK).ascii("\r\n");
    }
}
