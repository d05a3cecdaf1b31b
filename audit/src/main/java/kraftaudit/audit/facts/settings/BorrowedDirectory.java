package kraftaudit.audit.facts.settings;

import java.util.List;
import java.util.Optional;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.reader.node.Disk;
import kraftaudit.reader.node.NodeCopy;

/**
 * A log directory that lies beside a node's own and is named in its settings, but has the id and the metadata log of another
 * node. Kafka refuses to start with it, and its owner can no longer find it.
 */
public record BorrowedDirectory(int borrower, int owner, String path) {

    /** Those of all nodes, worked out once for each analysis. */
    public static List<BorrowedDirectory> of(Analysis analysis) {
        record All(List<BorrowedDirectory> directories) {
        }
        return analysis.derived(All.class, self -> new All(self.nodes().stream()
            .filter(node -> node.configured().size() > node.disks().size())
            .flatMap(node -> self.nodes().stream().flatMap(other -> between(node, other).stream())).toList())).directories();
    }

    private static Optional<BorrowedDirectory> between(NodeCopy node, NodeCopy other) {
        Disk disk = other.disks().get(0);
        boolean isBeside = node.settingsFile().filter(file -> folder(file.file().name()).equals(folder(disk.label())))
            .isPresent();
        if (!isBeside || other.id() < 0 || other.id() == node.id()) {
            return Optional.empty();
        }
        List<String> own = node.disks().stream().flatMap(one -> node.path(one).stream()).toList();
        return node.path(disk).filter(path -> node.configured().contains(path) && !own.contains(path))
            .map(path -> new BorrowedDirectory(node.id(), other.id(), path));
    }

    private static String folder(String name) {
        return name.substring(0, name.lastIndexOf('/') + 1);
    }
}
