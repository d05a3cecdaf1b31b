package kraftaudit.audit.facts.replicas;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.VersionRange;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.node.Disk;
import kraftaudit.reader.node.FolderName;
import kraftaudit.reader.node.NodeCopy;
import kraftaudit.reader.node.PartitionFolder;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.account.nodes.Absences;
import kraftaudit.replay.account.nodes.NodeSigns;
import kraftaudit.replay.account.nodes.NodeStates;
import kraftaudit.replay.branch.ReplayOptions;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.plan.crash.ClusterAtEnd;
import kraftaudit.replay.plan.crash.Leadership;
import kraftaudit.replay.plan.crash.Liveness;
import kraftaudit.replay.plan.crash.ReplicaLog;
import kraftaudit.replay.state.Action;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.Origin;
import kraftaudit.replay.state.PartitionState;
import kraftaudit.replay.state.Value;
import kraftaudit.replay.textlog.Field;
import kraftaudit.replay.textlog.LogEvent;
import kraftaudit.replay.textlog.NodeLog;

/** The partition folders of one cluster, held against its metadata. They are read at the first question. Thread-safe. */
public final class Replicas {
    /** Kafka writes the high watermarks every five seconds. */
    private static final long CHECKPOINT_LAG_MS = 30_000;

    private final CaptureHistory cluster;
    private final List<BrokerCopy> nodes;
    private final List<NodeCopy> older;
    private final Optional<ClusterState> state;
    private final List<Change> changes;
    private final Elections elections;
    private final TextLogs textLogs;
    private final Supplier<Map<Integer, ServerSettings>> settings;
    private final boolean outdated;
    private final Map<Integer, Boolean> onlyKilled = new ConcurrentHashMap<>();
    private final Map<Integer, FolderSorting> brokers = new HashMap<>();
    /** By the partition, or by name and topic id if the metadata has none. */
    private Map<Object, Outlook> outlooks;
    private Map<Object, List<Replica>> loaded;
    private final Map<Object, List<Replica>> earlier = new HashMap<>();
    /** By the name of the topic. */
    private final Map<String, Boolean> compacted = new HashMap<>();
    private Metadata metadata;
    private NodeStates states;
    private ElectionForecast forecast;

    /** @param outdated whether a recovery goes back to this state. It restarts the brokers, and any replica can be behind */
    public Replicas(CaptureHistory history, CapturedNodes captured, Optional<ClusterState> state, List<Change> changes,
        Elections elections, boolean outdated) {
        List<NodeCopy> newest = outdated ? captured.withOtherHistories(history) : captured.newest(history);
        this.outdated = outdated;
        textLogs = captured.textLogs(history);
        settings = () -> captured.settings(history);
        cluster = outdated ? allStopped(history) : history;
        nodes = newest.stream().map(node -> BrokerCopy.of(node, cluster, state)).toList();
        older = captured.all(history).stream().filter(node -> newest.stream().noneMatch(one -> one == node)).toList();
        this.state = state;
        this.changes = changes;
        this.elections = elections;
    }

    private static CaptureHistory allStopped(CaptureHistory cluster) {
        ReplayOptions options = cluster.options();
        return new CaptureHistory(cluster.clusterIds(), cluster.copies(), cluster.branches(), cluster.others(),
            cluster.conflict(), cluster.tiedByIdOnly(), new ReplayOptions(true, options.highWatermark(), options.staticVoters()));
    }

    /** Whether a broker can lack acknowledged messages of partitions in which the metadata has it in sync. */
    public boolean mayBeBehind(int broker) {
        return outdated || liveness(broker).mayHaveLostWrites();
    }

    /** Whether a broker's process died on a machine that stayed up, and none of its logs says otherwise. */
    boolean wasOnlyKilled(int broker) {
        return onlyKilled.computeIfAbsent(broker, id -> !outdated && liveness(id) == Liveness.STOPPED
            && states().signs(id).filter(NodeSigns::keptItsWrites).isPresent());
    }

    /** The newest copy of each node. */
    public List<BrokerCopy> nodes() {
        return nodes;
    }

    public Optional<BrokerCopy> node(int id) {
        return nodes.stream().filter(node -> node.id() == id).findFirst();
    }

    /** What the files show about the process of a node. */
    public Liveness liveness(int node) {
        return states().liveness(node);
    }

