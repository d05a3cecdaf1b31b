package kraftaudit.audit.views.timeline.drawing;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kraftaudit.audit.print.Zone;
import kraftaudit.audit.views.timeline.Axis;
import kraftaudit.audit.views.timeline.BreakFigure;
import kraftaudit.audit.views.timeline.Fact;
import kraftaudit.audit.views.timeline.Group;
import kraftaudit.audit.views.timeline.IncidentFigure;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Kind;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.LaneItem;
import kraftaudit.audit.views.timeline.LogChart;
import kraftaudit.audit.views.timeline.Look;
import kraftaudit.audit.views.timeline.Pen;
import kraftaudit.audit.views.timeline.SpanFigure;
import kraftaudit.audit.views.timeline.Subject;
import kraftaudit.audit.views.timeline.Symbol;
import kraftaudit.audit.views.timeline.Timeline;

/**
 * A timeline laid out for a viewport and drawn with a {@link Pen}. The names of the rows are on the left, the lanes to the
 * right of them. The work grows with the pixels shown, not with the items.
 *
 * @param gutter  pixels for the names of the rows; the viewport begins to the right of them
 * @param ending  what is to the right of the viewport
 */
public record Picture(Timeline timeline, Layout layout, Viewport viewport, double gutter, Ending ending) {
    /** Height of the ruler above the rows, in pixels. */
    public static final double RULER = 26;
    public static final double LABEL_SIZE = 11;
    /** The window writes ticks in a monospaced font, which is this much wider. */
    private static final double TICK_FONT = 1.1;
    private static final double MARK = 10;
    private static final double SMALL_MARK = 6;
    private static final double GRAIN = 2;
    /** The detail beside a name is left out if there are fewer pixels than this. */
    private static final double LEAST_DETAIL = 36;
    private static final double DETAIL_SIZE = 9.5;

    // ---- ruler ----

    /** Draws the ruler, with its lower edge at this height. */
    public void ruler(Pen pen, double bottom) {
        ZoneId zone = Zone.current();
        String day = (Ticks.day(viewport, zone) + " " + (zone.equals(ZoneOffset.UTC) ? "UTC" : zone.getId())).trim();
        pen.text(gutter - 10, bottom - 8, viewport.axis() == Axis.OFFSET ? "high watermark" : day, Pen.Type.DETAIL,
            Pen.Align.RIGHT);
        List<Ticks.Tick> ticks = ticks();
        for (int i = 0; i < ticks.size(); i++) {
            double x = viewport.x(ticks.get(i).place());
            double half = Widths.of(ticks.get(i).text(), LABEL_SIZE) * TICK_FONT / 2;
            // A label at an edge moves inwards, unless it would then touch its neighbour.
            double middle = Math.max(half, Math.min(viewport.width() - half, x));
            int inner = middle > x ? i + 1 : i - 1;
            boolean touches = middle != x && inner >= 0 && inner < ticks.size()
                && Math.abs(viewport.x(ticks.get(inner).place()) - middle) < 2 * half + 4;
            pen.line(gutter + x, bottom - 5, gutter + x, bottom, Pen.Rule.BORDER);
            if (!touches) {
                pen.text(gutter + middle, bottom - 8, ticks.get(i).text(), Pen.Type.TICK, Pen.Align.MIDDLE);
            }
        }
        pen.line(gutter, bottom, gutter + viewport.width(), bottom, Pen.Rule.BORDER);
        ending.heading(pen, gutter + viewport.width(), bottom);
    }

    private List<Ticks.Tick> ticks() {
        return Ticks.of(viewport, viewport.axis() == Axis.OFFSET ? 70 : 100, Zone.current());
    }

    // ---- rows ----

