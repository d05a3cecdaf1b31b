package kraftaudit.replay.account.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.reader.identity.CopyNotes;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.state.Origin;
import kraftaudit.replay.textlog.LogZones;
import kraftaudit.replay.textlog.NodeLog;
import kraftaudit.replay.textlog.lives.LogScanner;
import kraftaudit.replay.textlog.lives.NodeFolders;
import kraftaudit.replay.textlog.lives.NodeLogs;
import kraftaudit.replay.textlog.lives.RecordedTimes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Controller 1 has led since second 0, and fences broker 11 at second 100. The broker's own copy ends at second 91. A case lists
 * lines of text logs as node, second and a word for what Kafka logs then.
 */
class AbsencesTest {
    private static final long ZERO = Instant.parse("2026-03-02T10:00:00Z").toEpochMilli();
    private static final DateTimeFormatter STAMP = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss,SSS")
        .withZone(ZoneOffset.UTC);
    private static final Map<String, String> CALLS = Map.of(
        "ready", "INFO [KafkaRaftServer nodeId=#] Kafka Server started",
        "start", "INFO Registered kafka:type=kafka.Log4jController MBean",
        "usual", "INFO KafkaConfig values: \n\tadvertised.listeners = PLAINTEXT://a:9092\n\tnode.id = #\n",
        "other", "INFO KafkaConfig values: \n\tadvertised.listeners = PLAINTEXT://a:9099\n\tnode.id = #\n",
        "fetch", "INFO [RaftManager id=#] Disconnecting from node 1 due to request timeout.",
        "heartbeat", "INFO [NodeToControllerChannelManager id=# name=heartbeat] Disconnecting from node 1 due to request "
            + "timeout.",
        "late", "INFO [RaftManager id=#] Cancelled in-flight FETCH request with correlation id 7 due to node 1 being "
            + "disconnected (elapsed time since creation: 18679ms, elapsed time since send: 18679ms, throttle time: 0ms, "
            + "request timeout: 2000ms)",
        "refused", "WARN [ReplicaFetcher replicaId=#, leaderId=11, fetcherId=0] Connection to node 11 (/127.0.0.1:9092) could "
            + "not be established. Node may not be available.",
        "busy", "ERROR [EventPerformanceMonitor id=#] Exceptionally slow controller event processBrokerHeartbeat took 9000 ms.",
        "third", "INFO [RaftManager id=#] Disconnecting from node 2 due to request timeout.");
    private static final Map<String, String> STARTS_AND_STOPS = Map.of(
        "client", "INFO [RaftManager id=#] Node -1 disconnected.",
        "release", "INFO Kafka version: 4.4.0",
        "signal", "INFO Terminating process due to signal SIGTERM",
        "stopped", "INFO App info kafka.server for # unregistered",
        "unclean", "INFO Recovering 7 logs from /data since no clean shutdown file was found",
        "offline", "ERROR Error while writing to checkpoint file /data/recovery-point-offset-checkpoint",
        "damaged", "WARN [LogLoader partition=a-0, dir=/data] Corruption found in segment 0, truncating to offset 7",
        "voters", "INFO KafkaConfig values: \n\tcontroller.quorum.voters = [1@c1:9093]\n\tnode.id = #\n",
        "rightPort", "WARN [RaftManager id=#] Connection to node 1 (c1/10.0.0.1:9093) could not be established.",
        "wrongPort", "WARN [RaftManager id=#] Connection to node 1 (c1/10.0.0.1:9099) could not be established.");
    private static final Map<String, String> ERRORS_AND_REMEDIES = Map.of(
        "heap", "ERROR [BrokerServer id=#] Something failed (a.B)\njava.lang.OutOfMemoryError: Java heap space",
        "bootstrap", "INFO [RaftManager id=#] Disconnecting from node -2 due to request timeout.",
        "fenced", "INFO [QuorumController id=#] Fencing broker 11 because its session has timed out.",
        "unfenced", "INFO [QuorumController id=#] The request from broker 11 to unfence has been granted",
        "unsent", "INFO [BrokerLifecycleManager id=#] Unable to send a heartbeat because the RPC got timed out",
        "follows", "INFO [RaftManager id=#] Completed transition to FollowerState(fetchTimeoutMs=2000, epoch=4, leader=2)",
        "login", "ERROR [ReplicaFetcher replicaId=#, leaderId=12, fetcherId=0] Connection to node 12 (/10.0.0.2:9092) failed "
            + "authentication due to: Authentication failed",
        "stored", "INFO [QuorumController id=#] Replayed UserScramCredentialRecord creating new entry for a with mechanism b.");
    private static final Map<String, String> LEADERS = Map.of(
        "resigned", "INFO [RaftManager id=#] Completed transition to ResignedState(epoch=1) from Leader(localId=#, epoch=1)",
        "called", "ERROR [ControllerApis nodeId=#] Unexpected error handling request RequestHeader(apiKey=BROKER_HEARTBEAT, "
            + "apiVersion=2) (a.B)\norg.apache.kafka.common.errors.NotControllerException: The active controller is node 2.",
        "closed", "INFO [RaftManager id=#] Cancelled in-flight API_VERSIONS request with correlation id 7 due to node 1 being "
            + "disconnected (elapsed time since creation: 5ms, elapsed time since send: 5ms, throttle time: 0ms, "
            + "request timeout: 2000ms)",
        "idle", "INFO [BrokerServer id=#] Something",
        "tookOver", "INFO [Broker id=#] Leader a-0 with topic id Some(wchElXSmQ3SLDxWhbfoWPw) starts at leader epoch 1 from "
            + "offset 76 with partition epoch 1, high watermark 75, ISR [12], adding replicas [] and removing replicas [] . "
            + "Previous leader Some(11) and previous leader epoch was 0.",
        "short", loaded("a-0", 74),
        "whole", loaded("a-0", 75),
        "future", loaded("a-0.628b66deab9148caab01bf812d84c6dc-future", 3),
        "tooFew", "ERROR [ReplicaManager broker=#] Error processing append operation on partition a-0 (a.B)\n"
            + "org.apache.kafka.common.errors.NotEnoughReplicasException: The size of the current ISR Set(1) is insufficient",
        "inSync", "INFO [Partition a-0 broker=#] ISR updated to 11,12  and version updated to 8");
    private static final Map<String, String> LINES = Stream.of(CALLS, STARTS_AND_STOPS, ERRORS_AND_REMEDIES, LEADERS)
        .flatMap(lines -> lines.entrySet().stream()).collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    /** A line of each logger that a start has. Without them, a log level could have removed the lines that are missing. */
    private static final String WHOLE_START = "11 1 client; 11 1 release; 11 1 ready; ";

