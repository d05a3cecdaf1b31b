package kraftaudit.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import kraftaudit.audit.answers.CommittedVoters;
import kraftaudit.audit.answers.Describe;
import kraftaudit.audit.answers.Description;
import kraftaudit.audit.watermarks.Stall;
import kraftaudit.audit.watermarks.Stalls;
import kraftaudit.audit.watermarks.VoterAnswer;
import kraftaudit.audit.watermarks.Watermarks;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.copy.Cause;
import kraftaudit.simulation.SimulatedCapture;
import kraftaudit.written.Sampled;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A record that can no longer be lost is not always committed. These laws compare the present of simulated captures with what
 * happened. {@code -Dhistories=N -Dseed=FIRST} turns them into a campaign, which prints its counts.
 */
class StallSimulationTest {
    private final List<String> faults = new ArrayList<>();
    private final Map<String, Long> counts = new TreeMap<>();

    @Sampled
    @Test
    void thePresentNeverHasVotersWhoseRecordAMajorityOfThemLacks() {
        Simulated.each(Simulated.SWEPT_SEED, Simulated.SWEPT_HISTORIES, this::check);
        if (System.getProperty("histories") != null) {
            counts.forEach((what, count) -> System.out.println(count + " " + what));
        }
        assertEquals(List.of(), faults.stream().limit(20).toList(), () -> faults.size() + " faults");
    }

    /** In each of these histories, every node that can win an election has a change that too few of the new voters have. */
    @ParameterizedTest
    @ValueSource(longs = {7, 62, 163, 306, 317})
    void aChangeThatIsFinalCanHaveStalled(long seed) {
        Simulated.each(seed, 1, this::check);
        assertEquals(List.of(), faults);
        assertTrue(counts.containsKey("final stalls"), counts::toString);
    }

    private void check(SimulatedCapture capture, CaptureInput input) {
        for (CaptureHistory cluster : input.clusters()) {
            if (cluster.main().isPresent() && !capture.restsOnStrain(cluster)) {
                count("captures");
                checkPresent(capture, cluster);
                checkLimit(capture, cluster, cluster.main().get());
                Stalls.ongoing(cluster).ifPresent(stall -> checkStall(capture, cluster, stall));
            }
        }
    }

    private void checkPresent(SimulatedCapture capture, CaptureHistory cluster) {
        Description now = Describe.now(cluster).get(0);
        Optional<VoterSpan> voters = Watermarks.at(cluster, now.highWatermark()).stream().findFirst()
            .map(VoterAnswer::span);
        Optional<Cause> record = voters.flatMap(VoterSpan::record).filter(cause -> cause.kind() == Cause.Kind.RECORD);
        if (record.isEmpty()) {
            return;
        }
        long offset = record.get().offset();
        int epoch = record.get().epoch();
        if (capture.majorityIsSeenToLack(offset, epoch) && !capture.exposed(offset, epoch)) {
            faults.add("the present has the voters of offset " + offset + ", which a majority of them lacks: " + capture);
        }
        if (!CommittedVoters.of(cluster).ids().equals(List.copyOf(voters.get().voters().orElseThrow().ids()))) {
            faults.add("voters and describe differ: " + capture);
        }
    }

    private void checkLimit(SimulatedCapture capture, CaptureHistory cluster, Branch main) {
        long highest = Stalls.highestPossible(cluster, main);
        if (main.held().epochAt(highest).isPresent()) {
            count("limits within the log");
            if (capture.exposed(highest, main.held().epochAt(highest).getAsInt())) {
                faults.add("the high watermark had passed its limit " + highest + ": " + capture);
            }
        }
    }

    private void checkStall(SimulatedCapture capture, CaptureHistory cluster, Stall stall) {
        count(stall.isFinal() ? "final stalls" : "stalls that can be lost");
        Cause record = stall.record();
        if (capture.exposed(record.offset(), record.epoch()) || !capture.majorityIsSeenToLack(record.offset(), record.epoch())) {
            faults.add("the change at " + record.offset() + " has not stalled: " + capture);
        }
        if (Describe.now(cluster).get(0).highWatermark() > stall.highWatermark()) {
            faults.add("the high watermark is above the stalled change: " + capture);
        }
    }

    private void count(String what) {
        counts.merge(what, 1L, Long::sum);
    }
}
