package kraftaudit.gui;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.views.timeline.Axis;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.audit.views.timeline.lanes.ClusterLanes;
import kraftaudit.audit.views.timeline.lanes.TimelineBuilder;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.gui.model.Neighbours;
import kraftaudit.written.Samples;
import org.junit.jupiter.api.Test;

/** Next and previous items, compared with a plain search through all of them. */
class NeighboursTest {
    private static Timeline timeline(String sample) throws Exception {
        return TimelineBuilder.ofLog(Rules.check(CaptureLoader.load(List.of(Samples.folder(sample)), Pipe.Settings.defaults()))
            .clusters()
            .get(0));
    }

    /** All wanted items by offset; items at the same offset from the top lane down. */
    private static List<Item> expected(List<Lane> lanes, Predicate<Item> wanted) {
        List<Item> all = new ArrayList<>();
        lanes.forEach(lane -> lane.items().stream().filter(wanted).forEach(all::add));
        all.sort(java.util.Comparator.comparingLong(Item::offsetFrom));
        return all;
    }

    @Test
    void noneIsPassedOverAndNoneComesTwice() throws Exception {
        for (String sample : List.of("lost-voter-change", "reconfiguration", "static-to-dynamic", "made/two-different-ids")) {
            Timeline timeline = timeline(sample);
            for (Predicate<Item> wanted : List.<Predicate<Item>>of(item -> item.kind().isFinding(), item -> item.isPlaced()
                && !item.kind().isFinding())) {
                List<Item> expected = expected(timeline.lanes(), wanted);
                Neighbours neighbours = new Neighbours(timeline.lanes(), wanted);
                if (expected.isEmpty()) {
                    assertEquals(Optional.empty(), neighbours.of(Optional.empty(), -1, true), sample);
                    continue;
                }
                List<Item> walked = new ArrayList<>();
                Optional<Item> at = neighbours.of(Optional.empty(), -1, true);
                while (at.isPresent() && walked.size() <= expected.size()) {
                    walked.add(at.get());
                    at = neighbours.of(at, -1, true);
                }
                same(expected, walked, sample);
                List<Item> back = new ArrayList<>(List.of(walked.get(walked.size() - 1)));
                for (at = neighbours.of(Optional.of(back.get(0)), -1, false); at.isPresent()
                    && back.size() <= expected.size(); at = neighbours.of(at, -1, false)) {
                    back.add(at.get());
                }
                Collections.reverse(back);
                same(expected, back, sample);
            }
        }
    }

    /** The lost records have higher offsets than the election that came 46 seconds after them. */
    @Test
    void onTheAxisOfTimeTheNextEventIsNeverEarlier() throws Exception {
        CaptureInput capture = CaptureLoader.load(List.of(Samples.folder("lost-voter-change")), Pipe.Settings.defaults());
        ClusterReport report = Rules.check(capture).clusters().get(0);
        ClusterViewModel model = new ClusterViewModel(report, ClusterLanes.of(capture, report));
        List<Item> forward = walk(model, true);
        List<Double> times = forward.stream().map(item -> model.lane(item).orElseThrow().from(item, Axis.TIME)).toList();
        assertEquals(times.stream().sorted().toList(), times);
        assertTrue(forward.stream().anyMatch(item -> item.label().endsWith(": lost")), forward.toString());
        List<Item> back = walk(model, false);
        Collections.reverse(back);
        same(forward.subList(0, forward.size() - 1), back, "backwards");
    }

    private static List<Item> walk(ClusterViewModel model, boolean forward) {
        List<Item> walked = new ArrayList<>();
        while (walked.size() < 1000) {
            Item before = model.selected().get().orElse(null);
            model.showNeighbour(forward, false);
            if (model.selected().get().orElse(null) == before) {
                return walked;
            }
            walked.add(model.selected().get().orElseThrow());
        }
        throw new AssertionError("the events do not end");
    }

    /** Compares by identity, since the lanes of several voters have equal items. */
    private static void same(List<Item> expected, List<Item> walked, String sample) {
        assertEquals(expected.size(), walked.size(), sample);
        for (int i = 0; i < expected.size(); i++) {
            assertSame(expected.get(i), walked.get(i), sample + ", item " + i);
        }
    }

    @Test
    void fromTheCursorTheRecordBelowItIsBehind() throws Exception {
        Timeline timeline = timeline("lost-voter-change");
        Neighbours sets = new Neighbours(timeline.lanes(), item -> item.kind() == kraftaudit.audit.views.timeline.Kind.VOTERS);
        // The sets begin at 2, 43, 46 and, on the dead branch, 54.
        assertEquals(43, sets.of(Optional.empty(), 43, true).orElseThrow().offsetFrom());
        assertEquals(46, sets.of(Optional.empty(), 44, true).orElseThrow().offsetFrom());
        assertEquals(43, sets.of(Optional.empty(), 44, false).orElseThrow().offsetFrom());
        assertEquals(Optional.empty(), sets.of(Optional.empty(), 70, true));
    }
}
