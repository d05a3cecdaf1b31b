package kraftaudit.fuzz;

import java.nio.file.Path;
import kraftaudit.written.Checkpoints;
import kraftaudit.written.DataValues;
import kraftaudit.written.NodeDirectory;
import kraftaudit.written.NodeFiles;
import kraftaudit.written.WrittenLog;
import kraftaudit.written.WrittenVoter;

/** Two of three voters, each with two segments, a checkpoint and all the small files: something of everything to damage. */
public final class SmallCapture {
    private static final String CLUSTER = "kRaftAuditSampleClust0";

    private SmallCapture() {
    }

    /** Writes the log directories {@code node1} and {@code node2}. */
    public static void write(Path folder) {
        WrittenLog log = WrittenLog.of("lead 1 + kraft 1 + voters 1 2 3; begin + mv 33 + end; topic a; noop 4; lead 2 by 2 3; "
            + "noop 3");
        for (int id = 1; id <= 2; id++) {
            NodeDirectory node = log.node(CLUSTER, id, 2);
            node.segment(0, log.bytes(0, 7)).segment(7, log.bytes(7, 99))
                .checkpoint(7, 1, Checkpoints.dynamic(1, WrittenLog.START, WrittenLog.START, WrittenVoter.upTo(3),
                DataValues.metadataVersion(33)))
                .inLog("00000000000000000007.snapshot", new byte[] {0, 1, 2, 3}).write(folder.resolve("node" + id));
        }
    }

    /** With settings and a partition: its folder on one node, and the listing of {@code collect} on the other. */
    static void writeWithPartitions(Path folder) {
        write(folder);
        WrittenLog log = WrittenLog.of("lead 1; noop 6");
        for (int id = 1; id <= 2; id++) {
            NodeDirectory node = new NodeDirectory();
            node.file("server.properties", NodeFiles.utf8("node.id=" + id + "\nprocess.roles=broker,controller\nlog.dirs=/d\n"
                + "controller.quorum.bootstrap.servers=quorum:9093\nlisteners=A://h:1\nmin.insync.replicas=2\n"))
                .file("replication-offset-checkpoint", NodeFiles.utf8("0\n1\na 0 3\n"));
            String metadata = "version: 0\ntopic_id: AAAAAAAAAAcAAAAAAAAABw";
            if (id == 1) {
                node.file("a-0/partition.metadata", NodeFiles.utf8(metadata))
                    .file("a-0/leader-epoch-checkpoint", NodeFiles.utf8("0\n1\n1 0\n"))
                    .file("a-0/" + NodeFiles.segmentName(0), log.bytes(0, 7));
            } else {
                node.file("kraft-audit-partitions.txt", NodeFiles.utf8("kraft-audit partitions 1\nfolder a-0\npartition.metadata "
                    + metadata.replace('\n', '|') + "\nleader-epoch-checkpoint 0|1|1 0|\nfile 99 " + NodeFiles.segmentName(0)
                    + "\nend"));
            }
            node.write(folder.resolve("node" + id));
        }
    }
}
