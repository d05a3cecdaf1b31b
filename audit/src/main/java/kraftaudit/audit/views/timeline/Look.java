package kraftaudit.audit.views.timeline;

import java.util.Optional;
import kraftaudit.replay.Status;

/**
 * How an item is drawn: its form, its sign in a terminal, its words in a legend, and its fill and stroke in both themes. Looks
 * that can meet on one lane never differ by colour alone: they have another shape, height or outline, or words on them.
 */
public enum Look {
    COMMITTED(Form.BAR, '=', "committed voter", "#d6e4f1", "#b4cbe0", "#23405a", "#3f6688"),
    PENDING(Form.BAR, '/', "appended, not known to be committed", "#f0f5fa", "#9dbbd6", "#14222f", "#41698b"),
    PENDING_REMOVAL(Form.DASHED, '\\', "removal not known to be committed", "#f0f5fa", "#9dbbd6", "#14222f", "#41698b"),
    LOST(Form.BAR, 'x', "lost", "#fdecea", "#c0392b", "#4a1d19", "#ff7a6b"),
    STATIC(Form.BAR, 's', "voter by configuration", "#e6eef5", "#9dbbd6", "#1c2f3f", "#41698b"),
    OBSERVER(Form.THIN, '-', "has a copy, not a voter", "#ccd3da", "none", "#4a545e", "none"),
    VOTERS(Form.BAR, '=', "set of voters", "#eef1f4", "#a3adb7", "#20262e", "#5b6571"),
    /** Every second set, so that a change shows even where the bars have no room for their labels. */
    NEXT_VOTERS(Form.BAR, '=', "set of voters", "#ccd3db", "#a3adb7", "#3d4652", "#5b6571"),
    CHANGING(Form.BAR, '~', "voters changing", "#f7f8fa", "#b6bec7", "#1b2129", "#6b7682"),
    UNKNOWN(Form.BAR, '?', "unknown", "#f7f8fa", "#b6bec7", "#1b2129", "#6b7682"),
    EPOCH(Form.BAR, '0', "leader epoch", "#eaedf1", "#c3ced8", "#252c35", "#46525e"),
    NEXT_EPOCH(Form.BAR, '0', "leader epoch", "#dde2e8", "#c3ced8", "#323b46", "#46525e"),
    PROVEN(Form.BAR, '#', "committed", "#eef2f5", "#8fa6b8", "#1b2229", "#6f8799"),
    UNPROVEN(Form.BAR, '.', "written", "#f7f8fa", "#b6bec7", "#1b2129", "#6b7682"),
    PROOF(Form.HIDDEN, Look.NO_SIGN, "proof", "#8fa6b8", "#8fa6b8", "#6f8799", "#6f8799"),
    LOG(Form.BAR, '*', "final: it can no longer be lost", "#e6eaee", "#cfd6dd", "#2a323b", "#414b56"),
    LOG_UNPROVEN(Form.BAR, ':', "not known to be final", "#f7f8fa", "#b6bec7", "#1b2129", "#6b7682"),
    /** Records of a copy that were lost. */
    DEAD_BRANCH(Form.THIN, 'x', "dead branch", "#a3adb7", "#a3adb7", "#79838d", "#79838d"),
    OTHER_BRANCH(Form.BAR, '/', "other branch", "#fdeee2", "#bc4c00", "#3a2210", "#f0883e"),
    GAP(Form.DASHED, '_', "gap", "none", "#c0392b", "none", "#ff7a6b"),
    SEGMENT(Form.ENDS, Look.NO_SIGN, "segment", "#c3cad2", "#a3adb7", "#545f6a", "#6a747e"),
    CHECKPOINT(Form.DIAMOND, 'C', "checkpoint", "#8fa6b8", "#8fa6b8", "#6f8799", "#6f8799"),
    BOOTSTRAP(Form.DIAMOND, Look.NO_SIGN, "bootstrap checkpoint", "#ffffff", "#8fa6b8", "#0d1117", "#6f8799"),
    DAMAGE(Form.BAR, '!', "damage", "#f6c6ae", "#8a2500", "#7a2a05", "#ffb08a"),
    LEVEL(Form.BAR, '=', "level in force", "#eef0f3", "#c3cad2", "#232a32", "#4a545e"),
    CLUSTER_ID(Form.BAR, '+', "cluster id record", "#d6e4f1", "#b4cbe0", "#23405a", "#3f6688"),
    TRANSACTION(Form.BAR, 't', "transaction", "#eef0f3", "#c3cad2", "#232a32", "#4a545e"),
    RECORD(Form.TICK, '|', "record", "#a3adb7", "#a3adb7", "#6a747e", "#6a747e"),
    ONLINE(Form.THIN, Look.NO_SIGN, "broker online", "#dde2e8", "#c3cad2", "#323b46", "#4a545e"),
    FENCED(Form.BAR, 'D', "broker fenced", "#f7b67e", "#bc4c00", "#8c4a12", "#f0883e"),
    FAULT(Form.BAR, 'F', "did not work", "#f59a96", "#a4132a", "#a32a26", "#ff6a5e"),
    STARTING_OR_STOPPING(Form.BAR, 'r', "routine", "#d9cba6", "#8a7846", "#37332a", "#7d7462"),
    LEADERLESS(Form.BAR, 'O', "without a leader", "#f59a96", "#a4132a", "#a32a26", "#ff6a5e"),
    UNDER_MIN_ISR(Form.BAR, 'b', "below min ISR", "#f7b67e", "#bc4c00", "#8c4a12", "#f0883e"),
    UNCLEAN_LEADER(Form.SYMBOL, 'U', "unclean leader", "#e2762d", "#bc4c00", "#f0883e", "#f0883e"),
    CHANGED(Form.SYMBOL, Look.NO_SIGN, "change", "#ffffff", "#6f879f", "#0d1117", "#a9bccd"),
    SILENCE(Form.BAR, Look.NO_SIGN, "no records", "#ffffff", "#c3cad2", "#0d1117", "#4a545e"),
    VIOLATION(Form.SYMBOL, 'V', "violation", "#cf222e", "#8f1620", "#ff6a5e", "#ffd0cc"),
    IRREGULAR(Form.SYMBOL, 'I', "irregular", "#e2762d", "#bc4c00", "#f0883e", "#f0883e"),
    NOTE(Form.SYMBOL, 'n', "note", "#a9bccd", "#6f879f", "#5f7588", "#a9bccd"),
    /** The note that a change was lost. */
    LOST_CHANGE(Form.SYMBOL, 'n', "lost change", "#cf222e", "#c0392b", "#ff6a5e", "#ff7a6b"),
    STARTED(Form.SYMBOL, Look.NO_SIGN, "process started", "#8fcfa0", "#1a7f37", "#3f8f55", "#7fd494"),
    STOPPED(Form.SYMBOL, Look.NO_SIGN, "process stopped", "#8b949e", "#57606a", "#79828c", "#bcc5cd"),
    LOGGED_ERROR(Form.SYMBOL, Look.NO_SIGN, "logged error", "#cf222e", "#8f1620", "#ff6a5e", "#ffd0cc");

