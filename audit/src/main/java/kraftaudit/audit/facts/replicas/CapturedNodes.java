package kraftaudit.audit.facts.replicas;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.collect.CollectedNotes;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.reader.event.Endpoint;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.node.NodeCopies;
import kraftaudit.reader.node.NodeCopy;
import kraftaudit.reader.settings.SettingsUse;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.order.EmptiedDisks;
import kraftaudit.replay.lineage.Generation;
import kraftaudit.replay.lineage.Lineage;
import kraftaudit.replay.lineage.UnrelatedLogs;
import kraftaudit.replay.textlog.lives.NodeFolders;

/** The nodes of a capture, by cluster. The directories of one node can have different cluster ids. Thread-safe. */
public final class CapturedNodes {
    private final List<CaptureHistory> clusters;
    private final List<CapturedFile> others;
    private final Function<CaptureHistory, TextLogs> textLogs;
    private final Map<CaptureHistory, Map<Integer, ServerSettings>> printed = new IdentityHashMap<>();
    private final Map<CaptureHistory, List<NodeCopy>> newest = new IdentityHashMap<>();
    private final Map<CaptureHistory, SortedMap<Integer, ServerSettings>> settings = new IdentityHashMap<>();
    /** The generations that have ended. Their nodes only claim the settings that lie beside them. */
    private List<CaptureHistory> earlier = List.of();
    private NodeCopies found;

    /** @param others the files outside the clusters' directories */
    public CapturedNodes(List<CaptureHistory> clusters, List<CapturedFile> others) {
        this(clusters, others, cluster -> TextLogs.NONE);
    }

    /** @param textLogs for each cluster, those of its nodes */
    public CapturedNodes(List<CaptureHistory> clusters, List<CapturedFile> others, Function<CaptureHistory, TextLogs> textLogs) {
        this.textLogs = textLogs;
        this.clusters = List.copyOf(clusters);
        this.others = List.copyOf(others);
    }

    /** The nodes of all generations. */
    public static CapturedNodes ofLineages(List<Lineage> lineages, List<CapturedFile> others) {
        Map<CaptureHistory, TextLogs> logs = new IdentityHashMap<>();
        lineages.forEach(lineage -> lineage.generations().forEach(one -> logs.put(one.history(), one.logs())));
        CapturedNodes nodes = new CapturedNodes(lineages.stream().map(lineage -> lineage.present().history()).toList(), others,
            history -> logs.getOrDefault(history, TextLogs.NONE));
        nodes.earlier = lineages.stream().flatMap(lineage -> lineage.earlier().stream()).map(Generation::history).toList();
        return nodes;
    }

    /** Nodes of which there is nothing but their settings. */
    public static CapturedNodes ofSettings(CaptureHistory empty, List<FileReading<ServerSettings>> settings) {
        CapturedNodes nodes = new CapturedNodes(List.of(empty), List.of());
        nodes.found = new NodeCopies(List.of(), settings, List.of());
        return nodes;
    }

    /**
     * Returns the clusters without those that are only further disks of a node in another cluster. Such a disk has another
     * cluster id than the node's metadata log, or one of the two has none. Nor is a node a cluster if it has no record, and calls
     * the controllers of another.
     */
    public static List<CaptureHistory> withWholeNodes(List<CaptureHistory> clusters, List<CapturedFile> others) {
        return clusters.size() == 1 ? clusters : new CapturedNodes(withAllDisks(clusters, others), others).withNewcomers();
    }

    /** A node that was formatted with another cluster id gets no record, and only its list of voters ties it to a quorum. */
    private List<CaptureHistory> withNewcomers() {
        List<CaptureHistory> left = new ArrayList<>(clusters);
        for (CaptureHistory host : clusters.stream().sorted(byClaimToId()).toList()) {
            boolean isLeft = left.stream().anyMatch(one -> one == host);
            List<CaptureHistory> guests = left.stream()
                .filter(one -> isLeft && one != host && !hasRecords(one) && wantsToJoin(one, host)).toList();
            left.removeIf(one -> guests.stream().anyMatch(guest -> guest == one));
            List<CaptureHistory> all = Stream.concat(Stream.of(host), guests.stream()).toList();
            left.replaceAll(one -> one != host || guests.isEmpty() ? one : new CaptureHistory(host.clusterIds(),
                all.stream().flatMap(part -> part.copies().stream()).toList(), host.branches(),
                all.stream().flatMap(part -> part.others().stream()).toList(), host.conflict(), host.tiedByIdOnly(),
                host.options()));
        }
        return List.copyOf(left);
    }

