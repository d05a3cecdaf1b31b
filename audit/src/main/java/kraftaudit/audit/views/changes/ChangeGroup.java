package kraftaudit.audit.views.changes;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import kraftaudit.audit.answers.LoggedChange;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.Kind;

/**
 * Changes that belong together, such as a fenced broker and the partitions that lost their leader because of it.
 *
 * @param cause   empty if the log does not show why partitions changed
 * @param effects in the order of the log; changes of partitions and of a new topic's settings
 */
public record ChangeGroup(Optional<LoggedChange> cause, List<LoggedChange> effects) {
    public ChangeGroup {
        effects = List.copyOf(effects);
    }

    /**
     * The part of the group that is wanted. A cause stays to explain its effects, and a new topic keeps all its partitions.
     *
     * @return empty if nothing is wanted
     */
    Optional<ChangeGroup> only(Predicate<Change> wanted) {
        List<LoggedChange> left = effects.stream().filter(effect -> wanted.test(effect.change())).toList();
        if (left.isEmpty() && cause.filter(logged -> wanted.test(logged.change())).isEmpty()) {
            return Optional.empty();
        }
        boolean whole = cause.filter(logged -> logged.change().entity().kind() == Kind.TOPIC).isPresent();
        return Optional.of(whole ? this : new ChangeGroup(cause, left));
    }

    /** The change that gives the group its place and time. */
    public LoggedChange first() {
        return cause.orElseGet(() -> effects.get(0));
    }
}
