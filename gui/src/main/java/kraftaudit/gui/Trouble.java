package kraftaudit.gui;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import kraftaudit.audit.English;
import kraftaudit.audit.replicas.Replicas;
import kraftaudit.audit.timeline.Axis;
import kraftaudit.audit.timeline.Group;
import kraftaudit.audit.timeline.Item;
import kraftaudit.audit.timeline.Kind;
import kraftaudit.audit.timeline.Viewport;
import kraftaudit.audit.words.IncidentFactSheet;
import kraftaudit.audit.words.IncidentWords;
import kraftaudit.audit.words.TimeWords;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.replay.Status;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.Origin;

/**
 * An incident or a piece of routine in the list.
 *
 * @param worst the item of the timeline that shows it best
 */
record Trouble(Incident incident, Optional<Item> worst, Replicas replicas) implements Entry {
    /** The list has room for this many; {@code kraft-audit incidents} has all. */
    static final int MOST = 200;
    private static final int NAMED = 5;

    /** The incidents of a cluster, worst first. */
    static List<Trouble> of(ClusterViewModel model) {
        return of(model, model.report().analysis().unplanned());
    }

    static List<Trouble> of(ClusterViewModel model, List<Incident> incidents) {
        return incidents.stream().filter(incident -> model.filter().get().statuses().contains(incident.status())).limit(MOST)
            .map(incident -> new Trouble(incident, worst(model, incident), model.report().analysis().replicas())).toList();
    }

    private static Optional<Item> worst(ClusterViewModel model, Incident incident) {
        Kind kind = !incident.offline().isEmpty() ? Kind.LEADERLESS : !incident.belowMinIsr().isEmpty() ? Kind.UNDER_MIN_ISR
            : !incident.unclean().isEmpty() ? Kind.UNCLEAN_LEADER : Kind.FENCED;
        return kind == Kind.FENCED && incident.of(Episode.Type.BROKER_DOWN).isEmpty() ? Optional.empty()
            : model.whole().lanes().stream().filter(lane -> lane.group() == Group.CLUSTER)
                .flatMap(lane -> lane.between(Axis.OFFSET, incident.from().offset(), incident.until().offset() + 1).stream())
                .filter(item -> item.kind() == kind && item.planned() == incident.planned())
                .max(Comparator.comparingDouble(Item::share));
    }

    /** A sentence without a full stop. */
    String what() {
        return English.sentences(List.of(IncidentWords.summary(incident)));
    }

    /** Such as {@code 2026-12-19 02:13:00Z, over after 12 min}. */
    String when() {
        return TimeWords.second(incident.from().timestamp()) + (incident.lasts() ? ", NOT OVER" : ", over after "
            + IncidentWords.duration(incident))
            + (incident.status() != Status.UNPROVEN ? "" : ", " + EntryWords.word(incident.status()));
    }

    /** All facts, each on a line of its own. */
    String parts() {
        return what() + IncidentFactSheet.of(incident, replicas, NAMED).stream().map(fact -> "\n" + (fact.get(0).isEmpty() ? ""
            : fact.get(0) + ": ") + fact.get(1)).collect(Collectors.joining());
    }

    /** Zooms to it, with the cursor where it was worst. */
    void show(ClusterViewModel model) {
        worst.ifPresentOrElse(model::show, () -> model.go(incident.from().offset() + 1));
        worst.ifPresent(item -> model.cursor().set(incident.lasts() || !model.whole().hasTimes() ? item.offsetTo()
            : Math.max(item.offsetFrom() + 1, (long) model.whole().clock().offsetAt((item.timestampFrom()
            + item.timestampTo()) / 2.0))));
        Origin first = incident.before().stream().limit(1).map(Change::at).findFirst().orElse(incident.from());
        Viewport now = model.viewport().get();
        double from = now.axis() == Axis.TIME ? first.timestamp() : first.offset();
        double to = now.axis() == Axis.TIME ? incident.until().timestamp() : incident.until().offset();
        double margin = Math.max((to - from) / 4, now.axis() == Axis.TIME ? 30_000 : 60);
        model.viewport().set(now.between(now.x(from - margin), now.x(to + margin), model.limits()));
    }
}
