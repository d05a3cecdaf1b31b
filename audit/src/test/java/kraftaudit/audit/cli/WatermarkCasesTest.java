package kraftaudit.audit.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.KraftAudit;
import kraftaudit.audit.WrittenCapture;
import kraftaudit.written.DataValues;
import kraftaudit.written.Samples;
import kraftaudit.written.WrittenLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The edges of the two questions. Times, high watermarks and voters are those of the live quorum, in each sample's about.md. */
class WatermarkCasesTest {
    @TempDir
    Path folder;

    private static List<String> cells(Path input, long highWatermark, String columns) throws Exception {
        return Ran.run("voters", "--table", "--format", "csv", "--at", Long.toString(highWatermark), input.toString()).csv()
            .stream().map(row -> Stream.of(columns.split(" ")).map(row::get).collect(Collectors.joining(" ")).strip()).toList();
    }

    private static List<String> findings(Path input) throws Exception {
        try (KraftAudit audit = KraftAudit.read(input)) {
            assertFalse(audit.triage().plan().stream().anyMatch(step -> step.action().equals("RECOVER_QUORUM")));
            return audit.audit().findings().stream().map(found -> found.ruleId() + " " + found.severity()).distinct().sorted()
                .toList();
        }
    }

    @ParameterizedTest
    @CsvSource({"8, 1", "11, 1", "15, 1;2;3", "40, 1;2;3", "46, 1;2", "48, 1;2"})
    void aStaticQuorumHasTheVotersOfItsTime(long highWatermark, String voters) throws Exception {
        assertEquals(List.of(voters + " PROVEN PASS"),
            cells(Samples.folder("static-resized"), highWatermark, "committed_voters reached result"));
    }

    @Test
    void aChangedListIsOnlyANote() throws Exception {
        assertEquals(List.of("E08 NOTE", "H07 NOTE"), findings(Samples.folder("static-resized")));
        try (KraftAudit audit = KraftAudit.read(Samples.folder("static-resized"))) {
            assertEquals("removes 3", audit.answers().clusters().get(0).lastChange().answer());
        }
    }

    @Test
    void eachSideOfASplitHasItsAnswer() throws Exception {
        String columns = "branch committed_voters reached broken_rules leader_acted_on";
        assertEquals(List.of("node3;node4;node5 1;2;3;4;5 PROVEN R01", "node1;node2 1;2;3;4;5 PROVEN E12;R01 1;2;3"),
            cells(Samples.folder("split-quorum"), 689, columns));
        assertEquals(List.of("node1;node2 1;2;3;4;5 UNPROVEN E12;R01 1;2;3"),
            cells(Samples.folder("split-quorum"), 1000, columns));
    }

    @ParameterizedTest
    @CsvSource({"night-of-trouble, 470, 1;2;3 UNPROVEN UNPROVEN PASS", "lost-voter-change, 1, 1 UNPROVEN PROVEN PASS",
        "lost-voter-change, 46, 1;2 PROVEN PROVEN PASS 1;2;3", "lost-voter-change, 55, 1;2;3 PROVEN PROVEN PASS",
        "lost-voter-change, 70, 1;2;3 UNPROVEN UNPROVEN PASS"})
    void aRowClaimsNoMoreThanItsProof(String sample, long highWatermark, String row) throws Exception {
        assertEquals(List.of(row),
            cells(Samples.folder(sample), highWatermark, "committed_voters status reached result appended_voters"));
    }

    /** Leader 1 wrote the lost change at 20:06:59. In the split, leader 3 wrote nothing but its LeaderChange. */
    @ParameterizedTest
    @CsvSource({"lost-voter-change, 20:06:59, 1, 52, 3, 4", "lost-voter-change, 20:07:30, null, null, 0, 3",
        "split-quorum, 07:48:45, 3, null, 0, 5"})
    void describeAtATime(String sample, String time, String leader, String highWatermark, int committed, int current)
        throws Exception {
        JsonNode answer = Ran.run("describe", "--format", "json", "--at", time, Samples.folder(sample).toString()).json()
            .at("/clusters/0/answers/0");
        assertEquals(List.of(leader, highWatermark, committed, current), List.of(answer.get("leaderId").asText(),
            answer.get("highWatermark").asText(), answer.get("committedVoters").size(), answer.get("currentVoters").size()));
    }