    private static String loaded(String folder, int end) {
        return "INFO Completed load of Log(dir=/data/" + folder + ", topicId=wchElXSmQ3SLDxWhbfoWPw, topic=a, partition=0, "
            + "highWatermark=0, lastStableOffset=0, logStartOffset=0, logEndOffset=" + end + ") with 1 segments";
    }

    private static long at(int second) {
        return ZERO + 1000L * second;
    }

    private static TextLogs logs(String lines) {
        Map<String, String> texts = new TreeMap<>();
        for (String line : (WHOLE_START + lines).split("; *")) {
            String[] words = line.split(" ");
            texts.putIfAbsent(words[0], "[" + STAMP.format(Instant.ofEpochMilli(ZERO)) + "] INFO Kafka startTimeMs: " + ZERO
                + " (a.B)\n");
            texts.merge(words[0], "[" + STAMP.format(Instant.ofEpochMilli(at(Integer.parseInt(words[1])))) + "] "
                + LINES.get(words[2]).replace("#", words[0])
                + (words[2].equals("client") ? " (org.apache.kafka.clients.NetworkClient)\n" : " (a.B)\n"), String::concat);
        }
        return NodeLogs.of(texts.entrySet().stream().map(text -> LogScanner.scan(text.getKey() + "/server.log",
            new ByteArrayInputStream(text.getValue().getBytes(StandardCharsets.UTF_8)), 1)).toList(), LogZones.NONE,
            new RecordedTimes(List.of()), NodeFolders.of(List.of()), List.of());
    }

