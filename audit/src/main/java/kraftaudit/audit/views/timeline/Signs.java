package kraftaudit.audit.views.timeline;

import java.util.Optional;

/**
 * Draws the findings and the lanes of the cluster with the {@link Symbol}s of the quorum, so that there is one small set of signs
 * to learn. A terminal still tells all {@link Look}s apart, and so does a pen that is no {@link Ink}.
 */
final class Signs {
    private Signs() {
    }

    /** Empty for a bar that has words on it, and for the lanes about files and records. */
    static Optional<Symbol> of(Look look) {
        return Optional.ofNullable(switch (look) {
            case ONLINE -> Symbol.VOTER;
            case LEADERLESS -> Symbol.DOWN;
            case FENCED, UNDER_MIN_ISR -> Symbol.DEGRADED;
            case STARTING_OR_STOPPING -> Symbol.ROUTINE;
            case UNKNOWN -> Symbol.UNKNOWN;
            case CHANGING -> Symbol.CHANGING;
            case VIOLATION, IRREGULAR, LOGGED_ERROR, UNCLEAN_LEADER -> Symbol.PROBLEM;
            case NOTE, CREATED, CHANGED, DELETED, STARTED, STOPPED -> Symbol.EVENT;
            case LOST_CHANGE -> Symbol.LOST;
            default -> null;
        });
    }

    /** See {@link Pen#shape}. */
    static void draw(Pen pen, double x, double y, double width, double height, Look look, Item item, int count) {
        Optional<Symbol> symbol = of(look);
        if (symbol.isPresent() && pen instanceof Ink ink) {
            ink.titled(() -> title(item, count), () -> symbol.get().draw(ink, x, y, width, height));
        } else {
            pen.shape(x, y, width, height, look, item, count);
        }
    }

    static String title(Item item, int count) {
        return count == 1 ? item.text() : count + " items here; the most important: " + item.text();
    }
}
