package kraftaudit.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import kraftaudit.KraftAudit;
import kraftaudit.audit.answers.Compliance;
import kraftaudit.audit.answers.Compliance.Result;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.verdict.compliance.ClusterVerdict;
import kraftaudit.audit.verdict.compliance.ComplianceCheck;
import kraftaudit.audit.verdict.table.QuorumRow;
import kraftaudit.audit.verdict.table.QuorumTable;
import kraftaudit.reader.ArchiveRefused;
import kraftaudit.reader.NothingFound;
import kraftaudit.reader.record.Profile;
import kraftaudit.reader.record.Schemas;
import kraftaudit.replay.branch.ReplayOptions;
import kraftaudit.replay.copy.HeldOffsets;
import kraftaudit.replay.quorum.changes.QuorumChange;
import kraftaudit.replay.quorum.watermark.VoterAnswer;
import kraftaudit.simulation.SimulatedCapture;
import kraftaudit.written.Sampled;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;

/**
 * Compares the verdict of {@code check} on simulated captures with what really happened. A campaign prints the counts.
 */
class SimulatedVerdictsTest {
    private final List<String> faults = new ArrayList<>();
    private final Map<String, Integer> counts = new TreeMap<>();

    @Slow
    @Test
    void aLostChangeThatWasNotRepeatedNeverPasses() {
        SimulatedCapture.each(Simulated.FIRST_SEED, 3 * Simulated.HISTORIES, capture -> {
            if (capture.heldChanges().stream().anyMatch(change -> isAbandoned(capture, change))) {
                expectNot(Result.PASS, "lost change", capture, Profiles.builtIn().get(0));
            }
        });
        report("lost change: FAIL");
    }

    @Slow
    @Test
    void aHealthyHistoryNeverFailsUnlessItsRecordIsMissing() throws Exception {
        // The simulation writes no ClusterIdRecord, so every level lacks it under this profile.
        Profile required = Profiles.find("key=30,level=1");
        SimulatedCapture.each(Simulated.FIRST_SEED, Simulated.HISTORIES, capture -> {
            if (isHealthy(capture)) {
                expectNot(Result.FAIL, "healthy, " + howCopied(capture), capture, Profiles.builtIn().get(0));
            }
            if (isHealthy(capture) && capture.holdsLevel()) {
                expectNot(Result.PASS, "missing record", capture, required);
            }
        });
        report("missing record: FAIL", "healthy, stopped: PASS", "healthy, running: PASS");
    }

    @Slow
    @Test
    void aSplitNeverPasses() {
        SimulatedCapture.eachWithResizing(Simulated.FIRST_SEED, 5 * Simulated.HISTORIES, (capture, history) -> {
            if (capture.holdsSplit()) {
                expectNot(Result.PASS, "split", capture, Profiles.builtIn().get(0));
            }
        });
        report("split: FAIL");
    }

    @Sampled
    @Test
    void whatAPassClaimsIsTrueOnAgedClusters() {
        SimulatedCapture.eachAged(Simulated.SWEPT_SEED, Simulated.SWEPT_HISTORIES, capture -> {
            ReplayOptions options = new ReplayOptions(capture.isStopped(), Optional.empty(), List.of());
            try {
                AuditReport report = ComplianceCheck.applyRules(CaptureLoader.load(List.of(capture.folder()),
                    new Pipe.Settings(Profiles.builtIn().get(0), Schemas.builtIn(), options, 1)));
                for (ClusterVerdict verdict : ComplianceCheck.all(report, ComplianceRequest.DEFAULT)) {
                    Result result = verdict.compliance().verdict();
                    counts.merge((capture.isAged() ? "aged: " : "young: ") + result, 1, Integer::sum);
                    if (result == Result.PASS) {
                        falseClaims(verdict.history(), capture).forEach(claim -> faults.add(claim + " " + capture));
                    }
                }
            } catch (IOException | NothingFound failed) {
                throw new AssertionError(capture.toString(), failed);
            }
        });
        report("aged: PASS");
    }

