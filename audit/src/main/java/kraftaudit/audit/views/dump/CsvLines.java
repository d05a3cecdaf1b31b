package kraftaudit.audit.views.dump;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import kraftaudit.audit.print.Escape;
import kraftaudit.reader.batch.Batches;
import kraftaudit.reader.batch.Damage;
import kraftaudit.reader.batch.RecordPayload;
import kraftaudit.reader.batch.Zeros;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.record.Decoder;
import kraftaudit.reader.record.JsonBytes;
import kraftaudit.replay.Status;

/**
 * Rows as in RFC 4180. The type of a record is its name. Rows for other things have the type FILE, BATCH, DAMAGE or ZEROS,
 * and NOTE and BYTES rows follow the row they belong to. Whatever has no column of its own is in the payload, as JSON.
 */
final class CsvLines extends Lines {
    private static final byte[] TRUE = ascii("true,");
    private static final byte[] FALSE = ascii("false,");
    private static final byte[] END = ascii("\r\n");

    private final JsonLines json;
    private byte[] file = new byte[0];

    CsvLines(DumpOptions options) {
        super(options);
        this.json = new JsonLines(options);
    }

    @Override
    void begin(JsonBytes out) {
        out.raw(ascii(String.join(",", Dump.COLUMNS) + "\r\n"));
    }

    @Override
    void enter(CapturedFile entered) {
        String name = entered.name();
        boolean formula = !options.csvRaw() && !name.isEmpty() && "=+-@\t\r".indexOf(name.charAt(0)) >= 0;
        String cell = formula ? "'" + Escape.text(name) : Escape.text(name);
        boolean quoted = cell.chars().anyMatch(c -> c == '"' || c == ',' || c < 0x20) || cell.startsWith(" ")
            || !options.csvRaw() && cell.contains(";");
        file = ((quoted ? '"' + cell.replace("\"", "\"\"") + '"' : cell) + ",").getBytes(StandardCharsets.UTF_8);
    }

    /** The cells up to and including the type, for a row that is not a record. */
    private void row(JsonBytes out, OptionalLong position, long length, OptionalLong baseOffset, OptionalInt epoch, String type) {
        out.raw(file);
        number(out, position);
        out.digits(length).raw(',');
        number(out, baseOffset);
        out.raw(',');
        number(out, epoch.isPresent() ? OptionalLong.of(epoch.getAsInt()) : OptionalLong.empty());
        out.raw(",,").raw(type).raw(",,,");
    }

    private static void number(JsonBytes out, OptionalLong value) {
        if (value.isPresent()) {
            out.digits(value.getAsLong());
        }
        out.raw(',');
    }

    private static void end(JsonBytes out, int payloadAt) {
        out.csvCell(payloadAt).raw(END);
    }

    @Override
    void file(JsonBytes out, CapturedFile of, String remark) {
        row(out, OptionalLong.empty(), of.length(), OptionalLong.empty(), OptionalInt.empty(), "FILE");
        int payloadAt = out.length();
        out.startObject();
        JsonLines.text(out, "fileKind", of.kind().name());
        JsonLines.text(out, "remark", remark);
        out.endObject();
        end(out, payloadAt);
    }

    @Override
    void smallFile(JsonBytes out, CapturedFile of, SmallFiles.Content content) {
        row(out, OptionalLong.of(0), of.length(), OptionalLong.empty(), OptionalInt.empty(), "FILE");
        int payloadAt = out.length();
        out.startObject();
        JsonLines.text(out, "fileKind", of.kind().name());
        JsonLines.content(out, content);
        out.endObject();
        end(out, payloadAt);
    }

    @Override
    void batch(JsonBytes out, Batches batch, BatchPlace place) {
        out.raw(file).digits(batch.batchPosition()).raw(',').digits(batch.batchLength()).raw(',');
        out.digits(batch.baseOffset()).raw(',').raw(',').digits(batch.epoch()).raw(',').raw(times.of(batch.baseTimestamp()))
            .raw(',');
        out.raw(batch.isControl() ? TRUE : FALSE).raw("BATCH,,,");
        int payloadAt = out.length();
        out.startObject();
        JsonLines.number(out, "endOffset", batch.endOffset());
        JsonLines.number(out, "timestampMs", batch.baseTimestamp());
        JsonLines.batchDetails(out, batch, place);
        out.endObject();
        end(out, payloadAt);
        if (options.hex()) {
            bytes(out, batch::hex, batch.batchPosition(), HEADER_LENGTH);
        }
    }

    @Override
    void record(JsonBytes out, RecordPayload payload, Optional<Status> status) {
        Batches record = payload.record();
        out.raw(file).digits(record.recordPosition()).raw(',').digits(record.length()).raw(',').digits(record.baseOffset())
            .raw(',');
        out.digits(record.offset()).raw(',').digits(record.epoch()).raw(',').raw(times.of(record.timestamp())).raw(',');
        out.raw(record.isControl() ? TRUE : FALSE).raw(typeName(payload)).raw(',');
        if (record.version() != -1) {
            out.digits(record.version());
        }
        out.raw(',');
        if (status.isPresent()) {
            out.raw(status.get().name());
        }
        out.raw(',');
        int payloadAt = out.length();
        Decoder.Outcome outcome = payload.decode(out);
        if (outcome != Decoder.Outcome.DECODED) {
            out.startObject();
            out.name("_undecoded");
            json.undecoded(out, payload, outcome);
            out.endObject();
        }
        end(out, payloadAt);
        boolean masked = options.hex() && payload.holdsSecrets();
        for (String note : notes(payload)) {
            row(out, OptionalLong.of(record.recordPosition()), record.length(), OptionalLong.of(record.baseOffset()),
                OptionalInt.of(record.epoch()), "NOTE");
            int noteAt = out.length();
            out.quoted(note);
            end(out, noteAt);
        }
        if (masked) {
            bytesMasked(out, record.recordPosition(), record.length());
        } else if (options.hex()) {
            bytes(out, record::hex, record.recordPosition(), Math.min(record.length(), MOST_BYTES_SHOWN));
        }
    }

    @Override
    void damage(JsonBytes out, Damage damage, OptionalLong expectedOffset) {
        row(out, OptionalLong.of(damage.position()), damage.length(), damage.baseOffset(), damage.epoch(), "DAMAGE");
        int payloadAt = out.length();
        out.startObject();
        JsonLines.number(out, "endOffset", damage.endOffset());
        JsonLines.damageDetails(out, damage, expectedOffset);
        out.endObject();
        end(out, payloadAt);
    }

    @Override
    void zeros(JsonBytes out, Zeros zeros) {
        row(out, OptionalLong.of(zeros.position()), zeros.length(), OptionalLong.empty(), OptionalInt.empty(), "ZEROS");
        out.raw(END);
    }

    @Override
    void bytes(JsonBytes out, HexSource source, int position, int length) {
        row(out, OptionalLong.of(position), length, OptionalLong.empty(), OptionalInt.empty(), "BYTES");
        source.hex(out, position, length);
        out.raw(END);
    }

    @Override
    void bytesMasked(JsonBytes out, long position, long length) {
        row(out, OptionalLong.of(position), length, OptionalLong.empty(), OptionalInt.empty(), "BYTES");
        out.raw(MASK).raw(END);
    }
}