    /** The states of all nodes at the end. */
    public synchronized NodeStates states() {
        if (states == null) {
            states = CopySigns.states(cluster, state, nodes, textLogs, this::showsLostWrites, outdated);
        }
        return states;
    }

    /** Only a crash leaves sound batches behind a hole, or a gap among the segments that were not synced. */
    private boolean showsLostWrites(BrokerCopy node) {
        for (Disk disk : node.node().disks()) {
            for (PartitionFolder folder : disk.folders(true)) {
                boolean broken = folder.has(PartitionFolder.Flaw.Type.HOLE)
                    || !disk.isClosed() && disk.lostBetweenSegments(folder) > 0;
                if (showsLostTail(node, folder) || broken && folder.name().mark() == FolderName.Mark.NONE) {
                    return true;
                }
            }
        }
        return false;
    }

    /**
     * Whether a folder ends below its own high watermark for no harmless reason. For some seconds, the checkpoint file still has
     * the value from before an unclean election, or that of an earlier topic of the same name.
     */
    private boolean showsLostTail(BrokerCopy node, PartitionFolder folder) {
        return folder.log().exact() && folder.log().end() < folder.highWatermark().orElse(0)
            && !elections.wasUncleanAfter(folder) && hasOwnHighWatermark(node.node(), folder);
    }

    /** Whether the line of the checkpoint file is that of this folder, and not of a topic that was deleted just before. */
    public boolean hasOwnHighWatermark(NodeCopy node, PartitionFolder folder) {
        return changes.stream().noneMatch(change -> change.entity().kind() == Kind.TOPIC && change.action() != Action.CREATED
            && change.entity().name().equals(folder.name().topic())
            && Math.abs(node.lastTime() - change.at().timestamp()) < CHECKPOINT_LAG_MS);
    }

    /** Whether a broker's checkpoints can know a partition. If its topic is newer, their line is that of an earlier one. */
    public boolean mayHaveNoted(BrokerCopy node, Entity partition) {
        return node.metadataEnd() == 0 || changes.stream().noneMatch(change -> change.entity().kind() == Kind.TOPIC
            && change.action() == Action.CREATED && change.entity().id().equals(partition.id())
            && change.at().timestamp() > node.node().lastTime() - CHECKPOINT_LAG_MS && wasDeleted(change.entity().name()));
    }

    private boolean wasDeleted(String topic) {
        return changes.stream().anyMatch(change -> change.entity().kind() == Kind.TOPIC && change.action() == Action.DELETED
            && change.entity().name().equals(topic));
    }

    /**
     * The brokers that can become the first leader of a partition once those that are down start; -1 stands for none.
     *
     * @param absent the brokers that are not started
     */
    public SortedSet<Integer> possibleLeaders(Entity partition, Set<Integer> absent) {
        return forecast().leaders(partition, absent);
    }

    /** Whether unclean election counts as on for a topic only because the files do not show that it is off. */
    public boolean isUncleanAssumed(String topic) {
        return forecast().isUncleanAssumed(topic);
    }

    /** Whether unclean election may be on for a topic that has no setting of its own. */
    public boolean mayElectUncleanlyByDefault() {
        return forecast().mayBeUnclean(List.of());
    }

    /** Who leads a partition and who may; empty if the records that would tell are missing. */
    public Optional<Leadership> leadership(Entity partition) {
        PartitionState known = state.orElseThrow().certain(partition);
        return known.leader() == PartitionState.NOT_KNOWN || known.isrCount() < 0 || known.replicaCount() <= 0 ? Optional.empty()
            : Optional.of(forecast().leadership(partition));
    }

    /**
     * A partition with a known leadership, as the model of a restart sees it.
     *
     * @param missedCrashedLeader whether a broker that came back from a crash has led since a folder was last written
     */
    public ClusterAtEnd.Partition model(Outlook outlook, IntFunction<ClusterAtEnd.Node> processes,
        Predicate<Replica> missedCrashedLeader) {
        return new PartitionModel(this, outlook, processes, missedCrashedLeader).partition();
    }

    ClusterAtEnd.Partition model(Outlook outlook) {
        return model(outlook, forecast()::node, any -> false);
    }

    /** The log that a folder has once its broker has loaded it; empty if its end is not known. */
    public Optional<ReplicaLog> log(Outlook outlook, Replica folder) {
        return new FolderLogs(this, outlook).of(folder, mayBeBehind(folder.broker()));
    }

