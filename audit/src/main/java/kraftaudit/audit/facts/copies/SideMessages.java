package kraftaudit.audit.facts.copies;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.reader.identity.LeaderEpochs;
import kraftaudit.reader.node.Disk;
import kraftaudit.reader.node.NodeCopy;
import kraftaudit.reader.node.PartitionFolder;
import kraftaudit.reader.space.DirectoryFiles;
import kraftaudit.reader.space.FolderFiles;
import kraftaudit.replay.state.Entity;

/**
 * The messages that one side has and another lacks, as far as the copied partition folders show them.
 *
 * @param tails  one for each partition that has such messages
 * @param unseen the topics that can have more, because one of their replicas was not copied or could not be read
 */
public record SideMessages(List<Tail> tails, List<String> unseen) {
    /** A topic of a metadata log, with the replicas of each partition. */
    record Topic(DirectoryId id, String name, List<List<Integer>> partitions) {
        static List<Topic> of(Stream<Entity> topics, Stream<Entity> partitions) {
            Map<Optional<DirectoryId>, List<List<Integer>>> replicas = partitions.collect(Collectors.groupingBy(
                partition -> partition.topic().id(),
                Collectors.mapping(partition -> partition.partitionState().replicas().stream().boxed().toList(),
                    Collectors.toList())));
            return topics.filter(topic -> topic.isNamed() && topic.id().isPresent())
                .map(topic -> new Topic(topic.id().orElseThrow(), topic.name(), replicas.getOrDefault(topic.id(), List.of())))
                .toList();
        }
    }

    /** The messages of a partition folder from an offset on. */
    public record Tail(Disk disk, PartitionFolder folder, long from) {
        long offsets() {
            return folder.log().end() - from;
        }

        private PartitionId partition() {
            return new PartitionId(folder.topicId(), folder.name().number());
        }
    }

    private record PartitionId(Optional<DirectoryId> topic, int number) {
    }

    /** A broker that has gone over to another log still has its folders, so those of every history count. */
    static SideMessages of(Analysis analysis, List<Topic> topics) {
        if (topics.isEmpty()) {
            return new SideMessages(List.of(), List.of());
        }
        List<NodeCopy> nodes = Stream.concat(Stream.of(analysis), analysis.neighbours().stream())
            .flatMap(history -> history.nodes().stream()).toList();
        Set<Integer> examined = nodes.stream().filter(NodeCopy::hasFolders).map(NodeCopy::id).collect(Collectors.toSet());
        Map<Optional<DirectoryId>, List<Tail>> byTopic = longest(nodes.stream()).values().stream()
            .collect(Collectors.groupingBy(tail -> tail.folder().topicId()));
        List<Tail> tails = new ArrayList<>();
        List<String> unseen = new ArrayList<>();
        for (Topic topic : topics) {
            List<Tail> copied = byTopic.getOrDefault(Optional.of(topic.id()), List.of());
            copied.stream().filter(tail -> tail.offsets() > 0).forEach(tails::add);
            if (copied.stream().filter(tail -> tail.folder().log().exact()).count() < Math.max(1, topic.partitions().size())
                || !topic.partitions().stream().allMatch(examined::containsAll)) {
                unseen.add(topic.name());
            }
        }
        return new SideMessages(tails, unseen);
    }

    /** The same, with what the brokers of each side wrote at the same offsets of a partition that both sides have. */
    SideMessages withDiverged(List<NodeCopy> own, List<NodeCopy> opposite) {
        Map<PartitionId, Tail> others = longest(opposite.stream());
        Stream<Tail> diverged = longest(own.stream()).values().stream()
            .flatMap(tail -> Stream.ofNullable(others.get(tail.partition()))
                .flatMap(other -> fork(tail.folder(), other.folder()).stream())
                .map(from -> new Tail(tail.disk(), tail.folder(), from)));
        return and(new SideMessages(diverged.toList(), List.of()));
    }

    SideMessages and(SideMessages other) {
        return new SideMessages(List.copyOf(longestOf(Stream.concat(tails.stream(), other.tails.stream())).values()),
            Stream.concat(unseen.stream(), other.unseen.stream()).distinct().toList());
    }

    private static Map<PartitionId, Tail> longest(Stream<NodeCopy> nodes) {
        return longestOf(nodes.flatMap(node -> node.disks().stream()).flatMap(disk -> disk.contents().folders().stream()
            .filter(folder -> folder.topicId().isPresent()).map(folder -> new Tail(disk, folder, folder.log().start()))));
    }

    /** Among equals, a replica whose end is unknown can be the longer one. */
    private static Map<PartitionId, Tail> longestOf(Stream<Tail> tails) {
        return tails.collect(Collectors.toMap(Tail::partition, tail -> tail, BinaryOperator.maxBy(
            Comparator.comparingLong(Tail::offsets).thenComparing(tail -> tail.offsets() == 0 != tail.folder().log().exact())),
            LinkedHashMap::new));
    }

    /** The first offset that both replicas have, in different leader epochs. */
    private static Optional<Long> fork(PartitionFolder one, PartitionFolder other) {
        long from = Math.max(one.log().start(), other.log().start());
        return Stream.concat(one.epochs().stream(), other.epochs().stream()).map(start -> Math.max(from, start.startOffset()))
            .filter(offset -> offset < Math.min(one.log().end(), other.log().end()))
            .filter(offset -> Stream.of(one, other).flatMap(folder -> epochAt(folder, offset).stream()).distinct().count() > 1)
            .min(Long::compare);
    }

    private static Optional<Integer> epochAt(PartitionFolder folder, long offset) {
        return folder.epochs().stream().filter(start -> start.startOffset() <= offset).map(LeaderEpochs.Start::epoch)
            .max(Integer::compare);
    }

    /** False only if the copies show that there are none. */
    public boolean mayExist() {
        return !tails.isEmpty() || !unseen.isEmpty();
    }

    /** Counted by offsets, so it includes transaction markers and what compaction has removed. */
    public long count() {
        return tails.stream().mapToLong(Tail::offsets).sum();
    }

    /** The length of the segments that hold them, in one replica of each partition. */
    public long bytes() {
        Map<Disk, DirectoryFiles> directories = new IdentityHashMap<>();
        long bytes = 0;
        for (Tail tail : tails) {
            FolderFiles files = directories.computeIfAbsent(tail.disk(), DirectoryFiles::new).of(tail.folder());
            List<Long> bases = files.segments();
            bytes += IntStream.range(0, bases.size()).filter(i -> i + 1 == bases.size() || bases.get(i + 1) > tail.from())
                .mapToLong(files::length).sum();
        }
        return bytes;
    }

    /** The topics that have them or can have them, the one with the most first. */
    public List<String> topics() {
        Map<String, Long> counts = new TreeMap<>();
        unseen.forEach(topic -> counts.put(topic, 0L));
        tails.forEach(tail -> counts.merge(tail.folder().name().topic(), tail.offsets(), Long::sum));
        return counts.keySet().stream().sorted(Comparator.comparing(counts::get).reversed()).toList();
    }
}
