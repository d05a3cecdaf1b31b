package kraftaudit.audit.views.timeline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.views.timeline.drawing.Ending;
import kraftaudit.audit.views.timeline.drawing.Palette;
import kraftaudit.audit.views.timeline.exports.TimelineSvg;
import kraftaudit.audit.views.timeline.lanes.ClusterLanes;
import kraftaudit.reader.event.VersionRange;
import kraftaudit.reader.event.Voter;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.replay.quorum.changes.Effect;
import kraftaudit.replay.quorum.changes.Fate;
import kraftaudit.replay.quorum.changes.QuorumChange;
import kraftaudit.replay.quorum.changes.SeenIn;
import kraftaudit.written.Batches;
import kraftaudit.written.Captures;
import kraftaudit.written.Control;
import kraftaudit.written.DataValues;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The controllers' lanes when there is little evidence, and when there is too much to draw. */
class ControllerLanesTest {
    private static Timeline timeline(Path capture) throws Exception {
        CaptureInput input = CaptureLoader.load(List.of(capture), Pipe.Settings.defaults());
        return ClusterLanes.of(input, Rules.check(input).clusters().get(0));
    }

    private static List<String> labels(Timeline timeline, String name) {
        return timeline.lanes().stream().filter(lane -> lane.name().equals(name)).flatMap(lane -> lane.items().stream())
            .sorted(Comparator.comparingLong(Item::timestampFrom)).map(item -> item.label().split(": ")[1]).toList();
    }

    /** Controller 1 was killed, but without its text log, it could also have been copied early. */
    @Test
    void aCopyThatEndsEarlyIsNotCalledDown() throws Exception {
        Timeline timeline = timeline(Samples.folder("lost-voter-change"));
        assertEquals(List.of("leader", "may be down (voter)"), labels(timeline, "controller 1"));
        assertEquals(List.of("observer", "voter", "not following (voter)", "leader"), labels(timeline, "controller 3"));
        assertEquals(List.of("controller 1", "none", "controller 3"), labels(timeline, "leader"));
    }

    @Test
    void theCommittedVotersHaveNoHoleAndNobodyVotesBeforeBeingAdded(@TempDir Path folder) throws Exception {
        Captures.unpack(Path.of("src/test/voters/diverged-copy-hides-changes.tar.xz"), folder);
        Timeline timeline = timeline(folder);
        Lane committed = timeline.lanes().stream().filter(lane -> lane.subject().is(Subject.Type.VOTER_SETS)).findFirst()
            .orElseThrow();
        assertEquals(List.of(32L, 231L, 232L, 252L, 359L, 464L, 479L, 588L, 598L),
            committed.items().stream().filter(bar -> !bar.label().startsWith("changing")).map(bar -> bar.offsetFrom() + 1)
                .toList(), "where the rows of `voters` begin");
        assertEquals("observer", labels(timeline, "controller 4").get(0));
    }

    @Slow
    @Test
    void anIdleLeaderLeadsUntilItsLastAct(@TempDir Path folder) throws Exception {
        Captures.unpack(Path.of("src/test/voters/leader-drawn-as-voter.tar.xz"), folder);
        assertEquals(List.of("leader", "went down (voter)"), labels(timeline(folder), "controller 2").subList(0, 2));
    }

    @Test
    void theEndColumnHasEveryControllerThatMayBeDown() throws Exception {
        Timeline timeline = timeline(Samples.folder("lost-voter-change"));
        assertEquals(List.of("VOTERS/controller 1", "VOTERS/controller 4"),
            Ending.of(timeline, timeline.mainEnd()).byRow().keySet().stream().filter(row -> row.startsWith("VOTERS")).toList());
    }

    /** Controllers 2 and 5 were killed and came back. Then 1 and 4 were frozen. */
    @Test
    void aRestartDiffersFromAnOutageThatMayBeOngoing(@TempDir Path folder) throws Exception {
        Captures.unpack(Path.of("src/test/members/two-of-five-frozen.tar.xz"), folder);
        Timeline timeline = timeline(folder);
        assertEquals(List.of(2, 5), controllersWith("restarted (voter)", timeline));
        assertEquals(List.of(1, 4), controllersWith("may be down (voter)", timeline));
    }

    private static List<Integer> controllersWith(String label, Timeline timeline) {
        return IntStream.rangeClosed(1, 5).filter(id -> labels(timeline, "controller " + id).contains(label)).boxed().toList();
    }

