package kraftaudit.audit.views.timeline.lanes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.facts.Locator;
import kraftaudit.audit.facts.period.Period;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.views.timeline.Axis;
import kraftaudit.audit.views.timeline.Clock;
import kraftaudit.audit.views.timeline.Fact;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Kind;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.LanesOfHealth;
import kraftaudit.audit.views.timeline.Subject;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.audit.views.timeline.drawing.Palette;
import kraftaudit.audit.views.timeline.exports.TimelineSvg;
import kraftaudit.replay.cluster.Broker;
import org.junit.jupiter.api.Test;

/** Compares the lanes of the cluster with what Kafka's own tools said at six moments. */
class ClusterLanesTest {
    private static final Path SAMPLE = Path.of("..", "samples", "night-of-trouble");

    @Test
    void brokersAndPartitionsAreAsTheLiveClusterSaid() throws Exception {
        CaptureInput capture = CaptureLoader.load(List.of(SAMPLE), Pipe.Settings.defaults());
        ClusterReport report = Rules.check(capture).clusters().get(0);
        Timeline timeline = ClusterLanes.of(capture, report);
        List<String> moments = Files.readAllLines(SAMPLE.resolve("live/moments.csv"));
        assertEquals(7, moments.size());
        for (String moment : moments.subList(1, moments.size())) {
            String[] cells = moment.split(",");
            long offset = Long.parseLong(cells[2]) - 1;
            Path live = SAMPLE.resolve("live").resolve(cells[0]);
            Set<String> fenced = new TreeSet<>();
            timeline.lanes().stream().filter(lane -> lane.name().startsWith("broker ")
                && at(lane, offset).filter(item -> item.kind() == Kind.FENCED).isPresent())
                .forEach(lane -> fenced.add(lane.name().substring("broker ".length())));
            assertEquals(fencedBrokers(live), fenced, moment);
            assertEquals(leaderless(live), count(timeline, Kind.LEADERLESS, offset), moment);
            assertEquals(below(live), count(timeline, Kind.UNDER_MIN_ISR, offset), moment);
        }
    }

    /** Leader 1 wrote its last record, which was lost, at 20:07:00.600Z; leader 3 its first one at 20:07:44.391Z. */
    @Test
    void nobodyWroteBetweenTheLastLostRecordAndTheNextLeader() throws Exception {
        CaptureInput capture = CaptureLoader.load(List.of(Path.of("..", "samples", "lost-voter-change")),
            Pipe.Settings.defaults());
        ClusterReport report = Rules.check(capture).clusters().get(0);
        Timeline timeline = ClusterLanes.of(capture, report);
        assertEquals(List.of("no records for 43 s"), timeline.lanes().stream().flatMap(lane -> lane.items().stream())
            .filter(item -> item.kind() == Kind.SILENCE).map(Item::label).toList());
        Takeover last = Takeover.of(timeline, report.analysis()).stream().reduce((first, next) -> next).orElseThrow();
        assertEquals(3, last.leader());
        assertEquals(OptionalLong.of(43_791), last.silence());
    }

    /** The window explains "fenced" from the fact, whatever the label says. */
    @Test
    void theLaneOfManyBrokersKeepsTheirPhases() {
        Clock clock = new Clock.Builder().build();
        Fact fenced = new Fact.Phase(Broker.Phase.FENCED);
        Item item = new Item(Kind.FENCED, 0, 5, -1, -1, Optional.empty(), "any words", Locator.offset("", 0), 1, true, fenced);
        List<Lane> lanes = Stream.generate(() -> ClusterLanes.lane(Subject.Type.BROKER, "any name", clock, List.of(item)))
            .limit(7).toList();
        Lane all = BrokerLanes.others(Timeline.of("", lanes, clock)).orElseThrow().lane();
        assertEquals(Collections.nCopies(7, fenced), all.items().stream().map(Item::fact).toList());
    }

