package kraftaudit.replay.account.facts;

import java.util.List;
import kraftaudit.replay.state.Entity;

/**
 * What an incident did to one topic.
 *
 * @param partitions those that took no writes with acks=all for some time
 * @param stoppedAllClients whether each of them lacked a working leader, so that reads and writes with acks=1 failed too
 * @param isCertain  false if all of them may also have been writable
 * @param longest    the longest time without a break for which one of them did
 */
public record TopicImpact(Entity topic, List<Entity> partitions, boolean stoppedAllClients, boolean isCertain, Span longest) {
    public TopicImpact {
        partitions = List.copyOf(partitions);
    }
}
