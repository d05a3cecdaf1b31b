package kraftaudit.audit.rules.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import kraftaudit.audit.Auditing;
import kraftaudit.audit.WrittenCapture;
import kraftaudit.audit.cli.InProcess;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.Finding;
import kraftaudit.written.NodeDirectory;
import kraftaudit.written.Samples;
import kraftaudit.written.WrittenLog;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Missing evidence is reported and never counts as good news. */
class MissingFilesTest {
    private static final String LOG = "__cluster_metadata-0";

    @TempDir
    private Path temporary;
    private Path folder;

    /** What a link leads to lies beside the capture. */
    @BeforeEach
    void capture() throws IOException {
        folder = Files.createDirectory(temporary.resolve("capture"));
    }

    private AuditReport audit() throws Exception {
        return Auditing.audit(folder, Auditing.DEFAULT);
    }

    private static NodeDirectory node(int id) {
        return WrittenCapture.node(WrittenLog.of(VoterMutants.START), id, 1);
    }

    private int exitCode(String command) {
        return InProcess.run(new String[] {command, folder.toString()}, new PrintWriter(new StringWriter()),
            new PrintWriter(new StringWriter()));
    }

    // ---- a log that was not read ----

    /** How the log of node 1 becomes unreadable, and what the finding must say. */
    @ParameterizedTest
    @CsvSource(textBlock = """
        delete,      F14, no segment is here
        link,        F01, symbolic link: not followed
        link folder, F01, symbolic link: not followed
        folder,      F01, folder in __cluster_metadata-0
        """)
    void oneOfTwoLogsWasNotRead(String what, String rule, String says) throws Exception {
        spoil(what);
        node(2).write(folder.resolve("node2"));
        Finding finding = Auditing.finding(audit(), rule);
        assertEquals(Severity.IRREGULAR, finding.severity());
        assertEquals("node1", finding.where().copy());
        assertTrue(Auditing.message(finding).contains(says), Auditing.message(finding));
        assertEquals(1, exitCode("audit"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"delete", "link", "link folder", "folder", "empty", "garbage"})
    void theOnlyLogWasNotRead(String what) throws Exception {
        spoil(what);
        for (String command : List.of("audit", "voters", "compare", "describe")) {
            assertEquals(3, exitCode(command), command);
        }
    }

    private void spoil(String what) throws IOException {
        node(1).write(folder.resolve("node1"));
        Path segment = folder.resolve("node1").resolve(Auditing.SEGMENT);
        Path elsewhere = Files.createDirectory(temporary.resolve("elsewhere"));
        switch (what) {
            case "delete" -> Files.delete(segment);
            case "link" -> {
                Files.move(segment, elsewhere.resolve("segment"));
                Files.createSymbolicLink(segment, elsewhere.resolve("segment"));
            }
            case "link folder" -> {
                Files.move(segment.getParent(), elsewhere.resolve(LOG));
                Files.createSymbolicLink(segment.getParent(), elsewhere.resolve(LOG));
            }
            case "folder" -> {
                Files.delete(segment);
                Files.createDirectory(segment);
            }
            case "empty" -> Files.write(segment, new byte[0]);
            default -> Files.write(segment, new byte[] {1, 2, 3, 4, 5, 6, 7, 8, 9});
        }
    }

    /** Nothing is missing where there never was anything: a node that was formatted but never started, and a single file. */
    @Test
    void whatNeverWasIsNotMissing() throws Exception {
        node(1).without(Auditing.SEGMENT).without(LOG + "/quorum-state").without(LOG + "/leader-epoch-checkpoint")
            .without(LOG + "/partition.metadata")
            .write(folder.resolve("node1"));
        assertEquals(List.of(), Auditing.findings(audit(), "F14"));
        assertEquals(1, exitCode("audit"), "no record was examined");
    }

    // ---- a log that ends too early ----

    @Test
    void theLastSegmentIsMissing() throws Exception {
        AuditReport report = Auditing.audit(Samples.folder("finds/last-segment-missing"), Auditing.DEFAULT);
        List<Finding> findings = Auditing.findings(report, "F14");
        assertEquals(2, findings.size());
        assertTrue(findings.stream().allMatch(f -> f.severity() == Severity.IRREGULAR));
        assertTrue(Auditing.message(findings.get(0)).contains("the log ends at offset 469, but 00000000000000000469.index"),
            Auditing.message(findings.get(0)));
        assertTrue(Auditing.message(findings.get(0)).contains("up to at least offset 652"), Auditing.message(findings.get(0)));
    }

    /** If the log was copied before leader-epoch-checkpoint, an election may have come in between, but not on a stopped node. */
    @Test
    void anEpochBehindTheEndIsOddOnlyWhereTheNodeWasStopped() throws Exception {
        node(1).leaderEpochs(List.of(new long[] {1, 0}, new long[] {2, 40})).write(folder.resolve("node1"));
        assertEquals(Severity.NOTE, Auditing.finding(audit(), "F14").severity());
        StringWriter out = new StringWriter();
        InProcess.run(new String[] {"audit", "--stopped", "--format", "csv", folder.toString()}, new PrintWriter(out),
            new PrintWriter(new StringWriter()));
        assertTrue(out.toString().lines().anyMatch(line -> line.contains(",F14,") && line.contains(",IRREGULAR,broken,")),
            out.toString());
    }

    /** Node 2 was the leader. It entered its epoch before it wrote a record, so without another copy its log may be new. */
    @ParameterizedTest
    @CsvSource({"node3, false, true", "node3, true, true", "node2, false, true", "node2, true, false"})
    void anEmptiedLogHadRecords(String emptied, boolean alone, boolean found) throws Exception {
        for (String node : alone ? List.of(emptied) : List.of("node1", "node2", "node3")) {
            NodeDirectory directory = NodeDirectory.read(Samples.folder("unclean-stop").resolve(node));
            (node.equals(emptied) ? directory.inLog("00000000000000000000.log", new byte[0]) : directory)
                .write(folder.resolve(node));
        }
        List<Finding> findings = Auditing.findings(audit(), "F14");
        assertEquals(found ? List.of(emptied) : List.of(), findings.stream().map(finding -> finding.where().copy()).toList());
    }

    /** Every real capture is complete. */
    @Test
    void realCapturesLackNothing() throws Exception {
        for (String sample : List.of("reconfiguration", "snapshots", "static-3.3.2", "dynamic-4.1", "unclean-stop")) {
            AuditReport report = Auditing.audit(Samples.folder(sample), Auditing.DEFAULT);
            assertEquals(List.of(), Stream.of("F01", "F14").flatMap(rule -> Auditing.findings(report, rule).stream()).toList(),
                sample);
        }
    }
}
