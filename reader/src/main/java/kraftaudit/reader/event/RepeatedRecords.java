package kraftaudit.reader.event;

import java.util.Arrays;
import java.util.Optional;
import kraftaudit.reader.record.Cursor;

/** Registrations and feature levels that need not be decoded again. A log can hold the same one a million times. */
final class RepeatedRecords {
    private static final int REGISTER_BROKER = 0;
    private static final int FEATURE_LEVEL = 12;
    private static final int REGISTER_CONTROLLER = 27;
    /** How many are kept. What a hostile log can make it keep is bounded. */
    private static final int PLACES = 1024;
    /** Enough bytes to tell most messages apart: they begin with a name, or with the ids of a node and its process. */
    private static final int HASHED = 16;

    private final Known[] kept = new Known[PLACES];

    /** The bytes of a value, from its frame on, and the event that was made from them. */
    private record Known(byte[] value, Event event) {
    }

    /**
     * The event of a value that was seen before.
     *
     * @param start   where the value begins
     * @param message a cursor at the message, after the frame; it does not move
     */
    Optional<Event> find(int apiKey, int start, Cursor message, RecordAt at) {
        if (apiKey != REGISTER_BROKER && apiKey != REGISTER_CONTROLLER && apiKey != FEATURE_LEVEL || !isWhole(message)) {
            return Optional.empty();
        }
        Known known = kept[place(message)];
        boolean same = known != null
            && Arrays.equals(known.value(), 0, known.value().length, message.bytes(), start, message.endIndex());
        return same ? Optional.of(at(at, known.event())) : Optional.empty();
    }

    /** @param message as in {@link #find} */
    void keep(Event event, int start, Cursor message) {
        boolean repeats = event instanceof Event.RegisterBroker || event instanceof Event.RegisterController
            || event instanceof Event.FeatureLevel;
        if (repeats && isWhole(message)) {
            kept[place(message)] = new Known(Arrays.copyOfRange(message.bytes(), start, message.endIndex()), event);
        }
    }

    private static boolean isWhole(Cursor message) {
        return message.endIndex() - message.index() == message.remainingInFile();
    }

    private static int place(Cursor message) {
        int hash = 0;
        for (int i = message.index(); i < Math.min(message.endIndex(), message.index() + HASHED); i++) {
            hash = 31 * hash + message.bytes()[i];
        }
        return hash & PLACES - 1;
    }

    private static Event at(RecordAt at, Event event) {
        if (event instanceof Event.RegisterBroker b) {
            return new Event.RegisterBroker(at, b.version(), b.brokerId(), b.brokerEpoch(), b.incarnationId(), b.endpoints(),
                b.features(), b.fenced(), b.migratingZkBroker());
        }
        if (event instanceof Event.FeatureLevel f) {
            return new Event.FeatureLevel(at, f.name(), f.level());
        }
        Event.RegisterController c = (Event.RegisterController) event;
        return new Event.RegisterController(at, c.controllerId(), c.incarnationId(), c.endpoints(), c.features());
    }
}