    /**
     * Draws the rows.
     *
     * @param top  height of the first line of the layout
     * @param from upper edge of the part to draw
     * @param to   lower edge of the part to draw
     */
    public void rows(Pen pen, double top, double from, double to) {
        double last = Math.min(to, top + layout.height());
        if (last > top) {
            timeline.lanes().stream().filter(lane -> lane.shows(IncidentFigure.class))
                .forEach(lane -> new FigureBrush(pen, lane, viewport, gutter).bands(top));
            timeline.lanes().stream().filter(lane -> lane.shows(BreakFigure.class))
                .forEach(lane -> new FigureBrush(pen, lane, viewport, gutter).undone(top, last));
        }
        for (Ticks.Tick tick : ticks()) {
            double x = gutter + viewport.x(tick.place());
            pen.line(x, Math.max(from, top), x, last, Pen.Rule.GRID);
        }
        double endingWidth = ending.width();
        int part = 0;
        for (Layout.Line line : layout.lines()) {
            double y = top + line.y();
            int its = line.row().filter(_ -> line.pinned()).map(Row::part).orElse(-1);
            if (its != part && line.left() == 0 && line.y() > 0) {
                pen.line(12, y, gutter + viewport.width(), y, Pen.Rule.BORDER);
            }
            part = its;
            if (y + line.height() < from || y > to) {
                continue;
            }
            if (line.row().filter(Row::hasCurve).isPresent() && !line.folded()) {
                chart(pen, line, line.row().get(), y);
            } else if (line.row().isPresent()) {
                row(pen, line, line.row().get(), y, endingWidth);
            } else {
                heading(pen, line, y);
            }
        }
        if (last > top) {
            timeline.lanes().stream().filter(lane -> lane.shows(BreakFigure.class))
                .forEach(lane -> new FigureBrush(pen, lane, viewport, gutter).rules(Math.max(from, top), last));
        }
    }

    private void heading(Pen pen, Layout.Line line, double y) {
        pen.open(line.group().title());
        pen.text(line.left() + 12, y + 16, (line.folded() ? "▸ " : "▾ ") + line.group().folded(),
            line.folded() ? Pen.Type.LABEL : Pen.Type.HEADING, Pen.Align.LEFT);
        pen.close();
    }

    /** What does not fit beside the name of a lane goes on in a second line. */
    private static void detail(Pen pen, String text, double x, double baseline, double width) {
        int cut = text.length();
        while (cut > 0 && Widths.of(text.substring(0, cut), DETAIL_SIZE) > width) {
            cut = text.lastIndexOf(' ', cut - 1);
        }
        if (cut <= 0 || cut == text.length()) {
            pen.text(x, baseline, Widths.fitted(text, DETAIL_SIZE, width), Pen.Type.DETAIL, Pen.Align.LEFT);
            return;
        }
        pen.text(x, baseline - DETAIL_SIZE / 2 - 1, text.substring(0, cut), Pen.Type.DETAIL, Pen.Align.LEFT);
        pen.text(x, baseline + DETAIL_SIZE / 2, Widths.fitted(text.substring(cut + 1), DETAIL_SIZE, width), Pen.Type.DETAIL,
            Pen.Align.LEFT);
    }

    private void chart(Pen pen, Layout.Line line, Row row, double y) {
        pen.open(row.title());
        pen.text(14, y + 14, row.title(), Pen.Type.NAME, Pen.Align.LEFT);
        ChartBrush brush = new ChartBrush(row.chart().orElseThrow(), viewport, gutter, y, line.height());
        brush.key(pen);
        pen.clip(gutter, y, viewport.width(), line.height());
        doubt(pen, y, line.height());
        brush.lines(pen);
        brush.captions(pen);
        pen.unclip();
        pen.close();
    }

