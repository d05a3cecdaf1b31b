package kraftaudit.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import kraftaudit.reader.record.Profile;
import kraftaudit.replay.branch.ReplayOptions;
import kraftaudit.replay.quorum.clusterid.ClusterIdCheck;
import kraftaudit.replay.quorum.clusterid.ClusterIdRequirement;
import kraftaudit.replay.quorum.clusterid.ClusterIdSpans;
import kraftaudit.replay.quorum.clusterid.Exemption;
import kraftaudit.written.Checkpoints;
import kraftaudit.written.DataValues;
import kraftaudit.written.NodeDirectory;
import kraftaudit.written.WrittenLog;
import kraftaudit.written.WrittenVoter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is in force at one high watermark, by KIP-1204 and KIP-1262. The rows have {@link WrittenCopies}. */
class SpanCasesTest {

    @TempDir
    Path folder;

    private CaptureHistory replay(String logs, String copies) {
        return Replayed.folder(ReplayOptions.NONE, WrittenCopies.write(folder,
            logs.replace("ID", "cid 30 " + WrittenCopies.CLUSTER).replace("D", "lead 1 + kraft 1 + voters 1 2 3; mv 21")
                .replace("CP", "feature " + ClusterIdSpans.CONFLUENT_LEVEL + " 121"), copies));
    }

