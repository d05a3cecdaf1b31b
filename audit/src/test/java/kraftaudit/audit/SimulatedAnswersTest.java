package kraftaudit.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.copies.Recovering;
import kraftaudit.audit.facts.copies.Recovery;
import kraftaudit.audit.output.recover.Planner;
import kraftaudit.audit.output.recover.RecoveryPlan;
import kraftaudit.audit.output.recover.RecoveryRefused;
import kraftaudit.audit.output.recover.Request;
import kraftaudit.audit.output.recover.WantedVoter;
import kraftaudit.audit.views.compare.Compare;
import kraftaudit.audit.views.compare.Comparison;
import kraftaudit.audit.views.compare.PairOfCopies;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.reader.record.Schemas;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.quorum.describe.Describe;
import kraftaudit.replay.quorum.describe.Description;
import kraftaudit.simulation.SimulatedCapture;
import kraftaudit.written.Sampled;
import kraftaudit.written.Sweep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares what {@code describe}, {@code compare} and {@code recover} say about simulated captures with what happened. */
class SimulatedAnswersTest {
    private static final Schemas SCHEMAS = Schemas.builtIn().with(Profiles.builtIn().get(0));

    private final List<String> faults = new ArrayList<>();
    private final Map<String, Integer> counts = new TreeMap<>();

    @Sampled
    @Test
    void noAnswerContradictsWhatHappened() {
        Simulated.each(Simulated.SWEPT_SEED, Simulated.SWEPT_HISTORIES, this::check);
        assertEquals(List.of(), faults);
        for (String tried : List.of("recorded answers", "empty answers", "pairs that part", "pairs that do not", "recommended",
            "whole quorums", "recoveries without loss")) {
            assertTrue(counts.getOrDefault(tried, 0) > Sweep.of(20), () -> tried + " was hardly tried: " + counts);
        }
    }

    /** Two branches are undecided, and nodes that were not copied committed the one of the older epoch. */
    @ParameterizedTest
    @ValueSource(longs = {10_085, 11_466, 12_332})
    void recordsOfAnUndecidedBranchCountAsALoss(long seed) {
        Simulated.each(seed, 1, this::check);
        assertEquals(List.of(), faults);
        assertTrue(counts.containsKey("recommended with a loss"));
    }

    /** Only the name of a checkpoint that is being downloaded shows that the longest log is on a dead branch. */
    @ParameterizedTest
    @ValueSource(longs = {50_590, 53_943, 61_863})
    void aLogThatACheckpointContradictsIsNotComplete(long seed) {
        Simulated.each(seed, 1, this::check);
        assertEquals(List.of(), faults);
    }

    private void check(SimulatedCapture capture, CaptureInput input) {
        input.clusters().stream().filter(answer -> !capture.restsOnStrain(answer)).forEach(answer -> {
            Describe.now(Analyses.of(answer).quorum()).forEach(description -> described(capture, description));
            // The simulation knows what a log holds, but not what segments of two times do.
            if (!capture.isPatched()) {
                compared(capture, answer);
                recovered(capture, input, answer);
            }
        });
    }

    /** If the plan says that nothing is lost, its source has everything that was committed before copying began. */
    private void recovered(SimulatedCapture capture, CaptureInput input, CaptureHistory answer) {
        try {
            RecoveryPlan plan = Planner.plan(input, answer, new Request(WantedVoter.parse("1=CONTROLLER://host:9093"),
                Optional.empty(), false, 0, 0, () -> new DirectoryId(7, 7), OptionalLong.empty(), List.of()));
            if (plan.loss().none()) {
                count("recoveries without loss");
                long held = capture.heldOfCommitted(answer.copy(plan.source().copy()).orElseThrow().id().label());
                if (held < capture.committedEndBefore()) {
                    faults.add("nothing is said to be lost, but " + plan.source().copy() + " holds " + held + " of "
                        + capture.committedEndBefore() + ": " + capture);
                }
            }
        } catch (RecoveryRefused refused) {
            count("recoveries refused");
        }
    }

    private void count(String what) {
        counts.merge(what, 1, Integer::sum);
    }

    /** The latest leader really had a high watermark at or above the answer, and these were the committed voters below it. */
    private void described(SimulatedCapture capture, Description answer) {
        if (!(answer.committed() instanceof Description.Recorded recorded)) {
            count(answer.committed() instanceof Description.Empty ? "empty answers" : "static answers");
            return;
        }
        count("recorded answers");
        int epoch = answer.leaderEpoch().orElseThrow();
        OptionalLong start = capture.startOf(epoch);
        if (start.isPresent() && !capture.exposed(start.getAsLong(), epoch)) {
            faults.add("the leader of epoch " + epoch + " had exposed no high watermark: " + capture);
        }
        Map<Integer, String> said = new TreeMap<>();
        recorded.span().voters().orElseThrow().voters()
            .forEach(v -> said.put(v.id(), v.directoryId() + " " + v.endpoints().get(0)));
        long highWatermark = answer.answered().orElseThrow();
        if (highWatermark <= capture.committedEnd() && !capture.committedVoters(highWatermark).equals(said)) {
            faults.add("committed voters at " + highWatermark + " were " + capture.committedVoters(highWatermark) + ", not "
                + said + ": " + capture);
        }
    }

    private void compared(SimulatedCapture capture, CaptureHistory answer) {
        Comparison comparison = Compare.compare(answer, SCHEMAS, Recovering.recovery(answer));
        Map<String, String> labels = new TreeMap<>();
        answer.copies().forEach(copy -> labels.put(copy.id().name(), copy.id().label()));
        for (PairOfCopies pair : comparison.pairs()) {
            OptionalLong truth = capture.parting(labels.get(pair.one()), labels.get(pair.other()));
            OptionalLong said = pair.divergence().map(d -> OptionalLong.of(d.offset())).orElse(OptionalLong.empty());
            count(truth.isPresent() ? "pairs that part" : "pairs that do not");
            if (!truth.equals(said) || pair.unequal().isPresent()) {
                faults.add(pair.one() + " and " + pair.other() + " part at " + truth + ", not " + said + " or " + pair.unequal()
                    + ": " + capture);
            }
        }
        Recovery recovery = comparison.recovery();
        recovery.best().ifPresent(best -> recommended(capture, recovery, best, labels.get(best.copy())));
    }

    /** The copy has the records that it is said to have. If the whole quorum is here, these are all committed records. */
    private void recommended(SimulatedCapture capture, Recovery recovery, Recovery.Ranked best, String label) {
        count("recommended");
        long held = capture.heldOfCommitted(label);
        if (best.holdsProven() && held < Math.min(recovery.provenEnd(), capture.committedEnd())) {
            faults.add(best.copy() + " is said to hold all below " + recovery.provenEnd() + " and holds " + held + ": "
                + capture);
        }
        // The files cannot always show which copy has more committed records. Then the answer must count them as a loss.
        long any = Math.min(capture.heldOfCommittedByAny(), capture.committedEndThen());
        if (held < any) {
            count("recommended with a loss");
        }
        if (held + best.lacksProven() + best.lacksUnproven() < any) {
            faults.add(best.copy() + " is recommended and holds " + held + " committed records, another copy " + any + ": "
                + capture);
        }
        if (capture.isWholeAndStopped() && !recovery.voterless()) {
            count("whole quorums");
            if (held < capture.committedEndThen()) {
                faults.add(best.copy() + " is recommended and holds " + held + " of " + capture.committedEndThen() + ": "
                    + capture);
            }
        }
    }
}
