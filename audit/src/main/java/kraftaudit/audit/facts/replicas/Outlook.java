package kraftaudit.audit.facts.replicas;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.PartitionState;
import kraftaudit.replay.state.Value;

/**
 * One partition, with every folder of it.
 *
 * @param partition empty if the metadata does not have it
 * @param earlier   folders in older copies of the nodes that hold what the leader lacks
 */
public record Outlook(String name, Optional<Entity> partition, List<Replica> replicas, List<Replica> earlier) {

    public Outlook {
        replicas = List.copyOf(replicas);
        earlier = List.copyOf(earlier);
    }

    public boolean isOffline() {
        return partition.filter(known -> known.partitionState().leader() == PartitionState.NO_LEADER).isPresent();
    }

    /** The brokers that Kafka elects without being asked. */
    public List<Integer> candidates() {
        return partition.map(known -> candidates(known.partitionState())).orElse(List.of());
    }

    static List<Integer> candidates(PartitionState state) {
        Value.Ids ids = state.isrCount() > 0 ? state.isr() : state.eligible();
        return (ids.count() > 0 ? ids : state.lastKnownEligible()).stream().boxed().toList();
    }

    /** The folder with the highest epoch of its last batch, and then the highest end. Among equals, the leader's. */
    public Optional<Replica> best() {
        return best(replica -> true);
    }

    /** The best among some of the folders. */
    public Optional<Replica> best(Predicate<Replica> among) {
        int leader = partition.map(known -> known.partitionState().leader()).orElse(PartitionState.NO_LEADER);
        List<Replica> read = new ArrayList<>(replicas);
        read.removeIf(replica -> replica.folder().isEmpty() || replica.why() == Why.UNREAD || !among.test(replica));
        if (read.size() < 2) {
            return read.isEmpty() ? Optional.empty() : Optional.of(read.get(0));
        }
        boolean bySize = read.stream().anyMatch(replica -> !replica.log().exact())
            && read.stream().allMatch(one -> read.stream().allMatch(one::isComparableTo));
        Comparator<Replica> byContent = bySize ? Comparator.comparingLong(Replica::tailLength)
            : Comparator.comparingInt(Replica::reachedEpoch).thenComparingLong(Replica::reach);
        return read.stream().max(byContent.thenComparing(Replica::isServed).thenComparing(replica -> replica.broker() == leader)
            .thenComparing(replica -> candidates().contains(replica.broker())));
    }

    boolean has(int broker, Why why) {
        for (Replica replica : replicas) {
            if (replica.broker() == broker && replica.why() == why) {
                return true;
            }
        }
        return false;
    }

    /** The folder that a broker takes for this partition. Of two, that is the one that it could load, or else the longer. */
    public Optional<Replica> served(int broker) {
        Replica found = null;
        for (Replica replica : replicas) {
            if (replica.broker() == broker && replica.isServed()) {
                if (replica.why().fate() != Fate.FATAL) {
                    return Optional.of(replica);
                } else if (found == null || replica.holdsMoreThan(found)) {
                    found = replica;
                }
            }
        }
        return Optional.ofNullable(found);
    }
}
