package kraftaudit.audit.changes;

import kraftaudit.audit.CaptureInput;
import kraftaudit.audit.answers.PartitionLeaders;
import kraftaudit.replay.CaptureHistory;

/** Finds the times in which partitions had no leader. */
public final class LeaderlessTimes {
    private LeaderlessTimes() {
    }

    /** Whether every partition of a cluster had a leader all the time. */
    public static PartitionLeaders of(CaptureInput whole, CaptureHistory cluster) {
        return PartitionLeaders.of(whole.analysis(cluster));
    }
}
