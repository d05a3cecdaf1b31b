package kraftaudit.audit.rules.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import kraftaudit.audit.Simulated;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.remedy.members.Members;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.Outcome;
import kraftaudit.audit.rules.RuleOutcome;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.identity.QuorumState;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.plan.members.Concern;
import kraftaudit.simulation.SimulatedCapture;
import kraftaudit.written.Sampled;
import kraftaudit.written.Slow;
import kraftaudit.written.Sweep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A history that follows the protocol breaks no serious rule. This holds whatever elections, crashes, partitions and voter
 * changes it contains, whichever copies were taken, and whether the nodes were running or not.
 */
class LegalHistoriesTest {
    private final List<String> faults = new ArrayList<>();
    private final Map<String, Long> examined = new TreeMap<>();

    @Sampled
    @Test
    void breakNoRuleOfWeight() {
        Simulated.each(Simulated.SWEPT_SEED, Simulated.SWEPT_HISTORIES, (capture, input) -> {
            if (!capture.isRaced()) {
                check(capture, input);
            }
        });
        assertEquals(List.of(), faults);
        for (String rule : List.of("E01", "E06", "E07", "E08", "V01", "V04", "V05", "V08", "V11", "V14", "V16", "V17", "M07",
            "T01", "O01", "C11")) {
            assertTrue(examined.getOrDefault(rule, 0L) > Sweep.of(20), rule + " was hardly tried: " + examined);
        }
    }

    /** In the first, a voter that had just been added was behind; in the others, voters changed right after an election. */
    @ParameterizedTest
    @ValueSource(longs = {306, 1444, 1971, 3508})
    void voterChangesBreakNoRuleOfWeight(long seed) {
        Simulated.each(seed, 1, this::check);
        assertEquals(List.of(), faults);
    }

    /** A later leader committed old records on another branch (R06); a voter of an undecided change has no copy (R07). */
    @ParameterizedTest
    @ValueSource(longs = {23_247, 29_944})
    void nothingCommittedWasLost(long seed) {
        Simulated.each(seed, 1, this::check);
        assertEquals(List.of(), faults);
    }

    /** A former leader has nothing of its epoch: it truncated these records, or the copy is of its next disk. */
    @Slow
    @ParameterizedTest
    @ValueSource(longs = {10_817, 10_384})
    void aLeaderNeedNotKeepItsEpoch(long seed) {
        Simulated.each(seed, 1, this::check);
        assertEquals(List.of(), faults);
    }

    /**
     * Of two voter changes, the second was made from the set before the first. Kafka's checks do not prevent this, but it is
     * not legal.
     */
    @Slow
    @Test
    void theRaceOfTwoChangesIsNoticed() {
        for (long seed = 1; faults.stream().noneMatch(fault -> fault.startsWith("V16")); seed++) {
            assertTrue(seed <= 1500, "no race was noticed");
            Simulated.each(seed, 1, (capture, input) -> {
                if (capture.isRaced()) {
                    check(capture, input);
                }
            });
        }
    }

    private void check(SimulatedCapture capture, CaptureInput input) {
        AuditReport report = Rules.check(input);
        assertFalse(report.hasDefect(), capture::toString);
        // Brokers do crash in the simulation, and H03 says so.
        report.findings().stream().filter(f -> f.severity() != Severity.NOTE && !f.ruleId().equals("H03") && !isTrue(f, capture,
            input))
            .forEach(f -> faults.add(f.ruleId() + " " + f.where().copy() + " " + f.message() + ": " + capture));
        count(report);
    }

    /** Findings about the copies rather than the history. Each is accepted only if the simulation knows that it is true. */
    private static boolean isTrue(Finding finding, SimulatedCapture capture, CaptureInput input) {
        Optional<String> label = input.clusters().get(0).copy(finding.where().copy()).map(copy -> copy.id().label());
        boolean overtaken = label.filter(capture::isOvertaken).isPresent();
        return switch (finding.ruleId()) {
            case "O01", "E05" -> overtaken;
            case "C03", "C04", "C05" -> overtaken || label.filter(capture::hasCheckpointOfOtherBranch).isPresent();
            case "F13" -> overtaken || label.filter(capture::hasEnteredEpoch).isPresent();
            case "C06" -> overtaken || label.filter(capture::hasCheckpointAhead).isPresent();
            // Brokers report failed log directories in the simulation.
            case "H04" -> finding.message().contains("lost a log directory");
            // An outage, and no fault of the history. It is true if no copy knows a leader as late as the failed elections.
            case "E13" -> isLeaderless(input.clusters().get(0));
            case "I11", "R04" -> capture.hasReplacedDisk();
            case "H14" -> Members.of(input.analysis(input.clusters().get(0))).concerns().stream()
                .allMatch(concern -> isTrue(concern, capture, input.clusters().get(0)));
            // The simulation chooses the version of a registration without looking at the level.
            case "M04" -> finding.subject().startsWith("RegisterBrokerRecord version");
            default -> false;
        };
    }

    /** The simulation has observers, new disks and voters that lag, but no clone and no wrong format or setting. */
    private static boolean isTrue(Concern concern, SimulatedCapture capture, CaptureHistory cluster) {
        boolean hasEmptyLog = cluster.copies().stream()
            .anyMatch(copy -> copy.held().isEmpty() && concern.nodes().contains(copy.id().nodeId().orElse(-1)));
        return switch (concern.type()) {
            case NEW_DISK -> capture.hasReplacedDisk();
            case EMPTY_VOTER -> hasEmptyLog;
            case NO_MAJORITY -> hasEmptyLog || capture.hasReplacedDisk();
            case BELOW_STRENGTH -> true;
            default -> false;
        };
    }

    private void count(AuditReport report) {
        for (RuleOutcome outcome : report.outcomes()) {
            if (outcome.outcome() instanceof Outcome.Held held) {
                examined.merge(outcome.rule().id(), held.examined(), Long::sum);
            }
        }
    }

    private static boolean isLeaderless(CaptureHistory cluster) {
        List<QuorumState> states = cluster.copies().stream()
            .flatMap(copy -> copy.scan().quorumState().flatMap(FileReading::value).stream()).toList();
        int last = states.stream().mapToInt(QuorumState::leaderEpoch).max().orElse(0);
        return states.stream().noneMatch(state -> state.leaderEpoch() == last && state.leaderId().isPresent());
    }
}
