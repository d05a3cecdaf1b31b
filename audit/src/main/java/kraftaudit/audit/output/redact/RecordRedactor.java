package kraftaudit.audit.output.redact;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import kraftaudit.audit.facts.CaptureSecrets;
import kraftaudit.audit.output.redact.Removals.Kind;
import kraftaudit.audit.output.redact.Removals.Subject;
import kraftaudit.audit.remedy.repair.BatchEncoder;
import kraftaudit.audit.remedy.repair.BatchEncoder.Bytes;
import kraftaudit.audit.views.loglines.CaptureNames;
import kraftaudit.reader.batch.BatchHeader;
import kraftaudit.reader.batch.Batches;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.reader.record.Cursor;
import kraftaudit.reader.record.DecodedRecord;
import kraftaudit.reader.record.Decoder;
import kraftaudit.reader.record.Malformed;
import kraftaudit.reader.record.MessageHead;
import kraftaudit.reader.record.Profile;
import kraftaudit.reader.record.Schemas;
import kraftaudit.reader.settings.SettingValues;
import kraftaudit.reader.text.KnownWords;
import kraftaudit.replay.textlog.catalogue.SettingSecrets;

/** Replaces what the decoder masks or does not know in the records of a sound batch. Everything else keeps its bytes. */
final class RecordRedactor {
    private static final int CONFIG = 4;
    private static final int SCRAM = 11;
    private static final int CONTROL_KEY = 4;

    private final Decoder decoder;
    private final Schemas withProfile;
    private final int clusterIdKey;
    private final Set<String> clusterIds;
    private final Removals removals;
    private final KnownWords words;
    private final Cursor frame = new Cursor();
    private final Cursor value = new Cursor();
    private final DecodedRecord fields = new DecodedRecord();
    private Batches batch;
    private int index;

    /**
     * The bytes of a field in a value.
     *
     * @param bias what is added to their number in the varint before them
     * @param key  names the setting whose value it is, if any
     */
    private record Span(int position, byte[] content, int bias, Subject subject, Optional<String> key) {
    }

    /**
     * @param clusterIds those in the capture's meta.properties
     * @param words      gets the names that the records keep
     */
    RecordRedactor(Schemas schemas, Profile profile, Set<String> clusterIds, Removals removals, KnownWords words) {
        decoder = new Decoder(schemas, false);
        withProfile = schemas.with(profile);
        clusterIdKey = profile.apiKey();
        this.clusterIds = clusterIds;
        this.removals = removals;
        this.words = words;
    }

    /**
     * The current batch with a new length and checksum; empty if nothing has to be removed from it.
     *
     * @param bytes begin with that batch
     */
    Optional<byte[]> redacted(Batches current, byte[] bytes) {
        batch = current;
        frame.over(bytes, BatchHeader.LENGTH, batch.batchLength(), 0);
        Bytes changed = null;
        int copied = 0;
        for (index = 0; index < batch.count(); index++) {
            int start = frame.index();
            int length = frame.varint("length");
            int end = frame.index() + length;
            Optional<byte[]> record = record(bytes);
            if (record.isPresent()) {
                changed = changed == null ? new Bytes() : changed;
                changed.write(bytes, copied, start - copied);
                changed.length(record.get().length).writeBytes(record.get());
                copied = end;
            }
            frame.moveTo(end);
        }
        if (changed == null) {
            return Optional.empty();
        }
        changed.write(bytes, copied, batch.batchLength() - copied);
        return Optional.of(BatchEncoder.withLengthAndChecksum(changed.toByteArray()));
    }

    /** KRaft writes no headers, and a key only in control records. Any others are unknown content. */
    private Optional<byte[]> record(byte[] bytes) {
        int start = frame.index();
        frame.int8("attributes");
        frame.varlong("timestampDelta");
        frame.varint("offsetDelta");
        int keyLengthAt = frame.index();
        int keyLength = frame.varint("key");
        int keyAt = frame.index();
        frame.skip(Math.max(keyLength, 0), "key");
        int valueLength = frame.varint("value");
        int valueAt = frame.index();
        value.over(frame, Math.max(valueLength, 0), "value");
        boolean hasHeaders = frame.varint("headers") > 0;
        int keptKey = batch.isControl() && keyLength >= CONTROL_KEY ? CONTROL_KEY : 0;
        Optional<byte[]> newValue = Optional.empty();
        if (valueLength > 0) {
            newValue = batch.isControl() ? control(keptKey == 0 ? -1 : ByteBuffer.wrap(bytes).getShort(keyAt + 2)) : data();
        }
        if (newValue.isEmpty() && keyLength <= keptKey && !hasHeaders) {
            return Optional.empty();
        }
        Bytes record = new Bytes();
        record.write(bytes, start, keyLengthAt - start);
        // A control key that is too short stays too short.
        byte[] rest = keyLength > keptKey && (keptKey > 0 || !batch.isControl())
            ? placeholder(Arrays.copyOfRange(bytes, keyAt + keptKey, keyAt + keyLength), unknown("key of a record"))
            : new byte[0];
        record.length(keyLength < 0 ? -1 : keptKey + rest.length).write(bytes, keyAt, keptKey);
        record.writeBytes(rest);
        byte[] kept = newValue.orElseGet(() -> Arrays.copyOfRange(bytes, valueAt, valueAt + Math.max(valueLength, 0)));
        record.length(valueLength < 0 ? -1 : kept.length).writeBytes(kept);
        record.length(hasHeaders ? 1 : 0);
        if (hasHeaders) {
            byte[] name = placeholder(headers(bytes), unknown("headers of a record"));
            record.length(name.length).writeBytes(name);
            record.length(-1);
        }
        return Optional.of(record.toByteArray());
    }

