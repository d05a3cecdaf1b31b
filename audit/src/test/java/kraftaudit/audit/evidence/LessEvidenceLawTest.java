package kraftaudit.audit.evidence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import kraftaudit.audit.verdict.compliance.TrialCopies;
import kraftaudit.written.Captures;
import kraftaudit.written.Sampled;
import kraftaudit.written.Slow;
import kraftaudit.written.Sweep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Less evidence never changes an answer. It only makes it wider, or unknown. Each capture is compared with a {@link Reduction} of
 * itself, so the test needs no knowledge of what really happened. {@link LessEvidenceCampaign} tries many more reductions.
 */
class LessEvidenceLawTest {
    private static final long SEED = Sweep.seed(1);

    @TempDir(factory = TrialCopies.BesideCaptures.class)
    private Path work;

    @Sampled
    @Test
    void inThePackedCaptures() throws Exception {
        ReducedCaptures reduced = new ReducedCaptures(work);
        for (String archive : Sweep.share(Captures.archives()).filter(Sweep.quarter(LessEvidenceLawTest.class)).toList()) {
            LessEvidenceCampaign.ofArchive(reduced, archive, SEED, archive.contains("/evidence/") ? 12 : 1);
        }
        assertHolds(reduced);
    }

    /** A reduction of each of these has led to a false cause or a false outage. */
    @Slow
    @ParameterizedTest
    @CsvSource({"old-plan-says-complete, 2, 3", "broker-given-own-id, 2, 3", "long-timeout-early-commit, 2, 3",
        "stall-taken-for-shutdown, 2, 3", "restore-within-one-epoch, 61873, 10", "stale-bootstrap, 61873, 10",
        "failed-start-and-full-disk, 61873, 10", "directory-gone, 61873, 10", "dead-addresses, 61873, 10",
        "lost-upgrade-unnamed, 80533, 10", "controller-freezes, 91237, 12", "leader-never-registered, 91237, 12",
        "firewall, 91237, 12", "last-voter-stalls, 91237, 12", "lagging-voter, 104729, 12",
        "lagging-voter, 130363, 12", "broker-given-own-id, 130363, 12", "last-voter-stalls, 130363, 12",
        "dead-addresses, 104729, 12", "static-series, 104729, 12", "retry-at-same-offset, 104729, 12",
        "outage-blamed-on-later-kill, 130003, 12", "short-cut, 150001, 12", "voters-do-not-resolve, 160001, 12",
        "restore-then-wipe, 160001, 12", "static-voter-left-behind, 160001, 12", "slow-voter-ends-every-term, 170003, 12",
        "leader-never-registered, 170003, 12", "static-grown-on-3.6.2, 170003, 12", "controller-tls-on-one, 170003, 12",
        "restart-series, 170003, 12", "static-series, 170003, 12", "changes-before-restore, 170003, 12",
        "summer-time, 170003, 12", "voter-changes, 170003, 12"})
    void inACaptureThatMisleads(String name, long seed, int reductions) throws Exception {
        ReducedCaptures reduced = new ReducedCaptures(work);
        for (String archive : Captures.archives().filter(path -> path.contains("/" + name + ".")).toList()) {
            LessEvidenceCampaign.ofArchive(reduced, archive, seed, reductions);
        }
        assertHolds(reduced);
    }

    /** In these, a missing node hid failed elections, or a rotation within one millisecond turned the order of the lines. */
    @Slow
    @ParameterizedTest
    @ValueSource(longs = {80564, 80566, 80572})
    void inAHistoryThatMisleads(long seed) throws Exception {
        ReducedCaptures reduced = new ReducedCaptures(work);
        LessEvidenceCampaign.ofHistory(reduced, seed, work, 10);
        assertHolds(reduced);
    }

    @Sampled
    @Test
    void inHistoriesOfKafkasRaftClient() throws Exception {
        ReducedCaptures reduced = new ReducedCaptures(work);
        for (long seed = SEED; seed < SEED + Sweep.of(10); seed++) {
            LessEvidenceCampaign.ofHistory(reduced, seed, work, 3);
        }
        assertHolds(reduced);
    }

    private static void assertHolds(ReducedCaptures reduced) {
        assertEquals(List.of(), reduced.violations());
        assertTrue(reduced.count() > 0);
    }
}
