package kraftaudit.audit.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import kraftaudit.written.Checkpoints;
import kraftaudit.written.DataValues;
import kraftaudit.written.NodeDirectory;
import kraftaudit.written.Samples;
import kraftaudit.written.WrittenLog;
import kraftaudit.written.WrittenVoter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Captures that lack what would decide: the answer says what is missing, and claims nothing that the files do not show. */
class IncompleteCapturesTest {
    /** The data of epoch 1 proves its first batch, records 0 to 2. A single log proves nothing after that. */
    private static final WrittenLog LOG = WrittenLog.of("lead 1 + kraft 1 + voters 1 2 3; begin + mv 33 + end; voters 1 2 3 4; "
        + "noop 4");

    @TempDir
    private Path folder;

    private static String flat(Object... args) {
        return run(args).replaceAll("\\s+", " ");
    }

    private static String run(Object... args) {
        StringWriter out = new StringWriter();
        InProcess.run(Arrays.stream(args).map(Object::toString).toArray(String[]::new), new PrintWriter(out),
            new PrintWriter(new StringWriter()));
        return out.toString();
    }

    /** The proofs of the main branch of a cluster as {@code KIND end}. */
    private List<String> proofs(int cluster, Object... more) throws Exception {
        List<Object> args = new ArrayList<>(List.of("audit", "--format", "json"));
        args.addAll(List.of(more));
        args.add(folder);
        List<String> proofs = new ArrayList<>();
        for (JsonNode proof : new ObjectMapper().readTree(run(args.toArray())).get("clusters").get(cluster).get("branches").get(0)
            .get("proofs")) {
            proofs.add(proof.get("kind").asString() + " " + proof.get("endOffset").asLong());
        }
        return proofs;
    }

    private void write(String name, NodeDirectory node) {
        node.write(folder.resolve(name));
    }

    // ---- a gap in the log ----

    /** One NoOp of a real log is damaged, long after the ACLs were set. */
    @Test
    void whatWasSetBeforeAGapIsNotToldAsIfItHadNeverBeen() throws Exception {
        String log = "__cluster_metadata-0/00000000000000000000.log";
        byte[] bytes = Files.readAllBytes(Samples.folder("night-of-trouble").resolve("node1").resolve(log));
        bytes[14746] = 'X';
        Files.createDirectories(folder.resolve(log).getParent());
        Files.write(folder.resolve(log), bytes);
        String acls = flat("state", "--kind", "acl", "--name", "payments", folder);
        assertTrue(acls.contains("User:* DENY ALL from 127.0.0.9"), acls);
        assertTrue(acls.contains("what was set before offset 172 may have changed since"), acls);
        String other = flat("state", "--kind", "acl", "--name", "invoices", folder);
        assertTrue(other.contains("Whether there was a topic 'invoices' is unknown"), other);
    }

    // ---- copies of different clusters under one folder ----

    @Test
    void clustersAreAuditedSeparatelyAndProveNothingForEachOther() throws Exception {
        WrittenLog other = WrittenLog.of("lead 2 + kraft 1 + voters 1 2 3; begin + mv 30 + end; noop 9");
        write("a-node1", LOG.node("first", 1, 1));
        write("b-node2", other.node("second", 2, 2));
        String text = flat("audit", "--details", folder);
        assertTrue(text.contains("Cluster 1 of 2: first") && text.contains("Cluster 2 of 2: second"), text);
        assertEquals(List.of("EPOCH_DATA 3", "LATER_CHANGE 3"), proofs(0),
            "one of three voters is no majority, whoever lies beside it");
        assertEquals(List.of("EPOCH_DATA 3"), proofs(1));
    }

    @Test
    void twoHistoriesWithOneIdAreNotOneQuorum() throws Exception {
        write("a-node1", LOG.node("id", 1, 1));
        write("b-node2", WrittenLog.of("lead 1 + kraft 1 + voters 1 2 3 4; begin + mv 33 + end; voters 1 2 3; noop 4")
            .node("id", 2, 1));
        assertEquals(List.of("EPOCH_DATA 3", "LATER_CHANGE 3"), proofs(0));
        assertTrue(flat("compare", folder).contains("One cluster id, 2 histories"));
    }

    // ---- two states of one node ----

