package kraftaudit.audit.views.timeline.drawing;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.views.timeline.Axis;
import kraftaudit.audit.views.timeline.BreakFigure;
import kraftaudit.audit.views.timeline.ChangeFigure;
import kraftaudit.audit.views.timeline.Figure;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.LeaderFigure;
import kraftaudit.audit.views.timeline.Pen;
import kraftaudit.audit.views.timeline.SpanFigure;
import kraftaudit.audit.views.timeline.StateFigure;
import kraftaudit.audit.views.timeline.Symbol;

/**
 * Draws a lane of {@link Figure}s. Bars are at the bottom of their row.
 * Marks stand above them on a stem, or on them if the row is low.
 */
record FigureBrush(Pen pen, Lane lane, Viewport viewport, double gutter) {
    static final double BAR_ROW = 22;
    static final double MARK_ROW = 14;
    static final double NARROWEST_LETTER = Widths.of("i", Picture.LABEL_SIZE);
    /** A narrower outage is widened. */
    private static final double NARROW = 5;
    /** At least {@code CROWD} bars in a row that are narrower than {@code DENSE} become one. */
    private static final int CROWD = 16;
    private static final double DENSE = 12;
    private static final double LEAST_BAND = 8;
    private static final double PADDING = 6;

    private record Placed(double left, double right, Figure figure, Symbol symbol) {
        double width() {
            return right - left;
        }
    }

    private List<Placed> inView() {
        Lane.Order order = lane.order(viewport.axis());
        List<Placed> placed = new ArrayList<>();
        for (int i = order.nextReaching(0, viewport.from()); i < order.count() && order.from(i) <= viewport.to();
             i = order.nextReaching(i + 1, viewport.from())) {
            placed.add(new Placed(x(order.from(i)), x(order.to(i)), order.figure(i), order.symbol(i)));
        }
        return placed;
    }

    private double x(double place) {
        return gutter + Math.max(0, Math.min(viewport.width(), viewport.x(place)));
    }

    private double end() {
        return gutter + viewport.width();
    }

    /** A strip on the lower edge of the ruler. */
    void bands(double top) {
        inView().forEach(band -> widened(band, LEAST_BAND, top - 3, 3));
    }

    void row(Row row, double y, double height) {
        boolean isTall = height >= BAR_ROW + MARK_ROW;
        if (!lane.shows(ChangeFigure.class)) {
            double bar = Math.min(Symbol.BAR, height - 4);
            List<SpanBrush.Extent> taken = covered(row, isTall);
            if (lane.shows(SpanFigure.class)) {
                new SpanBrush(pen, lane, viewport, gutter).draw(y + height - bar - 2, bar, taken);
            } else {
                bars(y + height - bar - 2, bar, taken);
            }
        } else if (isTall) {
            marks(y + 1, true);
        } else if (row.shows(StateFigure.class)) {
            groups().forEach(group -> sign(group, y + (height - Symbol.MARK) / 2, false));
        } else {
            marks(y + (height - Symbol.MARK) / 2, false);
        }
    }

    /** What the marks and the later lanes of a row cover, from left to right. Captions keep clear of it. */
    private List<SpanBrush.Extent> covered(Row row, boolean isTall) {
        Axis axis = viewport.axis();
        List<Lane> later = row.lanes().subList(row.lanes().indexOf(lane) + 1, row.lanes().size());
        Stream<SpanBrush.Extent> marks = later.stream()
            .filter(other -> other.shows(ChangeFigure.class) ? !isTall : !other.hasFigures())
            .flatMap(other -> other.between(axis, viewport.from(), viewport.to()).stream().map(mark -> x(other.from(mark, axis))))
            .map(x -> new SpanBrush.Extent(x - Symbol.MARK / 2, x + Symbol.MARK / 2));
        return Stream.concat(marks, later.stream().filter(other -> other.shows(SpanFigure.class))
            .flatMap(other -> new SpanBrush(pen, other, viewport, gutter).covered().stream()))
            .sorted(Comparator.comparingDouble(SpanBrush.Extent::left)).toList();
    }

    // ---- bars ----

    private void bars(double top, double height, List<SpanBrush.Extent> marks) {
        List<Placed> all = inView();
        List<Placed> slivers = new ArrayList<>();
        int first = 0;
        while (first < all.size()) {
            int end = first;
            while (end < all.size() && all.get(end).width() < DENSE) {
                end++;
            }
            List<Placed> run = all.subList(first, Math.max(end, first + 1));
            if (run.size() >= CROWD && run.getLast().right - run.getFirst().left > NARROW) {
                crowd(run, top, height, marks);
            } else {
                run.forEach(bar -> bar(bar, top, height, marks));
                run.stream().filter(bar -> bar.width() < NARROW && bar.symbol().isAlarm()).forEach(slivers::add);
            }
            first += run.size();
        }
        slivers.forEach(bar -> widened(bar, NARROW - 1, top, height));
    }

