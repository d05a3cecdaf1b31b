package kraftaudit.audit.facts.copies;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.history.WipedMetadata;
import kraftaudit.audit.facts.replicas.Replica;
import kraftaudit.audit.facts.voters.Split;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.reader.node.NodeCopy;
import kraftaudit.replay.Branch;
import kraftaudit.replay.lineage.UnrelatedLogs;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.StateFold;

/**
 * One side of a split log, with the topics that only it has. A topic from before the split does not count, because the other
 * side can only lack it if someone has deleted it there.
 */
public record SideTopics(Branch side, List<String> names) {
    /** The two sides, that of the main branch first. */
    public static List<SideTopics> of(Analysis analysis, Branch other) {
        Branch main = analysis.cluster().main().orElseThrow();
        long fork = other.forkOffset().orElseThrow();
        return List.of(own(analysis, main, other, fork), own(analysis, other, main, fork));
    }

    /** The one of two sides that a plan keeps; empty if both have equally many topics. */
    public static <T> Optional<T> larger(List<T> two, Function<T, List<String>> topics) {
        int order = Integer.compare(topics.apply(two.get(0)).size(), topics.apply(two.get(1)).size());
        return order == 0 ? Optional.empty() : Optional.of(two.get(order > 0 ? 0 : 1));
    }

    /** The one that a plan keeps, of an old history and one that began when controllers were formatted again. */
    public static Analysis kept(Analysis old, Analysis anew) {
        int ofOld = namesIn(old).size();
        return (ofOld == 0 ? namesIn(anew).size() : inUse(anew)) > ofOld ? anew : old;
    }

    /** How many topics a new history has, apart from those that the copies show to be empty. Tools create such topics again. */
    public static long inUse(Analysis anew) {
        return anew.derivedForPeriod(InUse.class, SideTopics::countInUse).topics();
    }

    private record InUse(long topics) {
    }

    private record PartitionId(Optional<DirectoryId> topic, int number) {
    }

    private static InUse countInUse(Analysis history) {
        Map<PartitionId, Boolean> isEmpty = history.nodes().stream().flatMap(NodeCopy::folders).collect(Collectors.toMap(
            folder -> new PartitionId(folder.topicId(), folder.name().number()),
            folder -> folder.log().exact() && folder.log().end() == 0, Boolean::logicalAnd));
        Map<Optional<DirectoryId>, Boolean> byTopic = history.entitiesAtEnd(Kind.PARTITION)
            .map(partition -> new PartitionId(partition.topic().id(), partition.partition()))
            .collect(Collectors.toMap(PartitionId::topic, id -> isEmpty.getOrDefault(id, false), Boolean::logicalAnd));
        return new InUse(ownTopics(history).filter(topic -> !byTopic.getOrDefault(topic.id(), false)).count());
    }

    /** All topics of a history, sorted. Unrelated logs have no topic in common, even if the names are the same. */
    public static List<String> namesIn(Analysis history) {
        return history.derivedForPeriod(AllTopics.class, one -> new AllTopics(ownTopics(one).map(Entity::name).sorted().toList()))
            .names();
    }

    /** A log that has begun to overwrite this one leaves its topics here: whole, or known only by their ids. */
    private static Stream<Entity> ownTopics(Analysis history) {
        Set<DirectoryId> fetched = history.neighbours().stream()
            .filter(other -> UnrelatedLogs.of(history.cluster(), other.cluster()).filter(logs -> !logs.splices().isEmpty())
                .isPresent())
            .flatMap(other -> other.entitiesAtEnd(Kind.TOPIC)).flatMap(topic -> topic.id().stream()).collect(Collectors.toSet());
        return history.entitiesAtEnd(Kind.TOPIC).filter(Entity::isNamed)
            .filter(topic -> topic.id().filter(fetched::contains).isEmpty());
    }

    private record AllTopics(List<String> names) {
    }

    /** The side that a recovery has to start from in place of the main branch, to keep the most topics. */
    static Optional<SideTopics> insteadOfMain(Analysis analysis) {
        return Split.all(analysis.cluster()).stream().map(split -> of(analysis, split.other().branch()))
            .flatMap(two -> larger(two, SideTopics::names).stream()).filter(one -> !one.side.isMain())
            .max(Comparator.comparingInt(one -> one.names.size()));
    }

    /** The topics of which the brokers have messages, although no branch has ever heard of them. */
    public static List<String> onNoSide(Analysis analysis) {
        List<Replica> unknown = WipedMetadata.of(analysis, analysis.replicas().outlooks().stream()
            .flatMap(outlook -> outlook.replicas().stream()).toList()).unknown();
        Set<DirectoryId> known = unknown.isEmpty() ? Set.of() : analysis.cluster().branches().stream()
            .flatMap(branch -> topics(analysis, branch, Long.MAX_VALUE).keySet().stream()).collect(Collectors.toSet());
        return unknown.stream().map(one -> one.folder().orElseThrow())
            .filter(folder -> !known.contains(folder.topicId().orElseThrow()))
            .map(folder -> folder.name().topic()).distinct().sorted().toList();
    }

    private static SideTopics own(Analysis analysis, Branch side, Branch opposite, long fork) {
        Map<DirectoryId, String> own = topics(analysis, side, Long.MAX_VALUE);
        own.keySet().removeAll(topics(analysis, opposite, Long.MAX_VALUE).keySet());
        if (!own.isEmpty()) {
            own.keySet().removeAll(topics(analysis, opposite, fork).keySet());
        }
        return new SideTopics(side, own.values().stream().sorted().toList());
    }

    private static Map<DirectoryId, String> topics(Analysis analysis, Branch branch, long highWatermark) {
        try (StateFold fold = analysis.replay(branch, false)) {
            fold.advance(highWatermark, Change.Listener.NONE);
            Map<DirectoryId, String> topics = new HashMap<>();
            fold.state().entities(Kind.TOPIC).forEach(topic -> topic.id().ifPresent(id -> topics.put(id, topic.name())));
            return topics;
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