    @Test
    void twoStatesOfOneNodeAreOneVote() throws Exception {
        WrittenLog three = WrittenLog.of("lead 1 + kraft 1 + voters 1 2 3; begin + mv 33 + end; noop 4");
        write("now", three.node("id", 1, 1));
        write("backup", three.node("id", 1, 1));
        assertEquals(List.of("EPOCH_DATA 3"), proofs(0));
        assertEquals(List.of("EPOCH_DATA 3"), proofs(0, "--stopped"));
        String compared = flat("compare", folder);
        assertTrue(compared.contains("has several copies of one directory here"), compared);
        assertTrue(compared.contains("copies of 1 of the 3 (missing: 2 ") && compared.contains("a majority is 2"), compared);
    }

    @Test
    void anOlderStateOfAVoterTakesNoProofAway() throws Exception {
        WrittenLog three = WrittenLog.of("lead 1 + kraft 1 + voters 1 2 3; begin + mv 33 + end; noop 4");
        write("node1", three.node("id", 1, 1));
        write("node2", three.node("id", 2, 1));
        assertTrue(proofs(0).contains("MAJORITY 10"));
        write("node2-older", three.upTo(8).node("id", 2, 1));
        assertTrue(proofs(0).contains("MAJORITY 10"), "what was committed stays committed");
    }

    // ---- one voter of five ----

    @Test
    void oneVoterOfFiveDecidesNothingAboutTheLastRecords() throws Exception {
        write("node3", WrittenLog.of("lead 3 + kraft 1 + voters 1 2 3 4 5; begin + mv 33 + end; noop 2; voters 1 2 3 4 5 6; noop "
            + "3").node("id", 3, 3));
        assertEquals(List.of("EPOCH_DATA 3", "LATER_CHANGE 3"), proofs(0));
        assertEquals(List.of("EPOCH_DATA 3", "LATER_CHANGE 3"), proofs(0, "--stopped"));
        String text = flat("audit", "--details", folder);
        assertTrue(text.contains("whether voters 1, 2, 3, 4, 5, 6 of offset 8 were committed: a copy of another voter or a high "
            + "watermark recorded at the time (--high-watermark) may decide it"), text);
        assertFalse(text.contains("add --stopped. Then"), "it would not");
        String compared = flat("compare", folder);
        assertTrue(compared.contains("copies of 1 of the 5")
            && compared.contains("A voter that was not copied may hold committed records that no copy has"), compared);
    }

    // ---- quorum-state missing or from the future ----

    @Test
    void withoutQuorumStateThereIsNoMajority() throws Exception {
        WrittenLog three = WrittenLog.of("lead 1 + kraft 1 + voters 1 2 3; begin + mv 33 + end; noop 4");
        write("node1", three.node("id", 1, 1));
        write("node2", three.node("id", 2, 1).without("__cluster_metadata-0/quorum-state"));
        assertEquals(List.of("EPOCH_DATA 3"), proofs(0));
        assertTrue(flat("audit", "--details", folder)
            .contains("quorum-state: no such file: this copy cannot support the proof MAJORITY"));
    }

    @Test
    void aQuorumStateThatHasMovedOnProvesNothingOfTheEpochBefore() throws Exception {
        WrittenLog three = WrittenLog.of("lead 1 + kraft 1 + voters 1 2 3; begin + mv 33 + end; noop 4");
        write("node1", three.node("id", 1, 1));
        write("node2", three.node("id", 2, 1).quorumState(-1, 2_000_000_000));
        assertEquals(List.of("EPOCH_DATA 3"), proofs(0));
        write("node2", three.node("id", 2, 1).quorumState(1, 2_000_000_000));
        String described = flat("describe", folder);
        assertTrue(described.contains("LeaderEpoch: 2000000000") && described.contains("HighWatermark: unknown")
            && described.contains("CommittedVoters: unknown"), described);
        assertTrue(described.contains("last known: 1, 2, 3 (proven"), described);
    }

    @Test
    void staticVotersThatNoFileNamesMakeNoMajority() throws Exception {
        WrittenLog fixed = WrittenLog.of("static 1 2 3; lead 1; mv 21; noop 4");
        for (int id : List.of(1, 2)) {
            write("node" + id, fixed.directory().identity("id", id, WrittenVoter.directory(id, 1)));
        }
        assertEquals(List.of("EPOCH_DATA 1"), proofs(0), "without a quorum-state no vote is known");
        assertTrue(proofs(0, "--static-voters", "1,2,3").stream().noneMatch(p -> p.startsWith("MAJORITY")));
    }

