package kraftaudit.replay.quorum.watermark;

import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;

/** What the proofs say about the last record below a high watermark of one branch. */
final class RecordStatuses {
    private final CaptureHistory cluster;
    private final Branch branch;
    private final Map<Long, Status> statuses = new ConcurrentHashMap<>();

    RecordStatuses(CaptureHistory cluster, Branch branch) {
        this.cluster = cluster;
        this.branch = branch;
    }

    /** Whether that record is final, lost or undecided. */
    Status below(long highWatermark) {
        long offset = Math.max(0, highWatermark - 1);
        OptionalInt epoch = branch.held().epochAt(offset);
        if (epoch.isPresent()) {
            return branch.isProven(offset) ? Status.PROVEN
                : statuses.computeIfAbsent(offset, unknown -> cluster.status(offset, epoch.getAsInt()));
        }
        return offset < (branch.isMain() ? cluster.provenEnd() : branch.provenEnd()) ? Status.PROVEN : Status.UNPROVEN;
    }

    /** Whether a leader's high watermark is proven to have passed that record. A record can be final before that. */
    boolean isExposed(long highWatermark) {
        long offset = Math.max(0, highWatermark - 1);
        OptionalInt epoch = branch.held().epochAt(offset);
        if (epoch.isEmpty()) {
            boolean checkpointAhead = branch.isMain() && cluster.provenEnd() > branch.provenEnd();
            return offset < (checkpointAhead ? cluster.provenEnd() : branch.exposedEnd());
        }
        return below(highWatermark) == Status.PROVEN && cluster.branches().stream()
            .filter(any -> any.held().epochAt(offset).equals(epoch)).flatMap(any -> any.proofsOf(offset).stream())
            .anyMatch(proof -> proof.kind().exposed());
    }
}