    /** For what is not drawn in plain characters. */
    private static final char NO_SIGN = 0;

    /** The outline. The first four span the range that an item covers, the others mark a place. */
    public enum Form {
        BAR, THIN, DASHED, ENDS, HIDDEN, TICK, DIAMOND, SYMBOL;

        /** Whether its size stays the same at every zoom level. */
        public boolean isMark() {
            return compareTo(TICK) >= 0;
        }
    }

    public final char sign;
    final String words;
    public final String fill;
    public final String stroke;
    public final String darkFill;
    public final String darkStroke;
    private final Form form;

    Look(Form form, char sign, String words, String fill, String stroke, String darkFill, String darkStroke) {
        this.form = form;
        this.sign = sign;
        this.words = words;
        this.fill = fill;
        this.stroke = stroke;
        this.darkFill = darkFill;
        this.darkStroke = darkStroke;
    }

    /** Whether it is filled with dots. They always mean that nothing proves it. */
    public boolean isDotted() {
        return this == PENDING || this == PENDING_REMOVAL || this == UNKNOWN || this == UNPROVEN || this == LOG_UNPROVEN;
    }

    /** What it means. */
    public String words() {
        return words;
    }

    /** The outline. */
    public Form form() {
        return form;
    }

    /** The look of an item in a picture, where routine is pale. */
    public static Look drawn(Item item, int index) {
        return item.isRoutine() ? STARTING_OR_STOPPING : of(item, index);
    }

