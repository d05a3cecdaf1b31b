package kraftaudit.replay.plan.crash;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import kraftaudit.replay.plan.crash.ClusterAtEnd.Partition;

/** A cluster while steps are applied to it, and what starting its nodes would cost at that point. */
final class Progress {
    private final ClusterAtEnd cluster;
    private final Forecast forecast;
    private final Map<String, Partition> partitions = new LinkedHashMap<>();
    /** The partitions in which a log was cut, as they were before. */
    private final Map<String, Partition> uncut = new HashMap<>();
    /** Whether the leaders and ISRs may be out of date, so that they do not tell whom a plain start would elect. */
    private final boolean anyCanLead;
    private final Map<String, Offsets> saved = new HashMap<>();
    private final Set<Integer> blocked = new HashSet<>();
    private final Map<Integer, RepairBatch> installed = new HashMap<>();
    private final Set<Integer> overtaken = new HashSet<>();
    private final Set<Integer> started = new HashSet<>();

    Progress(ClusterAtEnd cluster) {
        this.cluster = cluster;
        forecast = new Forecast(cluster.nodes()::get);
        anyCanLead = cluster.isUnsettled()
            || cluster.nodes().values().stream().anyMatch(node -> node.metadataLog() == ClusterAtEnd.MetadataLog.REPLACED);
        cluster.partitions().forEach(partition -> partitions.put(partition.name(), partition));
        started.addAll(cluster.running());
        cluster.withTraces()
            .forEach(id -> (cluster.nodes().get(id).trace() == ClusterAtEnd.Trace.BLOCKED ? blocked : overtaken).add(id));
        cluster.saved().forEach(this::apply);
    }

    void apply(Step step) {
        switch (step) {
            case Step.Block _ -> blocked.add(step.node());
            case Step.Install install -> {
                installed.put(install.node(), install.batch());
                overtaken.remove(install.node());
            }
            case Step.TakeOut _ -> overtaken.remove(step.node());
            case Step.Release _ -> blocked.remove(step.node());
            case Step.Save save -> save(partitions.get(save.partition()), save.node(), save.folder(), save.from());
            case Step.Cut cut -> {
                Partition partition = partitions.get(cut.partition());
                uncut.putIfAbsent(cut.partition(), partition);
                save(partition, cut.node(), cut.folder(), cut.from());
                ReplicaLog shorter = partition.replica(cut.node()).log().orElseThrow().cutAt(cut.from());
                partitions.put(cut.partition(), partition.with(cut.node(), shorter, false));
            }
            case Step.Serve serve -> partitions.computeIfPresent(serve.partition(),
                (name, partition) -> partition.with(serve.node(), serve.log(),
                    cluster.nodes().get(serve.node()).process() == ClusterAtEnd.Process.STOPPED_CLEANLY
                        && serve.log().end() >= serve.log().highWatermark()));
            case Step.Start _ -> started.add(step.node());
            case Step.Edit _, Step.RestoreEpochs _ -> {
                // These change nothing that is tracked here.
            }
        }
    }

    private void save(Partition partition, int broker, String folder, long from) {
        Stream<Offsets> served = partition.replicas().stream().filter(replica -> replica.broker() == broker)
            .flatMap(replica -> replica.log().stream()).filter(log -> log.folder().equals(folder)).map(ReplicaLog::records);
        Stream<Offsets> left = partition.leftovers().stream()
            .filter(leftover -> leftover.broker() == broker && leftover.folder().equals(folder))
            .map(ClusterAtEnd.Leftover::records);
        Stream.concat(served, left).forEach(records -> saved.merge(partition.name(), records.from(from), Offsets::plus));
    }

    Collection<Partition> partitions() {
        return partitions.values();
    }

    Partition partition(String name) {
        return partitions.get(name);
    }

    /** For a partition with a known log, as a plain start would find it. */
    Candidates candidates(String name) {
        Partition whole = uncut.getOrDefault(name, partitions.get(name));
        Collection<Integer> leaders = anyCanLead ? whole.leadership().replicas() : leaders(whole, RepairBatch.NONE, any -> true);
        return new Candidates(whole, leaders, cluster.lossAccepted().contains(name));
    }

