package kraftaudit.replay.plan.crash;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.replay.plan.crash.ClusterAtEnd.MetadataLog;
import kraftaudit.replay.plan.crash.ClusterAtEnd.Node;
import kraftaudit.replay.plan.crash.ClusterAtEnd.Partition;
import kraftaudit.replay.plan.crash.ClusterAtEnd.Replica;
import kraftaudit.replay.plan.crash.Repair.Obstacle;

/**
 * Plans the repair: the controllers are told which replicas are complete, and Kafka's replication fills the others. Whatever
 * the complete replicas lack is saved first.
 */
public final class RepairPlanner {
    private static final IntPredicate ALL = any -> true;

    private final ClusterAtEnd cluster;
    private final Set<Integer> held;
    private final Progress progress;
    private final Stakes stakes;
    private final List<Step> rescues = new ArrayList<>();

    private RepairPlanner(ClusterAtEnd cluster, List<Step> earlier, Set<Integer> held) {
        this.cluster = cluster;
        this.held = held;
        progress = new Progress(cluster);
        earlier.forEach(progress::apply);
        stakes = Stakes.of(cluster, earlier);
    }

    /**
     * @param earlier what the rest of the plan does to the folders
     * @param held    the nodes that the plan does not start
     */
    public static Repair plan(ClusterAtEnd cluster, List<Step> earlier, Set<Integer> held) {
        return new RepairPlanner(cluster, earlier, held).plan();
    }

    /** Whether no log shows a lost write, and a plain start is safe if in fact none was lost. */
    public static boolean isNeedlessAfterKill(ClusterAtEnd cluster) {
        List<Partition> partitions = new ArrayList<>();
        for (Partition partition : cluster.partitions()) {
            Partition intact = partition;
            for (Replica replica : partition.examined()) {
                ReplicaLog log = replica.log().orElseThrow();
                if (!log.looksWhole()) {
                    return false;
                }
                intact = intact.with(replica.broker(), log, true);
            }
            partitions.add(intact);
        }
        return plan(new ClusterAtEnd(cluster.nodes(), cluster.voters(), partitions, List.of(), Set.of()), List.of(), Set.of())
                .equals(Repair.NONE);
    }

    /** @param faulty voters whose metadata logs cannot be used, besides those that the cluster knows to be unfit */
    public static Repair withoutMajority(ClusterAtEnd cluster, List<Integer> faulty) {
        Stream<Integer> unfit = cluster.voters().stream()
            .filter(id -> cluster.nodes().get(id).metadataLog() == MetadataLog.UNFIT);
        return Repair.of(new Repair.Hold(Obstacle.NO_MAJORITY, Stream.concat(faulty.stream(), unfit).toList(), cluster.down()));
    }

    /** For a plan that starts nothing: saves what the nodes that are down would discard under the leaders that Kafka elects. */
    public static Repair onlySaving(ClusterAtEnd cluster, List<Step> earlier) {
        Repair repair = new RepairPlanner(cluster, earlier, Set.of()).rescue(RepairBatch.NONE, List.of());
        return Repair.saving(repair.saves().stream().filter(save -> cluster.down().contains(save.node())).toList());
    }