    @Test
    void thePictureHasAColumnForWhatLastsUnlessItEndsBeforeTheLog() throws Exception {
        CaptureInput capture = CaptureLoader.load(List.of(SAMPLE), Pipe.Settings.defaults());
        Timeline timeline = ClusterLanes.of(capture, Rules.check(capture).clusters().get(0));
        int last = count(timeline, Kind.LEADERLESS, timeline.mainEnd() - 1);
        String svg = TimelineSvg.svg(List.of(timeline), Axis.TIME, 1400, Palette.LIGHT);
        assertTrue(svg.contains(">at the end<") && svg.contains(">" + last + " without leader<"), "expected " + last);
        Timeline part = timeline.within(Period.ofOffsets(100, 300));
        assertFalse(TimelineSvg.svg(List.of(part), Axis.TIME, 1400, Palette.LIGHT).contains("at the end"));
    }

    /** Broker 11 started and was fenced within a minute of a log that covers two weeks. */
    @Test
    void aWideBarHasItsLabelAlthoughAnotherOneBeginsAtTheSamePixel() throws Exception {
        CaptureInput capture = CaptureLoader.load(List.of(Path.of("..", "samples", "recovered")), Pipe.Settings.defaults());
        String svg = TimelineSvg.svg(List.of(ClusterLanes.of(capture, Rules.check(capture).clusters().get(0))), Axis.TIME, 1400,
            Palette.LIGHT);
        assertTrue(svg.contains(">down or cut off<") && svg.contains(">fenced<"), "on the bar and in the column at the end");
    }

    /** Leader 3 had written one record when all nodes were stopped. */
    @Test
    void wordsUnderALaterBarAreNotWritten() throws Exception {
        CaptureInput capture = CaptureLoader.load(List.of(Path.of("..", "samples", "wrong-checkpoint")),
            Pipe.Settings.defaults());
        ClusterReport report = Rules.check(capture).clusters().get(0);
        Timeline withEpochs = LanesOfHealth.of(report.analysis());
        String svg = TimelineSvg.svg(List.of(withEpochs), Axis.TIME, 1400, Palette.LIGHT);
        assertTrue(svg.contains(">no records for 23 s<") && svg.contains(">epoch 2 · leader 2<"));
        assertFalse(svg.contains(">epoch 3 · leader 3<"));
    }

    private static Optional<Item> at(Lane lane, long offset) {
        return lane.items().stream().filter(item -> item.offsetFrom() <= offset && offset < item.offsetTo()).findFirst();
    }

    private static int count(Timeline timeline, Kind kind, long offset) {
        return timeline.lanes().stream().flatMap(lane -> at(lane, offset).stream()).filter(item -> item.kind() == kind)
            .mapToInt(item -> Integer.parseInt(item.label().replaceFirst(" .*", ""))).sum();
    }

    private static Set<String> fencedBrokers(Path live) throws Exception {
        Set<String> fenced = new TreeSet<>();
        for (String line : Files.readAllLines(live.resolve("brokers.txt"))) {
            if (line.matches(".*\\sfenced\\s.*")) {
                fenced.add(line.replaceFirst("\\s.*", ""));
            }
        }
        return fenced;
    }

    private static int leaderless(Path live) throws Exception {
        return (int) Files.readAllLines(live.resolve("topics.txt")).stream().filter(line -> line.contains("Leader: none"))
            .count();
    }

    private static int below(Path live) throws Exception {
        int least = 0;
        int below = 0;
        for (String line : Files.readAllLines(live.resolve("topics.txt"))) {
            Matcher setting = Pattern.compile("min\\.insync\\.replicas=([0-9]+)").matcher(line);
            Matcher isr = Pattern.compile("\tIsr: ([0-9,]*)").matcher(line);
            if (setting.find()) {
                least = Integer.parseInt(setting.group(1));
            } else if (isr.find() && !line.contains("Leader: none")
                && (isr.group(1).isEmpty() ? 0 : isr.group(1).split(",").length) < least) {
                below++;
            }
        }
        return below;
    }
}
