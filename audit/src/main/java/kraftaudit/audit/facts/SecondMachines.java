package kraftaudit.audit.facts;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import kraftaudit.audit.facts.replicas.BorrowedId;
import kraftaudit.audit.facts.replicas.OwnFolder;
import kraftaudit.audit.facts.replicas.TakenId;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.identity.MetaProperties;
import kraftaudit.reader.node.NodeCopies;
import kraftaudit.reader.node.NodeCopy;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CopyId;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.lineage.Lineage;
import kraftaudit.replay.textlog.NodeLog;

/**
 * The machines that ran with the node id of another one: a node that was given that id, or the nodes of a clone. Their text
 * logs must not be joined with those of the id's owner, where each of their starts would look like the restart after a kill.
 *
 * @param seconds the machines that only their disks show to be second ones
 * @param disks   the machines whose disks have the id of another copy, and whose settings have an id of their own
 * @param clones  the copies on the other side of a clone
 * @param rest    all other copies of those clusters
 */
record SecondMachines(List<BorrowedId> brokers, List<TakenId> controllers, List<OwnFolder> seconds, List<OwnFolder> disks,
    List<CopyId> clones, List<CopyId> rest) {
    static final SecondMachines NONE = new SecondMachines(List.of(), List.of(), List.of(), List.of(), List.of(), List.of());

    /** @param lineage that of a cluster. Only what its copies show is used */
    static SecondMachines of(List<CaptureHistory> all, List<CapturedFile> others, Function<CaptureHistory, Lineage> lineage) {
        List<CopyId> clones = new ArrayList<>();
        List<CopyId> rest = new ArrayList<>();
        for (CaptureHistory cluster : all) {
            if (cluster.conflict() && lineage.apply(cluster).breaks().stream().anyMatch(SecondMachines::isCopiedClone)) {
                cluster.copies().forEach(copy -> (isClone(copy.id(), cluster) ? clones : rest).add(copy.id()));
            }
        }
        List<NodeCopy> nodes = ifInDoubt(ClusterLogs.scansOf(all), others);
        return new SecondMachines(BorrowedId.among(nodes), TakenId.among(nodes), OwnFolder.ofSecondDisks(nodes),
            withClonedDisks(nodes), clones, rest);
    }

    private static List<OwnFolder> withClonedDisks(List<NodeCopy> nodes) {
        return nodes.stream().filter(node -> node.settings().stream().flatMapToInt(own -> own.nodeId().stream())
                .anyMatch(id -> id != node.id()))
            .filter(node -> nodes.stream().anyMatch(other -> other != node && other.id() == node.id()))
            .map(node -> new OwnFolder(node, nodes)).toList();
    }

    private static boolean isCopiedClone(Break event) {
        return event.kind() == Break.Kind.CLONE && event.isCertain() && event.basis() != Break.Basis.TEXT_LOG;
    }

    private static boolean isClone(CopyId copy, CaptureHistory cluster) {
        List<String> onMain = cluster.main().orElseThrow().copies();
        return !onMain.contains(copy.name()) && copy.nodeId().stream().mapToObj(cluster.series()::of).flatMap(List::stream)
            .anyMatch(twin -> onMain.contains(twin.id().name()));
    }

    /** The settings are only read if two disks have one node id, or if a metadata log is empty. */
    private static List<NodeCopy> ifInDoubt(List<DirectoryScan> scans, List<CapturedFile> others) {
        List<MetaProperties> ids = scans.stream().flatMap(scan -> scan.metaProperties().flatMap(FileReading::value).stream())
            .toList();
        boolean isPossible = ids.stream().map(MetaProperties::nodeId).distinct().count() < ids.size()
            || scans.stream().anyMatch(scan -> !scan.segments().isEmpty() && OwnFolder.isEmpty(scan));
        return isPossible ? NodeCopies.of(scans, others).nodes() : List.of();
    }

    /** Whether a file lies nearer to the directory of such a machine than to the owner's. */
    boolean hold(String file) {
        return brokers.stream().anyMatch(broker -> broker.holds(file)) || isOfClone(file)
            || seconds.stream().anyMatch(folder -> folder.holds(file));
    }

    /** The node id in the settings, for a file of a machine with a cloned disk. */
    Optional<Integer> configuredId(String file) {
        return disks.stream().filter(folder -> folder.holds(file)).findFirst()
            .map(folder -> folder.machine().settings().orElseThrow().nodeId().orElseThrow());
    }

    /** Whether the id in a log is that of another node, and the right one is unknown. */
    boolean hasBorrowedId(NodeLog log) {
        return brokers.stream().anyMatch(broker -> broker.wrote(log)) || seconds.stream().anyMatch(folder ->
            log.nodeId().orElse(-1) == folder.machine().id() && log.files().stream().allMatch(folder::holds));
    }

    boolean isOfClone(NodeLog log) {
        return log.files().stream().allMatch(this::isOfClone);
    }

    private boolean isOfClone(String file) {
        return nearness(file, clones) > nearness(file, rest)
            || controllers.stream().anyMatch(taken -> taken.folder().holds(file));
    }

    /** How many folders the path of a file shares with the nearest of some copies. */
    private static int nearness(String file, List<CopyId> copies) {
        return copies.stream().mapToInt(copy -> Arrays.mismatch(file.split("/"), copy.label().split("/"))).max().orElse(0);
    }
}
