package kraftaudit.audit.views.incidents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.facts.account.Accounts;
import kraftaudit.reader.archive.ArchiveLimits;
import kraftaudit.reader.archive.Archives;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.capture.CaptureFinder;
import kraftaudit.replay.account.facts.Evidence;
import kraftaudit.replay.account.facts.Fault;
import kraftaudit.replay.account.facts.IncidentAccount;
import kraftaudit.replay.account.facts.NodeState;
import kraftaudit.written.Captures;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/**
 * Incidents on real Kafka that release 0.8.0 told wrongly. The expected values are from the {@code truth.json} of each capture:
 * when the faults were played, and what a client saw. A name with {@code -2} is the same run with whole text logs.
 */
@Slow
class AccountCasesTest {
    private static String folder(String name) {
        return Captures.unpacked(Path.of("src/test/resources/account", name + ".tar.xz")).toString();
    }

    private static JsonNode account(String name) throws Exception {
        return Ran.run("incidents", "--format", "json", folder(name)).json().path("clusters").get(0).path("account");
    }

    private static void assertHolds(JsonNode interval, String time) {
        Instant truth = Instant.parse("2027-01-08T" + time + "Z");
        assertFalse(Instant.parse(interval.path("earliest").asString()).isAfter(truth), interval + " " + time);
        assertFalse(Instant.parse(interval.path("latest").asString()).isBefore(truth), interval + " " + time);
    }