    private Repair plan() {
        List<Integer> withLaterEpochs = progress.partitions().stream().flatMap(this::withLaterEpoch).toList();
        // While the quorum runs, the copy of a broker can simply be newer than that of the metadata.
        boolean wentBack = !withLaterEpochs.isEmpty() && !cluster.isMajority(cluster.running());
        // A controller that was not copied may have the earlier repair. Only a later one, or a running quorum, settles that.
        boolean halfRepaired = !cluster.withTraces().isEmpty() && !cluster.isMajority(cluster.running());
        List<String> stuck = progress.partitions().stream().filter(partition -> partition.leadership().isStuck())
            .map(Partition::name).toList();
        List<Integer> unseenOfStuck = stuck.stream().flatMap(name -> progress.partition(name).replicas().stream())
            .filter(replica -> replica.log().isEmpty()).map(Replica::broker).toList();
        List<String> badElections = Stream.concat(stakes.avoidable().stream(),
            stakes.unavoidable().stream().filter(this::cutsPossibleLeader)).map(Loss::partition).toList();
        boolean unsettled = cluster.isUnsettled() || wentBack || halfRepaired || !stuck.isEmpty();
        if (stakes.isEmpty() && !unsettled && cluster.withTraces().isEmpty()) {
            return Repair.NONE;
        } else if (!stakes.unknown().isEmpty() || !unseenOfStuck.isEmpty()) {
            Stream<Integer> unseen = stakes.unknown().stream().map(Loss::broker);
            return hold(Obstacle.LOGS_UNKNOWN, Stream.concat(unseen, unseenOfStuck.stream()));
        } else if (badElections.isEmpty() && !unsettled) {
            return rescue(RepairBatch.NONE, List.of());
        }
        List<Integer> waiting = cluster.nodes().values().stream().filter(node -> node.process() == ClusterAtEnd.Process.WAITING)
            .map(Node::id).toList();
        if (!waiting.isEmpty()) {
            return hold(Obstacle.NODES_WAIT, waiting.stream());
        }
        List<Node> voters = cluster.voters().stream().map(cluster.nodes()::get).toList();
        List<Integer> controllers = voters.stream().filter(RepairPlanner::canGetBatch).map(Node::id).toList();
        if (voters.isEmpty() || !cluster.isMajority(controllers)) {
            List<Integer> running = voters.stream().filter(node -> node.isRunning() && node.metadataLog() != MetadataLog.UNFIT)
                .map(Node::id).toList();
            boolean stoppingHelps = !running.isEmpty()
                && cluster.isMajority(Stream.concat(controllers.stream(), running.stream()).toList());
            return stoppingHelps ? hold(Obstacle.CONTROLLERS_RUN, voters.stream().filter(Node::isRunning).map(Node::id))
                : hold(Obstacle.NO_MAJORITY, voters.stream().filter(node -> node.metadataLog() == MetadataLog.UNFIT)
                    .map(Node::id));
        }
        List<Integer> ahead = Stream.concat(withLog(MetadataLog.AHEAD).map(Node::id), withLaterEpochs.stream()).toList();
        if (!ahead.isEmpty()) {
            return hold(Obstacle.METADATA_BEHIND, ahead.stream());
        }
        List<String> electing = Stream.of(badElections.stream(), stuck.stream(),
            progress.partitions().stream().filter(this::waitsInVain).map(Partition::name)).flatMap(names -> names).distinct()
            .toList();
        return rescue(batch(electing.stream().map(progress::partition).toList()), controllers);
    }

    /** A replica that we cut must not lead before it has caught up. */
    private boolean cutsPossibleLeader(Loss loss) {
        return loss.kind() == Loss.Kind.GAP
            && progress.leaders(progress.partition(loss.partition()), RepairBatch.NONE, ALL).contains(loss.broker());
    }

    private void add(Step rescue) {
        rescues.add(rescue);
        progress.apply(rescue);
    }

    private Stream<Node> withLog(MetadataLog log) {
        return cluster.nodes().values().stream().filter(node -> node.metadataLog() == log);
    }

    private static boolean canGetBatch(Node voter) {
        return switch (voter.metadataLog()) {
            case SOUND, LACKS_DECISIONS, OLDER -> !voter.isRunning();
            case REPLACED -> true;
            case UNFIT, AHEAD -> false;
        };
    }

    /** While the quorum works, brokers that have nothing at stake may start. Otherwise the controllers are needed as they are. */
    private Repair hold(Obstacle obstacle, Stream<Integer> about) {
        Set<Integer> involved = Stream.of(stakes.avoidable(), stakes.unavoidable(), stakes.unknown()).flatMap(List::stream)
            .flatMap(loss -> progress.partition(loss.partition()).leadership().replicas().stream()).collect(Collectors.toSet());
        involved.addAll(cluster.withTraces());
        boolean quorumGoesOn = obstacle != Obstacle.CONTROLLERS_RUN && cluster.isMajority(cluster.running());
        return Repair.of(new Repair.Hold(obstacle, about.toList(),
            cluster.down().stream().filter(id -> !quorumGoesOn || involved.contains(id)).toList()));
    }

    /** A follower whose last batch has a later epoch than its leader never comes back into sync. */
    private Stream<Integer> withLaterEpoch(Partition partition) {
        return partition.replicas().stream()
            .filter(replica -> replica.log().filter(log -> log.lastEpoch() > partition.leaderEpoch()).isPresent())
            .map(Replica::broker);
    }

    private RepairBatch batch(List<Partition> electing) {
        SortedMap<String, RepairBatch.Election> elections = new TreeMap<>();
        SortedSet<String> topics = new TreeSet<>();
        for (Partition partition : electing) {
            elections.put(partition.name(), new RepairBatch.Election(newIsr(partition), true));
            topics.add(partition.topic());
        }
        return new RepairBatch(elections, topics);
    }

