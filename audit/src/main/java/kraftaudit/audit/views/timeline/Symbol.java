package kraftaudit.audit.views.timeline;

import java.util.List;

/**
 * The signs of the lanes that are open at first. Those with an entry in the legend differ in shape, pattern or brightness, and
 * not only in hue.
 */
public enum Symbol {
    LEADER("leader", "#d3d9e0 #1f2328", "#2d343c #e6edf3"),
    VOTER("no known trouble", "#eaeef2 #434b54", "#1c2128 #bcc5cd"),
    OBSERVER("observer", "#8b949e #434b54", "#79828c #bcc5cd"),
    DOWN("down or no writes", "#cf222e #ffffff", "#dc4a43 #ffffff"),
    WENT_DOWN("time uncertain", "#e88f88 #a4132a", "#dc4a43 #ffaaa2"),
    /** A controller that does not follow, a fenced broker, or partitions below min ISR. */
    DEGRADED("degraded", "#f2b84b #3b2300", "#d9a032 #261700"),
    RESTARTED("restarted", "#ffffff #434b54", "#4a545e #bcc5cd"),
    /** Downtime that somebody wanted. */
    ROUTINE("stopped or routine", "#9aa3ad #0d1117", "#9aa3ad #0d1117"),
    UNKNOWN("unknown", "#8f99a4 #434b54", "#7d8895 #bcc5cd"),
    /** The interval in which a voter change took effect. */
    CHANGING("voters changing", "#a3adb7 #1f2328", "#6a747e #e6edf3"),
    /** The records waited behind a voter change, or for slow followers. */
    STALL("stalled or late", "#fbd9a8 #7a3d00", "#5c3a10 #ffd9a0"),
    /** A failed check, or a break in the log. */
    FAILED("failure", "#b3202c #ffffff", "#ff8a80 #2b0605"),
    ADDED("added", "#1a7f37 #1a7f37", "#56d364 #56d364"),
    /** The legend explains the plus, which also explains this minus. */
    REMOVED("", "#1a7f37 #1a7f37", "#56d364 #56d364"),
    /** Any other committed change. Its caption names it. */
    COMMITTED("", "#1a7f37 #1a7f37", "#56d364 #56d364"),
    LOST("lost", "#cf222e #b3202c", "#ff7b72 #ff9a92"),
    ABORTED("aborted", "#9a6700 #855900", "#e3b341 #e3b341"),
    UNDECIDED("undecided", "#6e40c9 #6e40c9", "#c39bff #c39bff"),
    /** The mark of a voter change that waits for a majority. Its caption and the chart name it. */
    STALLED("", "#bc5a10 #7a3d00", "#f0883e #ffd9a0"),
    /** A finding that needs attention, an error in a text log, or an unclean leader. */
    PROBLEM("problem", "#cf222e #b3202c", "#ff7b72 #ff9a92"),
    /** A note, a change of the metadata, or the start or end of a process. */
    EVENT("event", "#57606a #434b54", "#a9bccd #bcc5cd"),
    INCIDENT("", "#fef6ee #d9772b", "#1e1915 #f0883e"),
    /** The following symbols always have a caption that explains them, and so no entry in the legend. */
    UNDONE("", "#fde3e0 #b3202c", "#33171a #ff9a92"),
    PASSED("", "#eaeef2 #14461f", "#1c2128 #d2f4da"),
    SPLIT("", "#b3202c #ffffff", "#ff8a80 #2b0605"),
    PLAIN("", "#eaeef2 #434b54", "#1c2128 #bcc5cd"),
    /** Too many states to draw each of them. */
    CROWDED("", "#b6bec7 #1f2328", "#4a545e #e6edf3");

    /** The diameter of a mark, in pixels. */
    public static final double MARK = 14;
    /** The height of a bar. */
    public static final double BAR = 18;

    private final String words;
    private final List<String> light;
    private final List<String> dark;

    /** Each theme has the colour of the shape, and then that of its text. */
    Symbol(String words, String light, String dark) {
        this.words = words;
        this.light = List.of(light.split(" "));
        this.dark = List.of(dark.split(" "));
    }

    /** Its entry in the legend; empty if it needs none. */
    public String words() {
        return words;
    }

    public boolean isMark() {
        return compareTo(ADDED) >= 0 && compareTo(EVENT) <= 0;
    }

    /** Whether it stands for an event that is only known to have happened by the end of its bar. */
    public boolean isDatedByItsEnd() {
        return this == WENT_DOWN || this == RESTARTED;
    }

    /** Whether it has to stay visible at every zoom level. */
    public boolean isAlarm() {
        return this == DOWN || this == DEGRADED || this == FAILED || this == SPLIT || this == LOST;
    }

    public String colour(Pen pen) {
        return colour(pen.isDark());
    }

    public String colour(boolean isDark) {
        return (isDark ? dark : light).get(0);
    }

    public String textColour(Pen pen) {
        return (pen.isDark() ? dark : light).get(1);
    }

    /** The colour of its words where they stand on the background, and not on its bar. */
    public String inkColour(Pen pen) {
        return switch (this) {
            case DOWN, FAILED, SPLIT -> LOST.textColour(pen);
            case DEGRADED -> STALL.textColour(pen);
            case ROUTINE -> VOTER.textColour(pen);
            default -> textColour(pen);
        };
    }

