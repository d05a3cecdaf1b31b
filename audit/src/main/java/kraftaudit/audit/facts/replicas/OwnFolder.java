package kraftaudit.audit.facts.replicas;

import java.util.List;
import kraftaudit.reader.node.NodeCopy;

/**
 * The place of one machine's files in a capture. Settings and text logs stay with their folder, whatever id they name.
 *
 * @param all the copies of all machines
 */
public record OwnFolder(NodeCopy machine, List<NodeCopy> all) {
    /** Whether a file lies nearer to the directory of this machine than to any other. */
    public boolean holds(String file) {
        int own = BorrowedId.nearness(file, machine);
        return all.stream().allMatch(other -> other == machine || BorrowedId.nearness(file, other) < own);
    }
}
