package kraftaudit.audit.verdict.compliance;

import static kraftaudit.audit.PackedCaptures.copy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import kraftaudit.Inside;
import kraftaudit.KraftAudit;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.facts.Severity;
import kraftaudit.replay.Status;
import kraftaudit.written.Captures;
import kraftaudit.written.NodeFiles;
import kraftaudit.written.Slow;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two captures of a real cluster. Between them it reported high watermark 275 and the voters 2 and 3. */
class SeriesTest {
    private static final Path BOTH = Captures.folder("two-captures");
    private static final String SEGMENT = "__cluster_metadata-0/00000000000000000000.log";

    @TempDir
    Path folder;

    @Test
    void theSecondCaptureTakesNoProofAway() throws Exception {
        for (Path capture : List.of(BOTH.resolve("first"), BOTH)) {
            try (KraftAudit read = KraftAudit.read(capture)) {
                assertEquals(274, read.clusters().get(0).provenEnd());
                assertEquals(Optional.of(Status.PROVEN), read.quorum(read.clusters().get(0), 274).get(0).status());
                assertTrue(Inside.report(read).findings().stream().noneMatch(finding -> finding.ruleId().equals("R04")));
            }
        }
    }

    @Slow
    @ParameterizedTest
    @CsvSource({"2026-12-17/node#, 2026-12-18/node#, 2026-12-18", "n#/kraft-20261217/data, n#/kraft-20261218/data, 2026-12-18",
        "2026/12/17/n#, 2026/12/18/n#, 2026-12-18", "n#-20261217T0636Z, n#-20261217T0637Z, 2026-12-17T0637",
        "thursday/node#, friday/node#, friday"})
    void adviceNamesTheNewestCopyByAShortName(String first, String second, String tag) throws Exception {
        for (String node : List.of("1", "2", "3", "11")) {
            copy(BOTH.resolve("first/node" + node), folder.resolve(first.replace("#", node)));
            copy(BOTH.resolve("second/node" + node), folder.resolve(second.replace("#", node)));
        }
        Ran audit = Ran.run("audit", folder.toString());
        assertEquals(0, audit.code(), audit.out());
        String details = Ran.run("audit", "--details", folder.toString()).flat();
        assertTrue(details.contains("Recover from node3@" + tag + " "), details);
        assertFalse(audit.flat().contains("R04") || details.substring(0, details.indexOf("Incidents")).contains(" lacks "),
            details);
        assertTrue(Ran.run("compare", folder.toString()).flat().contains("Not listed: 4 copies of earlier captures"));
        Ran dump = Ran.run("dump", folder.toString(), "node3@" + tag + ":offset=280");
        assertTrue(dump.out().contains("LEADER_CHANGE"), dump::toString);
        for (String name : List.of("node2", "node2@" + second.replace("#", "2"))) {
            Ran plan = Ran.run("recover", "--plan", "--voters", "2", "--from", name, folder.toString());
            assertTrue(plan.flat().contains("node2@" + tag), plan::toString);
        }
    }

    @ParameterizedTest
    @CsvSource({"node11, false", "node2, true"})
    void aReplacedDiskMattersOnlyIfItHadAVote(String node, boolean voter) throws Exception {
        copy(BOTH, folder);
        Path meta = folder.resolve("second/" + node + "/meta.properties");
        Files.writeString(meta, Files.readString(meta).replaceFirst("directory.id=.*", "directory.id=S1JhZnREAAEAAAAAAAAAAg"));
        Ran audit = Ran.run("audit", folder.toString());
        assertEquals(voter, audit.out().contains("I11"), audit.out());
        assertFalse(audit.out().contains("R04"), audit.out());
    }

    @Test
    void aRecordThatDiffersBetweenCapturesIsAViolation() throws Exception {
        copy(BOTH.resolve("first/node2"), folder.resolve("2026-12-17"));
        copy(BOTH.resolve("second/node2"), folder.resolve("2026-12-18"));
        Path segment = folder.resolve("2026-12-18").resolve(SEGMENT);
        byte[] bytes = Files.readAllBytes(segment);
        for (MutableRecordBatch batch : MemoryRecords.readableRecords(ByteBuffer.wrap(bytes)).batches()) {
            if (batch.baseOffset() == 200) {
                batch.setMaxTimestamp(batch.timestampType(), batch.maxTimestamp() + 1);
            }
        }
        Files.write(segment, bytes);
        try (KraftAudit read = KraftAudit.read(folder)) {
            assertTrue(Inside.report(read).findings().stream().anyMatch(finding -> finding.ruleId().equals("R05")
                && finding.severity() == Severity.VIOLATION));
        }
    }

    /** A node that starts without the file writes one with the epoch of its last record and no leader. */
    @Test
    void aQuorumStateThatWasWrittenAnewSupportsNoMajority() throws Exception {
        copy(BOTH.resolve("first"), folder);
        Path state = folder.resolve("node3/__cluster_metadata-0/quorum-state");
        Files.write(state, NodeFiles.quorumStateV1(-1, 4, -1, Optional.empty()));
        try (KraftAudit read = KraftAudit.read(folder)) {
            assertEquals(Status.UNPROVEN, read.clusters().get(0).status(270, 4));
        }
    }
}
