package kraftaudit.replay.lineage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.replay.WrittenCopies;
import kraftaudit.written.Checkpoints;
import kraftaudit.written.DataValues;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which log is the present while some node still has another one. See {@link WrittenLineage} for the notation. */
class KeptLogsTest {
    @TempDir
    Path folder;

    /** Continuation b is the log in use. The last column says whether a restore alone explains the conflict. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        D / lead 2; noop 5 / wait 100; lead 3; noop 9                              | 5 a; 123 b      | true
        D / lead 2; noop 5 / wait 100; lead 3; noop 9 / noop 2                     | 5 a; 123 b; 6 c | true
        D / lead 2; noop 5 / wait 100; lead 3; noop 9 / wait 50; lead 1; noop 5    | 5 a; 123 b; 6 c | false
        S / static 1; lead 1; noop 5 / lead 3 by 2 3; noop 9                       | 1 a; 23 b       | false
        """)
    void onlyOneKeptLogIsNoSplit(String logs, String copies, boolean isExplained) throws Exception {
        Lineage lineage = WrittenLineage.of(folder, logs, copies, "");
        assertTrue(lineage.present().history().conflict());
        assertEquals(isExplained, lineage.behindConflict(lineage.present().history()).isPresent());
    }

    /** The first restore undid the addition of controller 4, which is no longer part of the cluster. */
    @Test
    void aRestoreThatIsOverDoesNotExplainALaterSplit() throws Exception {
        String restored = "wait 100; lead 2; noop 5; ";
        Lineage lineage = WrittenLineage.of(folder, "D / voters 1 2 3 4; noop 5 / " + restored + "lead 1 by 1 2; noop 9 / "
            + restored + "lead 3 by 3; voters 3; noop 3", "123 a in=day1; 4 a in=day2; 12 b in=day2; 3 c in=day2", "");
        WrittenLineage.assertFacts("breaks=2 RESTORE SPLIT holders=4", lineage);
        assertEquals(Optional.empty(), lineage.behindConflict(lineage.present().history()));
    }

    @ParameterizedTest
    @CsvSource({"0-40", "0-15 20-40"})
    void theNewLogIsThePresentWhileAVoterHasAnUnrelatedOne(String segments) throws Exception {
        WrittenLineage.assertFacts("WIPE holders=3 settled",
            WrittenLineage.of(folder, "/ D / wait 100; D; noop 30", "3 a; 12 b " + segments, ""));
    }

    /** The backup was restored twice. Its copy was taken in the time of the first generation. */
    @Test
    void anOutdatedBackupIsNoCopyOfTheGenerationBetweenTwoRestores() throws Exception {
        Lineage lineage = WrittenLineage.of(folder, "D / noop 9 / wait 100; lead 2; noop 5 / wait 200; lead 3; noop 5",
            "123 in=day0; 123 a in=day1; 123 b in=day2; 123 c in=day3", "");
        assertEquals(List.of(6, 3), lineage.earlier().stream().map(one -> one.history().copies().size()).toList());
    }

    /** A follower alone does not show that the quorum went back, so the leader's line still counts. */
    @Test
    void aSuspicionDoesNotHideTheProofOfARestore() throws Exception {
        WrittenLineage.assertFacts("RESTORE_OR_WIPE NONE 111..111", WrittenLineage.of(folder, "D; wait 100; lead 2; noop 50",
            "123 30-61 cp=30:2", "3: 20 commit 15 2, 50 start, 51 follows 1; "
                + "2: 20 commit 15 1, 108 start, 110 leads 2, 111 commit 11 2"));
    }

    /** The voters were 1, 2 and 3 when the log stood still, whoever was elected afterwards. */
    @Test
    void anInterludeIsJudgedByTheVotersFromBeforeIt() throws Exception {
        WrittenLineage.assertFacts("INTERLUDE", WrittenLineage.of(folder,
            "/ wait 100; S / S; wait 200; static 1 2 3 4 5 6 7; lead 2; noop 5", "123 a in=day1; 123 b in=day2", ""));
    }

    /** Both topics are in a tail that controller 3 has kept, at offsets 11 and 13. */
    @ParameterizedTest
    @CsvSource({"first, second", "second, first"})
    void theNewestTopicWithAFolderShowsHowFarTheLogWasCommitted(String older, String newer) throws Exception {
        for (String topic : List.of(older, newer)) {
            Files.writeString(Files.createDirectories(folder.resolve("node3/" + topic + "-0")).resolve("partition.metadata"),
                "version: 0\ntopic_id: " + new DirectoryId(7, topic.hashCode() & 0xffffL | 0x10000));
        }
        WrittenLineage.assertFacts("RESTORE reached=14", WrittenLineage.of(folder,
            "D / noop; topic " + older + "; noop; topic " + newer + "; noop / wait 100; lead 2; noop", "3 a; 2 b", ""));
    }

