package kraftaudit.reader.batch;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kraftaudit.reader.event.ClusterIdLookalikes;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.record.Cursor;
import kraftaudit.reader.record.DecodedRecord;
import kraftaudit.reader.record.Decoder;
import kraftaudit.reader.record.JsonText;
import kraftaudit.reader.record.Profile;
import kraftaudit.reader.record.Schemas;

/**
 * The contents of the current record of a {@link Batches}, for commands that show all of it: the value as JSON, and what is
 * odd about the record. One object is reused for all records. Not safe for use by several threads.
 */
public final class RecordPayload {
    private final Schemas schemas;
    private final Decoder decoder;
    private final ClusterIdLookalikes lookalikes;
    private final boolean showSecrets;
    private Batches record;
    private Decoder.Outcome outcome = Decoder.Outcome.UNDECODABLE;

    /**
     * @param profile     its ClusterIdRecord is decoded under its key
     * @param showSecrets whether possible passwords and keys are written unmasked
     * @throws IllegalArgumentException naming the profile, if its schema is not a message definition
     */
    public RecordPayload(Schemas schemas, Profile profile, boolean showSecrets) {
        this.schemas = schemas.with(profile);
        this.decoder = new Decoder(this.schemas, showSecrets);
        this.lookalikes = new ClusterIdLookalikes(schemas, this.schemas, profile);
        this.showSecrets = showSecrets;
    }

    /** From now on, the methods answer for the current record of these batches. */
    public void of(Batches batches) {
        record = batches;
    }

    /** The record. */
    public Batches record() {
        return record;
    }

    /** The name of its type as {@code kafka-dump-log} prints it; empty for an unknown key. */
    public Optional<String> typeName() {
        boolean isOther = hasGuessedKey() && record.decode(decoder, new DecodedRecord()) == Decoder.Outcome.UNKNOWN_TYPE;
        return isOther ? Optional.empty() : schemas.typeName(record.key());
    }

    /** Whether the {@link #typeName} depends on the content of the record, and not only on its key. */
    public boolean hasGuessedKey() {
        return schemas.isGuessed(record.key());
    }

    /**
     * Appends the contents of the record as JSON, exactly as Kafka's own converter prints it, with secrets masked. Appends
     * nothing unless the outcome is {@link Decoder.Outcome#DECODED}.
     */
    public Decoder.Outcome decode(JsonText out) {
        outcome = record.decode(decoder, out);
        return outcome;
    }

    // ---- after decode() ----

    /** Whether the record's bytes should not be shown because they contain, or may contain, a secret. */
    public boolean holdsSecrets() {
        return !showSecrets && (outcome != Decoder.Outcome.DECODED || decoder.masked() || hasUnknownBytes());
    }

    /** Kafka writes no headers, and a key only in control records. A newer control record has further fields. */
    private boolean hasUnknownBytes() {
        return record.unread() > 0
            || !record.isUsual() && (record.frame().headers != 0 || record.frame().keyLength > (record.isControl() ? 4 : 0));
    }

    /** Up to {@code most} bytes of the message as hexadecimal digits. */
    public String messageHex(int most) {
        return record.hex(record.messagePosition(), Math.min(most, record.messageLength()));
    }

    /** Whether there can be {@link #notes} or a {@link #lookalike}. Very few records have any. */
    public boolean isRemarkable() {
        return !record.isUsual() || outcome != Decoder.Outcome.DECODED || decoder.odd() || lookalikes.disputed(record.key());
    }

    /** What is odd about the record, one short line each. The lines have only words of this program and numbers. */
    public List<String> notes() {
        if (record.isUsual() && (outcome != Decoder.Outcome.DECODED || !decoder.odd())) {
            return List.of();
        }
        List<String> notes = new ArrayList<>();
        int unread = record.unread();
        if (!record.isUsual()) {
            notesOfFrame(record.frame(), notes);
            if (!record.isControl() && record.version() >= 0) {
                notesOfNumbers(record.value(), notes);
            }
        }
        if (outcome == Decoder.Outcome.DECODED) {
            notesOfDecoded(unread, notes);
        }
        return notes;
    }

    private void notesOfFrame(RecordFrames frame, List<String> notes) {
        if (frame.attributes != 0) {
            notes.add("record attributes are " + frame.attributes + ", not 0");
        }
        if (frame.timestampDelta != 0) {
            notes.add("timestampDelta is " + frame.timestampDelta + ", not 0");
        }
        if (frame.offsetDelta != record.index()) {
            notes.add("offsetDelta is " + frame.offsetDelta + ", not " + record.index());
        }
        if (frame.headers != 0) {
            notes.add("the record has " + frame.headers + (frame.headers == 1 ? " header" : " headers"));
        }
        if (!record.isControl() && frame.keyLength >= 0) {
            notes.add("the record has a key of " + frame.keyLength + " bytes");
        }
        if (record.isControl() && frame.keyLength > 4) {
            notes.add("the key has " + frame.keyLength + " bytes, not 4");
        }
        if (record.isControl() && frame.keyLength >= 4 && record.keyVersion() != 0) {
            notes.add("the key's version is " + record.keyVersion() + ", not 0");
        }
    }

    /** Reports numbers before the message that take more bytes than Kafka would write. Kafka accepts them. */
    private static void notesOfNumbers(Cursor value, List<String> notes) {
        for (String number : new String[] {"frame version", "api key", "version"}) {
            int from = value.index();
            int bits = Integer.SIZE - Integer.numberOfLeadingZeros(value.uvarint(number) | 1);
            int needed = (bits + 6) / 7;
            int taken = value.index() - from;
            if (taken > needed) {
                notes.add(number + " takes " + taken + " bytes where " + needed + " would do");
            }
        }
    }

    private void notesOfDecoded(int unread, List<String> notes) {
        if (record.isControl() && record.version() != decoder.layout().version) {
            notes.add("version " + record.version() + " is unknown, read as version " + decoder.layout().version
                + (unread > 0 ? ", " + unread + (unread == 1 ? " byte left" : " bytes left") : ""));
        }
        if (decoder.unknownTags()) {
            notes.add("tagged fields that no schema knows");
        }
        if (decoder.invalidText()) {
            notes.add("text that is not UTF-8: invalid bytes are shown as \\xNN");
        }
    }

    /** The other type that the record could have. Call this last: the answers of the other methods are invalid afterwards. */
    public Optional<Event.Lookalike> lookalike() {
        if (record.isControl() || record.key() == Batches.NO_KEY || record.version() < 0 || !lookalikes.disputed(record.key())) {
            return Optional.empty();
        }
        return lookalikes.find(record.at(), record.key(), record.version(), record.message());
    }
}
