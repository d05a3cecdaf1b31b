package kraftaudit.audit.verdict.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.Inside;
import kraftaudit.KraftAudit;
import kraftaudit.audit.Auditing;
import kraftaudit.audit.WrittenCapture;
import kraftaudit.audit.answers.ClusterIdSpan;
import kraftaudit.audit.answers.QuorumSpan;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.verdict.answers.Readiness;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.proof.Assumption;
import kraftaudit.written.Batches;
import kraftaudit.written.Captures;
import kraftaudit.written.Checkpoints;
import kraftaudit.written.DataValues;
import kraftaudit.written.Samples;
import kraftaudit.written.WrittenLog;
import org.apache.commons.csv.CSVRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The edges of the two questions. Times, high watermarks and voters are those of the live quorum, in each sample's about.md. */
class WatermarkCasesTest {
    /**
     * Kafka 4.4.0 with voters 1, 2 and 3. With controller 3 down, 2 was removed at 09:53:23 by the record at offset 295. The live
     * high watermark stayed at 295 until 3 came back at 09:53:58. "stalled" was copied before that, and "later" after it.
     */
    private static final Path STALLED_REMOVAL = Path.of("src/test/resources/stalled-removal.tar.xz");

    @TempDir
    Path folder;

    private static List<String> cells(Path input, long highWatermark, String columns) throws Exception {
        return Ran.run("voters", "--table", "--format", "csv", "--at", Long.toString(highWatermark), input.toString()).csv()
            .stream().map(row -> Stream.of(columns.split(" ")).map(row::get).collect(Collectors.joining(" ")).strip()).toList();
    }

    private static List<String> findings(Path input) throws Exception {
        try (KraftAudit audit = KraftAudit.read(input)) {
            assertFalse(Inside.answers(audit).triage().plan().stream().anyMatch(step -> step.action().equals("RECOVER_QUORUM")));
            return Inside.report(audit).findings().stream().map(found -> found.ruleId() + " " + found.severity()).distinct()
                .sorted()
                .toList();
        }
    }

    @Test
    void theVotersOfASplitQuorumAreThoseFromBeforeTheSplit() {
        String text = Ran.run("audit", Samples.folder("split-quorum").toString()).flat();
        assertTrue(text.contains("1, 2, 3, 4, 5 (in one of two logs, last set by 2026-12-17 07:48:29Z; set before the split)"),
            text);
    }

    /** The upgrade is the batch that ends at offset 25. */
    @Test
    void theRecordIsRequiredFromTheUpgradeOn() throws Exception {
        Path sample = Samples.folder("cluster-id-at-upgrade");
        assertEquals(List.of("false"), cells(sample, 25, "cluster_id_required"));
        assertEquals(List.of("true"), cells(sample, 26, "cluster_id_required"));
    }

    private Path stalledRemoval(String capture) throws Exception {
        Captures.unpack(STALLED_REMOVAL, folder);
        return folder.resolve(capture);
    }

    @Test
    void aChangeThatCannotBeLostNeedNotHaveBeenCommitted() throws Exception {
        String stalled = stalledRemoval("stalled").toString();
        CSVRecord row = Ran.run("voters", "--stopped", "--table", "--at=296", "--format=csv", stalled).csv().get(0);
        assertEquals(List.of("1;2;3", "1;3", "UNPROVEN", "UNPROVEN"), Stream.of("committed_voters", "appended_voters", "status",
                "reached").map(row::get)
            .toList());
        assertEquals("", Ran.run("voters", "--stopped", "--at=296", "--format=csv", stalled).csv().get(0).get("proven_to"));
        String first = Ran.run("voters", "--stopped", stalled).lines().get(0);
        assertTrue(first.startsWith("Committed voters: 1, 2, 3 (proven"), first);
        assertEquals("stalled", row.get("outcome"));
    }

    @ParameterizedTest
    @CsvSource({"09:53:10, 267, false", "09:53:30, 295, true", "09:54:02, 341, false"})
    void aLaterProofSaysNothingOfAnEarlierTime(String time, long live, boolean open) throws Exception {
        String later = stalledRemoval("later").toString();
        JsonNode answer = Ran.run("describe", "--format=json", "--at", time, later).json().at("/clusters/0/answers/0");
        long highWatermark = answer.get("highWatermark").asLong();
        assertTrue(highWatermark <= live && live <= answer.at("/quorum/highWatermarkAtMost").asLong(), answer::toString);
        assertEquals(answer.at("/quorum/highWatermarkAtLeast").asLong(), highWatermark);
        assertTrue(answer.get("exposedEnd").asLong() <= highWatermark, answer::toString);
        assertEquals(answer.get("exposedEnd").asLong() == highWatermark, answer.get("exposed").asBoolean());
        for (String command : List.of("voters", "describe")) {
            assertEquals(open, Ran.run(command, "--at", time, later).flat().contains("changing from 1, 2, 3 to 1, 3"), command);
        }
        assertEquals(open, Ran.run("voters", "--format=csv", "--at", time, later).err().contains("1, 2, 3"));
    }