    private void row(Pen pen, Layout.Line line, Row row, double y, double endingWidth) {
        pen.open(row.name());
        if (!line.folded()) {
            double indent = row.has(Subject.Type.PARTITION) ? 26 : 14;
            double room = gutter - 10 - indent;
            double baseline = y + line.height() - barRow(row, line) / 2 + 4;
            String name = row.title();
            if (Widths.of(name, 12) <= room) {
                pen.text(indent, baseline, name, Pen.Type.NAME, Pen.Align.LEFT);
            } else {
                detail(pen, row.isOfPartitions() ? shortened(name, room) : name, indent, baseline, room);
            }
            double left = Widths.of(name, 12) + 12;
            if (room - left > LEAST_DETAIL && !row.isOfPartitions()) {
                detail(pen, row.detail(), indent + left, baseline, room - left);
            }
        }
        Optional<CountChart> chart = row.lanes().stream().filter(lane -> CountChart.draws(lane) && !line.folded()).findFirst()
            .map(lane -> new CountChart(lane, viewport, gutter, y));
        chart.ifPresent(its -> its.scale(pen));
        pen.clip(gutter, y, viewport.width(), line.height());
        double middle = y + line.height() / 2;
        // The dots of what is not proven cover the bars but not their words.
        List<Words> words = new ArrayList<>();
        if (chart.isPresent()) {
            chart.get().columns(pen);
        } else {
            if (row.hasTrack()) {
                track(pen, y, line.height(), true);
            } else if (!row.isOfController()) {
                pen.line(gutter, middle, gutter + viewport.width(), middle, Pen.Rule.BASE);
            }
            row.lanes().forEach(lane -> lane(pen, words, lane, line, y));
            if (row.has(Subject.Type.PARTITION) && row.detail().isEmpty()) {
                track(pen, y, line.height(), false);
            }
        }
        boolean isOfVoters = row.isOfMain() && row.has(Subject.Type.VOTER_SETS);
        if ((row.has(Subject.Type.BROKER) || isOfVoters) && viewport.axis() == Axis.TIME) {
            // The text logs can go on after the metadata log, which alone shows the brokers' states and the voters.
            double known = !isOfVoters ? timeline.clock().last() : row.lanes().stream().flatMap(lane -> lane.items().stream())
                .mapToLong(Item::timestampTo).reduce(timeline.clock().last(), Math::max);
            double from = Math.max(0, viewport.x(known));
            double to = Math.min(viewport.width(), viewport.x(timeline.timeTo()));
            if (to - from > MARK && !endsWithFault(row)) {
                Symbol.UNKNOWN.draw(pen, gutter + from, y + GRAIN, to - from, line.height() - 2 * GRAIN);
            }
        }
        if (row.isOfMain() && !row.has(Subject.Type.VOTER_SETS)) {
            doubt(pen, y, line.height());
        }
        if (isOfVoters) {
            StallBars.draw(pen, timeline, viewport, gutter, y, line.height());
        }
        words.forEach(its -> its.draw(pen));
        chart.ifPresent(its -> its.numbers(pen));
        pen.unclip();
        double bars = barRow(row, line);
        ending.draw(pen, row, gutter + viewport.width(), endingWidth, y + line.height() - bars, bars, line.folded());
        pen.close();
    }

    /** Long names of topics and partitions differ at their end. */
    private static String shortened(String name, double room) {
        int start = 0;
        while (start < name.length() && Widths.of((start > 0 ? "…" : "") + name.substring(start), DETAIL_SIZE) > room) {
            start++;
        }
        return (start > 0 ? "…" : "") + name.substring(start);
    }

    /** The grey bar of a row that only has items for trouble. It is hatched where no copy has the log. */
    private void track(Pen pen, double y, double height, boolean withGrey) {
        Axis axis = viewport.axis();
        double bar = Math.min(Symbol.BAR, height - 4);
        for (Lane voters : timeline.lanes().stream().filter(lane -> lane.subject().isMain(Subject.Type.VOTER_SETS)).toList()) {
            for (Item set : voters.between(axis, viewport.from(), viewport.to())) {
                double from = Math.max(0, viewport.x(voters.from(set, axis)));
                double to = Math.min(viewport.width(), viewport.x(voters.to(set, axis)));
                boolean isUncopied = set.kind() == Kind.UNKNOWN && !(set.fact() instanceof Fact.Changing);
                if (isUncopied || withGrey) {
                    (isUncopied ? Symbol.UNKNOWN : Symbol.PLAIN).draw(pen, gutter + from, y + height - bar - 2, to - from, bar);
                }
            }
        }
    }

    /** The height of a row without the marks above its bars. */
    private static double barRow(Row row, Layout.Line line) {
        return row.isOfController() ? Math.min(FigureBrush.BAR_ROW, line.height()) : line.height();
    }

    /** Covers the records above the lower bound of the last high watermark, so that no bar there looks like a fact. */
    private void doubt(Pen pen, double y, double height) {
        for (Lane lane : timeline.lanes()) {
            if (lane.chart().isPresent()) {
                LogChart chart = lane.chart().get();
                long first = chart.committedEnd();
                double from = Math.max(0, viewport.x(timeline.place(viewport.axis(), first)));
                double to = Math.min(viewport.width(), viewport.x(chart.log().until().on(viewport.axis())));
                if (to > from && first < chart.log().until().offset()) {
                    pen.doubt(gutter + from, y, to - from, height);
                }
            }
        }
    }

    private static boolean endsWithFault(Row row) {
        return row.lanes().stream().flatMap(lane -> lane.figures().stream())
            .anyMatch(figure -> figure instanceof SpanFigure fault && fault.span().lasts());
    }

