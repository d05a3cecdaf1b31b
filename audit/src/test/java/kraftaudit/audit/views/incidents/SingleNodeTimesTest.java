package kraftaudit.audit.views.incidents;

import static kraftaudit.audit.verdict.diagnosis.Audits.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.WrittenCapture;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.facts.history.OutageLength;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.verdict.compliance.Retimed;
import kraftaudit.replay.Status;
import kraftaudit.replay.health.Cause;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.health.Reach;
import kraftaudit.replay.state.Origin;
import kraftaudit.written.WrittenLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nobody records when the only node of a cluster goes away, so the times have to come from the silence in its log. */
class SingleNodeTimesTest {
    private static final String SERVING = "static 1; lead 1; mv 21; broker 1 epoch 2; unfence 1 epoch 2; noop 60; ";
    private static final long HOUR = 3_600_000;

    @TempDir
    private Path folder;

    @Test
    void theTimeOfARestartIsThatOfTheStart() {
        WrittenLog log = WrittenLog.of(SERVING + "lead 1; broker 1 epoch 65; unfence 1 epoch 65; noop 60");
        Retimed.of(WrittenCapture.node(log, 1, 1), offset -> offset < 64 ? 0 : HOUR).write(folder);
        assertHas(Ran.run("audit", folder.toString()).flat(), "starting at " + Times.second(WrittenLog.START + 63_000),
            "restarted without a controlled shutdown at "
                + Times.second(WrittenLog.START + HOUR + 65_000, WrittenLog.START));
    }

    @Test
    void aNodeThatFencesItsOwnBrokerAndFallsSilentWasShutDown() {
        WrittenCapture.node(WrittenLog.of(SERVING + "fence 1 epoch 2"), 1, 1).write(folder);
        assertHas(Ran.run("audit", folder.toString()).flat(), "Node 1 stopped since", "1 full shutdown");
    }

    @Test
    void theUpperBoundCoversTheLongestSilence() {
        OutageLength length = length(silence(100, 110), offline(119, 121), silence(200, 900), offline(909, 911));
        assertEquals(new OutageLength(711_000, true, OptionalLong.of(100_000)), length);
    }

    @Test
    void anOutageThatOnlyAFencingDatesHasALowerBound() {
        OutageLength length = length(silence(100, 110), offline(119, 121), offline(500, 560));
        assertEquals(new OutageLength(60_000, false, OptionalLong.of(100_000)), length);
    }

    private static OutageLength length(Episode... episodes) {
        Origin end = at(1000);
        Reach none = Reach.of(List.of(), end);
        return OutageLength.of(new Incident(Incident.Type.PARTITIONS_OFFLINE, List.of(episodes), end, false, Status.PROVEN, none,
            none, none, List.of(), List.of(), List.of(), List.of()), Episode.only(Episode.Type.OFFLINE, List.of(episodes)));
    }

    private static Episode silence(int from, int until) {
        return episode(Episode.Type.NO_QUORUM_LEADER, new Cause(Cause.Type.LAST_RECORD, 1, at(from)), until);
    }

    private static Episode offline(int from, int until) {
        return episode(Episode.Type.OFFLINE, new Cause(Cause.Type.FENCED, 1, at(from)), until);
    }

    private static Episode episode(Episode.Type type, Cause began, int until) {
        return new Episode(type, 1, Optional.empty(), 0, began, began, Optional.of(new Cause(Cause.Type.ELECTED, 1, at(until))));
    }

    private static Origin at(int second) {
        return new Origin(second, 1, second * 1000L, false);
    }
}
