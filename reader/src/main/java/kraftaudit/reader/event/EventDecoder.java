package kraftaudit.reader.event;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import kraftaudit.reader.record.Cursor;
import kraftaudit.reader.record.DecodedRecord;
import kraftaudit.reader.record.Decoder;
import kraftaudit.reader.record.Malformed;
import kraftaudit.reader.record.Profile;
import kraftaudit.reader.record.RecordSchema;
import kraftaudit.reader.record.Schemas;

/**
 * Turns the values of control records and of audited data records into events. One per file, because it remembers the types
 * seen.
 */
public final class EventDecoder {
    /** Values of any length can be skipped. */
    public static final byte ANY_LENGTH = -1;

    private static final int FEATURE_LEVEL = 12;
    private static final Set<Integer> AUDITED = Set.of(0, 1, 7, 8, FEATURE_LEVEL, 15, 17, 23, 24, 25, 27,
        ClusterIdLookalikes.UNREGISTER_CONTROLLER);
    /** How many records of one unknown key and version are kept per file, unless they set a level. The rest are counted. */
    public static final int UNKNOWN_KEPT = 100;

    private final Schemas withProfile;
    private final Profile profile;
    private final ClusterIdLookalikes lookalikes;
    private final Decoder decoder;
    private final RemarkList remarks;
    private final DecodedRecord values = new DecodedRecord();
    private final Events made = new Events(values);
    private final Set<Integer> seen = new HashSet<>();
    private final Map<Integer, Integer> unknownKept = new HashMap<>();
    private boolean framed;
    private OptionalInt lastLevel = OptionalInt.empty();

    /** @param schemas the schemas without the profile; {@code withProfile} has them with it */
    public EventDecoder(Schemas schemas, Schemas withProfile, Profile profile, RemarkList remarks) {
        this.withProfile = withProfile;
        this.profile = profile;
        this.lookalikes = new ClusterIdLookalikes(schemas, withProfile, profile);
        this.decoder = new Decoder(withProfile, false);
        this.remarks = remarks;
    }

    /**
     * The result for a data record.
     *
     * @param apiKey -1 if it could not be read
     * @param skip   length of further values of this type and version that can be skipped if their last byte, the number of
     *               tagged fields, is 0; {@link #ANY_LENGTH} to skip them all; 0 to skip none
     * @param resets whether from here on all types count as not yet seen
     */
    public record Head(int apiKey, int version, byte skip, boolean resets) {
        static final Head UNREADABLE = new Head(-1, -1, (byte) 0, false);
    }

    // ---- data records ----

    public Head data(RecordAt at, Cursor value, List<Event> events) {
        int start = value.index();
        if (!framed && value.bytes()[start] == 0) {
            remarks.addOnce(Remark.Kind.PREVIEW, at, "frame version 1", "frame version 0");
            return Head.UNREADABLE;
        }
        framed = true;
        try {
            decoder.frame(value);
        } catch (Malformed malformed) {
            events.add(undecodable(at, malformed));
            return new Head(decoder.apiKey().orElse(-1), -1, (byte) 0, false);
        }
        int apiKey = decoder.apiKey().orElseThrow();
        int version = decoder.version().orElseThrow();
        Head head = new Head(apiKey, version, (byte) 0, false);
        int message = value.index();
        if (!AUDITED.contains(apiKey) && apiKey != profile.apiKey()) {
            List<RecordSchema> layouts = withProfile.layouts(apiKey, version);
            byte length = layouts.isEmpty() || !layouts.get(0).isUnderstood ? 0 : skipLength(layouts.get(0), message - start);
            if (length == ANY_LENGTH || length == message - start + value.remainingInFile()
                && value.bytes()[value.endIndex() - 1] == 0) {
                first(at, apiKey, version, events);
                return new Head(apiKey, version, length, false);
            }
        }
        values.clear();
        try {
            if (decoder.message(apiKey, version, value, values) != Decoder.Outcome.DECODED || !decoder.layout().isUnderstood) {
                value.moveTo(message);
                unknown(at, apiKey, version, value, events);
                return head;
            }
        } catch (Malformed malformed) {
            value.moveTo(message);
            events.add(undecodable(at, malformed));
            lookalike(at, apiKey, version, value, events);
            return head;
        }
        if (decoder.unknownTags()) {
            remarks.add(Remark.Kind.UNKNOWN_TAGS, at, "tagged fields of " + decoder.layout().name, "others");
        }
        first(at, apiKey, version, events);
        if (!AUDITED.contains(apiKey) && apiKey != profile.apiKey()) {
            return head;
        }
        Event event = made.data(at, apiKey == profile.apiKey() ? Events.CLUSTER_ID : apiKey, version);
        events.add(event);
        value.moveTo(message);
        lookalike(at, apiKey, version, value, events);
        return after(event, head);
    }