    public static String paper(Pen pen) {
        return pen.isDark() ? "#0d1117" : "#ffffff";
    }

    /** A mark is centred in the box, and a bar fills it. */
    public void draw(Pen pen, double x, double y, double width, double height) {
        switch (this) {
            case ADDED, REMOVED, COMMITTED, LOST, ABORTED, UNDECIDED, STALLED -> mark(pen, x + width / 2, y + height / 2);
            case PROBLEM -> triangle(pen, x + width / 2, y + height / 2);
            case EVENT -> {
                pen.disc(x + width / 2, y + height / 2, 3.5, colour(pen));
                pen.disc(x + width / 2, y + height / 2, 2, paper(pen));
            }
            case OBSERVER -> {
                pen.fill(x, y, width, height, colour(pen));
                if (width > 2) {
                    pen.fill(x + 1, y + 1, width - 2, height - 2, paper(pen));
                }
            }
            case UNKNOWN, WENT_DOWN -> {
                pen.fill(x, y, width, height, paper(pen));
                pen.hatch(x, y, width, height, colour(pen));
            }
            case RESTARTED -> {
                pen.fill(x, y, width, height, VOTER.colour(pen));
                pen.hatch(x, y, width, height, colour(pen));
                pen.fill(x + Math.max(0, width - 2), y, Math.min(2, width), height, textColour(pen));
            }
            case CHANGING -> {
                pen.fill(x, y, width, height, paper(pen));
                pen.polygon(colour(pen), x, y + height, x + width, y, x + width, y + height);
                pen.fill(x, y + height - 1, width, 1, textColour(pen));
            }
            case CROWDED -> {
                pen.fill(x, y, width, height, VOTER.colour(pen));
                for (double stripe = 0; stripe < width - 1; stripe += 4) {
                    pen.fill(x + stripe, y, 2, height, colour(pen));
                }
            }
            default -> pen.fill(x, y, width, height, colour(pen));
        }
        edges(pen, x, y, width, height);
    }

    /** These tell the bars apart without their colours. */
    private void edges(Pen pen, double x, double y, double width, double height) {
        switch (this) {
            case DEGRADED -> pen.fill(x, y + height - 2, width, 2, "#7a3d00");
            case LEADER -> pen.fill(x, y + height - 2, width, 2, OBSERVER.colour(pen));
            case WENT_DOWN -> pen.fill(x, y + height - 2, width, 2, LOST.colour(pen));
            case STALL -> {
                for (double dash = 0; dash < width; dash += 6) {
                    pen.fill(x + dash, y + height - 2, Math.min(4, width - dash), 2, textColour(pen));
                }
            }
            case ROUTINE -> pen.fill(x, y, Math.min(2, width), height, LEADER.textColour(pen));
            case INCIDENT, UNDONE -> pen.fill(x, y, width, 3, textColour(pen));
            case FAILED -> {
                pen.fill(x, y + 1, width, 1, paper(pen));
                pen.fill(x, y + height - 2, width, 1, paper(pen));
            }
            default -> { }
        }
    }

    /** Writes on a bar. A pattern is cleared behind the text. */
    public void caption(Pen pen, double x, double baseline, String text, double width) {
        if (this == UNKNOWN || this == CROWDED || isDatedByItsEnd()) {
            pen.fill(x - 3, baseline - 10, width + 6, 13, paper(pen));
        }
        pen.caption(x, baseline, text, textColour(pen));
    }

    private void triangle(Pen pen, double x, double y) {
        pen.polygon(paper(pen), x, y - 7.5, x + 7.5, y + 6, x - 7.5, y + 6);
        pen.polygon(colour(pen), x, y - 5.5, x + 6, y + 5, x - 6, y + 5);
    }

    private void mark(Pen pen, double x, double y) {
        String paper = paper(pen);
        pen.disc(x, y, MARK / 2 + 1, paper);
        pen.disc(x, y, MARK / 2, colour(pen));
        switch (this) {
            case ADDED -> {
                pen.stroke(paper, x - 3.5, y, x + 3.5, y);
                pen.stroke(paper, x, y - 3.5, x, y + 3.5);
            }
            case REMOVED -> pen.stroke(paper, x - 3.5, y, x + 3.5, y);
            case COMMITTED -> pen.stroke(paper, x - 3.2, y + 0.2, x - 1, y + 2.6, x + 3.2, y - 2.6);
            case LOST -> {
                pen.stroke(paper, x - 2.7, y - 2.7, x + 2.7, y + 2.7);
                pen.stroke(paper, x - 2.7, y + 2.7, x + 2.7, y - 2.7);
            }
            case STALLED -> {
                pen.stroke(paper, x - 2, y - 3, x - 2, y + 3);
                pen.stroke(paper, x + 2, y - 3, x + 2, y + 3);
            }
            case ABORTED -> {
                pen.stroke(paper, x, y - 3.8, x, y + 0.6);
                pen.disc(x, y + 3.6, 1.1, paper);
            }
            default -> {
                pen.stroke(paper, x - 2.2, y - 2.6, x - 1, y - 4, x + 1.2, y - 4, x + 2.2, y - 2.2, x, y - 0.2, x, y + 0.8);
                pen.disc(x, y + 3.8, 1.1, paper);
            }
        }
    }
}
