package kraftaudit.audit.views.dump;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import kraftaudit.audit.facts.Lookalikes;
import kraftaudit.audit.print.Times;
import kraftaudit.reader.batch.Batches;
import kraftaudit.reader.batch.Damage;
import kraftaudit.reader.batch.RecordPayload;
import kraftaudit.reader.batch.Zeros;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.record.JsonText;
import kraftaudit.replay.Status;

/** Writes what a dump shows in one of the formats. Not thread-safe: it remembers the last time that it wrote. */
abstract class Lines {
    /** Most bytes shown of a record that cannot be decoded, without {@code --hex}. */
    static final int BYTES_SHOWN = 64 << 10;
    /** The same with {@code --hex}: as many as Kafka's longest batch has. */
    static final int MOST_BYTES_SHOWN = 8 << 20;
    /** Shown instead of bytes that may hold secrets. Kafka uses the same word. */
    static final String MASK = "(redacted)";

    /** Length of a batch header in bytes. */
    static final int HEADER_LENGTH = 61;
    private static final long MINUTE = 60_000;
    private static final int[] DIGITS_WITHIN_MINUTE = {22, 21, 20, 18, 17};
    private static final int[] DIGITS_OF_MINUTE = {15, 14, 12, 11};

    final DumpOptions options;
    private long minute = -1;
    private OffsetDateTime formatted;
    private int typeKey;
    private byte[] type = new byte[0];
    private byte[] time = new byte[0];

    Lines(DumpOptions options) {
        this.options = options;
    }

    static Lines of(DumpOptions options) {
        return switch (options.format()) {
            case TEXT -> new TextLines(options);
            case CSV -> new CsvLines(options);
            case JSON -> new JsonLines(options);
        };
    }

    /** What is unusual about the place of a batch. */
    record BatchPlace(OptionalLong expectedOffset, OptionalInt epochBefore, boolean resumes) {
        /** Directly after the previous batch, and not in an earlier epoch. */
        static final BatchPlace USUAL = new BatchPlace(OptionalLong.empty(), OptionalInt.empty(), false);

        /** Whether its base offset is not the expected one. */
        boolean leaps(long baseOffset) {
            return expectedOffset.isPresent() && expectedOffset.getAsLong() != baseOffset;
        }

        boolean goesBack(int epoch) {
            return epochBefore.isPresent() && epochBefore.getAsInt() > epoch;
        }
    }

    /** Writes what comes before everything else. */
    void begin(JsonText out) {
    }

    /** The lines that follow are about this file. */
    void enter(CapturedFile file) {
    }

    /** Writes the line about a file, before its content. */
    abstract void file(JsonText out, CapturedFile file, String remark);

    /** Writes a small file with what Kafka reads from it. */
    abstract void smallFile(JsonText out, CapturedFile file, SmallFiles.Content content);

    abstract void batch(JsonText out, Batches batch, BatchPlace place);

    /** @param status empty if it was not asked for or the record is not in a log */
    abstract void record(JsonText out, RecordPayload payload, Optional<Status> status);

    abstract void damage(JsonText out, Damage damage, OptionalLong expectedOffset);

    abstract void zeros(JsonText out, Zeros zeros);

    /** Writes bytes of a region; called once for each piece. */
    abstract void bytes(JsonText out, Batches source, int position, int length);

    /** Writes a note instead of bytes that may hold secrets. */
    abstract void bytesMasked(JsonText out, long position, long length);

    /** The name of the record's type; {@code UNKNOWN(516)} if it has none, and {@code UNKNOWN} for an unreadable control key. */
    static String typeName(RecordPayload payload) {
        int key = payload.record().key();
        return payload.typeName().orElseGet(() -> key == Batches.NO_KEY ? "UNKNOWN" : "UNKNOWN(" + (key < 0 ? -1 - key : key)
                + ")");
    }

    /** The same as bytes. Most records have the type of the one before. */
    final byte[] typeBytes(RecordPayload payload) {
        if (type.length == 0 || payload.record().key() != typeKey || payload.hasGuessedKey()) {
            typeKey = payload.record().key();
            type = ascii(typeName(payload));
        }
        return type;
    }

    static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /** The time as text, which the next call overwrites. Formatting takes longer than many lines, so it is done once a day. */
    final byte[] time(long timestamp) {
        if (!Times.isTime(timestamp)) {
            return ascii(format(timestamp));
        }
        if (timestamp / MINUTE != minute) {
            enterMinute(timestamp);
        }
        putDigits((int) (timestamp % MINUTE), DIGITS_WITHIN_MINUTE);
        return time;
    }

    private void enterMinute(long timestamp) {
        minute = timestamp / MINUTE;
        OffsetDateTime now = Instant.ofEpochMilli(timestamp).atOffset(offset(timestamp));
        if (formatted == null || !now.toLocalDate().equals(formatted.toLocalDate())
            || !now.getOffset().equals(formatted.getOffset())) {
            formatted = now;
            time = ascii(format(timestamp));
        }
        putDigits(now.getHour() * 100 + now.getMinute(), DIGITS_OF_MINUTE);
    }

    /** @param places in the text of the time, the last digit first */
    private void putDigits(int number, int[] places) {
        int rest = number;
        for (int at : places) {
            time[at] = (byte) ('0' + rest % 10);
            rest /= 10;
        }
    }

    /** How far the zone of {@link #format} is from UTC. */
    ZoneOffset offset(long timestamp) {
        return ZoneOffset.UTC;
    }

    /** Empty if the timestamp is not a time. */
    String format(long timestamp) {
        return Times.iso(timestamp).orElse("");
    }

    /** Writes the bytes of a record, or a note instead of them, if they are asked for. */
    final void bytesOf(JsonText out, RecordPayload payload, boolean masked) {
        Batches record = payload.record();
        if (masked) {
            bytesMasked(out, record.recordPosition(), record.length());
        } else if (options.hex()) {
            bytes(out, record, record.recordPosition(), Math.min(record.length(), MOST_BYTES_SHOWN));
        }
    }

    /** Everything unusual about a record whose payload has been decoded. */
    final List<String> notes(RecordPayload payload) {
        List<String> notes = payload.notes();
        Optional<Event.Lookalike> lookalike = payload.lookalike();
        if (lookalike.isEmpty()) {
            return notes;
        }
        List<String> all = new ArrayList<>(notes);
        all.add(Lookalikes.words(lookalike.get(), options.profile()));
        return all;
    }

    final int bytesShown(Batches record) {
        return Math.min(record.messageLength(), options.hex() ? MOST_BYTES_SHOWN : BYTES_SHOWN);
    }
}
