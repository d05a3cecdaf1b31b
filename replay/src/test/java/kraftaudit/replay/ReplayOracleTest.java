package kraftaudit.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import kraftaudit.oracle.KafkaReplay;
import kraftaudit.reader.NothingFound;
import kraftaudit.reader.capture.CaptureFinder;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.reader.directory.Reader;
import kraftaudit.reader.event.Voter;
import kraftaudit.reader.record.Profile;
import kraftaudit.reader.record.Schemas;
import kraftaudit.replay.branch.ReplayOptions;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.EpochSpan;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.written.Samples;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.ObjectMapper;

/**
 * For every log directory of every sample: ends, epochs, voters and kraft.version equal those that Kafka itself has after
 * loading it.
 */
class ReplayOracleTest {
    @TempDir
    Path folder;

    static List<Path> directories() throws IOException {
        try (Stream<Path> paths = Files.walk(Samples.all())) {
            List<Path> found = paths.filter(path -> path.endsWith("__cluster_metadata-0") && !path.toString().contains("/finds/"))
                .map(Path::getParent).sorted().toList();
            assertTrue(found.size() > 40, found.size() + " directories");
            return found;
        }
    }

    @ParameterizedTest
    @MethodSource("directories")
    void oneCopyIsWhatKafkaLoads(Path directory) throws Exception {
        List<CaptureHistory> histories = replay(List.of(directory));
        assertEquals(1, histories.size());
        CopyHistory copy = histories.get(0).copies().get(0);
        try (KafkaReplay kafka = new KafkaReplay(directory.resolve("__cluster_metadata-0"), folder.resolve("all"), true)) {
            assertEquals(kafka.startOffset(), copy.held().startOffset());
            assertEquals(kafka.endOffset(), copy.held().endOffset());
            assertEquals(kafka.lastEpoch(), copy.held().lastEpoch().orElseThrow());
            for (EpochSpan epoch : copy.epochs()) {
                assertEquals(kafka.endOffsetForEpoch(epoch.epoch()), new OffsetAndEpoch(epoch.endOffset(), epoch.epoch()));
            }
            // Kafka forgets what is below the checkpoint; we do not.
            assertSameState(kafka, kafka.checkpoint().map(id -> Math.max(0, id.offset() - 1)).orElse(0L), copy.state());
        }
        if (copy.held().startOffset() > 0) {
            // Kafka cannot load this log without its checkpoint.
            return;
        }
        try (KafkaReplay kafka = new KafkaReplay(directory.resolve("__cluster_metadata-0"), folder.resolve("log"), false)) {
            assertSameState(kafka, 0, copy.state());
        }
    }

    @ParameterizedTest
    @MethodSource("directories")
    void everyBranchIsWhatKafkaLoadsOfItsLongestCopy(Path directory) throws Exception {
        List<Path> copies;
        try (Stream<Path> siblings = Files.list(directory.getParent())) {
            copies = siblings.filter(path -> Files.isDirectory(path.resolve("__cluster_metadata-0"))).sorted().toList();
        }
        for (CaptureHistory history : replay(copies)) {
            for (Branch branch : history.branches()) {
                CopyHistory longest = history.copy(branch.copies().get(0)).orElseThrow();
                if (longest.scan().directory().label().equals(directory.getFileName().toString())) {
                    try (KafkaReplay kafka = new KafkaReplay(directory.resolve("__cluster_metadata-0"), folder.resolve("log"),
                        longest.held().startOffset() > 0)) {
                        assertEquals(kafka.endOffset(), branch.held().endOffset());
                        // Before the first record, the zero checkpoint of another copy can say more than this copy's.
                        long first = LongStream.range(kafka.checkpoint().map(OffsetAndEpoch::offset).orElse(0L),
                            kafka.endOffset()).filter(o -> kafka.votersAt(o).isPresent()).findFirst()
                            .orElse(0);
                        assertSameState(kafka, first, branch.state());
                    }
                }
            }
        }
    }

    private static void assertSameState(KafkaReplay kafka, long from, LogState ours) {
        // Before the first record of a set, Kafka has none and we call it unknown, so neither has a value.
        for (long offset = from; offset < kafka.endOffset(); offset++) {
            assertEquals(kafka.votersAt(offset), ours.voters().at(offset).value().map(ReplayOracleTest::text),
                "voters at " + offset);
            assertEquals(kafka.kraftVersionAt(offset), ours.kraftVersion().at(offset).value().orElse(0),
                "kraft.version at " + offset);
        }
    }

    private static List<String> text(VoterSet set) {
        return set.voters().stream().map(ReplayOracleTest::text).sorted().toList();
    }

    private static String text(Voter voter) {
        return voter.id() + "/" + voter.directoryId() + "/"
                + voter.endpoints().stream().map(e -> e.name() + "://" + e.host() + ":" + e.port()).sorted().toList() + "/"
                + voter.kraftVersion();
    }

    private static List<CaptureHistory> replay(List<Path> directories) throws IOException, NothingFound {
        Profile profile = new Profile("kip-1262", 30, new ObjectMapper().readTree("""
                {"apiKey": 30, "type": "metadata", "name": "ClusterIdRecord", "validVersions": "0", "flexibleVersions": "0+",
                 "fields": [{"name": "ClusterId", "type": "string", "versions": "0+"}]}"""), 34, true);
        List<DirectoryScan> scans = Reader.read(CaptureFinder.find(directories), Schemas.builtIn(), profile, 1, Optional.empty(),
            Optional.empty());
        return Replay.replay(scans, profile, ReplayOptions.NONE);
    }
}
