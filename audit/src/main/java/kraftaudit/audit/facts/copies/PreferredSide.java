package kraftaudit.audit.facts.copies;

import java.util.List;
import java.util.Optional;
import kraftaudit.audit.print.Names;
import kraftaudit.replay.Branch;

/**
 * The side of a split or a restore that a plan keeps.
 *
 * @param topics  those that only this side has
 * @param brokers all brokers of the cluster, if all of them followed this side; otherwise none
 */
public record PreferredSide(Branch branch, List<String> topics, List<Integer> brokers) {
    /** A clause about a copy of this side; empty if only the operator's choice speaks for it. */
    public Optional<String> advantage() {
        if (!topics.isEmpty()) {
            return Optional.of("only its history has " + Names.theTopics(topics));
        }
        return brokers.isEmpty() ? Optional.empty() : Optional.of(Names.nodes("broker", brokers) + " followed its history");
    }
}
