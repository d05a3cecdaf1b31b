package kraftaudit.audit.views.voters;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kraftaudit.KraftAudit;
import kraftaudit.audit.WrittenCapture;
import kraftaudit.audit.answers.Compliance;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.verdict.diagnosis.Audits;
import kraftaudit.reader.archive.TemporaryFolder;
import kraftaudit.written.Captures;
import kraftaudit.written.Checkpoints;
import kraftaudit.written.DataValues;
import kraftaudit.written.NodeDirectory;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import kraftaudit.written.WrittenLog;
import kraftaudit.written.WrittenVoter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The list of voter changes is complete, or says where it is not. The expected rows are what the live quorums reported. */
class CompleteHistoryTest {
    @TempDir
    private Path folder;

    private String capture(String name) throws IOException {
        Captures.unpack(Path.of("src/test/voters", name.split("/")[0] + ".tar.xz"), folder);
        return folder.resolve(name).toString();
    }

    @Slow
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        diverged-copy-hides-changes/node2 | 230 | 02:40:08 ADD COMMITTED
        diverged-copy-hides-changes       | 230 | 02:40:08 ADD COMMITTED
        diverged-copy-hides-changes       | 243 | 02:40:14 REMOVE LOST
        retry-at-same-offset/early        | 39  | 02:27:33 ADD LOST, 02:27:58 ADD COMMITTED
        retry-at-same-offset              | 39  | 02:27:33 ADD LOST, 02:27:58 ADD COMMITTED
        summer-time                       | 162 | 02:31:08 ADD COMMITTED
        lost-upgrade-unnamed              | 157 | 03:24:41 TO_DYNAMIC LOST
        lost-stays-undecided              | 40  | 02:29:57 TO_DYNAMIC COMMITTED
        lost-stays-undecided              | 364 | 02:32:50 REMOVE LOST
        """)
    void eachChangeIsListedOnce(String name, String offset, String rows) throws Exception {
        assertEquals(rows, changesAt(capture(name), offset));
    }

    private static String changesAt(String copies, String offset) throws Exception {
        return Ran.run("voters", "--changes", "--format", "csv", copies).csv().stream()
            .filter(row -> row.get("offset").equals(offset))
            .map(row -> row.get("timestamp").replaceAll(".*T|\\..*", "") + " " + row.get("change") + " " + row.get("outcome"))
            .collect(Collectors.joining(", "));
    }

    /** The clock of the only text log goes an hour forward after offset 40. */
    @Test
    void aTimeIsRightOrUnknownAfterTheZoneChanged() throws Exception {
        Path copies = Path.of(capture("lost-stays-undecided/node1"));
        Pattern stamp = Pattern.compile("(?m)^\\[(\\S+) (\\S+),");
        Path log = copies.resolve("logs/server.log");
        String text = Files.readString(log);
        int summer = text.indexOf(" at offset 40 ");
        Files.writeString(log, text.substring(0, summer) + stamp.matcher(text.substring(summer)).replaceAll(time -> LocalDateTime
            .parse(time.group(1) + "T" + time.group(2)).plusHours(1)
            .format(DateTimeFormatter.ofPattern("'['uuuu-MM-dd HH:mm:ss,"))));
        String row = changesAt(copies.toString(), "351");
        assertTrue(row.matches("(02:32:44)? REMOVE COMMITTED"), row);
    }

    @Test
    void theVotersOfAStaleCheckpointAreUnknown() throws Exception {
        try (KraftAudit copy = KraftAudit.read(Path.of(capture("stale-checkpoint-proven")))) {
            assertEquals(Optional.empty(), copy.committedVoters(copy.clusters().get(0), 450));
            assertEquals(Optional.of(List.of(1, 3)), copy.committedVoters(copy.clusters().get(0), 464));
        }
    }

    /** Controller 2 fetched the snapshot that ends at offset 451. */
    @Test
    void aCheckpointIsNoChangeEvenWithoutTheLineThatLoadsIt() throws Exception {
        Path copy = Path.of(capture("lost-stays-undecided/node2"));
        Path log = copy.resolve("logs/server.log");
        Files.writeString(log, Files.readString(log).replaceAll("(?m)^.*Loading snapshot .*offset=451.*\\n", ""));
        assertEquals("", changesAt(copy.toString(), "450"));
    }

    /** Only the observer that was to be added still shows the lost change. */
    @Test
    void aLostChangeKeepsItsTimeWithoutItsLeader() throws Exception {
        Captures.unpack(Path.of("../samples/voter-changes.tar.xz"), folder);
        TemporaryFolder.deleteTree(folder.resolve("voter-changes/node2"));
        assertEquals("09:44:10 ADD LOST", changesAt(folder.toString(), "29"));
    }

    /** The removal may have been lost, so the later checkpoint does not show that controller 3 was added again. */
    @Test
    void anUndecidedChangeBeforeAGapInventsNoOther() throws Exception {
        WrittenCapture.node(WrittenLog.of("static 1 2 3; lead 1 + kraft 1 + voters 1 2 3; mv 21; noop 3; voters 1 2"), 1, 1)
            .write(folder.resolve("2026-01-01/node1"));
        WrittenLog.of("static 1 2 3; at 100 epoch 2; lead 1; noop 3").node(WrittenCapture.ID, 1, 1)
            .checkpoint(100, 2, Checkpoints.dynamic(2, 1, 1, WrittenVoter.upTo(3), DataValues.metadataVersion(21)))
            .write(folder.resolve("2026-01-02/node1"));
        assertEquals(List.of("REMOVE UNDECIDED"), Ran.run("voters", "--changes", "--format", "csv", folder.toString()).csv()
            .stream().map(row -> row.get("change") + " " + row.get("outcome")).toList());
    }

    @Test
    void theListNamesItsPeriodAndItsGap() throws Exception {
        Audits.assertHas(Ran.run("voters", "--changes", capture("list-hides-gap")).flat(),
            "The list covers 67.6% of 2026-12-31 02:30:34Z to 2026-12-31 02:35:55Z", "earlier changes may be missing",
            "does not cover 2026-12-31 02:32:04Z to 2026-12-31 02:33:47Z", "even committed ones");
    }

    @Test
    void theAuditNamesALostUpgrade() throws Exception {
        Audits.assertHas(Ran.run("audit", capture("lost-upgrade-unnamed")).flat(), "a dynamic quorum) was lost");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        (?s)^.*?\\n(\\[2026-12-30 09:44:2[4-9]) | a change that was truncated or aborted may not show
        (?m)^().*transition to Leader.*epoch=2.*\\n | lacks the lines around the election at 2026-12-30 09:44:18Z
        (?m)^(.{1000}).+                      | about the voters that could not be read
        """)
    void rotatedAndCutTextLogsAreNamed(String cut, String warning) throws Exception {
        Captures.unpack(Path.of("../samples/voter-changes.tar.xz"), folder);
        for (int node = 1; node <= 4; node++) {
            Path log = folder.resolve("voter-changes/node" + node + "/logs/server.log");
            Files.writeString(log, Files.readString(log).replaceAll(cut, "$1"));
        }
        Audits.assertHas(Ran.run("voters", folder.toString()).flat(), warning);
    }

    @Test
    void aBrokerThatHasNotLearnedItsIdBelongsToTheCluster() throws Exception {
        Files.writeString(folder.resolve("meta.properties"), "version=2\nnode.id=2\ndirectory.id=q7UgzuVFEa7_8ZPTliyc3A\n");
        try (KraftAudit copies = KraftAudit.read(folder, Samples.folder("cluster-id-at-format/node1"))) {
            assertEquals(List.of(Compliance.Result.PASS), copies.check().stream().map(Compliance::verdict).toList());
        }
    }

    @Test
    void equalCheckpointsWithoutASegmentAreOneRow() {
        NodeDirectory node = new NodeDirectory().identity(WrittenCapture.ID, 1, WrittenVoter.directory(1, 1));
        for (int end = 100; end <= 500; end += 100) {
            node = node.checkpoint(end, 1, Checkpoints.dynamic(1, 1, 1, WrittenVoter.upTo(1), DataValues.metadataVersion(21)));
        }
        node.write(folder);
        Audits.assertHas(Ran.run("voters", folder.toString()).flat(), "100 to 500 1 committed No segment");
    }

    @Test
    void describeMarksVotersThatWereChangingAtThatTime() {
        Audits.assertHas(Ran.run("describe", "--at", "2026-12-30T09:44:23.930Z", "../samples/voter-changes.tar.xz").flat(),
            "CommittedVoters: [1, 2, 3] (last known; changing from 1, 2, 3 to 1, 2, 3, 4) CurrentObservers");
    }
}
