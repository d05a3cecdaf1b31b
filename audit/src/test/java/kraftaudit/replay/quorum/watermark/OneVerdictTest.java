package kraftaudit.replay.quorum.watermark;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import kraftaudit.replay.raft.Kind;
import kraftaudit.replay.raft.RaftHistory;
import kraftaudit.written.Captures;
import kraftaudit.written.Sampled;
import kraftaudit.written.Samples;
import kraftaudit.written.Sweep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Every command, every format and the library give one verdict on a voter change. */
class OneVerdictTest {
    private static final Path ROOT = Samples.all().getParent();
    private static final int HISTORIES = Integer.getInteger("histories", 20);

    static Stream<String> captures() throws IOException {
        return Sweep.share(Captures.archives()).filter(Sweep.quarter(OneVerdictTest.class));
    }

    @Sampled
    @ParameterizedTest
    @MethodSource("captures")
    void inEveryPackedCapture(String archive) throws Exception {
        Path capture = Captures.unpacked(ROOT.resolve(archive));
        VerdictViews.Result asCopied = VerdictViews.of(capture, false);
        assertEquals(List.of(), asCopied.contradictions());
        if (asCopied.compared() > 0) {
            assertEquals(List.of(), VerdictViews.of(capture, true).contradictions());
        }
    }

    /** Release 0.5.0 contradicts itself on the first two. */
    @ParameterizedTest
    @CsvSource({"stalled-addition-called-committed, copies, true", "removal-stalls, stopped, true",
        "changes-omit-logged-stall, copies, false"})
    void inAStall(String name, String folder, boolean stopped) throws Exception {
        Path capture = Captures.unpacked(Path.of("src/test/voters", name + ".tar.xz")).resolve(name).resolve(folder);
        assertEquals(new VerdictViews.Result(List.of(), 1), VerdictViews.of(capture, stopped));
    }

    /** Each of these has records that are final, but not committed. */
    @Sampled
    @ParameterizedTest
    @MethodSource("withOnlyFinalRecords")
    void noViewCallsARecordCommittedThatIsOnlyFinal(String capture) throws Exception {
        Path path = ROOT.resolve(capture.split(" ")[0]);
        Path copies = Files.isDirectory(path) ? path : Captures.unpacked(path).resolve(capture.split(" ")[1]);

        assertEquals(List.of(), CommittedViews.beyond(copies, true));
    }

    static Stream<String> withOnlyFinalRecords() {
        return Sweep.share(Stream.of("samples/emergencies/stalled-removal.tar.xz stalled-removal", "samples/unclean-stop",
            "samples/lost-voter-change", "audit/src/test/voters/removal-stalls.tar.xz removal-stalls/stopped",
            "audit/src/test/voters/stalling-addition-passes-2.tar.xz stalling-addition-passes-2/copies"));
    }

    @Sampled
    @Test
    void inTheHistoriesOfKafkasOwnClient(@TempDir Path folder) throws Exception {
        long first = Sweep.seed(Long.getLong("seed", 100));
        int compared = 0;
        for (long seed = first; seed < first + Sweep.of(HISTORIES); seed++) {
            RaftHistory.Played history = RaftHistory.play(seed, Kind.of(seed), folder.resolve("seed-" + seed));
            VerdictViews.Result result = VerdictViews.of(history.copies(), history.wasStopped());
            assertEquals(List.of(), result.contradictions(), "seed " + seed);
            if (history.wasStopped()) {
                assertEquals(List.of(), CommittedViews.beyond(history.copies(), history.wasStopped()), "seed " + seed);
            }
            compared += result.compared();
        }
        assertTrue(compared > 0);
    }
}
