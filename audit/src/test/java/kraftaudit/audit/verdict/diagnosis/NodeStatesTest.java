package kraftaudit.audit.verdict.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.facts.history.Histories;
import kraftaudit.audit.facts.nodes.NodeTable;
import kraftaudit.audit.rules.start.MemberRows;
import kraftaudit.replay.textlog.LogZones;
import kraftaudit.replay.textlog.Startup;
import kraftaudit.replay.textlog.lives.LogScanner;
import kraftaudit.replay.textlog.lives.NodeFolders;
import kraftaudit.replay.textlog.lives.NodeLogs;
import kraftaudit.replay.textlog.lives.RecordedTimes;
import kraftaudit.written.Captures;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** How every node is at the end. The file truth.md in each archive says what was done to the cluster. */
class NodeStatesTest {
    private static final String SLOW = "slow-recovery";

    @TempDir
    private Path folder;

    private static String archive(String name) {
        return "src/test/causes/" + name + ".tar.xz";
    }

    private static JsonNode audit(String... args) throws Exception {
        return Ran.run(Stream.concat(Stream.of("audit", "--format", "json"), Stream.of(args)).toArray(String[]::new)).json();
    }

    private static List<String> fields(JsonNode list, String... names) {
        List<String> rows = new ArrayList<>();
        list.forEach(entry -> rows.add(Stream.of(names).map(name -> entry.get(name).toString().replace("\"", ""))
            .collect(Collectors.joining(" "))));
        return rows;
    }

    private static List<String> states(JsonNode audit) {
        return fields(audit.at("/answers/clusters/0/nodeStates"), "node", "state", "quorum");
    }

    private static String first(JsonNode audit) {
        return fields(audit.get("diagnoses"), "urgency", "causeKind", "causeNodes").get(0);
    }

    private static List<String> plan(JsonNode audit) {
        return fields(audit.get("plan"), "action", "nodes");
    }

    /** The capture of the slow recovery, with other lines in the place of broker 1's last start. */
    private Path withLastStart(UnaryOperator<List<String>> changed) throws IOException {
        Captures.unpack(Path.of(archive(SLOW)), folder);
        Path log = folder.resolve(SLOW + "/node1/logs/server.log");
        List<String> lines = Files.readAllLines(log);
        int start = IntStream.range(0, lines.size()).filter(i -> lines.get(i).contains("Log4jController MBean")).max()
            .orElseThrow();
        List<String> last = changed.apply(lines.subList(start, lines.size()));
        Files.write(log, Stream.concat(lines.subList(0, start).stream(), last.stream()).toList());
        return folder;
    }

    private static Startup lastStart(Path log) throws IOException {
        try (InputStream in = Files.newInputStream(log)) {
            return NodeLogs.of(List.of(LogScanner.scan("server.log", in, 1)), LogZones.NONE, new RecordedTimes(List.of()),
                NodeFolders.of(List.of()), List.of()).ofNode(1).get(0).current()
                .orElseThrow().startup().orElseThrow();
        }
    }

    /** What a start logs in its first 28 seconds, moved to another minute. */
    private static Stream<String> cutShort(List<String> start, int minute) {
        return start.stream().takeWhile(line -> !line.startsWith("[2026-12-29 06:55"))
            .map(line -> line.replace("[2026-12-29 06:54:", "[2026-12-29 06:" + minute + ":"));
    }

    @ParameterizedTest
    @CsvSource({"connection-limit, AT_RISK [2]", "damage-on-leader, AT_RISK [3]", "expired-certificate, DOWN [3]"})
    void theFirstDiagnosisIsAboutTheNodeThatIsInTrouble(String name, String expected) throws Exception {
        assertEquals(expected, fields(audit(archive(name), "--running").get("diagnoses"), "urgency", "nodes").get(0));
    }

    @Test
    void aBrokerThatIsOutOfSyncHasItsOwnRow() throws Exception {
        Captures.unpack(Path.of(archive("throttled-replica")), folder);
        NodeTable table = MemberRows.table(CaptureLoader.load(List.of(folder), Pipe.Settings.defaults()).analyses().get(0));

        assertEquals(List.of("Quorum", "Node 1", "Node 2", "Node 3"), table.rows().stream().map(NodeTable.Row::name).toList());
    }

