package kraftaudit.replay.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kraftaudit.reader.record.DecodedRecord;
import kraftaudit.reader.record.RecordSchema;

/**
 * A record whose effect on the state is not known.
 *
 * @param type   the name of its type, as far as that is known
 * @param fields those that a jar of Kafka defines, and whose meaning is unknown
 */
record Unexamined(String type, Reason reason, List<Difference> fields) {
    enum Reason {
        /** It does not fit its definition, so Kafka cannot read it either. */
        DAMAGED("does not decode"),
        UNKNOWN_TYPE("not understood"),
        UNKNOWN_VERSION("in a version that is not understood"),
        /** Only a jar of Kafka defines it. */
        UNKNOWN_MEANING("not examined"),
        /** Its other fields were applied. */
        NEW_FIELDS("new fields not examined");

        private final String words;

        Reason(String words) {
            this.words = words;
        }

        Difference asDifference() {
            return new Difference("record", Value.NONE, new Value.Text(words));
        }
    }

    Unexamined(String type, Reason reason) {
        this(type, reason, List.of());
    }

    /** A record that was decoded with a layout from a jar. */
    static Optional<Unexamined> of(String type, RecordSchema layout, DecodedRecord in) {
        List<Difference> fields = new ArrayList<>();
        for (int field = in.first(DecodedRecord.ROOT); field < in.end(DecodedRecord.ROOT); field = in.end(field)) {
            boolean isNew = layout.isUnderstood ? layout.newFields.contains(in.name(field)) : !in.name(field).startsWith("_");
            if (isNew && Shapes.value(in, field).isGiven()) {
                fields.add(new Difference(in.name(field), Value.NONE, Shapes.value(in, field)));
            }
        }
        return layout.isUnderstood && fields.isEmpty() ? Optional.empty()
            : Optional.of(new Unexamined(type, layout.isUnderstood ? Reason.NEW_FIELDS : Reason.UNKNOWN_MEANING, fields));
    }

    /** Whether its type may be one that changes the state, and it was not applied. */
    boolean hidesChange() {
        return reason != Reason.UNKNOWN_TYPE && reason != Reason.NEW_FIELDS;
    }
}
