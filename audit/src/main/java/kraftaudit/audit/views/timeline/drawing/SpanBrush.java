package kraftaudit.audit.views.timeline.drawing;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.views.timeline.Axis;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.Pen;
import kraftaudit.audit.views.timeline.SpanFigure;
import kraftaudit.audit.views.timeline.Subject;
import kraftaudit.audit.views.timeline.Symbol;

/** Draws a lane of {@link SpanFigure}s: first the hatching of all of them, and then what is certain, the worst on top. */
record SpanBrush(Pen pen, Lane lane, Viewport viewport, double gutter) {
    /** Trouble is never narrower, in pixels. */
    private static final double LEAST = 4;
    private static final double PADDING = 6;

    /** Distances from the left edge of the picture. */
    record Extent(double left, double right) {
        double width() {
            return right - left;
        }

        /** Its widest part that none of the others covers. They are in the order of their left edges. */
        Extent beside(List<Extent> others) {
            Extent widest = new Extent(left, left);
            double free = left;
            for (Extent other : others) {
                if (other.right > left && other.left < right) {
                    widest = other.left - free > widest.width() ? new Extent(free, other.left) : widest;
                    free = Math.max(free, other.right);
                }
            }
            return right - free > widest.width() ? new Extent(free, right) : widest;
        }
    }

    private record Bar(SpanFigure figure, Extent possible, Extent certain) {
        boolean isUsual() {
            return figure.symbol() == Symbol.PLAIN;
        }

        int rank() {
            return switch (figure.symbol()) {
                case DOWN -> 3;
                case DEGRADED -> 2;
                case ROUTINE -> 1;
                default -> 0;
            };
        }
    }

    /** Of many bars of one colour on the same pixels, only the first is kept. */
    private List<Bar> inView() {
        Lane.Order order = lane.order(viewport.axis());
        List<Bar> bars = new ArrayList<>();
        Map<Symbol, Double> drawnUntil = new EnumMap<>(Symbol.class);
        for (int i = order.nextReaching(0, viewport.from()); i < order.count() && order.from(i) <= viewport.to();
            i = order.nextReaching(i + 1, viewport.from())) {
            Extent possible = new Extent(x(order.from(i)), x(order.to(i)));
            if (possible.width() >= LEAST || possible.right > drawnUntil.getOrDefault(order.symbol(i), 0.0)) {
                bars.add(bar((SpanFigure) order.figure(i), possible));
                drawnUntil.put(order.symbol(i), possible.left + 2);
            }
        }
        return bars;
    }

    private Bar bar(SpanFigure figure, Extent possible) {
        if (possible.width() < LEAST && figure.symbol() != Symbol.PLAIN) {
            double least = figure.symbol() == Symbol.ROUTINE ? LEAST / 2 : LEAST;
            double left = Math.min(possible.left, gutter + viewport.width() - least);
            Extent widened = new Extent(left, left + least);
            return new Bar(figure, widened, figure.isCertain() ? widened : new Extent(left, left));
        }
        double left = Math.clamp(xOfTime(figure.span().from().latest()), possible.left, possible.right);
        double right = Math.clamp(figure.span().lasts() ? possible.right : xOfTime(figure.span().end().earliest()), left,
            possible.right);
        boolean isSolid = viewport.axis() == Axis.OFFSET && figure.span().holdsAt(figure.span().from().latest());
        return new Bar(figure, possible, !figure.isCertain() ? new Extent(left, left)
            : isSolid || figure.symbol() == Symbol.PLAIN ? possible : new Extent(left, right));
    }

    private double xOfTime(long time) {
        return x(viewport.axis() == Axis.TIME ? time : lane.clock().offsetAt(time));
    }

    private double x(double place) {
        return gutter + Math.clamp(viewport.x(place), 0, viewport.width());
    }

    /** What its bars cover, in the order of their left edges. */
    List<Extent> covered() {
        return inView().stream().filter(bar -> !bar.isUsual()).map(Bar::possible).toList();
    }

    /** @param taken what the later lanes of the row cover, in the order of their left edges */
    void draw(double top, double height, List<Extent> taken) {
        List<Bar> bars = inView();
        bars.stream().filter(Bar::isUsual).forEach(bar -> pen.titled(bar.figure::tooltip, () -> {
            pen.fill(bar.possible.left, top, bar.possible.width(), height, Symbol.PLAIN.colour(pen));
            pen.fill(bar.possible.left, top, bar.possible.width() > LEAST ? 1 : 0, height, Symbol.paper(pen));
        }));
        List<Bar> troubled = bars.stream().filter(bar -> !bar.isUsual()).sorted(Comparator.comparingInt(Bar::rank)).toList();
        troubled.stream().filter(bar -> bar.certain.width() < bar.possible.width() - 1).forEach(bar ->
            pen.titled(bar.figure::tooltip, () -> {
                pen.fill(bar.possible.left, top, bar.possible.width(), height, Symbol.paper(pen));
                pen.hatch(bar.possible.left, top, bar.possible.width(), height, bar.figure.symbol().colour(pen));
            }));
        troubled.stream().filter(bar -> bar.certain.width() > 0).forEach(bar -> pen.titled(bar.figure::tooltip,
            () -> bar.figure.symbol().draw(pen, bar.certain.left, top, bar.certain.width(), height)));
        if (height >= Symbol.BAR) {
            bars.stream().filter(bar -> bar.possible.width() > 2 * PADDING || !bar.isUsual() && bars.size() == 1)
                .forEach(bar -> caption(bar, troubled, taken, top + height / 2 + 3.5));
        }
    }

    /** On the solid part if it fits there, and otherwise on the hatching. A lone bar can also have it at its side. */
    private void caption(Bar bar, List<Bar> troubled, List<Extent> taken, double baseline) {
        List<Extent> over = Stream.concat(taken.stream(), troubled.stream()
            .filter(other -> other != bar && (other.rank() > bar.rank() || bar.certain.width() == 0))
            .map(other -> bar.isUsual() ? other.possible : other.certain).filter(extent -> extent.width() > 0))
            .sorted(Comparator.comparingDouble(Extent::left)).toList();
        Symbol symbol = bar.figure.symbol();
        Extent solid = bar.certain.beside(over);
        Optional<String> inside = FigureBrush.fitting(bar.figure.captions(), solid.width() - PADDING - 2);
        if (inside.isPresent()) {
            pen.caption(solid.left + PADDING - 1, baseline, inside.get(), symbol.textColour(pen));
        } else if (!bar.isUsual()) {
            Extent hatched = bar.possible.beside(Stream.concat(over.stream(), Stream.of(bar.certain)
                .filter(its -> its.width() > 0))
                .sorted(Comparator.comparingDouble(Extent::left)).toList());
            Extent after = new Extent(bar.possible.right, gutter + viewport.width());
            boolean isAlone = troubled.size() == 1 && lane.subject().is(Subject.Type.TOPIC);
            Extent room = isAlone && hatched.width() < after.width() ? after : hatched;
            FigureBrush.fitting(bar.figure.captions(), room.width() - 2 * PADDING).ifPresent(text -> {
                pen.fill(room.left + 3, baseline - 10, FigureBrush.width(text) + PADDING, 13, Symbol.paper(pen));
                pen.caption(room.left + PADDING, baseline, text, symbol.inkColour(pen));
            });
        }
    }
}
