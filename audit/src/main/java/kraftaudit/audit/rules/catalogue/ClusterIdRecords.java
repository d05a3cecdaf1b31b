package kraftaudit.audit.rules.catalogue;

import java.util.List;
import java.util.OptionalInt;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.quorum.clusterid.ClusterIdWrites;

/** The ClusterIdRecords of a log that take effect. */
public final class ClusterIdRecords {
    private final ClusterIdWrites writes;

    private ClusterIdRecords(LogState state) {
        writes = new ClusterIdWrites(state);
    }

    /** The ClusterIdRecords of a log. */
    public static ClusterIdRecords of(LogState state) {
        return new ClusterIdRecords(state);
    }

    /** The records that take effect, by offset. Those in transactions that were aborted, cut or left open do not. */
    public List<LogState.Sourced> applied() {
        return writes.applied();
    }

    /** The node that wrote a record: the leader of its epoch, if there is a LeaderChange record. */
    public OptionalInt writer(RecordAt at) {
        return writes.writer(at);
    }
}
