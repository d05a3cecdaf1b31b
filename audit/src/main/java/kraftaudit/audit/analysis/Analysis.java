package kraftaudit.audit.analysis;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import kraftaudit.audit.replicas.CapturedNodes;
import kraftaudit.audit.replicas.Elections;
import kraftaudit.audit.replicas.Replicas;
import kraftaudit.audit.upgrades.Import;
import kraftaudit.audit.upgrades.Migration;
import kraftaudit.audit.upgrades.Release;
import kraftaudit.reader.batch.Sorted;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.node.NodeCopy;
import kraftaudit.reader.record.Profile;
import kraftaudit.reader.record.Schemas;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.access.AclHistory;
import kraftaudit.replay.cluster.ClusterWalk;
import kraftaudit.replay.cluster.Coverage;
import kraftaudit.replay.cluster.Journal;
import kraftaudit.replay.cluster.Observer;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Health;
import kraftaudit.replay.health.HealthObserver;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.health.Incidents;
import kraftaudit.replay.health.QuorumHealth;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.CheckpointCheck;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.Origin;
import kraftaudit.replay.state.StateFold;
import kraftaudit.replay.state.Unreplayable;

/** The history of one cluster's metadata. The log is walked once, at the first question. Thread-safe. */
public final class Analysis {
    private final CaptureHistory cluster;
    private final Schemas schemas;
    private final Profile profile;
    private final IntConsumer progress;
    private final CapturedNodes nodes;
    private final Optional<Release> upgrade;
    /** Those of all clusters of the capture. */
    private final List<Analysis> all;
    private final Elections elections = new Elections();
    private final Map<Class<?>, Object> derived = new ConcurrentHashMap<>();
    private Walked walked;

    private record Walked(Optional<ClusterState> end, Origin last, Coverage coverage, Health health, Journal journal,
        List<Incident> incidents,
        List<CheckpointCheck.Result> checkpoints, Map<Branch, List<Unreplayable>> unreplayable, Optional<IOException> failure,
        AclHistory acls) {
    }

    private Analysis(CaptureHistory cluster, Schemas schemas, Profile profile, IntConsumer progress, CapturedNodes nodes,
        Optional<Release> upgrade, List<Analysis> all) {
        this.upgrade = upgrade;
        this.all = all;
        this.nodes = nodes;
        this.cluster = cluster;
        this.schemas = schemas;
        this.profile = profile;
        this.progress = progress;
    }

    public Analysis(CaptureHistory cluster, Schemas schemas, Profile profile) {
        this(cluster, schemas, profile, percent -> { }, new CapturedNodes(List.of(cluster), List.of()), Optional.empty(),
            List.of());
    }

    /**
     * One for each cluster of a capture.
     *
     * @param others   the files outside the clusters' directories
     * @param progress gets the percentage of the log that was walked; it may throw to end the work
     */
    public static List<Analysis> of(List<CaptureHistory> clusters, List<CapturedFile> others, Schemas schemas, Profile profile,
        IntConsumer progress) {
        CapturedNodes nodes = new CapturedNodes(clusters, others);
        List<Analysis> all = new ArrayList<>();
        clusters.forEach(cluster -> all.add(new Analysis(cluster, schemas, profile, progress, nodes, Optional.empty(), all)));
        return List.copyOf(all);
    }

    /** A new analysis that also asks what stands in the way of a release. */
    public Analysis upgradingTo(Release release) {
        return new Analysis(cluster, schemas, profile, progress, nodes, Optional.of(release), all);
    }

    /** The release that was asked about. */
    public Optional<Release> upgrade() {
        return upgrade;
    }

    public Profile profile() {
        return profile;
    }

    /** The other clusters of the capture. */
    public List<Analysis> neighbours() {
        return all.stream().filter(other -> other.cluster != cluster).toList();
    }

    /** A conclusion that is drawn once and then kept. */
    public <T> T derived(Class<T> type, Function<Analysis, T> conclusion) {
        // Not computeIfAbsent: one conclusion can ask for another.
        if (!derived.containsKey(type)) {
            derived.putIfAbsent(type, conclusion.apply(this));
        }
        return type.cast(derived.get(type));
    }

    public CaptureHistory cluster() {
        return cluster;
    }

