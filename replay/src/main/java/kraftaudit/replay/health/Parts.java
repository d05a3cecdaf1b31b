package kraftaudit.replay.health;

import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.account.nodes.TimeIndex;
import kraftaudit.replay.state.Origin;

/**
 * Takes trouble apart that is only close in time. Faults stay together if they have one kind, and are all over or all last. Each
 * keeps what followed from it, and the rest is a part of its own.
 */
final class Parts {
    private final Notices notices;
    private final Origin end;
    private final Set<Integer> voters;
    /** The faults, and whatever else keeps a node away at the end; in the order of time. */
    private final List<Absence> causes;
    private final TimeIndex<Absence> causesByTime = new TimeIndex<>();
    /** A fault is not over while it lasts on a node that it struck together with this one, or strikes this one again. */
    private final Set<Absence> lasting;

    private record Key(CauseKind kind, boolean lasts) {
    }

    Parts(EpisodeGroup group, Notices notices, Set<Integer> voters, Origin end) {
        this.notices = notices;
        this.voters = voters;
        this.end = end;
        List<Absence> all = notices.absences(group.episodes());
        causes = all.stream().filter(absence -> absence.isFault() || absence.lasts())
            .sorted(Comparator.comparingLong(Absence::from)).toList();
        causes.forEach(cause -> causesByTime.add(cause, cause.extent()));
        lasting = Collections.newSetFromMap(new IdentityHashMap<>());
        causes.stream().filter(Absence::lasts).forEach(lasting::add);
        boolean grows = true;
        while (grows) {
            grows = lasting.addAll(causes.stream()
                .filter(cause -> lasting.stream().anyMatch(other -> other.family() == cause.family()
                && (other.node() == cause.node() || other.beginsWith(cause)))).toList());
        }
    }

    /** An unclean election stays with everything that led to it. */
    List<EpisodeGroup> of(EpisodeGroup group) {
        if (group.has(Episode.Type.UNCLEAN_ELECTION) || causes.stream().noneMatch(Absence::isFault)) {
            return List.of(group);
        }
        Map<Key, EpisodeGroup> byKey = new LinkedHashMap<>();
        for (Episode episode : group.episodes()) {
            Key key = cause(episode).map(cause -> new Key(cause.family(), lasting.contains(cause)))
                .orElse(new Key(CauseKind.NOT_SHOWN, episode.lasts()));
            byKey.computeIfAbsent(key, any -> new EpisodeGroup(end)).add(episode);
        }
        return List.copyOf(byKey.values());
    }

    /** Its own, or else the last that had taken one of its replicas or votes when it began. What lasts has a cause that does. */
    private Optional<Absence> cause(Episode episode) {
        List<Absence> shown = notices.absences(List.of(episode));
        long began = episode.began().time();
        Interval times = shown.stream().map(Absence::extent)
            .reduce(new Interval(began, began + Thresholds.SECOND), Interval::with).with(Interval.at(episode.trigger().time()))
            .with(Interval.at(isSilence(episode) ? episode.until(end).timestamp() : began));
        List<Absence> possible = causesByTime.near(times)
            .filter(cause -> lasting.contains(cause) || !episode.lasts() || lasting.isEmpty()).toList();
        Predicate<Absence> own = cause -> shown.stream().anyMatch(cause::isSameAs)
            || cause.notice().at().equals(episode.trigger().at()) && cause.node() == episode.trigger().node();
        Predicate<Absence> away = cause -> cause.covers(began) && cause.workedUntil() <= began + Thresholds.SECOND;
        Predicate<Absence> ofLeader = cause -> isSilence(episode) && cause.node() == episode.node() && cause.covers(began);
        return Stream.of(own, away.and(cause -> isNeeded(cause.node(), episode)), ofLeader,
                away.and(cause -> !isSilence(episode)))
            .flatMap(test -> possible.stream().filter(test).reduce((earlier, later) -> later).stream()).findFirst();
    }

    private boolean isNeeded(int node, Episode episode) {
        if (episode.partition().isPresent()) {
            return episode.state().replicas().has(node);
        }
        return isSilence(episode) ? voters.contains(node) : episode.node() == node;
    }

    private static boolean isSilence(Episode episode) {
        return episode.type() == Episode.Type.NO_QUORUM_LEADER;
    }
}
