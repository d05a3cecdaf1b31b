package kraftaudit.reader.folder;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Writes the lines that {@code collect.sh} writes for a folder, and {@link ListedFolder} reads. The script starts several
 * processes for each folder, which takes minutes on a large broker.
 */
public final class FolderLines {
    private static final int LONGEST_SMALL_FILE = 4 << 20;
    /** Damage can put anything into a small file, even messages, so a line of another form is left out. */
    private static final Pattern HARMLESS = Pattern.compile("version: [0-9]|topic_id: [ -{}~]{22}|[0-9 ]*");
    private static final Pattern KAFKAS_OWN =
        Pattern.compile("\\.|\\.lock|0\\S*\\.\\S*|\\S*-checkpoint|partition\\.metadata|meta\\.properties|quorum-state");
    private static final Pattern WRITTEN = Pattern.compile("\\.|\\.lock|0.*\\.(log|index|timeindex)");
    private static final Pattern PLAIN = Pattern.compile("[a-zA-Z0-9._-]+");

    private final Path folder;
    private final List<String> lines = new ArrayList<>();
    private final List<ListedFolder.File> files = new ArrayList<>();
    private final Set<String> owners = new HashSet<>();

    private FolderLines(Path folder) {
        this.folder = folder;
    }

    /** The lines that follow the one with the folder's name. */
    public static List<String> of(Path folder) {
        List<String> names;
        try (Stream<Path> entries = Files.list(folder)) {
            names = entries.map(entry -> entry.getFileName().toString()).sorted().toList();
        } catch (IOException | UncheckedIOException closed) {
            return List.of("unread ");
        }
        FolderLines listing = new FolderLines(folder);
        Stream.of("partition.metadata", "leader-epoch-checkpoint").filter(names::contains).forEach(listing::small);
        Stream.concat(Stream.of("."), names.stream()).forEach(listing::entry);
        listing.timeIndexes();
        listing.sums();
        return listing.lines;
    }

    private void small(String name) {
        try {
            String text = new String(OpenFile.start(folder.resolve(name), LONGEST_SMALL_FILE), StandardCharsets.ISO_8859_1);
            StringBuilder line = new StringBuilder(name).append(' ');
            text.lines().forEach(one -> line.append(HARMLESS.matcher(one).matches() ? one : "?").append('|'));
            lines.add(line.toString());
        } catch (IOException unreadable) {
            lines.add("unread " + name);
        }
    }

    private void entry(String name) {
        Map<String, Object> found;
        try {
            boolean isUnix = folder.getFileSystem().supportedFileAttributeViews().contains("unix");
            found = Files.readAttributes(folder.resolve(name), isUnix ? "unix:mode,uid,gid,size,isRegularFile"
                : "size,isRegularFile");
        } catch (IOException | InvalidPathException gone) {
            found = Map.of("isRegularFile", false);
        }
        boolean isFile = found.get("isRegularFile").equals(true);
        boolean isFolder = name.equals(".") && found.containsKey("mode");
        boolean isSegment = (is(name, ".log") || is(name, SegmentHeaders.SWAP)) && PLAIN.matcher(name).matches();
        if (isFile) {
            files.add(new ListedFolder.File(name, (long) found.get("size")));
        }
        if (isSegment) {
            lines.add(isFile ? "file " + found.get("size") + " " + name : "unread " + name);
        }
        if ((isFile || isFolder) && found.containsKey("mode") && KAFKAS_OWN.matcher(name).matches()) {
            String owner = (isFile ? "-" : "d") + permissions((int) found.get("mode")) + " "
                + Integer.toUnsignedString((int) found.get("uid")) + " " + Integer.toUnsignedString((int) found.get("gid"));
            if (owners.add(WRITTEN.matcher(name).matches() + owner)) {
                lines.add("owner " + owner + " " + name);
            }
        }
    }

    private static String permissions(int mode) {
        Set<PosixFilePermission> granted = EnumSet.allOf(PosixFilePermission.class);
        // The constants go from the owner's right to read down to everybody's right to execute, as the bits do.
        granted.removeIf(permission -> (mode & 0b100_000_000 >> permission.ordinal()) == 0);
        return PosixFilePermissions.toString(granted);
    }

    /** Retention goes by the last entry of each. The last index may end in zeros, so its first entry is taken too. */
    private void timeIndexes() {
        List<ListedFolder.File> indexes = files.stream()
            .filter(file -> is(file.name(), TimeEntry.ENDING) && PLAIN.matcher(file.name()).matches()).toList();
        indexes.stream().skip(Math.max(0, indexes.size() - 2))
            .forEach(index -> lines.add("file " + index.length() + " " + index.name()));
        List<ListedFolder.File> filled = indexes.stream().filter(index -> index.length() >= TimeEntry.LENGTH).toList();
        if (!filled.isEmpty() && PLAIN.matcher(folder.getFileName().toString()).matches()) {
            filled.forEach(index -> timeEntry("tail", index.name(), index.length() - TimeEntry.LENGTH));
            timeEntry("head", filled.getLast().name(), 0);
        }
    }

    private void timeEntry(String end, String name, long position) {
        try (OpenFile index = new OpenFile(folder.resolve(name))) {
            String entry = HexFormat.of().formatHex(index.read(position, TimeEntry.LENGTH).array());
            lines.add(end + " " + entry + " ./" + folder.getFileName() + "/" + name);
        } catch (IOException gone) {
            // Kafka has deleted or trimmed it meanwhile. The time of that segment stays unknown.
        }
    }

    /** The indexes of the last segment are left out, because they are sparse while Kafka runs. */
    private void sums() {
        String last = files.stream().map(ListedFolder.File::name).filter(FolderLines::isIndex).reduce((first, next) -> next)
            .map(name -> name.substring(0, name.lastIndexOf('.') + 1)).orElse("");
        long indexes = 0;
        long deleted = 0;
        long cleaned = 0;
        long other = 0;
        for (ListedFolder.File file : files) {
            if (isIndex(file.name())) {
                indexes += file.name().startsWith(last) ? 0 : file.length();
            } else if (is(file.name(), ".deleted")) {
                deleted += file.length();
            } else if (is(file.name(), ".cleaned")) {
                cleaned += file.length();
            } else if (!is(file.name(), ".log")) {
                other += file.length();
            }
        }
        lines.add("sums " + indexes + " " + deleted + " " + cleaned + " " + other);
    }

    private static boolean isIndex(String name) {
        return is(name, ".index") || is(name, TimeEntry.ENDING);
    }

    private static boolean is(String name, String ending) {
        return name.startsWith("0") && name.endsWith(ending);
    }
}
