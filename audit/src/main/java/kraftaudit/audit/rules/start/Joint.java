package kraftaudit.audit.rules.start;

import java.util.ArrayList;
import java.util.List;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.lineage.SecondLogs;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.lineage.Splice;
import kraftaudit.replay.lineage.UnrelatedLogs;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;

/**
 * A copy that holds one history up to an offset, and another from there on. Raft compares only offsets and epochs, so a node
 * follows a newly formatted quorum as soon as those happen to fit.
 *
 * @param offset of the first record that is known to be of the second history
 * @param topics those that only the first history has
 */
public record Joint(CopyHistory copy, long offset, CaptureHistory first, CaptureHistory second, List<String> topics) {
    /** The copies of a cluster that went on with the history of another in the capture. */
    public static List<Joint> of(Analysis old) {
        List<Joint> joints = new ArrayList<>();
        for (Analysis other : old.neighbours()) {
            List<Splice> splices = UnrelatedLogs.of(old.cluster(), other.cluster()).filter(UnrelatedLogs::isOtherNewer)
                .map(UnrelatedLogs::splices).orElse(List.of());
            splices.forEach(splice -> joints.add(
                new Joint(splice.copy(), splice.offset(), old.cluster(), other.cluster(), topicsOnlyIn(old, other))));
        }
        return joints;
    }

    private static List<String> topicsOnlyIn(Analysis old, Analysis other) {
        return old.entitiesAtEnd(Kind.TOPIC)
            .filter(topic -> topic.isNamed() && other.end().flatMap(end -> end.topicWithId(topic.id().orElseThrow())).isEmpty())
            .map(Entity::name).toList();
    }

    /** The nodes whose metadata logs were given, but belong to another history of this cluster. */
    public static List<Integer> inOtherHistories(Analysis analysis) {
        return SecondLogs.family(analysis).filter(other -> other != analysis).map(Analysis::cluster)
            .flatMap(other -> other.copies().stream()).flatMapToInt(copy -> copy.id().nodeId().stream()).boxed().toList();
    }

    /** Whether the first history has metadata of its own. A node that only led alone for a moment wrote none. */
    public boolean hasOldMetadata() {
        return first.copies().size() > 1 || copy.held().startOffset() > 0
            || copy.epochs().stream().anyMatch(epoch -> epoch.firstData().filter(at -> at.offset() < offset).isPresent());
    }

    /** A clause. */
    public String words() {
        return "from offset " + offset + " on, the log of " + copy.id().name() + " continues with the new history of "
            + names(second) + (topics.isEmpty() ? "" : ", and only " + names(first) + Names.verb(first.copies().size(),
            "still has", "still have") + " the old topics ("
                + Names.some(topics.stream()) + ")");
    }

    private static String names(CaptureHistory history) {
        return English.and(history.copies().stream().map(one -> one.id().name()).toList());
    }
}