    /** The newest copy of each node, with all its log directories and its settings. */
    public List<NodeCopy> nodes() {
        return nodes.newest(cluster);
    }

    /** The server.properties of the capture that belong to this cluster, by node id, also of nodes without a copy. */
    public SortedMap<Integer, ServerSettings> settings() {
        return nodes.settings(cluster);
    }

    /** Settings that belong to no copy. */
    public List<FileReading<ServerSettings>> looseSettings() {
        return nodes.loose();
    }

    /** Empty if the cluster shows no trace of ZooKeeper. */
    public Optional<Migration> migration() {
        return end().flatMap(end -> Migration.of(end, nodes()));
    }

    /** The partition folders, held against the state at the end. */
    public Replicas replicas() {
        return derived(Replicas.class, self -> new Replicas(cluster, nodes, end().filter(end -> last().offset() >= 0
            && migration().filter(Migration::isBeforeImport).isEmpty()), journal().changes(), elections));
    }

    /** What the other answers cover. */
    public Coverage coverage() {
        return walked().coverage();
    }

    /** Brokers and partitions along the main branch. */
    public Health health() {
        return walked().health();
    }

    /** The incidents, worst first, and then the routine in the order of the log. */
    public List<Incident> incidents() {
        return walked().incidents();
    }

    /** The incidents without the routine. */
    public List<Incident> unplanned() {
        return incidents().subList(0, Sorted.first(incidents().size(), i -> incidents().get(i).planned()));
    }

    /** What people changed on the main branch. */
    public Journal journal() {
        return walked().journal();
    }

    /** Which ACLs existed when on the main branch. */
    public AclHistory acls() {
        return walked().acls();
    }

    /** Every server.properties of this cluster, or only those of the newest copies. */
    public List<ServerSettings> settingsFiles(boolean newest) {
        return Stream.concat(nodes.loose().stream().flatMap(file -> file.value().stream()),
            (newest ? nodes() : nodes.all(cluster)).stream().flatMap(node -> node.settings().stream())).toList();
    }

    /** The same history with only the coverage, the changes and the incidents of a period. */
    public Analysis narrowed(Coverage coverage, Journal journal, List<Incident> incidents) {
        Walked all = walked();
        Analysis part = new Analysis(cluster, schemas, profile, progress, nodes, upgrade, this.all);
        // What the nodes hold now does not depend on the period.
        part.derived.putAll(derived);
        part.derived.put(Replicas.class, replicas());
        part.walked = new Walked(all.end(), all.last(), coverage, all.health(), journal, incidents, all.checkpoints(),
            all.unreplayable(), all.failure(), all.acls());
        return part;
    }

    /** Every checkpoint of every copy that records lead up to, against the state there. Those of one copy are in their order. */
    public List<CheckpointCheck.Result> checkpoints() {
        return walked().checkpoints();
    }

    /** Records of a branch that Kafka cannot replay: the first of the log, and the first after each checkpoint. */
    public List<Unreplayable> unreplayable(Branch branch) {
        return walked().unreplayable().getOrDefault(branch, List.of());
    }

    /** The state at the end of the main branch; empty if there is none, or it could not be read. */
    public Optional<ClusterState> end() {
        return walked().end();
    }

    /**
     * A replay of a branch that the caller moves and closes. It is for answers that stop at a moment, or that list more than fits
     * in memory.
     *
     * @param partitions whether the state has partitions, which take most of the time to read
     */
    public StateFold replay(Branch branch, boolean partitions) {
        return new StateFold(cluster, branch, schemas, profile, partitions);
    }

    /** Moves a {@link #replay} on to a high watermark, and reports the progress of that. */
    public void skip(StateFold replay, long highWatermark) throws IOException {
        progress.accept(0);
        replay.reportTo(progress);
        try {
            replay.advance(highWatermark, Change.Listener.NONE);
        } finally {
            replay.reportTo(percent -> { });
            progress.accept(100);
        }
    }

    /** The last record of the main branch, or the checkpoint that is ahead of it. */
    public Origin last() {
        return walked().last();
    }

    /**
     * For callers that cannot show the {@link #coverage}.
     *
     * @throws IOException if a file could not be read again
     */
    public Analysis orThrow() throws IOException {
        if (walked().failure().isPresent()) {
            throw walked().failure().get();
        }
        return this;
    }

