package kraftaudit.audit.views.timeline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.facts.voters.AnswerWords;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.views.timeline.drawing.ChartBrush;
import kraftaudit.audit.views.timeline.drawing.Palette;
import kraftaudit.audit.views.timeline.drawing.Trace;
import kraftaudit.audit.views.timeline.drawing.Viewport;
import kraftaudit.audit.views.timeline.exports.SvgPen;
import kraftaudit.audit.views.timeline.exports.TimelineSvg;
import kraftaudit.audit.views.timeline.lanes.ClusterLanes;
import kraftaudit.audit.views.timeline.lanes.TimelineBuilder;
import kraftaudit.replay.quorum.QuorumAnswer.HighWatermark;
import kraftaudit.replay.quorum.QuorumHistory;
import kraftaudit.replay.quorum.timing.CommitTimes;
import kraftaudit.replay.quorum.timing.Stalls;
import kraftaudit.replay.quorum.watermark.Stall;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The chart of the metadata log, compared with what live quorums answered. */
class LogChartTest {
    private static final LogChart.Levels UNKNOWN = (time, logEnd) -> between(0, logEnd.applyAsLong(time));
    private static final Path STALLS = Path.of("src/test/voters/removal-stalls.tar.xz");
    private static final Path POLLED = Path.of("src/test/resources/polled-histories.tar.xz");

    private ClusterReport report;

    private static HighWatermark between(long atLeast, long atMost) {
        return new HighWatermark(0, atLeast, atMost, atMost, Optional.empty(), atLeast, atLeast);
    }

    private Timeline timeline(Path... capture) throws Exception {
        return timeline(Pipe.Settings.defaults(), capture);
    }

    private Timeline timeline(Pipe.Settings settings, Path... capture) throws Exception {
        CaptureInput input = CaptureLoader.load(List.of(capture), settings);
        report = Rules.check(input).clusters().get(0);
        return ClusterLanes.of(input, report);
    }

    private static LogChart chart(Timeline timeline) {
        return timeline.lanes().stream().flatMap(lane -> lane.chart().stream()).findFirst().orElseThrow();
    }

    private static List<String> texts(Timeline timeline) {
        return Pattern.compile(">([^<]+)</text>").matcher(TimelineSvg.svg(List.of(timeline), Axis.TIME, 1000, Palette.LIGHT))
            .results()
            .map(text -> text.group(1)).toList();
    }

    /** The quorum was polled while a removal stalled at high watermark 46. */
    @Test
    void everyLiveHighWatermarkLiesBetweenItsBounds() throws Exception {
        Path folder = Captures.unpacked(STALLS).resolve("removal-stalls");
        Timeline timeline = timeline(folder.resolve("afterwards"));
        LogChart chart = chart(timeline);
        int stalled = 0;
        for (String line : Files.readAllLines(folder.resolve("truth.csv")).stream().skip(1).toList()) {
            String[] poll = line.split(",");
            long asked = Instant.parse(poll[0]).toEpochMilli();
            long answered = Instant.parse(poll[1]).toEpochMilli();
            long live = Long.parseLong(poll[4]);
            if (answered <= timeline.timeTo() && live >= 0) {
                assertTrue(chart.highWatermark(Axis.TIME, asked).atLeast() <= live, line);
                // Between two records whose times were read, the line is interpolated.
                assertTrue(live <= chart.logEnd(Axis.TIME, answered) + 1, line);
                if (chart.stalls().get(0).covers(Axis.TIME, asked)) {
                    assertEquals(chart.stalls().get(0).highWatermark(), live, line);
                    stalled++;
                }
            }
        }
        assertTrue(stalled > 10, stalled + " polls during the stall");
        assertTrue(texts(timeline).contains("stalled: high watermark at most 46"), texts(timeline).toString());
    }

