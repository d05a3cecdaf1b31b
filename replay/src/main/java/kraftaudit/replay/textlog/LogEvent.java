package kraftaudit.replay.textlog;

import java.util.Map;
import java.util.Optional;

/**
 * A log entry that matters, with its repeats. A repeat after ten minutes without one begins a new event.
 *
 * @param logger  the simple name of the class that logged it; may be empty
 * @param message what the catalogue knows about its text
 * @param reason  what the catalogue knows about an exception in its stack trace
 * @param line    where it was first written
 * @param mayBeForged whether every one of its lines stands where a client's group id could have put it
 */
public record LogEvent(LogTime first, LogTime last, long count, LogLevel level, String logger, Optional<KnownMessage> message,
    Optional<KnownMessage> reason, Map<Field, String> fields, Optional<RootException> exception, LogLine line,
    boolean mayBeForged) {
    /** The kind of a warning or error that is not in the catalogue. */
    public static final String UNRECOGNIZED = "UNRECOGNIZED";

    public LogEvent {
        fields = Map.copyOf(fields);
    }

    /** The most specific entry of the catalogue: an exception says more than the text above it. */
    public Optional<KnownMessage> known() {
        return reason.or(() -> message);
    }

    /** The id of {@link #known}, or {@link #UNRECOGNIZED}. */
    public String kind() {
        return known().map(KnownMessage::id).orElse(UNRECOGNIZED);
    }

    /** Whether its text or its exception is the entry of the catalogue with this id. */
    public boolean is(String id) {
        return message.isPresent() && message.get().id().equals(id) || reason.isPresent() && reason.get().id().equals(id);
    }

    /** What it means for the process. An error that is not recognised counts as trouble, and such a warning as a detail. */
    public Role role() {
        if (message.isPresent() && message.get().role().isFatal()) {
            return message.get().role();
        }
        return known().map(KnownMessage::role).orElse(level.compareTo(LogLevel.ERROR) >= 0 ? Role.TROUBLE : Role.DETAIL);
    }

    /** The node that it is about. Kafka gives negative ids to the addresses from which it bootstraps, and those name none. */
    public Optional<String> peer() {
        return field(Field.NODE).filter(id -> !id.startsWith("-"));
    }

    /** A typed value of its first occurrence. */
    public Optional<String> field(Field field) {
        return Optional.ofNullable(fields.get(field));
    }
}
