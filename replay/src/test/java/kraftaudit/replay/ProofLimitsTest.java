package kraftaudit.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.stream.IntStream;
import kraftaudit.replay.branch.ReplayOptions;
import kraftaudit.replay.proof.Proof;
import kraftaudit.replay.proof.ProofKind;
import kraftaudit.written.WrittenLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Proofs in logs and clusters that reach the limits on how much work is done. D is a dynamic quorum with offsets 0 to 3. */
class ProofLimitsTest {

    @TempDir
    Path folder;

    private CaptureHistory replay(String logs, String copies) {
        return Replayed.folder(ReplayOptions.NONE,
            WrittenCopies.write(folder, logs.replace("D", "lead 1 + kraft 1 + voters 1 2 3; mv 21"), copies));
    }

    private static Proof proofOf(long offset, ProofKind kind, CaptureHistory history) {
        return history.main().orElseThrow().proofsOf(offset).stream().filter(proof -> proof.kind() == kind).findFirst()
            .orElseThrow();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        D; noop; broker 5 epoch 5                                  | controller 1      | unfence 5 epoch 5 | 1         | 6
        D; noop; broker 5 epoch 5                                  | controller 1      | noop              | 5 clean=5 | 6
        static 1 2 3; lead 1; mv 12; broker 5 epoch 2; noop; mv 15 | unfence 5 epoch 2 | controller 1      | 1         | 5
        """)
    void aThousandProofsOfOneRecordDoNotHideTheProofOfAnother(String first, String often, String last, String copy, long end) {
        assertEquals(end, replay(first + ";" + (often + ";").repeat(1000) + last, copy).provenEnd());
    }

    /** Only the heartbeat rules out that the broker had its epoch from another leader. */
    @Test
    void theThousandthRequestOfABrokerStillCounts() {
        CaptureHistory history = replay("D; broker 5 epoch 4;" + "ids 5 epoch 4;".repeat(999) + "unfence 5 epoch 4", "1");
        assertEquals(5, history.main().orElseThrow().firmEnd(true));
    }

    /** The last set is two steps away from all older ones. D has two of those: the formatted set and the recorded one. */
    @ParameterizedTest
    @CsvSource({"500, true", "501, false"})
    void aChangeIsComparedWithAtMost500OlderSets(int older, boolean isFirm) {
        CaptureHistory history = replay("D; lead 1;" + "voters 1 2 3;".repeat(older - 2) + "voters 1 2; voters 1", "1");
        long lastButOne = history.main().orElseThrow().held().endOffset() - 2;
        assertEquals(isFirm, proofOf(lastButOne, ProofKind.LATER_CHANGE, history).isFirm());
    }

    @Test
    void theCopiesOfManyBrokersDoNotExhaustTheSearchForPossibleLeaders() {
        WrittenLog log = WrittenLog.of("lead 1 + kraft 1 + voters 1 2 3 4 5; mv 21; noop");
        IntStream.rangeClosed(1, 90).forEach(id -> log.node(WrittenCopies.CLUSTER, id, 1).write(folder.resolve("node" + id)));
        assertEquals(5, proofOf(4, ProofKind.WHOLE_QUORUM, Replayed.folder(Replayed.STOPPED, folder)).endOffset());
    }
}
