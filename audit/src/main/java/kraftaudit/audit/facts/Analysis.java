package kraftaudit.audit.facts;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.replicas.CapturedNodes;
import kraftaudit.audit.facts.replicas.Elections;
import kraftaudit.audit.facts.replicas.Migration;
import kraftaudit.audit.facts.replicas.Replicas;
import kraftaudit.reader.batch.Sorted;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.node.NodeCopy;
import kraftaudit.reader.record.Profile;
import kraftaudit.reader.record.Schemas;
import kraftaudit.reader.settings.Release;
import kraftaudit.reader.settings.SettingsUse;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.access.AclHistory;
import kraftaudit.replay.account.nodes.Absences;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.branch.ReplayOptions;
import kraftaudit.replay.cluster.Coverage;
import kraftaudit.replay.cluster.Journal;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.health.Health;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.lineage.Generation;
import kraftaudit.replay.lineage.Lineage;
import kraftaudit.replay.lineage.Standings;
import kraftaudit.replay.plan.crash.AssumedRecovery;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.CheckpointCheck;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.KeyNumbers;
import kraftaudit.replay.state.Kind;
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
    /** The settings that brokers printed into their text logs, by node id. */
    private final Map<Integer, ServerSettings> logged;
    private final TextLogs textLogs;
    private final Company all;
    private final Elections elections = new Elections();
    private final Map<Class<?>, Object> derived = new ConcurrentHashMap<>();
    private Walked walked;
    private Optional<AssumedRecovery> recovery = Optional.empty();
    private Set<String> lossAccepted = Set.of();
    private Scope scope = new Scope(this, Interval.ALWAYS, false);

    /**
     * The analyses of all clusters of the capture, and those of this cluster's generations.
     *
     * @param keptCopy the copy whose side the operator has chosen
     */
    private record Company(List<Analysis> clusters, Optional<Lineage> lineage, List<Analysis> generations, KeyNumbers keys,
        Optional<String> keptCopy) {
        static Company none() {
            return new Company(List.of(), Optional.empty(), List.of(), new KeyNumbers(), Optional.empty());
        }
    }

    /** The part of a history that an analysis reports on. */
    private record Scope(Analysis whole, Interval times, boolean precedesTrouble) {
    }

    private Analysis(CaptureHistory cluster, Schemas schemas, Profile profile, IntConsumer progress, CapturedNodes nodes,
        Optional<Release> upgrade, Company all, Map<Integer, ServerSettings> logged, TextLogs textLogs) {
        this.logged = logged;
        this.textLogs = textLogs;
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
            Company.none(), Map.of(), TextLogs.NONE);
    }

    /** @param textLogs for each cluster, those of its nodes */
    public static List<Analysis> ofEach(List<CaptureHistory> clusters, List<CapturedFile> others, Schemas schemas,
        Function<CaptureHistory, Profile> profiles, Function<CaptureHistory, Map<Integer, ServerSettings>> logged,
        Function<CaptureHistory, TextLogs> textLogs, IntConsumer progress) {
        return ofLineages(clusters.stream().map(cluster -> Lineage.of(cluster, textLogs.apply(cluster))).toList(), others,
            schemas, profiles, generation -> logged.apply(generation.history()), progress);
    }

    /** One for the present of each cluster. The earlier generations are among its {@link #generations}. */
    public static List<Analysis> ofLineages(List<Lineage> lineages, List<CapturedFile> others, Schemas schemas,
        Function<CaptureHistory, Profile> profiles, Function<Generation, Map<Integer, ServerSettings>> logged,
        IntConsumer progress) {
        CapturedNodes nodes = CapturedNodes.ofLineages(lineages, others);
        List<Analysis> all = new ArrayList<>();
        KeyNumbers keys = new KeyNumbers();
        for (Lineage lineage : lineages) {
            List<Analysis> generations = new ArrayList<>();
            for (Generation one : lineage.generations()) {
                Company company = new Company(one == lineage.present() ? all : List.of(), Optional.of(lineage), generations,
                    keys, Optional.empty());
                generations.add(new Analysis(one.history(), schemas, profiles.apply(one.history()), progress, nodes,
                    Optional.empty(), company, logged.apply(one), one.logs()));
            }
            all.add(generations.getLast());
        }
        return List.copyOf(all);
    }

    /** That of a cluster of which there is nothing but the settings of its nodes. */
    public static Analysis ofSettings(List<FileReading<ServerSettings>> settings, Schemas schemas, Profile profile) {
        CaptureHistory empty = new CaptureHistory(List.of(), List.of(), List.of(), List.of(), false, List.of(),
            ReplayOptions.NONE);
        return new Analysis(empty, schemas, profile, percent -> { }, CapturedNodes.ofSettings(empty, settings), Optional.empty(),
            Company.none(), Map.of(), TextLogs.NONE);
    }

    /** A new analysis that also asks what stands in the way of a release. */
    public Analysis upgradingTo(Release release) {
        return new Analysis(cluster, schemas, profile, progress, nodes, Optional.of(release), all, logged, textLogs);
    }

    /** The same history, ending in the state that a recovered quorum starts with. */
    public Analysis after(AssumedRecovery assumed) {
        Walked all = whole().walked();
        Analysis after = new Analysis(cluster, schemas, profile, progress, nodes, Optional.empty(), this.all, logged, textLogs);
        after.recovery = Optional.of(assumed);
        after.lossAccepted = lossAccepted;
        after.walked = new Walked(Optional.of(assumed.state()), all.last(), all.coverage(), all.health(), all.journal(),
            all.incidents(), all.checkpoints(), all.unreplayable(), all.failure(), all.acls(), all.otherJournals());
        after.derived.put(Replicas.class, new Replicas(cluster, nodes, after.topics(), all.journal().changes(), elections,
            assumed.wentBack()));
        return after;
    }

    /** The same history, with {@code --accept-loss} for these partitions. */
    public Analysis acceptingLossIn(Set<String> partitions) {
        Analysis accepting = new Analysis(cluster, schemas, profile, progress, nodes, upgrade, all, logged, textLogs);
        accepting.lossAccepted = Set.copyOf(partitions);
        return accepting;
    }

    /** The same histories, for a plan that keeps the side of one copy. */
    static List<Analysis> keeping(List<Analysis> clusters, String copy) {
        List<Analysis> keeping = new ArrayList<>();
        for (Analysis one : clusters) {
            Company company = new Company(keeping, one.all.lineage(), one.all.generations(), one.all.keys(), Optional.of(copy));
            keeping.add(new Analysis(one.cluster, one.schemas, one.profile, one.progress, one.nodes, one.upgrade, company,
                one.logged, one.textLogs));
        }
        return List.copyOf(keeping);
    }

    /** The copy that {@code plan --from} names. It can be of another history of the capture. */
    public Optional<String> keptCopy() {
        return all.keptCopy();
    }

    /** Whether the {@link #keptCopy} is of this history. */
    public boolean isChosen() {
        return keptCopy().flatMap(cluster::copy).isPresent();
    }

    /** The partitions that {@link #acceptingLossIn} was given. */
    public Set<String> lossAccepted() {
        return lossAccepted;
    }

    /** The recovery that {@link #after} assumes. */
    public Optional<AssumedRecovery> recovery() {
        return recovery;
    }

    /** The release that was asked about. */
    public Optional<Release> upgrade() {
        return upgrade;
    }

    public Profile profile() {
        return profile;
    }

    /** The record layouts with which the files were read. */
    public Schemas schemas() {
        return schemas;
    }

    /** The other clusters of the capture. */
    public List<Analysis> neighbours() {
        return all.clusters().stream().filter(other -> other.cluster != cluster).toList();
    }

    /** Which copy of this cluster belongs where in time. */
    public Lineage lineage() {
        return all.lineage().orElseGet(() -> derived(Lineage.class, self -> Lineage.of(cluster, textLogs)));
    }

    /** What the answers about the quorum are read from. It is the same for every period. */
    public QuorumEvidence quorum() {
        return derived(QuorumEvidence.class, self -> new QuorumEvidence(cluster, lineage(),
            neighbours().stream().map(Analysis::lineage).toList(), textLogs, settings(), profile));
    }

    /** One for each log of this cluster that has copies, the present last. A restore or a wipe begins a new one. */
    public List<Analysis> generations() {
        return all.generations().isEmpty() ? List.of(whole())
            : all.generations().stream().map(other -> other.cluster == cluster ? whole() : other).toList();
    }

    /** A conclusion that is drawn once, from the {@link #whole} history, and then kept. */
    public <T> T derived(Class<T> type, Function<Analysis, T> conclusion) {
        return whole().derivedForPeriod(type, conclusion);
    }

    /** Like {@link #derived}, for a conclusion that differs from one period to another. */
    public <T> T derivedForPeriod(Class<T> type, Function<Analysis, T> conclusion) {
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
        return recovery.filter(AssumedRecovery::wentBack).isPresent() ? nodes.withOtherHistories(cluster) : nodes.newest(cluster);
    }

    /** Those of {@link #nodes} with this node id. */
    public List<NodeCopy> nodesWithId(int id) {
        record ById(Map<Integer, List<NodeCopy>> nodes) {
        }
        return derived(ById.class, self -> new ById(self.nodes().stream().collect(Collectors.groupingBy(NodeCopy::id)))).nodes()
            .getOrDefault(id, List.of());
    }

    /** Every copy of every node, also where several have one node id. */
    public List<NodeCopy> copiesOfNodes() {
        return nodes.all(cluster);
    }

    /** The settings of this cluster's nodes, also of those without a copy: from a file, or else from the text log. */
    public SortedMap<Integer, ServerSettings> settings() {
        return nodes.settings(cluster);
    }

    /** Like {@link #settings}, but of text logs only what holds for the whole history of a broker. */
    Map<Integer, ServerSettings> settingsInForce() {
        Map<Integer, ServerSettings> byId = new HashMap<>(settings());
        byId.values().removeIf(settings -> settings.form() == ServerSettings.Form.TEXT_LOG);
        logged.forEach(byId::putIfAbsent);
        return byId;
    }

    /** The names of settings files that contradict their nodes, and are not used. */
    public List<String> settingsOfOthers() {
        return nodes.notOwn();
    }

    /** Which settings files of the whole capture are used. */
    public SettingsUse settingsUse() {
        return nodes.settingsUse();
    }

    /** What the text logs of the cluster's nodes say. */
    public TextLogs textLogs() {
        return textLogs;
    }

    /** Explains the times when nodes were away, with all sources. */
    public Absences absences() {
        return derived(Absences.class, self -> Absences.of(cluster, textLogs, Standings.retirements(cluster, textLogs),
            Standings.renewals(cluster, textLogs), lineage().breaks().stream().filter(event -> event.kind().isSuccession())
                .map(Break::undoneTime).toList()));
    }

    /** Settings that belong to no copy. */
    public List<FileReading<ServerSettings>> looseSettings() {
        return nodes.loose();
    }

    /** Empty if the cluster shows no trace of ZooKeeper. */
    public Optional<Migration> migration() {
        return end().flatMap(end -> Migration.of(end, nodes()));
    }

    /** Whether the cluster's metadata is still in ZooKeeper only. */
    public boolean precedesImport() {
        return migration().filter(Migration::isBeforeImport).isPresent();
    }

    /** The partition folders, held against the state at the end. */
    public Replicas replicas() {
        return derived(Replicas.class, self -> new Replicas(cluster, nodes, topics(), self.journal().changes(), elections,
            false));
    }

    /** The state at the end, if it has the cluster's topics. */
    private Optional<ClusterState> topics() {
        return end().filter(end -> last().offset() >= 0 && !precedesImport());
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

    /** What people changed on any branch, from its fork on. Empty if the log could not be read. */
    public Optional<Journal> journalOf(Branch branch) {
        return branch.isMain() ? Optional.of(journal()) : Optional.ofNullable(walked().otherJournals().get(branch));
    }

    /** Which ACLs existed when on the main branch. */
    public AclHistory acls() {
        return walked().acls();
    }

    /** Every server.properties of this cluster, or only those of the newest copies. */
    public List<ServerSettings> settingsFiles(boolean newest) {
        return Stream.concat(nodes.loose().stream().flatMap(file -> file.value().stream()),
            (newest ? nodes() : nodes.all(cluster)).stream().flatMap(node -> node.settingsFile().stream())
                .flatMap(file -> file.value().stream())).toList();
    }

    /** @param during the times of the period, which select the faults that are in no incident */
    public Analysis narrowed(Coverage coverage, Journal journal, List<Incident> incidents, Interval during) {
        return narrowed(coverage, journal, incidents, new Scope(whole(), during, false));
    }

    private Analysis narrowed(Coverage coverage, Journal journal, List<Incident> incidents, Scope period) {
        Walked all = walked();
        Analysis part = new Analysis(cluster, schemas, profile, progress, nodes, upgrade, this.all, logged, textLogs);
        part.scope = period;
        part.walked = new Walked(all.end(), all.last(), coverage, all.health(), journal, incidents, all.checkpoints(),
            all.unreplayable(), all.failure(), all.acls(), all.otherJournals());
        return part;
    }

    /** The analysis that was {@link #narrowed} to this one, or else this one. Only it shows the present. */
    public Analysis whole() {
        return scope.whole();
    }

    /** The times to which it was {@link #narrowed}. */
    public Interval times() {
        return scope.times();
    }

    /** The same period, marked for {@link #precedesTrouble}. */
    public Analysis precedingTrouble() {
        return narrowed(coverage(), journal(), incidents(), new Scope(whole(), times(), true));
    }

    /** Whether an audit of its period has left out later trouble that still needs action. */
    public boolean precedesTrouble() {
        return scope.precedesTrouble();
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
        return new StateFold(cluster, branch, schemas, profile, partitions, all.keys());
    }

    /** Moves a {@link #replay} on to a high watermark, and reports the progress of that. */
    public void skip(StateFold replay, long highWatermark) throws IOException {
        progress.accept(0);
        replay.reportTo(progress, highWatermark);
        try {
            replay.advance(highWatermark, Change.Listener.NONE);
        } finally {
            replay.reportTo(percent -> { }, Long.MAX_VALUE);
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
                walked = Walked.of(this, elections, progress);
            } finally {
                progress.accept(100);
            }
        }
        return walked;
    }

    /** None if the state at the end is unknown. */
    public Stream<Entity> entitiesAtEnd(Kind kind) {
        return end().stream().flatMap(state -> state.entities(kind));
    }

    /** The same history and profile give the same answers. */
    @Override
    public boolean equals(Object other) {
        return other instanceof Analysis that && cluster.equals(that.cluster) && profile.equals(that.profile)
            && upgrade.equals(that.upgrade) && recovery.equals(that.recovery) && lossAccepted.equals(that.lossAccepted)
            && keptCopy().equals(that.keptCopy());
    }

    @Override
    public int hashCode() {
        return cluster.hashCode();
    }
}
