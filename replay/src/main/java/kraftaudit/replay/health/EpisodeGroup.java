package kraftaudit.replay.health;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import kraftaudit.replay.state.Origin;

/** Episodes on their way to becoming one incident. */
final class EpisodeGroup {
    private final Origin end;
    private final List<Episode> episodes = new ArrayList<>();
    /** The first episode of a broker that is down; null if there is none. */
    private Episode down;
    private long from = Long.MAX_VALUE;
    private long latestStart = Long.MIN_VALUE;
    private long until = Long.MIN_VALUE;
    private boolean lasts;

    /** @param end the end of the log */
    EpisodeGroup(Origin end) {
        this.end = end;
    }

    EpisodeGroup add(Episode episode) {
        episodes.add(episode);
        down = down == null && episode.type() == Episode.Type.BROKER_DOWN ? episode : down;
        from = Math.min(from, episode.began().time());
        latestStart = Math.max(latestStart, episode.trigger().time());
        until = Math.max(until, episode.until(end).timestamp());
        lasts |= episode.lasts();
        return this;
    }

    void addAll(EpisodeGroup other) {
        other.episodes.forEach(this::add);
    }

    EpisodeGroup only(Predicate<Episode> test) {
        EpisodeGroup part = new EpisodeGroup(end);
        episodes.stream().filter(test).forEach(part::add);
        return part;
    }

    List<Episode> episodes() {
        return episodes;
    }

    Episode down() {
        return down;
    }

    long from() {
        return from;
    }

    long latestStart() {
        return latestStart;
    }

    long until() {
        return until;
    }

    boolean lasts() {
        return lasts;
    }

    boolean has(Episode.Type type) {
        return any(episode -> episode.type() == type);
    }

    boolean any(Predicate<Episode> test) {
        for (Episode episode : episodes) {
            if (test.test(episode)) {
                return true;
            }
        }
        return false;
    }

    /** The brokers that hold replicas of its partitions in an outage. */
    Set<Integer> replicas() {
        Set<Integer> brokers = new HashSet<>();
        for (Episode episode : episodes) {
            for (int i = 0; episode.isOutage() && i < episode.state().replicaCount(); i++) {
                brokers.add(episode.state().replicas().get(i));
            }
        }
        return brokers;
    }

    /** Joins each group to the one before it if the pause between them is short enough. */
    static List<EpisodeGroup> series(List<EpisodeGroup> groups, long pause) {
        List<EpisodeGroup> joined = new ArrayList<>();
        for (EpisodeGroup group : byTime(groups)) {
            EpisodeGroup last = joined.isEmpty() ? null : joined.getLast();
            if (last != null && group.from - Math.min(last.until, last.latestStart + Thresholds.LONG_SHUTDOWN) <= pause) {
                last.addAll(group);
            } else {
                joined.add(group);
            }
        }
        return joined;
    }

    static List<EpisodeGroup> byTime(Collection<EpisodeGroup> groups) {
        List<EpisodeGroup> sorted = new ArrayList<>(groups);
        sorted.sort(Comparator.comparingLong(EpisodeGroup::from));
        return sorted;
    }
}
