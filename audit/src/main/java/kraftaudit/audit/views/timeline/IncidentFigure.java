package kraftaudit.audit.views.timeline;

import java.util.List;
import kraftaudit.audit.facts.account.SpanWords;
import kraftaudit.replay.account.facts.IncidentAccount;

/** The strip on the ruler for an incident of the account. */
public record IncidentFigure(IncidentAccount incident, String headline, long filesEnd) implements Figure {
    @Override
    public Kind kind() {
        return Kind.INCIDENT;
    }

    @Override
    public Symbol symbol() {
        return Symbol.INCIDENT;
    }

    @Override
    public List<String> captions() {
        return List.of();
    }

    @Override
    public String title() {
        return "Incident: " + headline.replaceFirst("\\.$", "");
    }

    @Override
    public List<Figure.Field> fields() {
        return List.of(new Figure.Field("Began", SpanWords.at(incident.span().from(), -1)),
            new Figure.Field("Lasted", SpanWords.duration(incident.span(), filesEnd)));
    }
}