    @Test
    void aLeaderWithoutAMajorityFailsWithoutTheOtherSide() throws Exception {
        for (String node : List.of("node1", "node2")) {
            Samples.copy(Samples.folder("split-quorum").resolve(node), folder.resolve(node));
        }
        assertEquals(List.of("PASS"), cells(folder, 688, "result broken_rules"));
        assertEquals(List.of("FAIL E12"), cells(folder, 689, "result broken_rules"));
        assertEquals(List.of("FAIL E12"), cells(folder, 1149, "result broken_rules"));
        Ran text = Ran.run("voters", "--fail-on=irregular", folder.toString());
        assertEquals(1, text.code());
        assertTrue(text.out().contains("VIOLATION E12"));
        assertTrue(Ran.run("voters", "--at=1149", folder.toString()).flat().contains("FAILS E12 (commit unknown)"));
        assertTrue(Ran.run("voters", "--fail-on=irregular", "--format=json", folder.toString()).err().contains("VIOLATION E12"));
    }

    @Test
    void theListEndsARowWithItsProofAndGivesLostVotersNoHighWatermark() throws Exception {
        String sample = Samples.folder("lost-voter-change").toString();
        List<String> expected = List.of("0 2 UNPROVEN -1", "3 43 PROVEN 2", "44 46 PROVEN 43", "47 69 PROVEN 46",
            "70 70 UNPROVEN 46", "-1 -1 LOST 54");
        assertEquals(expected, Ran.run("voters", "--format=csv", sample).csv().stream().map(row ->
            Stream.of("high_watermark_from", "high_watermark_to", "status", "voters_offset").map(row::get)
                .collect(Collectors.joining(" "))).distinct().toList());
        assertEquals(expected, Ran.run("voters", "--format=json", sample).json().findValues("committedVoters").stream()
            .flatMap(JsonNode::valueStream).map(row -> Stream.of("highWatermarkFrom", "highWatermarkTo", "status", "votersOffset")
                .map(field -> row.get(field).asString()).collect(Collectors.joining(" "))).toList());
    }

