package kraftaudit.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.equality.BatchComparison;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;

/**
 * The nodes are restored from snapshots of their disks and go on differently, so that they lead epochs and write offsets a
 * second time. Copies from both futures are then audited together.
 */
@Slow
final class RestoredControllersTest {

    private static final int HISTORIES = 60;

    private int forks;
    private int claims;

    /** Both futures have the same past, up to the middle of the history. */
    private static Simulation future(long seed, long variant) {
        Simulation history = new Simulation(seed, false);
        while (history.cluster.step < history.cluster.world.steps() / 2 && history.cluster.truth.broken().isEmpty()) {
            history.step();
        }
        history.cluster.random.setSeed(seed * 31 + variant);
        history.captures.clear();
        history.run();
        return history;
    }

    private static Optional<Copies> lastCapture(Simulation history) {
        boolean sound = history.cluster.truth.broken().isEmpty() && !history.strained();
        return history.captures.stream().filter(capture -> sound && capture.times.isEmpty() && !capture.patched())
            .reduce((earlier, later) -> later);
    }

    @Test
    void whatOneFutureCommittedProvesNothingAboutTheOther() throws Exception {
        try (Pipe first = new Pipe(); Pipe second = new Pipe()) {
            for (long seed = 1; seed <= Long.getLong("histories", HISTORIES); seed++) {
                List<Simulation> futures = List.of(future(seed, 1), future(seed, 2));
                if (futures.stream().allMatch(history -> lastCapture(history).isPresent())) {
                    judge(futures, List.of(first, second));
                }
            }
        }
        assertTrue(forks >= 5 && claims >= 100, forks + " forks within an epoch, " + claims + " claims");
    }

    private void judge(List<Simulation> futures, List<Pipe> pipes) throws IOException {
        List<DirectoryScan> scans = new ArrayList<>();
        Map<DirectoryScan, Integer> origin = new IdentityHashMap<>();
        for (int i = 0; i < futures.size(); i++) {
            for (DirectoryScan scan : pipes.get(i).read(lastCapture(futures.get(i)).orElseThrow(), "future" + i + "/")) {
                scans.add(scan);
                origin.put(scan, i);
            }
        }
        for (CaptureHistory answer : pipes.get(0).replay(scans, false)) {
            forks += answer.branches().stream().anyMatch(branch -> !branch.held().variants().isEmpty()) ? 1 : 0;
            for (Branch branch : answer.branches()) {
                List<CopyHistory> on = branch.copies().stream().map(name -> answer.copy(name).orElseThrow()).toList();
                for (CopyHistory copy : on) {
                    assertEquals(Optional.empty(), new BatchComparison(on.get(0), copy).firstDifference(), futures.get(0)
                        .seed + "");
                    judge(branch, copy, futures, origin.get(copy.scan()));
                }
            }
        }
    }

    /** A record beyond a fork exists in one future only, so that future must have committed it. */
    private void judge(Branch branch, CopyHistory copy, List<Simulation> futures, int origin) {
        Simulation own = futures.get(origin);
        for (long offset = copy.held().startOffset(); offset < Math.min(copy.held().endOffset(), branch.exposedEnd()); offset++) {
            if (copy.held().isDisputedAt(offset) && copy.held().epochAt(offset).isPresent() && branch.isProven(offset)) {
                Claim claim = new Claim("restored", false, offset, copy.held().epochAt(offset).getAsInt());
                Judge judge = new Judge(own, lastCapture(own).orElseThrow());
                claims++;
                assertTrue(own.cluster.truth.committed().has(offset, claim.epoch()) || judge.excuse(claim).isPresent(),
                    "seed " + own.seed + ": " + copy.id().name() + " at " + offset + " by " + branch.proofsOf(offset));
            }
        }
    }
}
