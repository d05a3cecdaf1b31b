package kraftaudit.replay.quorum.clusterid;

import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.copy.Step;

/** Finds where KIP-1262 is broken although the log can have the right id in force: in a checkpoint, or at a raised level. */
public record ClusterIdFaults(CaptureHistory cluster, Branch branch, ClusterIdSpans spans) {
    /** The first high watermark that includes each faulty record or checkpoint. */
    public NavigableSet<Long> highWatermarks() {
        Stream<Long> levels = spans.supported().stream().filter(this::isRaisedWithoutRecord)
            .map(support -> spans.takesEffectAt(support.from().record().offset()));
        Stream<Long> checkpoints = cluster.copies().stream().flatMap(copy -> copy.checkpoints().stream()
            .filter(checkpoint -> checkpoint.usable() && isFaulty(checkpoint, copy))).map(faulty -> faulty.id().endOffset());
        return Stream.concat(levels, checkpoints).collect(Collectors.toCollection(TreeSet::new));
    }

    /** After a downgrade, the log still has the id. The level that supports it again has to bring a new record all the same. */
    private boolean isRaisedWithoutRecord(ClusterIdWrites.Support support) {
        Cause raised = support.from().cause();
        boolean isLost = raised.kind() == Cause.Kind.RECORD && cluster.status(raised.offset(), raised.epoch()) == Status.LOST;
        return support.begins() && !isLost && branch.state().clusterId().at(support.from().offset()).value().isPresent()
            && spans.writes().levelRecord(support.from()).filter(level -> !spans.writes().isBeside(level)).isPresent();
    }

    private boolean isFaulty(CheckpointFacts checkpoint, CopyHistory copy) {
        int level = checkpoint.features().getOrDefault(LogState.METADATA_VERSION, 0);
        List<String> ids = checkpoint.clusterIds();
        if (ids.isEmpty()) {
            // If the log lacks the record too, the spans already fail.
            Step<String> replayed = copy.state().clusterId().at(checkpoint.id().endOffset() - 1);
            return spans.requirement().isRequiredAt(level).orElse(false) && !(replayed.known() && replayed.value().isEmpty());
        }
        boolean differs = spans.idsUpTo(Long.MAX_VALUE).stream().limit(1).anyMatch(first -> !first.equals(ids.get(0)));
        return ids.size() > 1 || differs || !spans.requirement().isSupportedAt(level);
    }
}