    /** No checksum covers the epoch of a batch. The proven records of epoch 2 exclude one of epoch 1 above them. */
    @Test
    void lostRecordsAtTheEndOfTheMainBranchHaveNoHighWatermarks() throws Exception {
        Path log = Files.createDirectories(folder.resolve("node1/__cluster_metadata-0"));
        String checkpoint = Checkpoints.name(100, 2);
        Files.copy(Samples.folder("cluster-id-other-numbers").resolve(folder.relativize(log)).resolve(checkpoint),
            log.resolve(checkpoint));
        Files.write(log.resolve("00000000000000000100.log"), Batches.data(100, 1, Auditing.TIME, DataValues.noOp()));
        try (KraftAudit audit = KraftAudit.read(folder)) {
            CaptureHistory cluster = audit.clusters().get(0);
            assertEquals(Status.LOST, cluster.status(100, 1));
            assertEquals(100, audit.quorum(cluster).stream().mapToLong(QuorumSpan::last).max().orElseThrow());
            assertEquals(List.of(), audit.quorum(cluster, 101));
        }
        for (String table : List.of("--table", "--details")) {
            assertEquals(100, Ran.run("voters", table, "--format=csv", folder.toString()).csv().stream()
                .mapToLong(row -> Long.parseLong(row.get("high_watermark_to"))).max().orElseThrow(), table);
        }
        assertEquals(List.of(), cells(folder, 101, "reached"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\0\0\0", "no file"})
    void aVoterWithoutAReadableClusterIdLeavesTheCheckUndecided(String content) throws Exception {
        Samples.copy(Samples.folder("cluster-id-at-format").resolve("node1"), folder.resolve("node1"));
        Files.delete(folder.resolve("node1/meta.properties"));
        if (!content.equals("no file")) {
            Files.writeString(folder.resolve("node1/meta.properties"), content);
        }
        assertEquals(List.of("UNKNOWN UNDECIDED"), cells(folder, 20, "cluster_id_check result"));
        try (KraftAudit audit = KraftAudit.read(folder)) {
            assertEquals(Readiness.State.UNKNOWN, Inside.answers(audit).clusters().get(0).kip1262().state());
        }
    }

    @ParameterizedTest
    @CsvSource({"8, 1", "11, 1", "15, 1;2;3", "40, 1;2;3", "46, 1;2", "48, 1;2"})
    void aStaticQuorumHasTheVotersOfItsTime(long highWatermark, String voters) throws Exception {
        assertEquals(List.of(voters + " PASS"),
            cells(Samples.folder("static-resized"), highWatermark, "committed_voters result"));
        try (KraftAudit audit = KraftAudit.read(Samples.folder("static-resized"))) {
            assertTrue(audit.committedVoters(audit.clusters().get(0), highWatermark).isPresent());
        }
    }

    @Test
    void aChangedListIsOnlyANote() throws Exception {
        assertEquals(List.of("E08 NOTE", "H07 NOTE"), findings(Samples.folder("static-resized")));
        try (KraftAudit audit = KraftAudit.read(Samples.folder("static-resized"))) {
            assertEquals("removes 3", Inside.answers(audit).clusters().get(0).lastChange().answer());
        }
    }

    @Test
    void eachSideOfASplitHasItsAnswer() throws Exception {
        String columns = "branch committed_voters reached broken_rules leader_acted_on";
        assertEquals(List.of("node3;node4;node5 1;2;3;4;5 UNPROVEN R01", "node1;node2 1;2;3;4;5 PROVEN E12;R01 1;2;3"),
            cells(Samples.folder("split-quorum"), 689, columns));
        assertEquals(List.of("node1;node2 1;2;3;4;5 UNPROVEN E12;R01 1;2;3"),
            cells(Samples.folder("split-quorum"), 1000, columns));
    }

    @ParameterizedTest
    @CsvSource({"night-of-trouble, 470, 1;2;3 UNPROVEN UNPROVEN PASS", "lost-voter-change, 1, 1 UNPROVEN PROVEN PASS",
        "lost-voter-change, 46, 1;2 PROVEN PROVEN PASS 1;2;3", "lost-voter-change, 55, 1;2;3 PROVEN UNPROVEN PASS",
        "lost-voter-change, 70, 1;2;3 UNPROVEN UNPROVEN PASS", "dynamic-4.1, 50, 1;2;3 UNPROVEN UNPROVEN PASS"})
    void aRowClaimsNoMoreThanItsProof(String sample, long highWatermark, String row) throws Exception {
        assertEquals(List.of(row),
            cells(Samples.folder(sample), highWatermark, "committed_voters status reached result appended_voters"));
    }

    /** Leader 1 wrote the lost change at 20:06:59. In the split, leader 3 wrote nothing but its LeaderChange. */
    @ParameterizedTest
    @CsvSource({"lost-voter-change, 20:06:59, 1, 47, 3, 4", "lost-voter-change, 20:07:30, null, null, 0, 4",
        "split-quorum, 07:48:45, 3, null, 0, 5"})
    void describeAtATime(String sample, String time, String leader, String highWatermark, int committed, int current)
        throws Exception {
        JsonNode answer = Ran.run("describe", "--format", "json", "--at", time, Samples.folder(sample).toString()).json()
            .at("/clusters/0/answers/0");
        assertEquals(List.of(leader, highWatermark, committed, current), List.of(answer.get("leaderId").toString(),
            answer.get("highWatermark").toString(), answer.get("committedVoters").size(), answer.get("currentVoters").size()));
    }

    @ParameterizedTest
    @CsvSource({"split-quorum, '', 0", "split-quorum, --fail-on=violation, 1", "split-quorum, --fail-on=violation --at=600, 0",
        "split-quorum, --fail-on=violation --at=07:48:40, 1",
        "reconfiguration, --fail-on=irregular, 0", "mv-4.5-without-cluster-id, --fail-on=irregular, 0",
        "mv-4.5-without-cluster-id, --fail-on=violation --profile=kip-1262, 1", "made/later-batch, --fail-on=irregular, 1"})
    void scriptsCanActOnIt(String sample, String options, int code) {
        Stream<String> arguments = Stream.concat(Stream.of("voters", Samples.folder(sample).toString()),
            Stream.of(options.split(" ")).filter(option -> !option.isEmpty()));
        assertEquals(code, Ran.run(arguments.toArray(String[]::new)).code());
    }

    /** The last two have the shape of a ClusterIdRecord, with the text "east" and with the id of something else. */
    @ParameterizedTest
    @ValueSource(strings = {"01 1e 00 00000007 02 61 00", "01 1e 00 05 65617374 00",
        "01 1e 00 17 4d6b55334f4556424e5463774e544a454e444d32516b 00"})
    void anotherRecordAtOurKeyFailsNothing(String record) throws Exception {
        WrittenLog log = WrittenLog.of("lead 1 + kraft 1 + voters 1; mv 35; " + WrittenCapture.record(DataValues.hex(record)));
        log.node(WrittenCapture.ID, 1, 1).write(folder.resolve("node1"));
        assertEquals(List.of("UNKNOWN UNDECIDED"), cells(folder, log.endOffset(), "cluster_id_check result"));
        assertTrue(findings(folder).stream().allMatch(found -> found.endsWith("NOTE")), findings(folder)::toString);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aLeaderWithoutClusterIdLeavesTheCheckUndecided(int version) throws Exception {
        Samples.copy(Samples.folder("cluster-id-at-format").resolve("node1"), folder.resolve("node1"));
        Path file = folder.resolve("node1/meta.properties");
        Files.writeString(file, Files.readString(file).replaceAll("cluster.id=.*", "")
            .replace("version=1", "version=" + version));
        assertEquals(List.of("UNDECIDED UNKNOWN"), cells(folder, 20, "result cluster_id_check broken_rules"));
        assertTrue(findings(folder).contains("M15 IRREGULAR"));
        assertEquals(1, Ran.run("voters", "--fail-on=irregular", folder.toString()).code());
    }

    @Test
    void nodesWithDifferentIdsFailTheCheckInEveryView() throws Exception {
        for (String node : List.of("node1", "node2")) {
            Samples.copy(Samples.folder("dynamic-4.1").resolve(node), folder.resolve(node));
        }
        Path file = folder.resolve("node1/meta.properties");
        Files.writeString(file, Files.readString(file).replaceAll("cluster.id=.*", "cluster.id=" + WrittenCapture.ID));
        assertEquals(List.of("FAIL M16"), cells(folder, 20, "result broken_rules"));
        try (KraftAudit audit = KraftAudit.read(folder)) {
            assertEquals(List.of(ClusterIdSpan.Result.FAIL),
                audit.clusterIdCheck(audit.clusters().get(0)).stream().map(ClusterIdSpan::result).toList());
        }
        for (String text : List.of(cells(folder, 20, "note").get(0), Ran.run("voters", folder.toString()).out(),
            Ran.run("audit", folder.toString()).out())) {
            assertTrue(text.contains("the nodes have different cluster ids") && !text.contains("provisional"), text);
        }
    }

    /** Controller 1 was elected at 07:48:29 and wrote until 07:48:44, and controller 3 was elected at 07:48:45. */
    @ParameterizedTest
    @CsvSource({"07:48:20, 688", "07:48:40, 688 1149", "07:48:45, 689"})
    void atATimeEachSideOfASplitHasItsOwnRow(String time, String ends) throws Exception {
        String sample = Samples.folder("split-quorum").toString();
        assertEquals(ends, Ran.run("voters", "--table", "--format=csv", "--at", time, sample).csv().stream()
            .map(row -> row.get("high_watermark_to")).collect(Collectors.joining(" ")));
        for (String view : List.of("--format=text", "--format=csv", "--format=json")) {
            String shown = Ran.run("voters", view, "--at", time, sample).out();
            assertEquals(ends.contains("1149"), shown.matches("(?s).*(690 to 1,149|,690,1149,|To\" : 1149).*"), view);
        }
    }

    @Test
    void anUnprovenChangeOfTheNodesIsUndecided() throws Exception {
        Samples.copy(Samples.folder("lost-voter-change").resolve("node1"), folder.resolve("node1"));
        assertEquals(List.of("1;2;3;4 UNDECIDED"), cells(folder, 56, "committed_voters result"));
    }

    @ParameterizedTest
    @CsvSource({"static-resized, 43, false", "static-resized, 46, true", "static-resized, 49, false",
        "lost-voter-change, 60, false"})
    void aCountOfStaticVotersNamesTheDiskThatItTrusts(String sample, long highWatermark, boolean named) throws Exception {
        String note = cells(Samples.folder(sample), highWatermark, "note").get(0);
        assertEquals(named, note.contains(Assumption.NO_WIPED_VOTER.text()), note);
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
                    Inside.report(audit).findings().stream().anyMatch(found -> found.ruleId().equals("N01")), roles);
            }
        }
    }
}
