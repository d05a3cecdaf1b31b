package kraftaudit.replay.quorum;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.replay.Status;
import kraftaudit.replay.branch.ReplayOptions;
import kraftaudit.replay.copy.traces.StaticList;
import kraftaudit.replay.quorum.describe.Describe;
import kraftaudit.replay.quorum.describe.Description;
import kraftaudit.replay.quorum.describe.NodeState;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.quorum.watermark.Certainty;
import kraftaudit.replay.quorum.watermark.Rivalry;
import kraftaudit.replay.quorum.watermark.VoterAnswer;
import kraftaudit.replay.quorum.watermark.Watermarks;
import kraftaudit.written.Captures;
import kraftaudit.written.NodeDirectory;
import kraftaudit.written.Samples;
import kraftaudit.written.WrittenLog;
import kraftaudit.written.WrittenVoter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The edges of the one answer. Times, voters and high watermarks are those of the live quorum, in each capture's notes. */
class QuorumHistoryTest {
    /** The tests of the commands and of the window use these captures too. */
    private static Path fixture(String name) {
        return Captures.unpacked(Path.of("../audit/src/test").resolve(name));
    }

    @ParameterizedTest
    @EnumSource(names = {"PROVEN", "UNPROVEN"})
    void assumedVotersKeepTheirCaveatBeyondTheProof(Status below) throws Exception {
        QuorumEvidence quorum = Loaded.from(Samples.folder("static-resized"));
        VoterAnswer known = Watermarks.at(quorum, 40).get(0);
        VoterAnswer assumed = new VoterAnswer(known.branch(), known.span(), below, false, Rivalry.NONE, false,
            Optional.of(StaticList.Basis.LAST_START), Optional.empty(), known.verdict(), true, false, false);
        assertEquals(Certainty.BY_THE_SETTINGS, new BranchHistory(quorum, known.branch())
            .sinceTheirChange(assumed).certainty());
    }

    /** A record of the lost tail proves the addition of controller 3, also after the next election. */
    @Test
    void whatWasProvenStaysProven() throws Exception {
        QuorumHistory history = QuorumHistory.of(Loaded.from(fixture("voters/queued-change-real.tar.xz")));
        long first = Instant.parse("2026-12-30T07:55:56Z").toEpochMilli();
        long proven = 0;
        for (long time = first; time < first + 17_000; time += 100) {
            QuorumAnswer answer = history.atTime(time).get(0);
            assertEquals(Optional.of(List.of(1, 2, 3)), answer.committed().voters(), "at " + time);
            assertTrue(answer.highWatermark().proven() >= proven, "at " + time);
            proven = answer.highWatermark().proven();
        }
    }

    /** The histories have a slow follower, two stalls, and a leader whose clock is a minute ahead. */
    @ParameterizedTest
    @ValueSource(strings = {"slow-follower", "stalls", "wrong-clock"})
    void noAnswerDiffersFromTheLiveQuorum(String history) throws Exception {
        Path folder = fixture("resources/polled-histories.tar.xz").resolve(history);
        TimeJudge judge = new TimeJudge();
        judge.judge(folder, true);
        judge.judge(folder, false);
        assertEquals(List.of(), judge.faults);
        assertTrue(judge.counts.get("definite with text logs") > 100, judge.counts::toString);
        assertEquals(judge.counts.get("prompt changes"), judge.counts.get("intervals under 1 s"));
    }

    /** Its changes were written at 18:31:38.1 and 18:31:43.2. The second took a while, and the fetch timeout is 10 s. */
    @ParameterizedTest
    @CsvSource({"data logs server.properties, 18:31:46", "data server.properties, 18:33:00"})
    void everyPollOfAReplacementHasTheLiveVoters(String files, String settled) throws Exception {
        Path capture = fixture("voters/asked-by-time.tar.xz").resolve("asked-by-time");
        List<Path> paths = Stream.of(1, 2, 4, 11, 12)
            .flatMap(node -> Stream.of(files.split(" ")).map(name -> capture.resolve("copies/node" + node).resolve(name)))
            .toList();
        QuorumHistory history = QuorumHistory.of(Loaded.from(paths, ReplayOptions.NONE));
        for (String line : Files.readAllLines(capture.resolve("truth.csv")).stream().skip(1).toList()) {
            String[] poll = line.split(",");
            QuorumAnswer first = history.atTime(Instant.parse(poll[0]).toEpochMilli()).get(0);
            QuorumAnswer last = history.atTime(Instant.parse(poll[1]).toEpochMilli()).get(0);
            long highWatermark = Long.parseLong(poll[2]);
            List<Integer> live = Stream.of(poll[4].split(" ")).map(Integer::valueOf).toList();
            assertTrue(first.highWatermark().atLeast() <= highWatermark && highWatermark <= last.highWatermark().atMost(), line);
            assertTrue(Stream.of(first, last).anyMatch(answer -> answer.committed().candidates().contains(live)), line);
            String time = poll[0].substring("2027-01-02T".length());
            boolean isAroundChanges = time.compareTo("18:31:38.1") > 0 && time.compareTo(settled) < 0;
            assertTrue(isAroundChanges || first.committed().voters().isPresent(), line);
        }
    }

    @Test
    void eachSideOfACloneUsesOnlyItsOwnCopies() throws Exception {
        Path capture = fixture("histories/clone-borrows-watermark.tar.xz");
        Description drill = Describe.now(Loaded.from(capture)).stream()
            .filter(side -> side.leader().orElseThrow().id() == 3).findFirst().orElseThrow();
        assertTrue(drill.ends().durableEnd() <= 41 && drill.highWatermark() <= 41, drill.ends()::toString);
        assertEquals(List.of(List.of("node1@drill"), List.of("node2@drill"), List.of("node3@drill")),
            drill.nodes().stream().map(NodeState::copies).toList());
    }

    @Test
    void aNodeIsNoObserverBeforeItCanHaveFetched(@TempDir Path folder) throws Exception {
        WrittenLog log = WrittenLog.of("lead 1 + kraft 1 + voters 1; noop 3");
        NodeDirectory neverStarted = WrittenLog.of("").directory().identity(Loaded.ID, 3, WrittenVoter.directory(3, 1));
        QuorumEvidence quorum = Loaded.written(ReplayOptions.NONE, folder,
            Map.of("node1", log.node(Loaded.ID, 1, 1), "node2", log.node(Loaded.ID, 2, 1), "node3", neverStarted));
        assertEquals(List.of(2),
            Describe.now(quorum).get(0).observers().stream().map(NodeState::id).toList());
        assertEquals(List.of(),
            Describe.at(Loaded.from(Samples.folder("lost-voter-change")), 0).get(0).observers());
    }

    /** Another leader can replace the tail, and have a voter change among its own records. */
    @Test
    void aTailThatChangesNoVoterHasTheSameVotersIfItWasReached() throws Exception {
        QuorumAnswer end = QuorumHistory.of(Loaded.from(Samples.folder("night-of-trouble"))).atHighWatermark(480)
            .get(0);
        assertEquals(Certainty.UNDECIDED, end.certainty());
        assertEquals(Optional.of(List.of(1, 2, 3)), end.committed().voters());
        assertTrue(end.highWatermark().proven() < 480, end.highWatermark()::toString);
    }
}
