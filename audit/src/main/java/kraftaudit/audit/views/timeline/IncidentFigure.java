package kraftaudit.audit.views.timeline;

import java.util.List;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.health.Incident;

/** The band behind the lanes for a row of {@code incidents}. */
public record IncidentFigure(Incident incident) implements Figure {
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
        return "Incident: " + IncidentWords.summary(incident);
    }

    @Override
    public List<Figure.Field> fields() {
        return List.of(new Figure.Field(incident.beganEarlier() ? "Began by" : "Began", Times.second(incident.began())),
            new Figure.Field("Duration", IncidentWords.duration(incident)));
    }
}
