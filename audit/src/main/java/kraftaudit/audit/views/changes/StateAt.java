package kraftaudit.audit.views.changes;

import java.io.IOException;
import java.util.Optional;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.StateFold;

/**
 * The state of a cluster at the high watermark of a moving cursor. When it moves forward, only the records in between are read.
 * Not thread-safe.
 */
public final class StateAt implements AutoCloseable {
    private final CaptureInput whole;
    private final CaptureHistory cluster;
    private Optional<StateFold> fold = Optional.empty();
    private long asked = -1;

    /** Nothing is read yet. */
    public StateAt(CaptureInput whole, CaptureHistory cluster) {
        this.whole = whole;
        this.cluster = cluster;
    }

    /**
     * The state at a high watermark on the main branch; empty if no copy holds a log or a checkpoint. The returned state changes
     * with the next call.
     *
     * @throws IOException when a file cannot be read any more
     */
    public Optional<ClusterState> at(long highWatermark) throws IOException {
        if (highWatermark < asked || fold.isEmpty()) {
            close();
            for (Branch main : cluster.main().stream().toList()) {
                fold = Optional.of(whole.analysis(cluster).replay(main, true));
            }
        }
        asked = highWatermark;
        if (fold.isPresent()) {
            fold.get().advance(highWatermark, Change.Listener.NONE);
        }
        return fold.map(StateFold::state);
    }

    @Override
    public void close() throws IOException {
        if (fold.isPresent()) {
            fold.get().close();
        }
        fold = Optional.empty();
    }
}
