package kraftaudit.audit.views.incidents;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.facts.account.Accounts;
import kraftaudit.audit.facts.account.PostMortem;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.reader.NothingFound;
import kraftaudit.replay.account.facts.IncidentAccount;
import kraftaudit.replay.account.facts.TopicImpact;
import kraftaudit.replay.account.facts.Trigger;
import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.textlog.Ending;
import kraftaudit.replay.textlog.NodeLog;
import kraftaudit.written.Captures;
import kraftaudit.written.Sampled;
import kraftaudit.written.Sweep;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What an account says of a node never contradicts that node's own text log, and no cause follows its outage. */
class OwnLogLawTest {
    private static final long SLACK_MS = 3000;

    static Stream<String> captures() throws IOException {
        return Sweep.share(Captures.archives()).filter(Sweep.quarter(OwnLogLawTest.class));
    }

    @Sampled
    @ParameterizedTest(name = "{0}")
    @MethodSource("captures")
    void anAccountAgreesWithTheNodesLogs(String archive) throws Exception {
        CaptureInput capture;
        try {
            capture = CaptureLoader.load(List.of(Captures.unpacked(Path.of("..", archive))), Pipe.Settings.defaults());
        } catch (NothingFound onlySettings) {
            return;
        }
        List<String> contradictions = new ArrayList<>();
        for (Analysis analysis : capture.analyses()) {
            Accounts.incidents(analysis).stream().filter(OwnLogLawTest::hasLateCause).forEach(
                incident -> contradictions.add("its cause came later: " + PostMortem.headline(incident, analysis)));
            for (Incident incident : analysis.unplanned()) {
                String summary = IncidentWords.summary(incident);
                if (summary.contains("whether that was planned") && !incident.absences().isEmpty() && incident.absences().stream()
                    .allMatch(one -> one.ending().filter(end -> end.kind() == Ending.Kind.STOPPED).isPresent())) {
                    contradictions.add("it logged its shutdown: " + summary);
                }
                incident.absences().stream().filter(absence -> ranOn(absence, analysis))
                    .forEach(absence -> contradictions.add("node " + absence.node() + " logged on: " + summary));
            }
        }
        assertEquals(List.of(), contradictions);
    }

    /** A loss has a cause of its own, which can come in the middle of an outage. */
    private static boolean hasLateCause(IncidentAccount incident) {
        return !incident.hasSeriousLoss() && incident.impact().stream().limit(1).filter(TopicImpact::isCertain)
            .anyMatch(worst -> Trigger.faults(incident.triggers()).stream()
                .anyMatch(fault -> fault.span().from().earliest() > worst.longest().from().latest() + SLACK_MS));
    }

    /** Whether a node is called killed at a time after which the same process logged. */
    private static boolean ranOn(Absence absence, Analysis analysis) {
        List<NodeLog> logs = analysis.textLogs().ofNode(absence.node());
        return absence.family() == CauseKind.KILLED && logs.size() == 1 && logs.get(0).processes().stream()
            .anyMatch(process -> process.ready().orElse(process.first()).utc().orElse(Long.MAX_VALUE) < absence.from() - SLACK_MS
                && process.last().utc().orElse(0) > absence.from() + SLACK_MS);
    }
}
