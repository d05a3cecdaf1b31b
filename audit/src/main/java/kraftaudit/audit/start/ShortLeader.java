package kraftaudit.audit.start;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.replicas.Outlook;
import kraftaudit.audit.replicas.Replica;
import kraftaudit.audit.replicas.Why;
import kraftaudit.replay.state.Entity;

/**
 * A partition in which Kafka can elect a replica that lacks what another one has. The others would then truncate to match it.
 *
 * @param best     the replica with the most
 * @param replicas those that can be elected, and lack something
 */
record ShortLeader(Outlook outlook, Replica best, List<Replica> replicas) {
    static List<ShortLeader> of(Analysis analysis) {
        List<ShortLeader> found = new ArrayList<>();
        for (Outlook outlook : analysis.replicas().outlooks()) {
            List<Replica> elected = outlook.replicas().stream().filter(ShortLeader::canLeadShort).toList();
            Optional<Replica> best = elected.isEmpty() ? Optional.empty() : outlook.best(Replica::isServed);
            List<Replica> behind = elected.stream().filter(one -> best.isPresent() && best.get().holdsMoreThan(one)
                && MessageChecks.spare(outlook, one).isEmpty()).toList();
            if (!behind.isEmpty()) {
                found.add(new ShortLeader(outlook, best.get(), behind));
            }
        }
        return found;
    }

    static boolean canLeadShort(Replica replica) {
        return replica.why() == Why.LEADS_SHORT || replica.why() == Why.ORDER_DECIDES
            || replica.why() == Why.LEADS_WITHOUT_FOLDER;
    }

    Entity partition() {
        return outlook.partition().orElseThrow();
    }

    Set<Integer> brokers() {
        return replicas.stream().map(Replica::broker).collect(Collectors.toCollection(TreeSet::new));
    }

    /** How many offsets a replica lacks that a high watermark shows to be committed. */
    long committedBeyond(Replica replica) {
        return replica.log().exact() ? Math.max(0, best.committedEnd() - replica.log().end()) : 0;
    }

    /** The replicas with records that the best one lacks. */
    List<Replica> otherBranch() {
        return outlook.replicas().stream().filter(one -> one.isServed() && one != best && one.forkFrom(best).isPresent())
            .toList();
    }
}
