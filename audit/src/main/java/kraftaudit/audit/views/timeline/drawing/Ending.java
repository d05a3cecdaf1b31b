package kraftaudit.audit.views.timeline.drawing;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import kraftaudit.audit.print.English;
import kraftaudit.audit.views.timeline.Axis;
import kraftaudit.audit.views.timeline.BreakFigure;
import kraftaudit.audit.views.timeline.ChangeFigure;
import kraftaudit.audit.views.timeline.CheckFigure;
import kraftaudit.audit.views.timeline.Fact;
import kraftaudit.audit.views.timeline.Figure;
import kraftaudit.audit.views.timeline.IncidentFigure;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Kind;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.LaneItem;
import kraftaudit.audit.views.timeline.LeaderFigure;
import kraftaudit.audit.views.timeline.Look;
import kraftaudit.audit.views.timeline.Pen;
import kraftaudit.audit.views.timeline.SpanFigure;
import kraftaudit.audit.views.timeline.StateFigure;
import kraftaudit.audit.views.timeline.Subject;
import kraftaudit.audit.views.timeline.Symbol;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.replay.Status;

/**
 * A column to the right of the axis with the trouble that still lasts when the log ends, and with a leader or voters that changed
 * just before. On the axis they can be too narrow to see. Findings about files are there too: they have no place in the log.
 *
 * @param byRow by the key of the row
 */
public record Ending(Map<String, List<LaneItem>> byRow) {
    /** No column. */
    public static final Ending NONE = new Ending(Map.of());
    /** Enough for the heading, and for a few words, with the gap on their left. */
    private static final double NARROWEST = 72;
    private static final double WIDEST = 142;
    private static final double GAP = 8;
    private static final double MARK = 10;
    private static final double BAR = 18;
    /** More would leave no room for their number. */
    private static final int MARKS = 3;
    /** Longer texts are cut to their number. */
    private static final int MOST_LETTERS = 20;
    /** An epoch that takes less than this part of the axis has no room for its leader there. */
    private static final double SHORT = 0.02;
    /** The same for a set of voters, whose label is longer. */
    private static final double SHORT_FOR_VOTERS = 0.1;

    /** @param end exclusive end of the main branch */
    public static Ending of(Timeline timeline, long end) {
        Map<String, List<LaneItem>> byRow = new LinkedHashMap<>();
        for (Lane lane : timeline.lanes()) {
            last(timeline, lane, end).forEach(item ->
                byRow.computeIfAbsent(lane.group() + "/" + lane.row(), key -> new ArrayList<>()).add(new LaneItem(lane, item)));
        }
        // A row has room for one bar, and an emergency says more than the state of its broker.
        byRow.values().stream().filter(lasts -> lasts.stream().anyMatch(last -> last.item().kind().isFailure()))
            .forEach(lasts -> lasts.removeIf(last -> !last.item().kind().isFailure()));
        byRow.values().stream().filter(lasts -> lasts.getLast().lane().shows(SpanFigure.class))
            .forEach(lasts -> lasts.subList(0, lasts.size() - 1).clear());
        return new Ending(byRow);
    }

    private static List<Item> last(Timeline timeline, Lane lane, long end) {
        List<Item> items = lane.items();
        if (lane.hasFigures()) {
            return lastFigure(timeline, lane);
        }
        return switch (lane.group()) {
            case FINDINGS -> items.stream()
                .filter(item -> !item.isPlaced())
                .sorted(Comparator.comparingInt(Item::weight).reversed()).toList();
            case CLUSTER -> items.subList(Math.max(0, items.size() - 1), items.size()).stream().filter(item -> lasts(item, end))
                .toList();
            case QUORUM -> items.subList(Math.max(0, items.size() - 1), items.size()).stream()
                .filter(item -> lane.subject().isMain(Subject.Type.EPOCHS) && isShort(timeline, lane, item)).toList();
            case VOTERS -> lane.subject().isMain(Subject.Type.VOTER_SETS) ? lastVoters(timeline, lane)
                : items.stream().filter(item -> lasts(item, end)).toList();
            case LEVELS -> items.stream().filter(item -> lasts(item, end) && isShort(timeline, lane, item)).toList();
            default -> List.of();
        };
    }