    /** When metadata.version changes, all types count as not yet seen. A record that repeats the level changes nothing. */
    private Head after(Event event, Head head) {
        switch (event) {
            case Event.AbortTransaction _ -> lastLevel = OptionalInt.empty();
            case Event.FeatureLevel level
                when level.name().equals("metadata.version") && !lastLevel.equals(OptionalInt.of(level.level())) -> {
                lastLevel = OptionalInt.of(level.level());
                seen.clear();
                return new Head(head.apiKey(), head.version(), (byte) 0, true);
            }
            case Event.Control _, Event.OfCluster _, Event.OfTransaction _, Event.OfBroker _, Event.OfController _,
                Event.Unusable _ -> { }
        }
        return head;
    }

    private void first(RecordAt at, int apiKey, int version, List<Event> events) {
        if (seen.add(apiKey << 16 | version)) {
            events.add(new Event.FirstOfType(at, apiKey, version));
        }
    }

    /** The length of all values of a layout without strings, arrays and tagged fields, including the frame. */
    private static byte skipLength(RecordSchema layout, int frameLength) {
        int length = frameLength + 1;
        for (RecordSchema.Field field : layout.struct.fields) {
            int bytes = field.array || field.tag >= 0 ? 0 : switch (field.kind) {
                case BOOL, INT8 -> 1;
                case INT16, UINT16 -> 2;
                case INT32, UINT32 -> 4;
                case INT64, FLOAT64 -> 8;
                case UUID -> 16;
                case STRING, BYTES, RECORDS, STRUCT -> 0;
            };
            if (bytes == 0) {
                return ANY_LENGTH;
            }
            length += bytes;
        }
        return length <= Byte.MAX_VALUE ? (byte) length : ANY_LENGTH;
    }

    private void unknown(RecordAt at, int apiKey, int version, Cursor message, List<Event> events) {
        if (apiKey == FEATURE_LEVEL || unknownKept.merge(apiKey << 16 | version, 1, Integer::sum) <= UNKNOWN_KEPT) {
            events.add(new Event.UnknownRecord(at, apiKey, version, message.remainingInFile()));
            lookalike(at, apiKey, version, message, events);
        }
    }

    private void lookalike(RecordAt at, int apiKey, int version, Cursor message, List<Event> events) {
        lookalikes.find(at, apiKey, version, message).ifPresent(events::add);
    }

    private Event undecodable(RecordAt at, Malformed malformed) {
        return new Event.Undecodable(at, decoder.apiKey(), decoder.version(), malformed.expected(), malformed.found());
    }

    // ---- control records ----

    public void control(RecordAt at, int type, Cursor value, List<Event> events) {
        int length = value.remainingInFile();
        if (type < Events.LEADER_CHANGE || type > Events.KRAFT_VOTERS) {
            events.add(new Event.UnknownControl(at, type, length));
            return;
        }
        values.clear();
        try {
            decoder.control(type, value, values);
        } catch (Malformed malformed) {
            events.add(new Event.Undecodable(at, OptionalInt.of(-1 - type), decoder.version(), malformed.expected(),
                malformed.found()));
            return;
        }
        int version = decoder.version().orElseThrow();
        if (version != decoder.layout().version) {
            remarks.add(Remark.Kind.CONTROL_VERSION, at, "version " + decoder.layout().version, "version " + version);
        }
        if (decoder.unknownTags()) {
            remarks.add(Remark.Kind.UNKNOWN_TAGS, at, "tagged fields of " + decoder.layout().name, "others");
        }
        events.add(made.control(at, type, version));
    }
}
