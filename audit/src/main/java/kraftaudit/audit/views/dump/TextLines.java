package kraftaudit.audit.views.dump;

import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Escape;
import kraftaudit.audit.print.Times;
import kraftaudit.reader.batch.Batches;
import kraftaudit.reader.batch.Damage;
import kraftaudit.reader.batch.RecordPayload;
import kraftaudit.reader.batch.Zeros;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.record.Decoder;
import kraftaudit.reader.record.JsonText;
import kraftaudit.reader.record.TextBytes;
import kraftaudit.replay.Status;

/**
 * Output for people. Offset ranges are inclusive, and {@code @2312+89} stands for the 89 bytes from position 2312:
 *
 * <pre>
 * node1/__cluster_metadata-0/00000000000000000000.log: segment, 4586 bytes
 * batch 33-33 @2312+89 epoch 6 2026-11-29T20:16:10.435Z (1795983370435) control 0x0020, 1 record, crc 0x27beff11 passes
 *   33 @2373+28 LEADER_CHANGE v0 {"version":0,"leaderId":2,...}
 * damage @3938+72 CHECKSUM: crc 0x..., expected 0x...; offsets 51-51, epoch 6 by its header
 * zeros @4586+4096
 * </pre>
 */
final class TextLines extends Lines {
    private static final byte[] AT = ascii(" @");
    private static final byte[] EPOCH = ascii(" epoch ");
    private static final byte[] OPEN = ascii(" (");
    private static final byte[] CONTROL = ascii(") control 0x");
    private static final byte[] DATA = ascii(") data 0x");
    private static final byte[] COMMA = ascii(", ");
    private static final byte[] ONE_RECORD = ascii(" record, crc 0x");
    private static final byte[] RECORDS = ascii(" records, crc 0x");
    private static final byte[] PASSES = ascii(" passes");
    private static final byte[] INDENT = ascii("  ");
    private static final int BYTES_A_LINE = 32;

    private final String faint;
    private final String red;
    private final String plain;
    private final byte[] beforeBatch;
    private final byte[] afterBatch;

    TextLines(DumpOptions options) {
        super(options);
        this.faint = options.colour() ? "\u001b[2m" : "";
        this.red = options.colour() ? "\u001b[31m" : "";
        this.plain = options.colour() ? "\u001b[0m" : "";
        this.beforeBatch = ascii(faint + "batch ");
        this.afterBatch = ascii(plain + "\n");
    }

    /** In the zone of the run, and in words if the timestamp is not a time. */
    @Override
    String format(long timestamp) {
        return Times.local(timestamp).orElse(timestamp == -1 ? "no time" : "out of range");
    }

    @Override
    ZoneOffset offset(long timestamp) {
        return Times.offset(timestamp);
    }

    @Override
    void file(JsonText out, CapturedFile file, String remark) {
        out.raw().append(Escape.text(file.name()) + ": " + Escape.text(remark) + "\n");
    }

    @Override
    void smallFile(JsonText out, CapturedFile file, SmallFiles.Content content) {
        out.raw().append(Escape.text(file.name())).ascii(": ");
        out.value(content.fields());
        out.raw().append('\n');
        for (FileReading.Oddity oddity : content.oddities()) {
            out.raw().append("    " + oddity.kind().name().toLowerCase(Locale.ROOT).replace('_', ' ')
                + (oddity.line().isPresent() ? ", line " + oddity.line().getAsInt() : "")
                + (oddity.field().isEmpty() ? "" : ", " + Escape.text(oddity.field()))
                + ": expected " + Escape.text(oddity.expected()) + ", found " + Escape.text(oddity.found()) + "\n");
        }
    }

    @Override
    void batch(JsonText out, Batches batch, BatchPlace place) {
        TextBytes line = out.raw().append(beforeBatch).append(batch.baseOffset()).append('-')
            .append(batch.endOffset() - 1).append(AT).append(batch.batchPosition()).append('+').append(batch.batchLength())
            .append(EPOCH).append(batch.epoch()).append(' ').append(time(batch.baseTimestamp())).append(OPEN)
            .append(batch.baseTimestamp()).append(batch.isControl() ? CONTROL : DATA)
            .hex(batch.attributes(), 4).append(COMMA).append(batch.count())
            .append(batch.count() == 1 ? ONE_RECORD : RECORDS).hex(batch.crc(), 8)
                    .append(PASSES);
        if (place != BatchPlace.USUAL || batch.hasProducer() || batch.maxTimestamp() != batch.baseTimestamp()) {
            oddities(line, batch, place);
        }
        line.append(afterBatch);
        if (options.hex()) {
            bytes(out, batch, batch.batchPosition(), HEADER_LENGTH);
        }
    }

