package kraftaudit.audit.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kraftaudit.written.Batches;
import kraftaudit.written.DataValues;
import kraftaudit.written.NodeDirectory;
import kraftaudit.written.Samples;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.RegisterBrokerRecord;
import org.apache.kafka.common.metadata.RemoveTopicRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code changes} and {@code state} of a small log whose changes are known. */
class ChangesCommandTest {
    private static final long MIDNIGHT = 1_796_083_200_000L;
    private static final Uuid ORDERS = new Uuid(7, 7);

    @TempDir
    private Path folder;
    private long offset;

    private byte[] batch(long minute, ApiMessage... records) {
        ApiMessageAndVersion[] versions = List.of(records).stream().map(record -> new ApiMessageAndVersion(record, (short) 0))
            .toArray(ApiMessageAndVersion[]::new);
        byte[] batch = Batches.data(offset, 1, MIDNIGHT + 60_000 * minute, versions);
        offset += records.length;
        return batch;
    }

    private static PartitionRecord partition(int id) {
        return new PartitionRecord().setTopicId(ORDERS).setPartitionId(id).setReplicas(List.of(1, 2)).setIsr(List.of(1, 2))
            .setLeader(1).setLeaderEpoch(0)
            .setPartitionEpoch(0);
    }

    private static PartitionChangeRecord change(int id) {
        return new PartitionChangeRecord().setTopicId(ORDERS).setPartitionId(id);
    }

    private static ConfigRecord setting(String topic, String name, String value) {
        return new ConfigRecord().setResourceType((byte) 2).setResourceName(topic).setName(name).setValue(value);
    }

    /** A topic, a broken leader for five minutes, settings, a record that nobody knows, and the end of the topic. */
    @BeforeEach
    void write() throws IOException {
        new NodeDirectory().segment(0,
            batch(0, new RegisterBrokerRecord().setBrokerId(1).setIncarnationId(new Uuid(1, 1)).setFenced(false)),
            batch(1, new TopicRecord().setName("orders").setTopicId(ORDERS), setting("orders", "retention.ms", "604800000"),
            partition(0), partition(1)),
            batch(2, setting("orders", "retention.ms", "3600000"), setting("orders", "ssl.key.password", "secret-one")),
            batch(3, change(0).setLeader(-1), change(1).setIsr(List.of(2)).setLeader(2)),
            batch(4, setting("orders", "ssl.key.password", "secret-two")),
            batch(8, change(0).setLeader(2)),
            Batches.data(offset++, 1, MIDNIGHT + 9 * 60_000, DataValues.hex("016300010203")),
            batch(10, new RemoveTopicRecord().setTopicId(ORDERS))).write(folder.resolve("node1"));
    }

    private List<String> changes(String... options) {
        String[] args = new String[options.length + 2];
        args[0] = "changes";
        System.arraycopy(options, 0, args, 1, options.length);
        args[args.length - 1] = folder.toString();
        Ran ran = Ran.run(args);
        assertEquals(0, ran.code(), ran.err());
        return ran.out().lines().filter(line -> !line.isBlank()).map(String::strip).toList();
    }

    @Test
    void everyChangeIsASentence() {
        List<String> lines = changes();
        assertTrue(lines.contains("00:01:00  1         topic orders created: 2 partitions, 2 replicas, retention.ms=604800000"),
            lines::toString);
        assertTrue(lines.contains("00:02:00  5         topic orders: retention.ms 604800000 → 3600000"), lines::toString);
        assertTrue(lines.contains("00:10:00  12        topic orders deleted: 2 partitions"), lines::toString);
        assertTrue(lines.stream().anyMatch(line -> line.contains("record type 99: not understood")), lines::toString);
    }

    @Test
    void secretsAreHiddenAndTheirChangesShown() {
        String all = String.join(" ", changes("--details")) + changes("--format", "csv") + changes("--format", "json")
            + changes("--net", "--until", "9");
        assertFalse(all.contains("secret-"), all);
        assertTrue(all.contains("ssl.key.password (redacted) → (redacted) (another value)"), all);
    }

    @Test
    void periodsAndFilters() {
        assertEquals(4, changes("--since", "00:02", "--until", "00:02").size() - 1,
            "the day, what is unproven, and two settings");
        assertEquals(List.of("00:02:00  5         topic orders: retention.ms 604800000 → 3600000"),
            changes("--kind", "config", "--since", "00:02", "--until", "00:03").stream()
            .filter(line -> line.contains("retention")).toList());
        assertTrue(changes("--name", "payments").contains("Nothing that matches these options changed."));
        assertTrue(changes("--broker", "2", "--since", "00:03", "--until", "00:03").toString()
            .contains("1 partition lost its leader, 1 got another leader"), "those that it has a replica of");
    }

    @Test
    void theNetDifferenceLeavesOutWhatWasUndone() {
        assertFalse(changes("--net", "--since", "1").toString().contains("orders"), "made and deleted");
        List<String> until = changes("--net", "--since", "5", "--until", "12");
        assertTrue(until.contains("topic orders: retention.ms 604800000 → 3600000; ssl.key.password set to (redacted)"),
            until::toString);
    }

