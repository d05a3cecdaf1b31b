package kraftaudit.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import kraftaudit.replay.branch.ReplayOptions;
import kraftaudit.replay.proof.ProofKind;
import org.junit.jupiter.api.Test;

/** Small captures that once got a wrong answer or none. They are in src/test/resources/captures. */
class SmallCapturesTest {
    private static Branch main(ReplayOptions options, String name, String... copies) {
        try {
            Path capture = Path.of(SmallCapturesTest.class.getResource("/captures/" + name).toURI());
            Path[] paths = copies.length == 0 ? new Path[] {capture}
                : List.of(copies).stream().map(capture::resolve).toArray(Path[]::new);
            return Replayed.folder(options, paths).main().orElseThrow();
        } catch (URISyntaxException impossible) {
            throw new AssertionError(impossible);
        }
    }

    /**
     * A real quorum of 4.x. Voter 1 was removed at offset 84, the live quorum reported voters 2 and 3 at high watermark 85,
     * and then all nodes were stopped.
     */
    @Test
    void aRemovalThatEveryStoppedVoterHoldsIsCommitted() {
        Branch stopped = main(Replayed.STOPPED, "stopped-after-removal");
        assertEquals("85-87 VOTERS_RECORD PROVEN [2, 3]", Replayed.spans(stopped).get(4));
        assertEquals(87, stopped.provenEnd());
        assertEquals("85-87 VOTERS_RECORD UNPROVEN [2, 3]",
            Replayed.spans(main(ReplayOptions.NONE, "stopped-after-removal")).get(4));
    }

    /** The broker's log begins in the middle of epoch 2, like those of the controllers, but later. */
    @Test
    void aSoundCopyMoreNeverMakesAnAnswerWorse() {
        List<Long> three = Replayed.ends(main(ReplayOptions.NONE, "two-adds-and-a-late-broker", "node1", "node2", "node3"),
            ProofKind.LATER_CHANGE);
        assertEquals(List.of(111L), three, "the change at 130 shows that the one at 110 was committed");
        assertEquals(three, Replayed.ends(main(ReplayOptions.NONE, "two-adds-and-a-late-broker"), ProofKind.LATER_CHANGE));
    }

    @Test
    void aNodeThatNeverStartedTellsTheVotersItWasFormattedWith() {
        Branch formatted = main(ReplayOptions.NONE, "formatted-never-started");
        assertEquals(List.of("0-0 CHECKPOINT UNPROVEN [1, 2, 3]"), Replayed.spans(formatted));
        assertTrue(formatted.proofs().isEmpty());
    }
}
