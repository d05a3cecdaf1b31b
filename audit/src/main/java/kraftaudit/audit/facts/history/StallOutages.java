package kraftaudit.audit.facts.history;

import java.util.List;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.quorum.timing.LateCommits;
import kraftaudit.replay.quorum.timing.LateSpell;
import kraftaudit.replay.quorum.timing.Stalls;
import kraftaudit.replay.quorum.watermark.Stall;

/** Connects stalls with the incidents of the metadata log. A stall is an outage whether or not its leader resigned. */
public final class StallOutages {
    private StallOutages() {
    }

    /** The stalls that count as outages, and overlap the period of the analysis. */
    public static List<Stall> of(Analysis analysis) {
        return Stalls.of(analysis.quorum()).outages().stream().filter(stall -> during(stall).overlaps(analysis.times())).toList();
    }

    /** The times of late commits that overlap the period of the analysis. */
    public static List<LateSpell> late(Analysis analysis) {
        return LateCommits.of(analysis.quorum()).all().stream().filter(spell -> during(spell).overlaps(analysis.times()))
                .toList();
    }

    public static Interval during(LateSpell spell) {
        return spell.isOngoing() ? Interval.since(spell.time().from()) : new Interval(spell.time().from(), spell.time().until());
    }

    public static Interval during(Stall stall) {
        return stall.isOngoing() ? Interval.since(stall.record().timestamp())
            : new Interval(stall.record().timestamp(), stall.until());
    }

    /** Whether the incident is the time without a leader with which the stall went on. */
    public static boolean continuesAs(Stall stall, Incident incident) {
        return !incident.planned() && stall.nextElection().isPresent() && incident.of(Episode.Type.NO_QUORUM_LEADER).stream()
            .anyMatch(silence -> silence.from().epoch() == stall.record().epoch());
    }

    /** Whether brokers were fenced during the stall, in which no heartbeat is answered, and went on without a restart. */
    public static boolean fenced(Stall stall, Incident incident) {
        return incident.type() == Incident.Type.BROKERS_DOWN && during(stall).overlaps(Interval.at(incident.began()))
            && incident.of(Episode.Type.BROKER_DOWN).stream().allMatch(Episode::isStall);
    }

    /** Whether the incident is about a node that the stall waited for, and that was away meanwhile. */
    public static boolean waitedFor(Stall stall, Incident incident) {
        boolean isAboutThem = incident.episodes().stream()
            .anyMatch(episode -> episode.partition().isEmpty() && stall.waitsFor().contains(episode.node()));
        Interval away = incident.lasts() ? Interval.since(incident.began())
            : new Interval(incident.began(), incident.until().timestamp());
        return !incident.planned() && isAboutThem && away.overlaps(during(stall));
    }
}
