package kraftaudit.audit.evidence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import kraftaudit.audit.PackedCaptures;
import kraftaudit.audit.cli.Ran;
import kraftaudit.written.Captures;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** On real Kafka, all controllers were restored from a backup after a later commit. The note of each capture has the steps. */
@Slow
class HiddenRestoresTest {
    @TempDir
    private Path folder;

    private static void assertNoPass(Path copies, String... options) throws Exception {
        assertNotEquals("PASS", Inputs.json(copies, "check", options).path("verdict").asString("PASS"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"restore-static", "restore-raft-info", "restore-without-registration",
        "restore-broker-does-not-halt"})
    void noFormOfTheTextLogsPasses(String name) throws Exception {
        Path copies = Inputs.unpack(name, folder);
        assertNoPass(copies);
        Inputs.keepLines(copies, line -> line.toLowerCase(Locale.ROOT).contains("epoch"));
        assertNoPass(copies);
        Inputs.keepLines(copies, _ -> false);
        assertNoPass(copies);
    }

    @Test
    void shortLogsOfAQuietRootLoggerDoNotPass() throws Exception {
        assertNoPass(Inputs.collected(Inputs.unpack("restore-raft-info", folder)));
    }

    /** The missing file has the start after the restore, so one process seems to run through it. */
    @Test
    void aMissingRotatedFileDoesNotPass() throws Exception {
        Path copies = Inputs.unpack("restore-static", folder);
        Path log = copies.resolve("node3/logs/server.log");
        String text = Files.readString(log);
        Files.writeString(log.resolveSibling("server.log.2"), text.substring(0, Inputs.firstEntryFrom("11:29:14", text)));
        Files.writeString(log, text.substring(Inputs.firstEntryFrom("11:29:37", text)));
        assertNoPass(copies);
    }

    /** The disks end at 10:45:08, and all three controllers have logged a setting that was committed at 10:45:11. */
    @Test
    void disksThatLackALoggedCommitDoNotPassBeforeTheirStart() throws Exception {
        Path archives = Inputs.collected(Inputs.unpack("restored-not-started", folder));
        assertNoPass(archives, "--since", "10:44:30");
        JsonNode first = Inputs.json(archives, "audit").at("/diagnoses/0");
        assertEquals("ACT_NOW", first.path("urgency").asString());
        assertTrue(first.path("evidence").toString().contains("controller.log"), first::toString);
    }

    /** All three controllers went back from offset 116 to 34. Broker 9 has the lost records, and controller 3 was the leader. */
    @ParameterizedTest
    @CsvSource({"2, 3", "1, 3", "1, 2"})
    void aBrokerDoesNotStandInForTheMissingController(int one, int other) throws Exception {
        Path copies = Captures.unpacked(Path.of("src/test/histories/restore-in-quiet-epoch.tar.xz")).resolve("restored");
        Ran check = Ran.run(Stream.concat(Stream.of("check", "--format", "json"),
            Stream.of(one, other, 9).map(node -> copies.resolve("node" + node).toString())).toArray(String[]::new));
        assertEquals("INCOMPLETE", check.json().path("verdict").asString());
    }

    /** Both followers have logged the new topic "undone", and their disks do not have its record. */
    @ParameterizedTest
    @ValueSource(strings = {"node1 node2", "node1 node2 node9"})
    void theFollowersShowARestoreWithoutTheLastLeader(String nodes) throws Exception {
        Path copies = Captures.unpacked(Path.of("src/test/histories/restore-in-quiet-epoch.tar.xz")).resolve("restored");
        List<String> paths = Stream.of(nodes.split(" ")).map(node -> copies.resolve(node).toString()).toList();
        assertNotEquals(0, Ran.run(Stream.concat(Stream.of("check"), paths.stream()).toArray(String[]::new)).code());
        Ran audit = Ran.run(Stream.concat(Stream.of("audit"), paths.stream()).toArray(String[]::new));
        assertTrue(audit.out().startsWith("ACT NOW") && !audit.flat().contains("Start controllers 1 and 2"), audit.out());
    }

    /** Broker 9 has a folder of the topic "undone", and it only acts on committed records. */
    @Test
    void aPartitionFolderShowsARestoreWithoutAnyTextLog() throws Exception {
        Path copies = withoutTextLogs("restore-in-quiet-epoch", "restored", "node1", "node2", "node9");
        Ran audit = Ran.run("audit", copies.toString());
        assertTrue(audit.out().startsWith("ACT NOW") && audit.flat().contains("node9/data/undone-0"), audit.out());
    }

    /** Controllers 1 and 2 were restored. Controller 3 still has 8 s of the records that controller 1 wrote as the leader. */
    @Test
    void aLeaderThatVotedWithoutItsOwnRecordsShowsARestore() throws Exception {
        Ran audit = Ran.run("audit", withoutTextLogs("restore-undoes-topic", "", "host1", "host2", "host3").toString());
        assertTrue(audit.flat().contains("the log went back to offset 124"), audit.out());
        assertFalse(audit.flat().contains("never committed") || audit.flat().contains("Start broker 4"), audit.out());
    }

    /** The first log had commits in epoch 2, and the second one begins in epoch 4, so no epoch occurs twice. */
    @Test
    void aCommitBeforeTheFirstEpochOfTheLogShowsAWipe() throws Exception {
        Path copies = Captures.unpacked(Path.of("src/test/histories/wipe-broker-halts.tar.xz")).resolve("after");
        Ran audit = Ran.run("audit", copies.resolve("node1").toString(), copies.resolve("node2").toString(),
            copies.resolve("node3").toString());
        assertTrue(audit.flat().contains("the log was wiped"), audit.out());
    }

    private Path withoutTextLogs(String history, String set, String... nodes) throws Exception {
        Path copies = Captures.unpacked(Path.of("src/test/histories", history + ".tar.xz")).resolve(set);
        for (String node : nodes) {
            PackedCaptures.copy(copies.resolve(node), folder.resolve(node));
        }
        for (Path log : Reduction.logsOf(List.of(folder))) {
            Files.delete(log);
        }
        return folder;
    }

    /** The disks have the topic "keep". A follower whose clock is ahead logs it after the time of their last record. */
    @Test
    void aLateLineAboutARecordOnTheDisksShowsNoRestore() throws Exception {
        Path copies = Captures.unpacked(Path.of("src/test/histories/restore-in-quiet-epoch.tar.xz")).resolve("restored");
        for (String node : List.of("node1", "node2")) {
            PackedCaptures.copy(copies.resolve(node), folder.resolve(node));
            Path log = folder.resolve(node + "/logs/server.log");
            Files.writeString(log, Files.readString(log).replace("topic undone ", "topic keep "));
        }
        assertFalse(Ran.run("audit", folder.toString()).out().startsWith("ACT NOW"));
    }

    /** Without a date, the disks can as well have been copied before the text logs. */
    @Test
    void undatedDisksAreOnlyOlderThanTheirTextLogs() throws Exception {
        Ran audit = Ran.run("audit", Inputs.unpack("restored-not-started", folder).toString());
        assertFalse(audit.flat().contains("went back"), audit.out());
    }
}
