package kraftaudit.audit.facts.history;

import java.util.List;
import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.health.Episode;

/**
 * What clients felt when a broker went away, from that moment until Kafka had moved its partitions or it was back.
 *
 * @param isCertain false if the files leave open whether clients could still reach the broker
 * @param episodes  of the types LEADER_DOWN and REPLICA_DOWN. Each begins at the latest time at which the broker went away
 */
public record ClientOutage(Absence absence, boolean isCertain, List<Episode> episodes) {
    public ClientOutage {
        episodes = List.copyOf(episodes);
    }

    /** Whether only requests that timed out show it. Each of its ends can be wrong by about 2 s. */
    public boolean restsOnTimeouts() {
        return !isCertain && absence.notice().at().offset() < 0;
    }
}
