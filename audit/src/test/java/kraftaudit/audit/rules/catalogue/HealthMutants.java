package kraftaudit.audit.rules.catalogue;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kraftaudit.audit.WrittenCapture;
import kraftaudit.written.Batches;
import kraftaudit.written.Control;
import kraftaudit.written.DataValues;
import kraftaudit.written.NodeDirectory;
import kraftaudit.written.WrittenLog;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.PartitionRecord;

/** Mutants for the H rules. A record takes one second. */
final class HealthMutants {
    private static final Uuid TOPIC = new Uuid(7, 7);
    private static final String RUNNING = "static 1 2 3; lead 1 + kraft 1 + voters 1 2 3; begin + mv 21 + end; "
        + "broker 11 epoch 6; broker 12 epoch 7; broker 13 epoch 8; unfence 11 epoch 6; unfence 12 epoch 7; unfence 13 epoch 8; "
        + WrittenCapture.record(DataValues.topic("orders", TOPIC)) + " + "
        + WrittenCapture.record(DataValues.of(new PartitionRecord()
            .setTopicId(TOPIC).setPartitionId(0).setReplicas(List.of(11, 12)).setIsr(List.of(11, 12)).setLeader(11), 0))
            + "; noop 9; ";
    private static final String LAGS = change(record -> record.setIsr(List.of(11)));
    private static final String HANDS_OVER = change(record -> record.setIsr(List.of(12)).setLeader(12));
    private static final String MOVES = change(record -> record.setReplicas(List.of(11, 12, 13)).setAddingReplicas(List.of(13)));
    private static final String TWO_DISKS = WrittenCapture.record(DataValues.logDirectories(13, 8, new Uuid(2013, 1),
        new Uuid(2013, 2))) + "; ";

    /** Lines of Kafka 3.9.1, at a time after the written log. */
    private static final String STARTED = """
        [2026-12-25 21:25:22,006] INFO [QuorumController id=1] Creating new QuorumController with clusterId \
        kRaftAuditSampleClust0. (org.apache.kafka.controller.QuorumController)
        [2026-12-25 21:25:24,000] INFO [KafkaRaftServer nodeId=1] Kafka Server started (kafka.server.KafkaRaftServer)
        """;
    private static final String DISK_FULL = """
        [2026-12-25 21:25:42,818] ERROR Error while appending records to events-0 in dir /data \
        (org.apache.kafka.storage.internals.log.LogDirFailureChannel)
        java.io.IOException: No space left on device
        [2026-12-25 21:25:42,994] ERROR Shutdown broker because all log dirs in /data have failed (kafka.log.LogManager)
        """;

    static final List<Mutant> ALL = List.of(
        mutant("H01", "no leader for a while", change(record -> record.setLeader(12)),
            change(record -> record.setLeader(-1)) + "noop 30; " + change(record -> record.setLeader(12))),
        mutant("H02", "a leader from outside the ISR", LAGS, LAGS + change(record -> record.setLeader(12).setIsr(List.of(12)))),
        mutant("H03", "fenced without a controlled shutdown", "shutdown 11 epoch 6 + " + HANDS_OVER, "fence 11 epoch 6 + "
        + HANDS_OVER),
        mutant("H03", "fenced and back without a restart", "shutdown 13 epoch 8", "fence 13 epoch 8; unfence 13 epoch 8"),
        mutant("H03", "shut down and not back", "shutdown 13 epoch 8; noop 500", "shutdown 13 epoch 8; noop 700"),
        mutant("H04", "one of two directories is left", TWO_DISKS, TWO_DISKS + "dirs 13 epoch 8"),
        mutant("H05", "out of sync for more than ten minutes", LAGS + "noop 500", LAGS + "noop 700"),
        mutant("H06", "a move to a broker that is down", MOVES, "shutdown 13 epoch 8; " + MOVES),
        new Mutant("H07", "half a minute between two leaders", nextLeaderAfter(3), nextLeaderAfter(30)),
        new Mutant("H08", "a voter ends two minutes early", voterBehindBy(3), voterBehindBy(120)),
        mutant("H09", "fenced while it led nothing", "shutdown 13 epoch 8; fence 13 epoch 8", "fence 13 epoch 8"),
        new Mutant("H10", "the disk is full", logging(STARTED), logging(STARTED + DISK_FULL)),
        mutant("H11", "a broker is removed with its replica", "shutdown 13 epoch 8; unregister 13 epoch 8",
            "shutdown 11 epoch 6 + " + HANDS_OVER + "unregister 11 epoch 6"),
        new Mutant("H12", "a controller stops answering", calling("21:25:23"), calling("21:25:50")),
        new Mutant("H13", "a leader resigns long after it was replaced", resigningAfter(4), resigningAfter(16)),
        new Mutant("H14", "two controllers were never added", controllers(3), controllers(5)));