    @ParameterizedTest
    @CsvSource({
        "acknowledged-messages-lost, 3, CUT_OFF, 10:59:09.1", "acknowledged-messages-lost-2, 3, CUT_OFF, 10:59:09.1",
        "replication-cut-blames-victim, 1, CUT_OFF, 10:30:34.1", "replication-cut-blames-victim-2, 1, CUT_OFF, 10:30:34.1",
        "broker-dies-without-quorum, 3, FROZEN, 11:01:59.3", "broker-dies-without-quorum, 11, DEAD, 11:02:09.3",
        "broker-dies-without-quorum-2, 11, DEAD, 11:02:09.35", "wrong-voter-removed, 2, DEAD, 11:12:06.05",
        "wrong-voter-removed, 4, DEAD, 11:12:45.15", "outage-begins-when-fenced, 12, FROZEN, 10:40:43.95",
        "outage-begins-when-fenced, 13, DEAD, 10:41:31.4", "backlog-called-leaderless, 2, DEAD, 11:16:36.15"})
    void aFaultHasItsNodeItsStateAndItsTime(String name, int node, String state, String time) throws Exception {
        JsonNode fault = account(name).path("nodes").valueStream().filter(one -> one.path("node").asInt() == node)
            .filter(one -> one.path("states").toString().contains(state)).findFirst().orElseThrow();
        assertHolds(fault.path("from"), time);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        replication-cut-blames-victim   | [1]  | []
        broker-dies-without-quorum      | [11] | [NOBODY_COULD_FENCE [3], NO_VOTER_TO_SPARE [2]]
        wrong-voter-removed             | [4]  | [OTHER_VOTER_REMOVED [3], NO_VOTER_TO_SPARE [2]]
        dead-quorum-called-at-risk      | [3]  | [ROLLED_TOO_EARLY [2]]
        acknowledged-messages-lost-2    | [3]  | [NOBODY_COULD_FENCE []]
        """)
    void theWorstIncidentHasTheCauseThatWasPlayed(String name, String cause, String factors) throws Exception {
        JsonNode incident = account(name).path("incidents").get(0);
        assertEquals(cause, incident.path("cause").path("nodes").toString());
        assertEquals(factors, incident.path("factors").valueStream()
            .map(factor -> factor.path("kind").asString() + " " + factor.path("nodes")).toList().toString());
    }

    /** Nobody needs a controller that is no voter, so its fault is only listed with the incident. */
    @Test
    void aFaultThatDidNoHarmLeavesReplicationAsTheCause() throws Exception {
        IncidentAccount cut;
        try (Archives archives = new Archives(ArchiveLimits.DEFAULT)) {
            Capture found = CaptureFinder.findGiven(archives.given(List.of(Path.of(folder("replication-cut-blames-victim")))));
            cut = Accounts.incidents(CaptureLoader.load(found, Pipe.Settings.defaults(), CaptureLoader.Progress.NONE)
                .analyses().getFirst()).getFirst();
        }
        Fault other = Fault.of(7, Set.of(NodeState.DEAD), cut.span(), Evidence.proven(0), Optional.empty());
        IncidentAccount both = new IncidentAccount(cut.span(), cut.time(), cut.triggers(), cut.factors(), cut.impact(),
            cut.losses(), List.of(other, cut.faults().getFirst()), cut.quorum(), cut.partitions(), cut.voterChanges(),
            cut.lostChanges(), cut.milestones(), cut.unseen());
        assertEquals(List.of(1), Accounts.ofReplication(both).orElseThrow().nodes());
    }

    /** Broker 12 was cut off from the other nodes, but not from the clients. */
    @Test
    void itIsOpenWhetherClientsUsedABrokerThatWasFencedUnawares() {
        Path histories = Captures.unpacked(Path.of("src/test/resources/played-histories.tar.xz"));
        Ran pages = Ran.run("incidents", "--details", histories.resolve("3.9.1-16/short").toString());
        assertTrue(pages.flat().contains("may have had no working leader"), pages.out());
        assertTrue(pages.flat().contains("Whether clients went on using broker 12."), pages.out());
    }

    /** The only node was elected at 09:03:23, and then its broker could not load a key store. Two more starts failed. */
    @Test
    void aFirstStartThatLedAndFailedIsTheCause() throws Exception {
        JsonNode incident = account("first-starts-fail").path("incidents").get(0);
        assertEquals("[\"DEAD\"]", incident.path("cause").path("states").toString());
        assertTrue(incident.path("from").path("earliest").asString().compareTo("2027-01-10T09:03:23") > 0, incident::toString);
        // The third start was elected too, and committed offsets 14 to 20 at 09:03:35.
        assertTrue(account("first-starts-fail").path("quorum").get(0).path("until").path("earliest").asString()
            .compareTo("2027-01-10T09:03:36") < 0);
        Ran page = Ran.run("incidents", "--details", folder("first-starts-fail"));
        assertEquals(1, page.lines().stream().filter(line -> line.contains("node 1 failed to start at")).count(), page.out());
    }

    @Test
    void aLossHasItsOffsetsAndItsLeaderAndFailsTheAudit() throws Exception {
        JsonNode loss = account("acknowledged-messages-lost-2").path("losses").get(0);
        assertEquals("[\"clicks-2\"] 29 85 57 3", Stream.of("partitions", "firstOffset", "lastOffset", "count", "leader")
            .map(field -> loss.path(field).toString()).collect(Collectors.joining(" ")));
        assertHolds(loss.path("written"), "10:59:09.288");
        assertHolds(loss.path("written"), "10:59:37.948");
        Ran audit = Ran.run("audit", folder("acknowledged-messages-lost-2"));
        assertTrue(audit.flat().contains("LOST Partitions") && audit.flat().contains("clicks-2, offsets 29 to 85"), audit.out());
        assertEquals(1, audit.code());
    }

    /** The short logs of release 0.8.0 have no line about a truncation. */
    @Test
    void aLossIsPossibleWhereNoLogWouldShowIt() throws Exception {
        assertTrue(account("acknowledged-messages-lost").path("losses").valueStream()
            .anyMatch(loss -> !loss.path("certain").asBoolean() && loss.path("partitions").toString().contains("clicks-2")));
        assertTrue(Ran.run("incidents", "--details", folder("acknowledged-messages-lost")).flat().contains("Lost Not known"));
    }

    @ParameterizedTest
    @CsvSource({"payments-0, 10:31:35.9", "payments-1, 10:31:19.1", "payments-2, 10:31:18.2"})
    void aFaultOfReplicationIsAnOutageFromItsStart(String partition, String end) throws Exception {
        List<JsonNode> spells = account("replication-cut-blames-victim-2").path("partitions").valueStream()
            .filter(spell -> spell.path("partitions").toString().contains(partition))
            .filter(spell -> spell.path("from").path("latest").asString().compareTo("2027-01-08T10:30") > 0).toList();
        assertHolds(spells.getFirst().path("from"), "10:30:34.1");
        assertEquals(Instant.parse("2027-01-08T" + end + "Z").toEpochMilli(),
            Instant.parse(spells.getLast().path("until").path("latest").asString()).toEpochMilli(), 3000);
    }

    @Test
    void theFirstScreenNamesTheBrokerThatTheFailedLinksShare() {
        String screen = Ran.run("audit", folder("replication-cut-blames-victim")).flat();
        assertTrue(screen.contains("node 1 froze or could not replicate with brokers 2 and 3"), screen);
        assertFalse(screen.contains("Node 3 fell out of sync"), screen);
    }

    /** The leader committed until it was killed at 11:16:36.1, and the next one was elected at 11:16:43. */
    @Test
    void aBacklogIsNoTimeWithoutCommits() throws Exception {
        JsonNode stopped = account("backlog-called-leaderless").path("quorum").valueStream()
            .filter(spell -> spell.path("state").asString().equals("NO_COMMITS")).findFirst().orElseThrow();
        assertHolds(stopped.path("from"), "11:16:36.1");
        assertTrue(stopped.path("from").path("earliest").asString().compareTo("2027-01-08T11:16:30") > 0, stopped.toString());
    }

    @Test
    void aStoppedFollowerMakesCommitsLateIfTheOtherIsBehind() {
        String text = Ran.run("incidents", "--details", folder("late-commits-blamed-on-burst")).flat();
        assertTrue(text.matches(".*Cause At 10:47:1[12]Z, controller 3 was stopped.*") && !text.contains("a burst"), text);
    }

    @Test
    void slowTransitionsShowASlowDisk() throws Exception {
        assertEquals(List.of(0, 1, 2), account("slow-storage").path("nodes").valueStream()
            .filter(fault -> fault.path("states").toString().contains("SLOW_DISK")).map(fault -> fault.path("node").asInt())
            .distinct().sorted().toList());
    }

    @Test
    void aHealthyUpgradeRaisesNoAlarm() throws Exception {
        assertEquals(0, account("healthy-upgrade-alarms").path("incidents").size());
        String screen = Ran.run("audit", "--running", folder("healthy-upgrade-alarms")).flat();
        assertTrue(screen.startsWith("No problem found"), screen);
    }

    /** Each pattern is for the first screen, up to its facts about the cluster. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        wrong-voter-removed          | OVER .*controller 4 was killed.* And .*controller 3 was removed.*no voter to spare.*
        dead-quorum-called-at-risk   | DOWN The quorum has committed nothing for at least 1 min.*Start controller 3.*
        broker-dies-without-quorum   | OVER .*broker 11 was killed.*2 partitions of payments.*nobody could fence.*3 froze.*
        broker-dies-without-quorum   | .*at 11:02:00Z, controller 3 froze.*OVER At \\S+ 11:02:00Z, controller 3 froze. The quo.*
        backlog-called-leaderless    | (?!.*no working leader).*The quorum committed late for.*
        outage-begins-when-fenced    | OVER At 2027-01-08 10:41:31Z, broker 13 was killed(?!.*10:41:46).*
        late-commits-blamed-on-burst | OVER The quorum committed late.*controller 3 was stopped. The quorum committed late.*
        port-note-above-stall        | OVER [^W]*committed nothing for 23 s(?!.*Restart).*UNCERTAIN Broker 11 advertises.*
        slow-storage                 | DOWN [^.]*took seconds for each write to the disk(?!.*reach each other).*
        wiped-at-each-start          | Node 1 came back with a new cluster id twice.*
        """)
    void theFirstScreenTellsWhatWasPlayed(String name, String pattern) {
        String screen = Ran.run("audit", folder(name)).flat().split(" Cluster \\S{22}, ")[0];
        assertTrue(screen.matches(pattern), screen);
    }

