package kraftaudit.audit.facts.replicas;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import kraftaudit.reader.identity.LeaderEpochs;
import kraftaudit.replay.plan.crash.ClusterAtEnd;
import kraftaudit.replay.plan.crash.ClusterAtEnd.Leftover;
import kraftaudit.replay.plan.crash.ClusterAtEnd.Node;
import kraftaudit.replay.plan.crash.ClusterAtEnd.Partition;
import kraftaudit.replay.plan.crash.Leadership;
import kraftaudit.replay.plan.crash.Offsets;
import kraftaudit.replay.plan.crash.ReplicaLog;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Partitions;

/** Turns the folders of one partition into the values of the model. */
final class PartitionModel {
    private static final Set<Why> SET_ASIDE = Set.of(Why.ALREADY_STRAY, Why.NOT_ASSIGNED, Why.MARKED_DELETED);

    private final Replicas replicas;
    private final Outlook outlook;
    private final Entity partition;
    private final Leadership leadership;
    private final IntFunction<Node> nodes;
    private final Predicate<Replica> missedCrashedLeader;
    private final FolderLogs logs;
    private final List<Leftover> leftovers = new ArrayList<>();

    /** @param missedCrashedLeader whether a broker that came back from a crash has led since a folder was last written */
    PartitionModel(Replicas replicas, Outlook outlook, IntFunction<Node> nodes, Predicate<Replica> missedCrashedLeader) {
        this.replicas = replicas;
        this.outlook = outlook;
        this.nodes = nodes;
        this.missedCrashedLeader = missedCrashedLeader;
        partition = outlook.partition().orElseThrow();
        leadership = replicas.leadership(partition).orElseThrow();
        logs = new FolderLogs(replicas, outlook);
    }

    Partition partition() {
        List<ClusterAtEnd.Replica> assigned = leadership.replicas().stream().map(this::replica).toList();
        for (Replica aside : outlook.replicas()) {
            if (SET_ASIDE.contains(aside.why()) && !isRunning(aside.broker()) && aside.log().hasRecords()) {
                Offsets records = logs.noted(aside, aside.log().end());
                Offsets committed = missedUncleanLeader(aside) ? records : Offsets.NONE;
                leftovers.add(new Leftover(aside.broker(), aside.place(), records, committed));
            }
        }
        int leaderEpoch = partition.partitionState().leaderEpoch() < 0 ? Integer.MAX_VALUE
            : partition.partitionState().leaderEpoch();
        return new Partition(outlook.name(), partition.topic().name(), leadership, leaderEpoch, assigned, leftovers);
    }

    private boolean isRunning(int broker) {
        return nodes.apply(broker).isRunning();
    }

    private boolean isLed() {
        return leadership.leader() != Leadership.NONE && isRunning(leadership.leader())
            && nodes.apply(leadership.leader()).unfenced();
    }

    /** Of two folders, the plan keeps the better one. Kafka prefers a *-future folder that the metadata already names. */
    private Optional<Replica> loaded(int broker) {
        boolean promotes = outlook.has(broker, Why.REPLACED_BY_FUTURE);
        if (isRunning(broker) && outlook.has(broker, Why.TWICE)) {
            return outlook.served(broker);
        }
        return outlook.best(one -> one.broker() == broker && (promotes ? one.why() == Why.MOVING : one.isServed()));
    }

    private ClusterAtEnd.Replica replica(int broker) {
        Optional<Replica> folder = loaded(broker);
        if (isRunning(broker)) {
            return running(broker, folder);
        }
        boolean stoppedCleanly = !replicas.mayBeBehind(broker) && !nodes.apply(broker).process().mayHaveCrashed();
        boolean missed = folder.filter(this::missedUncleanLeader).isPresent();
        Optional<ReplicaLog> log = folder.isPresent() ? logs.of(folder.get(), !stoppedCleanly) : withoutFolder(broker);
        folder.ifPresent(found -> discardedAtStart(found, log, missed).ifPresent(leftovers::add));
        // A broker whose folder nobody has seen may have lost it since it stopped.
        boolean whole = folder.isPresent() && log.filter(known -> known.end() < known.highWatermark()).isEmpty();
        return new ClusterAtEnd.Replica(broker, log, (stoppedCleanly || replicas.wasOnlyKilled(broker)) && whole, missed);
    }