    @Test
    void aNodeThatKeepsLoggingAnUnknownWarningHasItsOwnRow() throws Exception {
        Captures.unpack(Path.of(archive("connection-limit")), folder);
        Path log = folder.resolve("connection-limit/node2/logs/server.log");
        Files.writeString(log, Files.readString(log).replace("INFO Rejected connection", "WARN Turned away a caller"));
        NodeTable table = MemberRows.table(CaptureLoader.load(List.of(folder), Pipe.Settings.defaults()).analyses().get(0));

        assertEquals(List.of("Quorum", "Node 3", "Node 1", "Node 2"), table.rows().stream().map(NodeTable.Row::name).toList());
    }

    /** The process got SIGSTOP for 14 s at 21:13:52, 21:14:12 and 21:14:32. */
    @Test
    void onlyVoterThatWritesNothingAndThenFencesItsBrokerWasFrozen() throws Exception {
        Captures.unpack(Path.of("src/test/packed/stalled-vm.tar.xz"), folder);
        Analysis analysis = CaptureLoader.load(List.of(folder), Pipe.Settings.defaults().withoutTextLogs()).analyses().get(0);

        assertEquals(List.of("FROZEN 21:13:52 14", "FROZEN 21:14:12 14", "FROZEN 21:14:32 14"),
            Histories.of(analysis).chronicle().faults().stream().map(fault -> fault.cause() + " "
                + LocalTime.ofSecondOfDay(fault.from() / 1000 % 86_400) + " " + fault.frozenFor().orElseThrow() / 1000).toList());
    }

    @Test
    void nodeThatFencesItsOwnBrokerAndEndsWasShutDown() throws Exception {
        assertEquals(List.of(), fields(audit(archive("stop-without-topics")).get("diagnoses"), "urgency"));
    }

    @Test
    void newBrokerWithAnotherClusterIdIsNoClusterOfItsOwn() throws Exception {
        JsonNode audit = audit("src/test/packed/new-broker-other-id.tar.xz");

        assertEquals(1, audit.at("/answers/clusters").size());
        assertEquals(List.of("1 UP LEADS", "2 FAILED_START NONE"), states(audit));
        assertEquals(List.of("DOWN [2]"), fields(audit.get("diagnoses"), "urgency", "nodes"));
    }

    @Test
    void brokerWithTheIdOfAVoterDoesNotTakeThatVoterDown() throws Exception {
        JsonNode audit = audit(archive("broker-id-is-voter"));

        assertEquals(List.of("0 UP LEADS"), states(audit));
        assertEquals("DOWN SETTING []", first(audit));
    }

    @Test
    void brokerThatRecoversItsLogsIsAwaitedAndNotStarted() throws Exception {
        JsonNode audit = audit(archive(SLOW));
        Captures.unpack(Path.of(archive(SLOW)), folder);
        Startup startup = lastStart(folder.resolve(SLOW + "/node1/logs/server.log"));

        assertEquals(List.of("0 UP LEADS", "1 STARTING NONE"), states(audit));
        assertEquals(List.of("CHECK []", "WAIT [1]"), plan(audit));
        assertEquals(List.of(24, 42), List.of(startup.loaded(), startup.logs()));
        // Each of the other 18 logs took five seconds.
        assertEquals(90_000, startup.millisToGo().orElseThrow(), 3_000);
    }

    @Test
    void startThatWasStoppedOrHasFallenSilentIsNotAwaited() throws Exception {
        JsonNode stopped = audit(archive(SLOW), "--stopped=1");
        JsonNode silent = audit(withLastStart(start -> cutShort(start, 54).toList()).toString());

        assertEquals("1 DOWN NONE", states(stopped).get(1));
        assertEquals("1 PERHAPS_STARTING NONE", states(silent).get(1));
        assertFalse(plan(stopped).contains("WAIT [1]") || plan(silent).contains("WAIT [1]"));
    }

