package kraftaudit.replay.branch;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * What the user knows beyond the files.
 *
 * @param stopped       every node was stopped when it was copied
 * @param highWatermark a high watermark that was recorded
 * @param staticVoters  node ids of controller.quorum.voters; empty if not given
 * @param stoppedNodes  ids of single nodes that were stopped when they were copied. No proof uses them
 * @param running       the cluster was running when it was copied, though single nodes may have been down
 * @param runningNodes  ids of single nodes that were running when they were copied
 */
public record ReplayOptions(boolean stopped, Optional<OperatorWatermark> highWatermark, List<Integer> staticVoters,
                            List<Integer> stoppedNodes, boolean running, List<Integer> runningNodes) {
    /** Nothing beyond the files. */
    public static final ReplayOptions NONE = new ReplayOptions(false, Optional.empty(), List.of());

    public ReplayOptions {
        staticVoters = List.copyOf(staticVoters);
        stoppedNodes = List.copyOf(stoppedNodes);
        runningNodes = List.copyOf(runningNodes);
    }

    /** Options that name no single node as stopped. */
    public ReplayOptions(boolean stopped, Optional<OperatorWatermark> highWatermark, List<Integer> staticVoters) {
        this(stopped, highWatermark, staticVoters, List.of(), false, List.of());
    }

    /** Whether the user said that this node was stopped when it was copied. */
    public boolean wasStopped(int node) {
        return stopped || stoppedNodes.contains(node);
    }

    /** @param highWatermark exclusive, at least 1; {@code epoch} is that of the record before it */
    public record OperatorWatermark(long highWatermark, OptionalInt epoch) {
    }
}
