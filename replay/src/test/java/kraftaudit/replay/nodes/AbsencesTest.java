package kraftaudit.replay.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import kraftaudit.replay.cluster.KnownMessage;
import kraftaudit.replay.cluster.LogEvent;
import kraftaudit.replay.cluster.LogLevel;
import kraftaudit.replay.cluster.LogLine;
import kraftaudit.replay.cluster.LogTime;
import kraftaudit.replay.cluster.NodeLog;
import kraftaudit.replay.cluster.Role;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.state.Origin;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Broker 11 is fenced at second 100, and the same process is back at second 110. Controller 1 has led since second 0. */
class AbsencesTest {
    private static final Notice STALL = new Notice(11, Notice.Type.STALL, new Origin(50, 1, 100_000, false),
        OptionalLong.of(110_000));

    private static NodeLog logOf(int node, String message, int second) {
        LogTime time = new LogTime(second * 1000L, Optional.of(ZoneOffset.UTC));
        KnownMessage known = new KnownMessage(message, Role.TROUBLE, "", "", "", Optional.empty(), Optional.empty(), List.of());
        LogEvent event = new LogEvent(time, time, 1, LogLevel.INFO, "", Optional.of(known), Optional.empty(), Map.of(),
            Optional.empty(), new LogLine("server.log", 1), false);
        return new NodeLog(OptionalInt.of(node), Optional.empty(), List.of(), NodeLog.ZoneSource.LINES, List.of(), List.of(),
            List.of(event));
    }

    private static CauseKind cause(NodeLog... logs) {
        List<Term> terms = List.of(new Term(1, 1, 0, 200_000, OptionalLong.empty(), true));
        return new Absences(terms, new TextLogs(List.of(logs), List.of())).explain(STALL).cause();
    }

    /** A frozen broker logs its failed heartbeat too, but only when it wakes up. */
    @ParameterizedTest
    @CsvSource({"HEARTBEAT_FAILED, 96, CUT_OFF", "HEARTBEAT_FAILED, 109, NOT_SHOWN", "HEARTBEAT_FAILED, 50, NOT_SHOWN",
        "GC_PAUSE, 108, FROZEN", "GC_PAUSE, 190, NOT_SHOWN", "OUT_OF_MEMORY, 95, OUT_OF_MEMORY"})
    void theOwnLogTellsWhyABrokerStalled(String message, int second, CauseKind expected) {
        assertEquals(expected, cause(logOf(11, message, second)));
    }

    @Test
    void aSlowControllerIsNoBrokenNetwork() {
        assertEquals(CauseKind.NOT_SHOWN, cause(logOf(11, "HEARTBEAT_FAILED", 96), logOf(1, "CONTROLLER_SLOW", 99)));
    }
}