    private static List<Item> lastVoters(Timeline timeline, Lane lane) {
        // The bar for the interval of a change has no offsets.
        List<Item> sets = lane.items().stream().filter(item -> !item.status().equals(Optional.of(Status.LOST)))
            .filter(item -> item.offsetFrom() < item.offsetTo()).toList();
        if (sets.stream().map(Ending::ids).distinct().count() < 2) {
            return List.of();
        }
        Item last = sets.get(sets.size() - 1);
        return takesLessThan(SHORT_FOR_VOTERS, timeline, lane, last) ? List.of(last) : List.of();
    }

    private static String ids(Item set) {
        return set.fact() instanceof Fact.Voters voters
            ? English.list(voters.ids()) : "unknown";
    }

    /** A voter change without a time and an offset has no other place. */
    private static List<Item> lastFigure(Timeline timeline, Lane lane) {
        if (lane.shows(ChangeFigure.class)) {
            return lane.items().stream().filter(item -> !item.isPlaced()).toList();
        }
        return lane.items().stream().filter(item -> belongs(lane.figure(item).orElseThrow(), item, timeline, lane)).toList();
    }

    private static boolean belongs(Figure figure, Item item, Timeline timeline, Lane lane) {
        return switch (figure) {
            case SpanFigure bar -> bar.span().lasts() && item.timestampTo() >= timeline.clock().last()
                && isShort(timeline, lane, item);
            case StateFigure bar -> bar.isLast() && bar.state().outage().isPresent();
            case LeaderFigure bar -> bar.isLast() && (bar.symbol().isAlarm() || isShort(timeline, lane, item));
            case ChangeFigure _, CheckFigure _, IncidentFigure _, BreakFigure _ ->
                figure.symbol().isAlarm() && item.offsetTo() >= timeline.mainEnd() && isShort(timeline, lane, item);
        };
    }

    private static boolean isShort(Timeline timeline, Lane lane, Item item) {
        return takesLessThan(lane.shows(SpanFigure.class) ? SHORT_FOR_VOTERS : SHORT, timeline, lane, item);
    }

    private static boolean takesLessThan(double share, Timeline timeline, Lane lane, Item item) {
        return timeline.hasTimes() && lane.to(item, Axis.TIME) - lane.from(item, Axis.TIME)
            < share * (timeline.end(Axis.TIME) - timeline.start(Axis.TIME));
    }

    private static boolean lasts(Item item, long end) {
        return item.offsetTo() >= end && switch (item.kind()) {
            case FENCED, STARTING_OR_STOPPING, LEADERLESS, UNDER_MIN_ISR, DAMAGE, CHECK_FAILED -> true;
            default -> false;
        };
    }

    /** Width of the column with the gap on its left, in pixels; 0 if there is nothing in it. */
    public double width() {
        return byRow.values().stream().mapToDouble(Ending::wanted).map(width -> Math.max(NARROWEST, Math.min(WIDEST, width)))
            .max().orElse(0);
    }

    private static double wanted(List<LaneItem> lasts) {
        Item first = lasts.get(0).item();
        String words = first.kind().isFinding() ? English.count(lasts.size(), "finding") : words(lasts.get(0));
        return Math.ceil(left(lasts, Math.min(MARKS, lasts.size())) + Widths.of(words, Picture.LABEL_SIZE) + 2 * GAP);
    }

    private List<LaneItem> of(Row row) {
        return byRow.getOrDefault(row.key(), List.of());
    }

    /** Draws the heading, with the lower edge of the ruler at this height. */
    void heading(Pen pen, double axisEnd, double bottom) {
        if (!byRow.isEmpty()) {
            pen.text(axisEnd + GAP, bottom - 8, "at the end", Pen.Type.LABEL, Pen.Align.LEFT);
        }
    }