    @Test
    void outagesSayWhenAndWhatEndedThem() {
        List<String> lines = changes("--outages");
        assertEquals("1 partition had no leader for 5 min from 2026-12-01 00:03:00Z.", lines.stream().filter(line ->
            line.contains("had no leader")).findFirst().orElseThrow().strip());
        assertEquals("Not examined: 1 record that this release does not understand.", lines.get(1));
        assertTrue(lines.contains("2026-12-01 00:03:00Z to 2026-12-01 00:08:00Z (5 min): 1 partition with no leader: orders-0"),
            lines::toString);
        assertTrue(lines.contains("ended: got a leader, 2"), lines::toString);
        assertEquals("\"\",orders-0,NO_LEADER,2026-12-01T00:03:00.000Z,7,2026-12-01T00:08:00.000Z,10,300000,,\"got a leader, 2\","
            + "2026-12-01T00:03:00.000Z",
            changes("--outages", "--format", "csv").get(1));
    }

    @Test
    void theStateKeepsTheRecordThatSetEachValue() {
        Ran ran = Ran.run("state", "--at", "00:05", "--format", "csv", "--name", "orders", folder.toString());
        assertTrue(ran.lines()
            .contains("\"\",config,topic orders,retention.ms,3600000,5,1,2026-12-01T00:02:00.000Z,UNPROVEN,false"),
            ran.out());
        assertTrue(ran.lines().contains("\"\",partition,orders-0,leader,none,7,1,2026-12-01T00:03:00.000Z,UNPROVEN,false"),
                ran.out());
        assertTrue(Ran.run("state", folder.toString()).out().contains("Brokers")
            && !Ran.run("state", folder.toString()).out().contains("orders"));
    }

    @Test
    void thePackageHoldsBothTablesWhenAsked(@TempDir Path out) throws IOException {
        Path written = out.resolve("case");
        Ran ran = Ran.run("audit", "--output", written.toString(), "--with-state", "--with-changes", folder.toString());
        assertEquals("", ran.err());
        assertEquals(Ran.run("state", "--format", "csv", folder.toString()).out(),
            Files.readString(written.resolve("state.csv")));
        assertEquals(Ran.run("changes", "--format", "csv", folder.toString()).out(),
            Files.readString(written.resolve("changes.csv")));
        String manifest = Files.readString(written.resolve("manifest.json"));
        assertTrue(manifest.contains("state.csv") && manifest.contains("changes.csv") && manifest.contains("changes.txt"),
            manifest);
        assertEquals(2, Ran.run("audit", "--with-state", folder.toString()).code(), "without a package there is no place for it");
    }

    /** "Nothing changed" would be wrong for a time that the copies do not cover. */
    @Test
    void periodsOutsideOfTheLogAreNamed() {
        String later = "The log ends at 2026-12-01 00:10:00Z: what happened later is not in these copies.";
        assertTrue(changes("--since", "2027-01-01").contains(later));
        assertTrue(changes("--until", "00:20").contains(later));
        assertFalse(changes("--until", "00:10:00").contains(later));
        assertFalse(changes().toString().contains("The log ends"));
        assertTrue(changes("--since", "00:05", "--until", "00:02").contains("This period ends before it begins."));
        assertTrue(Ran.run("state", "--at", "2026-03-01", folder.toString()).out()
            .contains("The log begins at 2026-12-01 00:00:00Z, which is later."));
        assertTrue(Ran.run("state", "--at", "00:30", folder.toString()).flat().contains(later));
    }

    /** A cluster that split has two histories. */
    @Test
    void aSplitQuorumIsNamed() {
        String sample = Samples.folder("split-quorum").toString();
        String split = "Two quorums committed different records: ";
        assertTrue(Ran.run("changes", sample).flat().contains(split + "the changes of both are listed"));
        assertTrue(Ran.run("changes", sample).out().contains("688       only on node1 and node2: controller 1 leads the quorum"));
        assertTrue(Ran.run("state", sample).flat().contains(split + "this is the state of node3, node4, node5; "));
        assertFalse(changes().toString().contains("Two quorums"));
    }

    /** As in a log whose TopicRecord was lost with a damaged batch. */
    @Test
    void aTopicWithoutItsRecordHasPartitions(@TempDir Path other) throws IOException {
        offset = 0;
        new NodeDirectory().segment(0, batch(0, partition(0), partition(1))).write(other);
        Ran ran = Ran.run("state", other.toString());
        assertEquals(0, ran.code(), ran.err());
        assertTrue(ran.out().contains(ORDERS + "-1") && ran.out().contains("only this id is known"), ran.out());
    }

    @Test
    void kindsMayBeSeveral() {
        assertEquals(changes("--kind", "config"), changes("--kind", "Configs"));
        assertEquals(changes("--name", "orders"), changes("--topic", "orders"));
        String refused = Ran.run("changes", "--kind", "setting", folder.toString()).err();
        assertTrue(refused.contains("expected one of cluster, feature, "), refused);
    }

    @Test
    void wrongUseIsOneLine() {
        assertEquals(new Ran(2, "", "kraft-audit: invalid value for option '--at': expected an offset, a time "
            + "(2026-12-01T02:13Z, 02:13, -15m) or 'end', got 'now'\n"),
            Ran.run("state", "--at", "now", Samples.folder("reconfiguration").toString()));
        assertEquals(2, Ran.run("changes", "--net", "--outages", Samples.folder("reconfiguration").toString()).code());
    }
}