    /** Where no node has a record or a partition, any id will do. That of most controllers needs the fewest changes. */
    private Comparator<CaptureHistory> byClaimToId() {
        return Comparator.comparing((CaptureHistory one) -> !hasRecords(one))
            .thenComparing(one -> all(one).stream().noneMatch(BrokerCopy::hasPartitions))
            .thenComparingLong(one -> -all(one).stream()
                .filter(node -> node.settings().map(ServerSettings::isController).orElse(true)).count())
            .thenComparingInt(one -> all(one).stream().mapToInt(NodeCopy::id).min().orElse(Integer.MAX_VALUE));
    }

    /** The ids of the voters that a history's settings, quorum-state files, checkpoints and log name. */
    private Set<Integer> listedVoters(CaptureHistory cluster) {
        Set<Integer> ids = new HashSet<>();
        all(cluster).forEach(node -> node.settings().ifPresent(settings -> ids.addAll(settings.voterIds())));
        cluster.main().flatMap(Branch::lastVoters).ifPresent(voters -> ids.addAll(voters.ids()));
        for (CopyHistory copy : cluster.copies()) {
            copy.quorumState().ifPresent(state -> ids.addAll(state.currentVoters()));
            copy.bootstraps().forEach(bootstrap -> bootstrap.voters().ifPresent(voters -> ids.addAll(voters.ids())));
        }
        return ids;
    }

    private static boolean hasRecords(CaptureHistory cluster) {
        return cluster.copies().stream().anyMatch(copy -> !copy.held().isEmpty() || !copy.checkpoints().isEmpty());
    }

    /** With partitions or the id of one of its nodes, it can as well be from another cluster with the same addresses. */
    private boolean wantsToJoin(CaptureHistory guest, CaptureHistory host) {
        List<String> controllers = all(host).stream().flatMap(node -> node.settings().stream())
            .flatMap(settings -> settings.controllers().stream()).toList();
        List<Integer> taken = all(host).stream().map(NodeCopy::id).toList();
        Predicate<NodeCopy> belongs = node -> {
            if (node.settings().isPresent() && !controllers.isEmpty()) {
                return !Collections.disjoint(node.settings().get().controllers(), controllers);
            }
            // A node that was formatted to join a dynamic quorum lists no voters.
            Set<Integer> listed = listedVoters(guest);
            return listedVoters(host).contains(node.id()) && (listed.isEmpty() || !Collections.disjoint(listed, taken));
        };
        return !all(guest).isEmpty() && all(guest).stream()
            .allMatch(node -> !taken.contains(node.id()) && !BrokerCopy.hasPartitions(node) && belongs.test(node));
    }

    private static List<CaptureHistory> withAllDisks(List<CaptureHistory> clusters, List<CapturedFile> others) {
        CapturedNodes nodes = new CapturedNodes(clusters, others);
        List<CaptureHistory> parts = clusters.stream().filter(one -> one.copies().isEmpty() && nodes.all(one).isEmpty()
            && one.scans().allMatch(scan -> scan.directory().one(FileKind.BROKER_CHECKPOINT).isPresent())).toList();
        return clusters.stream().filter(one -> !parts.contains(one)).map(one -> {
            List<CaptureHistory.OtherDirectory> more = parts.stream().flatMap(part -> part.others().stream())
                .filter(other -> nodes.all(one).stream().flatMap(node -> node.disks().stream())
                    .anyMatch(disk -> disk.scan().orElse(null) == other.scan())).toList();
            return more.isEmpty() ? one : new CaptureHistory(Stream.concat(one.clusterIds().stream(),
                more.stream().flatMap(other -> other.id().clusterId().stream())).distinct().sorted().toList(), one.copies(),
                one.branches(), Stream.concat(one.others().stream(), more.stream()).toList(), one.conflict(), one.tiedByIdOnly(),
                one.options());
        }).toList();
    }