    /** A plain copy of controller 3 has a record from after its registration on the later log, so it has gone back since. */
    @Test
    void aCopyThatEndsAfterARegistrationIsCurrent() throws Exception {
        WrittenLineage.assertFacts("RESTORE holders=3", WrittenLineage.of(folder,
            "D / noop 9; wait 102; lead 3 / wait 100; lead 2; controller 3; noop 30", "3 a cp=15:1; 12 b", ""));
    }

    /** Controller 3 gets a new disk at second 31, while an observer shows its former log still being written. */
    @ParameterizedTest
    @CsvSource({"8, EARLIER_COPIES", "9, UNORDERED_COPIES"})
    void aSplitOnlyEndsAfterItsLastRecord(int records, String expected) throws Exception {
        WrittenLineage.assertFacts("SPLIT " + expected, WrittenLineage.of(folder,
            "/ D; noop 20; voters 1 2; voters 1 2 3'; noop 20 / wait 20; lead 3 + kraft 1 + voters 3''; noop " + records,
            "3 b 0-6 disk=3:3 in=day1; 5 b cp=" + (records + 3) + ":1 in=day1; 125 a in=day2", ""));
    }

    /** Controller 3 was removed at second 10, and {@code collect} looked at it twice. */
    @ParameterizedTest
    @CsvSource({"held, free, true", "free, held, false"})
    void theLastLookShowsWhetherARemovedControllerHasStopped(String first, String last, boolean isRetired) throws Exception {
        Generation present = WrittenLineage.of(folder, "D; voters 1 2; noop 5",
            "12 in=day2; 3 0-12 notes=" + first + ":11 in=day1; 3 0-13 notes=" + last + ":12 in=day2", "").present();
        assertEquals(isRetired, Standings.retirements(present.history(), present.logs()).containsKey(3));
    }

    /** The copies have a gap from offset 10 to 20, and an election at offset 31. Offset 20 was written at second 120. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        20-37 cp=20:2 | 2: 50 commit 40 1                                           | RESTORE_OR_WIPE 50..120 reached=40
        20-37 cp=20:2 | 2: 50 commit 40 1; 3: 51 commit 41 1                        | RESTORE_OR_WIPE reached=41
        20-37 cp=20:2 | 2: 50 commit 40 1, 108 start, 110 leads 2, 111 commit 11 2  | RESTORE_OR_WIPE 111..111
        20-37 cp=20:2 | 2: 50 commit 40 1, 900 start, 901 leads 1                   | breaks=2 50..120 901..901
        20-37 cp=20:2 | 2: -50 commit 90 1, -9 start, -8 leads 2, -7 commit 5 2, 50 commit 9 2 | RESTORE_OR_WIPE -7..-7
        20-37 cp=20:2 | 2: 40 commit 20 1, 50 start, 51 leads 1, 52 commit 11 1, 900 start, 901 leads 1 | breaks=2
        20-37 cp=20:2 | 2: 40 commit 20 2, 50 start, 51 follows 1, 60 leads 2       | RESTORE_OR_WIPE NONE 60..60
        31-37 cp=31:2 | 2: 50 commit 40 1                                           | RESTORE fork=31
        """)
    void aRestoreInAGapIsNotDatedAtTheNextElection(String files, String lines, String expected) throws Exception {
        WrittenLineage.assertFacts(expected, WrittenLineage.of(folder, "D; wait 100; lead 2; noop 20; lead 1; noop 5",
            "123 0-10 in=day1; 123 " + files + " in=day2", lines));
    }

    @ParameterizedTest
    @CsvSource({"109, holders=", "110, holders=3"})
    void aCopyFromBeforeARestoreDoesNotShowThatItsNodeKeptTheLog(int copied, String expected) throws Exception {
        WrittenLineage.assertFacts("TEXT_LOG " + expected, WrittenLineage.of(folder, "D / noop 5 / wait 100; lead 2; noop",
            "3 a notes=free:" + copied + "; 2 b", "1: 20 commit 15 1"));
    }

    /** Retention has deleted the election. The earlier log ends with the voters 1, 2 and 4. */
    @ParameterizedTest
    @CsvSource({"2, RESTORE_OR_WIPE", "3, SPLIT"})
    void aLeaderWithoutACopyHasAlsoGoneBack(int leader, String expected) throws Exception {
        WrittenLineage.assertFacts(expected, WrittenLineage.of(folder,
            "D / voters 1 2 3 4; voters 1 2 4; noop 30 / wait 100; lead " + leader + "; noop 20",
            "124 a cp=35:1 in=day1; 13 b 20-31 cp=25:2 state=" + leader + ":2 in=day2", ""));
    }

