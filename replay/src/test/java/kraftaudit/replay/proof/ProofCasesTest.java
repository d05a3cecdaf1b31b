package kraftaudit.replay.proof;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Replayed;
import kraftaudit.replay.WrittenCopies;
import kraftaudit.replay.branch.ReplayOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The limits of each kind of proof, by the rules in docs/evidence.md. A row has {@link WrittenCopies}, and what holds for the
 * longest proof of its kind on the main branch: its end offset or "none", its epoch, its evidence, and assumptions that it has
 * or, after "!", lacks. D is a dynamic quorum with offsets 0 to 3. S and OLD are static ones with offsets 0 and 1.
 */
class ProofCasesTest {

    @TempDir
    Path folder;

    private CaptureHistory replay(ReplayOptions options, String logs, String copies) {
        return Replayed.folder(options, WrittenCopies.write(folder, logs.replace("OLD", "static 1 2 3; lead 1; mv 11")
            .replace("D", "lead 1 + kraft 1 + voters 1 2 3; mv 21").replace("S", "static 1 2 3; lead 1; mv 12"), copies));
    }

    private void assertProof(ProofKind kind, ReplayOptions options, String logs, String copies, String expected) {
        CaptureHistory history = replay(options, logs, copies);
        Set<String> facts = new TreeSet<>(Set.of(history.conflict() ? "conflict" : "agreed"));
        history.main().orElseThrow().proofs().stream().filter(proof -> proof.kind() == kind)
            .max(Comparator.comparingLong(Proof::endOffset)).ifPresentOrElse(proof -> {
                facts.addAll(List.of("" + proof.endOffset(), "epoch=" + proof.epoch().orElse(-1), "at=" + proof.shownAt()));
                proof.assumptions().forEach(assumption -> facts.add(assumption.name()));
                proof.evidence().forEach(one -> facts.addAll(List.of(one.copy(), one.copy() + ":" + one.offset().orElse(-1))));
                assertEquals(proof.evidence().stream().distinct().toList(), proof.evidence());
                assertTrue(proof.evidence().stream().noneMatch(one -> one.place().file().isEmpty()));
            }, () -> facts.add("none"));
        for (String fact : expected.split(" ")) {
            assertEquals(!fact.startsWith("!"), facts.contains(fact.replace("!", "")), fact + " in " + facts);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        D; noop 8                         | 1 cp=8:1                    | 8 epoch=1 node1:7
        D; noop 8                         | 1 0-5 cp=8:1                | 8
        D; noop 3; lead 2; noop           | 1 0-4 7-9; 2 0-4 cp=6:1     | 6
        D; noop 8                         | 1 7-12; 2 8-12 cp=8:1       | 8
        D; noop 8                         | 1 empty=8:1                 | none
        D; noop 4; lead 2; noop           | 1 cp=8:1                    | 8
        D; noop 4; lead 2; noop           | 1 cp=8:2                    | none agreed
        D; noop 4; lead 2; noop           | 1 cp=9:1                    | none agreed
        D / noop 8 / lead 2; noop         | 1 a cp=6:2; 2 b             | 6 epoch=2
        D; noop 8                         | 1 0-7 cp=8:1                | 8
        D; noop 4; lead 2; noop 3         | 1 0-6 cp=11:2               | none
        D; noop 8                         | 1 8-12 cp=8:1               | 8
        D; noop 8                         | 1 0-6 10-12 cp=8:1          | 8
        D; noop 3; lead 2; noop 4         | 1 0-6 10-12 cp=9:2          | 9
        D; lead 2                         | 1 0-4 cp=5:2                | none
        D / noop / lead 2; noop 3         | 1 a; 2 b 0-7 cp=8:2         | 8 epoch=2
        D                                 | 1 part=0:0                  | none
        """)
    void aCheckpoint(String logs, String copies, String expected) {
        assertProof(ProofKind.CHECKPOINT, ReplayOptions.NONE, logs, copies, expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        D; noop 8                         | 1 8-12 cp=8:1 index=8       | 8 epoch=1
        D; noop 8                         | 1 8-12 cp=8:1 cp=4:1        | 8
        D; noop 8                         | 1 8-12 cp=8:1 index=4       | none
        D; noop 8                         | 1 8-12 cp=8:1 timeindex=4   | none
        D; noop 8                         | 1 8-12 cp=8:1 epochs=1:4    | none
        D; noop 8                         | 1 8-12 cp=6:1               | none
        D; noop 4; lead 2; noop 3         | 1 8-12 cp=10:2; 2           | 8 epoch=1
        D; noop 8                         | 1 epochs=1:6                | 6 epoch=1
        D; noop 8                         | 1 epochs=1:12               | 12
        D; noop 8                         | 1 0-8 epochs=1:10; 2        | none
        D; noop 4; lead 2; noop           | 1 epochs=2:8                | none
        D / noop 8 / lead 2; noop 7       | 1 a epochs=2:8; 2 b         | none
        """)
    void theLogStart(String logs, String copies, String expected) {
        assertProof(ProofKind.LOG_START, ReplayOptions.NONE, logs, copies, expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        OLD; lead 2; noop; mv 12          | 1                           | 3
        OLD; lead 2; noop; feature x 12   | 1                           | 2
        OLD; lead 2; noop; begin + end    | 1                           | 3
        D; lead 2; noop                   | 12                          | 5 at=5 node1 node2
        D; epoch 2; kraft 1; lead 2 epoch 2; noop | 1                   | 3
        D; kraft 1; lead 2; noop          | 1; 2 0-4                    | 6 node1 !node2
        """)
    void dataOfAnEpoch(String logs, String copies, String expected) {
        assertProof(ProofKind.EPOCH_DATA, ReplayOptions.NONE, logs, copies, expected);
    }

    @Test
    void aLostBranchIsProvenUpToItsForkAndNoFurther() {
        Branch lost = replay(ReplayOptions.NONE, "D; noop 2 / lead 2; voters 1 2 / lead 3 epoch 3; noop 3",
            "1 a 0-7; 23 b cp=9:3").branches().get(1);
        assertEquals(List.of(6L), Replayed.ends(lost, ProofKind.CHECKPOINT));
        assertEquals(6, lost.provenEnd());
    }

    @Test
    void everyProofThatIsShownEarlierIsKeptWhateverTheOrderOfTheCopies() {
        Branch main = replay(ReplayOptions.NONE, "D; lead 2; noop; lead 3; noop", "1 5-8 cp=5:2; 2 0-6").main().orElseThrow();
        assertEquals(List.of(3L, 5L, 7L), Replayed.ends(main, ProofKind.EPOCH_DATA));
    }

    @Test
    void aFirmProofMakesAnEqualOneWithAssumptionsNeedless() {
        Proof firm = later(9, Assumption.NOT_EDITED);
        Proof earlier = later(5, Assumption.NO_QUEUED_CHANGE);
        assertEquals(List.of(earlier, firm), ProofReach.needed(List.of(later(9, Assumption.NO_QUEUED_CHANGE), firm, earlier)));
    }

    private static Proof later(long end, Assumption assumed) {
        return new Proof(ProofKind.LATER_CHANGE, end, OptionalInt.of(1), end, -1, List.of(), List.of(assumed));
    }

    @Test
    void theReleaseOfALaterLeaderSaysNothingAboutAnEarlierOne() {
        Branch main = replay(ReplayOptions.NONE, "OLD; lead 2; noop; lead 3; mv 12", "1").main().orElseThrow();
        assertEquals(List.of(2L, 5L), Replayed.ends(main, ProofKind.EPOCH_DATA));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        D; voters 1 2; noop 3; voters 1                | 1            | 5
        D; voters 1 2; noop 3; voters 1                | 1 0-6 7-9    | 3
        D; noop 2; voters 1 2; noop; voters 1          | 1 0-4 6-9    | 7
        D; voters 1 2; noop; voters 1; noop 3          | 1 0-7 9-10   | 5
        D; lead 2; voters 1 2 3 4; voters 1 2 3 4 5    | 1            | 6 NO_QUEUED_CHANGE
        D / voters 1 2 3 4; voters 1 2 3 4 5 / lead 2; noop 3 | 1 a; 2 b | agreed
        D; noop 6; wait 60; voters 1 2; voters 2; lead 2 | 2            | none
        D; noop 6; voters 1 2; wait 60; voters 2; lead 2 | 2            | 3
        """)
    void aLaterChange(String logs, String copies, String expected) {
        assertProof(ProofKind.LATER_CHANGE, ReplayOptions.NONE, logs, copies, expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        D; voters 1 2 3 4; voters 1 2 3 4 5            | 1; 23 0-4      | 3
        D; voters 1 2 3 4; voters 1 2 3 4 5            | 1; 23 0-5      | 5
        D; voters 1 2; voters 1                        | 1; 23 0-4      | 5
        """)
    void aLaterChangeOnStoppedNodes(String logs, String copies, String expected) {
        assertProof(ProofKind.LATER_CHANGE, Replayed.STOPPED, logs, copies, expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        D; broker 5 epoch 4; unfence 5 epoch 4                       | 1             | 5 !ONE_BROKER_EPOCH
        D; broker 5 epoch 4; unfence 5 epoch 4; lead 2               | 1             | 5 !ONE_BROKER_EPOCH
        D; broker 5 epoch 4; unfence 5 epoch 4                       | 1 4-6         | 5
        D; noop 2; broker 5 epoch 4; unfence 5 epoch 4               | 1 5-8         | none
        D; noop 2; broker 5 epoch 4; unfence 5 epoch 4               | 1 0-4 5-8     | none
        D; broker 5 epoch 4; noop                                    | 5 clean=4     | 5 epoch=1
        D; broker 5 epoch 4; noop                                    | 5 clean=3     | none
        S; lead 2; broker 5 epoch 3; unfence 5 epoch 3               | 1             | 4 !ONE_BROKER_EPOCH
        OLD; lead 2; broker 5 epoch 3; mv 12; unfence 5 epoch 3      | 1             | 4 ONE_BROKER_EPOCH
        D; lead 2; noop; broker 5 epoch 6; unfence 5 epoch 6         | 1             | 7 ONE_BROKER_EPOCH
        static 0 1; lead 0; mv 12; lead 1; noop; broker 5 epoch 4; unfence 5 epoch 4         | 1 | 5 ONE_BROKER_EPOCH
        D; lead 2; broker 5 epoch 5; broker 6 epoch 6; unfence 6 epoch 6; unfence 5 epoch 5  | 1 | 7 !ONE_BROKER_EPOCH
        S; mv 15; controller 1                                       | 1             | 3 ONE_LEVEL_RECORD
        D; noop 4; controller 1                                      | 1 6-9 cp=6:1  | none
        D; broker 5 epoch 4; hex 010800 00000005 0000000000000004 00 | 1             | 5
        lead 1 + kraft 1 + voters 1 2; lead 2; broker 5 epoch 4; unfence 5 epoch 4           | 1 | 5 !ONE_BROKER_EPOCH
        OLD; lead 2; broker 5 epoch 3; kraft 1; unfence 5 epoch 3    | 1             | 4 ONE_BROKER_EPOCH
        D; lead 2; noop; broker 5 epoch 6; unfence 5 epoch 6 / noop / lead 3 | 1 a; 4 b | 7 ONE_BROKER_EPOCH
        S; mv 14; controller 1                                       | 1             | none
        D; lead 2; noop / broker 5 epoch 6; unfence 5 epoch 6 / lead 3; noop 3 | 1 a; 2 b | none agreed
        S; hex 010c00ff; noop; controller 1                          | 1 cp=4:1      | none
        """)
    void anEventOfABroker(String logs, String copies, String expected) {
        assertProof(ProofKind.BROKER_EVENT, ReplayOptions.NONE, logs, copies, expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        D; noop 8                  | 1; 2 0-8; 3 0-6                | 8 node1:11 node2:7 !node3 LOG_BEFORE_QUORUM_STATE
        D; noop 8                  | 12 notes=free:20; 3 0-6        | 12 !LOG_BEFORE_QUORUM_STATE !MATCHED_BY_ID
        D; noop 8                  | 1 notes=free:20; 2 0-8         | 8 LOG_BEFORE_QUORUM_STATE
        D; noop 8                  | 1; 2 state=-1:1                | none
        static 1 2 3; lead 1       | 12                             | 1 !MATCHED_BY_ID
        S; noop 2                  | 12                             | 4 STATIC_VOTERS
        S; noop 2                  | 12; 3 state=7:0                | 4
        S; kraft 0; noop 2         | 12                             | 5
        S; noop; kraft 0; kraft 1; noop | 12                        | 4
        D; voters 1 4 5; noop; voters 1 4 5 6 | 145                 | 7
        S; noop 2                  | 12; 3 state=7:1                | none
        D; voters 1 2 3 4          | 123                            | 5
        D; noop 2; voters 1 2 3 4  | 1; 3 0-5; 4 0-6                | 5
        D; voters 1 2; noop 2; voters 1 2 4 | 1; 4 0-6              | 6
        D; noop; voters 1 4 5      | 145                            | none
        D; noop 3; voters 1 4 5; lead 5; noop | 1 0-6; 4 0-6; 5     | none
        D; voters 1 4 5            | 145 cp=4:1                     | none
        D; voters 1 4 5; noop      | 145 cp=5:1                     | 6
        S; noop; kraft 1; noop 2   | 12                             | 3
        D; noop 4; voters 1 4 5    | 12 0-6 in=2023-11-14; 12 in=2023-11-15 | 6
        D; lead 2; noop; voters 1 4 5; broker 6 epoch 7; unfence 6 epoch 7 | 145 | none
        """)
    void aMajority(String logs, String copies, String expected) {
        assertProof(ProofKind.MAJORITY, ReplayOptions.NONE, logs, copies, expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        D; noop 4                  | 12; 3 0-6                      | 8 node1:7 node3:5 NO_QUEUED_CHANGE !STATIC_VOTERS
        S; noop 4                  | 123                            | 6 STATIC_VOTERS NO_WIPED_VOTER !NO_QUEUED_CHANGE
        static 1 2 3; lead 1       | 123                            | 1
        S; noop / kraft 1 + voters 1 2 3 | 1 a; 23                  | 3 STATIC_VOTERS
        S; lead 2; noop            | 12; 3 0-1                      | 4 !LATEST_VOTERS
        D; noop 4                  | 12; 3 0-6 state=3:2            | none
        D; noop 4                  | 12; 3 0-6 state=2:2            | 8
        D; noop 4                  | 23; 1 0-6                      | 8
        D; noop 4                  | 1 cp=8:1; 23 0-6               | none
        D; noop 4                  | 12 cp=8:1; 3 0-6               | 8
        D; voters 1 2              | 12 cp=4:1                      | none
        D; voters 1 2              | 12 cp=5:1                      | 5
        D; noop 4                  | 123 0-6 in=2023-11-14 notes=free:6; 123 in=2023-11-15 notes=free:9 | 8
        D; noop 4                  | 123 0-6 in=2023-11-14; 123 in=2023-11-15 notes=held:9              | 6
        S; controller 3; noop 2    | 12; 3 0-3                      | 5 !NO_QUEUED_CHANGE
        D; noop 4                  | 13; 2 0-6 cp=8:1               | 8 !STATIC_VOTERS
        """)
    void theWholeQuorum(String logs, String copies, String expected) {
        assertProof(ProofKind.WHOLE_QUORUM, Replayed.STOPPED, logs, copies, expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        D; noop 8                     | 1                             | 10
        D / noop 8 / lead 2; noop     | 1 a; 2 b                      | none agreed
        D; noop / noop 6 / topic t; noop 5 | 1 a; 4 b                 | none agreed
        D; noop / noop 6 / topic t; noop 5 | 1 a cp=8:1; 4 b cp=9:1   | conflict
        D; noop / noop 6 / topic t; noop 5 | 1 a cp=5:1; 4 b cp=9:1   | agreed
        """)
    void aHighWatermarkOfTen(String logs, String copies, String expected) {
        assertProof(ProofKind.OPERATOR, Replayed.watermark(10), logs, copies, expected);
    }

    @ParameterizedTest
    @CsvSource({"1, 10 epoch=1", "2, 10 epoch=2", "3, none"})
    void anEpochChoosesTheBranchOfAHighWatermark(int epoch, String expected) {
        ReplayOptions options = new ReplayOptions(false,
            Optional.of(new ReplayOptions.OperatorWatermark(10, OptionalInt.of(epoch))), List.of());
        assertProof(ProofKind.OPERATOR, options, "D; noop 2 / noop 4 / noop 3; lead 2", "1 a; 2 b", expected);
    }
}
