package kraftaudit.audit.facts.nodes;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.replicas.BrokerCopy;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.reader.batch.Scan;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.node.Disk;
import kraftaudit.reader.node.NodeCopy;
import kraftaudit.replay.Branch;
import kraftaudit.replay.account.nodes.NodeEnd;

/**
 * A node that is not known to be down, and whose copy of the metadata log ends well before the longest one.
 *
 * @param since the time of its last record
 */
public record Lag(NodeCopy copy, long records, long since, long millis) {

    /** Nodes fetch twice a second, and copying takes a moment. */
    private static final long USUAL_MS = 5_000;
    private static final long LONG_MS = 30_000;

    /** The node that is furthest behind comes first. The leader is never behind, because it wrote the records. */
    public static List<Lag> of(Analysis analysis) {
        return all(analysis).stream().filter(lag -> !leads(analysis, lag.node())).toList();
    }

    /** By how much the leader was copied earlier than the node with the longest log. */
    public static Optional<Lag> ofLeader(Analysis analysis) {
        return all(analysis).stream().filter(lag -> leads(analysis, lag.node())).findFirst();
    }

    static boolean leads(Analysis analysis, int node) {
        return ClusterEnd.of(analysis).voters().stream().anyMatch(one -> one.id() == node && one.vote() == NodeEnd.Vote.LEADS);
    }

    private static List<Lag> all(Analysis analysis) {
        Optional<Branch> main = analysis.cluster().main().filter(any -> !analysis.cluster().conflict());
        List<Integer> up = main.map(any -> ClusterEnd.of(analysis).in(NodeEnd.State.UP)).orElse(List.of());
        List<Lag> lags = new ArrayList<>();
        for (NodeCopy copy : analysis.nodes().stream().filter(one -> up.contains(one.id())).toList()) {
            long since = copy.lastTime();
            BrokerCopy.history(copy, analysis.cluster()).filter(log -> since > 0).ifPresent(log -> lags.add(new Lag(copy,
                main.get().held().endOffset() - log.held().endOffset(), since, analysis.last().timestamp() - since)));
        }
        return lags.stream().filter(lag -> lag.records > 0 && lag.millis > USUAL_MS)
            .sorted(Comparator.comparingLong(Lag::records).reversed()).toList();
    }

    public int node() {
        return copy.id();
    }

    /**
     * Whether its broker went on writing offset checkpoints long after the last record had reached its metadata log. A copy
     * that takes minutes looks the same.
     */
    public boolean hasNewerFiles() {
        Disk disk = copy.disks().get(0);
        long fetched = modified(disk.scan().stream().flatMap(scan -> scan.segments().stream()).map(Scan::file));
        long written = modified(copy.disks().stream().flatMap(one -> one.files().stream())
            .filter(file -> file.kind() == FileKind.BROKER_CHECKPOINT));
        return isLong() && Math.abs(fetched - since) <= USUAL_MS && written - fetched > LONG_MS;
    }

    /** Whether no pause or election explains it. */
    public boolean isLong() {
        return millis > LONG_MS;
    }

    private static long modified(Stream<CapturedFile> files) {
        return files.mapToLong(file -> file.path().toFile().lastModified()).max().orElse(0);
    }

    /** Such as {@code 264 records (2 min 10 s)}. */
    public String amount() {
        return Names.count(records, "record") + " (" + Times.lasted(millis) + ")";
    }
}