    private void lane(Pen pen, List<Words> words, Lane lane, Layout.Line line, double y) {
        if (lane.items().isEmpty()) {
            return;
        }
        Row row = line.row().orElseThrow();
        if (lane.hasFigures()) {
            if (lane.shows(SpanFigure.class) && !words.isEmpty()) {
                new SpanBrush(pen, lane, viewport, gutter).covered()
                    .forEach(bar -> words.replaceAll(its -> its.beside(bar.left(), bar.right())));
            }
            new FigureBrush(pen, lane, viewport, gutter).row(row, y, line.height());
            return;
        }
        boolean marks = lane.items().get(0).kind().isMark() || lane.items().get(lane.items().size() - 1).kind().isMark();
        double bars = barRow(row, line);
        new LaneBrush(pen, words, lane, y + line.height() - bars, bars, line.folded()).draw(marks ? MARK : GRAIN);
    }

    /** A label that waits until all bars of its row are drawn. */
    private record Words(double x, double y, double width, String text, Pen.Type type, Pen.Align align,
        Optional<Symbol> on) {
        /** On a bar of strong colour, it has the colour that goes with that. */
        void draw(Pen pen) {
            on.filter(symbol -> symbol.isAlarm() || symbol == Symbol.ROUTINE).filter(_ -> !text.isEmpty()).ifPresentOrElse(
                symbol -> pen.caption(x, y, text, symbol.textColour(pen)), () -> pen.text(x, y, text, type, align));
        }

        /** Nothing, if a shape of a later lane covers a part of it. */
        Words beside(double from, double to) {
            double left = align == Pen.Align.RIGHT ? x - width : x;
            return left >= to || left + width <= from ? this : new Words(x, y, 0, "", type, align, on);
        }
    }

    /** Downtime that is too narrow to see. It is drawn over its neighbours, and trouble wider than routine. */
    private record Sliver(double x, double y, double width, double height, Look look, Item item, int count) {
    }

    /** Draws the bundles of one lane. Neighbours that touch and look the same become one shape. */
    private final class LaneBrush {
        private final Pen pen;
        private final List<Words> words = new ArrayList<>();
        private final List<Sliver> slivers = new ArrayList<>();
        private final List<Words> ofEarlierLanes;
        private final Lane lane;
        private final double y;
        private final double height;
        private final boolean folded;
        private double x1;
        private double x2;
        private Item item;
        private Look look;
        private int count;
        /** Whether the item shown is wide enough to speak for those that share its first pixel. */
        private boolean wide;
        /** Right edge of what is drawn already, so that text to the left of a shape covers nothing. */
        private double occupied = Double.NEGATIVE_INFINITY;

        LaneBrush(Pen pen, List<Words> ofEarlierLanes, Lane lane, double y, double height, boolean folded) {
            this.pen = pen;
            this.ofEarlierLanes = ofEarlierLanes;
            this.lane = lane;
            this.y = y;
            this.height = height;
            this.folded = folded;
        }

        void draw(double grain) {
            Bundles.of(lane, viewport, grain, (from, to, index, number) -> {
                Item next = lane.order(viewport.axis()).item(index);
                Look its = lane.look(next, index);
                double left = gutter + (its.form().isMark() ? from : Math.max(from, 0));
                double right = gutter + (its.form().isMark() ? to : Math.min(to, viewport.width()));
                boolean narrow = to - from < grain && !its.form().isMark();
                if (item != null && narrow && its == look && count > 0 && left - x2 <= grain && number + count > 1) {
                    x2 = Math.max(x2, Math.max(right, left + grain));
                    count += number;
                } else {
                    flush(left);
                    item = next;
                    look = its;
                    x1 = its.form().isMark() ? left : Math.max(gutter, Math.min(left, gutter + viewport.width() - grain));
                    x2 = Math.max(right, its.form().isMark() ? left : x1 + grain);
                    count = number;
                    wide = !narrow;
                }
            });
            flush(gutter + viewport.width() + 1);
            slivers.sort(Comparator.comparingDouble(Sliver::width));
            slivers.forEach(its -> its.look().draw(pen, its.x(), its.y(), its.width(), its.height(), its.item(),
                its.count()));
            ofEarlierLanes.addAll(words);
        }

