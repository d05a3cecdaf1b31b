package kraftaudit.replay.lineage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Replay;
import kraftaudit.replay.branch.ReplayOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a log shows about a node after its last copy. See {@link WrittenLineage} for the notation. */
class OutdatedNodesTest {
    @TempDir
    Path folder;

    /** A restore goes back to offset 10 at second 110. Only controllers 1 and 2 were copied after it. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        noop                                  | 3                | holders=3 settled
        controller 3                          | 3                | holders= settled
        lead 3                                | 3                | holders= settled
        controller 3                          | 3 notes=free:110 | holders=
        controller 3                          | 3 notes=free:111 | holders=3
        broker 5 epoch 10; unfence 5 epoch 10 | 5                | holders=
        broker 5 epoch 11; fence 5 epoch 11   | 5                | holders=5
        broker 5 epoch 11; dirs 5 epoch 11    | 5                | holders=5
        unfence 5 epoch 9                     | 5                | holders=5
        """)
    void aNodeThatRanOnTheLaterLogHasLeftTheEarlierOne(String then, String copy, String expected) throws Exception {
        WrittenLineage.assertFacts("RESTORE " + expected, WrittenLineage.of(folder,
            "D / noop 9 / wait 100; lead 2; " + then + "; noop 3", copy + " a cp=15:1; 12 b", ""));
    }

    /** The earlier log ends with the voters 1, 2 and 4, and only 2 of those is copied on the later one. */
    @ParameterizedTest
    @CsvSource({"controller 1, 4 a, RESTORE", "noop, 4 a, SPLIT", "controller 1, 14 a notes=free:200, SPLIT"})
    void aRegistrationShowsThatAControllerWentBack(String then, String copies, String expected) throws Exception {
        WrittenLineage.assertFacts(expected, WrittenLineage.of(folder,
            "D / voters 1 2 3 4; voters 1 2 4; noop 9 / wait 100; lead 2 by 2 3; " + then + "; noop",
            copies + " cp=15:1; 23 b", ""));
    }

    /** Controller 3 leads a log of its own from second 20 to 25, on its third disk. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        noop 20; voters 1 2; voters 1 2 3'  | EARLIER_COPIES 20..31
        noop 14; voters 1 2; voters 1 2 3'  | CURRENT_COPIES
        noop 20; voters 1 2; voters 1 2 3'' | CURRENT_COPIES
        noop 20; voters 1 2 3 4             | CURRENT_COPIES
        noop 20; controller 3               | CURRENT_COPIES
        """)
    void aNewDiskEndsASplit(String then, String expected) throws Exception {
        WrittenLineage.assertFacts("SPLIT " + expected, WrittenLineage.of(folder,
            "/ D; " + then + "; noop 9 / wait 20; lead 3 + kraft 1 + voters 3''; noop 3", "12 a; 3 b disk=3:3", ""));
    }

    /** A restore, and then a wipe. The copy in question ends before both. */
    @ParameterizedTest
    @CsvSource({"4, 1, ''", "5, 2, 5"})
    void onlyAMemberKeepsItsLogAcrossTwoBreaks(int node, int histories, String holders) throws Exception {
        String start = "D; voters 1 2 3 4; voters 1 2 3; ";
        Lineage lineage = WrittenLineage.of(folder, "/ " + start + "noop 9 / " + start + "wait 100; lead 2; noop / wait 200; D",
            "123 a in=day1; 123 b in=day2; 123 c in=day3; " + node + " a 0-12 in=day3", "");
        assertEquals(List.of("", holders), lineage.breaks().stream().map(one -> WrittenLineage.digits(one.holders())).toList());
        assertEquals(histories, WrittenLineage.sort(folder).present().size());
    }

    @Test
    void theRestoredLogIsThePresentEvenIfAnObserverHasHigherEpochs() throws Exception {
        Lineage lineage = WrittenLineage.of(folder, "D / lead 2 epoch 7; noop 5 / wait 100; lead 3; noop 5", "5 a; 123 b", "");
        WrittenLineage.assertFacts("RESTORE holders=5 settled", lineage);
        CaptureHistory present = lineage.present().history();
        assertEquals(Optional.of(lineage.breaks().get(0)), lineage.behindConflict(present));
        for (CaptureHistory history : List.of(present, Replay.again(present, ReplayOptions.NONE))) {
            assertEquals(OptionalInt.of(2), history.main().orElseThrow().held().lastEpoch());
        }
    }

