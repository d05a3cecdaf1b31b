package kraftaudit.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import kraftaudit.replay.proof.ProofKind;
import kraftaudit.written.Sampled;
import kraftaudit.written.Slow;
import kraftaudit.written.Sweep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The part of the campaign that runs in every build. */
class SliceTest {
    private static final int HISTORIES = 2000;
    /** Things that can happen in a history of KRaft. Each of them must occur. */
    private static final List<String> HAPPENS =
        List.of("elections won", "elections given up after a pre-vote", "partitions", "messages lost",
            "nodes stopped or killed", "losses of power that took records", "logs truncated", "log starts moved",
            "checkpoints begun",
            "checkpoints downloaded", "disks replaced", "voters added", "voters removed", "leaders removed from the voters",
            "voters updated",
            "upgrades to kraft.version 1", "voter changes appended that were queued behind another",
            "voters records fetched without all that follows",
            "controllers activated", "batches of data scheduled", "controllers registered", "broker epochs given",
            "starts without quorum-state, in an older epoch", "brokers unfenced",
            "broker epochs given a second time, by another leader");
    private static final String RARE = "requests to a replaced leader under a number of its successor";

    @Sampled
    @Test
    void noClaimIsFalseAndMostOfWhatCanBeProvenIs() {
        Figures figures = Campaign.run(Sweep.seed(1), Sweep.of(HISTORIES));
        assertEquals(List.of(), figures.faults(), () -> Campaign.account(figures.firstFaultySeed()));
        for (ProofKind kind : ProofKind.values()) {
            assertTrue(kind == ProofKind.OPERATOR || figures.count("claims " + kind) > Sweep.of(100),
                () -> kind + " was hardly tried: " + figures.text());
        }
        for (String what : HAPPENS) {
            assertTrue(figures.happened(what) > 0, () -> what + " never: " + figures.text());
        }
        if (Sweep.isThorough()) {
            assertTrue(figures.happened(RARE) > 0, () -> RARE + " never: " + figures.text());
            assertTrue(figures.count("gaps with a change of leader inside one branch") > 0, figures::text);
            assertTrue(figures.reached("all stopped") >= 99.9 && figures.reached("last leader") >= 99, figures::text);
        }
        assertTrue(figures.count("parts compared with all copies") > Sweep.of(1000), figures::text);
        assertTrue(figures.count("records LOST") > Sweep.of(100) && figures.count("proven voter sets") > Sweep.of(100),
            figures::text);
    }

    /**
     * A node that truncated its log and missed a voters record wrote the older voters into a checkpoint, and no copy holds the
     * log before it: the answer is wrong, so it has to name what it assumes.
     */
    @ParameterizedTest
    @ValueSource(longs = {311_293_385, 311_295_625, 641_125_745})
    void voterSetOfOneCheckpointNamesItsAssumption(long seed) {
        Figures figures = Campaign.run(seed, 1);
        assertEquals(List.of(), figures.faults());
        assertTrue(figures.text().contains("checkpoint with older voters than the log"), figures::text);
    }

    /** A leader that had truncated changed an older set, and the change looks like a step from the set before it. */
    @Test
    void changeOfAnOlderSetNamesItsAssumption() {
        Figures figures = Campaign.run(313_047_322, 1);
        assertEquals(List.of(), figures.faults());
        assertTrue(figures.text().contains("nodes that had truncated acted on older voters than their logs held"), figures::text);
    }

    /** Leaders that were cut off made these look like split quorums, by queued voter changes or by numbers of brokers. */
    @ParameterizedTest
    @ValueSource(longs = {311_063_987, 311_115_357, 500_053_660})
    void aLeaderThatWasCutOffIsNoSplitQuorum(long seed) {
        assertEquals(List.of(), Campaign.run(seed, 1).faults());
    }

    /**
     * Segments of two times were taken for one log, and their records proven by another copy's checkpoint. And a stopped node
     * whose log does not show what it shares with another branch was thought unable to win there. The third has segments of two
     * times as well: a voter change in the new one seemed to prove the last change in the old one.
     */
    @ParameterizedTest
    @ValueSource(longs = {600_113_803, 600_223_826, 630_083_609})
    void whatIsNotCertainIsNotProven(long seed) {
        assertEquals(List.of(), Campaign.run(seed, 1).faults());
    }

    /** A further copy refutes what the proof of the others assumes. */
    @Slow
    @ParameterizedTest
    @CsvSource({"910012238, another copy has a voter change of several steps",
        "910127217, its checkpoint has older voters than the log of another copy"})
    void onlyAContradictionTakesAProofAway(long seed, String contradiction) {
        Figures figures = Campaign.run(seed, 1);
        assertEquals(List.of(), figures.faults());
        assertEquals(1, figures.count("part contradicted: " + contradiction));
    }

    /**
     * Canaries: the campaign must catch unsound rules, which shows that it can fail. NEXT_ELECTION_ONLY needs three rival
     * branches among five stopped voters, which is too rare for this slice; {@link PermanenceTest} gives the judge such logs.
     */
    @Slow
    @ParameterizedTest
    @EnumSource(names = "NEXT_ELECTION_ONLY", mode = EnumSource.Mode.EXCLUDE)
    void unsoundInferenceIsCaught(Unsound inference) {
        assertTrue(Campaign.caught(inference, 1, HISTORIES) > 0);
    }
}