    /** On Kafka 4.4.0, controller 1 was removed, and added again just before the log ends. */
    @Test
    void theLastVotersAreNamedAndARemovalHasItsOwnSign(@TempDir Path folder) throws Exception {
        Captures.unpack(Path.of("src/test/resources/timeline/voter-added-last.tar.xz"), folder);
        Timeline timeline = timeline(folder);
        String svg = TimelineSvg.inset(timeline, 900);
        assertTrue(svg.lastIndexOf(">undecided</text>") > svg.lastIndexOf(">2, 3, 5</text>"), "a second is too short to show it");
        assertEquals(List.of(Symbol.REMOVED, Symbol.UNDECIDED), timeline.lanes().stream()
            .filter(lane -> lane.name().equals("voter changes of controller 1"))
            .flatMap(lane -> lane.items().stream().map(item -> lane.figure(item).orElseThrow().symbol())).toList());
    }

    @Test
    void theVotersOfAnUndecidedChangeAreNotDrawnAsCommitted() throws Exception {
        String svg = TimelineSvg.inset(timeline(Samples.folder("lost-voter-change").resolve("node1")), 900);
        assertTrue(svg.contains("change to {1, 2, 3, 4} undecided"), svg);
        assertFalse(svg.contains(">1, 2, 3, 4</text>"), svg);
    }

    @Test
    void everyCaptionOfAChangeWithoutATimeSaysSo() {
        Voter voter = new Voter(3, DirectoryId.ZERO, List.of(), new VersionRange(0, 1));
        QuorumChange change = new QuorumChange(29, Long.MAX_VALUE, OptionalLong.empty(), OptionalInt.of(1),
            new Effect(Effect.Kind.REMOVE, Optional.of(voter), List.of(1, 2, 3), List.of(1, 2)),
            new SeenIn.VotersRecord("node1", List.of()), new Fate.Lost(OptionalInt.empty(), List.of(), Optional.empty()));
        assertEquals(List.of("remove: lost (time unknown)", "lost, time unknown", "time unknown", "time?"),
            new ChangeFigure(change, Optional.empty(), Optional.empty(), Optional.empty(), List.of(), Optional.empty())
                .captions());
    }

    @Test
    void twoPicturesOnOnePageShareNoId() throws Exception {
        Timeline timeline = timeline(Samples.folder("lost-voter-change"));
        String page = TimelineSvg.inset(timeline, 900) + TimelineSvg.svg(List.of(timeline), Axis.TIME, 900, Palette.LIGHT);
        List<String> ids = Pattern.compile(" id=\"[^\"]+").matcher(page).results().map(id -> id.group()).toList();
        assertEquals(ids.stream().distinct().toList(), ids);
    }

    @Test
    void anUndecidedAdditionMakesNoVoter() throws Exception {
        Timeline timeline = timeline(Samples.folder("lost-voter-change").resolve("node1"));
        assertEquals(List.of("undecided"), labels(timeline, "voter changes of controller 4"));
        assertEquals(List.of("observer", "role unknown"), labels(timeline, "controller 4"));
    }

    @Test
    void aThousandElectionsAmongNineControllersAreCounted(@TempDir Path folder) throws Exception {
        List<Integer> ids = IntStream.rangeClosed(1, 9).boxed().toList();
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        for (int i = 0; i < 1000; i++) {
            long time = 1_700_000_000_000L + 10_000L * i;
            log.write(Batches.control(2L * i, i + 1, time, Control.leaderChange(1 + i % 9, ids, ids)));
            log.write(Batches.data(2L * i + 1, i + 1, time + 9_500, DataValues.noOp()));
        }
        Path segment = Files.write(folder.resolve("00000000000000000000.log"), log.toByteArray());
        String svg = TimelineSvg.svg(List.of(timeline(segment)), Axis.TIME, 1280, Palette.LIGHT);
        assertTrue(svg.contains(">1,000 elections</text>"));
        assertEquals(8, Pattern.compile(">leader 111 times</text>").matcher(svg).results().count());
    }

    /** Controller 2 runs on a new disk, and has not been removed and added again. */
    @Test
    void aVoterWithANewDiskBecomesAnObserver() throws Exception {
        Timeline timeline = timeline(Captures.unpacked(Path.of("src/test/verdicts/expected-voter-has-new-disk.tar.xz")));
        assertEquals(List.of("voter", "restarted (voter)", "restarted (observer)", "observer"), labels(timeline, "controller 2"));
    }
}
