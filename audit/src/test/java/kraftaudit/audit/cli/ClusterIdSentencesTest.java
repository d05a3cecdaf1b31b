package kraftaudit.audit.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import kraftaudit.written.Samples;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The levels, offsets and ids are those with which the samples are written. */
class ClusterIdSentencesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        never                    | 9 to 12  | 34 (4.5-IV0) requires a cluster id record, and there is none     | Keep cluster.id
        later-batch              | 9 to 11  | and the id kRaftAuditSampleClust0 was recorded late              | No node needs
        missing-in-checkpoint    | 10 to 12 | 12-0000000001.checkpoint has no such record                      | Report the check
        two-different-ids        | 12 to 14 | (4.5-IV0), but an earlier record has kRaftAuditSampleClust0      | Compare both ids
        other-in-meta-properties | 10 to 13 | but the meta.properties of node1 has kRaftAuditSampleClust1      | Do not start
        """)
    void everyViewGivesTheSameReason(String sample, String range, String reason, String step) {
        for (String command : List.of("audit", "voters", "check")) {
            String said = Ran.run(command, "--profile", "kip-1262", Samples.folder("made/" + sample).toString()).flat();
            assertTrue(said.contains("at high watermarks " + range) && said.contains(reason), said);
            assertFalse(said.contains("more reason"), said);
            assertEquals(sample.equals("never"), said.contains("there is none"), said);
            assertEquals(sample.equals("never") && command.equals("voters"), said.contains("FAILS: missing"), said);
            assertEquals(!command.equals("voters"), said.contains(step), said);
        }
    }
}
