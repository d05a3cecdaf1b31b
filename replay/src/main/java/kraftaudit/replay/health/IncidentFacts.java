package kraftaudit.replay.health;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import kraftaudit.reader.batch.Sorted;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.state.Action;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.Origin;

/** Works out what is known about a group of episodes: its reach, its commit status, and what came before it. */
final class IncidentFacts {
    /** At most this many of the changes before an incident are kept: the last ones. */
    private static final int BEFORE = 200;

    private final CaptureHistory history;
    private final List<Change> changes;
    private final Origin end;
    private final Notices notices;

    IncidentFacts(CaptureHistory history, List<Change> changes, Origin end, Notices notices) {
        this.notices = notices;
        this.history = history;
        this.changes = changes;
        this.end = end;
    }

    Incident incident(Incident.Type type, EpisodeGroup group) {
        List<Episode> episodes = new ArrayList<>(group.episodes());
        episodes.sort(Incidents.BY_START);
        Origin until = episodes.getFirst().until(end);
        Set<Entity> leaderless = new HashSet<>();
        for (Episode episode : episodes) {
            until = episode.until(end).offset() > until.offset() ? episode.until(end) : until;
            if (episode.type() == Episode.Type.OFFLINE) {
                leaderless.add(episode.partition().orElseThrow());
            }
        }
        List<Episode> below = Episode.only(Episode.Type.BELOW_MIN_ISR, episodes);
        below.removeIf(episode -> leaderless.contains(episode.partition().orElseThrow()));
        Origin last = episodes.getLast().from();
        List<Integer> alreadyDown = type.isRoutine() ? List.of() : group.replicas().stream()
            .filter(broker -> wasAlreadyDown(broker, episodes.getFirst()) && !group.any(episode ->
            episode.trigger().node() == broker)).sorted().toList();
        List<Absence> absences = notices.absences(episodes);
        Origin ended = until;
        Function<List<Change>, Incident> with = before -> new Incident(type, episodes, ended, group.lasts(),
            last.checkpoint() ? Status.PROVEN : history.status(last.offset(), last.epoch()),
            Reach.of(Episode.only(Episode.Type.OFFLINE, episodes), end), Reach.of(below, end),
            Reach.of(Episode.only(Episode.Type.UNCLEAN_ELECTION, episodes), end), alreadyDown,
            before, List.of(), absences);
        Incident plain = with.apply(List.of());
        // A node can have failed long before the first record about it.
        return type.isRoutine() ? plain
            : with.apply(before(episodes).stream().filter(change -> change.at().timestamp() <= plain.began()).toList());
    }

    /** Of brokers that start together, one is unfenced first. */
    private boolean wasAlreadyDown(int broker, Episode first) {
        Optional<Episode> down = notices.downAt(broker, first.from().offset() - 1);
        boolean startedToo = first.began().type() == Cause.Type.UNFENCED && down.flatMap(Episode::ended)
            .filter(back -> back.time() - first.began().time() <= Thresholds.AFTERMATH).isPresent();
        return down.isPresent() && !startedToo;
    }

    private List<Change> before(List<Episode> episodes) {
        Origin from = episodes.getFirst().from();
        Set<String> topics = new HashSet<>();
        episodes.forEach(episode -> episode.partition().ifPresent(partition -> topics.add(partition.topic().name())));
        List<Change> found = new ArrayList<>();
        int next = Sorted.first(changes.size(), i -> changes.get(i).at().offset() > from.offset());
        for (int i = next - 1; i >= Math.max(0, next - BEFORE) && from.timestamp() - changes.get(i).at()
            .timestamp() <= Thresholds.TOGETHER; i--) {
            Change change = changes.get(i);
            Kind kind = change.entity().kind();
            if (kind == Kind.TOPIC) {
                // The settings that came or went with a topic are part of that change.
                found.removeIf(later -> later.baseOffset() == change.baseOffset() && later.entity().kind() == Kind.CONFIG);
            } else if (kind == Kind.FEATURE && change.action() == Action.CREATED && change.entity().name()
                .equals(LogState.METADATA_VERSION)) {
                // The cluster was founded here.
                found.removeIf(later -> later.baseOffset() == change.baseOffset());
                break;
            }
            if (kind != Kind.CONTROLLER && !change.at().checkpoint() && change.at().timestamp() <= from.timestamp()) {
                found.add(change);
            }
        }
        found.sort(Comparator.comparing(change -> change.entity().resource().filter(of -> !of.isTopic()
            || topics.contains(of.name())).isEmpty()));
        return found;
    }
}
