package kraftaudit.replay.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import kraftaudit.replay.quorum.Loaded;
import kraftaudit.replay.quorum.QuorumHistory;
import kraftaudit.replay.quorum.watermark.Certainty;
import kraftaudit.replay.raft.Score.Result;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Histories of Kafka's Raft client whose text logs lack the lines that show a wait. Times are seconds since the beginning. */
@Slow
class MissingLinesTest {
    private static final long PLAIN = LongStream.range(0, 1000).filter(NoTraceTest::isPlain).findFirst().orElseThrow();
    private static final String OF_CONTROLLER = "[QuorumController ";
    private static final String FIRST_LINE = "[2026-12-01 10:00:00,600] INFO [QuorumController id=%d] Registering periodic task "
        + "electPreferred to run every 300000 ms (org.apache.kafka.controller.PeriodicTaskControlManager)";

    @TempDir
    Path folder;
    private RaftHistory.Played history;
    private Controller leader;

    /** The leader reports shortly after each full minute. Nothing is committed from second 130 to second 137. */
    private void playWait(Consumer<RaftHistory> afterwards) throws IOException {
        history = RaftHistory.play(PLAIN, Kind.USUAL, folder, script -> {
            script.events().runFor(130_000);
            leader = script.controllers().stream().filter(Controller::leads).findFirst().orElseThrow();
            List<Link> followers = script.controllers().stream().filter(node -> !node.leads()).map(Controller::link).toList();
            followers.forEach(link -> link.loseAnswers(0));
            script.events().runFor(7000);
            followers.forEach(Link::repair);
            script.events().runFor(23_000);
            assertTrue(leader.leads());
            afterwards.accept(script);
        });
    }

    /**
     * Controller 5 skipped the record that added it, and the other copies begin later than its checkpoint. The next leader had
     * skipped that record too, so without text logs, no file contradicts the checkpoint.
     */
    @Test
    void theCheckpointOfANodeThatSkippedARecordProvesNoVoters() throws Exception {
        RaftHistory.Played played = RaftHistory.play(1076, Kind.LOST_ANSWERS, folder);
        long time = played.began() + 60_000;
        assertEquals(Set.of(List.of(1, 2, 3, 4, 5)), played.truth().votersBetween(time, time));
        assertEquals(Certainty.UNKNOWN, QuorumHistory.of(Loaded.from(played.copies())).atTime(time).getFirst().certainty());

        Score score = new Score();
        RaftJudge.judge(played, score);
        assertEquals(List.of(), score.cases(Result.WRONG));
        assertEquals(0, score.count(Score.Question.VOTERS_AT_A_TIME, Score.Logs.WHOLE, Result.WRONG_AS_ASSUMED));
        assertTrue(score.count(Score.Question.VOTERS_AT_A_TIME, Score.Logs.WHOLE, Result.RIGHT) > 100);

        // The judge has deleted the text logs.
        QuorumHistory answers = QuorumHistory.of(Loaded.from(played.copies()));
        assertTrue(answers.atTime(time).getFirst().committed().isUnconfirmed());
        assertEquals(Certainty.COMMITTED, answers.atTime(time).getFirst().certainty());
        assertEquals(Certainty.COMMITTED, answers.atHighWatermark(100).getFirst().certainty());
        assertEquals(Certainty.PROVEN, answers.present().certainty());
    }

    private Path logs() {
        return history.copies().resolve("node" + leader.id()).resolve("logs");
    }

    /** Moves some of the leader's lines as the active controller to a file of their own, and deletes the others. */
    private void keepInFile(String name, List<String> all, Predicate<String> kept) throws IOException {
        Files.write(logs().resolve("server.log"), all.stream().filter(line -> !line.contains(OF_CONTROLLER)).toList());
        Stream<String> own = Stream.concat(Stream.of(FIRST_LINE.formatted(leader.id())), all.stream());
        Files.write(logs().resolve(name), own.filter(line -> line.contains(OF_CONTROLLER)).filter(kept).toList());
    }

    private List<String> leadersLines() throws IOException {
        return Files.readAllLines(logs().resolve("server.log"));
    }