    @Slow
    @ParameterizedTest
    @ValueSource(strings = {"stalls", "slow-follower", "wrong-clock"})
    void theBoundsFromTextLogsHoldForEveryPoll(String history) throws Exception {
        Path folder = Captures.unpacked(POLLED).resolve(history);
        LogChart chart = chart(timeline(folder));
        int epoch = 0;
        for (String line : Files.readAllLines(folder.resolve("polls.csv"))) {
            String[] poll = line.split(",");
            long asked = Long.parseLong(poll[0]) + Long.parseLong(poll[6]);
            long answered = Long.parseLong(poll[1]) + Long.parseLong(poll[6]);
            long live = Long.parseLong(poll[4]);
            epoch = Math.max(epoch, Integer.parseInt(poll[3]));
            if (live > 0 && Integer.parseInt(poll[3]) == epoch) {
                // A record has the time at which its leader began to write it.
                assertTrue(chart.highWatermark(Axis.TIME, asked - 100).atLeast() <= live, line);
                chart.stalls().stream().filter(stall -> stall.covers(Axis.TIME, asked) && stall.covers(Axis.TIME, answered))
                    .forEach(stall -> assertTrue(live <= stall.highWatermark(), line));
            }
        }
    }

    /** For three seconds, leader 4 answered with high watermark 41 and the current voters 1 and 4. It then went on leading. */
    @Slow
    @Test
    void aChangeThatItsOwnLeaderCommittedLateIsAStallAndNamesTheLateVoter() throws Exception {
        Timeline timeline = timeline(Captures.unpacked(POLLED).resolve("stalls"));
        assertEquals(List.of(41L), chart(timeline).stalls().stream()
            .filter(stall -> stall.covers(Axis.TIME, 1_798_939_382_159L) && stall.covers(Axis.TIME, 1_798_939_385_183L))
            .map(LogChart.Stalled::highWatermark).toList());
        List<Stall> stalls = Stalls.of(report.analysis().quorum()).all();
        assertEquals(List.of(41L, 53L), stalls.stream().map(stall -> stall.record().offset()).toList());
        assertEquals(List.of(1), stalls.get(0).waitsFor());
    }

    /** The next leader was elected at 21:17:14. */
    @Test
    void theLaneKeepsTheOldVotersDuringAStall() throws Exception {
        Timeline timeline = timeline(Captures.unpacked(STALLS).resolve("removal-stalls/afterwards"));
        List<Item> bars = timeline.lanes().stream().filter(lane -> lane.subject().isMain(Subject.Type.VOTER_SETS)).findFirst()
            .orElseThrow()
            .items();
        long election = Instant.parse("2027-01-02T21:17:14Z").toEpochMilli();
        assertEquals(election, bars.get(bars.size() - 1).timestampFrom(), 1000);
        assertEquals(election, bars.get(bars.size() - 2).timestampTo(), 1000);
    }

    /** In this copy, the committed voters are still 1, 2, 3. */
    @Test
    void theLaneKeepsThemWhileAChangeIsStillStalled() throws Exception {
        Timeline timeline = timeline(Pipe.Settings.defaults().withStoppedNodes(),
            Captures.unpacked(STALLS).resolve("removal-stalls/stopped"));
        Item last = timeline.items(Subject.Type.VOTER_SETS).reduce((earlier, later) -> later).orElseThrow();
        assertEquals("{1, 2, 3}, change to {1, 2} stalled", last.label());
        assertTrue(texts(timeline).contains("remove: stalled"), texts(timeline).toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"reconfiguration", "voter-changes.tar.xz"})
    void theLowerBoundIsThatOfTheAnswerForATime(String sample) throws Exception {
        Path path = Samples.all().resolve(sample);
        Timeline timeline = timeline(Files.isDirectory(path) ? path : Captures.unpacked(path));
        Set<Long> bounds = new HashSet<>();
        for (long time = timeline.clock().first(); time < timeline.clock().last(); time += 700) {
            // The picture estimates the times of the records between those that it knows.
            long drawn = chart(timeline).highWatermark(Axis.TIME, time).atLeast();
            assertTrue(atLeast(time - 1000) <= drawn && drawn <= atLeast(time + 1000), time + ": " + drawn);
            bounds.add(drawn);
        }
        assertTrue(bounds.size() > 2, bounds.toString());
    }

