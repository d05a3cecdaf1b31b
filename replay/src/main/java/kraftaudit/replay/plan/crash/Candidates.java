package kraftaudit.replay.plan.crash;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import kraftaudit.replay.plan.crash.ClusterAtEnd.Partition;
import kraftaudit.replay.plan.crash.ClusterAtEnd.Replica;

/**
 * Who leads a partition after the repair. The yardstick is the best plain start: of the replicas that Kafka could elect, the one
 * whose log ends last. By default, another replica only leads if it ends no earlier and has all the records of that one.
 *
 * <p>Nothing here asks why records are missing. If the work of compaction or retention is mistaken for a loss, some records are
 * saved without need, but no stale replica is elected.
 */
final class Candidates {
    private final Partition partition;
    private final List<Replica> known;
    private final List<Replica> electable;
    private final Comparator<ReplicaLog> byEnd;
    /** The latest end, and among equals the newest records. */
    private final Comparator<Replica> byRank;
    private final ReplicaLog yardstick;
    private final boolean lossAccepted;
    /**
     * @param partition with at least one known log
     * @param leaders   those of a plain start. If none of their logs is known, every replica counts as one
     */
    Candidates(Partition partition, Collection<Integer> leaders, boolean lossAccepted) {
        this.partition = partition;
        this.lossAccepted = lossAccepted;
        known = partition.examined();
        List<Replica> knownLeaders = known.stream().filter(replica -> leaders.contains(replica.broker())).toList();
        electable = knownLeaders.isEmpty() ? known : knownLeaders;
        List<ReplicaLog> logs = known.stream().map(Candidates::log).toList();
        byEnd = Comparator.comparing(log -> LogEnd.of(log, logs));
        byRank = Comparator.comparing(Candidates::log, byEnd.thenComparing(Candidates::byNewestRecords)
            .thenComparingLong(log -> -log.gaps().count()));
        yardstick = log(Collections.max(electable, byRank));
    }

    /** The highest offset that only one of two logs holds decides. */
    private static int byNewestRecords(ReplicaLog one, ReplicaLog other) {
        Offsets own = one.records().plain();
        Offsets theirs = other.records().plain();
        return Long.compare(own.minus(theirs).end(), theirs.minus(own).end());
    }

    static ReplicaLog log(Replica replica) {
        return replica.log().orElseThrow();
    }

    /** Whether a leader with this log is at least as good as the best plain start. */
    boolean matchesPlainStart(ReplicaLog leader) {
        return byEnd.compare(leader, yardstick) >= 0 && leader.lacks(yardstick.records()).isEmpty();
    }

    private Replica byDefault() {
        return known.stream().filter(replica -> matchesPlainStart(log(replica))).max(byRank).orElseThrow();
    }

    Replica leader() {
        Optional<Choice> accepted = lossAccepted ? choice() : Optional.empty();
        return accepted.map(choice -> partition.replica(choice.other().leader())).orElseGet(this::byDefault);
    }

    /** The brokers whose logs have exactly the leader's records. Such a log can end later, in a gap that nobody can fill. */
    List<Integer> complete() {
        ReplicaLog leader = log(leader());
        boolean isDefault = matchesPlainStart(leader);
        List<Integer> brokers = new ArrayList<>();
        for (Replica replica : known) {
            ReplicaLog log = log(replica);
            boolean sameRecords = log.lacks(leader.records()).isEmpty() && leader.lacks(log.records()).isEmpty();
            Offsets beyond = Offsets.between(leader.end(), log.end());
            boolean skipsRecords = known.stream().anyMatch(other -> !log(other).records().sharedWith(beyond).isEmpty());
            if (sameRecords && log.end() >= leader.end() && !skipsRecords && matchesPlainStart(log) == isDefault) {
                brokers.add(replica.broker());
            }
        }
        return brokers;
    }

    /** The other way is the replica with the most of what the default leader lacks. Those that Kafka could elect come first. */
    Optional<Choice> choice() {
        Replica usual = byDefault();
        Optional<Replica> other = Takeover.cost(partition, usual.broker()).stream()
            .filter(loss -> loss.kind() == Loss.Kind.TRUNCATED && !isAbandoned(partition.replica(loss.broker()), usual))
            .max(Comparator.comparing((Loss loss) -> electable.contains(partition.replica(loss.broker())))
                .thenComparingLong(loss -> loss.records().count())
                .thenComparing(loss -> partition.replica(loss.broker()), byRank))
            .map(loss -> partition.replica(loss.broker()));
        return other.map(rival -> new Choice(partition.name(), way(usual, rival), way(rival, usual), lossAccepted));
    }

    /** An older branch that Kafka would never go back to is saved, but not offered. */
    private boolean isAbandoned(Replica replica, Replica leader) {
        Offsets records = log(replica).records();
        boolean isOlderBranch = byEnd.compare(log(replica), log(leader)) < 0 && records.conflictsWith(log(leader).records());
        boolean fillsGap = !records.sharedWith(log(leader).gaps()).isEmpty();
        return isOlderBranch && !fillsGap && !electable.contains(replica);
    }

    private static Choice.Way way(Replica leader, Replica rival) {
        return new Choice.Way(leader.broker(), log(rival).lacks(log(leader).records()));
    }

    /** What electing the leader costs. Whatever a plain start could keep in the topic is put down to the repair. */
    List<Loss> cost() {
        Offsets keptByKafka = electable.stream().map(replica -> log(replica).records()).reduce(Offsets.NONE, Offsets::plus);
        List<Loss> losses = new ArrayList<>();
        for (Loss loss : Takeover.cost(partition, leader().broker())) {
            if (loss.kind() == Loss.Kind.TRUNCATED) {
                losses.add(new Loss(Loss.Kind.GIVEN_UP, loss.partition(), loss.leader(), loss.broker(), loss.folder(),
                    loss.records().sharedWith(keptByKafka)));
                losses.add(loss.without(keptByKafka));
            } else {
                losses.add(loss);
            }
        }
        losses.removeIf(Loss::isEmpty);
        return losses;
    }
}
