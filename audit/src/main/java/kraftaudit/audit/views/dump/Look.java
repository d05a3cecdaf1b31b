package kraftaudit.audit.views.dump;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import kraftaudit.audit.facts.Locator;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.capture.LogDirectory;
import kraftaudit.reader.identity.IdentityFiles;
import kraftaudit.reader.identity.MetaProperties;
import kraftaudit.replay.branch.Series;

/**
 * A place in a capture, found with a {@link Locator}.
 *
 * @param directories of the copies
 * @param file        name of a file without its folders; empty for every segment or, without an offset and a position, every
 *                    file
 * @param offset      log offset
 * @param position    of a byte in the file
 */
public record Look(List<LogDirectory> directories, String file, OptionalLong offset, OptionalLong position) {
    public Look {
        directories = List.copyOf(directories);
    }

    /** Nothing in the capture matches the locator. */
    public static final class NoSuchPlace extends Exception {
        private static final long serialVersionUID = 1L;

        NoSuchPlace(String line) {
            super(line);
        }
    }

    /**
     * Finds the copies and the file that a locator names, or every copy if it names none. Copies are named as in reports:
     * {@code node1}, or {@code node1@} and the folder if several directories of one cluster claim the same node id, or the
     * folder alone. Nodes of different clusters may have the same name; then every one of them that has the file is included.
     */
    public static Look find(Capture capture, Locator locator) throws NoSuchPlace {
        List<LogDirectory> found = new ArrayList<>();
        List<String> names = new ArrayList<>();
        for (LogDirectory directory : capture.directories()) {
            String byNode = byNode(directory);
            String byBoth = byNode + "@" + directory.label();
            names.add(byNode.equals(directory.label()) ? byNode : byBoth);
            if (locator.copy().isEmpty() || List.of(directory.label(), byNode, byBoth).contains(locator.copy())
                || Series.isShortName(locator.copy(), byNode, directory.label())) {
                found.add(directory);
            }
        }
        if (found.isEmpty()) {
            throw new NoSuchPlace("no copy " + locator.copy() + "; the copies are " + String.join(", ", names));
        }
        found.removeIf(directory -> !locator.file().isEmpty()
            && directory.files().stream().noneMatch(file -> file.ownName().equals(locator.file())));
        if (found.isEmpty()) {
            throw new NoSuchPlace("no file " + locator.file() + " in " + locator.copy());
        }
        boolean byOffset = locator.offset() >= 0;
        return new Look(found, locator.file(), byOffset ? OptionalLong.of(locator.offset()) : OptionalLong.empty(),
            byOffset || locator.isEmpty() ? OptionalLong.empty() : OptionalLong.of(locator.position()));
    }

    /** The names of the copies in a capture, as reports call them. */
    public static List<String> names(Capture capture) {
        List<String> nodes = capture.directories().stream().map(Look::byNode).toList();
        List<String> names = new ArrayList<>();
        for (int i = 0; i < nodes.size(); i++) {
            boolean one = Collections.frequency(nodes, nodes.get(i)) == 1;
            names.add(one ? nodes.get(i) : nodes.get(i) + "@" + capture.directories().get(i).label());
        }
        return names;
    }

    private static String byNode(LogDirectory directory) {
        OptionalInt node = nodeId(directory);
        return node.isPresent() ? "node" + node.getAsInt() : directory.label();
    }

    /** Whether it covers everything in its copies. */
    boolean isWhole() {
        return offset.isEmpty() && position.isEmpty();
    }

    boolean takes(LogDirectory in, CapturedFile candidate) {
        return directories.contains(in) && (isWhole() || (file.isEmpty() ? candidate.kind() == FileKind.SEGMENT
            : candidate.ownName().equals(file)));
    }

    private static OptionalInt nodeId(LogDirectory directory) {
        Optional<MetaProperties> properties = directory.one(FileKind.META_PROPERTIES)
            .flatMap(file -> IdentityFiles.metaProperties(file).value());
        return properties.isPresent() ? properties.get().nodeId() : OptionalInt.empty();
    }
}
