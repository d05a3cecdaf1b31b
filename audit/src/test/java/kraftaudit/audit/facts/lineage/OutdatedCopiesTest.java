package kraftaudit.audit.facts.lineage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import kraftaudit.audit.PackedCaptures;
import kraftaudit.audit.cli.Ran;
import kraftaudit.replay.WrittenCopies;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Real clusters of which some node was last copied before a break or a repair. See each truth.md. */
class OutdatedCopiesTest {
    private static final String TWICE = "restore-then-wipe";

    private static Ran run(String command, String capture, String folders) {
        return Ran.run(Stream.concat(Stream.of(command.split(" ")), Stream.of(folders.split(" "))
            .map(folder -> folder.startsWith("/") ? folder.substring(1) : capture + "/" + folder)
            .map(PackedCaptures::history)).toArray(String[]::new));
    }

    /** A folder that begins with a slash is of another capture. */
    @Slow
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        restore-before-start | after/node1 after/node2 before/node3                                   | 1, 2, 3 | 2
        restore-before-start | after/node2 after/node3 before                                         | 1, 2, 3 | 2
        restore-before-start | collected-after before                                                 | 1, 2, 3 | 2
        restore-before-start | collected-after/e2 collected-after/e3 collected-after/e4               | 1, 2, 3 | 2
        restore-before-start | after/node2 after/node3 restored                                       | 1, 2, 3 | 2
        standalone-repaired  | repaired/node1 repaired/node2 /standalone-beside-earlier/during        | 1, 2, 3 | 1
        standalone-repaired  | repaired/node1 repaired/node2 /standalone-beside-earlier/collected/e3  | 1, 2, 3 | 1
        wipe-recovered       | recovered/node1 recovered/node2 /wipe-then-recovery/wiped              | 1, 2, 3 | 1
        restored-twice       | collected                                                              | 1, 2, 3 | 1
        restored-twice       | collected/e1                                                           | 1, 2, 3 | 1
        restore-then-wipe    | replaced                                                               | 1, 2, 4 | 4
        restore-then-wipe    | collected                                                              | 1, 2, 4 | 1
        """)
    void aHealthyQuorumIsLeftAlone(String capture, String folders, String voters, int leader) throws Exception {
        Ran audit = run("audit --format json", capture, folders);
        List<String> urgencies = audit.json().path("diagnoses").findValuesAsString("urgency");
        assertFalse(urgencies.contains("ACT_NOW") || urgencies.contains("DOWN"), urgencies::toString);
        List<String> steps = UnfinishedBreaksTest.steps(audit);
        assertTrue(steps.stream().noneMatch(step -> step.matches("(STOP|START|REMOVE|FORMAT|RECOVER).*")), steps::toString);
        // The last addition of the repaired quorum is acknowledged, but no proof covers it.
        String certainty = capture.equals("standalone-repaired") ? "acknowledged by a majority" : "proven";
        String answer = run("voters", capture, folders).flat();
        String asOf = folders.equals("collected/e1") ? "as of [^;]+; " : "";
        assertTrue(answer.matches("Committed voters: " + voters + " \\(" + asOf + certainty + ".*"), answer);
        UnfinishedBreaksTest.assertSays("LeaderId: " + leader, run("describe", capture, folders));
    }

    @ParameterizedTest
    @CsvSource({"restore-of-combined-nodes, restarted from an older copy", "standalone-combined-repaired, What to do"})
    void theRestartsForABreakAreNoFaultOfTheirOwn(String capture, String unwanted) {
        Ran audit = Ran.run("audit", PackedCaptures.history(capture));
        assertTrue(audit.flat().contains("[R03") && !audit.flat().contains(unwanted), audit.out());
    }

    @Test
    void twoRestoresOfOneBackupAreTwoBreaksOfOneCluster() throws Exception {
        assertEquals(List.of("RESTORE", "RESTORE"), run("voters --table --format json", "restored-twice", "collected").json()
            .findPath("breaks").findValuesAsString("kind"));
        assertTrue(run("check --since 15:26:00", "restored-twice", "collected").out().startsWith("PASS"));
        assertFalse(run("audit", "restored-twice", "collected/e1").flat().contains("never reached the new leader"));
    }

    @Test
    void theReportShowsBothRestoresAndNamesEachSourceOnce(@TempDir Path folder) throws IOException {
        run("check --output " + folder.resolve("report"), "restored-twice", "collected");
        String table = Files.readString(folder.resolve("report/quorum-history.csv"));
        assertTrue(table.contains("[MAJORITY] on node1@2027-01-02T152404, node2@"), table);
        String page = Files.readString(folder.resolve("report/report.html"));
        String picture = page.substring(page.indexOf("<svg"), page.lastIndexOf("</svg>"));
        assertEquals(2, picture.split(">RESTORED", -1).length - 1);
        assertTrue(page.substring(page.indexOf("Every change of the voters")).contains("committed, then undone"));
    }

    @Test
    void checkSaysWhyItDidNotReadAClusterId(@TempDir Path folder) throws IOException {
        WrittenCopies.write(folder, "static 1 2 3; lead 1; mv 14; noop 8", "123");
        Files.writeString(folder.resolve("node1/meta.properties"), "#".repeat(20_000_000));
        UnfinishedBreaksTest.assertSays("meta.properties was not read: ", Ran.run("check", folder.toString()));
    }

    /** Before Kafka 3.7, meta.properties has no directory id. Observer 5 has kept its log across a restore at second 110. */
    @ParameterizedTest
    @CsvSource({"1235 a in=first; 123 b in=second; 5 a in=second, false", "123 a in=first; 3 a in=second, true"})
    void onlyTwoMachinesClaimOneId(String copies, boolean isClaimedTwice, @TempDir Path folder) throws IOException {
        WrittenCopies.write(folder, "static 1 2 3; lead 1; mv 14; noop 8 / noop 5 / wait 100; lead 2; noop 5", copies);
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(one -> one.endsWith("meta.properties")).toList()) {
                Files.write(file, Files.readAllLines(file).stream().filter(line -> !line.startsWith("directory.id")).toList());
            }
        }
        Ran check = Ran.run("check", "--until", "22:13:33", folder.toString());
        assertEquals(isClaimedTwice, check.flat().contains("claimed by two copies"), check.out());
    }

    @Test
    void aBrokerThatHasNotJoinedTheNewLogIsHeld() throws Exception {
        assertEquals("HOLD [9]", UnfinishedBreaksTest.steps(run("audit --format json", TWICE, "collected")).get(0));
    }

    @Test
    void theLeadersLastHighWatermarkShowsThatAnUndoneChangeWasCommitted() {
        UnfinishedBreaksTest.assertSays("these committed changes: removed controller 2", run("audit", TWICE, "restored"));
        assertTrue(run("check", TWICE, "restored").out().startsWith("FAIL"));
    }

    /** Nodes that are killed do not log their last high watermark. */
    @Test
    void aChangeThatAMajorityHadIsNotCalledLost(@TempDir Path folder) throws IOException {
        Path restored = Path.of(PackedCaptures.history(TWICE + "/restored"));
        List<String> arguments = new ArrayList<>(List.of("voters", "--changes", "--format=csv"));
        for (String node : List.of("node1", "node2", "node4")) {
            List<String> lines = Files.readAllLines(restored.resolve(node + "/logs/server.log"));
            lines.removeIf(line -> line.matches(".2027-01-02 10:(21:5[89]|22:0[0-3]).*"));
            arguments.add(Files.write(Files.createDirectory(folder.resolve(node)).resolve("server.log"), lines).toString());
            arguments.add(restored.resolve(node + "/data").toString());
        }
        Ran ran = Ran.run(arguments.toArray(String[]::new));
        UnfinishedBreaksTest.assertSays("a majority of the new voters had it", ran);
        assertFalse(ran.out().contains("LOST"), ran.out());
    }

    @Test
    void anEpochThatARestoreUsedAgainIsNoSplit() {
        Ran ran = run("audit", TWICE, "restored collected/e2/2027-01/node2/2027-01-02T102206Z-truncated");
        assertTrue(ran.out().startsWith("LOST"), ran.out());
        UnfinishedBreaksTest.assertSays("topic undone created", ran);
    }

    /** Without the text logs, only the broker's folder shows that the topic was committed. */
    @Test
    void aPartitionFolderShowsThatALostTopicWasCommitted() {
        String disks = "after/node1/data after/node2/data after/node3/data after/node9/data";
        Ran ran = run("incidents", "restore-in-quiet-epoch", disks);
        UnfinishedBreaksTest.assertSays("these committed changes: topic undone created.", ran);
        UnfinishedBreaksTest.assertSays("undone-0 shows it", ran);
        UnfinishedBreaksTest.assertSays("The old metadata log is in the copy node9",
            run("audit", "restore-in-quiet-epoch", disks));
    }

    /** Observer 5 has kept a log with a higher epoch. Only a copy from after the restore shows that it still has it. */
    @ParameterizedTest
    @CsvSource({"5 a notes=held:120, true", "5 a, false"})
    void theRestoredQuorumIsOnlyStoppedOnCurrentEvidence(String observer, boolean stops, @TempDir Path folder) throws Exception {
        WrittenCopies.write(folder, "lead 1 + kraft 1 + voters 1 2 3; mv 21 / lead 2 epoch 7; noop 5 / wait 100; lead 3; noop 5",
            observer + "; 123 b");
        Ran audit = Ran.run("audit", "--format=json", folder.toString());
        assertEquals(1, audit.json().path("diagnoses").size(), audit.out());
        assertEquals(stops, UnfinishedBreaksTest.steps(audit).contains("STOP [1,2,3]"), audit.out());
    }

    /** A backup of offset 10 is restored at 22:15:10. The log from before that is back at 22:17:00. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        check --until 22:13:38                  | PASS Every control
        check --since 22:15:12 --until 22:15:14 | FAIL After a restore
        check --since 22:17:02                  | PASS Every control
        describe --at 22:15:14                  | LeaderId: 2
        voters --at 14                          | occurred twice
        """)
    void aReversedRestoreOnlyAffectsItsOwnTime(String command, String expected, @TempDir Path folder) {
        WrittenCopies.write(folder, "static 1 2 3; lead 1 + kraft 1 + voters 1 2 3; mv 21; noop 6 / wait 100; lead 2; noop 9 / "
            + "noop 10; wait 200; lead 3 epoch 9; noop 9", "123 a in=day1; 123 b in=day2");
        Ran ran = Ran.run(Stream.concat(Stream.of(command.split(" ")), Stream.of(folder.toString())).toArray(String[]::new));
        assertTrue((ran.flat() + ran.err()).contains(expected), ran.out() + ran.err());
    }

    @Test
    void aRecoveryFromTwoLogsAsksForCopiesOfStoppedControllers() {
        UnfinishedBreaksTest.assertSays("Stop the controllers, copy them again",
            run("recover --from=node9 --voters 1,2,3 --plan", "wipe-broker-halts", "after"));
    }

    @Test
    void theLogThatABrokerHasKeptListsNoChangeAgain() throws Exception {
        assertEquals(List.of("COMMITTED", "COMMITTED", "COMMITTED"), run("voters --changes --format csv", TWICE,
            "collected restored").csv().stream().map(row -> row.get("outcome")).toList());
    }

    /** Broker 9 halted because it heard of a second leader in its epoch. */
    @Test
    void aRecoveryDoesNotSendTheOperatorBackToTheAudit() {
        Ran ran = run("recover --from=node8 --voters 1,2,3 --plan", "wipe-then-recovery", "wiped");
        UnfinishedBreaksTest.assertSays("They start from the log of node8", ran);
        assertFalse(ran.flat().contains("Change nothing yet"), ran.out());
    }
}