    /** The only voter has flushed 15 records, and the proofs only reach offset 3. */
    @Test
    void theEndOfTheLogHasOneLowerBound() throws Exception {
        Path sample = Samples.all().resolve("made/later-batch");
        for (Timeline timeline : List.of(timeline(sample), TimelineBuilder.ofLog(report))) {
            assertEquals(15, chart(timeline).committedEnd());
            assertEquals(15, chart(timeline).highWatermark(Axis.TIME, timeline.timeTo()).atLeast());
        }
        QuorumHistory answers = QuorumHistory.of(report.analysis().quorum());
        assertEquals("15", AnswerWords.range(answers.present().highWatermark()));
        for (String command : List.of("voters", "describe")) {
            String text = Ran.run(command, sample.toString(), "--at=9").flat();
            assertTrue(text.contains("The files show that the high watermark reached 9"), text);
            assertFalse(text.contains("no file shows"), text);
        }
    }

    /** There are no text logs. Three fetch timeouts earlier, the live high watermark rose from 429 to 431. */
    @Test
    void theLineFollowsTheLogWhereTheRangeIsWide() throws Exception {
        Timeline timeline = timeline(Captures.unpacked(Path.of("src/test/watermarks/late-return.tar.xz")));
        long time = Instant.parse("2027-01-08T11:30:50Z").toEpochMilli();
        HighWatermark level = chart(timeline).highWatermark(Axis.TIME, time);

        assertTrue(level.atMost() - level.atLeast() > 200, level::toString);
        assertEquals(430, level.estimate(), 1);
        assertTrue(texts(timeline).contains("high watermark, probably"));
    }

    private long atLeast(long time) throws Exception {
        return CommitTimes.of(report.analysis().quorum(), report.cluster().main().orElseThrow()).at(time).atLeast();
    }

    /** Its about.md: leader 1 wrote offsets 52 to 57, which only controller 4 fetched. */
    @Test
    void aLostTailIsABranchWithItsNodes() throws Exception {
        Timeline timeline = timeline(Samples.folder("lost-voter-change"));
        LogChart.Stretch tail = chart(timeline).sides().get(0).log();
        assertEquals(58, tail.endAt(Axis.TIME, tail.until().time()));
        assertEquals(52, chart(timeline).logEnd(Axis.TIME, tail.until().time() - 1));
        assertTrue(texts(timeline).contains("6 records lost, on 1 and 4"), texts(timeline).toString());
    }

    /** Its missed.txt: only controllers 4 and 5 had the second lost change. */
    @Slow
    @Test
    void aLostTailAlsoNamesANodeOfWhichOnlyTheTextLogShowsIt() throws Exception {
        Path folder = Captures.unpacked(Path.of("src/test/resources/timeline/frozen-voters.tar.xz"));
        Timeline timeline = timeline(Stream.of("node1", "node2", "node3", "node4", "node5/logs").map(folder::resolve)
            .toArray(Path[]::new));
        String caption = chart(timeline).sides().get(0).captions().get(0);
        assertTrue(caption.matches("[0-9]+ records lost, on 4 and 5"), caption);
    }

    /** Controllers 2 and 4 logged the voters at offset 29, and later truncated their logs to 27. */
    @Test
    void aTailThatOnlyTextLogsShowIsDrawnAsFarAsTheyShowIt() throws Exception {
        List<String> texts = texts(timeline(Captures.unpacked(Samples.all().resolve("voter-changes.tar.xz"))));
        assertTrue(texts.containsAll(List.of("at least 3 records lost, on 2 and 4", "metadata log", "51")), texts.toString());
    }

    /** Controller 2 logged that its log ended at offset 36 when it stepped down, and later truncated it to 20. */
    @Slow
    @Test
    void aLostTailHasAsManyRecordsAsItsLeaderLogged() throws Exception {
        Path folder = Captures.unpacked(Path.of("src/test/incidents/timed-lost.tar.xz"));
        List<String> texts = texts(timeline(folder.resolve("timed-lost/afterwards")));
        assertTrue(texts.contains("at least 16 records lost, on 2"), texts.toString());
    }

