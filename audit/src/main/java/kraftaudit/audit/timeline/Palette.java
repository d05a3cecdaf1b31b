package kraftaudit.audit.timeline;

/**
 * Colours, as {@code #rrggbb}: pale for what is as it should be or what somebody planned, one orange for trouble, red for
 * what was lost. Shapes and words always say the same as the colours.
 */
public enum Palette {
    LIGHT("#ffffff", "#1f2328", "#434b54", "#8b949e", "#eef1f4", "#d5dbe1"),
    DARK("#0d1117", "#e6edf3", "#bcc5cd", "#79828c", "#1b2128", "#39424c");

    private final String background;
    private final String text;
    private final String detail;
    private final String faint;
    private final String grid;
    private final String border;

    Palette(String background, String text, String detail, String faint, String grid, String border) {
        this.background = background;
        this.text = text;
        this.detail = detail;
        this.faint = faint;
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

    /** Colour of the log end. */
    public String faint() {
        return faint;
    }

    /** Colour of the lines behind the lanes. */
    public String grid() {
        return grid;
    }

    /** Colour of the ruler. */
    public String border() {
        return border;
    }

    /** Colour of the inside of a shape. */
    public String fill(Look look) {
        boolean light = this == LIGHT;
        return switch (look) {
            case COMMITTED -> light ? "#d6e4f1" : "#23405a";
            case PENDING, PENDING_REMOVAL -> light ? "#f0f5fa" : "#14222f";
            case LOST -> light ? "#fdecea" : "#4a1d19";
            case STATIC -> light ? "#e6eef5" : "#1c2f3f";
            case OBSERVER -> light ? "#ccd3da" : "#4a545e";
            case TRANSITION -> light ? "#fbf4e2" : "#33290f";
            case VOTERS -> light ? "#e2ecf6" : "#1b3347";
            case UNKNOWN, UNPROVEN, LOG_UNPROVEN -> light ? "#f7f8fa" : "#1b2129";
            case EPOCH -> light ? "#eaedf1" : "#252c35";
            case NEXT_EPOCH -> light ? "#dde2e8" : "#323b46";
            case PROVEN -> light ? "#eef2f5" : "#1b2229";
            case PROOF -> light ? "#8fa6b8" : "#6f8799";
            case LOG -> light ? "#e6eaee" : "#2a323b";
            case DEAD_BRANCH -> light ? "#a3adb7" : "#79838d";
            case OTHER_BRANCH -> light ? "#fdeee2" : "#3a2210";
            case GAP -> "none";
            case SEGMENT -> light ? "#c3cad2" : "#545f6a";
            case CHECKPOINT -> light ? "#8fa6b8" : "#6f8799";
            case BOOTSTRAP -> light ? "#ffffff" : "#0d1117";
            case DAMAGE -> light ? "#f6c6ae" : "#7a2a05";
            case LEVEL -> light ? "#eef0f3" : "#232a32";
            case CLUSTER_ID -> light ? "#d6e4f1" : "#23405a";
            case TRANSACTION -> light ? "#eef0f3" : "#232a32";
            case RECORD -> light ? "#a3adb7" : "#6a747e";
            case ONLINE -> light ? "#dde2e8" : "#323b46";
            case FENCED, UNDER_MIN_ISR -> light ? "#f7b67e" : "#8c4a12";
            case LEADERLESS -> light ? "#f59a96" : "#a32a26";
            case STARTING_OR_STOPPING -> light ? "#f3efe6" : "#37332a";
            case STARTED -> light ? "#8fcfa0" : "#3f8f55";
            case STOPPED -> light ? "#8b949e" : "#79828c";
            case CREATED, CHANGED, DELETED, SILENCE -> light ? "#ffffff" : "#0d1117";
            case VIOLATION, LOST_CHANGE, LOGGED_ERROR -> light ? "#cf222e" : "#ff6a5e";
            case IRREGULAR, UNCLEAN_LEADER -> light ? "#e2762d" : "#f0883e";
            case NOTE -> light ? "#a9bccd" : "#5f7588";
        };
    }

    /** Colour of the outline of a shape. */
    public String stroke(Look look) {
        boolean light = this == LIGHT;
        return switch (look) {
            case COMMITTED -> light ? "#b4cbe0" : "#3f6688";
            case VOTERS -> light ? "#b8cfe3" : "#35597a";
            case PENDING, PENDING_REMOVAL, STATIC -> light ? "#9dbbd6" : "#41698b";
            case LOST, LOST_CHANGE -> light ? "#c0392b" : "#ff7a6b";
            case OBSERVER -> "none";
            case TRANSITION -> light ? "#d3a94e" : "#a37f30";
            case UNKNOWN, UNPROVEN, LOG_UNPROVEN -> light ? "#b6bec7" : "#6b7682";
            case EPOCH, NEXT_EPOCH -> light ? "#c3ced8" : "#46525e";
            case PROVEN, PROOF, CHECKPOINT, BOOTSTRAP -> light ? "#8fa6b8" : "#6f8799";
            case LOG -> light ? "#cfd6dd" : "#414b56";
            case DEAD_BRANCH -> light ? "#a3adb7" : "#79838d";
            case GAP -> light ? "#c0392b" : "#ff7a6b";
            case SEGMENT, RECORD -> light ? "#a3adb7" : "#6a747e";
            case DAMAGE -> light ? "#8a2500" : "#ffb08a";
            case LEVEL -> light ? "#c3cad2" : "#4a545e";
            case CLUSTER_ID -> light ? "#b4cbe0" : "#3f6688";
            case TRANSACTION, ONLINE, SILENCE -> light ? "#c3cad2" : "#4a545e";
            case FENCED, UNDER_MIN_ISR, UNCLEAN_LEADER, IRREGULAR, OTHER_BRANCH -> light ? "#bc4c00" : "#f0883e";
            case LEADERLESS -> light ? "#a4132a" : "#ff6a5e";
            case STARTING_OR_STOPPING -> light ? "#cfc6b4" : "#7d7462";
            case STARTED -> light ? "#1a7f37" : "#7fd494";
            case STOPPED -> light ? "#57606a" : "#bcc5cd";
            case CREATED, CHANGED, DELETED -> light ? "#6f879f" : "#a9bccd";
            case VIOLATION, LOGGED_ERROR -> light ? "#8f1620" : "#ffd0cc";
            case NOTE -> light ? "#6f879f" : "#a9bccd";
        };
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
            case GRID -> grid;
            case BORDER -> border;
            case BASE -> grid;
            case LOG_END -> faint;
            case CURVE -> stroke(Look.PROVEN);
        };
    }
}
