package kraftaudit.audit.views.incidents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.KraftAudit;
import kraftaudit.audit.answers.Moment;
import kraftaudit.audit.cli.Ran;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.Partitions;
import kraftaudit.replay.state.Value;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Captures whose history is easy to get wrong. */
class ClusterHistoryTest {
    private static final String NIGHT = "night-of-trouble";

    private static Ran run(String sample, String command) {
        return Ran.run(Stream.concat(Stream.of(command.split(" ")), Stream.of(Captures.folder(sample).toString()))
            .toArray(String[]::new));
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', textBlock = """
        no-checkpoint-at-start   | audit | 0 | 1 min 4 s | no partition was without
        no-checkpoint-at-start   | changes --outages --name orders | 0 | ended: broker 1 unfenced | every partition
        no-checkpoint-at-start   | changes --at 193 | 0 | deleted; no copy has its name | lost its leader
        no-checkpoint-at-start   | state --at 134 --kind topic | 0 | orders 3 partitions | Nothing
        unclean-without-gap      | audit | 1 | t-0 may have lost messages in an unclean leader election | No problem found
        unclean-without-gap      | audit | 1 | Kafka elected broker 12, which was not in sync | Before the election
        three-days-offline       | incidents | 0 | for at least 3 d, until the files end | No incident
        jbod-removed             | audit | 1 | Partition orders-1 is offline after node 1 lost a log directory | always
        checkpoints-only         | audit --details | 3 | Partition leaders unknown | shows no partition without a leader
        changes-on-both-sides    | changes --kind topic,acl | 0 | topic billing created | Nothing
        elections                | changes --at 198 | 0 | reassignment cancelled | done
        elections                | changes --at 201 | 0 | got the unclean leader 3 | again
        settings-and-acls        | changes --outages | 0 | 1 is assumed | fewer replicas in sync
        settings-and-acls        | changes --kind config --name orders | 0 | log.retention.ms set to 60000 | reporter
        cluster-id-not-persisted | audit | 1 | has no cluster.id | recover
        deleted-segments         | audit | 0 | UNCERTAIN The audit needs files from a majority | iolation
        migrated-quota           | audit | 1 | Migration dual write | C11
        foreign-record-at-key-30 | audit --details | 0 | NOTE F08 | F07 BROKEN
        """)
    void saysWhatHappened(String find, String command, int code, String said, String notSaid) {
        Ran ran = run(find, command);
        assertTrue(ran.flat().contains(said) && !ran.flat().contains(notSaid), ran.out());
        assertEquals(code, ran.code(), ran.out());
    }

    @Test
    void aReplicaThatFlapsIsOneOutage() throws Exception {
        assertEquals(1, run("isr-flap", "changes --outages --format csv").csv().stream()
            .filter(row -> row.get("problem").equals("BELOW_MIN_ISR")).count());
    }

    @Test
    void aKilledBrokerWasOnlineBefore() throws Exception {
        assertEquals(List.of("online", "fenced"), run("brokers-before-the-log", "timeline --format csv").csv().stream()
            .filter(row -> row.get("lane").equals("broker 13")).map(row -> row.get("label")).limit(2).toList());
    }

    /** Its about.md has the offsets. Three of the four unclean leaders were the last leader returning. */
    @Test
    void theNightIsOneIncidentAndItsEndAnother() throws Exception {
        assertEquals(List.of("UNCLEAN_ELECTION PROVEN 12;13 4 15 1 3", "PARTITIONS_OFFLINE UNPROVEN 11;12;13 21 0 0 0",
                "UNEXPLAINED_RESTART PROVEN  0 0 0 0"),
            run(NIGHT, "incidents --format csv").csv().stream().filter(row -> row.get("planned").equals("false"))
                .map(row -> Stream.of("kind", "status", "brokers", "partitions_offline", "partitions_below_min_isr",
                "unclean_leaders", "last_leaders_returned")
                    .map(row::get).collect(Collectors.joining(" "))).toList());
        assertEquals(1, run(NIGHT, "incidents --format csv --until 09:10 --topic drafts").csv().size());
    }

    /** The first two moments lie before the oldest checkpoint. */
    @ParameterizedTest
    @CsvSource({"1, 283, ''", "2, 322, ''", "2, 322, node3", "3, 444, node1"})
    void partitionsAreAsTheLiveClusterSaid(int moment, String highWatermark, String copy) throws Exception {
        Path sample = Samples.folder("short-retention");
        Map<String, String> told = new HashMap<>();
        Ran.run("state", "--format", "csv", "--at", highWatermark, sample.resolve(copy).toString()).csv()
            .forEach(row -> told.put(row.get("name") + " " + row.get("attribute"), row.get("value").replace(" ", "")));
        Matcher live = Pattern.compile("Topic: (orders|payments)\tPartition: (.)\tLeader: (\\w+)\tReplicas: (\\S+)")
            .matcher(Files.readString(sample.resolve("live/" + moment + "/topics.txt")));
        int compared = 0;
        for (; live.find(); compared++) {
            String partition = live.group(1) + "-" + live.group(2);
            String leader = told.get(partition + " leader");
            assertEquals(live.group(4), told.get(partition + " replicas"));
            assertTrue(leader.equals(live.group(3)) || moment == 1 && leader.equals("unknown"), partition + ": " + leader);
        }
        assertEquals(8, compared);
        assertEquals("ALLOWREADfrom*", told.get("topic orders User:alice"));
        assertTrue(Ran.run("audit", "--details", sample.resolve(copy).toString()).flat()
            .contains("2 partitions offline (payments), 6 below min ISR"));
    }

    @Test
    void aChangeKeepsItsValues() throws Exception {
        try (KraftAudit capture = KraftAudit.read(Samples.folder(NIGHT))) {
            List<Change> kept = new ArrayList<>();
            List<Value> leaders = new ArrayList<>();
            capture.changes(capture.clusters().get(0), Moment.parse("0"), Moment.END, logged -> {
                kept.add(logged.change());
                leaders.add(logged.change().entity().value(Partitions.LEADER));
            });
            assertEquals(284, kept.size());
            assertEquals(leaders, kept.stream().map(change -> change.entity().value(Partitions.LEADER)).toList());
        }
    }
}
