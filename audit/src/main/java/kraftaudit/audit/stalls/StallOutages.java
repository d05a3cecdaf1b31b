package kraftaudit.audit.stalls;

import java.util.Collections;
import java.util.List;
import kraftaudit.audit.watermarks.Stall;
import kraftaudit.audit.watermarks.Stalls;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Incident;

/** Connects outages of the quorum with the voter changes that took its majority away. */
public final class StallOutages {
    private StallOutages() {
    }

    /** The stalls without which the quorum would have kept working. */
    public static List<Stall> causes(CaptureHistory cluster) {
        return Stalls.of(cluster).stream().filter(Stall::tookMajority).toList();
    }

    /** Whether the incident is the time without a leader after the stall, or the ongoing absence of a voter that it waits for. */
    public static boolean explains(Stall stall, Incident incident) {
        if (stall.nextElection().isPresent()) {
            return incident.of(Episode.Type.NO_QUORUM_LEADER).stream()
                .anyMatch(silence -> silence.from().epoch() == stall.record().epoch());
        }
        List<Integer> away = incident.episodes().stream().filter(episode -> episode.lasts() && episode.partition().isEmpty())
            .map(Episode::node).toList();
        return !Collections.disjoint(away, stall.waitsFor());
    }
}
