package kraftaudit.gui.explore;

import java.util.List;
import kraftaudit.audit.facts.Locator;
import kraftaudit.replay.Status;
import kraftaudit.replay.state.Origin;

/**
 * Changes that were decided together, as one line of {@code changes}.
 *
 * @param at    the first record
 * @param copy  a copy that holds it
 * @param aside whether it is on another branch than the main one
 * @param parts the single changes. The list makes them when they are asked for: a week can have millions
 */
public record ChangeEntry(Origin at, Status status, String copy, boolean aside, String words, List<Part> parts) {
    /** What one record changed. */
    public record Part(long offset, String words) {
    }

    /** Where its record is. */
    public Locator locator() {
        return Locator.offset(copy, at.offset());
    }
}
