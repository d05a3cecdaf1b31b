package kraftaudit.audit.views.incidents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import kraftaudit.audit.cli.Ran;
import kraftaudit.written.Captures;
import org.apache.commons.csv.CSVRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Incidents on real Kafka. The expected values are what a client saw, what Kafka logged, and when the signals were sent. */
class PostMortemTest {
    private static final Path FIREWALL = Captures.unpacked(Path.of("src/test/watermarks/firewall.tar.xz"))
        .resolveSibling("firewall");
    private static final long TOLERANCE_MS = 3000;

    private static Ran run(String command, String name, String... options) {
        Path folder = name.equals("firewall") ? FIREWALL.resolve("input")
            : Captures.unpacked(Path.of("src/test/incidents", name + ".tar.xz"));
        return Ran.run(Stream.concat(Stream.of(command, folder.toString()), Stream.of(options)).toArray(String[]::new));
    }

    private static long millis(String time) {
        return Instant.parse(time).toEpochMilli();
    }

    @ParameterizedTest
    @CsvSource({"orders-1, LEADER_DOWN", "orders-0, REPLICA_DOWN"})
    void anOutageLastsAsLongAsWritesFailed(String partition, String problem) throws Exception {
        List<String[]> failed = Files.readAllLines(FIREWALL.resolve("failed-writes.csv")).stream().map(line -> line.split(","))
            .filter(cells -> cells[2].equals(partition)).toList();
        CSVRecord outage = run("changes", "firewall", "--outages", "--format", "csv").csv().stream()
            .filter(row -> row.get("partition").equals(partition)).findFirst().orElseThrow();
        assertEquals(problem, outage.get("problem"));
        assertEquals(millis(failed.get(0)[0]), millis(outage.get("from")), TOLERANCE_MS);
        assertEquals(millis(failed.get(failed.size() - 1)[1]), millis(outage.get("until")), TOLERANCE_MS);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        audit     | firewall          | took no writes with acks=all, the worst of them for 55 s | no partition without a leader
        audit     | firewall          | Do that only when all nodes are up and in sync     | Restart Kafka, so that
        incidents | firewall          | controller 1 wrote 41 more records                 | stopped writing
        incidents | firewall          | topic invoices created                             | frozen or cut off
        incidents | frozen-followers  | controller 1 wrote 96 more records                 | stopped writing
        audit     | slow-clock        | node 3 was 40 s behind the others  | whether that was planned
        audit     | slow-clock        | At or before 2027-01-05 03:22:56Z, controller 2    | 03:22:16Z, controller 2
        incidents | slow-clock        | at or before 2027-01-05 03:22:56Z                  | Ended 03:22:28Z
        incidents | slow-clock        | 47 s before: topic orders created                  | 03:22:28Z
        audit     | killed-then-frozen | no writes with acks=all, the worst of them for 34 s | Before Kafka
        audit     | short-cut         | broker 1 briefly lost contact with the quorum      | 09:39:40Z
        incidents | short-cut         | At 09:39:52Z, node 3 lost contact with the quorum  | 09:39:40Z
        incidents | timed-lost        | Routine: 1 restart                                 | whether that was planned
        audit     | timed-second-dies | it waited for controller 2                         | may have been down
        """)
    void theAccountIsWhatHappened(String command, String name, String said, String notSaid) {
        String text = run(command, name).flat();
        assertTrue(text.contains(said) && !text.contains(notSaid), text);
    }

    @Test
    void theOutageTakesTheHeadlineFromAnOldWeakness() {
        Ran ran = run("audit", "frozen-followers");
        assertTrue(ran.out().startsWith("OVER") && ran.flat().contains("AT RISK No consumer group can work"), ran.out());
        assertEquals(1, ran.code());
    }

    @Test
    void theTopicFindsItsIncidentAndTheTableAgreesWithTheText() throws Exception {
        CSVRecord row = run("incidents", "firewall", "--name", "orders", "--format", "csv").csv().get(0);
        assertEquals(List.of("1", "1"), List.of(row.get("partitions_leader_down"), row.get("partitions_waiting")));
        assertEquals(78_000, Long.parseLong(row.get("lasted_ms")), TOLERANCE_MS);
        assertEquals("1", row.get("number"));
        assertTrue(run("incidents", "firewall", "--name", "orders").flat().contains("Impact orders: 2 of"));
    }

    @Test
    void theChronologyIsInTheOrderOfTime() {
        String text = run("incidents", "firewall", "--details").flat();
        assertTrue(text.matches(".*12 was killed.*had no working leader.*was fenced.*took writes again.*was unfenced.*"), text);
    }

    /** Node 1 was cut off from 09:39:34.2 to 09:39:40.4, which was too short for its broker to be fenced. */
    @Test
    void requestsThatTimedOutDateAnOutageThatLeftNoRecord() throws Exception {
        List<CSVRecord> rows = run("changes", "short-cut", "--outages", "--format", "csv").csv().stream()
            .filter(row -> millis(row.get("from")) < millis("2027-01-05T09:39:45Z")).toList();
        assertEquals(List.of("orders-1", "orders-2"), rows.stream().map(row -> row.get("partition")).sorted().toList());
        for (CSVRecord row : rows) {
            assertEquals(millis("2027-01-05T09:39:34.200Z"), millis(row.get("from")), 1000);
            assertEquals(millis("2027-01-05T09:39:40.400Z"), millis(row.get("until")), TOLERANCE_MS);
        }
    }

    /** Node 1 logged the truncations when it was back in touch. */
    @Test
    void theMessagesThatACutOffLeaderLostTakeTheHeadline() {
        Ran ran = run("audit", "short-cut");
        assertTrue(ran.flat().startsWith("LOST Partitions orders-2 and orders-1 lost 20 messages"), ran.out());
        assertEquals(1, ran.code());
    }

    /** The four nodes whose clocks were right lost their connections to node 2 at 03:22:56. */
    @Test
    void theChronologyAllowsForASlowClock() {
        String text = run("incidents", "slow-clock", "--details").flat();
        assertTrue(text.contains("03:22:56Z node 2 was killed, then or earlier 03:23:05Z controller 2 began to start"), text);
    }

    @Test
    void theTicketAllowsForASlowClockToo() {
        String text = run("incidents", "slow-clock", "--format", "markdown").flat();
        assertTrue(text.contains("## 1. Node 2 was killed. **Began:** at or before 2027-01-05 03:22:56Z"), text);
    }

    /** Broker 12 led orders-1, orders-2 and solo-1, and writes to solo-1 went on failing after it was fenced. */
    @Test
    void aPartitionThatWentOfflineIsNotRelieved() {
        String text = run("incidents", "killed-then-frozen", "--details").flat();
        assertTrue(text.matches(".*41:25Z Partition solo-1 had no leader.*41:45Z Partition solo-1 took writes again.*"), text);
    }

    /** Writes to solo-1, which has one replica, failed from 14:41:11.4 to 14:41:45.9. */
    @Test
    void theLongestOutageGoesOnWhileThePartitionIsOffline() throws Exception {
        CSVRecord row = run("incidents", "killed-then-frozen", "--format", "csv").csv().get(0);
        assertEquals(34_500, Long.parseLong(row.get("longest_client_outage_ms")), TOLERANCE_MS);
    }

    /** The times are those of the broker's own lines "shut down completed" and "Kafka Server started". */
    @Test
    void aShutdownThatNoControllerAnsweredIsAnOutageAlsoForAPartitionWithoutARecord() throws Exception {
        CSVRecord outage = run("changes", "stopped-without-controller", "--outages", "--format", "csv").csv().stream()
            .filter(row -> row.get("partition").equals("single-0")).findFirst().orElseThrow();
        assertEquals("LEADER_DOWN", outage.get("problem"));
        assertEquals(millis("2027-01-06T05:48:57.416Z"), millis(outage.get("from")), TOLERANCE_MS);
        assertEquals(millis("2027-01-06T05:49:47.354Z"), millis(outage.get("until")), TOLERANCE_MS);
    }
}
