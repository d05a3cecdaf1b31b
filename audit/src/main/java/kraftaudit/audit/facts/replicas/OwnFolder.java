package kraftaudit.audit.facts.replicas;

import java.util.List;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.reader.node.Disk;
import kraftaudit.reader.node.NodeCopy;
import kraftaudit.replay.copy.traces.EmptiedVoters;
import kraftaudit.replay.lineage.Twins;

/**
 * The place of one machine's files in a capture. Settings and text logs stay with their folder, whatever id they name.
 *
 * @param all the copies of all machines
 */
public record OwnFolder(NodeCopy machine, List<NodeCopy> all) {
    /**
     * The machines without a settings file that were formatted with a node's id while that node ran on another disk, as it still
     * does at the end.
     */
    public static List<OwnFolder> ofSecondDisks(List<NodeCopy> all) {
        return all.stream().filter(copy -> copy.settingsFile().isEmpty() && hasEmptyLog(copy))
            .filter(copy -> all.stream().anyMatch(owner -> owner.id() == copy.id() && ranOn(owner, copy.disks().getFirst(), all)))
            .map(copy -> new OwnFolder(copy, all)).toList();
    }

    private static boolean ranOn(NodeCopy owner, Disk second, List<NodeCopy> all) {
        Disk own = owner.disks().getFirst();
        long formatted = second.scan().map(EmptiedVoters::formatted).orElse(-1L);
        return own.clusterId().equals(second.clusterId()) && !own.id().equals(second.id()) && formatted > 0
            && owner.lastTime() > formatted && all.stream().allMatch(other -> Twins.isLive(owner.lastTime(), other.lastTime()));
    }

    static boolean hasEmptyLog(NodeCopy copy) {
        return copy.disks().getFirst().scan().filter(OwnFolder::isEmpty).isPresent();
    }

    /** Whether a directory never got a record, as opposed to one whose records were not copied. */
    public static boolean isEmpty(DirectoryScan scan) {
        return !scan.holdsRecords() && !scan.lacksLog() && scan.checkpoints().isEmpty();
    }

    /** Whether a file lies nearer to the directory of this machine than to any other. */
    public boolean holds(String file) {
        int own = BorrowedId.nearness(file, machine);
        return all.stream().allMatch(other -> other == machine || BorrowedId.nearness(file, other) < own);
    }
}