    /**
     * With ELR, a fenced broker may only be in the ISR alone. Otherwise Kafka 4.0 and 4.1.0 can empty the ISR while the partition
     * has no leader, note nobody as its last leader, and never elect one again.
     */
    private List<Integer> newIsr(Partition partition) {
        List<Integer> complete = complete(partition);
        List<Integer> returning = complete.stream().filter(this::returns).toList();
        List<Integer> isr = returning.isEmpty() ? complete : returning;
        if (!partition.leadership().rules().elr()) {
            return isr;
        }
        boolean leaderIsFenced = !cluster.nodes().get(isr.get(0)).unfenced();
        return leaderIsFenced ? isr.subList(0, 1) : isr.stream().filter(id -> cluster.nodes().get(id).unfenced()).toList();
    }

    /** Whether a partition can stay offline for a broker that does not return, although a complete replica does. */
    private boolean waitsInVain(Partition partition) {
        return !held.isEmpty() && !cluster.isLed(partition)
            && partition.replicas().stream().allMatch(replica -> replica.log().isPresent())
            && progress.leaders(partition, RepairBatch.NONE, this::returns).contains(Leadership.NONE)
            && complete(partition).stream().anyMatch(this::returns);
    }

    /**
     * The first one becomes the leader. Nothing replaces a leader that is already fenced, so one that the controller takes for
     * running comes first. A broker without a folder comes last, because it cannot lead until it has reported its new directory.
     */
    private List<Integer> complete(Partition partition) {
        return progress.candidates(partition.name()).complete().stream()
            .sorted(Comparator.comparing((Integer id) -> partition.replica(id).log().orElseThrow().folder().isEmpty())
                .thenComparing(id -> !cluster.nodes().get(id).unfenced())).toList();
    }

    private boolean returns(int node) {
        return !held.contains(node) || cluster.nodes().get(node).isRunning();
    }

    /** Saves what is lost even with the batch. Where several replicas hold the same records, one of them is enough. */
    private Repair rescue(RepairBatch batch, List<Integer> controllers) {
        List<String> waiting = new ArrayList<>();
        List<Choice> choices = new ArrayList<>();
        for (String name : progress.partitions().stream().map(Partition::name).toList()) {
            List<Loss> losses = progress.losses(progress.partition(name), batch, ALL);
            if (!losses.isEmpty() || batch.elections().containsKey(name)) {
                choice(progress.partition(name)).ifPresent(choices::add);
            }
            for (Optional<Step> next = next(losses); next.isPresent(); next = next(losses)) {
                add(next.get());
                losses = progress.losses(progress.partition(name), batch, ALL);
            }
            // A replica that was cut no longer vouches for the committed records, so a cut can add doubts.
            List<Integer> unknown = losses.stream().filter(Loss::isDoubt).map(Loss::broker).toList();
            if (!unknown.isEmpty()) {
                return hold(Obstacle.LOGS_UNKNOWN, unknown.stream());
            }
            if (batch.elections().containsKey(name) && !returns(batch.elections().get(name).leader())) {
                waiting.add(name);
            }
        }
        List<Integer> cleared = cluster.withTraces().stream().filter(id -> !controllers.contains(id)).toList();
        return new Repair(batch, controllers, cleared, rescues, waiting, choices, Optional.empty());
    }

    /** A leader that runs is never replaced. */
    private Optional<Choice> choice(Partition partition) {
        if (cluster.isLed(partition) || partition.examined().isEmpty()) {
            return Optional.empty();
        }
        return progress.candidates(partition.name()).choice();
    }

    /** A gap comes first, because cutting the log there also saves its end. Then comes the largest loss. */
    private Optional<Step> next(List<Loss> losses) {
        Optional<Step> cut = losses.stream().filter(loss -> loss.kind() == Loss.Kind.GAP).findFirst().map(gap -> {
            ReplicaLog log = progress.partition(gap.partition()).replica(gap.broker()).log().orElseThrow();
            long from = log.gaps().stretches().stream().mapToLong(Offsets.Stretch::from)
                .filter(offset -> offset <= gap.records().first()).max().orElseThrow();
            return new Step.Cut(gap.broker(), gap.partition(), gap.folder(), from);
        });
        return cut.or(() -> losses.stream().filter(loss -> !loss.isDoubt())
            .max(Comparator.comparingLong(loss -> loss.records().count()))
            .map(loss -> new Step.Save(loss.broker(), loss.partition(), loss.folder(), loss.records().first())));
    }
}
