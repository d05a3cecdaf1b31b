package kraftaudit.gui;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.verdict.answers.Answers;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Subject;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.audit.views.timeline.drawing.Row;
import kraftaudit.gui.explore.Explorer;
import kraftaudit.gui.explore.MomentAnswer;
import kraftaudit.gui.explore.SelectedMoment;
import kraftaudit.gui.model.Search;
import kraftaudit.reader.capture.CaptureFinder;
import kraftaudit.written.Captures;
import org.junit.jupiter.api.Test;

/** The lanes and the search results after a restore, in a split and in a stall. The facts are from each truth.md. */
class OneAnswerInLanesTest {
    private static Explorer explorer(String archive) throws Exception {
        Path copies = Captures.unpacked(Path.of(archive + ".tar.xz"));
        CaptureInput capture = CaptureLoader.load(CaptureFinder.find(List.of(copies)), Pipe.Settings.defaults(),
            CaptureLoader.Progress.NONE);
        AuditReport report = Rules.check(capture);
        return new Explorer(capture, report, report.clusters().get(0), Answers.of(report).triage(), ComplianceRequest.DEFAULT);
    }

    private static List<String> labelsAt(Explorer explorer, String row, String time) {
        long at = Instant.parse(time).toEpochMilli();
        return Row.of(explorer.timeline()).stream().filter(one -> one.title().equals(row)).flatMap(one -> one.lanes().stream())
            .flatMap(lane -> lane.items().stream()).filter(bar -> bar.timestampFrom() <= at && at < bar.timestampTo())
            .map(Item::label).toList();
    }

    /** The disks were backed up at 19:35:51, and the restored quorum elected a leader at 19:37:00. */
    @Test
    void theVotersOfTheTimeThatARestoreTookBackAreUnknown() throws Exception {
        Explorer explorer = explorer("../audit/src/test/histories/restore-only-in-check");

        assertEquals(List.of("unknown"), labelsAt(explorer, "committed voters", "2027-01-01T19:36:30Z"));
        for (String time : List.of("2027-01-01T19:35:48Z", "2027-01-01T19:37:10Z")) {
            assertTrue(labelsAt(explorer, "committed voters", time).get(0).startsWith("{1, 2, 3}"), time);
        }
    }

    /** Controller 2 logged that it led from 19:35:44 to 19:36:59. The restore took back its records after 19:35:51. */
    @Test
    void aLeaderThatOnlyTheTextLogsShowIsDrawn() throws Exception {
        Explorer explorer = explorer("../audit/src/test/histories/restore-only-in-check");
        for (String time : List.of("2027-01-01T19:35:48Z", "2027-01-01T19:36:10Z")) {
            assertEquals(List.of("Leader: controller 2"), labelsAt(explorer, "leader", time), time);
        }
    }

    /** Controller 3 led the drill, while controller 2 led in production. */
    @Test
    void theLeaderOfACloneIsNotDrawnOnTheOtherSide() throws Exception {
        Explorer explorer = explorer("../audit/src/test/histories/clone-borrows-watermark");

        assertEquals(List.of("Controller 2: leader"), labelsAt(explorer, "controller 2", "2027-01-02T19:30:50Z"));
        assertEquals(List.of("Controller 3: voter"), labelsAt(explorer, "controller 3", "2027-01-02T19:30:50Z"));
    }

    /** The drill started its controllers at 19:30:35, while those of production went on running. */
    @Test
    void theStartsOfACloneAreNoRestartsOfProduction() throws Exception {
        Explorer explorer = explorer("../audit/src/test/histories/clone-borrows-watermark");
        assertEquals(List.of(), Search.of(explorer.timeline(), "went down").stream().map(Search.Result::text).toList());
        assertEquals(List.of("Leader: controller 2"), labelsAt(explorer, "leader", "2027-01-02T19:30:30Z"));
    }