    private synchronized Walked walked() {
        if (walked == null) {
            try {
                walked = cluster.main().isEmpty() ? nothing(Coverage.Reason.NO_LOG, Optional.empty())
                    : walk(cluster.main().get());
            } catch (IOException gone) {
                walked = nothing(Coverage.Reason.UNREADABLE, Optional.of(gone));
            } finally {
                progress.accept(100);
            }
        }
        return walked;
    }

    private static Walked nothing(Coverage.Reason why, Optional<IOException> failure) {
        return new Walked(Optional.empty(), new Origin(-1, -1, -1, false), Coverage.none(why), Health.NONE, new Journal(0),
            List.of(), List.of(), Map.of(), failure, new AclHistory(OptionalLong.empty()));
    }

    private Walked walk(Branch main) throws IOException {
        Map<Integer, ServerSettings> settings = settings();
        HealthObserver observer = new HealthObserver(broker -> settings.containsKey(broker) ? settings.get(broker).minIsr()
            : OptionalInt.empty());
        Journal journal = new Journal(0);
        List<CheckpointCheck.Result> checkpoints = new ArrayList<>();
        AclHistory acls = new AclHistory(main.held().epochAt(0).isEmpty() ? OptionalLong.empty()
            : OptionalLong.of(new LogClock(cluster, main).timeAt(0)));
        ClusterWalk.Result result = walk(main, nodes().stream().anyMatch(NodeCopy::hasFolders)
            ? List.of(observer, journal, acls, elections) : List.of(observer, journal, acls), checkpoints);
        Health health = observer.finish(result.end());
        List<Coverage.Hole> holes = new ArrayList<>(health.holes());
        Migration.of(result.end(), nodes()).filter(Migration::isBeforeImport)
            .ifPresent(migration -> holes.add(new Coverage.Hole(Coverage.Reason.IN_ZOOKEEPER, 0, Long.MAX_VALUE, 0)));
        // Nobody changed what was imported.
        List<Change> made = Import.of(cluster).map(imported -> journal.changes().stream()
            .filter(change -> !imported.has(change.at())).toList()).orElse(journal.changes());
        Map<Branch, List<Unreplayable>> unreplayable = new HashMap<>(Map.of(main, result.unreplayable()));
        Map<Branch, Journal> forks = new LinkedHashMap<>();
        for (Branch other : cluster.branches().subList(1, cluster.branches().size())) {
            long fork = other.forkOffset().orElseThrow();
            Journal own = new Journal(fork);
            unreplayable.put(other, walk(other, List.of(own), checkpoints).unreplayable());
            if (!other.held().isEmpty() && !other.apart()) {
                forks.put(other, own);
            }
            if (other.provenHeldEnd() > fork) {
                holes.add(new Coverage.Hole(Coverage.Reason.OTHER_QUORUM, fork, other.held().endOffset(),
                    other.held().endOffset() - fork));
            }
        }
        List<Episode> quorum = QuorumHealth.of(cluster, health, journal.changes(), forks);
        return new Walked(Optional.of(result.end()), result.last(), result.coverage().with(holes), health, journal,
            Incidents.of(cluster, health, quorum, made, result.last()), List.copyOf(checkpoints), unreplayable,
            Optional.empty(), acls);
    }

    /** @param checkpoints those that were compared on other branches; it gets those of this one */
    private ClusterWalk.Result walk(Branch branch, List<Observer> observers, List<CheckpointCheck.Result> checkpoints)
        throws IOException {
        Set<CheckpointFacts> compared = Collections.newSetFromMap(new IdentityHashMap<>());
        checkpoints.forEach(result -> compared.add(result.withLog().checkpoint()));
        progress.accept(0);
        try (StateFold fold = replay(branch, true)) {
            fold.reportTo(progress);
            ClusterWalk.Result result = ClusterWalk.along(cluster, branch, fold, observers, checkpoint ->
                !compared.contains(checkpoint));
            checkpoints.addAll(result.checkpoints());
            return result;
        }
    }

    /** The same history and profile give the same answers. */
    @Override
    public boolean equals(Object other) {
        return other instanceof Analysis that && cluster.equals(that.cluster) && profile.equals(that.profile)
            && upgrade.equals(that.upgrade);
    }

    @Override
    public int hashCode() {
        return cluster.hashCode();
    }
}