    private Predicate<String> before(int second) {
        String stamp = "[" + ServerLog.STAMP.format(Instant.ofEpochMilli(history.began() + 1000L * second));
        return line -> line.compareTo(stamp) < 0;
    }

    /** By how many offsets the lower bound is below the high watermark. */
    private long distanceAt(int second, Path copies) throws Exception {
        long time = history.began() + 1000L * second;
        return history.truth().highWatermarkAt(time)
            - QuorumHistory.of(Loaded.from(copies)).atTime(time).getFirst().highWatermark().atLeast();
    }

    private void assertNarrowOnlyBeforeWait() throws Exception {
        long during = distanceAt(136, history.copies());
        assertTrue(during >= 0, () -> "too high by " + -during);
        assertNarrow(distanceAt(50, history.copies()));
    }

    /** The leader writes two records a second. */
    private static void assertNarrow(long distance) {
        assertTrue(0 <= distance && distance <= 6, () -> "too low by " + distance);
    }

    @ParameterizedTest
    @ValueSource(strings = {"INFO", "the "})
    void aSearchRemovesTheWaits(String word) throws Exception {
        playWait(script -> script.events().runFor(100_000));
        keepInFile("controller.log", leadersLines(), line -> line.contains(word));
        assertNarrowOnlyBeforeWait();
    }

    @Test
    void theWaitsAreInARotatedFileThatIsMissing() throws Exception {
        playWait(script -> script.events().runFor(100_000));
        List<String> all = leadersLines();
        keepInFile("controller.log.2", all, before(130));
        keepInFile("controller.log", all, before(160).negate());
        assertNarrowOnlyBeforeWait();
    }

    @Test
    void theLogWasCopiedBeforeTheWaitEnded() throws Exception {
        playWait(_ -> { });
        keepInFile("controller.log", leadersLines(), before(137));
        assertNarrowOnlyBeforeWait();
    }

    @Test
    void aPowerLossTookTheLastLines() throws Exception {
        playWait(script -> {
            leader.kill(true);
            script.events().runFor(30_000);
            leader.start();
            script.events().runFor(10_000);
        });
        Files.write(logs().resolve("server.log"), leadersLines().stream().filter(before(137).or(before(161).negate())).toList());
        assertNarrowOnlyBeforeWait();
    }

    @Test
    void theReportsShowHowFarALeaderThatWasCopiedAloneHadCommitted() throws Exception {
        playWait(script -> script.events().runFor(160_000));
        keepInFile("controller.log", leadersLines(), _ -> true);
        assertNarrow(distanceAt(100, logs().getParent()));
        assertTrue(distanceAt(136, logs().getParent()) >= 0);
        assertNarrow(distanceAt(235, logs().getParent()));
    }

    @Test
    void theNotesOfCollectShowThatAQuietLogGoesOn() throws Exception {
        playWait(script -> script.events().runFor(70_000));
        keepInFile("controller.log", leadersLines(), _ -> true);
        assertTrue(distanceAt(220, history.copies()) > 60);
        history.addNotes();
        assertNarrow(distanceAt(220, history.copies()));
    }

    /** A follower is cut off right after it has logged a change. */
    @ParameterizedTest
    @CsvSource({"38, CLOCKS_SLIGHTLY_OFF", "2000618, IDLE_STALLS"})
    void aServerLogAloneDoesNotShowThatNoWriteWaited(long seed, Kind kind) throws Exception {
        history = RaftHistory.play(seed, kind, folder);
        try (Stream<Path> nodes = Files.list(history.copies())) {
            for (Path log : nodes.map(node -> node.resolve("logs/server.log")).filter(Files::exists).toList()) {
                Files.write(log, Files.readAllLines(log).stream().filter(line -> !line.contains(OF_CONTROLLER)).toList());
            }
        }
        Score score = new Score();
        RaftJudge.judge(history, score);
        assertEquals(List.of(), score.cases(Result.WRONG));
        assertEquals(List.of(), score.cases(Result.WRONG_AS_ASSUMED));
    }
}
