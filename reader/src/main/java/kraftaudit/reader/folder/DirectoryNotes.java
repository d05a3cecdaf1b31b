package kraftaudit.reader.folder;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileNames;

/**
 * The part of the notes of {@code collect} that describes a log directory's surroundings. Older notes have none of it.
 *
 * @param space        all, used and available KiB of the file system; empty if unknown
 * @param inodes       all and free inodes; empty if unknown
 * @param account      user id and group ids of the running Kafka; empty if unknown
 * @param top          the files directly in the directory
 * @param log          the files of the metadata log
 * @param folders      the folders in it, unless it has a listing of partition folders
 * @param emptyFolders paths on the node of empty folders that may be log directories
 * @param missing      paths that the settings name as log directories, and that did not exist where the script ran
 * @param unformatted  paths on the node of folders that may be log directories, and that have something but no meta.properties
 * @param upSince      when the machine or container began in which the script ran
 */
public record DirectoryNotes(List<Long> space, String mount, List<Long> inodes, List<Long> account, ListedFolder top,
    ListedFolder log, List<String> folders, List<String> emptyFolders, List<String> missing, List<String> unformatted,
    Optional<Instant> upSince) {
    private static final int LONGEST = 4 << 20;

    /** A line that is malformed is left out, since {@code df} and {@code ls} differ between systems. */
    public static DirectoryNotes read(CapturedFile file) {
        List<String> lines;
        try {
            lines = new String(OpenFile.start(file.path(), LONGEST), StandardCharsets.UTF_8).lines().toList();
        } catch (IOException unreadable) {
            // The rules about files report that.
            lines = List.of();
        }
        Optional<String[]> space = values(lines, "space").map(line -> line.split(" ", 4)).filter(words -> words.length == 4)
            .findFirst();
        return new DirectoryNotes(space.map(words -> numbers(words[0], words[1], words[2])).orElse(List.of()),
            space.map(words -> words[3]).orElse(""), numbers(lines, "inodes"), numbers(lines, "user"),
            folder("", values(lines, "top")), folder(FileNames.METADATA_FOLDER, values(lines, "log")),
            values(lines, "folder").toList(), values(lines, "empty").distinct().toList(),
            values(lines, "missing").distinct().toList(), values(lines, "unformatted").distinct().toList(),
            numbers(lines, "up-since").stream().findFirst().map(Instant::ofEpochSecond));
    }

    private static Stream<String> values(List<String> lines, String word) {
        String start = " " + word + " ";
        return lines.stream().filter(line -> line.startsWith(start)).map(line -> line.substring(start.length()));
    }

    private static List<Long> numbers(List<String> lines, String word) {
        return values(lines, word).findFirst().map(line -> numbers(line.strip().split(" +"))).orElse(List.of());
    }

    private static List<Long> numbers(String... words) {
        List<Long> numbers = new ArrayList<>();
        for (String word : words) {
            if (!word.matches("[0-9]{1,15}")) {
                return List.of();
            }
            numbers.add(Long.parseLong(word));
        }
        return List.copyOf(numbers);
    }

    private static ListedFolder folder(String name, Stream<String> lines) {
        ListedFolder folder = new ListedFolder(name);
        try {
            lines.map(line -> line.split(" ", 2)).forEach(words -> folder.take(words[0], words[1]));
            return folder;
        } catch (IllegalArgumentException | IndexOutOfBoundsException malformed) {
            return new ListedFolder(name);
        }
    }
}
