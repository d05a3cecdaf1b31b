package kraftaudit.gui.model;

import java.util.EnumSet;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Kind;
import kraftaudit.audit.views.timeline.drawing.Row;
import kraftaudit.replay.Status;

/**
 * Which items are shown.
 *
 * @param severities kinds of findings
 * @param statuses   commit statuses; items without a commit status are always shown
 * @param without    node ids of hidden voters; their lanes and the changes that concern only them are hidden too
 */
public record Filter(Set<Kind> severities, Set<Status> statuses, Set<Integer> without) implements Predicate<Item> {
    /** Everything. */
    public static final Filter ALL = new Filter(EnumSet.of(Kind.VIOLATION, Kind.IRREGULAR, Kind.NOTE),
        EnumSet.allOf(Status.class), Set.of());

    public Filter {
        severities = Set.copyOf(severities);
        statuses = Set.copyOf(statuses);
        without = Set.copyOf(without);
    }

    @Override
    public boolean test(Item item) {
        if (item.kind().isFinding()) {
            return severities.contains(item.kind());
        }
        return item.status().map(statuses::contains).orElse(true);
    }

    /** Whether a row is shown: every row but those of hidden voters. */
    public boolean test(Row row) {
        return row.voter().isEmpty() || !without.contains(row.voter().getAsInt());
    }

    /** A copy of this filter that shows or hides a severity. */
    public Filter with(Kind severity, boolean shown) {
        return new Filter(changed(severities, severity, shown), statuses, without);
    }

    /** A copy of this filter that shows or hides a commit status. */
    public Filter with(Status status, boolean shown) {
        return new Filter(severities, changed(statuses, status, shown), without);
    }

    /** A copy of this filter that shows or hides a voter. */
    public Filter with(int voter, boolean shown) {
        return new Filter(severities, statuses, changed(without, voter, !shown));
    }

    private static <T> Set<T> changed(Set<T> set, T element, boolean in) {
        Set<T> changed = new HashSet<>(set);
        if (in) {
            changed.add(element);
        } else {
            changed.remove(element);
        }
        return changed;
    }
}