    private static CauseKind cause(Notice.Type type, OptionalLong back, CopyNotes.Kafka process, String lines) {
        return absence(type, back, process, lines).cause();
    }

    private static Absence absence(Notice.Type type, OptionalLong back, CopyNotes.Kafka process, String lines) {
        Sighting sighting = new Sighting(new Origin(40, 1, at(91), false), process, at(120), false, true);
        return new Absences(List.of(new Term(1, 1, ZERO, at(120), OptionalLong.empty(), true)), logs(lines), Map.of(11, sighting))
            .explain(new Notice(11, type, new Origin(50, 1, at(100), false), back, false, -1, Optional.empty()));
    }

    /** The line {@code late} says that the process stood still for 18.7 s. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        at 91  | STALL   | 110 | UNKNOWN | 11 110 late
        at 91  | STALL   | 110 | UNKNOWN | 11 60 late; 11 110 late; 11 150 late
        by 100 | STALL   | 110 | UNKNOWN | 11 109 fetch
        by 93  | STALL   | 110 | UNKNOWN | 11 93 fetch; 11 97 fetch
        at 92  | FAILURE | 110 | UNKNOWN | 11 50 idle; 12 92 refused; 11 105 start
        by 100 | FAILURE | 110 | UNKNOWN | 11 50 idle; 12 60 refused; 11 105 start
        by 96  | FAILURE | 110 | UNKNOWN | 11 50 idle; 11 96 start
        at 95  | FAILURE | 110 | UNKNOWN | 11 95 idle; 11 96 start
        at 91  | FAILURE |     | RUNNING | 11 80 idle
        at 92  | FAILURE |     | STOPPED | 11 80 idle; 12 92 refused
        by 100 | FAILURE |     | STOPPED | 11 80 idle
        """)
    void anAbsenceIsDatedByItsFirstSign(String expected, Notice.Type type, Integer back, CopyNotes.Kafka process, String lines) {
        Absence absence = absence(type, back == null ? OptionalLong.empty() : OptionalLong.of(at(back)), process, lines);
        assertEquals(expected, (absence.isMissedLate() ? "by " : "at ") + (absence.from() - ZERO) / 1000);
    }

    /** Controller 1 leads until second 90, and controller 2 from second 94 on. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        FROZEN    | 1  | 11 97 bootstrap; 1 105 resigned
        NOT_SHOWN | 11 | 11 97 bootstrap
        CUT_OFF   | 11 | 11 97 third; 1 105 resigned
        """)
    void aBrokerThatStillCallsTheFormerLeaderIsNotCutOff(CauseKind kind, int node, String lines) {
        Absences absences = new Absences(List.of(new Term(1, 1, ZERO, at(90), OptionalLong.of(at(94)), true),
            new Term(2, 2, at(94), at(120), OptionalLong.empty(), true)),
            logs("1 1 release; 1 1 ready; 2 93 fetch; 11 92 heartbeat; 11 96 heartbeat; " + lines), Map.of());
        Notice notice = new Notice(11, Notice.Type.STALL, new Origin(50, 2, at(100), false), OptionalLong.of(at(103)), false, -1,
                Optional.empty());
        assertEquals(new Blame(kind, List.of(node)), absences.explain(notice).blame());
    }

    /** Node 11 led until second 80. */
    @ParameterizedTest
    @CsvSource({"true, 70", "false, 90"})
    void aLostTermIsNoPartOfAnAbsenceAfterTheNodeWasBack(boolean expected, int upSince) {
        Absences absences = new Absences(List.of(new Term(11, 1, ZERO, at(80), OptionalLong.of(at(84)), true),
            new Term(2, 2, at(84), at(120), OptionalLong.empty(), true)), TextLogs.NONE, Map.of());
        Notice notice = new Notice(11, Notice.Type.FAILURE, new Origin(50, 2, at(100), false), OptionalLong.empty(), false,
            at(upSince), Optional.empty());
        assertEquals(expected, absences.explain(notice).lostTerm().isPresent());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        false | 1 100 fenced
        true  | 11 97 heartbeat; 1 100 fenced; 11 101 heartbeat
              | 1 100 fenced; 1 110 unfenced
              | 1 100 fenced; 11 120 idle
        """)
    void aBrokerThatStaysFencedIsMissing(Boolean complains, String lines) {
        TextLogs logs = logs("1 1 ready; " + lines);
        assertEquals(Optional.ofNullable(complains),
            Missing.of(logs.ofNode(11).get(0), logs).map(missing -> ((Missing.Fenced) missing).complains()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        CUT_OFF      | 11 93 fetch; 11 97 fetch; 11 101 fetch
        FROZEN       | 11 109 fetch
        FROZEN       | 11 109 late
        FROZEN       | 11 50 fetch; 11 109 fetch
        OUT_OF_MEMORY | 11 93 fetch; 11 97 fetch; 11 105 heap
        CUT_OFF      | 11 93 fetch; 11 97 fetch; 11 115 signal; 11 116 stopped; 11 118 start; 11 119 heap
        NOT_SHOWN    | 11 50 fetch
        SLOW_NETWORK | 11 97 heartbeat; 12 97 heartbeat
        NOT_SHOWN    | 11 97 heartbeat; 12 97 heartbeat; 1 99 busy
        NOT_SHOWN    | 11 97 fetch; 12 97 fetch
        NOT_SHOWN    | 11 94 fetch; 11 97 heartbeat; 12 97 heartbeat
        """)
    void theSameProcessIsBackAtSecond110(CauseKind expected, String lines) {
        assertEquals(expected, cause(Notice.Type.STALL, OptionalLong.of(at(110)), CopyNotes.Kafka.UNKNOWN, lines));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        KILLED    | STOPPED | 11 80 fetch
        NOT_SHOWN | STOPPED | 11 20 fetch
        FROZEN    | RUNNING | 11 80 fetch
        NOT_SHOWN | RUNNING | 11 80 fetch; 12 92 refused; 12 95 refused
        CUT_OFF   | RUNNING | 11 93 fetch; 11 97 fetch
        CUT_OFF   | UNKNOWN | 11 93 fetch; 11 97 fetch
        KILLED    | UNKNOWN | 11 80 fetch; 12 92 refused; 12 95 refused
        NOT_SHOWN | UNKNOWN | 11 80 fetch; 12 110 refused
        NOT_SHOWN | UNKNOWN | 11 80 fetch
        """)
    void itIsStillAwayAtTheEnd(CauseKind expected, CopyNotes.Kafka process, String lines) {
        assertEquals(expected, cause(Notice.Type.FAILURE, OptionalLong.empty(), process, lines));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        lasts | 11 22 other; 11 23 ready; 12 30 refused; 12 34 refused
        lasts | 11 22 other; 11 23 ready; 12 30 refused; 12 34 refused; 11 90 idle
        lasts | 11 22 other; 11 23 ready; 12 30 refused; 12 34 refused; 12 80 start; 12 89 refused; 11 90 idle
        none  | 11 22 other; 11 23 ready; 12 30 refused; 12 34 refused; 12 90 idle; 11 90 idle
        over  | 11 22 other; 11 23 ready; 12 30 refused; 12 34 refused; 11 40 fetch; 11 50 start; 11 51 usual; 11 52 ready
        none  | 11 22 usual; 11 23 ready; 12 30 refused; 12 34 refused
        none  | 11 22 other; 11 23 ready; 12 18 refused; 12 22 refused
        """)
    void aChangedAddressIsWrongIfNobodyConnectsAfterTheStart(String expected, String lines) {
        List<WrongAddress> found = WrongAddress.of(logs("11 10 start; 11 11 usual; 11 12 ready; 11 21 start; " + lines));
        assertEquals(expected, found.isEmpty() ? "none" : found.get(0).corrected().isEmpty() ? "lasts" : "over");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        STOPPED       | 11 99 signal; 11 101 stopped; 11 105 start
        DISK_RESTORED | 11 99 signal; 11 101 stopped; 11 105 start; 11 106 unclean
        STOPPED       | 11 90 offline; 11 99 signal; 11 101 stopped; 11 105 start; 11 106 unclean
        STOPPED       | 11 99 signal; 11 105 start
        KILLED        | 11 99 signal; 11 105 start; 11 106 unclean
        KILLED        | 11 92 fetch; 11 105 start; 11 106 unclean; 11 107 damaged
        POWER_LOSS    | 11 92 fetch; 11 105 start; 11 106 unclean; 11 107 damaged; 11 107 damaged; 11 108 damaged
        POWER_LOSS    | 11 92 fetch; 12 100 tookOver; 11 105 start; 11 106 unclean; 11 107 short
        KILLED        | 11 92 fetch; 12 100 tookOver; 11 105 start; 11 106 unclean; 11 107 whole; 11 107 future
        KILLED        | 12 80 tookOver; 11 92 fetch; 11 105 start; 11 106 unclean; 11 107 short
        """)
    void theNextStartShowsWhatHappenedToTheDisk(CauseKind expected, String lines) {
        assertEquals(expected,
            cause(Notice.Type.FAILURE, OptionalLong.of(at(110)), CopyNotes.Kafka.UNKNOWN, lines + "; 11 110 ready"));
    }

    /** Here controller 1 is elected at second 94. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        CUT_OFF   | 1  | 11 92 fetch; 12 92 fetch; 11 97 heartbeat; 12 97 heartbeat
        NOT_SHOWN | 11 | 11 92 fetch; 12 92 fetch; 12 93 third; 11 97 heartbeat; 12 97 heartbeat
        CUT_OFF   | 11 | 11 92 fetch; 11 97 heartbeat
        """)
    void aLeaderThatNobodyReachesIsTheCause(CauseKind kind, int node, String lines) {
        Absences absences = new Absences(List.of(new Term(1, 2, at(94), at(120), OptionalLong.empty(), true)), logs(lines),
            Map.of());
        assertEquals(new Blame(kind, List.of(node)), absences.ofFailedCalls(11, at(100)).blame());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        true  | 11 11 wrongPort
        false | 11 11 rightPort
        false | 11 11 wrongPort; 11 12 ready
        """)
    void aStartThatHungHadAWrongAddressIfTheNextOneHasAnother(boolean expected, String lines) {
        NodeLog log = logs("11 10 start; " + lines + "; 11 15 signal; 11 20 start; 11 21 voters; 11 22 ready").ofNode(11).get(0);
        assertEquals(expected, !WrongAddress.calledByStarts(log).isEmpty());
    }

    /** Controller 1 leads until second 90, and controller 2 from second 94 to the end. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        BROKEN    | 105 | 2 96 fetch
        NOT_SHOWN | 200 | 2 96 fetch
        RESTORED  | 105 | 2 96 fetch; 1 100 called
        BROKEN    | 105 | 1 94 called; 2 96 fetch
        RESTORED  | 105 | 2 96 fetch; 1 96 third
        BROKEN    | 105 | 2 96 fetch; 2 99 fetch; 2 102 fetch
        RESTORED  | 110 | 2 96 fetch; 2 99 fetch; 2 102 fetch
        """)
    void aFormerLeaderIsOutOfReachUntilACallGetsThrough(Reachability expected, int end, String lines) {
        Absences absences = new Absences(List.of(new Term(1, 1, ZERO, at(90), OptionalLong.of(at(94)), true),
            new Term(2, 2, at(94), at(end), OptionalLong.empty(), true)),
            logs("2 92 fetch; 1 93 resigned; " + lines + "; 11 " + end + " idle"), Map.of());
        assertEquals(List.of(expected), absences.lostLeads().stream().map(absences::reach).toList());
    }

