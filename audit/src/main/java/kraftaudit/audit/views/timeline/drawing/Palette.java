package kraftaudit.audit.views.timeline.drawing;

import kraftaudit.audit.views.timeline.Look;
import kraftaudit.audit.views.timeline.Pen;

/**
 * Colours, as {@code #rrggbb}: pale for what is as it should be or what somebody planned, one orange for trouble, red for
 * what was lost. Shapes and words always say the same as the colours.
 */
public enum Palette {
    LIGHT("#ffffff", "#1f2328", "#434b54", "#eef1f4", "#d5dbe1"),
    DARK("#0d1117", "#e6edf3", "#bcc5cd", "#1b2128", "#39424c");

    private final String background;
    private final String text;
    private final String detail;
    private final String grid;
    private final String border;

    Palette(String background, String text, String detail, String grid, String border) {
        this.background = background;
        this.text = text;
        this.detail = detail;
        this.grid = grid;
        this.border = border;
    }

    /** Colour of the background. */
    public String background() {
        return background;
    }

    /** Colour of names and titles. */
    public String text() {
        return text;
    }

    /** Colour of smaller text. */
    public String detail() {
        return detail;
    }

    /** Colour of the inside of a shape. */
    public String fill(Look look) {
        return this == LIGHT ? look.fill : look.darkFill;
    }

    /** Colour of the outline of a shape. */
    public String stroke(Look look) {
        return this == LIGHT ? look.stroke : look.darkStroke;
    }

    /** Colour of the dots on what nothing proves: just strong enough to be seen. */
    public String dots(Look look) {
        boolean light = this == LIGHT;
        return switch (look) {
            case PENDING, PENDING_REMOVAL -> light ? "#b6cde2" : "#507a9d";
            default -> light ? "#cfd5dc" : "#6a7581";
        };
    }

    /** Colour of a text. */
    public String text(Pen.Type type) {
        return switch (type) {
            case TITLE, NAME, LABEL, LABEL_ON_DOTS -> text;
            case HEADING, DETAIL, TICK -> detail;
            case ALARM -> stroke(Look.LOST);
        };
    }

    /** Colour of a line. */
    public String line(Pen.Rule rule) {
        return switch (rule) {
            case GRID, BASE -> grid;
            case BORDER -> border;
        };
    }
}
