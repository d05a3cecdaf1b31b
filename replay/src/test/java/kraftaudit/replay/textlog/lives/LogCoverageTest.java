package kraftaudit.replay.textlog.lives;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.textlog.Ending;
import kraftaudit.replay.textlog.LogCoverage.Lines;
import kraftaudit.replay.textlog.LogZones;
import kraftaudit.replay.textlog.NodeLog;
import kraftaudit.replay.textlog.RaftState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The states are shortened from those that Kafka 4.4 prints. Times are seconds. */
class LogCoverageTest {
    private static final String KNOWN = "highWatermark=Optional[LogOffsetMetadata(offset=70, metadata=Optional.empty)]";
    private static final String LEADER = "Leader(localId=1, epoch=2, epochStartOffset=9, " + KNOWN + ", voterStates={})";
    private static final String FOLLOWER = "FollowerState(fetchTimeoutMs=2000, epoch=3, leader=2, voters=[1, 2, 3], "
        + "highWatermark=Optional.empty, fetchingSnapshot=Optional.empty)";

    private static String resigned(int timeout) {
        return "ResignedState(localId=1, epoch=2, voters=[1, 2, 3], electionTimeoutMs=" + timeout + ", unackedVoters=[])";
    }

    private static String line(int second, String text, String logger) {
        return "[2027-01-08T10:%02d:%02d,500Z] INFO %s (%s)\n".formatted(second / 60, second % 60, text, logger);
    }

    private static String transition(int second, String to, String from) {
        return line(second, "[RaftManager id=1] Completed transition to " + to + " from " + from,
            "org.apache.kafka.raft.QuorumState");
    }

    private static String idle(int second) {
        return line(second, "[RaftManager id=1] Node 3 disconnected.", "org.apache.kafka.clients.NetworkClient");
    }

    private static String start(int second) {
        return line(second, "Registered kafka:type=kafka.Log4jController MBean", "kafka.utils.Log4jControllerRegistration$")
            + line(second, "[ControllerServer id=1] Starting controller", "kafka.server.ControllerServer")
            + transition(second + 1, FOLLOWER, "null")
            + line(second + 2, "[KafkaRaftServer nodeId=1] Kafka Server started", "kafka.server.KafkaRaftServer");
    }

    private static NodeLog read(Map<String, String> files) {
        List<ScannedFile> scanned = new ArrayList<>();
        files.forEach((name, text) -> scanned.add(LogScanner.scan(name,
            new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), files.size())));
        return NodeLogs.of(scanned, LogZones.NONE, new RecordedTimes(List.of()), NodeFolders.of(List.of()), List.of()).nodes()
            .getFirst();
    }

    private static String covered(NodeLog log, Lines lines) {
        return log.coverage().of(lines).stream()
            .map(stretch -> stretch.from().millis() / 1000 % 3600 + "-" + stretch.until().millis() / 1000 % 3600)
            .collect(Collectors.joining(" "));
    }

    private static List<Ending.Kind> endings(NodeLog log) {
        return log.processes().stream().flatMap(process -> process.ending().stream()).map(Ending::kind).toList();
    }

    @Test
    void aFileThatBeginsInTheMiddleOfAStartShowsNoKill() {
        String midStart = line(3590, "[RaftManager id=1] Attempting durable transition", "org.apache.kafka.raft.QuorumState")
            + transition(3591, FOLLOWER, "null")
            + line(3592, "[KafkaRaftServer nodeId=1] Kafka Server started", "kafka.server.KafkaRaftServer");
        NodeLog log = read(Map.of("server.log.1", start(0) + idle(20), "server.log", midStart));
        assertEquals(List.of(Ending.Kind.NOT_SHOWN), endings(log));
    }

    @Test
    void aProcessWasKilledIfAWholeLogShowsNoShutdown() {
        NodeLog log = read(Map.of("server.log", start(0) + idle(20) + start(60)));
        assertEquals(List.of("0-62", "0-62", "0-62", ""), Stream.of(Lines.values()).map(kind -> covered(log, kind)).toList());
        assertEquals(List.of(Ending.Kind.VANISHED), endings(log));
    }

    @ParameterizedTest
    @CsvSource({"server.log.2, NOT_SHOWN", "server.log.1, NOT_SHOWN", "previous.log, NOT_SHOWN",
        "server.log.2027-01-08-09, VANISHED"})
    void theShutdownCanBeInAFileThatIsMissing(String earlier, Ending.Kind ending) {
        assertEquals(List.of(ending), endings(read(Map.of(earlier, start(0) + idle(20), "server.log", start(60)))));
    }

    @ParameterizedTest
    @CsvSource({"(?i).*controller.*", "(?i).*(transition|disconnected).*", "(?i).*(MBean|transition).*"})
    void aFilteredLogShowsNoKill(String kept) {
        NodeLog log = read(Map.of("server.log", (start(0) + idle(20) + start(60)).lines().filter(line -> line.matches(kept))
            .collect(Collectors.joining("\n"))));
        assertEquals("", covered(log, Lines.LIFE));
        assertEquals(List.of(Ending.Kind.NOT_SHOWN), endings(log));
    }

    @Test
    void aTransitionFromAnotherStateShowsThatLinesAreMissing() {
        NodeLog log = read(Map.of("server.log", start(0) + idle(20) + transition(40, resigned(1804), LEADER) + idle(50)));
        assertEquals("0-1 40-50", covered(log, Lines.QUORUM));
    }

    /** A leader has no high watermark after it has resigned. Only the random timeout shows that the process is the same. */
    @ParameterizedTest
    @CsvSource({"1804, 70", "1377,"})
    void aProcessCarriesItsHighWatermarkThroughAnElection(int timeout, Long carried) {
        NodeLog log = read(Map.of("server.log", idle(0) + transition(10, resigned(1804), LEADER)
            + transition(40, FOLLOWER, resigned(timeout))));
        RaftState joined = log.raftLines().stream().filter(line -> line.message() instanceof RaftMessage.Entered).findFirst()
            .orElseThrow().state();
        assertEquals(new RaftState(0, RaftState.Role.FOLLOWER, 3, List.of(1, 2, 3),
            carried == null ? OptionalLong.empty() : OptionalLong.of(carried), carried == null ? -1 : 2), joined);
    }
}
