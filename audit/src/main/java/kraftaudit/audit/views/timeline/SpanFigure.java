package kraftaudit.audit.views.timeline;

import java.util.List;
import java.util.Optional;
import kraftaudit.replay.account.facts.Evidence;
import kraftaudit.replay.account.facts.Span;
import kraftaudit.replay.textlog.LogLine;

/**
 * A bar for a fact of the account: a fault of a node, a delay of the quorum, or an outage of partitions. It covers all the time
 * in which the fact can have held, and is hatched where it need not have.
 *
 * @param isCertain false if it need not have held at all
 * @param evidence  empty for a bar that only says what is usual, such as the leader of a partition
 */
public record SpanFigure(Kind kind, Symbol symbol, Span span, boolean isCertain, List<String> captions, String title,
    List<Figure.Field> fields, Optional<Evidence> evidence) implements Figure {
    @Override
    public Optional<LogLine> line() {
        return evidence.map(Evidence::source).filter(Evidence.Line.class::isInstance).map(line -> ((Evidence.Line) line).line());
    }
}