    @Slow
    @Test
    void aStallHasTheSameColourAtItsMarkAsInTheChart() throws Exception {
        Path folder = Captures.unpacked(Path.of("src/test/incidents/timed-second-dies.tar.xz"));
        String svg = TimelineSvg.svg(List.of(timeline(folder.resolve("timed-second-dies/afterwards"))), Axis.TIME, 1000,
            Palette.LIGHT);
        List<String> colours = Stream.of("added, stalled for", "stalled: high watermark").map(caption ->
            Pattern.compile("fill=\"([^\"]+)\">" + caption).matcher(svg).results().findFirst().orElseThrow().group(1)).toList();
        assertEquals(colours.get(0), colours.get(1));
    }

    @Slow
    @Test
    void aRestoreIsADropAndTheUndoneTimeHasNoLine() throws Exception {
        Timeline timeline = timeline(Captures.unpacked(Path.of("src/test/histories/restore-of-combined-nodes.tar.xz")));
        LogChart.Drop drop = chart(timeline).drops().get(0);
        assertEquals(Double.NaN, chart(timeline).logEnd(Axis.TIME, drop.at().time() - 1000));
        assertTrue(texts(timeline).contains("back from at least 173 to 108"), texts(timeline).toString());
    }

    @Test
    void recordsThatNoCopyHoldsHaveNoLine() {
        Clock.Builder clock = new Clock.Builder();
        long start = 1_700_000_000_000L;
        LongStream.of(0, 9, 20, 29).forEach(offset -> clock.add(offset, start + 1000 * offset));
        LogChart.Stretch log = new LogChart.Stretch(clock.build(), offset -> offset < 10 || offset >= 20,
            new LogChart.Place(start, 0), new LogChart.Place(start + 29_000, 30));
        Trace line = Trace.of(new Viewport(Axis.TIME, start, start + 29_000, 290), time -> log.endAt(Axis.TIME, time));
        assertEquals(List.of("0 to 99", "200 to 290"),
            line.lines(0).stream().map(points -> (int) points[0] + " to " + (int) points[points.length - 2]).toList());
    }

    /** Ten lost records are a millionth of the scale, and their second is far less than a pixel. */
    @Test
    void aLostTailShowsOnAWholeWeek() {
        long start = 1_700_000_000_000L;
        long end = start + Duration.ofDays(7).toMillis();
        Clock.Builder times = new Clock.Builder();
        times.add(0, start);
        times.add(9_999_999, end);
        Clock clock = times.build();
        LogChart.Side lost = new LogChart.Side(new LogChart.Stretch(clock, offset -> true,
            new LogChart.Place(clock.timeAt(5_000_000), 5_000_000), new LogChart.Place(clock.timeAt(5_000_010), 5_000_010)),
            List.of("10 records lost"), false);
        LogChart week = new LogChart(new LogChart.Stretch(clock, offset -> true, new LogChart.Place(start, 0),
            new LogChart.Place(end, 10_000_000)), UNKNOWN, between(0, 10_000_000), List.of(), List.of(lost),
            List.of());
        StringBuilder svg = new StringBuilder();
        SvgPen pen = new SvgPen(svg, Palette.LIGHT, "");
        ChartBrush brush = new ChartBrush(week, new Viewport(Axis.TIME, start, end, 800), 200, 0, ChartBrush.HEIGHT);
        brush.lines(pen);
        brush.captions(pen);
        assertTrue(svg.indexOf("width=\"3\" height=\"10\" fill=\"" + Symbol.LOST.colour(false)) > 0, svg.toString());
        assertTrue(svg.indexOf(">10 records lost</text>") > 0, svg.toString());
        assertTrue(svg.length() < 1000, "a straight line has two points: " + svg);
    }
}