        private void flush(double nextLeft) {
            // On the offset axis, a pause without records has no width.
            if (item == null || look.form() == Look.Form.HIDDEN || look == Look.SILENCE && viewport.axis() == Axis.OFFSET) {
                return;
            }
            double bar = folded ? height - 2 : barHeight();
            double top = folded ? y + 1 : y + (height - bar) / 2;
            double high = Math.max(Math.min(3, bar), bar * item.share());
            switch (look.form()) {
                case BAR, DASHED -> {
                    ofEarlierLanes.replaceAll(its -> its.beside(x1, x2));
                    look.draw(pen, x1, top + bar - high, x2 - x1, high, item, count);
                    boolean trouble = look == Look.FENCED || look == Look.LOST || item.kind().isFailure();
                    if (trouble && x2 - x1 < CountChart.LEAST_TROUBLE) {
                        slivers.add(new Sliver(x1, top, CountChart.LEAST_TROUBLE, bar, look, item, count));
                    } else if (look == Look.STARTING_OR_STOPPING && x2 - x1 <= GRAIN) {
                        slivers.add(new Sliver(x1, top, GRAIN, bar, look, item, count));
                    }
                }
                case THIN -> {
                    double thick = look == Look.ONLINE ? bar : 3;
                    look.draw(pen, x1, y + (height - thick) / 2, x2 - x1, thick, item, count);
                }
                case ENDS -> look.draw(pen, x1, top + bar - 4, x2 - x1, 4, item, count);
                case TICK -> look.draw(pen, x1 - 1, top, 2, bar, item, count);
                default -> mark(bar);
            }
            if (!folded && (count == 1 || wide)) {
                label(top, bar, nextLeft);
            }
            occupied = Math.max(occupied, x2);
            item = null;
        }

        private void mark(double bar) {
            double size = Math.min(look == Look.CHANGED ? SMALL_MARK : MARK, bar);
            // Some marks are on the upper edge of a bar. Those of files leave its words readable.
            boolean isOfFile = look == Look.CHECKPOINT || look == Look.BOOTSTRAP;
            double top = isOfFile || look == Look.STARTED || look == Look.STOPPED ? y - 1 : y + (height - size) / 2;
            if (!isOfFile) {
                ofEarlierLanes.replaceAll(its -> its.beside(x1 - size / 2, x1 + size / 2));
            }
            look.draw(pen, x1 - size / 2, top, size, size, item, count);
        }

        private double barHeight() {
            return lane.group() == Group.COPIES ? height - 8 : height - 4;
        }

        private void label(double top, double bar, double nextLeft) {
            if (look.form() != Look.Form.BAR && look != Look.DEAD_BRANCH || bar < 10
                || lane.subject().is(Subject.Type.PROVEN)) {
                return;
            }
            double left = Math.max(x1, gutter) + 5;
            double room = Math.min(x2, gutter + viewport.width()) - left - 4;
            double baseline = top + bar / 2 + 4;
            boolean isLoud = look == Look.LOST || look == Look.DAMAGE || look == Look.DEAD_BRANCH;
            if (!isLoud && room + 6 < FigureBrush.NARROWEST_LETTER) {
                return;
            }
            String text = item.kind() == Kind.VOTERS ? item.label().replace("{", "").replace("}", "") : item.label();
            if (isLoud) {
                loud(text, left, room, baseline, nextLeft);
                return;
            }
            Optional<String> brief = Widths.of(text, LABEL_SIZE) <= room ? Optional.of(text) : brief();
            if (brief.isEmpty()) {
                brief = Optional.of(Widths.wholeWords(text, LABEL_SIZE, room));
            }
            double width = Widths.of(brief.get(), LABEL_SIZE);
            // A short word may use the margins of its bar.
            if (width > 0 && width <= room + 6) {
                write(Math.min(left, left + (room - width) / 2), baseline, brief.get(),
                    look.isDotted() ? Pen.Type.LABEL_ON_DOTS : Pen.Type.LABEL, Pen.Align.LEFT);
            }
        }

        /** What says more than the first letters of the label; empty if nothing does. */
        private Optional<String> brief() {
            return switch (item.fact()) {
                case Fact.Epoch epoch -> Optional.of(Integer.toString(epoch.epoch()));
                case Fact.Voters voters -> Optional.of(ids(voters.ids()));
                case Fact.None _, Fact.Changing _, Fact.Member _, Fact.Phase _, Fact.Partitions _, Fact.Found _, Fact.Proven _,
                    Fact.Undone _ -> item.kind() == Kind.SILENCE ? Optional.of(item.kind().words()) : Optional.empty();
            };
        }