    private byte[] headers(byte[] bytes) {
        int from = frame.index();
        frame.moveTo(value.endIndex());
        for (int parts = 2 * frame.varint("headers"); parts > 0; parts--) {
            frame.skip(Math.max(frame.varint("header"), 0), "header");
        }
        return Arrays.copyOfRange(bytes, from, frame.index());
    }

    private Optional<byte[]> control(int type) {
        int start = value.index();
        fields.clear();
        try {
            if (type >= 0 && decoder.control(type, value, fields) == Decoder.Outcome.DECODED) {
                // A newer version has further fields after those that are known.
                return value.remaining() > 0 && !decoder.odd() ? Optional.of(cut(start, value.index(), "end of a control record"))
                    : withoutSecrets(start, -1 - type);
            }
        } catch (Malformed undecodable) {
            // Its version is kept, as for an unknown type.
        }
        return Optional.of(cut(start, Math.min(start + Short.BYTES, value.endIndex()), "control record of type " + type));
    }

    private Optional<byte[]> data() {
        int start = value.index();
        fields.clear();
        try {
            if (decoder.data(value, fields) == Decoder.Outcome.DECODED) {
                return withoutSecrets(start, decoder.apiKey().orElseThrow());
            }
        } catch (Malformed undecodable) {
            // It may be a ClusterIdRecord.
        }
        return notDecoded(start);
    }

    /** Only the numbers that say what a record is are kept, unless it holds a cluster id. */
    private Optional<byte[]> notDecoded(int start) {
        MessageHead head = new MessageHead();
        try {
            value.moveTo(start);
            head.read(value);
        } catch (Malformed noHead) {
            // Kafka's previews began a value with 0.
            return Optional.of(cut(start, value.bytes()[start] == 0 ? start + 1 : start, "record of no known form"));
        }
        String what = "record of key " + head.apiKey() + ", version " + head.version();
        fields.clear();
        if (withProfile.clusterId(head.version()).filter(layout -> decoder.fits(layout, value, fields)).isEmpty()
                || decoder.odd()) {
            return Optional.of(cut(start, value.index(), what));
        }
        int field = fields.field(DecodedRecord.ROOT, "clusterId");
        String id = fields.text(field);
        boolean isGenerated = DirectoryId.parse(id).filter(uuid -> uuid.toString().equals(id)).isPresent();
        if (head.apiKey() == clusterIdKey || id.isEmpty() || isGenerated || clusterIds.contains(id)) {
            return Optional.empty();
        }
        return Optional.of(replaced(start, List.of(span(field, 1, unknown(what)))));
    }

    private Optional<byte[]> withoutSecrets(int start, int key) {
        CaptureNames.addRecord(key, fields, words);
        List<Span> spans = decoder.odd() ? spans(key) : List.of();
        if (spans.isEmpty()) {
            return Optional.empty();
        }
        String type = decoder.layout().name;
        byte[] changed = replaced(start, spans);
        boolean isOfJar = hasNewFields();
        if (decodes(changed, key)) {
            return Optional.of(changed);
        }
        // A field inside a tagged field also changes the length of that one. No record that is known here has such a secret.
        return Optional.of(isOfJar ? overwritten(start, spans) : cut(start, start + (key < 0 ? Short.BYTES : 0), type));
    }

    private boolean hasNewFields() {
        return !decoder.layout().isUnderstood || !decoder.layout().newFields.isEmpty();
    }

    /** The value with the same lengths, so that it still fits its definition. */
    private byte[] overwritten(int start, List<Span> spans) {
        byte[] changed = Arrays.copyOfRange(value.bytes(), start, value.endIndex());
        for (Span span : spans) {
            Arrays.fill(changed, span.position() - start, span.position() - start + span.content().length, (byte) '*');
        }
        return changed;
    }