    /**
     * The look of an item.
     *
     * @param index its place among its neighbours, so that two epochs in a row look different
     */
    public static Look of(Item item, int index) {
        boolean lost = item.status().filter(s -> s == Status.LOST).isPresent();
        boolean unproven = item.status().filter(s -> s == Status.UNPROVEN).isPresent();
        return switch (item.kind()) {
            case VIOLATION -> VIOLATION;
            case IRREGULAR -> IRREGULAR;
            case NOTE -> lost ? LOST_CHANGE : NOTE;
            case EPOCH -> lost ? LOST : index % 2 == 0 ? EPOCH : NEXT_EPOCH;
            case PROVEN -> PROVEN;
            case UNPROVEN -> UNPROVEN;
            case PROOF -> PROOF;
            case VOTERS -> lost ? LOST : item.fact() instanceof Fact.Voters voters
                && (voters.isOpen() || voters.fromZeroCheckpoint()) ? PENDING : VOTERS;
            case UNKNOWN, CHECK_UNDECIDED -> item.fact() instanceof Fact.Changing ? CHANGING : UNKNOWN;
            case COMMITTED -> COMMITTED;
            case PENDING -> PENDING;
            case PENDING_REMOVAL -> PENDING_REMOVAL;
            case LOST, LOST_REMOVAL -> LOST;
            case STATIC -> STATIC;
            case OBSERVER -> OBSERVER;
            case LOG -> unproven ? LOG_UNPROVEN : LOG;
            case DEAD_BRANCH -> lost ? DEAD_BRANCH : OTHER_BRANCH;
            case GAP -> GAP;
            case SEGMENT -> SEGMENT;
            case CHECKPOINT -> CHECKPOINT;
            case BOOTSTRAP -> BOOTSTRAP;
            case DAMAGE, CHECK_FAILED -> DAMAGE;
            case LEVEL, LEADER, CONTROLLER_STATE, INCIDENT, BREAK, CHECK_NOT_APPLICABLE, VOTERS_TO_SPARE, PARTITION_STATE ->
                lost ? LOST : LEVEL;
            case CLUSTER_ID, CHECK_PASSED -> lost ? LOST : CLUSTER_ID;
            case TRANSACTION -> TRANSACTION;
            case RECORD, VOTER_CHANGE -> RECORD;
            case ONLINE -> ONLINE;
            case FENCED -> FENCED;
            case FAULT, COMMITS_HELD_UP, NO_WRITES -> FAULT;
            case STARTING_OR_STOPPING -> STARTING_OR_STOPPING;
            case LEADERLESS -> LEADERLESS;
            case UNDER_MIN_ISR -> UNDER_MIN_ISR;
            case UNCLEAN_LEADER -> UNCLEAN_LEADER;
            case CREATED, CHANGED, DELETED -> lost || item.fact() instanceof Fact.Undone ? LOST_CHANGE : CHANGED;
            case STARTED -> STARTED;
            case STOPPED -> STOPPED;
            case LOGGED_ERROR -> LOGGED_ERROR;
            case SILENCE -> SILENCE;
        };
    }

    /**
     * Findings and the lanes of the cluster are drawn with the symbols of the quorum, so that there is one small set of signs to
     * learn. Empty for a bar that has words on it, and for the lanes about files and records.
     */
    public Optional<Symbol> symbol() {
        return Optional.ofNullable(switch (this) {
            case ONLINE -> Symbol.VOTER;
            case LEADERLESS, FAULT -> Symbol.DOWN;
            case FENCED, UNDER_MIN_ISR -> Symbol.DEGRADED;
            case STARTING_OR_STOPPING -> Symbol.ROUTINE;
            case UNKNOWN -> Symbol.UNKNOWN;
            case CHANGING -> Symbol.CHANGING;
            case VIOLATION, IRREGULAR, LOGGED_ERROR, UNCLEAN_LEADER -> Symbol.PROBLEM;
            case NOTE, CHANGED, STARTED, STOPPED -> Symbol.EVENT;
            case LOST_CHANGE -> Symbol.LOST;
            default -> null;
        });
    }

    /** See {@link Pen#shape}. */
    public void draw(Pen pen, double x, double y, double width, double height, Item item, int count) {
        symbol().ifPresentOrElse(symbol -> pen.titled(() -> item.text(count), () -> symbol.draw(pen, x, y, width, height)),
            () -> pen.shape(x, y, width, height, this, item, count));
    }
}
