package kraftaudit.audit.history;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.node.NodeCopy;
import kraftaudit.replay.cluster.NodeLog;
import kraftaudit.replay.traces.EmptiedVoters;

/** A dedicated broker that has the node id of a controller on another disk, and that has never fetched a record. */
public record BorrowedId(NodeCopy broker, NodeCopy controller) {
    public static List<BorrowedId> in(Analysis analysis) {
        return among(analysis.copiesOfNodes());
    }

    /** @param copies those of one cluster */
    public static List<BorrowedId> among(List<NodeCopy> copies) {
        List<BorrowedId> found = new ArrayList<>();
        for (NodeCopy broker : copies) {
            if (broker.lastTime() < 0 && !broker.hasFolders() && broker.settingsFile().isPresent()
                && broker.settings().filter(own -> own.isBroker() && !own.isController()).isPresent()) {
                copies.stream().filter(other -> isControllerBeside(other, broker)).findFirst()
                    .ifPresent(controller -> found.add(new BorrowedId(broker, controller)));
            }
        }
        return found;
    }

    /** A controller that was formatted again as a broker has the same files, but its last record is older than that. */
    private static boolean isControllerBeside(NodeCopy other, NodeCopy broker) {
        long formatted = broker.disks().get(0).scan().map(EmptiedVoters::formatted).orElse(-1L);
        return other.id() == broker.id() && other.lastTime() > Math.max(formatted, 0)
            && !other.disks().get(0).id().equals(broker.disks().get(0).id())
            && other.settings().filter(ServerSettings::isController).isPresent();
    }

    public int id() {
        return broker.id();
    }

    /** The broker's log directory, as the report names it. */
    public String place() {
        return broker.disks().get(0).label();
    }

    /** Whether a text log lies nearer to the broker's directory than to the controller's, and names no other node. */
    public boolean wrote(NodeLog log) {
        boolean fits = log.nodeId().isEmpty() || log.nodeId().equals(OptionalInt.of(id()));
        return fits && log.files().stream().allMatch(file -> nearness(file, broker) > nearness(file, controller));
    }

    private static int nearness(String file, NodeCopy node) {
        return Arrays.mismatch(file.split("/"), node.disks().get(0).label().split("/"));
    }
}
