package kraftaudit.audit.start;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.English;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.words.IncidentWords;
import kraftaudit.audit.words.Names;
import kraftaudit.reader.batch.Run;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.EpochRange;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.Origin;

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
            if (Collections.disjoint(old.cluster().clusterIds(), other.cluster().clusterIds()) || !isOlder(old, other)) {
                continue;
            }
            Set<List<Long>> theirs = other.cluster().copies().stream().flatMap(Joint::marks).collect(Collectors.toSet());
            for (CopyHistory copy : old.cluster().copies()) {
                marks(copy).filter(theirs::contains).mapToLong(mark -> mark.get(0)).min().ifPresent(offset -> joints.add(
                    new Joint(copy, afterGap(copy, offset, other.cluster()), old.cluster(), other.cluster(),
                        old.end().stream().flatMap(end -> end.entities(Kind.TOPIC))
                        .filter(topic -> topic.isNamed() && other.end().flatMap(end -> end.topicWithId(topic.id().orElseThrow()))
                            .isEmpty()).map(Entity::name).toList())));
            }
        }
        return joints;
    }

    /** The nodes whose metadata logs were given, but belong to another history of this cluster. */
    public static List<Integer> inOtherHistories(Analysis analysis) {
        return analysis.neighbours().stream().map(Analysis::cluster)
            .filter(other -> !Collections.disjoint(other.clusterIds(), analysis.cluster().clusterIds()))
            .flatMap(other -> other.copies().stream()).flatMapToInt(copy -> copy.id().nodeId().stream()).boxed().toList();
    }

    /** A node truncates whole batches, which can leave a gap just before the joint. */
    private static long afterGap(CopyHistory copy, long offset, CaptureHistory second) {
        return copy.held().gaps().stream().mapToLong(EpochRange::endOffset).filter(end -> end <= offset
            && second.main().orElseThrow().held().epochAt(end).equals(copy.held().epochAt(end))).max().orElse(offset);
    }

    private static boolean isOlder(Analysis one, Analysis other) {
        return one.coverage().from().map(Origin::timestamp).orElse(Long.MAX_VALUE)
            < other.coverage().from().map(Origin::timestamp).orElse(Long.MIN_VALUE);
    }

    /** Offset, epoch and time of some records. Two histories do not share all three by chance. */
    private static Stream<List<Long>> marks(CopyHistory copy) {
        return copy.scan().segments().stream().flatMap(segment -> Stream.concat(
            segment.events().stream().map(event -> mark(event.at())),
            segment.regions().stream().filter(Run.class::isInstance).map(Run.class::cast).flatMap(run -> Stream.of(
                mark(run.firstBatch()), List.of(run.endOffset() - 1, (long) run.epoch(), run.lastTimestamp())))));
    }

    private static List<Long> mark(RecordAt at) {
        return List.of(at.offset(), (long) at.epoch(), at.timestamp());
    }

    /** Whether the first history has metadata of its own. A node that only led alone for a moment wrote none. */
    public boolean hasOldMetadata() {
        return first.copies().size() > 1 || copy.held().startOffset() > 0
            || copy.epochs().stream().anyMatch(epoch -> epoch.firstData().filter(at -> at.offset() < offset).isPresent());
    }

    /** What happened and what to do at once, as sentences. */
    public String advice() {
        return IncidentWords.sentence(words()) + " Stop the new controllers, and keep that copy.";
    }

    /** A clause. */
    public String words() {
        return "from offset " + offset + " on, the log of " + copy.id().name() + " continues with the new history of "
            + names(second) + (topics.isEmpty() ? "" : ", and only " + names(first) + Names.verb(first.copies().size(),
            "still has", "still have") + " the old topics ("
                + Problem.some(topics.stream()) + ")");
    }

    private static String names(CaptureHistory history) {
        return English.and(history.copies().stream().map(one -> one.id().name()).toList());
    }
}
