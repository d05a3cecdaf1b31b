package kraftaudit.audit.views.timeline.exports;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import kraftaudit.audit.facts.period.Period;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Escape;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.print.Style;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.views.timeline.Axis;
import kraftaudit.audit.views.timeline.BreakFigure;
import kraftaudit.audit.views.timeline.Group;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Kind;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.LaneItem;
import kraftaudit.audit.views.timeline.Look;
import kraftaudit.audit.views.timeline.Subject;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.audit.views.timeline.drawing.Row;
import kraftaudit.audit.views.timeline.drawing.Strip;
import kraftaudit.audit.views.timeline.drawing.Viewport;
import kraftaudit.audit.views.timeline.lanes.BrokerLanes;

/** {@code timeline} for a terminal: the lanes in plain characters, and below them what happened in the order of the log. */
public final class TimelineText {
    private static final int NAMES = 26;
    private static final int LISTED = 60;
    private static final Set<Kind> EVENTS =
        EnumSet.of(Kind.EPOCH, Kind.VOTERS, Kind.UNKNOWN, Kind.LEVEL, Kind.CLUSTER_ID, Kind.LEADER, Kind.CONTROLLER_STATE,
                Kind.INCIDENT, Kind.BREAK, Kind.CHECK_PASSED, Kind.CHECK_FAILED, Kind.CHECK_NOT_APPLICABLE, Kind.CHECK_UNDECIDED,
                Kind.DEAD_BRANCH,
        Kind.GAP, Kind.DAMAGE, Kind.CHECKPOINT, Kind.UNPROVEN, Kind.VIOLATION, Kind.IRREGULAR, Kind.NOTE,
        Kind.SILENCE, Kind.LEADERLESS, Kind.UNDER_MIN_ISR, Kind.UNCLEAN_LEADER, Kind.ONLINE, Kind.FENCED,
        Kind.FAULT,
        Kind.STARTING_OR_STOPPING, Kind.CREATED, Kind.CHANGED, Kind.DELETED);

    private TimelineText() {
    }

    /**
     * The lanes and the events of several clusters.
     *
     * @param parts the part of each log to show; empty to show everything
     */
    public static String render(List<Timeline> timelines, List<Period> parts, Axis axis, Style style) {
        Page page = new Page(style);
        for (int i = 0; i < timelines.size(); i++) {
            if (i > 0) {
                page.blank();
            }
            Optional<Period> part = parts.isEmpty() ? Optional.empty() : Optional.of(parts.get(i));
            Timeline timeline = timelines.get(i);
            if (part.isPresent()) {
                page.line(0, 2, Names.cluster(timeline.clusterId()));
                events(page, timeline, part);
                if (part.get().isEmpty()) {
                    continue;
                }
                page.blank();
            }
            render(page, part.map(timeline::within).orElse(timeline), axis);
            if (part.isEmpty()) {
                events(page, timeline, part);
            }
        }
        return page.toString();
    }

    private static void render(Page page, Timeline timeline, Axis axis) {
        int columns = page.width() - NAMES - 2;
        Axis shown = timeline.hasTimes() ? axis : Axis.OFFSET;
        Viewport viewport = Viewport.all(timeline, shown, columns);
        page.line(0, 2, Names.cluster(timeline.clusterId()) + ": "
            + (shown == Axis.OFFSET ? "log offsets " + timeline.offsetFrom() + " to " + (timeline.offsetTo() - 1)
                : Times.shown(timeline.timeFrom()) + " to " + Times.shown(timeline.timeTo())
                + ", according to the leaders' clocks"));
        timeline.lanes().stream().flatMap(lane -> lane.figures().stream())
            .filter(BreakFigure.class::isInstance).forEach(mark -> page.line(0, 2, mark.title() + "."));
        page.blank();
        Set<Look> used = EnumSet.noneOf(Look.class);
        page.raw(" ".repeat(NAMES) + " " + Strip.ruler(viewport));
        Group group = Group.FINDINGS;
        boolean hasBorders = false;
        for (Row row : BrokerLanes.foldedRows(timeline)) {
            if (row.group() == Group.RECORDS || isConstantFeature(row) || row.lanes().get(0).hasFigures()) {
                continue;
            }
            String strip = Strip.of(row, viewport, used);
            if (strip.isBlank()) {
                continue;
            }
            if (row.group() != group && row.group() != Group.QUORUM) {
                page.raw(row.group().title());
            }
            group = row.group();
            hasBorders |= strip.indexOf(Strip.NEXT_VALUE) >= 0;
            page.raw(cut(Escape.text(name(row)), NAMES) + " " + Escape.text(strip) + " ");
        }
        legend(page, used, hasBorders);
    }

    private static boolean isConstantFeature(Row row) {
        return row.lanes().stream().allMatch(lane -> lane.subject().is(Subject.Type.FEATURE) && lane.items().size() == 1);
    }