    private void oddities(TextBytes line, Batches batch, BatchPlace place) {
        if (batch.maxTimestamp() != batch.baseTimestamp()) {
            line.append("; maxTimestamp " + format(batch.maxTimestamp()) + " (" + batch.maxTimestamp() + ")");
        }
        if (batch.hasProducer()) {
            line.append("; producerId " + batch.producerId() + ", producerEpoch " + batch.producerEpoch() + ", baseSequence "
                + batch.baseSequence());
        }
        if (place.leaps(batch.baseOffset())) {
            line.append("; expected offset " + place.expectedOffset().getAsLong());
        }
        if (place.goesBack(batch.epoch())) {
            line.append("; previous epoch " + place.epochBefore().getAsInt());
        }
        if (place.resumes()) {
            line.append("; reading resumes here");
        }
    }

    @Override
    void record(JsonText out, RecordPayload payload, Optional<Status> status) {
        Batches record = payload.record();
        TextBytes line = out.raw().append(INDENT).append(record.offset()).append(AT).append(record.recordPosition())
                .append('+')
            .append(record.length()).append(' ');
        if (status.isPresent()) {
            line.ascii(status.get().name()).append(' ');
        }
        int typeAt = line.length();
        line.append(typeBytes(payload)).append(' ').append('v').append(record.version()).append(' ');
        Decoder.Outcome outcome = payload.decode(out);
        if (outcome != Decoder.Outcome.DECODED) {
            line.setLength(typeAt);
            line.append(undecoded(payload, outcome));
        }
        line.append('\n');
        if (options.hex() || payload.isRemarkable()) {
            boolean masked = options.hex() && payload.holdsSecrets();
            notes(payload).forEach(note -> line.append("    " + Escape.text(note) + "\n"));
            bytesOf(out, payload, masked);
        }
    }

    private String undecoded(RecordPayload payload, Decoder.Outcome outcome) {
        Batches record = payload.record();
        int key = record.key();
        String version = record.version() < 0 ? "" : " v" + record.version();
        String what = switch (outcome) {
            case UNKNOWN_TYPE -> (key < 0 ? "unknown control type " + (-1 - key) : "unknown type " + key) + version;
            case UNKNOWN_VERSION -> "unknown version " + record.version() + " of " + typeName(payload);
            default -> "undecodable " + (key == Batches.NO_KEY ? "record" : typeName(payload) + version);
        };
        String fault = record.fault().map(known -> " (" + Escape.text(known.field()) + " @" + known.position() + ": expected "
            + Escape.text(known.expected()) + ", found " + Escape.text(known.found()) + ")").orElse("");
        int shown = bytesShown(record);
        return red + what + ", " + English.count(record.messageLength(), "byte") + fault + plain + ": "
            + (payload.holdsSecrets() ? MASK : payload.messageHex(shown) + (shown < record.messageLength() ? "..." : ""));
    }

    @Override
    void damage(JsonText out, Damage damage, OptionalLong expectedOffset) {
        TextBytes line = out.raw().append(red + "damage @" + damage.position() + "+" + damage.length() + " "
            + damage.reason().name() + ": " + damage.field() + ": expected " + damage.expected() + ", found " + damage.found()
            + (damage.checksumSound() ? "; crc passes" : ""));
        if (damage.baseOffset().isPresent() && damage.endOffset().isPresent()) {
            line.append("; offsets " + damage.baseOffset().getAsLong() + "-" + (damage.endOffset().getAsLong() - 1)
                    + " by its header");
        } else {
            expectedOffset.ifPresent(offset -> line.append("; expected offset " + offset));
        }
        damage.epoch().ifPresent(epoch -> line.append("; epoch " + epoch + " by its header"));
        line.ascii(plain).append('\n');
    }

    @Override
    void zeros(JsonText out, Zeros zeros) {
        out.raw().append(faint + "zeros @" + zeros.position() + "+" + zeros.length() + " to the end of the file" + plain + "\n");
    }

    @Override
    void bytes(JsonText out, Batches source, int position, int length) {
        for (int at = position; at < position + length; at += BYTES_A_LINE) {
            out.raw().append("      @" + at + " " + source.hex(at, Math.min(BYTES_A_LINE, position + length - at)) + "\n");
        }
    }

    @Override
    void bytesMasked(JsonText out, long position, long length) {
        out.raw().append("      @" + position + " " + MASK + ": " + length
                + " bytes that may hold secrets; --show-secrets shows them\n");
    }
}