    private void widened(Placed bar, double least, double top, double height) {
        double width = Math.max(least, bar.width());
        double left = Math.max(gutter, Math.min(bar.left - (width - bar.width()) / 2, end() - width));
        pen.titled(bar.figure::tooltip, () -> bar.symbol().draw(pen, left, top, width, height));
    }

    private void bar(Placed bar, double top, double height, List<SpanBrush.Extent> marks) {
        pen.titled(bar.figure::tooltip, () -> {
            bar.symbol().draw(pen, bar.left, top, Math.max(1, bar.width() - 1), height);
            if (bar.width() >= DENSE) {
                caption(bar.symbol(), bar.figure.captions(), new SpanBrush.Extent(bar.left, bar.right).beside(marks), top,
                    height);
            }
        });
    }

    /** One bar with a count. A red line along its lower edge shows where there was an outage. */
    private void crowd(List<Placed> run, double top, double height, List<SpanBrush.Extent> marks) {
        double left = run.getFirst().left;
        double width = run.getLast().right - left;
        String words = counted(run);
        pen.titled(() -> words, () -> {
            Symbol.CROWDED.draw(pen, left, top, width, height);
            run.stream().filter(bar -> bar.symbol().isAlarm()).mapToLong(bar -> Math.round(bar.left / 2) * 2).distinct()
                .forEach(x -> pen.fill(x, top + height - 3, 2, 3, Symbol.LOST.colour(pen)));
            caption(Symbol.CROWDED, List.of(words), new SpanBrush.Extent(left, left + width).beside(marks), top, height);
        });
    }

    private String counted(List<Placed> run) {
        Map<Symbol, Long> counts = run.stream().collect(Collectors.groupingBy(Placed::symbol, Collectors.counting()));
        if (lane.shows(LeaderFigure.class)) {
            return Names.count(counts.getOrDefault(Symbol.PLAIN, 0L) + counts.getOrDefault(Symbol.SPLIT, 0L), "election");
        }
        List<String> parts = Stream.of(Symbol.LEADER, Symbol.DOWN).filter(counts::containsKey)
            .map(symbol -> (symbol == Symbol.DOWN ? "down " : "leader ") + Names.count(counts.get(symbol), "time")).toList();
        return parts.isEmpty() ? Names.count(run.size(), "change") : String.join(", ", parts);
    }

    private void caption(Symbol symbol, List<String> captions, SpanBrush.Extent room, double top, double height) {
        double left = room.left();
        double width = room.width();
        if (height >= Symbol.BAR) {
            fitting(captions, width - PADDING).ifPresent(text -> {
                double margin = Math.min(PADDING, (width - width(text)) / 2);
                double x = symbol.isDatedByItsEnd() ? left + width - margin - width(text) : left + margin;
                symbol.caption(pen, x, top + height / 2 + 3.5, text, width(text));
            });
        }
    }

    // ---- marks ----

    /** Marks that would cover each other become one, which shows the worst outcome. */
    private List<List<Placed>> groups() {
        List<List<Placed>> groups = new ArrayList<>();
        for (Placed mark : inView()) {
            if (groups.isEmpty() || mark.left - groups.getLast().getFirst().left > Symbol.MARK) {
                groups.add(new ArrayList<>());
            }
            groups.getLast().add(mark);
        }
        return groups;
    }

    private void marks(double y, boolean onStem) {
        List<List<Placed>> groups = groups();
        double free = gutter;
        for (int i = 0; i < groups.size(); i++) {
            double next = i + 1 < groups.size() ? groups.get(i + 1).getFirst().left - Symbol.MARK / 2 : end() + PADDING;
            sign(groups.get(i), y, onStem);
            free = caption(groups.get(i), y, free, next);
        }
    }

    private static Placed worst(List<Placed> group) {
        return Collections.max(group, Comparator.comparingInt(mark -> weight(mark.symbol())));
    }