    /** Whether the segments of a folder are gone from the node, and not only left out of the copy. */
    public boolean isEmptied(Replica replica) {
        loadFolders();
        return brokers.containsKey(replica.broker()) && brokers.get(replica.broker()).isEmptied(replica.folder().orElseThrow());
    }

    boolean isInOfflineDirectory(Replica replica) {
        return brokers.containsKey(replica.broker()) && brokers.get(replica.broker()).isOffline(replica.disk().orElseThrow());
    }

    /** Whether some broker is known to compact a partition. */
    public synchronized boolean mayBeCompacted(Entity partition) {
        loadFolders();
        return compacted.computeIfAbsent(partition.topic().name(),
            topic -> nodes.stream().anyMatch(node -> metadata.isCompacted(partition, node.node())));
    }

    boolean isTiered(Entity partition) {
        return metadata.isTiered(partition);
    }

    boolean isOnlyCompacted(Entity partition) {
        return nodes.stream().allMatch(node -> metadata.isOnlyCompacted(partition, node.node()));
    }

    private synchronized ElectionForecast forecast() {
        if (forecast == null) {
            OptionalInt newestLevel = cluster.events(Event.RegisterBroker.class)
                .map(registered -> registered.features().get(LogState.METADATA_VERSION)).filter(Objects::nonNull)
                .mapToInt(VersionRange::max).max();
            forecast = new ElectionForecast(state.orElseThrow(), settings.get(), states(), newestLevel);
        }
        return forecast;
    }

    /** Whether any partition folder is in the capture. */
    public boolean areExamined() {
        return nodes.stream().anyMatch(node -> node.node().hasFolders());
    }

    public Elections elections() {
        return elections;
    }

    /** Every partition of the metadata by name, then the folders that belong to none. */
    public Collection<Outlook> outlooks() {
        return read().values();
    }

    /** The folders of a partition in the older copies of the nodes. */
    public List<Replica> earlier(Entity partition) {
        read();
        return Collections.unmodifiableList(earlier.getOrDefault(partition, List.of()));
    }

    /** Whether the log or the state has ever had a topic. */
    public boolean hasHeardOf(DirectoryId topic) {
        read();
        return metadata.hasHeardOf(topic);
    }

    /** Whether most folders of a broker's log directory seem to have been left out of its copy. */
    public boolean isExcerpt(int broker) {
        read();
        return brokers.containsKey(broker) && brokers.get(broker).isExcerpt();
    }

    /** What an unclean election cost. */
    public MessageLoss loss(Episode election) {
        Entity partition = election.partition().orElseThrow();
        return elections.of(partition).stream().filter(one -> one.at().offset() >= election.from().offset()).findFirst()
            .filter(one -> read().containsKey(partition))
            .map(one -> MessageLoss.of(read().get(partition), elections, one, node(one.former()))).orElse(MessageLoss.NOT_COPIED);
    }

    /** What the text logs say that replicas dropped between an unclean election and the next one of its partition. */
    public List<NodeLog.Truncation> dropped(Episode election) {
        Entity partition = election.partition().orElseThrow();
        long from = election.from().timestamp() - Absences.SLACK_MS;
        long until = elections.of(partition).stream().map(Elections.Election::at)
            .filter(next -> next.offset() > election.from().offset() + election.state().replicaCount())
            .mapToLong(Origin::timestamp).findFirst().orElse(Long.MAX_VALUE);
        return textLogs.nodes().stream().flatMap(log -> log.truncations().stream())
            .filter(cut -> cut.partition().equals(partition.name()) && cut.time().utc().isPresent())
            .filter(cut -> cut.time().millis() >= from && cut.time().millis() < until).toList();
    }

    /** The lines in which replicas cut off what the winner of an unclean election lacked, above their own high watermarks. */
    public List<LogEvent> tailsCut(Episode election) {
        Optional<String> partition = election.partition().map(Entity::name);
        return textLogs.nodes().stream().flatMap(log -> log.events().stream())
            .filter(event -> event.is("TAIL_CUT") && event.field(Field.PARTITION).equals(partition))
            .filter(event -> event.first().utc().orElse(-1) >= election.from().timestamp())
            .filter(event -> Long.parseLong(event.fields().get(Field.OFFSET)) <= loss(election).epochStart().orElse(-1)).toList();
    }