    /** The title, with enough detail to tell rows apart. */
    private static String name(Row row) {
        String detail = row.detail();
        if (row.onlyOn().isPresent()) {
            return row.title() + " (" + English.and(row.onlyOn().get()) + ")";
        }
        return switch (row.group()) {
            case VOTERS -> row.name().length() > row.title().length() ? row.title() + " " + cut(detail, 10).strip() : row.title();
            case COPIES -> row.title() + " " + detail.replace(" … ", "..");
            default -> row.title();
        };
    }

    private static String cut(String name, int width) {
        int length = name.codePointCount(0, name.length());
        return length <= width ? name + " ".repeat(width - length)
            : name.substring(0, name.offsetByCodePoints(0, width - 2)) + "..";
    }

    private static void legend(Page page, Set<Look> used, boolean hasBorders) {
        Map<String, String> words = new LinkedHashMap<>();
        for (Look look : used) {
            char sign = (look == Look.EPOCH || look == Look.NEXT_EPOCH ? Look.LEVEL : look).sign;
            words.merge(String.valueOf(sign), meaning(look), (a, b) -> a.contains(b) ? a : a + "; " + b);
        }
        if (hasBorders) {
            words.put(String.valueOf(Strip.NEXT_VALUE), "the next epoch, set of voters or level begins");
        }
        page.blank();
        page.table(2, words.entrySet().stream().map(e -> List.of(e.getKey(), e.getValue())).toList());
    }

    /** Looks that share a sign share their words too. */
    private static String meaning(Look look) {
        return switch (look) {
            case COMMITTED, VOTERS, LEVEL, EPOCH, NEXT_EPOCH -> "in force";
            case UNPROVEN -> "not known to be committed";
            case DEAD_BRANCH -> Look.LOST.words();
            default -> look.words();
        };
    }

    // ---- what happened ----

    /** Lists what happened, or only what began in a part of the log. */
    static void events(Page page, Timeline timeline, Optional<Period> part) {
        List<LaneItem> all = new ArrayList<>();
        for (Lane lane : timeline.lanes()) {
            // Single voters and the other features are on the lanes and in the CSV.
            boolean each = switch (lane.subject().type()) {
                case VOTER, FEATURE -> false;
                case BROKER -> true;
                default -> !lane.hasFigures();
            };
            for (Item item : lane.items()) {
                if (each && EVENTS.contains(item.kind())
                    && (part.isEmpty() || item.isPlaced() && Timeline.begins(part.get(), lane, item)
                    || isUnknownAtStart(part.get(), item))) {
                    all.add(new LaneItem(lane, item));
                }
            }
        }
        int listed = all.size();
        if (listed > (part.isEmpty() ? LISTED : 3 * LISTED)) {
            all.removeIf(happening -> isRoutine(happening.item()));
        }
        all.sort(Comparator.comparingLong(h -> h.item().offsetFrom()));
        page.heading("What happened" + part.map(Period::given).orElse("") + ", in the order of the log");
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("offset", "time", "what"));
        int head = LISTED * 2 / 3;
        for (int i = 0; i < all.size(); i++) {
            if (all.size() > LISTED && i == head) {
                int left = all.size() - LISTED;
                rows.add(List.of("...", "", left + " more; --format csv lists all"));
                i += left;
            }
            rows.add(row(all.get(i)));
        }
        if (all.size() < listed) {
            rows.add(List.of("...", "", listed - all.size() + " routine events are left out; --format csv lists all"));
        }
        if (listed == 0) {
            page.line(2, 2, part.isEmpty() ? "No copy holds a record."
                : "No record of that time changed the quorum or the cluster." + (timeline.hasTimes() ? " The log goes from "
                + Times.shown(timeline.timeFrom()) + " to " + Times.shown(timeline.timeTo()) + "." : ""));
        } else {
            page.table(2, rows);
        }
    }

    /** A gap counts for a period that begins within it. */
    private static boolean isUnknownAtStart(Period part, Item item) {
        return (item.kind() == Kind.UNKNOWN || item.kind() == Kind.CHECK_UNDECIDED) && item.timestampFrom() >= 0
            && part.timeFrom().stream().anyMatch(time -> item.timestampFrom() <= time && time < item.timestampTo());
    }

    /** In a long log, these would push the trouble out of the list. */
    private static boolean isRoutine(Item item) {
        return item.planned() || switch (item.kind()) {
            case ONLINE, CHECKPOINT, CREATED, CHANGED, DELETED -> true;
            case UNDER_MIN_ISR -> item.share() < 1;
            default -> false;
        };
    }

    private static List<String> row(LaneItem happening) {
        Item item = happening.item();
        boolean hasOffset = item.isPlaced() && !(item.kind().isFinding() && item.locator().isEmpty());
        return List.of(hasOffset ? Long.toString(item.offsetFrom()) : "", Times.local(item.timestampFrom()).orElse(""),
            ItemWords.sentence(happening.lane(), item));
    }
}