    /** The quorum went on committing for 16 s after node 1 was killed, until node 3 froze. */
    @Test
    void withoutTheFrozenLeaderAnEarlierKillIsNotBlamedForTheQuorum() {
        String copies = folder("killed-then-leader-frozen") + "/killed-then-leader-frozen";
        String screen = Ran.run("audit", copies + "/node1.tar", copies + "/node2.tar").flat();
        assertTrue(screen.matches("OVER [^.]*node 3 .*OVER At \\S+ 12:55:36Z, node 1 was killed, or lost power\\. 3 .*"),
            screen);
    }

    /** Node 3 led orders-1, and its text log does not show that it was frozen. */
    @Test
    void aLeaderThatMayHaveBeenFrozenLeavesTheReadsOpen() {
        String page = Ran.run("incidents", "--details", folder("killed-then-leader-frozen")).flat();
        assertTrue(page.contains("for certain, partition orders-2 had no working leader for 7 s"), page);
        assertTrue(page.contains("Whether clients could read from node 3."), page);
    }

    @Test
    void routineHasTheReleasesOfAnUpgradeAndTheLengthOfARestart() {
        String upgrade = Ran.run("incidents", "--details", folder("healthy-upgrade-alarms")).flat();
        Stream.of(1, 2, 3, 11, 12)
            .forEach(node -> assertTrue(upgrade.contains("node " + node + " moved from Kafka 3.9.1 to 4.4.0"), upgrade));
        String restart = Ran.run("incidents", "--details", folder("late-commits-blamed-on-burst")).flat();
        assertTrue(restart.matches(".*10:47:1[12]Z 5[12] s restart of controller 3, which caused incident 2.*"), restart);
    }

