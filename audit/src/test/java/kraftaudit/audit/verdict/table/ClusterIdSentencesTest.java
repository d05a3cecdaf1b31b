package kraftaudit.audit.verdict.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kraftaudit.audit.cli.Ran;
import kraftaudit.written.Samples;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The levels, offsets and ids are those with which the samples are written. */
class ClusterIdSentencesTest {
    private static final String OTHER = "AAAAAAAAAAAAAAAAAAAAAQ";

    @TempDir
    private Path folder;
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

    /** A copy of a sample in which one node has another line in place of its cluster.id. */
    private String edited(String sample, String node, String line) throws IOException {
        Samples.copy(Samples.folder("made/" + sample), folder);
        Path file = folder.resolve(node).resolve("meta.properties");
        Files.writeString(file, Files.readString(file).replaceAll("cluster.id=.*", line));
        return folder.toString();
    }

    private static void assertSays(String expected, String... command) {
        String said = Ran.run(command).flat();
        assertTrue(said.contains(expected), said);
    }

    @Test
    void eachOfTwoReasonsHasItsOwnHighWatermarks() throws IOException {
        String copies = edited("later-batch", "node1", "cluster.id=" + OTHER);
        String profile = "--profile=kip-1262";
        assertSays("because at high watermarks 9 to 11, metadata.version 34", "voters", profile, copies);
        assertSays("was recorded late; at high watermarks 12 to 15, the log records the id", "voters", profile, copies);
        assertSays("If it belongs to cluster kRaftAuditSampleClust0", "audit", profile, copies);
    }

    /** Without a profile, it can as well be the record of another feature. */
    @Test
    void aLateRecordThatNoNodeConfirmsIsUndecidedButNotMissing() throws IOException {
        String copies = edited("later-batch", "node1", "");
        for (String command : List.of("audit", "voters", "check")) {
            assertSays("a record with the id kRaftAuditSampleClust0 may be the cluster id record", command, copies);
        }
        assertSays("Cluster (no cluster.id)", "audit", copies);
    }

    @Test
    void differentIdsFailOneControlWhereNoRecordIsNeeded() throws Exception {
        String copies = edited("dropped", "node3", "cluster.id=" + OTHER);
        for (String command : List.of("audit", "voters", "check")) {
            assertSays(OTHER + " on node3, and kRaftAuditSampleClust0 on node1 and node2", command, copies);
        }
        assertEquals(List.of("cluster-id-same"), Ran.run("check", "--format", "csv", copies).csv().stream()
            .filter(row -> row.get("result").equals("FAIL")).map(row -> row.get("control")).toList());
        assertFalse(Ran.run("check", copies).flat().contains("more reason"));
    }

    /** The other two nodes show that this record was dropped. */
    @Test
    void aPassSaysWhenItsRecordIsNotProven() {
        for (String command : List.of("audit", "voters")) {
            assertSays("if the record was committed", command, Samples.folder("made/dropped").resolve("node1").toString());
        }
    }

    @Test
    void theHistoryDoesNotCiteTheVotersRecordAsThatOfTheId() throws IOException {
        Ran.run("check", "--output", folder.resolve("report").toString(), Samples.folder("made/later-batch").toString());
        String history = Files.readString(folder.resolve("report/quorum-history.csv"));
        assertTrue(history.contains("PASS,\"source of the voters: the record at node1:offset=2"), history);
    }

    @Test
    void provenVotersHaveNoCondition() {
        String said = Ran.run("describe", "--at", "10", Samples.folder("made/later-batch").toString()).flat();
        assertTrue(said.contains("(proven)") && said.contains("HighWatermark: 10 CurrentVoters"), said);
        assertFalse(said.contains("was reached"), said);
    }
}