    private synchronized NodeCopies found() {
        if (found == null) {
            NodeCopies byPlace = NodeCopies.of(Stream.concat(clusters.stream(), earlier.stream()).flatMap(CapturedNodes::ofDisks)
                .distinct().toList(), others);
            List<String> notOwn = new ArrayList<>(byPlace.notOwn());
            List<NodeCopy> nodes = new ArrayList<>();
            for (NodeCopy node : byPlace.nodes()) {
                CaptureHistory cluster = clusterOf(node);
                Optional<FileReading<ServerSettings>> own = node.settingsFile().filter(file -> !isOfAnother(file, node, cluster));
                node.settingsFile().filter(file -> own.isEmpty()).ifPresent(file -> notOwn.addAll(names(file)));
                nodes.add(new NodeCopy(node.disks(), own, Optional.ofNullable(printed(cluster).get(node.id()))));
            }
            List<Integer> unformatted = nodes.stream().filter(this::replacesCollected).map(NodeCopy::id).toList();
            nodes.removeIf(node -> unformatted.contains(node.id())
                && node.disks().get(0).scan().flatMap(CollectedNotes::followedSince).isPresent());
            found = new NodeCopies(nodes, byPlace.loose(), notOwn);
        }
        return found;
    }

    private CaptureHistory clusterOf(NodeCopy node) {
        Optional<DirectoryScan> first = node.disks().stream().flatMap(disk -> disk.scan().stream()).findFirst();
        return Stream.concat(clusters.stream(), earlier.stream())
            .filter(cluster -> cluster.scans().anyMatch(scan -> scan == first.orElse(null))).findFirst()
            .orElse(clusters.get(0));
    }

    TextLogs textLogs(CaptureHistory cluster) {
        return textLogs.apply(cluster);
    }

    /** The settings that each node printed last. */
    private synchronized Map<Integer, ServerSettings> printed(CaptureHistory cluster) {
        return printed.computeIfAbsent(cluster, any -> {
            Map<Integer, ServerSettings> byId = new TreeMap<>();
            TextLogs logs = textLogs.apply(cluster);
            NodeFolders folders = NodeFolders.of(cluster.scans().toList());
            logs.nodes().stream().filter(log -> !folders.wasRenumbered(log, logs)).forEach(log -> log.nodeId()
                .ifPresent(id -> log.settings().ifPresent(settings -> byId.put(id, settings))));
            return byId;
        });
    }

    /**
     * Another id alone can be a slip, and the example's directories can be in use. Together with addresses that the broker never
     * registered, either shows that the file is not its own.
     */
    private static boolean isOfAnother(FileReading<ServerSettings> file, NodeCopy node, CaptureHistory cluster) {
        boolean sameId = file.value().stream().flatMapToInt(settings -> settings.nodeId().stream())
            .allMatch(id -> id == node.id());
        if (sameId && file.value().filter(ServerSettings::hasExampleDirectories).isEmpty()) {
            return false;
        }
        List<String> advertised = file.value().orElseThrow().list("advertised.listeners");
        List<String> registered = cluster.events(Event.RegisterBroker.class)
            .filter(registration -> registration.brokerId() == node.id())
            .flatMap(registration -> registration.endpoints().stream()).map(Endpoint::toString).toList();
        return !advertised.isEmpty() && !registered.isEmpty() && Collections.disjoint(advertised, registered);
    }

    /** The names of settings files that contradict the nodes beside which they lie. They are not used. */
    public List<String> notOwn() {
        return found().notOwn();
    }

    /** Which settings files are used, in any of the clusters. */
    public SettingsUse settingsUse() {
        List<CapturedFile> files = Stream.concat(others.stream(), clusters.stream().flatMap(CaptureHistory::scans)
            .flatMap(scan -> scan.directory().files().stream())).toList();
        return new SettingsUse(files, names(clusters.stream().flatMap(this::usedFiles)), names(found().loose().stream()));
    }

    /** Those whose values count, and the unreadable ones, which are findings. */
    private Stream<FileReading<ServerSettings>> usedFiles(CaptureHistory cluster) {
        Collection<ServerSettings> inUse = settings(cluster).values();
        return Stream.concat(loose().stream(), newest(cluster).stream().flatMap(node -> node.settingsFile().stream()))
            .filter(file -> file.value().map(inUse::contains).orElse(true));
    }

    private static Set<String> names(Stream<FileReading<ServerSettings>> files) {
        return files.flatMap(file -> names(file).stream()).collect(Collectors.toSet());
    }

    /** The name of a settings file, and the names of the env files that override it. */
    private static List<String> names(FileReading<ServerSettings> file) {
        Stream<String> ofVariables = file.value().stream().flatMap(settings -> settings.overriddenIn().values().stream());
        Stream<String> referenced = file.value().flatMap(ServerSettings::launch).stream().flatMap(how -> how.files().stream());
        return Stream.of(Stream.of(file.file().name()), ofVariables, referenced).flatMap(names -> names).distinct().toList();
    }