    /** The high watermark stayed at 56, which its leader logged. */
    @Test
    void aStalledBarHasTheHighWatermarkOfItsStall() throws Exception {
        Explorer explorer = explorer("../audit/src/test/voters/stalled-addition-called-committed");

        List<String> results = Search.of(explorer.timeline(), "stalled").stream().map(Search.Result::text).toList();
        Item bar = explorer.timeline().lanes().stream().filter(lane -> lane.name().equals("voters"))
            .flatMap(lane -> lane.items().stream()).filter(item -> item.label().endsWith("stalled")).findFirst().orElseThrow();
        MomentAnswer answer = MomentAnswer.of(new SelectedMoment.Time(bar.timestampTo()), explorer.analysis());
        assertEquals(56, answer.answers().get(0).highWatermark().atMost());
        assertFalse(results.stream().anyMatch(text -> text.contains("high watermarks 57") || text.contains("undecided")),
            results.toString());
    }

    /** With a fetch timeout of 20 s, controller 3 still led when the nodes were copied. */
    @Test
    void aLeaderThatWaitsIsStillTheLeaderAtTheEnd() throws Exception {
        Explorer explorer = explorer("../audit/src/test/voters/long-timeout-stall-unseen");
        List<Item> bars = Row.of(explorer.timeline()).stream().filter(row -> row.title().equals("leader"))
            .flatMap(row -> row.lanes().get(0).items().stream()).toList();
        assertEquals("Leader: controller 3", Collections.max(bars, Comparator.comparingLong(Item::timestampTo)).label());
    }

    /** Nothing was committed from 21:15:39 to 21:17:01, and the leader resigned in that time. */
    @Test
    void theHeadlineOfAStallThatHasEndedNamesIt() throws Exception {
        String summary = explorer("src/test/resources/removed-and-stopped").diagnoses().get(0).summary();
        assertTrue(summary.contains("1 min 22 s") && summary.endsWith("had stalled."), summary);
    }

    /** On Kafka 3.9.1, controller 2 logged a complete shutdown at 21:16:28, after its removal. */
    @Test
    void aRemovedControllerThatLoggedItsShutdownIsStopped() throws Exception {
        Explorer explorer = explorer("src/test/resources/removed-and-stopped");

        assertEquals(List.of("Controller 2: stopped (observer)", "Controller 2 was stopped"), labelsAt(explorer, "controller 2",
            "2027-01-02T21:17:10Z"));
        assertFalse(explorer.checksClusterId());
        assertEquals(List.of(), labelsAt(explorer, "cluster id check", "2027-01-02T21:17:10Z"));
    }

    /** Controller 4 replaced controller 1 at 19:46:16, and ACLs were added. The restore at 19:46:32 undid all of that. */
    @Test
    void theTimeBeforeARestoreHasItsVotersAndItsUndoneChanges() throws Exception {
        Explorer explorer = explorer("../audit/src/test/histories/restore-old-side-current");
        assertEquals(List.of("{2, 3, 4}, then undone"), labelsAt(explorer, "committed voters", "2027-01-01T19:46:25Z"));
        MomentAnswer before = MomentAnswer.of(new SelectedMoment.Time(Instant.parse("2027-01-01T19:46:25Z").toEpochMilli()),
            explorer.analysis());
        assertEquals(Optional.of(List.of(2, 3, 4)), before.answers().get(0).committed().voters());
        assertTrue(before.undoneBy().isPresent());
        List<String> found = Search.of(explorer.timeline(), "t32742005").stream().map(Search.Result::text).toList();
        assertTrue(found.size() == 1 && found.get(0).startsWith("undone changes: ACL added"), found::toString);
    }

    /** The followers were behind, while the leader went on writing. */
    @Test
    void theLaneOfTheCommitsHasTheTimeInWhichCommitsWereLate() throws Exception {
        Timeline timeline = explorer("../audit/src/test/watermarks/slow-default-timeouts").timeline();
        long time = Instant.parse("2027-01-05T03:07:21Z").toEpochMilli();
        assertEquals(List.of(true), timeline.items(Subject.Type.COMMITS)
            .filter(bar -> bar.timestampFrom() <= time && time <= bar.timestampTo())
            .map(bar -> bar.label().startsWith("Quorum: commits late for")).toList());
    }
}
