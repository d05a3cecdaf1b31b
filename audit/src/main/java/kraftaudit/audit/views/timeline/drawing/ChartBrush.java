package kraftaudit.audit.views.timeline.drawing;

import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.views.timeline.Axis;
import kraftaudit.audit.views.timeline.LogChart;
import kraftaudit.audit.views.timeline.Pen;
import kraftaudit.audit.views.timeline.Symbol;
import kraftaudit.replay.quorum.QuorumAnswer.HighWatermark;

/**
 * Draws a {@link LogChart}, with a scale that fits the part in view. A stall or a lost tail that is too small for that scale is
 * enlarged, so that it shows on a whole week too.
 */
public final class ChartBrush {
    public static final double HEIGHT = 96;
    private static final double ABOVE = 8;
    private static final double BELOW = 6;
    /** The least width and height of trouble, in pixels. */
    private static final double LEAST = 5;
    private static final int MOST_CAPTIONS = 6;
    private static final double CAPTION_HEIGHT = 12;
    /** How far above or below its subject a caption may stand. */
    private static final double REACH = 24;
    private static final double KEY_LINE = 11.5;

    private final LogChart chart;
    private final Viewport viewport;
    private final Axis axis;
    private final double left;
    private final double top;
    private final double bottom;
    private final Trace logEnd;
    private final Trace atLeast;
    private final Trace estimate;
    private final Trace atMost;
    private final List<LogChart.Stalled> stalls;
    private final List<LogChart.Drop> drops;
    private final Map<LogChart.Side, Trace> sides = new LinkedHashMap<>();
    private final double low;
    private final double high;
    /** What a caption must not cover, in pixels. */
    private final List<Trace> drawn = new ArrayList<>();
    private final List<Box> taken = new ArrayList<>();
    private final List<Caption> captions = new ArrayList<>();

    /** Distances are from the beginning of the axis. */
    private record Box(double left, double right, double top, double bottom) {
        boolean overlaps(Box other) {
            return left < other.right && other.left < right && top < other.bottom && other.top < bottom;
        }

        double distanceTo(Box other) {
            return Math.max(0, Math.max(left - other.right, other.left - right))
                + Math.max(0, Math.max(top - other.bottom, other.top - bottom));
        }
    }

    private record Caption(List<String> texts, Box about, Symbol symbol) {
    }

    public ChartBrush(LogChart chart, Viewport viewport, double left, double y, double height) {
        this.chart = chart;
        this.viewport = viewport;
        this.left = left;
        axis = viewport.axis();
        top = y + ABOVE;
        bottom = y + height - BELOW;
        logEnd = Trace.of(viewport, place -> chart.logEnd(axis, place));
        Map<Double, HighWatermark> levels = new HashMap<>();
        DoubleFunction<HighWatermark> level = place -> levels.computeIfAbsent(place, _ -> chart.highWatermark(axis, place));
        atLeast = Trace.of(viewport, place -> level.apply(place).atLeast()).with(logEnd, Math::min);
        estimate = Trace.of(viewport, place -> level.apply(place).estimate()).with(logEnd, Math::min);
        atMost = Trace.of(viewport, place -> level.apply(place).atMost()).with(logEnd, Math::min);
        stalls = chart.stalls().stream().filter(stall -> isInView(stall.from(), stall.until())).toList();
        drops = chart.drops().stream().filter(drop -> isInView(drop.at(), drop.at()) && drop.from() > drop.at().offset())
            .toList();
        chart.sides().stream().filter(side -> isInView(side.log().from(), side.log().until()))
            .forEach(side -> sides.put(side, widened(side.log())));
        DoubleSummaryStatistics shown = logEnd.known().summaryStatistics();
        if (isInView(chart.log().until(), chart.log().until())) {
            // The last records can fall between two columns.
            shown.accept(chart.log().until().offset());
        }
        sides.values().forEach(side -> side.known().forEach(shown));
        stalls.forEach(stall -> shown.accept(stall.highWatermark()));
        drops.forEach(drop -> DoubleStream.of(drop.from(), drop.at().offset()).forEach(shown));
        // An estimate far below the log would leave no room for the log itself.
        double floor = shown.getMin() - Math.max(shown.getMax() - shown.getMin(), HEIGHT);
        estimate.known().filter(offset -> offset > 0 && offset >= floor).forEach(shown);
        low = shown.getCount() == 0 ? 0 : Math.floor(shown.getMin());
        high = shown.getCount() == 0 ? 0 : Math.max(Math.ceil(shown.getMax()), low + 1);
    }

