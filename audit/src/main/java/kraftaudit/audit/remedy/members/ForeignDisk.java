package kraftaudit.audit.remedy.members;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.reader.node.FolderName;
import kraftaudit.reader.node.PartitionFolder;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;

/** What a node holds that has to be formatted, because it has another cluster id or has followed another log. */
record ForeignDisk(Members members, int node) {
    private Machine machine() {
        return members.machines().of(node).orElseThrow();
    }

    /** Whether it has records or partitions that a start in this cluster would abandon. */
    boolean hasOtherData() {
        return members.otherIds().hasData(node) || hasOtherLog(node) && machine().copy().folders().anyMatch(this::isForeign);
    }

    /** Such as {@code a metadata log that ends at offset 30 and 1 partition (orders-0)}. */
    String words() {
        List<String> parts = new ArrayList<>();
        if (machine().hasRecords()) {
            parts.add("a metadata log" + (machine().logEnd() > 0 ? " that ends at offset " + machine().logEnd() : ""));
        }
        List<String> partitions = machine().copy().folders().map(folder -> folder.file().ownName()).sorted().toList();
        if (!partitions.isEmpty()) {
            parts.add(Names.count(partitions.size(), "partition") + " (" + Names.some(partitions.stream()) + ")");
        }
        return parts.isEmpty() ? "no record and no partition" : English.and(parts);
    }

    /**
     * Whether it holds a partition of this cluster of which no other broker has an in-sync replica. Its metadata log or the topic
     * id of the folder shows whose it is.
     */
    boolean hasLastReplica() {
        boolean hasOwnHistory = !hasOtherLog(node) && machine().hasRecords();
        return hasOwnHistory ? !dependingOnIt().isEmpty() : !lastReplicasAmong(machine().copy().folders()).isEmpty();
    }

    /** The folders of this cluster's topics that it renamed to *-stray when it followed the other log. */
    Stream<PartitionFolder> renamed() {
        return machine().copy().folders().filter(folder -> hasOtherLog(node) && folder.name().mark() == FolderName.Mark.STRAY
            && folder.topicId().isPresent() && !isForeign(folder));
    }

    /** The partitions that would come up empty, unless those folders get their names back. */
    List<String> renamedLastReplicas() {
        return lastReplicasAmong(renamed());
    }

    /** Whether it may have renamed a last replica, because its partition folders were not copied. */
    boolean mayHaveRenamed() {
        return hasOtherLog(node) && !machine().copy().hasFolders() && !dependingOnIt().isEmpty();
    }

    /** The partitions that have no in-sync replica on a broker that keeps its metadata. */
    List<Entity> dependingOnIt() {
        return members.analysis().entitiesAtEnd(Kind.PARTITION)
            .filter(partition -> partition.partitionState().replicas().has(node))
            .filter(partition -> partition.partitionState().isr().stream().allMatch(this::isFormatted)).toList();
    }

    /** Whether every partition folder is shown to be of a topic that this cluster does not have. */
    boolean hasOnlyForeignPartitions() {
        return machine().copy().folders().allMatch(this::isForeign);
    }

    private List<String> lastReplicasAmong(Stream<PartitionFolder> folders) {
        Map<Optional<DirectoryId>, Set<Integer>> numbers = folders.filter(folder -> folder.topicId().isPresent())
            .collect(Collectors.groupingBy(PartitionFolder::topicId,
                Collectors.mapping(folder -> folder.name().number(), Collectors.toSet())));
        return numbers.isEmpty() ? List.of() : dependingOnIt().stream()
            .filter(partition -> numbers.getOrDefault(partition.topic().id(), Set.of()).contains(partition.partition()))
            .map(Entity::name).toList();
    }

    private boolean isForeign(PartitionFolder folder) {
        return members.analysis().end().filter(end -> !end.isPartial())
            .flatMap(end -> folder.topicId().filter(id -> end.topicWithId(id).isEmpty())).isPresent();
    }

    private boolean isFormatted(int broker) {
        return members.otherIds().includes(broker) || hasOtherLog(broker);
    }

    private boolean hasOtherLog(int id) {
        return members.machines().of(id).filter(machine -> machine.history() != members.analysis()).isPresent();
    }
}
