package kraftaudit.audit.faults;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import kraftaudit.production.Agenda;
import kraftaudit.production.SharedLog;
import kraftaudit.written.NodeDirectory;
import kraftaudit.written.NodeFiles;

/** Which files of a simulated cluster the product gets. */
enum Sources {
    ALL,
    /** Then nothing says whether a process runs. */
    WITHOUT_NOTES,
    WITHOUT_TEXT_LOGS,
    /** That of the node which the last fault struck. */
    WITHOUT_ONE_TEXT_LOG,
    TEXT_LOGS_ALONE;

    /** Copies the nodes as they are now. */
    Path write(History history, Path folder) throws IOException {
        Cluster cluster = history.cluster;
        byte[] log = cluster.quorum.written.toByteArray();
        for (Node node : cluster.nodes) {
            Path home = folder.resolve("node" + node.id);
            boolean struckLast = !history.faults.isEmpty() && history.faults.get(history.faults.size() - 1).node == node;
            if (this != WITHOUT_TEXT_LOGS && !(this == WITHOUT_ONE_TEXT_LOG && struckLast)) {
                Files.writeString(Files.createDirectories(home.resolve("logs")).resolve("server.log"), node.text);
            }
            if (this != TEXT_LOGS_ALONE) {
                directory(node, cluster, log).write(home.resolve("data"));
            }
        }
        return folder;
    }

    private NodeDirectory directory(Node node, Cluster cluster, byte[] log) {
        List<long[]> epochs = cluster.log.epochStarts().entrySet().stream().filter(start -> start.getValue() <= node.epoch)
            .map(start -> new long[] {start.getValue(), start.getKey()}).toList();
        NodeDirectory directory = new NodeDirectory().identity(Cluster.ID, node.id, node.disk).leaderEpochs(epochs)
            .segment(0, Arrays.copyOf(log, node.bytes)).staticQuorumState(node.leader, node.epoch, SharedLog.CONTROLLERS);
        if (node.isBroker && node.stoppedCleanly) {
            directory.file(".kafka_cleanshutdown",
                NodeFiles.cleanShutdown(cluster.log.image().cluster().broker(node.id).epoch()));
        }
        if (this != WITHOUT_NOTES) {
            String look = " at " + Instant.ofEpochSecond(cluster.agenda.now() / Agenda.SECOND) + "\n lock "
                + (node.phase == Node.Phase.DOWN ? "free" : "held by process 4711") + "\n";
            directory.file("kraft-audit-collect.txt",
                NodeFiles.utf8("kraft-audit collect 1\nhost node" + node.id + "\ndirectory " + node.directory() + "\n" + look
                    + look));
        }
        return directory;
    }
}