    private boolean isInView(LogChart.Place from, LogChart.Place until) {
        return until.on(axis) >= viewport.from() && from.on(axis) <= viewport.to();
    }

    private Trace widened(LogChart.Stretch side) {
        double from = side.from().on(axis);
        double until = side.until().on(axis);
        double least = Math.min(LEAST, viewport.width()) * viewport.grain();
        if (until - from >= least) {
            return Trace.of(viewport, place -> side.endAt(axis, place));
        }
        double start = Math.min(from, viewport.to() - least);
        return Trace.of(viewport, place -> place >= start && place <= start + least ? side.until().offset() : Double.NaN);
    }

    private double y(double offset) {
        return bottom - Math.max(0, offset - low) / (high - low) * (bottom - top);
    }

    private double x(LogChart.Place place) {
        return Math.max(0, Math.min(viewport.width(), viewport.x(place.on(axis))));
    }

    // ---- beside the chart ----

    /** The scale, and the meaning of the lines below the name of the row. */
    void key(Pen pen) {
        if (high > low) {
            pen.text(left - 6, top + 4, Names.number((long) high), Pen.Type.DETAIL, Pen.Align.RIGHT);
            pen.text(left - 6, bottom + 3, Names.number((long) low), Pen.Type.DETAIL, Pen.Align.RIGHT);
            pen.line(left - 3, top, left + viewport.width(), top, Pen.Rule.GRID);
        }
        pen.line(left - 3, bottom, left + viewport.width(), bottom, Pen.Rule.BORDER);
        double y = top + 7 + KEY_LINE;
        pen.stroke(logColour(pen), 15, y - 3, 25, y - 3);
        pen.stroke(Symbol.COMMITTED.colour(pen), 15, y + KEY_LINE - 3, 25, y + KEY_LINE - 3);
        pen.fill(14, y + 2 * KEY_LINE - 7, 12, 8, rangeColour(pen));
        for (String words : List.of("leader's log end", "high watermark, probably", "its possible range")) {
            pen.text(30, y, words, Pen.Type.DETAIL, Pen.Align.LEFT);
            y += KEY_LINE;
        }
    }

    private static String logColour(Pen pen) {
        return pen.isDark() ? "#79b8ff" : "#0b5cad";
    }

    /** Grey and without an edge, because a wide range means little evidence, and not a quorum that lags. */
    private static String rangeColour(Pen pen) {
        return pen.isDark() ? "#21262d" : "#eceff2";
    }

    // ---- the chart ----

    public void lines(Pen pen) {
        if (high == low) {
            return;
        }
        Trace probably = estimate.map(offset -> offset < low || offset == 0 ? Double.NaN : y(offset));
        atMost.map(this::y).areas(atLeast.map(this::y), left).forEach(area -> pen.polygon(rangeColour(pen), area));
        stalls.forEach(stall -> stall(pen, stall));
        line(pen, probably, Symbol.COMMITTED.colour(pen));
        sides.forEach((side, trace) -> side(pen, side, trace.map(this::y)));
        drops.forEach(drop -> drop(pen, drop));
        line(pen, logEnd.map(this::y), logColour(pen));
    }

    private void line(Pen pen, Trace line, String colour) {
        line.lines(left).forEach(points -> pen.stroke(colour, points));
        drawn.add(line);
    }

    /** The gap between the log end and the highest high watermark that there can have been. */
    private void stall(Pen pen, LogChart.Stalled stall) {
        Trace limit = Trace.of(viewport, place -> stall.covers(axis, place) ? y(stall.highWatermark()) : Double.NaN);
        Trace end = logEnd.map(this::y).with(limit, Math::min);
        double to = Math.max(x(stall.until()), LEAST);
        double from = Math.min(x(stall.from()), to - LEAST);
        double floor = y(stall.highWatermark());
        double ceiling = Math.min(floor - LEAST, end.known().min().orElse(floor));
        String words = "stalled: high watermark at most " + Names.number(stall.highWatermark());
        pen.titled(() -> words, () -> {
            if (to - from <= LEAST || floor - ceiling <= LEAST) {
                pen.fill(left + from, ceiling - LEAST, to - from, floor - ceiling + 2 * LEAST, Symbol.INCIDENT.textColour(pen));
                taken.add(new Box(from, to, ceiling - LEAST, floor + LEAST));
            } else {
                end.areas(limit, left).forEach(area -> pen.polygon(Symbol.STALL.colour(pen), area));
                pen.stroke(Symbol.INCIDENT.textColour(pen), left + from, floor, left + to, floor);
            }
        });
        drawn.add(limit);
        // A long caption could be taken for that of a neighbour.
        List<String> texts = stalls.size() == 1 ? List.of(words, "stalled") : List.of("stalled");
        captions.add(new Caption(texts, new Box(from, to, floor - LEAST, floor), Symbol.STALL));
    }

