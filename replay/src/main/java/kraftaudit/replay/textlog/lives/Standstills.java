package kraftaudit.replay.textlog.lives;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The thread of the quorum gives up a request soon after its timeout, and logs how long it has waited. If that was far longer,
 * the process was not running in between.
 */
final class Standstills {
    /** Their entry in the catalogue. */
    static final String ID = "STOOD_STILL";
    /** A process that wakes up gives up all its open requests within this time. A later line is about another standstill. */
    static final long WAKING_MS = 2_000;
    /** How long a request has waited, and its timeout. */
    static final Pattern WAITED =
        Pattern.compile("since send: ([0-9]{1,12})ms, (?:throttle time: [0-9]+ms, )?request timeout: ([0-9]{1,12})ms");
    /** The thread can sleep for a second timeout before it looks. */
    private static final long MARGIN_MS = 3_000;
    static final String CANCELLED = "Cancelled in-flight ";
    static final List<String> OPENINGS = List.of(CANCELLED);

    private Standstills() {
    }

    /**
     * Returns the standstill that an entry shows, in the words under which the catalogue lists it.
     *
     * @param from where its text begins, after the context
     */
    static Optional<String> of(String entry, int from) {
        if (!entry.startsWith(CANCELLED, from) || !entry.startsWith("[RaftManager ")) {
            return Optional.empty();
        }
        Matcher waited = WAITED.matcher(entry);
        boolean late = waited.find() && Long.parseLong(waited.group(1)) > 2 * Long.parseLong(waited.group(2)) + MARGIN_MS;
        return late ? Optional.of("Stood still for " + waited.group(1) + " ms") : Optional.empty();
    }
}
