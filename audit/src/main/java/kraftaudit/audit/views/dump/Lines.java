package kraftaudit.audit.views.dump;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import kraftaudit.reader.batch.Batches;
import kraftaudit.reader.batch.Damage;
import kraftaudit.reader.batch.RecordPayload;
import kraftaudit.reader.batch.Zeros;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.record.JsonBytes;
import kraftaudit.replay.Status;

/** Writes what a dump shows in one of the formats. Not thread-safe: it remembers how names and times are written. */
abstract class Lines {
    /** Most bytes shown of a record that cannot be decoded, without {@code --hex}. */
    static final int BYTES_SHOWN = 64 << 10;
    /** The same with {@code --hex}: as many as Kafka's longest batch has. */
    static final int MOST_BYTES_SHOWN = 8 << 20;
    /** Shown instead of bytes that may hold secrets. Kafka uses the same word. */
    static final String MASK = "(redacted)";

    /** Length of a batch header in bytes. */
    static final int HEADER_LENGTH = 61;

    /** Type names are cached for {@code KEYS} keys, beginning with this one. */
    static final int LOWEST_KEY = -64;
    static final int KEYS = 192;

    final DumpOptions options;
    private final byte[][] typeNames = new byte[KEYS][];
    final IsoTime times = new IsoTime();

    Lines(DumpOptions options) {
        this.options = options;
    }

    static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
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
    abstract void begin(JsonBytes out);

    /** The lines that follow are about this file. */
    abstract void enter(CapturedFile file);

    /** Writes the line about a file, before its content. */
    abstract void file(JsonBytes out, CapturedFile file, String remark);

    /** Writes a small file with what Kafka reads from it. */
    abstract void smallFile(JsonBytes out, CapturedFile file, SmallFiles.Content content);

    abstract void batch(JsonBytes out, Batches batch, BatchPlace place);

    /** @param status empty if it was not asked for or the record is not in a log */
    abstract void record(JsonBytes out, RecordPayload payload, Optional<Status> status);

    abstract void damage(JsonBytes out, Damage damage, OptionalLong expectedOffset);

    abstract void zeros(JsonBytes out, Zeros zeros);

    /** Writes bytes of a region; called once for each piece. */
    abstract void bytes(JsonBytes out, HexSource source, int position, int length);

    /** Writes a note instead of bytes that may hold secrets. */
    abstract void bytesMasked(JsonBytes out, long position, long length);

    /** Writes some bytes as hexadecimal digits. */
    interface HexSource {
        void hex(JsonBytes out, int position, int count);
    }

    /** The name of the record's type; {@code UNKNOWN(516)} if it has none, and {@code UNKNOWN} for an unreadable control key. */
    final byte[] typeName(RecordPayload payload) {
        int row = payload.record().key() - LOWEST_KEY;
        if (row < 0 || row >= KEYS) {
            return newTypeName(payload);
        }
        if (typeNames[row] == null) {
            typeNames[row] = newTypeName(payload);
        }
        return typeNames[row];
    }

    private static byte[] newTypeName(RecordPayload payload) {
        int key = payload.record().key();
        String unknown = key == Batches.NO_KEY ? "UNKNOWN" : "UNKNOWN(" + (key < 0 ? -1 - key : key) + ")";
        return payload.typeName().orElse(unknown).getBytes(StandardCharsets.US_ASCII);
    }

    /** Everything unusual about a record whose payload has been decoded. */
    final List<String> notes(RecordPayload payload) {
        List<String> notes = payload.notes();
        Optional<Event.Lookalike> lookalike = payload.lookalike();
        if (lookalike.isEmpty()) {
            return notes;
        }
        List<String> all = new ArrayList<>(notes);
        all.add(options.lookalike(lookalike.get()));
        return all;
    }

    final int bytesShown(Batches record) {
        return Math.min(record.messageLength(), options.hex() ? MOST_BYTES_SHOWN : BYTES_SHOWN);
    }
}