    /** Whether our election or our cuts can leave less in the topic than a plain start. What was saved makes no difference. */
    boolean isWorseThanPlainStart(Partition partition, RepairBatch batch, IntPredicate runs) {
        boolean elects = batch.elections().containsKey(partition.name());
        if (!elects && !uncut.containsKey(partition.name())) {
            return false;
        }
        SortedSet<Integer> leaders = leaders(partition, batch, runs);
        boolean electsByDefault = elects && !cluster.lossAccepted().contains(partition.name());
        for (ClusterAtEnd.Replica leader : partition.examined()) {
            if (!leaders.contains(leader.broker())) {
                continue;
            }
            ReplicaLog log = leader.log().orElseThrow();
            boolean electsWorse = electsByDefault && !candidates(partition.name()).matchesPlainStart(log);
            boolean leaderWasCut = !cutFrom(partition, leader).isEmpty();
            boolean cutsWhatLeaderSkips = partition.examined().stream()
                .anyMatch(follower -> !cutFrom(partition, follower).sharedWith(log.gaps()).isEmpty());
            if (electsWorse || leaderWasCut || cutsWhatLeaderSkips) {
                return true;
            }
        }
        return false;
    }

    private Offsets cutFrom(Partition partition, ClusterAtEnd.Replica replica) {
        Optional<ReplicaLog> before = uncut.getOrDefault(partition.name(), partition).replica(replica.broker()).log();
        return before.map(log -> log.records().minus(replica.log().orElseThrow().records())).orElse(Offsets.NONE);
    }

    boolean isStarted(int node) {
        return started.contains(node) && !blocked.contains(node);
    }

    boolean isBlocked(int node) {
        return blocked.contains(node);
    }

    /** The batch that a quorum with one of the repaired controllers has. Their logs end in the highest epoch. */
    RepairBatch batch() {
        return released().map(installed::get).findFirst().orElse(RepairBatch.NONE);
    }

    private Stream<Integer> released() {
        return installed.keySet().stream().filter(id -> !blocked.contains(id));
    }

    boolean isOvertaken(int node) {
        return overtaken.contains(node);
    }

    /** Whether the controllers can come to disagree: on what the batch is, or because a majority can go on without it. */
    boolean canSplit() {
        List<Integer> unrepaired = cluster.voters().stream().filter(id -> !blocked.contains(id) && !installed.containsKey(id))
            .toList();
        if (released().findAny().isEmpty()) {
            return false;
        }
        RepairBatch batch = batch();
        return installed.values().stream().anyMatch(other -> other != batch && !other.equals(batch))
            || cluster.isMajority(unrepaired);
    }

    boolean hasQuorum(IntPredicate runs) {
        return cluster.isMajority(cluster.voters().stream().filter(runs::test).toList());
    }

    SortedSet<Integer> leaders(Partition partition, RepairBatch batch, IntPredicate runs) {
        return forecast.leaders(batch.applyTo(partition), runs);
    }

    /**
     * What some order of events takes from a partition, and was not saved. A broker that stays down keeps its records for now.
     * They count all the same if a new leader is elected without them, because it can never start again without losing them.
     */
    List<Loss> losses(Partition partition, RepairBatch batch, IntPredicate runs) {
        if (partition.isAgreed()) {
            return List.of();
        }
        List<Loss> losses = new ArrayList<>();
        Offsets safe = saved.getOrDefault(partition.name(), Offsets.NONE);
        for (ClusterAtEnd.Replica replica : partition.replicas()) {
            boolean crashed = cluster.nodes().get(replica.broker()).process().mayHaveCrashed();
            // The only replica of a partition has nothing to be compared with, and nowhere to fetch from.
            if (crashed && replica.log().isEmpty() && partition.replicas().size() > 1 && runs.test(replica.broker())) {
                losses.add(new Loss(Loss.Kind.UNVERIFIED, partition.name(), Leadership.NONE, replica.broker(), "", Offsets.NONE));
            }
        }
        for (int leader : leaders(partition, batch, runs)) {
            boolean isNew = leader != Leadership.NONE && !cluster.isLed(partition);
            for (Loss loss : leader == Leadership.NONE ? Takeover.withoutLeader(partition) : Takeover.cost(partition, leader)) {
                boolean doomed = isNew && loss.kind() != Loss.Kind.GAP;
                Loss rest = loss.kind() == Loss.Kind.GAP ? loss : loss.without(safe);
                if (!rest.isEmpty() && (doomed || runs.test(loss.broker()))) {
                    losses.add(rest);
                }
            }
        }
        return losses;
    }

    /** The same for all partitions. Without a quorum, no broker loads its folders and nobody is elected. */
    List<Loss> losses(IntPredicate runs) {
        RepairBatch batch = batch();
        return !hasQuorum(runs) ? List.of()
            : partitions.values().stream().flatMap(partition -> losses(partition, batch, runs).stream()).toList();
    }
}
