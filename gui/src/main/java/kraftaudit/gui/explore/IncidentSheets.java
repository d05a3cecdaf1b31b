package kraftaudit.gui.explore;

import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.account.IncidentFactSheet;
import kraftaudit.replay.health.Incident;

/** The facts of each incident that only the records show. Those of a large one take too long to work out after a click. */
public final class IncidentSheets {
    /** A sheet names this many topics. The list below it has all. */
    private static final int NAMED = 3;
    private static final int MANY_EPISODES = 1000;

    private final Analysis analysis;
    private final Map<Incident, List<List<String>>> ofLarge = new IdentityHashMap<>();

    IncidentSheets(Analysis analysis, Stories stories) {
        this.analysis = analysis;
        analysis.incidents().stream().filter(incident -> incident.episodes().size() > MANY_EPISODES)
            .filter(incident -> stories.accountOf(incident).isEmpty())
            .forEach(incident -> ofLarge.put(incident, workedOut(incident)));
    }

    /** Names and values, without the changes, which have sections of their own. */
    public List<List<String>> of(Incident incident) {
        return Objects.requireNonNullElseGet(ofLarge.get(incident), () -> workedOut(incident));
    }

    private List<List<String>> workedOut(Incident incident) {
        return IncidentFactSheet.of(new Incident(incident.type(), incident.episodes(), incident.until(), incident.lasts(),
            incident.status(), incident.offline(), incident.belowMinIsr(), incident.unclean(), incident.alreadyDown(), List.of(),
            List.of(), incident.absences()), analysis, NAMED);
    }
}