    /** A collected folder does not stand in for a disk that was copied without its metadata log. */
    private static Stream<DirectoryScan> ofDisks(CaptureHistory cluster) {
        List<DirectoryScan> withoutLog = cluster.others().stream().map(CaptureHistory.OtherDirectory::scan).toList();
        Set<Integer> emptied = EmptiedDisks.nodes(cluster.copies(), withoutLog);
        return Stream.concat(cluster.copies().stream().filter(copy -> !emptied.contains(copy.id().nodeId().orElse(-1)))
            .map(CopyHistory::scan), withoutLog.stream());
    }

    /** Every copy of every node of a cluster. */
    public List<NodeCopy> all(CaptureHistory cluster) {
        Set<DirectoryScan> own = Collections.newSetFromMap(new IdentityHashMap<>());
        cluster.scans().forEach(own::add);
        return found().nodes().stream().filter(node -> node.disks().stream().flatMap(disk -> disk.scan().stream()).findFirst()
            .map(own::contains).orElse(cluster == clusters.get(0))).toList();
    }

    /** The newest copy of each node, by id. */
    public synchronized List<NodeCopy> newest(CaptureHistory cluster) {
        return newest.computeIfAbsent(cluster, this::findNewest);
    }

    private List<NodeCopy> findNewest(CaptureHistory cluster) {
        List<BorrowedId> borrowed = BorrowedId.among(all(cluster));
        List<TakenId> taken = TakenId.among(all(cluster));
        Map<Integer, List<NodeCopy>> byId = all(cluster).stream()
            .filter(node -> taken.stream().noneMatch(one -> one.machine() == node))
            .filter(node -> borrowed.stream().noneMatch(one -> one.broker() == node))
            .collect(Collectors.groupingBy(NodeCopy::id, TreeMap::new, Collectors.toList()));
        if (earlier.stream().noneMatch(ended -> ended == cluster)) {
            byId.keySet().removeAll(UnrelatedLogs.departedFrom(cluster, clusters));
        }
        Comparator<NodeCopy> age = Comparator.comparing((NodeCopy node) -> BrokerCopy.history(node, cluster)
                .filter(copy -> cluster.series().isCurrent(copy.id().name())).isPresent())
            .thenComparingLong(NodeCopy::lastTime).thenComparing(NodeCopy::hasFolders)
            .thenComparing(node -> node.disks().get(0).label());
        return byId.entrySet().stream().flatMap(same -> same.getKey() < 0 ? same.getValue().stream()
            : Stream.of(Collections.max(same.getValue(), age))).toList();
    }

    private boolean replacesCollected(NodeCopy node) {
        if (node.disks().stream().anyMatch(disk -> disk.meta().isPresent())) {
            return false;
        }
        CaptureHistory cluster = clusterOf(node);
        return EmptiedDisks.unformattedReplaces(cluster.series().of(node.id()), cluster.copies());
    }

    /** The same, and the brokers whose metadata log belongs to another history of that cluster. A recovery takes them along. */
    public List<NodeCopy> withOtherHistories(CaptureHistory cluster) {
        Map<Integer, NodeCopy> byId = new TreeMap<>();
        clusters.stream().filter(other -> other != cluster && !Collections.disjoint(other.clusterIds(), cluster.clusterIds()))
            .flatMap(other -> newest(other).stream()).filter(node -> node.hasFolders() && node.id() >= 0)
            .forEach(node -> byId.put(node.id(), node));
        List<NodeCopy> own = newest(cluster);
        own.forEach(node -> byId.remove(node.id()));
        return Stream.concat(own.stream(), byId.values().stream()).toList();
    }

    /** Settings that belong to no copy. Among several clusters nobody knows whose they are. */
    public List<FileReading<ServerSettings>> loose() {
        return clusters.size() == 1 ? found().loose() : List.of();
    }

    /** The settings of a cluster's nodes, by id. */
    public synchronized SortedMap<Integer, ServerSettings> settings(CaptureHistory cluster) {
        return settings.computeIfAbsent(cluster, this::findSettings);
    }

    private SortedMap<Integer, ServerSettings> findSettings(CaptureHistory cluster) {
        SortedMap<Integer, ServerSettings> byId = new TreeMap<>(printed(cluster));
        loose().forEach(file -> file.value().ifPresent(settings -> settings.nodeId().ifPresent(id -> byId.put(id, settings))));
        newest(cluster).forEach(node -> node.settings().ifPresent(settings -> byId.put(node.id(), settings)));
        return Collections.unmodifiableSortedMap(byId);
    }
}