    /** Every folder, as its own broker loads it. */
    private synchronized Map<Object, List<Replica>> loadFolders() {
        if (loaded == null) {
            metadata = new Metadata(state, changes);
            Map<Object, List<Replica>> found = new LinkedHashMap<>();
            state.ifPresent(end -> end.entities(Kind.PARTITION).forEach(partition -> found.put(partition, new ArrayList<>())));
            nodes.stream().filter(node -> node.node().hasFolders() || node.blank() && areExamined())
                .forEach(node -> load(node, found));
            older.forEach(node -> node.disks().forEach(disk -> disk.folders(true)
                .forEach(folder -> add(earlier, node.id(), disk, folder, Why.CHANGING))));
            loaded = found;
        }
        return loaded;
    }

    private synchronized Map<Object, Outlook> read() {
        if (outlooks == null) {
            Map<Object, Outlook> all = new LinkedHashMap<>();
            loadFolders().forEach((key, replicas) -> all.put(key, key instanceof Entity partition
                ? meet(partition, replicas, earlier.getOrDefault(key, List.of()))
                : new Outlook(replicas.get(0).partition(), Optional.empty(), replicas, List.of())));
            outlooks = Collections.unmodifiableMap(all);
        }
        return outlooks;
    }

    private void load(BrokerCopy node, Map<Object, List<Replica>> found) {
        // What is said about a node that shows signs of a crash holds if it is down.
        boolean standsStill = liveness(node.id()).mayBeDown() && liveness(node.id()) != Liveness.OLDER_DISK;
        FolderSorting sorting = new FolderSorting(standsStill ? node.standingStill() : node, metadata);
        brokers.put(node.id(), sorting);
        for (Disk disk : node.node().disks()) {
            for (PartitionFolder folder : disk.folders(liveness(node.id()).mayHaveLostWrites())) {
                add(found, node.id(), disk, folder, node.id() < 0 ? Why.NO_METADATA : sorting.of(disk, folder));
            }
            List<String> misnamed = node.node().isOutsideLogDirs(disk) ? List.of() : disk.contents().misnamed();
            misnamed.forEach(name -> found.computeIfAbsent(name, key -> new ArrayList<>())
                .add(new Replica(name, node.id(), Optional.of(disk), Optional.empty(), Why.BAD_NAME, Optional.empty())));
        }
    }

    private void add(Map<Object, List<Replica>> found, int broker, Disk disk, PartitionFolder folder, Why why) {
        Optional<Entity> partition = metadata.meant(folder);
        String name = partition.filter(Entity::isNamed).map(Entity::name).orElseGet(folder.name()::partition);
        found.computeIfAbsent(partition.isPresent() ? partition.get() : List.of(name, folder.topicId()), key -> new ArrayList<>())
            .add(new Replica(name, broker, Optional.of(disk), Optional.of(folder), why, Optional.empty()));
    }

    /** A disk from an older snapshot lacks the topics that were created since, and its broker can lead them all the same. */
    private Why withoutFolder(int broker, Entity partition, boolean setAside) {
        if (!brokers.containsKey(broker)) {
            return Why.NOT_COPIED;
        }
        Why why = brokers.get(broker).withoutFolder(partition, setAside);
        return why == Why.CHANGING && liveness(broker) == Liveness.OLDER_DISK ? Why.FOLLOWS_WITHOUT_FOLDER : why;
    }

    private Outlook meet(Entity partition, List<Replica> replicas, List<Replica> before) {
        String name = partition.name();
        Value.Ids assigned = partition.partitionState().replicas();
        for (int i = 0; i < assigned.count(); i++) {
            int broker = assigned.get(i);
            boolean any = false;
            boolean served = false;
            for (Replica replica : replicas) {
                any |= replica.broker() == broker;
                served |= replica.broker() == broker && (replica.isServed() || replica.why() == Why.MOVING);
            }
            if (!served) {
                replicas.add(new Replica(name, broker, Optional.empty(), Optional.empty(), withoutFolder(broker, partition, any),
                    Optional.empty()));
            }
        }
        replicas.sort(Comparator.comparingInt(Replica::broker));
        Outlook alone = new Outlook(name, Optional.of(partition), replicas, List.of());
        return brokers.isEmpty() ? alone : new Replication(alone, brokers, metadata, this).outlook(before);
    }
}