    /** The span is that of the last branch. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        D; kraft 2; noop                  | 1                     | 6  | 3-6 VOTERS_RECORD PROVEN [EPOCH_DATA] level 1 [node1]
        D; lead 2; noop                   | 1                     | 0  | no zero checkpoint of the first leader
        D; noop 4                         | 1 6-8                 | 0  | before the first offset
        D; noop 4                         | 1 0-5 7-8             | 6  | no copy has an intact record at offset 5
        D; control 6 00; noop             | 1                     | 6  | the record at 4 cannot be decoded
        static 1; lead 1; kraft 1; noop   | 1                     | 3  | 0-3 STATIC
        D; noop 6                         | 1 6-10 cp=6:1; 4 6-10 cp=8:1 | 7 | CHECKPOINT PROVEN
        D; noop 6                         | 1 6-10 cp=6:1; 4 6-10 cp=8:1 | 7 | level 1 [node1]
        D; voters 1 2                     | 1 0-4 cp=5:1          | 5  | CHECKPOINT PROVEN [CHECKPOINT]
        D; voters 1 2; lead 2; noop       | 1                     | 7  | 5-7 VOTERS_RECORD
        D; noop 3; kraft 1; noop          | 1 0-4 6-9             | 9  | UNKNOWN
        D; lead 2; voters 1 2; noop       | 1 0-4 cp=7:2          | 7  | CHECKPOINT PROVEN [CHECKPOINT]
        D / voters 1 2 / lead 2; noop     | 1 a; 2 b              | 5  | 5-5 VOTERS_RECORD LOST [EPOCH_DATA] level 1 [node1]
        D / voters 1 2 / lead 2; noop     | 1 a; 23 b cp=4:1      | 5  | LOST [EPOCH_DATA, MAJORITY]
        D / noop 4; voters 1 2 / lead 2; noop | 1 a; 2 b          | 9  | LOST [EPOCH_DATA]
        D / noop 4 / lead 2; noop         | 1 a; 2 b              | 6  | 5-8 VOTERS_RECORD PROVEN [EPOCH_DATA] level 1 [node1]
        D; noop 6                         | 1 7-10 cp=8:2         | 8  | CHECKPOINT UNPROVEN []
        D; lead 2                         | 1 0-4 cp=5:2          | 5  | CHECKPOINT PROVEN [CHECKPOINT]
        D                                 | 12 cp=0:0             | 0  | 0-2 CHECKPOINT UNPROVEN [] level 1 [node1]
        """)
    void theVoters(String logs, String copies, long highWatermark, String expected) {
        CaptureHistory history = replay(logs, copies);
        VoterSpan span = history.spansOf(history.branches().get(history.branches().size() - 1)).stream()
            .filter(one -> one.from() <= highWatermark && highWatermark <= one.to()).findFirst().orElseThrow();
        String found = span.from() + "-" + span.to() + " " + span.source() + " " + span.status().orElse(null) + " "
            + span.proofs() + " level " + span.kraftVersion().orElse(-1) + " " + span.copies() + " " + span.why();
        assertTrue(found.contains(expected), found);
    }

    /** The first level with the record is 34. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        D                                      | 1      | 4 | NOT_REQUIRED |
        D; mv 22                               | 1      | 4 | NOT_REQUIRED |
        D; mv 34 + feature x 1                 | 1      | 5 | MISSING      |
        D; ID                                  | 1      | 5 | PREMATURE    |
        D; mv 34 + ID; mv 33                   | 1      | 7 | MATCHES      |
        D; mv 34 + cid 30 other; ID            | 1      | 7 | DIFFERS      |
        D; noop 3; mv 22                       | 1 5-8  | 6 | NOT_REQUIRED | LATER_LEVEL
        D; noop 3; mv 34                       | 1 5-8  | 6 | UNKNOWN      |
        D; noop 3; mv 34                       | 1 0-4 5-8 | 6 | UNKNOWN   |
        D; noop; ID; noop; mv 22               | 1 5-8  | 7 | MATCHES      |
        D; CP; noop; mv 22                     | 1      | 6 | UNKNOWN      |
        """)
    void theClusterId(String logs, String copies, long highWatermark, ClusterIdCheck check, Exemption exemption) {
        ClusterIdSpans.InForce then = spans(logs, copies, 34).at(highWatermark);
        assertEquals(check, then.check());
        assertEquals(Optional.ofNullable(exemption), then.exemption());
    }

    @Test
    void aSpanBeginsJustAboveEachLevelAndEachId() {
        assertEquals(Set.of(0L, 4L, 8L, 9L), spans("D; noop 3; mv 34; ID", "1", 34).borders());
    }

    @Test
    void anUnknownLevelIsExemptIfTheOperatorOrTheReleaseRulesTheRecordOut() {
        String log = "D; CP; controller 1";
        assertEquals(Optional.of(Exemption.CONFLUENT_RELEASE), spans(log, "1", 1000).at(6).exemption());
        assertEquals(Optional.of(Exemption.OPERATOR), spans(log, "1", ClusterIdRequirement.NO_LEVEL).at(6).exemption());
    }

    /** The records of high watermark 7 count as missing. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        D; mv 34 + ID; noop 3                  | MATCHES
        D; noop 2; mv 34 + ID; noop            | UNKNOWN
        D; mv 34 + ID; noop; cid 30 other      | UNKNOWN
        D; noop 5                              | NOT_REQUIRED
        """)
    void aGapIsDecidedByBothOfItsSides(String log, ClusterIdCheck expected) {
        assertEquals(expected, spans(log, "1", 34).across(7, 7));
    }

    @ParameterizedTest
    @CsvSource({"33, false, NOT_REQUIRED", "34, false, UNKNOWN", "34, true, MATCHES"})
    void aNodeThatHasNotRunIsCheckedByItsBootstrapFile(int level, boolean recorded, ClusterIdCheck expected) {
        byte[] bootstrap = Checkpoints.bootstrap(DataValues.metadataVersion(level),
            recorded ? DataValues.clusterId(30, WrittenCopies.CLUSTER) : DataValues.noOp());
        CaptureHistory history = Replayed.nodes(ReplayOptions.NONE, new NodeDirectory().file("bootstrap.checkpoint", bootstrap)
            .identity(WrittenCopies.CLUSTER, 1, WrittenVoter.directory(1, 1)));
        assertEquals(expected,
            ClusterIdSpans.asFormatted(history, history.others().get(0).bootstraps().get(0), Replayed.profile()));
    }

    @ParameterizedTest
    @CsvSource({"33, PREMATURE", "34, MATCHES"})
    void anIdFromACheckpointIsJudgedByTheLevelBesideIt(int level, ClusterIdCheck expected) {
        byte[] checkpoint = Checkpoints.dynamic(1, 0, 0, WrittenVoter.upTo(1), DataValues.metadataVersion(level),
            DataValues.clusterId(30, WrittenCopies.CLUSTER));
        CaptureHistory history = Replayed.nodes(ReplayOptions.NONE,
            WrittenLog.of("at 9 epoch 1; mv 32").node(WrittenCopies.CLUSTER, 1, 1).checkpoint(9, 1, checkpoint));
        assertEquals(expected, new ClusterIdSpans(history, history.main().orElseThrow(),
                ClusterIdRequirement.of(Replayed.profile(), history)).at(10).check());
    }

    private ClusterIdSpans spans(String logs, String copies, int firstLevel) {
        CaptureHistory history = replay(logs, copies);
        Profile profile = new Profile("test", 30, Replayed.profile().schema(), firstLevel, false);
        return new ClusterIdSpans(history, history.main().orElseThrow(), new ClusterIdRequirement(profile, false));
    }
}