    @Test
    void startsThatAreEndedInOnePhaseAreOneFault() throws Exception {
        Path capture = withLastStart(start -> Stream.of(54, 55, 56).flatMap(minute -> cutShort(start, minute)).toList());
        JsonNode audit = audit(capture.toString());

        assertEquals(List.of("DOWN KILLED [1]"), fields(audit.get("diagnoses"), "urgency", "causeKind", "causeNodes"));
        assertEquals("CHECK [1]", plan(audit).get(0));
        assertEquals(1, Ran.run("logs", capture.toString(), "--fail-on", "note").code());
    }

    @Test
    void voterThatFetchesNothingIsTheCauseOfAStormThatGoesOn() throws Exception {
        JsonNode audit = audit(archive("new-controller-times-out"));

        assertEquals(List.of("1 UP FOLLOWS", "2 UP LEADS", "3 UP STUCK"), states(audit));
        assertEquals(List.of("AT_RISK SLOW_NETWORK [3]"), fields(audit.get("diagnoses"), "urgency", "causeKind", "causeNodes"));
    }

    @Test
    void nodeIsJudgedByRole() throws Exception {
        JsonNode audit = audit(archive("ex-broker"));

        assertEquals(List.of("1 UP LEADS FENCED", "2 UP NONE ONLINE"),
            fields(audit.at("/answers/clusters/0/nodeStates"), "node", "state", "quorum", "broker"));
    }

    @Test
    void quorumWithoutLeaderHasNoNodeThatLeads() throws Exception {
        JsonNode newDisk = audit(archive("voter-key-mismatch"));

        assertEquals(List.of("1 UP NO_LEADER", "2 DOWN AWAY"), states(audit(archive("two-voters"))));
        assertEquals(List.of("1 UP OTHER_DISK", "2 UP NO_LEADER", "3 NOT_SHOWN NOT_SHOWN"), states(newDisk));
        assertEquals("DOWN DISK_REPLACED [1]", first(newDisk));
        assertEquals("DOWN", audit(archive("never-elected")).at("/diagnoses/0/urgency").asString());
    }

    @Test
    void otherSideOfASplitDoesNotFollow() throws Exception {
        assertEquals(List.of("1 UP OTHER_SIDE", "2 UP OTHER_SIDE", "3 UP LEADS", "4 UP FOLLOWS", "5 UP FOLLOWS"),
            states(audit(Captures.folder("split-quorum").toString())));
    }

    @Slow
    @Test
    void runningAnswersTheQuestionOfACrash() throws Exception {
        String capture = archive("crash-not-noticed");

        assertEquals("CHECK []", plan(audit(capture)).get(0));
        assertFalse(plan(audit(capture, "--running")).contains("CHECK []"));
        assertEquals("ACT_NOW", audit(capture, "--stopped").at("/diagnoses/0/urgency").asString());
        assertEquals(2, Ran.run("audit", capture, "--running", "--stopped").code());
        assertEquals(2, Ran.run("audit", capture, "--running=1,2", "--stopped=2").code());
    }

    @Slow
    @ParameterizedTest
    @CsvSource({"act-now,0", "lost,0", "down,1", "at-risk,1", "uncertain,1"})
    void failOnTakesUrgencies(String urgency, int code) {
        assertEquals(code, Ran.run("audit", archive(SLOW), "--fail-on", urgency).code());
    }

    @Test
    void nodesThatMayHaveCrashedShareOneRow() {
        Audits.assertHas(Ran.run("audit", "../samples/emergencies/power-loss.tar.xz").flat(),
            "Nodes 1, 2 and 3 perhaps down after a crash");
    }

    /** On the real node, creating the user failed until the level was 3.5-IV2. */
    @Test
    void scramUserWaitsForAHigherMetadataVersion() throws Exception {
        String step = audit(archive("scram-old-level")).at("/plan/0/text").asString();

        assertTrue(step.matches("Raise metadata.version to 3.5-IV2 .*Create a user\\b.*"), step);
    }
}
