package kraftaudit.replay.state;

import java.util.List;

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
        UNKNOWN_VERSION("in a version that is not understood");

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

    /** Whether its type is one that changes the state, and it was not applied. */
    boolean hidesChange() {
        return reason == Reason.DAMAGED || reason == Reason.UNKNOWN_VERSION;
    }
}