    /** The later log is in epoch 3. */
    @ParameterizedTest
    @CsvSource({"2, settled", "3, open", "4, open"})
    void aVoterCanBringItsLogBackUntilTheLaterOneHasAHigherEpoch(int epoch, String expected) throws Exception {
        WrittenLineage.assertFacts("RESTORE holders=3 " + expected, WrittenLineage.of(folder,
            "D / noop; lead 2 epoch " + epoch + "; noop 5 / wait 100; lead 1 epoch 3; noop 9", "3 a; 12 b", ""));
    }

    /** Both logs have an epoch 2, so what the earlier one proves about offset 30 seems to fit the later one. */
    @Test
    void noProofCrossesARestore() throws Exception {
        Lineage lineage = WrittenLineage.of(folder, "D / noop 20; lead 3; noop; lead 1; noop / wait 100; lead 2; noop 5",
            "5 a; 123 b", "");
        WrittenLineage.assertFacts("RESTORE holders=5 settled", lineage);
        assertEquals(16, lineage.present().history().provenEnd());
    }

    /** Both logs have an epoch 2 with offset 19. On the later one, only the leader has that record. */
    @ParameterizedTest
    @CsvSource({"1, 234", "5, 123"})
    void aSecondReplayProvesNoMoreAcrossARestore(int observer, String voters) throws Exception {
        CaptureHistory present = WrittenLineage.of(folder, "lead 2 + kraft 1 + voters " + String.join(" ", voters.split(""))
            + "; mv 21; noop 6 / lead 3; noop 12 / wait 100; lead 2; noop 20",
            observer + " a cp=20:2; 2 b; " + voters.replace("2", "") + " b 0-14", "").present().history();
        assertEquals(14, present.provenEnd());
        assertEquals(present.branches().stream().map(Branch::provenEnd).toList(),
            Replay.again(present, ReplayOptions.NONE).branches().stream().map(Branch::provenEnd).toList());
    }

    @Test
    void aWipeIsNotOverWhileAControllerHasItsLog() throws Exception {
        WrittenLineage.assertFacts("SPLIT holders=3", WrittenLineage.of(folder, "/ wait 100; D / D; wait 200; lead 2; noop 5",
            "123 a in=day1; 3 a in=day2; 12 b in=day2", ""));
    }

    /** The topic is at offset 10 of a tail that controller 3 has kept. That tail is too short to show a restore by itself. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        wait 100; lead 2; noop | orders | RESTORE TEXT_LOG fork=10 reached=11 holders=3
        wait 100; lead 2; noop | other  | breaks=0
        lead 2; noop           | orders | breaks=0
        wait 100; lead 2       | orders | breaks=0
        """)
    void aBrokerOnlyCreatesTheFolderOfACommittedTopic(String then, String topic, String expected) throws Exception {
        Path partition = Files.createDirectories(folder.resolve("node3/" + topic + "-0"));
        Files.writeString(partition.resolve("partition.metadata"),
            "version: 0\ntopic_id: " + new DirectoryId(7, topic.hashCode() & 0xffffL | 0x10000));
        WrittenLineage.assertFacts(expected, WrittenLineage.of(folder, "D / topic orders; noop / " + then, "3 a; 2 b", ""));
    }

    /** The backup of offset 10 is restored at second 210, after a wipe at second 100. */
    @ParameterizedTest
    @CsvSource({"123, breaks=2 RESTORE fork=10", "1, breaks=1"})
    void aBackupEndsAWipe(String copiedBefore, String expected) throws Exception {
        WrittenLineage.assertFacts("INTERLUDE cause=WIPE 100..210 settled " + expected,
            WrittenLineage.of(folder, "/ D; noop 5 / wait 100; D / D; wait 200; lead 2; noop 5",
                copiedBefore + " a in=day1; 123 b in=day2; 123 c in=day3", ""));
    }

    @Test
    void aLogThatWasWipedAgainStillFollowedTheFirst() throws Exception {
        WrittenLineage.assertFacts("breaks=2 holders=6 settled", WrittenLineage.of(folder, "/ D / wait 100; D / wait 200; D",
            "123 a in=day1; 123 b in=day2; 123 c in=day3; 6 a in=day3", ""));
    }

