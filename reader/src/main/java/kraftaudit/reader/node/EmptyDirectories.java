package kraftaudit.reader.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.folder.DirectoryNotes;
import kraftaudit.reader.identity.CopyNotes;

/** An archive of {@code collect} has no entry for an empty or missing log directory. The notes of the others name it. */
final class EmptyDirectories {
    private EmptyDirectories() {
    }

    /** The node with the directories in its settings that {@code collect} found empty. */
    static NodeCopy added(NodeCopy node) {
        List<String> configured = node.configured();
        List<Disk> all = new ArrayList<>(node.disks());
        for (Disk disk : node.disks()) {
            Optional<String> folder = disk.notes().map(CopyNotes::folder);
            if (folder.isEmpty() || all.size() >= configured.size()) {
                continue;
            }
            String label = "/" + disk.label();
            String above = label.endsWith(folder.get()) ? label.substring(0, label.length() - folder.get().length()) : "";
            // If the volumes were mounted elsewhere for the copy, only the ends of the paths can be compared.
            boolean moved = !configured.contains(folder.get());
            for (String path : DirectoryNotes.read(disk.all(FileKind.COPY_NOTES).get(0)).emptyFolders()) {
                Disk empty = new Disk((above + path).replaceFirst("^/", ""), Optional.empty(), List.of());
                Optional<String> meant = moved ? NodeCopy.match(configured, empty)
                    : Optional.of(path).filter(configured::contains);
                if (meant.isPresent() && all.stream().noneMatch(other -> NodeCopy.match(configured, other).equals(meant))) {
                    all.add(empty);
                }
            }
        }
        return all.size() == node.disks().size() ? node : new NodeCopy(all, node.settingsFile(), Optional.empty());
    }

    /** If the volumes were mounted elsewhere for the copy, it means nothing that the paths in the settings did not exist. */
    static List<String> missing(NodeCopy node) {
        return noted(node, notes -> node.configured().contains(notes.folder()), DirectoryNotes::missing);
    }

    static List<String> unformatted(NodeCopy node) {
        return noted(node, any -> true, DirectoryNotes::unformatted);
    }

    /** Directories in the settings that some notes list. Those that were copied are left out: their own files show more. */
    private static List<String> noted(NodeCopy node, Predicate<CopyNotes> counts, Function<DirectoryNotes, List<String>> paths) {
        List<String> configured = node.configured();
        List<String> copied = node.disks().stream().flatMap(disk -> node.path(disk).stream()).toList();
        return node.disks().stream().filter(disk -> disk.notes().filter(counts).isPresent())
            .flatMap(disk -> paths.apply(DirectoryNotes.read(disk.all(FileKind.COPY_NOTES).get(0))).stream())
            .filter(path -> configured.contains(path) && !copied.contains(path)).distinct().toList();
    }
}