    // ---- a damaged copy beside a sound one ----

    @Test
    void aDamagedCopyCountsUpToItsDamage() throws Exception {
        WrittenLog three = WrittenLog.of("lead 1 + kraft 1 + voters 1 2 3; begin + mv 33 + end; noop 9");
        byte[] bytes = three.bytes();
        bytes[three.bytes(0, 8).length + 65] ^= 1;
        write("node1", three.node("id", 1, 1));
        write("node2", three.node("id", 2, 1).segment(0, bytes));
        assertTrue(proofs(0).contains("MAJORITY 8"), proofs(0).toString());
        assertTrue(proofs(0, "--stopped").stream().noneMatch(p -> p.startsWith("WHOLE_QUORUM")));
        String text = flat("audit", "--details", folder);
        assertTrue(text.contains("everything below offset 8 (the log ends at 15) is final")
            && text.contains("whether records 8 to 14 were committed"), text);
        assertTrue(flat("compare", folder).contains("Its log is broken at 8, and a restart would drop what follows"),
            flat("compare", folder));
    }

    // ---- checkpoints without a log ----

    private static NodeDirectory checkpointOnly(int id, long endOffset, int epoch) {
        return new NodeDirectory().identity("id", id, WrittenVoter.directory(id, 1))
            .checkpoint(endOffset, epoch, Checkpoints.dynamic(epoch, WrittenLog.START, WrittenLog.START, WrittenVoter.upTo(3),
            DataValues.metadataVersion(33)));
    }

    /** An epoch has one leader, so checkpoints that end in the same epoch belong to one history. */
    @Test
    void copiesWithOnlyCheckpointsDoNotPart() {
        write("node1", checkpointOnly(1, 40, 1));
        write("node2", checkpointOnly(2, 68, 1));
        String compared = flat("compare", folder);
        assertTrue(compared.contains("2 copies, one history") && compared.contains("node1 and node2 hold checkpoints and no log"),
            compared);
        assertTrue(compared.contains("node1 voter 1 40 28 committed records from offset 40 on"), compared);
        assertFalse(compared.contains("DIVERGED") || compared.contains("0 records"), compared);
        String voters = flat("voters", "--details", folder);
        assertTrue(voters.contains("everything below offset 68, beyond every log here, is final below 68, shown by the "
            + "name of checkpoint 68 on node2"), voters);
    }

    @Test
    void aCheckpointBeyondALogOfItsEpochProvesTheLog() throws Exception {
        WrittenLog three = WrittenLog.of("lead 1 + kraft 1 + voters 1 2 3; begin + mv 33 + end; noop 4");
        write("node1", three.node("id", 1, 1));
        write("node2", checkpointOnly(2, 68, 1));
        assertTrue(proofs(0).contains("CHECKPOINT 68"), proofs(0).toString());
        assertFalse(flat("compare", folder).contains("DIVERGED"));
        write("node2", checkpointOnly(2, 69, 2));
        assertFalse(flat("audit", "--details", folder).contains("everything below offset 10 (the log ends at 10) is final"),
            "of a later epoch it may have left this log behind");
    }

    /** The bound is printed with its proof, and with the assumptions of that proof. */
    @Test
    void thePrintedBoundNamesItsOwnAssumptions() {
        WrittenLog three = WrittenLog.of("lead 1 + kraft 1 + voters 1 2 3; begin + mv 33 + end; noop 4");
        write("node1", three.node("id", 1, 1));
        write("node2", three.node("id", 2, 1));
        String text = flat("audit", "--details", folder);
        assertTrue(text.contains("everything below offset 10 (the log ends at 10) is final (below 3 it is also shown to be "
            + "committed)"), text);
        assertTrue(text.contains("below 10, shown by the logs of a majority of the voters (node1 up to offset 10, "
            + "node2 up to offset 10), none of which had moved on to a later epoch (node1/"), text);
        String section = text.substring(text.indexOf("below 10, shown by the logs"),
            text.indexOf("copy directory id", text.indexOf("below 10, shown by the logs")));
        for (String assumption : List.of("each voter had flushed the records that it acknowledged",
            "the majorities before and after each voter change overlap", "no quorum-state file was lost",
            "the leader handled only one voter change at a time")) {
            assertTrue(section.contains(assumption), section);
        }
    }
}