    /** Controller 3 registers in a tail that the later log does not have. */
    @Test
    void aRegistrationInAnotherTailDoesNotCount() throws Exception {
        WrittenLineage.assertFacts("RESTORE holders=3", WrittenLineage.of(folder,
            "D / noop 9 / wait 100; lead 2 epoch 3; noop 20 / wait 200; controller 3", "3 a cp=15:1; 12 b; 5 c", ""));
    }

    /** The earlier log ends with the voters 1, 2 and 4. Controller 1 was copied before it registered on the later one. */
    @Test
    void anOutdatedCopyDoesNotKeepItsControllerOnTheEarlierLog() throws Exception {
        WrittenLineage.assertFacts("RESTORE", WrittenLineage.of(folder,
            "D / voters 1 2 3 4; voters 1 2 4; noop 9 / wait 100; lead 2 by 2 3; controller 1; noop", "14 a cp=15:1; 23 b", ""));
    }

    /** A gap leaves the last voters of the later log unknown, so node 3 can be one of them. */
    @Test
    void withoutTheVotersAnyNodeCanBringItsLogBack() throws Exception {
        WrittenLineage.assertFacts("holders=3 open", WrittenLineage.of(folder,
            "D / noop 30 / wait 100; lead 2 by 1 2; noop 30", "3 a cp=35:1; 12 b 0-15 20-41", ""));
    }

    /** The text log shows another restore or wipe after the end of the copies. */
    @Test
    void aLaterDoubtIsNotExplainedByAnEarlierRestore() throws Exception {
        Lineage lineage = WrittenLineage.of(folder, "D / lead 2; noop 5 / wait 100; lead 3; noop 9", "5 a; 123 b",
            "1: 115 commit 15 2, 900 start, 901 leads 1");
        WrittenLineage.assertFacts("breaks=2 open", lineage);
        assertEquals(Optional.empty(), lineage.behindConflict(lineage.present().history()));
    }

    /** Observer 6 has an election that was never committed. */
    @Test
    void anUncommittedTailIsNoThirdLog() throws Exception {
        Lineage lineage = WrittenLineage.of(folder, "D / lead 2; noop 5 / wait 100; lead 3; noop 9 / lead 1 epoch 5",
            "5 a; 123 b; 6 c cp=10:1", "");
        assertTrue(lineage.behindConflict(lineage.present().history()).isPresent());
    }

    /** Broker 5 had the incarnation 11 on the earlier log. The copies of the later one begin at second 120. */
    @ParameterizedTest
    @CsvSource({"12, false, 151, ''", "11, false, 151, 5", "12, true, 151, 5", "12, false, 150, 5"})
    void aCheckpointShowsThatABrokerHasFollowed(int incarnation, boolean fenced, int second, String holders) throws Exception {
        long time = WrittenLineage.time(second);
        Files.write(Files.createDirectories(folder.resolve("node1/__cluster_metadata-0")).resolve(Checkpoints.name(55, 2)),
            Checkpoints.fixed(2, time, time, DataValues.registerBroker(5, 12, new Uuid(1005, incarnation), fenced)));
        WrittenLineage.assertFacts("RESTORE_OR_WIPE holders=" + holders, WrittenLineage.of(folder,
            "S / broker 5 epoch 10; noop 30 / wait 100; lead 2; noop 50", "5 a cp=35:1; 1 b 20-61; 2 b 20-40", ""));
    }

    /** Only controller 2 still has the registration, and controller 1 has gone further. */
    @Test
    void anyLaterCopyCanShowThatANodeHasFollowed() throws Exception {
        WrittenLineage.assertFacts("RESTORE holders=", WrittenLineage.of(folder,
            "D / noop 9 / wait 100; lead 2; controller 3; noop 20", "3 a cp=15:1; 2 b 0-25; 1 b 20-32 cp=30:2", ""));
    }

    /** A directory without a metadata log can be the controller's newest disk. */
    @ParameterizedTest
    @CsvSource({"3, false", "5, true"})
    void anEmptyDirectoryShowsHowAControllerIsNow(int node, boolean isRenewed) throws Exception {
        Files.writeString(Files.createDirectory(folder.resolve("empty")).resolve("meta.properties"),
            "version=1\nnode.id=" + node + "\ncluster.id=" + WrittenCopies.CLUSTER + "\n");
        Generation present = WrittenLineage.of(folder, "D; voters 1 2; voters 1 2 3'; noop 5", "12", "").present();
        assertEquals(isRenewed, Standings.renewals(present.history(), present.logs()).containsKey(3));
    }
}