    /** @param width the width of the column. The caller computes it once for all rows */
    void draw(Pen pen, Row row, double axisEnd, double width, double y, double height, boolean folded) {
        List<LaneItem> lasts = of(row);
        double baseline = y + height / 2 + 4;
        double bar = width - GAP;
        for (int i = 0; i < lasts.size(); i++) {
            Item item = lasts.get(i).item();
            Look look = lasts.get(i).lane().look(item, 0);
            boolean mark = look.form().isMark();
            if (mark && i >= MARKS) {
                break;
            }
            double high = mark ? Math.min(MARK, height - 2) : Math.min(BAR, height - 2);
            Optional<Symbol> symbol = lasts.get(i).lane().figure(item).map(Figure::symbol);
            if (symbol.isPresent()) {
                symbol.get().draw(pen, axisEnd + left(lasts, i), y + (height - high) / 2, mark ? high : bar, high);
                if (!mark && !folded) {
                    String words = words(lasts.get(i));
                    symbol.get().caption(pen, axisEnd + GAP + 6, baseline - 1, words, Widths.of(words, Picture.LABEL_SIZE));
                }
                continue;
            }
            look.draw(pen, axisEnd + left(lasts, i), y + (height - high) / 2, mark ? high : bar, high, item, 1);
            if (!mark && !folded) {
                look.symbol().ifPresentOrElse(sign -> pen.caption(axisEnd + GAP + 6, baseline, words(item), sign.textColour(pen)),
                    () -> pen.text(axisEnd + GAP + 6, baseline, words(item),
                        look.isDotted() ? Pen.Type.LABEL_ON_DOTS : Pen.Type.LABEL, Pen.Align.LEFT));
            }
        }
        if (!lasts.isEmpty() && lasts.get(0).item().kind().isFinding() && !folded) {
            pen.text(axisEnd + left(lasts, Math.min(MARKS, lasts.size())) + 2, baseline, English.count(lasts.size(), "finding"),
                Pen.Type.LABEL, Pen.Align.LEFT);
        }
    }

    private static String words(LaneItem last) {
        return last.lane().figure(last.item()).stream().flatMap(figure -> figure.captions().stream())
            .filter(caption -> caption.length() <= MOST_LETTERS).findFirst().orElseGet(() -> words(last.item()));
    }

    /** Such as {@code 21 without leader}, {@code shut down} or {@code leader 3}. */
    private static String words(Item item) {
        return switch (item.fact()) {
            case Fact.Partitions partitions -> {
                String words = partitions.count() + (item.kind() == Kind.LEADERLESS ? " without leader" : " below min ISR");
                yield words.length() <= MOST_LETTERS ? words : Integer.toString(partitions.count());
            }
            case Fact.Voters voters -> {
                String words = (voters.isOpen() ? "undecided: " : "") + ids(item);
                yield Widths.fitted(words.length() <= MOST_LETTERS ? words : words.replace(", ", ","), Picture.LABEL_SIZE,
                    WIDEST - GAP - 8);
            }
            case Fact.Epoch epoch when epoch.leader().isPresent() -> "leader " + epoch.leader().getAsInt();
            case Fact.None _, Fact.Epoch _, Fact.Changing _, Fact.Member _, Fact.Phase _, Fact.Found _, Fact.Proven _,
                Fact.Undone _ -> Widths.fitted(item.label(), Picture.LABEL_SIZE, WIDEST - GAP - 8);
        };
    }

    /** The item at a distance from the end of the axis, in pixels. */
    Optional<LaneItem> at(Row row, double x) {
        return of(row).stream().filter(last -> place(row, last.item())
            .filter(place -> x >= place[0] - 2 && x <= place[0] + place[1] + 1).isPresent()).findFirst();
    }

    /** Where an item is: its distance from the end of the axis and its width; empty if it is not in this row of the column. */
    public Optional<double[]> place(Row row, Item item) {
        List<LaneItem> lasts = of(row);
        boolean mark = item.kind().isMark();
        return IntStream.range(0, mark ? Math.min(MARKS, lasts.size()) : lasts.size())
            .filter(i -> lasts.get(i).item().equals(item))
            .mapToObj(i -> new double[] {left(lasts, i), mark ? MARK : width() - GAP}).findFirst();
    }

    private static double left(List<LaneItem> lasts, int index) {
        return GAP + (lasts.get(0).item().kind().isMark() ? index * (MARK + 3) : 0);
    }
}