    @Test
    void anIncidentBeforeASecondLogIsOnlyListedForTheFirst() {
        String[] clusters = Ran.run("incidents", folder("incident-listed-in-both-logs")).flat().split("Cluster enI");
        assertTrue(clusters[1].matches(".*committed nothing for 1[34] s to 1[5-8] s.*"), clusters[1]);
        assertFalse(clusters[2].matches(".*(committed nothing|no working leader) for (about )?1[3-5] s.*"), clusters[2]);
    }

    /** Node 1 was cut off from the other brokers, and dropped the healthy broker 3 from an ISR. */
    @Test
    void theRowOfAFaultOfReplicationNamesTheNodeThatWasCutOff() throws Exception {
        JsonNode row = Ran.run("incidents", "--format", "json", folder("replication-cut-blames-victim")).json().path("clusters")
            .get(0).path("incidents").get(0);
        Stream.of("summary", "trigger").map(field -> row.path(field).asString())
            .forEach(words -> assertTrue(words.matches(".*node 1 .*could not replicate.*"), words));
    }

    /** All three nodes got SIGTERM in the same second, and were started on an older backup. */
    @Test
    void theOutageOfARestoreHasAPageAndIsNoRollingRestart() {
        String details = Ran.run("incidents", "--details", "src/test/histories/restore-of-combined-nodes.tar.xz").flat();
        assertTrue(details.matches(".*With it: Partition old-0 .*Node 3 was stopped.*"), details);
        assertFalse(details.contains("too early"), details);
    }

    /** A power cut lasted from 19:30:16 to 19:45:44, under a leader whose election had expired. The restore was at 19:46:32. */
    @Test
    void anOutageCountsWithoutTheElectionBeforeItAndUndoneRecordsAreNoOutage() throws Exception {
        JsonNode clusters = Ran.run("incidents", "--format", "json", "src/test/histories/restore-old-side-current.tar.xz").json()
            .path("clusters");
        List<JsonNode> outages = clusters.valueStream().flatMap(cluster -> cluster.at("/account/quorum").valueStream())
            .filter(spell -> !spell.path("state").asString().equals("NONE_TO_SPARE")).toList();
        assertEquals(1, outages.size(), outages::toString);
        assertTrue(outages.getFirst().at("/from/earliest").asString().startsWith("2027-01-01T19:30:1"), outages::toString);
        assertTrue(outages.getFirst().at("/until/earliest").asString().startsWith("2027-01-01T19:45:46"), outages::toString);
    }

    @Test
    void theMarkdownHasThePageWithItsChronology() {
        String page = Ran.run("incidents", "--format", "markdown", folder("broker-dies-without-quorum-2")).out();
        assertTrue(page.matches("(?s).*## 1\\. 2 partitions of payments took no writes.*At 11:02:09Z, broker 11.*"
            + "Controller 2 was stopped\\. \\| logged.*Controller 3 froze.*Broker 11 was fenced\\. \\| proven \\| offset 163.*"
            + "### Not known.*"), page);
    }
}