        /** Such as {@code 1,2,4}, or {@code 1–4} for many consecutive ids. */
        private static String ids(List<Integer> ids) {
            boolean consecutive = ids.size() > 3 && IntStream.range(1, ids.size()).allMatch(i -> ids.get(i) == ids.get(0) + i);
            return consecutive ? ids.get(0) + "–" + ids.get(ids.size() - 1)
                : ids.stream().map(String::valueOf).collect(Collectors.joining(","));
        }

        private void write(double x, double baseline, String text, Pen.Type type, Pen.Align align) {
            words.add(new Words(x, baseline, Widths.of(text, LABEL_SIZE), text, type, align, look.symbol()));
        }

        /** Puts the text to the right of the shape if there is room, or else on it, or else to its left. */
        private void loud(String text, double left, double room, double baseline, double nextLeft) {
            double after = Math.max(x2, gutter) + 6;
            double free = Math.min(gutter + viewport.width(), nextLeft) - after;
            if (Widths.of(text, LABEL_SIZE) + 6 > Math.max(free, room) && !text.equals(item.kind().words())) {
                loud(item.kind().words(), left, room, baseline, nextLeft);
                return;
            }
            double width = Widths.of(text, LABEL_SIZE) + 6;
            // A dead branch is told in red where its voters were lost.
            Pen.Type type = look == Look.DEAD_BRANCH ? Pen.Type.LABEL_ON_DOTS : Pen.Type.ALARM;
            if (width <= free) {
                write(after, baseline, text, type, Pen.Align.LEFT);
                occupied = after + width;
            } else if (width <= room) {
                write(left, baseline, text, type, Pen.Align.LEFT);
            } else if (x1 - 6 - width > Math.max(occupied, gutter)) {
                write(x1 - 6, baseline, text, type, Pen.Align.RIGHT);
            }
        }
    }

    // ---- what is where ----

    /**
     * The item at a pixel. If several overlap, it is the one drawn last; in a bundle, the one with the greatest weight.
     *
     * @param y from the top of the layout
     */
    public Optional<LaneItem> hit(double x, double y) {
        Optional<Row> row = layout.at(x, y).flatMap(Layout.Line::row);
        if (row.isEmpty() || x < gutter || row.get().hasCurve()) {
            return Optional.empty();
        }
        Optional<LaneItem> best = ending.at(row.get(), x - gutter - viewport.width());
        if (best.isPresent() || x - gutter > viewport.width() + Symbol.MARK / 2) {
            return best;
        }
        for (Lane lane : row.get().lanes()) {
            Optional<LaneItem> on = hit(lane, x - gutter);
            // The user aims at a mark or an item with more weight, not at the bar behind it.
            if (on.isPresent() && (best.isEmpty() || on.get().item().kind().isMark()
                || on.get().lane().shows(SpanFigure.class)
                || on.get().item().weight() >= best.get().item().weight())) {
                best = on;
            }
        }
        return best;
    }

    private Optional<LaneItem> hit(Lane lane, double x) {
        if (lane.hasFigures()) {
            return FigureBrush.at(lane, viewport, x).map(item -> new LaneItem(lane, item));
        }
        Lane.Order order = lane.order(viewport.axis());
        Item best = null;
        double slack = MARK / 2 * viewport.grain();
        double place = viewport.place(x);
        int tries = 64;
        for (int i = order.nextReaching(0, place - slack); i < order.count() && order.from(i) <= place + slack && tries > 0;
             i = order.nextReaching(i + 1, place - slack)) {
            Item item = order.item(i);
            // A bar of voters without any length holds at no moment of this axis.
            boolean hidden = Look.of(item, i).form() == Look.Form.HIDDEN
                || lane.subject().is(Subject.Type.VOTER_SETS) && order.from(i) == order.to(i);
            double near = item.kind().isMark() ? slack : Math.min(slack, (CountChart.draws(lane) ? 4 : 2) * viewport.grain());
            if (!hidden && order.from(i) - near <= place && order.to(i) + near >= place
                && (best == null || item.weight() > best.weight())) {
                best = item;
            }
            tries--;
        }
        return Optional.ofNullable(best).map(item -> new LaneItem(lane, item));
    }
}
