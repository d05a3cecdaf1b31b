package kraftaudit.replay.account.nodes;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import kraftaudit.replay.textlog.KnownMessage;
import kraftaudit.replay.textlog.LogEvent;
import kraftaudit.replay.textlog.LogLevel;
import kraftaudit.replay.textlog.Role;
import kraftaudit.replay.textlog.catalogue.Catalogue;
import kraftaudit.replay.textlog.catalogue.Listing;

/**
 * What a message of Kafka means for the search for a cause. The catalogue {@code messages.txt} says that.
 *
 * @param traits each with its rank among the messages that have it, the most telling first
 */
public record Meaning(CauseKind cause, Map<Trait, Integer> traits, List<Remedy> endedBy) {
    private static final Meaning NONE = new Meaning(CauseKind.NOT_SHOWN, Map.of(), List.of());
    private static final Map<String, Meaning> BY_ID = Catalogue.builtIn().listings().stream()
        .collect(Collectors.toMap(listing -> listing.known().id(), Meaning::of));

    /** The head of the catalogue explains them. */
    public enum Trait {
        SERIOUS, LASTING, DESTRUCTIVE, SINGLE, REFUSAL, COMPLAINT, PASSING, ABOUT_PEER, UNRELATED, VAGUE, AMBIGUOUS, USUAL,
        WAITS, NEW_LEADER;

        /** Whether the text of an entry has it, or its exception. */
        public boolean isIn(LogEvent event) {
            return rank(event) < Integer.MAX_VALUE;
        }

        /** Lower is more telling. An entry without this trait comes last. */
        public int rank(LogEvent event) {
            return Math.min(of(event.message()).traits.getOrDefault(this, Integer.MAX_VALUE),
                of(event.reason()).traits.getOrDefault(this, Integer.MAX_VALUE));
        }
    }

    private static Meaning of(Listing listing) {
        return new Meaning(listing.shows().map(CauseKind::valueOf).orElse(CauseKind.NOT_SHOWN),
            listing.traits().stream().map(word -> word.split("=")).collect(Collectors.toMap(parts -> Trait.valueOf(parts[0]),
                parts -> parts.length > 1 ? Integer.parseInt(parts[1]) : 0)),
            listing.endedBy().stream().map(Remedy::valueOf).toList());
    }

    private static Meaning of(Optional<KnownMessage> known) {
        return known.isPresent() ? BY_ID.getOrDefault(known.get().id(), NONE) : NONE;
    }

    /** The exception of an entry says more than its text. */
    public static Meaning of(LogEvent event) {
        return of(event.known());
    }

    /**
     * Whether an entry says that something has failed, whatever its role is. Of unknown entries below WARN, only those are kept
     * that begin like a complaint.
     */
    public static boolean isComplaint(LogEvent event) {
        boolean isProblem = event.known().isEmpty() || event.role() == Role.TROUBLE || event.role() == Role.BLOCKER;
        boolean hasFailed = isProblem || event.level().compareTo(LogLevel.WARN) >= 0 || Trait.REFUSAL.isIn(event)
            || Trait.COMPLAINT.isIn(event);
        return hasFailed && !Trait.SINGLE.isIn(event);
    }

    public boolean is(Trait trait) {
        return traits.containsKey(trait);
    }
}