    /** A PASS claims one history, no abandoned change, and the voters at each high watermark with every change between them. */
    private List<String> falseClaims(QuorumTable history, SimulatedCapture capture) {
        List<String> wrong = new ArrayList<>();
        if (capture.holdsSplit() || capture.heldChanges().stream().anyMatch(change -> isAbandoned(capture, change))) {
            wrong.add("a split or an abandoned change");
        }
        HeldOffsets held = history.cluster().cluster().main().orElseThrow().held();
        Optional<List<Integer>> before = Optional.empty();
        for (QuorumRow row : history.coverage().rows()) {
            VoterAnswer claimed = row.facts().map(QuorumRow.Facts::voters).or(() -> history.votersAcross(row)).orElseThrow();
            for (long high = row.first().orElseThrow(); high <= row.last().orElseThrow() && !claimed.bootstrap(); high++) {
                long offset = Math.max(0, high - 1);
                Optional<List<Integer>> truth = capture.votersOf(offset,
                    held.epochAt(offset).orElse(capture.committedEpoch(offset)));
                if (truth.isEmpty()) {
                    continue;
                }
                counts.merge("high watermarks of a PASS", 1, Integer::sum);
                if (!truth.equals(claimed.ids())) {
                    wrong.add("voters " + claimed.ids() + " instead of " + truth + " at " + high);
                }
                if (before.isPresent() && !before.equals(truth) && history.voterChanges().stream().filter(QuorumChange::isProven)
                    .noneMatch(change -> change.offset().orElseThrow() >= offset && change.after().equals(truth.get()))) {
                    wrong.add("no change to " + truth + " at " + high);
                }
                before = truth;
            }
        }
        return wrong;
    }

    private void report(String... tried) {
        if (Long.getLong("histories") != null) {
            counts.forEach((what, count) -> System.out.println(count + " " + what));
        }
        assertEquals("", String.join("\n", faults));
        assertTrue(counts.keySet().containsAll(List.of(tried)), counts::toString);
    }

    private static String howCopied(SimulatedCapture capture) {
        if (capture.isOfSeveralTimes()) {
            return "at several times";
        }
        return capture.isStopped() ? "stopped" : "running";
    }

    /** The quorum kept its promises, no change is lost or in progress, and no copy mixes files of two times. */
    private static boolean isHealthy(SimulatedCapture capture) {
        return capture.hasMajority() && !capture.isRaced() && !capture.isMiswritten() && !capture.isPatched()
            && capture.heldChanges().stream().allMatch(change -> change.offset() < capture.committedEndBefore()
                && capture.committedEpoch(change.offset()) == change.epoch());
    }

    private static boolean isAbandoned(SimulatedCapture capture, SimulatedCapture.HeldChange change) {
        List<Integer> changed = Stream.concat(change.before().stream(), change.after().stream())
            .filter(id -> change.before().contains(id) != change.after().contains(id)).toList();
        boolean lost = capture.committedEpoch(change.offset()) != change.epoch()
            && capture.committedEpoch(capture.committedEnd() - 1) > change.epoch();
        return lost && !changed.isEmpty()
            && LongStream.range(0, capture.committedEnd()).filter(offset -> capture.committedEpoch(offset) > change.epoch())
                .mapToObj(offset -> capture.committedVoters(offset + 1))
                .noneMatch(voters -> changed.stream().allMatch(id -> voters.containsKey(id) == change.after().contains(id)));
    }

    private void expectNot(Result wrong, String kind, SimulatedCapture capture, Profile profile) {
        ReplayOptions options = new ReplayOptions(capture.isStopped(), Optional.empty(), List.of());
        Pipe.Settings settings = new Pipe.Settings(profile, Schemas.builtIn(), options, 1);
        try (KraftAudit copies = KraftAudit.read(List.of(capture.folder()), settings)) {
            List<Compliance> clusters = copies.check();
            Result verdict = Result.verdictOf(clusters.stream().map(Compliance::verdict).toList());
            String reason = verdict != Result.INCOMPLETE || wrong == Result.PASS ? ""
                : " (" + clusters.get(0).summary().replaceAll("\\b[0-9][-0-9,.:Z ]*", "N ").replaceAll("(.{70}).*", "$1") + ")";
            counts.merge(kind + ": " + verdict + reason, 1, Integer::sum);
            if (verdict == wrong) {
                faults.add(kind + ": " + clusters.get(0).summary() + " " + capture);
            }
        } catch (IOException | NothingFound | ArchiveRefused failed) {
            throw new AssertionError(capture.toString(), failed);
        }
    }
}
