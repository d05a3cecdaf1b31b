package kraftaudit.audit.collect;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import kraftaudit.audit.Auditing;
import kraftaudit.audit.verdict.compliance.Retimed;
import kraftaudit.reader.collect.Collector;
import kraftaudit.reader.collect.Notice;
import kraftaudit.written.Checkpoints;
import kraftaudit.written.ControllerLines;
import kraftaudit.written.DataValues;
import kraftaudit.written.NodeDirectory;
import kraftaudit.written.RotatingLog;
import kraftaudit.written.WrittenBatch;
import kraftaudit.written.WrittenLog;
import org.apache.kafka.common.utils.Utils;

/**
 * Three controllers on a simulated clock, each with the real collector. In {@code live}, Kafka's retention applies. In
 * {@code own}, Kafka keeps all of its files, which makes them the reference.
 */
final class CalendarQuorum implements AutoCloseable {
    static final List<Integer> NODES = List.of(1, 2, 3);
    private static final String CLUSTER = "kRaftAuditSampleClust0";
    private static final int SEGMENT_RECORDS = 40;

    private final Path folder;
    private final Map<Integer, Collector> collectors = new HashMap<>();
    private final Map<Integer, List<RotatingLog>> textLogs = new HashMap<>();
    private final NavigableMap<Long, byte[]> batches = new TreeMap<>();
    private WrittenLog log = WrittenLog.of("static 1 2 3");
    private final NavigableMap<Long, Checkpoint> checkpoints = new TreeMap<>();
    private Instant now;
    private int leader = 1;

    private record Checkpoint(int epoch, Instant time) {
    }

    CalendarQuorum(Path folder, Instant start, ZoneOffset zone, RotatingLog.Way rotation) throws IOException {
        this.folder = folder;
        now = start;
        for (int node : NODES) {
            textLogs.put(node, List.of(new RotatingLog(home("live", node).resolve("logs/server.log"), zone, rotation, 12),
                new RotatingLog(home("own", node).resolve("logs/server.log"), zone, rotation, Integer.MAX_VALUE)));
            say(node, ControllerLines.start(node, CLUSTER, now));
        }
        append("lead 1 + kraft 1 + voters 1 2 3; mv 21; noop 2");
        sayRoles();
    }

    Instant now() {
        return now;
    }

    Path evidence() {
        return folder.resolve("evidence");
    }

    /** Moves the clock to a time at which the quorum writes a record and a checkpoint. */
    void idleUntil(Instant time) throws IOException {
        now = time;
        append("noop");
        checkpoints.put(log.endOffset(), new Checkpoint(log.lastEpoch(), now));
        for (int node : NODES) {
            say(node, ControllerLines.checkpoint(node, log.endOffset(), log.lastEpoch()));
        }
    }

    void elect() throws IOException {
        now = now.plusSeconds(3);
        for (int node : NODES) {
            say(node, node == leader ? ControllerLines.deposed(leader, log.lastEpoch(), log.lastEpoch() + 1)
                : ControllerLines.detached(node, leader, log.lastEpoch()));
        }
        leader = leader % NODES.size() + 1;
        append("lead " + leader + "; noop 2");
        sayRoles();
    }

    void restartFollower(boolean isKilled) throws IOException {
        int node = leader % NODES.size() + 1;
        if (!isKilled) {
            say(node, ControllerLines.stop(node));
        }
        now = now.plusSeconds(20);
        say(node, ControllerLines.start(node, CLUSTER, now));
        say(node, ControllerLines.role(node, leader, log.lastEpoch(), 0));
    }

    void change(String statements) {
        now = now.plusSeconds(1);
        append(statements + "; noop 2");
    }

    void addAndRemoveVoter() throws IOException {
        long added = log.endOffset();
        change("voters 1 2 3 4; noop; voters 1 2 3");
        for (int node : NODES) {
            say(node, ControllerLines.voters(node, List.of(1, 2, 3, 4), added));
            say(node, ControllerLines.voters(node, NODES, added + 2));
        }
    }

    /** Only the leader and its collector get these records, before another leader takes over. */
    void lose(String statements) throws Exception {
        long end = log.endOffset();
        change(statements);
        collect(leader);
        log = log.upTo(end);
        batches.tailMap(end).clear();
        elect();
    }

    void collect(int node) throws Exception {
        Path home = home("live", node);
        write(node, home, Math.max(0, log.endOffset() / SEGMENT_RECORDS - 2) * SEGMENT_RECORDS);
        if (!collectors.containsKey(node)) {
            collectors.put(node, new Collector(evidence().resolve("host" + node), List.of(home.resolve("data")),
                Optional.of(home.resolve("logs")), Optional.of(0L)));
        }
        assertEquals(List.of(),
            collectors.get(node).follow(now).stream().filter(notice -> notice.kind() != Notice.Kind.EVENT).toList());
    }

    void collectAll() throws Exception {
        for (int node : NODES) {
            collect(node);
        }
    }

    Path writeOwnFiles() throws IOException {
        for (int node : NODES) {
            write(node, home("own", node), 0);
        }
        return folder.resolve("own");
    }

    private void append(String statements) {
        long end = log.endOffset();
        log = log.then(statements);
        for (WrittenBatch batch : log.batches().stream().filter(any -> any.baseOffset() >= end).toList()) {
            batches.put(batch.baseOffset(), Retimed.of(new NodeDirectory().segment(0, batch.bytes()),
                offset -> now.toEpochMilli() - WrittenLog.START - 1000 * offset).bytes(Auditing.SEGMENT));
        }
    }

    private void write(int node, Path home, long start) throws IOException {
        NodeDirectory directory = log.node(CLUSTER, node, leader).without(Auditing.SEGMENT);
        for (long base = start; base < log.endOffset(); base += SEGMENT_RECORDS) {
            directory.segment(base, batches.subMap(base, base + SEGMENT_RECORDS).values().toArray(byte[][]::new));
        }
        Utils.delete(home.resolve("data").toFile());
        Path metadata = directory.write(home.resolve("data")).resolve("__cluster_metadata-0");
        for (long end : checkpoints.descendingKeySet().stream().limit(3).toList()) {
            int epoch = checkpoints.get(end).epoch();
            long time = checkpoints.get(end).time().toEpochMilli();
            byte[] bytes = Checkpoints.dynamic(epoch, time, time, log.upTo(end).voters(), DataValues.metadataVersion(21));
            Files.setLastModifiedTime(Files.write(metadata.resolve(Checkpoints.name(end, epoch)), bytes),
                FileTime.fromMillis(time));
        }
    }

    private void sayRoles() throws IOException {
        long epochStart = log.leaderEpochs().get(log.leaderEpochs().size() - 1)[1];
        for (int node : NODES) {
            say(node, ControllerLines.role(node, leader, log.lastEpoch(), epochStart));
        }
    }

    private void say(int node, List<String> messages) throws IOException {
        for (RotatingLog file : textLogs.get(node)) {
            file.write(now, messages);
        }
    }

    private Path home(String kind, int node) {
        return folder.resolve(kind).resolve("host" + node);
    }

    /** Ends the collectors without a last round. Each starts again with its next round. */
    void killCollectors() throws IOException {
        for (Collector collector : collectors.values()) {
            collector.close();
        }
        collectors.clear();
    }

    @Override
    public void close() throws IOException {
        killCollectors();
    }
}
