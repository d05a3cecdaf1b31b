package kraftaudit.gui.explore;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongPredicate;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.lineage.BreakWords;
import kraftaudit.audit.rules.Family;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.Subject;
import kraftaudit.audit.rules.controllers.ControllerState;
import kraftaudit.audit.rules.controllers.Outage;
import kraftaudit.audit.verdict.diagnosis.Diagnosis;
import kraftaudit.audit.views.timeline.BreakFigure;
import kraftaudit.audit.views.timeline.ChangeFigure;
import kraftaudit.audit.views.timeline.CheckFigure;
import kraftaudit.audit.views.timeline.Fact;
import kraftaudit.audit.views.timeline.Figure;
import kraftaudit.audit.views.timeline.IncidentFigure;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.LeaderFigure;
import kraftaudit.audit.views.timeline.SpanFigure;
import kraftaudit.audit.views.timeline.StateFigure;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.quorum.changes.QuorumChange;

/** Connects the marks and bars of the controllers' lanes with voter changes, diagnoses and incidents. */
public final class QuorumMarks {
    private final Map<Item, Figure> figures = new HashMap<>();
    private final Map<QuorumChange, Item> changes = new LinkedHashMap<>();
    private final Map<Item, ControllerState> outages = new LinkedHashMap<>();

    QuorumMarks(Timeline timeline) {
        timeline.lanes().stream().filter(Lane::hasFigures)
            .forEach(lane -> lane.items().forEach(item -> add(item, lane.figure(item).orElseThrow())));
    }

    private void add(Item item, Figure figure) {
        figures.put(item, figure);
        switch (figure) {
            case ChangeFigure mark -> changes.put(mark.change(), item);
            case StateFigure bar when bar.state().outage().isPresent() -> outages.put(item, bar.state());
            case StateFigure _, LeaderFigure _, CheckFigure _, IncidentFigure _, BreakFigure _, SpanFigure _ -> { }
        }
    }

    public Optional<Figure> figure(Item item) {
        return Optional.ofNullable(figures.get(item));
    }

    public Optional<QuorumChange> change(Item item) {
        return figures.get(item) instanceof ChangeFigure mark ? Optional.of(mark.change()) : Optional.empty();
    }

    public Optional<Item> markOf(QuorumChange change) {
        return Optional.ofNullable(changes.get(change));
    }

    /** The marks of all voter changes. */
    public List<Item> changes() {
        return List.copyOf(changes.values());
    }

    /** For a bar of voters, the interval in which they took effect. A lost change can have the same offset and voters. */
    public Optional<Figure.Field> effectOf(Item bar) {
        return changes.entrySet().stream().filter(change -> bar.fact() instanceof Fact.Voters voters
                && voters.ids().equals(change.getKey().after()) && bar.locator().offset() == change.getKey().offset().orElse(-2)
                && change.getValue().timestampFrom() <= bar.timestampFrom())
            .flatMap(change -> ((ChangeFigure) figures.get(change.getValue())).tookEffect().stream())
            .reduce((earlier, later) -> later);
    }

    /** The mark of the failed or undecided change that a diagnosis reports. */
    public Optional<Item> changeOf(Diagnosis diagnosis) {
        return changes.keySet().stream().filter(change -> reports(diagnosis, change)).findFirst().map(changes::get);
    }

    /** The bar of the restore or wipe that a diagnosis reports. */
    public Optional<Item> breakOf(Story story) {
        return figures.entrySet().stream()
            .filter(entry -> entry.getValue() instanceof BreakFigure mark && mark.event().cause().isSuccession())
            .map(Map.Entry::getKey).filter(item -> isPartOf(story, item)).min(Comparator.comparingLong(Item::timestampFrom));
    }

    /** The figure of the split that a diagnosis reports. */
    Optional<Figure> splitOf(Diagnosis diagnosis) {
        return figures.values().stream().filter(figure -> figure instanceof BreakFigure mark && !mark.undidTime()
            && (diagnosis.rules().contains(RuleId.R01) || diagnosis.summary().equals(BreakWords.sentence(mark.event()))))
            .min(Comparator.comparingLong(figure -> ((BreakFigure) figure).event().time()));
    }

    /** The first bar that shows one of its controllers down. */
    public Optional<Item> outageOf(Story story) {
        return outages.keySet().stream().filter(bar -> isPartOf(story, bar))
            .min(Comparator.comparing((Item bar) -> !figures.get(bar).symbol().isAlarm()).thenComparingLong(Item::timestampFrom));
    }

    /** The last bar of the leader's lane, if the quorum ends without a leader and the diagnosis reports that. */
    public Optional<Item> lostQuorumOf(Diagnosis diagnosis) {
        return figures.entrySet().stream()
            .filter(entry -> entry.getValue() instanceof LeaderFigure bar && reports(diagnosis, bar))
            .map(Map.Entry::getKey).min(Comparator.comparingLong(Item::timestampFrom));
    }

    public boolean isPartOf(Story story, Item item) {
        Optional<QuorumChange> change = change(item);
        if (change.isPresent()) {
            return story.diagnosis().filter(diagnosis -> reports(diagnosis, change.get())).isPresent();
        }
        return switch (figures.get(item)) {
            case BreakFigure mark -> {
                yield story.diagnosis().filter(one -> one.summary().equals(BreakWords.sentence(mark.event()))).isPresent();
            }
            case IncidentFigure band -> story.account().filter(incident -> incident == band.incident()).isPresent();
            case LeaderFigure bar -> story.diagnosis().filter(diagnosis -> reports(diagnosis, bar)).isPresent()
                || bar.period().stalled() && story.incident().stream()
                    .flatMap(incident -> incident.of(Episode.Type.NO_QUORUM_LEADER).stream())
                    .anyMatch(episode -> episode.from().timestamp() == bar.period().from());
            case StateFigure _, ChangeFigure _, CheckFigure _, SpanFigure _ -> isOutageOf(story, item);
            case null -> isOutageOf(story, item);
        };
    }

    private boolean isOutageOf(Story story, Item item) {
        ControllerState state = outages.get(item);
        if (state == null) {
            return false;
        }
        Outage outage = state.outage().orElseThrow();
        LongPredicate during = time -> outage.from() <= time && time <= outage.until();
        boolean inIncident = story.incident().stream().flatMap(incident -> incident.absences().stream())
            .anyMatch(absence -> absence.node() == state.node() && during.test(absence.from()));
        return inIncident || story.diagnosis().filter(diagnosis -> diagnosis.causeNodes().contains(state.node()))
            .filter(diagnosis -> diagnosis.time().stream().anyMatch(during)).isPresent();
    }

    private static boolean reports(Diagnosis diagnosis, LeaderFigure bar) {
        return bar.isLast() && bar.period().stalled() && diagnosis.urgency() == Urgency.DOWN
            && diagnosis.rules().stream().anyMatch(Subject.WORKING_QUORUM::includes);
    }

    private static boolean reports(Diagnosis diagnosis, QuorumChange change) {
        if (change.isCommitted()) {
            return false;
        }
        if (diagnosis.findings().isEmpty()) {
            return diagnosis.incident().isEmpty() && change.timestamp().isPresent()
                && diagnosis.time().equals(change.timestamp());
        }
        return diagnosis.findings().stream().filter(finding -> finding.rule().family() == Family.V).map(Finding::where)
            .filter(where -> where.epoch().equals(change.epoch())).anyMatch(where -> where.offset().isPresent()
                ? where.offset().equals(change.offset()) : where.timestamp().equals(change.timestamp()));
    }
}