    /** The last column is the second at which controller 3 came back. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        voters 1 2; voters 1 2 3'       | 3 0-10               | ''              | 11
        voters 1 2; voters 1 2 3'       | 5                    | 3: 10 follows 1 | 11
        voters 1 2; voters 1 2 3'       | 5                    | 3: 11 follows 1 |
        voters 1 2; voters 1 2 3'       | 3 disk=3:2           | ''              |
        voters 1 2 3 4                  | 5                    | ''              |
        controller 3                    | 3 0-10 notes=free:9  | ''              | 10
        controller 3                    | 3 0-10               | 3: 5 follows 1  | 10
        controller 3                    | 3 0-10 notes=free:10 | 3: 5 follows 1  |
        controller 3                    | 3 0-11               | 3: 5 follows 1  |
        controller 3                    | 3 0-10               | ''              |
        controller 3                    | 5                    | 3: 5 follows 1  |
        controller 3; broker 3 epoch 11 | 3 0-10 notes=free:9  | ''              |
        """)
    void aControllerCameBackAfterAllItsFiles(String then, String copy, String lines, Long second) throws Exception {
        Generation present = WrittenLineage.of(folder, "D; " + then + "; noop 5", "12; " + copy, lines).present();
        assertEquals(Optional.ofNullable(second).map(WrittenLineage::time),
            Optional.ofNullable(Standings.renewals(present.history(), present.logs()).get(3)));
    }

    /** Retention has deleted the election at second 110. A follower's first high watermark can be low while it catches up. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        2: 20 commit 15 1, 108 start, 110 leads 2, 111 commit 11 2               | RESTORE_OR_WIPE NONE 111..111
        3: 20 commit 15 1, 108 start, 110 follows 2, 111 commit 11 2             | breaks=0
        2: 110 leads 2, 115 commit 15 2, 116 start, 117 commit 11 2              | breaks=0
        """)
    void aLeadersHighWatermarkNeverFalls(String lines, String expected) throws Exception {
        WrittenLineage.assertFacts(expected,
            WrittenLineage.of(folder, "D; wait 100; lead 2; noop 50", "123 30-61 cp=30:2", lines));
    }

    @Test
    void theLogOfAnInterludeAnswersOnlyForItsOwnTime() throws Exception {
        Lineage lineage = WrittenLineage.of(folder, "/ wait 100; D / D; wait 200; lead 2; controller 3; noop 5",
            "123 a in=day1; 3 a in=day2; 12 b in=day2", "");
        assertEquals(List.of(false, true, true, false), Stream.of(99, 100, 209, 210)
            .map(second -> lineage.inUseAt(WrittenLineage.time(second)).isSideOfSplit()).toList());
    }

    @Test
    void oneControllerAloneMakesNoInterlude() throws Exception {
        WrittenLineage.assertFacts("SPLIT cause=SPLIT", WrittenLineage.of(folder,
            "/ wait 100; lead 3 + kraft 1 + voters 3'; noop / D; wait 200; lead 2; noop", "3 a in=day1; 123 b in=day2", ""));
    }

    @Test
    void aLeaderThatOnlyPausedWasNotBroughtBack() throws Exception {
        WrittenLineage.assertFacts("CLONE", WrittenLineage.of(folder, "D / wait 100; lead 2; noop 5 / noop 3; wait 200; noop 9",
            "123 a in=day1; 123 b 0-13 in=day2; 123 b 13-22 cp=13:1 in=day3", ""));
    }

    /** Without the checkpoint, the epochs and offsets of all proofs would fit into one log. */
    @ParameterizedTest
    @CsvSource({"cp=9:1 disk=1:2", "disk=1:2"})
    void aSecondDirectoryIsLeftOverFromAnEarlierSetup(String files) throws Exception {
        Lineage lineage = WrittenLineage.of(folder, "/ S / wait 100; static 1; lead 1 epoch 3; noop 5",
            "1 a " + files + " in=old; 1 b", "");
        WrittenLineage.assertFacts("LEFTOVER open", lineage);
        assertEquals(lineage.doubt(), lineage.behindConflict(lineage.present().history()));
    }
}