    private void side(Pen pen, LogChart.Side side, Trace line) {
        double from = x(side.log().from());
        double to = x(side.log().until());
        double highest = line.known().min().orElse(y(side.log().until().offset()));
        String colour = side.isRoutine() ? Symbol.ROUTINE.inkColour(pen) : Symbol.LOST.colour(pen);
        pen.titled(() -> side.captions().stream().findFirst().orElse("the earlier log"), () -> {
            if (to - from >= LEAST) {
                line.lines(left).forEach(points -> pen.dashes(colour, points));
            } else if (!side.isRoutine()) {
                pen.fill(left + from - 1, highest - LEAST, 3, 2 * LEAST, colour);
            }
        });
        drawn.add(line);
        if (!side.isRoutine() || to - from >= LEAST) {
            captions.add(new Caption(side.captions(), new Box(from, to, highest, highest),
                side.isRoutine() ? Symbol.ROUTINE : Symbol.LOST));
        }
    }

    private void drop(Pen pen, LogChart.Drop drop) {
        double x = x(drop.at());
        double lower = y(drop.at().offset());
        double upper = Math.min(y(drop.from()), lower - 2 * LEAST);
        String to = "to " + Names.number((long) drop.at().offset());
        String words = "back from at least " + Names.number(drop.from()) + " " + to;
        pen.titled(() -> words, () -> {
            pen.fill(left + x - 1.5, upper, 3, lower - upper - LEAST, Symbol.LOST.colour(pen));
            pen.polygon(Symbol.LOST.colour(pen), left + x - LEAST, lower - 8, left + x + LEAST, lower - 8, left + x, lower);
        });
        // The line of the break crosses the whole row.
        taken.add(new Box(x - LEAST, x + LEAST, top - ABOVE, bottom));
        Box arrow = new Box(x - LEAST, x + LEAST, upper, lower);
        captions.add(0, new Caption(List.of(words, "back " + to), arrow, Symbol.LOST));
    }

    // ---- captions ----

    /** Each goes to the nearest place that no line passes through. */
    public void captions(Pen pen) {
        captions.stream().limit(MOST_CAPTIONS).forEach(caption -> write(pen, caption));
    }

    private void write(Pen pen, Caption caption) {
        for (String text : caption.texts()) {
            Optional<Box> place = places(caption.about(), FigureBrush.width(text)).filter(this::isFree).findFirst();
            if (place.isPresent()) {
                taken.add(place.get());
                pen.caption(left + place.get().left(), place.get().bottom() - 2.5, text, caption.symbol().inkColour(pen));
                return;
            }
        }
    }

    private Stream<Box> places(Box about, double width) {
        double middle = (about.left() + about.right() - width) / 2;
        List<Box> places = new ArrayList<>();
        double highest = Math.max(top - ABOVE + 1, about.top() - REACH - CAPTION_HEIGHT);
        double lowest = Math.min(bottom, about.bottom() + REACH + CAPTION_HEIGHT);
        for (double x : List.of(middle, about.left(), about.right() - width, about.right() + 6, about.left() - 6 - width)) {
            for (double y = highest; y + CAPTION_HEIGHT <= lowest; y += 2) {
                places.add(new Box(x, x + width, y, y + CAPTION_HEIGHT));
            }
        }
        return places.stream().filter(place -> place.left() >= 2 && place.right() <= viewport.width() - 2)
            .map(place -> Map.entry(about.distanceTo(place), place)).sorted(Map.Entry.comparingByKey()).map(Map.Entry::getValue);
    }

    private boolean isFree(Box place) {
        return taken.stream().noneMatch(place::overlaps)
            && drawn.stream().noneMatch(line -> line.crosses(place.left(), place.right(), place.top() - 1, place.bottom() + 1));
    }
}
