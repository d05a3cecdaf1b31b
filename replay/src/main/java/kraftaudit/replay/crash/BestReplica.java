package kraftaudit.replay.crash;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import kraftaudit.replay.crash.ClusterAtEnd.Partition;
import kraftaudit.replay.crash.ClusterAtEnd.Replica;

/** Chooses the log that a partition should go on with. */
public final class BestReplica {
    private BestReplica() {
    }

    /** The one with the most records, on the branch that has the latest leader epoch. Empty if no log is known. */
    public static Optional<Replica> of(Partition partition) {
        List<Replica> known = partition.replicas().stream().filter(replica -> replica.log().isPresent()).toList();
        if (known.size() == 1) {
            return Optional.of(known.get(0));
        }
        Comparator<Replica> byEnd = Comparator.comparingInt((Replica replica) -> lastEpoch(log(replica), known))
            .thenComparingLong(replica -> log(replica).end());
        return known.stream().max(byEnd).flatMap(latest -> {
            List<Replica> branch = known.stream().filter(replica -> isOnBranch(log(replica), log(latest))).toList();
            long start = branch.stream().mapToLong(replica -> log(replica).start()).max().orElseThrow();
            return branch.stream()
                .max(Comparator.comparingLong((Replica replica) -> log(replica).records().from(start).count())
                    .thenComparing(replica -> log(replica).gaps().isEmpty()).thenComparing(byEnd));
        });
    }

    /** The one that leads after a repair, which cuts a log at a gap if another replica has records there. */
    public static Optional<Replica> afterCuts(Partition partition) {
        return of(Gaps.of(partition).partition());
    }

    /** Whether a broker's log is known to lack messages that were, or may have been, acknowledged. */
    public static boolean isShort(Partition partition, int broker) {
        Optional<ReplicaLog> own = partition.replica(broker).log();
        if (own.isEmpty()) {
            return false;
        }
        return own.get().end() < own.get().highWatermark() || !partition.isAgreed() && Takeover.cost(partition, broker).stream()
            .anyMatch(loss -> loss.kind() == Loss.Kind.TRUNCATED
                && !loss.records().sharedWith(log(of(partition).orElseThrow()).records()).isEmpty());
    }

    /** The brokers whose logs have exactly the records of the best one. Such a log can be longer if it ends in a gap. */
    static List<Integer> complete(Partition partition, ReplicaLog best) {
        return partition.replicas().stream().filter(replica -> replica.log().filter(log -> log.end() >= best.end()
            && log.lacks(best.records()).isEmpty() && best.lacks(log.records()).isEmpty()).isPresent())
            .map(Replica::broker).toList();
    }

    private static ReplicaLog log(Replica replica) {
        return replica.log().orElseThrow();
    }

    /** Behind a gap in the latest log, only the epochs can tell the branch. */
    private static boolean isOnBranch(ReplicaLog log, ReplicaLog latest) {
        return log == latest || log.end() <= latest.end() && !log.records().conflictsWith(latest.records());
    }

    /** Retention can empty a log, which then has no last batch. It had got at least as far as the others below its end. */
    private static int lastEpoch(ReplicaLog log, List<Replica> all) {
        if (!log.records().isEmpty()) {
            return log.lastEpoch();
        }
        int others = all.stream().flatMap(replica -> log(replica).records().below(log.end()).stretches().stream())
            .mapToInt(Offsets.Stretch::epoch).max().orElse(-1);
        boolean continued = all.stream().anyMatch(replica -> log(replica).end() > log.end() && log(replica).start() <= log.end()
            && !log(replica).records().from(log.end()).isEmpty());
        return continued || log.end() == 0 ? others : Math.max(others, log.lastEpoch());
    }
}