    /** Empty unless it is certain that the broker has no folder. */
    private Optional<ReplicaLog> withoutFolder(int broker) {
        boolean emptyDisks = replicas.node(broker).filter(node -> node.blank() || node.isUnformatted() && node.whole())
            .isPresent();
        boolean unseen = outlook.has(broker, Why.NOT_COPIED) || outlook.has(broker, Why.UNREAD);
        return emptyDisks || !unseen ? Optional.of(ReplicaLog.EMPTY) : Optional.empty();
    }

    /** The batches behind a hole. A listing does not show where a log ends, so all of it counts after an unclean election. */
    private Optional<Leftover> discardedAtStart(Replica folder, Optional<ReplicaLog> log, boolean missed) {
        Offsets records = log.isEmpty() && missed ? logs.noted(folder, Long.MAX_VALUE) : logs.behindHole(folder);
        Offsets committed = missed ? records : records.below(logs.highWatermark(folder));
        return records.isEmpty() ? Optional.empty() : Optional.of(new Leftover(folder.broker(), folder.place(), records,
            committed));
    }

    /** The copy of a running broker shows its log only while nobody leads, and otherwise only the epochs of the leader. */
    private ClusterAtEnd.Replica running(int broker, Optional<Replica> folder) {
        boolean serving = nodes.apply(broker).unfenced();
        Optional<ReplicaLog> log = Optional.empty();
        if (isLed() && broker == leadership.leader()) {
            log = folder.filter(this::knowsItsTerm).map(logs::growing);
        } else if (!isLed() && !(serving && leadership.isr().contains(broker))) {
            log = folder.isPresent() ? logs.of(folder.get(), true) : withoutFolder(broker);
        }
        return new ClusterAtEnd.Replica(broker, log, serving && !replicas.mayBeBehind(broker), false);
    }

    /** A copy from before its broker was elected may have been truncated itself since. */
    private boolean knowsItsTerm(Replica leader) {
        List<LeaderEpochs.Start> epochs = leader.folder().orElseThrow().epochs();
        int latest = epochs.isEmpty() ? -1 : epochs.getLast().epoch();
        long metadataEnd = replicas.node(leader.broker()).orElseThrow().metadataEnd();
        boolean elected = latest == partition.partitionState().leaderEpoch()
            || partition.origin(Partitions.LEADER).filter(at -> at.offset() < metadataEnd).isPresent();
        return elected && latest >= 0 && outlook.replicas().stream()
            .noneMatch(other -> other.isServed() && !isRunning(other.broker()) && other.log().lastEpoch() > latest);
    }

    private boolean missedUncleanLeader(Replica replica) {
        return replicas.elections().after(partition, replica).isPresent()
            || mayHaveOtherBranch(replica) && missedCrashedLeader.test(replica) || wasLeftBehind(replica);
    }

    /** Its broker may have run on without this folder, so the end of its metadata log does not show which leaders it missed. */
    private boolean wasLeftBehind(Replica replica) {
        boolean mayHaveDiverged = replica.discard().isPresent() || replica.why() == Why.MALFORMED_FILE && replica.log().exact();
        return isLed() && mayHaveDiverged && (replica.why() == Why.TWICE || replicas.isInOfflineDirectory(replica));
    }

    /** What lies behind a hole is not part of the log that was compared with the leader's. */
    private static boolean mayHaveOtherBranch(Replica replica) {
        return replica.why() == Why.DIVERGED || replica.why() == Why.NOT_COMPARED || SET_ASIDE.contains(replica.why())
            || replica.hasHole();
    }
}