    /** Controller 1 resigns at second 93, and nobody calls it afterwards. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        CUT_OFF | 2 92 fetch; 3 92 fetch
                | 2 92 fetch
                | 2 92 fetch; 3 92 fetch; 11 92 third
        """)
    void aRunningLeaderThatOnlyTheOthersMissIsCutOff(CauseKind expected, String lines) {
        Absences absences = new Absences(List.of(new Term(1, 1, ZERO, at(90), OptionalLong.of(at(94)), true),
            new Term(2, 2, at(94), at(105), OptionalLong.empty(), true)), logs(lines + "; 1 93 resigned; 11 105 idle"), Map.of());
        assertEquals(Stream.ofNullable(expected).toList(), absences.lostLeads().stream().map(Absence::cause).toList());
    }

    /** Broker 11 goes on until second 105. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ShutDown     | 1 90 signal; 1 91 stopped
        ShutDown     | 1 90 signal; 1 91 stopped; 1 103 start; 1 104 idle
                     | 1 90 signal; 1 91 stopped; 1 100 start; 1 104 ready
                     | 1 102 signal; 1 103 stopped
        Unanswered   | 2 94 fetch; 2 98 fetch; 2 102 fetch
        Unanswered   | 2 94 closed; 2 98 closed; 2 102 closed
                     | 2 86 fetch; 2 90 fetch; 2 94 fetch
                     | 2 102 fetch
        FormerLeader | 2 92 fetch; 1 93 resigned; 2 96 fetch
                     | 2 92 fetch; 1 93 resigned; 2 96 fetch; 1 100 called
                     | 2 92 fetch; 2 96 fetch; 1 97 resigned
        """)
    void theTextLogsShowThatANodeIsMissing(String expected, String lines) {
        TextLogs logs = logs("1 1 client; 1 1 release; 1 1 ready; " + lines + "; 11 105 idle");
        assertEquals(Optional.ofNullable(expected),
            Missing.of(logs.ofNode(1).get(0), logs).map(missing -> missing.getClass().getSimpleName()));
    }

    /** The error is in the first line. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        BROKER_UNFENCED   | 1 100 fenced; 1 110 unfenced
                          | 1 100 fenced; 1 110 unfenced; 1 120 fenced
        BROKER_UNFENCED   | 11 100 unsent; 1 110 unfenced
                          | 12 100 unsent; 1 110 unfenced
        NEW_LEADER        | 11 100 unsent; 11 101 follows
        NEW_LEADER        | 11 99 unsent; 11 100 follows; 11 101 unsent; 11 110 fetch
                          | 11 99 unsent; 11 100 follows; 11 101 unsent
        CREDENTIAL_STORED | 11 100 login; 1 101 stored; 11 105 fetch
                          | 11 100 login; 1 101 stored; 11 104 login; 11 106 fetch
        PEER_STARTED      | 12 100 refused; 11 105 start; 11 110 ready
                          | 12 100 refused; 11 105 start
        ISR_CHANGED       | 11 100 tooFew; 12 100 inSync; 11 104 idle
                          | 11 100 tooFew; 12 100 inSync; 11 101 idle
                          | 11 100 tooFew; 12 95 inSync; 11 104 idle
        """)
    void anErrorEndsWhenWhatFailedWorksAgain(Remedy expected, String lines) {
        TextLogs logs = logs(lines);
        NodeLog log = logs.ofNode(Integer.parseInt(lines.split(" ")[0])).get(0);
        assertEquals(Optional.ofNullable(expected), new Remedies(logs, OptionalLong.empty()).of(log, log.events().get(0)));
    }
}
