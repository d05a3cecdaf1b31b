package kraftaudit.audit.views.timeline.lanes;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import kraftaudit.audit.facts.Locator;
import kraftaudit.audit.facts.account.Chronology;
import kraftaudit.audit.facts.account.SpanWords;
import kraftaudit.audit.views.timeline.Clock;
import kraftaudit.audit.views.timeline.Fact;
import kraftaudit.audit.views.timeline.Figure;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Kind;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.SpanFigure;
import kraftaudit.audit.views.timeline.Subject;
import kraftaudit.audit.views.timeline.Symbol;
import kraftaudit.replay.account.facts.Evidence;
import kraftaudit.replay.account.facts.Span;
import kraftaudit.replay.account.facts.When;
import kraftaudit.replay.account.nodes.Interval;

/**
 * Makes lanes of {@link SpanFigure}s. The account has only times, so their offsets are those of the clock.
 *
 * @param filesEnd where a bar ends that lasts
 */
record SpanBars(Clock clock, long filesEnd) {
    /** The time that a bar covers. A beginning that may lie before the log is drawn from the first record on. */
    Interval drawn(Span span) {
        long from = When.isKnown(span.from().earliest()) ? span.from().earliest() : span.core().first();
        long until = When.isKnown(span.end().latest()) ? span.end().latest() : span.lasts() ? filesEnd : span.core().last();
        from = Math.max(from, Math.min(span.from().latest(), clock.first()));
        return new Interval(from, Math.max(from, Math.min(until, filesEnd)));
    }

    Item item(Figure figure, Span span, Locator record) {
        Interval time = drawn(span);
        return new Item(figure.kind(), offsetAfter(time.first() - 1), offsetAfter(time.last()), time.first(), time.last(),
            Optional.empty(), figure.title(), record, 1, figure.symbol() == Symbol.ROUTINE, Fact.NONE);
    }

    private long offsetAfter(long time) {
        return time < clock.first() ? (long) clock.offsetAt(time) : clock.endAt(time);
    }

    Lane lane(Subject subject, String row, String name, String detail, List<SpanFigure> figures) {
        Map<Item, Figure> bars = new LinkedHashMap<>();
        for (SpanFigure figure : figures) {
            long offset = figure.evidence().map(Evidence::source).orElse(null) instanceof Evidence.Offset(long its) ? its : -1;
            if (!clock.isEmpty() && drawn(figure.span()).last() >= clock.first()) {
                bars.put(item(figure, figure.span(), Locator.offset("", offset)), figure);
            }
        }
        return new Lane(subject, row, name, detail, clock, bars);
    }

    List<Figure.Field> fields(Span span, Evidence evidence) {
        return List.of(new Figure.Field("Began", SpanWords.at(span.from(), -1)),
            new Figure.Field("Lasted", SpanWords.duration(span, filesEnd)),
            new Figure.Field("Basis", evidence.basis().name().toLowerCase(Locale.ROOT) + ": " + Chronology.source(evidence)));
    }

    /** Such as {@code for 41 s}. */
    String length(Span span) {
        return SpanWords.length(span, filesEnd);
    }

    String ofWorst(Span longest, long partitions) {
        return SpanWords.ofWorst(longest, partitions, "the worst", filesEnd);
    }

    /** A grey bar for a time without trouble. */
    static SpanFigure usual(Kind kind, Interval time, List<String> captions, String title) {
        return new SpanFigure(kind, Symbol.PLAIN, Span.of(When.at(time.first()), When.at(time.last())), true, captions, title,
            Figure.Field.period(time.first(), time.last(), false), Optional.empty());
    }
}
