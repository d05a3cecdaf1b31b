package kraftaudit.audit.views.timeline;

import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kraftaudit.reader.batch.Run;
import kraftaudit.reader.batch.Scan;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.state.Origin;

/** The clock of every branch of a cluster. */
public final class Clocks {
    private final CaptureHistory history;
    private final Map<Branch, Clock> clocks = new IdentityHashMap<>();
    private final Clock main;

    /** @param decisions more records of the main branch whose times are known */
    public Clocks(CaptureHistory history, List<Origin> decisions) {
        this.history = history;
        for (Branch branch : history.branches()) {
            Clock.Builder clock = new Clock.Builder();
            for (CopyHistory copy : history.copies()) {
                boolean whole = branch.copies().contains(copy.id().name());
                for (Scan segment : copy.scan().segments()) {
                    for (Run run : segment.runs()) {
                        if (whole || holds(branch, run)) {
                            clock.add(run.baseOffset(), run.firstBatch().timestamp());
                            clock.add(run.endOffset() - 1, run.lastTimestamp());
                        }
                    }
                }
            }
            for (LogState.Sourced sourced : branch.state().events()) {
                clock.add(sourced.event().at().offset(), sourced.event().at().timestamp());
            }
            if (branch.isMain()) {
                decisions.forEach(at -> clock.add(at.offset(), at.timestamp()));
            }
            clocks.put(branch, clock.build());
        }
        main = history.main().map(clocks::get).orElse(new Clock.Builder().build());
    }

    private static boolean holds(Branch branch, Run run) {
        return branch.held().epochAt(run.baseOffset()).orElse(-1) == run.epoch()
            && branch.held().epochAt(run.endOffset() - 1).orElse(-1) == run.epoch();
    }

    /** Empty if no copy holds a record. */
    public Clock main() {
        return main;
    }

    public Clock of(Branch branch) {
        return clocks.get(branch);
    }

    /** Time of the last record of a branch; -1 if unknown. */
    public long end(Branch branch) {
        return of(branch).isEmpty() ? -1 : of(branch).last();
    }

    /** The branch that contains a copy's whole log. */
    public Optional<Branch> branchOf(CopyHistory copy) {
        return history.branches().stream().filter(b -> b.copies().contains(copy.id().name())).findFirst();
    }
}