    @ParameterizedTest
    @CsvSource({"split-quorum, '', 0", "split-quorum, --fail-on=violation, 1", "split-quorum, --fail-on=violation --at=600, 0",
        "reconfiguration, --fail-on=irregular, 0", "mv-4.5-without-cluster-id, --fail-on=irregular, 0",
        "mv-4.5-without-cluster-id, --fail-on=violation --profile=kip-1262, 1", "made/later-batch, --fail-on=irregular, 1"})
    void scriptsCanActOnIt(String sample, String options, int code) {
        Stream<String> arguments = Stream.concat(Stream.of("voters", Samples.folder(sample).toString()),
            Stream.of(options.split(" ")).filter(option -> !option.isEmpty()));
        assertEquals(code, Ran.run(arguments.toArray(String[]::new)).code());
    }

    /** The second record has the shape of a ClusterIdRecord, with the text "east". */
    @ParameterizedTest
    @ValueSource(strings = {"01 1e 00 00000007 02 61 00", "01 1e 00 05 65617374 00"})
    void anotherRecordAtOurKeyFailsNothing(String record) throws Exception {
        WrittenLog log = WrittenLog.of("lead 1 + kraft 1 + voters 1; mv 35; " + WrittenCapture.record(DataValues.hex(record)));
        log.node(WrittenCapture.ID, 1, 1).write(folder.resolve("node1"));
        assertEquals(List.of("UNKNOWN UNDECIDED"), cells(folder, log.endOffset(), "cluster_id_check result"));
        assertTrue(findings(folder).stream().allMatch(found -> found.endsWith("NOTE")), findings(folder)::toString);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aLeaderWithoutClusterIdFailsTheCheck(int version) throws Exception {
        Samples.copy(Samples.folder("cluster-id-at-format").resolve("node1"), folder.resolve("node1"));
        Path file = folder.resolve("node1/meta.properties");
        Files.writeString(file, Files.readString(file).replaceAll("cluster.id=.*", "")
            .replace("version=1", "version=" + version));
        assertEquals(List.of("FAIL M15"), cells(folder, 20, "result broken_rules"));
        assertTrue(findings(folder).contains("M15 IRREGULAR"));
    }

    @Test
    void aBrokerNeedNotBeFormattedButAVoterMust() throws Exception {
        Path sample = Samples.folder("cluster-id-at-format").resolve("node1");
        Samples.copy(sample, folder.resolve("unnamed"));
        Files.delete(folder.resolve("unnamed/meta.properties"));
        assertEquals(List.of("I05 IRREGULAR"), findings(folder));
        Samples.copy(sample, folder.resolve("node1"));
        assertEquals(List.of("I05 NOTE"), findings(folder));
        assertEquals(List.of("MATCHES PASS"), cells(folder, 20, "cluster_id_check result"));
        Files.createFile(Files.createDirectory(folder.resolve("unnamed/orders-0")).resolve("00000000000000000000.log"));
        Files.writeString(folder.resolve("unnamed/recovery-point-offset-checkpoint"), "0\n0\n");
        for (String roles : List.of("broker", "broker,controller")) {
            Files.writeString(folder.resolve("unnamed/server.properties"), "node.id=2\nprocess.roles=" + roles + "\n");
            try (KraftAudit audit = KraftAudit.read(folder)) {
                assertEquals(roles.contains("controller"),
                    audit.audit().findings().stream().anyMatch(found -> found.ruleId().equals("N01")), roles);
            }
        }
    }
}