    private HealthMutants() {
    }

    private static Mutant mutant(String rule, String name, String accepted, String rejected) {
        return new Mutant(rule, name, WrittenCapture.one(RUNNING + accepted), WrittenCapture.one(RUNNING + rejected));
    }

    private static WrittenCapture controllers(int count) {
        WrittenLog log = WrittenLog.of(RUNNING
            + IntStream.rangeClosed(1, count).mapToObj(id -> "controller " + id).collect(Collectors.joining("; ")));
        return WrittenCapture.of(IntStream.rangeClosed(1, count).mapToObj(id -> WrittenCapture.node(log, id, 1))
            .toArray(NodeDirectory[]::new));
    }

    private static WrittenCapture logging(String lines) {
        return WrittenCapture.of(WrittenCapture.node(WrittenLog.of(RUNNING), 1, 1)
            .file("server.log", lines.getBytes(StandardCharsets.UTF_8)));
    }

    /** Node 1 fails to reach node 2 once, whose text log ends at 21:25:24. */
    private static WrittenCapture calling(String time) {
        String clock = "[2026-12-25 21:25:24,000] INFO Kafka startTimeMs: 1798233924000 (AppInfoParser)\n";
        String call = "[2026-12-25 " + time + ",000] WARN [RaftManager id=1] Connection to node 2 (localhost/127.0.0.1:9093) "
            + "could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)\n";
        String release = "[2026-12-25 21:25:24,000] INFO Kafka version: 4.4.0 (AppInfoParser)\n";
        String second = STARTED.replace("d=1", "d=2") + release + clock;
        WrittenLog log = WrittenLog.of(RUNNING);
        return WrittenCapture.of(
            WrittenCapture.node(log, 1, 1).file("server.log", (STARTED + clock + call).getBytes(StandardCharsets.UTF_8)),
            WrittenCapture.node(log, 2, 1).file("server.log", second.getBytes(StandardCharsets.UTF_8)));
    }

    private static String change(UnaryOperator<PartitionChangeRecord> fields) {
        return WrittenCapture.record(DataValues.of(fields.apply(new PartitionChangeRecord().setTopicId(TOPIC).setPartitionId(0)),
            0)) + "; ";
    }

    private static WrittenCapture nextLeaderAfter(int seconds) {
        WrittenLog log = WrittenLog.of(RUNNING);
        byte[] elected = Batches.control(log.endOffset(), 2, WrittenLog.START + 1000 * (log.endOffset() + seconds - 1),
            Control.leaderChange(1, List.of(1, 2, 3), List.of(1, 2)));
        return WrittenCapture.of(WrittenCapture.appended(WrittenCapture.node(log, 1, 1), elected).quorumState(1, 2)
            .leaderEpochs(List.of(new long[] {1, 0}, new long[] {2, log.endOffset()})));
    }

    /** Node 2 takes over 3 seconds after the last record of node 1, which notices that some seconds after that record. */
    private static WrittenCapture resigningAfter(int seconds) {
        WrittenLog log = WrittenLog.of(RUNNING);
        long last = WrittenLog.START + 1000 * (log.endOffset() - 1);
        byte[] elected = Batches.control(log.endOffset(), 2, last + 3000, Control.leaderChange(2, List.of(1, 2, 3),
            List.of(2, 3)));
        String lines = line(last, "[RaftManager id=1] Registered the listener") + line(last, "Kafka version: 3.9.1")
            + line(last, "Kafka startTimeMs: " + last)
            + line(last + 1000L * seconds, "[RaftManager id=1] Completed transition to ResignedState(localId=1, epoch=1) from "
                + "Leader(localReplicaKey=ReplicaKey(id=1), epoch=1, epochStartOffset=0)");
        return WrittenCapture.of(WrittenCapture.appended(WrittenCapture.node(log, 1, 1), elected).quorumState(2, 2)
            .leaderEpochs(List.of(new long[] {1, 0}, new long[] {2, log.endOffset()}))
            .file("server.log", lines.getBytes(StandardCharsets.UTF_8)));
    }

    private static String line(long time, String text) {
        return "[" + Instant.ofEpochMilli(time).toString().replace('T', ' ').replace("Z", ",000") + "] INFO " + text
            + " (kafka.Kafka)\n";
    }

    private static WrittenCapture voterBehindBy(int seconds) {
        WrittenLog log = WrittenLog.of(RUNNING);
        WrittenLog longer = log.then("noop " + seconds);
        return WrittenCapture.of(WrittenCapture.node(longer, 1, 1), WrittenCapture.node(longer, 2, 1), WrittenCapture.node(log, 3,
            1));
    }
}
