package kraftaudit.replay;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import kraftaudit.written.Batches;
import kraftaudit.written.Checkpoints;
import kraftaudit.written.DataValues;
import kraftaudit.written.NodeDirectory;
import kraftaudit.written.WrittenLog;
import kraftaudit.written.WrittenVoter;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.ControlRecordUtils;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;

/**
 * Copies for a row of a table. The logs are {@link WrittenLog} statements: a common beginning, and after each {@code /} one of
 * the continuations a, b and c. Semicolons separate the copies. Each is one or more node ids of one digit, followed by:
 *
 * <pre>
 * a               it has that continuation
 * 0-4 8-12        it has only these segments; the ends are exclusive
 * cp=8:1          a checkpoint with that end offset and epoch; "empty" makes one without bytes, and "part" an unfinished one
 * state=2:5       the leader and epoch of quorum-state; by default the last ones of its log
 * epochs=1:8      leader-epoch-checkpoint has only this epoch and start offset
 * index=4         an index file; "timeindex" is the other kind
 * clean=4         a clean shutdown with that broker epoch
 * notes=held:60   collect saw this state of the lock at that second
 * disk=3:2        it is the second disk of node 3
 * formatted=60    it was formatted at that second
 * followed=30     after notes: a collector has followed it since that second
 * in=day1         the folder that it lies in
 * </pre>
 */
public final class WrittenCopies {

    public static final String CLUSTER = "kRaftAuditSampleClust0";

    private static final String NOTES = "kraft-audit-collect.txt";

    private WrittenCopies() {
    }

    public static Path write(Path folder, String logs, String copies) {
        String[] parts = logs.split("/");
        for (String copy : copies.split(";")) {
            List<String> words = List.of(copy.strip().split(" +"));
            WrittenLog log = WrittenLog.of(parts[0] + words.stream().filter(word -> word.matches("[a-c]"))
                .map(tail -> ";" + parts[1 + tail.charAt(0) - 'a']).collect(Collectors.joining()));
            Path home = folder.resolve(words.stream().filter(word -> word.startsWith("in=")).findFirst().orElse("in=")
                .substring("in=".length()));
            words.get(0).chars().map(Character::getNumericValue)
                .forEach(id -> node(id, log, !logs.contains("kraft 1"), words).write(home.resolve("node" + id)));
        }
        return folder;
    }

    private static NodeDirectory node(int id, WrittenLog log, boolean isStatic, List<String> words) {
        NodeDirectory node = new NodeDirectory().identity(CLUSTER, id, WrittenVoter.directory(id, 1));
        List<String> ranges = words.stream().filter(word -> word.matches("[0-9]+-[0-9]+")).toList();
        WrittenLog held = log;
        for (String range : ranges.isEmpty() ? List.of("0-" + log.endOffset()) : ranges) {
            long from = Long.parseLong(range.split("-")[0]);
            held = log.upTo(Long.parseLong(range.split("-")[1]));
            node.segment(from, held.bytes(from, Long.MAX_VALUE));
        }
        add(node, held, isStatic, "state=" + lastLeader(held) + ":" + held.lastEpoch());
        words.stream().filter(word -> word.contains("=")).forEach(word -> add(node, log, isStatic, word));
        return node;
    }

    private static int lastLeader(WrittenLog log) {
        int leader = 1;
        for (RecordBatch batch : MemoryRecords.readableRecords(ByteBuffer.wrap(log.bytes())).batches()) {
            Record first = batch.iterator().next();
            if (batch.isControlBatch() && ControlRecordType.parse(first.key()) == ControlRecordType.LEADER_CHANGE) {
                leader = ControlRecordUtils.deserializeLeaderChangeMessage(first).leaderId();
            }
        }
        return leader;
    }

    private static NodeDirectory add(NodeDirectory node, WrittenLog log, boolean isStatic, String word) {
        String[] parts = word.split("[=:]");
        IntUnaryOperator number = index -> Integer.parseInt(parts[index]);
        return switch (parts[0]) {
            case "cp" -> node.checkpoint(number.applyAsInt(1), number.applyAsInt(2),
                checkpoint(log.upTo(number.applyAsInt(1)), number.applyAsInt(2), isStatic));
            case "empty" -> node.checkpoint(number.applyAsInt(1), number.applyAsInt(2), new byte[0]);
            case "part" -> node.inLog(Checkpoints.partName(number.applyAsInt(1), number.applyAsInt(2), 1), new byte[0]);
            case "state" -> isStatic ? node.staticQuorumState(number.applyAsInt(1), number.applyAsInt(2),
                log.voters().stream().map(WrittenVoter::id).toList())
                : node.quorumState(number.applyAsInt(1), number.applyAsInt(2));
            case "epochs" -> node.leaderEpochs(List.of(new long[] {number.applyAsInt(1), number.applyAsInt(2)}));
            case "index", "timeindex" -> node.inLog("0".repeat(20 - parts[1].length()) + parts[1] + "." + parts[0], new byte[0]);
            case "clean" -> node.file(".kafka_cleanshutdown", bytes("{\"version\":0,\"brokerEpoch\":" + parts[1] + "}"));
            case "notes" -> node.file(NOTES, notes(parts[1], at(number.applyAsInt(2))));
            case "disk" -> node.identity(CLUSTER, number.applyAsInt(1),
                WrittenVoter.directory(number.applyAsInt(1), number.applyAsInt(2)));
            case "formatted" -> node.file("bootstrap.checkpoint",
                Checkpoints.fixed(0, 0, at(number.applyAsInt(1)).toEpochMilli(), DataValues.metadataVersion(21)));
            case "followed" -> node.file(NOTES,
                Batches.join(node.bytes(NOTES), bytes(" followed-since " + at(number.applyAsInt(1)) + "\n")));
            case "in" -> node;
            default -> throw new IllegalArgumentException(word);
        };
    }

    private static byte[] checkpoint(WrittenLog below, int epoch, boolean isStatic) {
        long time = WrittenLog.START + 1000 * (below.endOffset() - 1);
        return isStatic ? Checkpoints.fixed(epoch, time, time, DataValues.metadataVersion(21))
            : Checkpoints.dynamic(epoch, time, time, below.voters(), DataValues.metadataVersion(21));
    }

    private static Instant at(int second) {
        return Instant.ofEpochMilli(WrittenLog.START).plusSeconds(second);
    }

    private static byte[] notes(String lock, Instant time) {
        String look = " at " + time + "\n lock " + lock + "\n";
        return bytes("kraft-audit collect 1\nhost kafka\ndirectory /var/lib/kafka\n" + look
            + "/__cluster_metadata-0/00000000000000000000.log read " + time + "\n/__cluster_metadata-0/quorum-state read " + time
            + "\n" + look);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
