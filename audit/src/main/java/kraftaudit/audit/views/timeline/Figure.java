package kraftaudit.audit.views.timeline;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.textlog.LogLine;

/** The value behind a bar or a mark, and what is shown of it. */
public sealed interface Figure permits StateFigure, ChangeFigure, LeaderFigure, CheckFigure, IncidentFigure, BreakFigure,
    SpanFigure {
    /** A line of a tooltip. */
    record Field(String name, String value) {
        /** The fields of a period, in milliseconds since 1970. */
        public static List<Field> period(long from, long until, boolean ongoing) {
            if (from == until) {
                return List.of(new Field("Time", Times.second(from)));
            }
            return List.of(new Field("From", Times.second(from)),
                new Field("Until", Times.second(until) + (ongoing ? ", when the files end" : "")),
                new Field("Duration", (ongoing ? "at least " : "") + Times.lasted(until - from)));
        }
    }

    Kind kind();

    Symbol symbol();

    /** The first one that fits is drawn. */
    List<String> captions();

    /** Its label in CSV and JSON, and the first line of its tooltip. */
    String title();

    List<Field> fields();

    /** The line of a text log that shows it. */
    default Optional<LogLine> line() {
        return Optional.empty();
    }

    default String tooltip() {
        return title() + fields().stream().map(field -> "; " + field.name() + ": " + field.value())
            .collect(Collectors.joining());
    }
}