    private void sign(List<Placed> group, double y, boolean onStem) {
        Placed worst = worst(group);
        pen.titled(() -> group.stream().limit(CROWD).map(mark -> mark.figure.tooltip()).collect(Collectors.joining(". ")), () -> {
            if (onStem && hasExactPlace(worst)) {
                pen.fill(worst.left - 1, y + Symbol.MARK - 1, 2, PADDING, worst.symbol().colour(pen));
            }
            worst.symbol().draw(pen, worst.left, y, 0, Symbol.MARK);
        });
    }

    /** Puts the caption on the side that has room, and returns the right edge of what was drawn. */
    private double caption(List<Placed> group, double y, double free, double next) {
        Placed worst = worst(group);
        double after = worst.left + Symbol.MARK / 2 + 4;
        double before = worst.left - Symbol.MARK / 2 - 4;
        Optional<String> text = fitting(captions(group, worst), Math.max(next - after, before - free));
        if (text.isEmpty()) {
            return after;
        }
        // A caption that ends close to the next mark would seem to belong to that one.
        boolean goesLeft = width(text.get()) <= before - free && width(text.get()) + 2 * Symbol.MARK > next - after;
        double left = goesLeft ? before - width(text.get()) : after;
        boolean hasStalled = worst.figure instanceof ChangeFigure change && change.stall().isPresent()
            && change.effect().isPresent();
        pen.caption(left, y + 11, text.get(), (hasStalled ? Symbol.STALL : worst.symbol()).textColour(pen));
        return Math.max(after, left + width(text.get()) + PADDING);
    }

    /** Two marks in one place are both named, such as the removal and the addition that replace a disk. */
    private static List<String> captions(List<Placed> group, Placed worst) {
        if (group.size() == 1) {
            return worst.figure.captions();
        }
        List<String> captions = new ArrayList<>();
        if (group.size() == 2) {
            captions.add(group.get(0).figure.captions().getFirst() + ", then " + group.get(1).figure.captions().getFirst());
        }
        worst.figure.captions().forEach(caption -> captions.add(caption + ", and " + (group.size() - 1) + " more"));
        captions.add(group.size() + " changes");
        return captions;
    }

    /** A change without a time stands near the surviving record at its offset, which can be much later. */
    private boolean hasExactPlace(Placed mark) {
        return viewport.axis() == Axis.OFFSET || mark.figure instanceof ChangeFigure its && its.change().timestamp().isPresent();
    }

    /** Which of several figures on the same pixels is shown and selected. */
    static int weight(Symbol symbol) {
        if (symbol.isAlarm()) {
            return symbol == Symbol.DEGRADED ? 3 : 4;
        }
        return symbol == Symbol.ABORTED || symbol == Symbol.UNDECIDED || symbol == Symbol.STALLED ? 2 : 1;
    }

    /** The item at a distance from the beginning of the axis, in pixels. */
    static Optional<Item> at(Lane lane, Viewport viewport, double x) {
        double reach = lane.shows(ChangeFigure.class) ? Symbol.MARK / 2 : NARROW / 2;
        Axis axis = viewport.axis();
        double place = viewport.place(x);
        return lane.between(axis, viewport.place(x - reach), viewport.place(x + reach)).stream()
            .max(Comparator.comparingInt((Item item) -> weight(lane.figure(item).orElseThrow().symbol()))
                .thenComparingDouble(item -> Math.min(place - lane.from(item, axis), lane.to(item, axis) - place)));
    }

    static Optional<String> fitting(List<String> captions, double room) {
        // Most texts are too long even if all their letters are narrow, which is quicker to see than their width.
        return captions.stream().filter(text -> text.length() * NARROWEST_LETTER <= room && width(text) <= room).findFirst();
    }

    static double width(String text) {
        return Widths.of(text, Picture.LABEL_SIZE) * 1.04;
    }

    /** A band behind all rows for the time that each restore took back. */
    void undone(double top, double bottom) {
        inView().stream().filter(mark -> ((BreakFigure) mark.figure).undidTime() && mark.width() > 0)
            .forEach(mark -> Symbol.UNDONE.draw(pen, mark.left, top - 3, mark.width(), bottom - top + 3));
    }

    /** A line across all rows where a split began, or where a log began again. */
    void rules(double top, double bottom) {
        for (Item item : lane.items()) {
            boolean atEnd = lane.figure(item).orElseThrow() instanceof BreakFigure mark && mark.event().kind().isSuccession();
            double x = viewport.x(atEnd ? lane.to(item, viewport.axis()) : lane.from(item, viewport.axis()));
            if (x >= -1 && x <= viewport.width() + 1) {
                pen.stroke(Symbol.LOST.colour(pen), gutter + x, top, gutter + x, bottom);
            }
        }
    }
}