    private boolean decodes(byte[] changed, int key) {
        Cursor again = new Cursor().over(changed, 0, changed.length, 0);
        fields.clear();
        try {
            Decoder.Outcome outcome = key < 0 ? decoder.control(-1 - key, again, fields) : decoder.data(again, fields);
            return outcome == Decoder.Outcome.DECODED && again.remaining() == 0;
        } catch (Malformed no) {
            return false;
        }
    }

    private List<Span> spans(int key) {
        List<Span> spans = new ArrayList<>();
        int endOfTags = 0;
        for (int field = 0; field < fields.end(DecodedRecord.ROOT); field++) {
            if (fields.isArray(field) && fields.name(field).equals("_unknownTaggedFields")) {
                endOfTags = fields.end(field);
            } else if (field < endOfTags) {
                if (fields.isText(field)) {
                    spans.add(span(field, 0, unknown("tagged field of " + decoder.layout().name)));
                }
            } else if (fields.isMasked(field)) {
                spans.add(span(field, 1, subject(key, field)));
            }
        }
        spans.sort(Comparator.comparingInt(Span::position));
        return spans;
    }

    private Span span(int field, int bias, Subject subject) {
        byte[] content = fields.isMasked(field) ? fields.secret(field) : fields.bytes(field);
        return new Span((int) fields.position(field), content, bias, subject,
            fields.isMasked(field) ? CaptureSecrets.keyOf(fields, field) : Optional.empty());
    }

    private Subject subject(int key, int field) {
        boolean isKnownSecret = (key == SCRAM || key == CONFIG) && decoder.layout().isUnderstood
            && !decoder.layout().newFields.contains(fields.name(field));
        if (hasNewFields() && !isKnownSecret) {
            return unknown("field of " + decoder.layout().name);
        }
        if (key == SCRAM) {
            String mechanism = text("mechanism").equals("1") ? "SCRAM-SHA-256" : "SCRAM-SHA-512";
            return new Subject(Kind.SCRAM, "user " + text("name") + ", " + mechanism);
        }
        if (fields.name(field).equals("rack")) {
            return new Subject(Kind.POSSIBLE, "the unusual rack of broker " + text("brokerId"));
        }
        if (key != CONFIG) {
            return new Subject(Kind.PASSWORD, fields.name(field) + " of " + decoder.layout().name);
        }
        String name = text("resourceName");
        String resource = switch (text("resourceType")) {
            case "2" -> "topic " + name;
            case "4" -> name.isEmpty() ? "all brokers" : "broker " + name;
            default -> name;
        };
        String setting = new String(fields.secret(field), StandardCharsets.UTF_8);
        int ofKey = fields.field(DecodedRecord.ROOT, "name");
        String called = fields.isMasked(ofKey) ? new String(fields.secret(ofKey), StandardCharsets.UTF_8) : fields.text(ofKey);
        return new Subject(removals.kindOf(field == ofKey ? "" : called, setting),
            Removals.shownKey(called) + (SettingValues.isKnownKey(called) ? " of " : ", set for ") + resource);
    }

    private String text(String field) {
        return fields.text(fields.field(DecodedRecord.ROOT, field));
    }

    private byte[] replaced(int start, List<Span> spans) {
        Bytes changed = new Bytes();
        int copied = start;
        for (Span span : spans) {
            int lengthAt = span.position() - new Bytes().unsigned(span.content().length + span.bias()).size();
            byte[] placeholder = span.key().isEmpty() ? placeholder(span.content(), span.subject()) : placeholderOfSetting(span);
            changed.write(value.bytes(), copied, lengthAt - copied);
            changed.unsigned(placeholder.length + span.bias()).writeBytes(placeholder);
            copied = span.position() + span.content().length;
        }
        changed.write(value.bytes(), copied, value.endIndex() - copied);
        return changed.toByteArray();
    }

    /** The value up to a position, and a placeholder for the rest. No schema fits that, because it cannot end a tag buffer. */
    private byte[] cut(int start, int end, String what) {
        Bytes changed = new Bytes();
        changed.write(value.bytes(), start, end - start);
        changed.writeBytes(placeholder(Arrays.copyOfRange(value.bytes(), end, value.endIndex()), unknown(what)));
        return changed.toByteArray();
    }

    private static Subject unknown(String what) {
        return new Subject(Kind.UNKNOWN, what);
    }

    private byte[] placeholder(byte[] content, Subject subject) {
        return removals.remove(content, subject, place()).getBytes(StandardCharsets.US_ASCII);
    }

    private byte[] placeholderOfSetting(Span span) {
        String text = new String(span.content(), StandardCharsets.UTF_8);
        return removals.removeText(text, span.subject(), place(), () -> SettingSecrets.of(span.key().orElseThrow(), text))
            .getBytes(StandardCharsets.US_ASCII);
    }

    private String place() {
        return batch.file().name() + ", offset " + (batch.baseOffset() + index);
    }
}
