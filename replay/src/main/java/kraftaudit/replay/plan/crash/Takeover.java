package kraftaudit.replay.plan.crash;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kraftaudit.replay.plan.crash.ClusterAtEnd.Leftover;
import kraftaudit.replay.plan.crash.ClusterAtEnd.Partition;
import kraftaudit.replay.plan.crash.ClusterAtEnd.Replica;

/**
 * What it costs a partition if one replica leads and the others follow it.
 *
 * <p>High watermarks on disk are seconds old, so every record counts as acknowledged unless something shows otherwise. Only an
 * intact replica that was in sync shows that: what it lacks was never committed, and Kafka truncates such records every day.
 */
final class Takeover {
    private final Partition partition;
    private final Replica leader;
    private final boolean leaderVouches;
    /** The logs of the replicas that vouch for the committed records, as far as they were examined. */
    private final List<ReplicaLog> vouching;
    private final List<Loss> losses = new ArrayList<>();

    private Takeover(Partition partition, int leader) {
        this.partition = partition;
        this.leader = partition.replica(leader);
        leaderVouches = partition.vouches(this.leader);
        vouching = partition.replicas().stream().filter(partition::vouches).flatMap(replica -> replica.log().stream()).toList();
    }

    static List<Loss> cost(Partition partition, int leader) {
        Takeover takeover = new Takeover(partition, leader);
        partition.replicas().stream().filter(replica -> replica.broker() != leader).forEach(takeover::follow);
        partition.leftovers().forEach(takeover::discard);
        return takeover.losses.stream().filter(loss -> !loss.isEmpty()).distinct().toList();
    }

    /** What brokers discard although the partition stays without a leader, and no replica has. */
    static List<Loss> withoutLeader(Partition partition) {
        List<Loss> losses = new ArrayList<>();
        for (Leftover leftover : partition.leftovers()) {
            Offsets records = leftover.records();
            for (Replica replica : partition.replicas()) {
                records = replica.log().isPresent() ? replica.log().get().lacks(records) : records;
            }
            boolean vouched = partition.replicas().stream().anyMatch(partition::vouches);
            losses.add(new Loss(Loss.Kind.LEFT_OVER, partition.name(), Leadership.NONE, leftover.broker(), leftover.folder(),
                vouched ? records.sharedWith(partition.mayBeCommitted(leftover)) : records));
        }
        return losses.stream().filter(loss -> !loss.isEmpty()).toList();
    }

    private void follow(Replica follower) {
        if (!leaderVouches && leader.log().isEmpty()) {
            add(Loss.Kind.UNKNOWN, leader.broker(), "", Offsets.NONE);
        }
        if (follower.log().isEmpty()) {
            if (!leaderVouches && vouching.isEmpty()) {
                add(Loss.Kind.UNKNOWN, follower.broker(), "", Offsets.NONE);
            }
            return;
        }
        ReplicaLog log = follower.log().get();
        Offsets committed = follower.missedUncleanLeader() ? log.records() : log.records().below(log.highWatermark());
        Offsets worthKeeping = worthKeeping(log.records(), committed);
        Offsets ifUnknown = follower.missedUncleanLeader() ? worthKeeping : Offsets.NONE;
        add(Loss.Kind.TRUNCATED, follower.broker(), log.folder(), lacking(worthKeeping).orElse(ifUnknown));
        if (leader.log().isPresent()) {
            fillGaps(follower.broker(), log, leader.log().get());
        } else {
            add(Loss.Kind.GAP, follower.broker(), log.folder(), log.gaps());
        }
    }

    /** A follower only fetches a gap again if it is cut there. It is never cut below a record that fills a gap of the leader. */
    private void fillGaps(int follower, ReplicaLog log, ReplicaLog leaderLog) {
        Offsets missing = leaderLog.records().sharedWith(log.gaps());
        if (missing.isEmpty()) {
            return;
        }
        long lowestCut = log.records().sharedWith(leaderLog.gaps()).end();
        add(Loss.Kind.GAP, follower, log.folder(), missing.from(lowestCut));
        add(Loss.Kind.UNREPLICATED, leader.broker(), leaderLog.folder(), missing.below(lowestCut));
    }

    private void discard(Leftover leftover) {
        Offsets worthKeeping = worthKeeping(leftover.records(), partition.mayBeCommitted(leftover));
        add(Loss.Kind.LEFT_OVER, leftover.broker(), leftover.folder(), lacking(worthKeeping).orElse(worthKeeping));
    }

    private Offsets worthKeeping(Offsets records, Offsets committed) {
        if (leaderVouches) {
            return committed;
        }
        Offsets possible = records;
        for (ReplicaLog log : vouching) {
            possible = possible.sharedWith(log.records());
        }
        return possible.plus(committed);
    }

    /** Empty if the leader's log is unknown. */
    private Optional<Offsets> lacking(Offsets records) {
        return leader.log().map(log -> log.lacks(records));
    }

    private void add(Loss.Kind kind, int broker, String folder, Offsets records) {
        losses.add(new Loss(kind, partition.name(), leader.broker(), broker, folder, records));
    }
}
