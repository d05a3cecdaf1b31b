package kraftaudit.audit.remedy.fix;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import kraftaudit.reader.folder.ListedFolder;
import kraftaudit.reader.folder.OtherFolders;
import kraftaudit.reader.node.FolderName;

/**
 * Compares the replicas in a log directory with their copies. These kinds of entry describe them:
 *
 * <pre>
 * folder NAME SHAPE TOPIC_ID EPOCHS SWAPS    a folder, with {@link #sum}s of what else decides how Kafka loads it
 * none PARTITION                             a partition that had no folder here
 * file NAME SUM                              a checkpoint of the log directory, or the sign of a clean shutdown
 * owner NODE                                 the node.id in meta.properties
 * foreign none                               every folder is one that a broker accepts
 * </pre>
 *
 * <p>An empty word is not compared: the copy did not show that, or an edit of the plan changes it and checks it itself.
 */
public final class Holdings {
    public static final List<String> SMALL_FILES = List.of("partition.metadata", "leader-epoch-checkpoint");
    /** In place of the sum of a file that is not there. */
    public static final String ABSENT = "gone";
    private static final String SWAP = ".log.swap";

    private Holdings() {
    }

    /** A checksum of the words in a text, because a listing does not keep the ends of lines. */
    public static String sum(byte[] text) {
        String words = new String(text, StandardCharsets.ISO_8859_1).strip().replaceAll("\\s+", " ");
        return Long.toHexString(FolderShape.checksum(words));
    }

    /** Kafka treats a small file that is missing like an empty one. */
    public static String sum(Path file) throws IOException {
        return sum(Files.exists(file) ? Files.readAllBytes(file) : new byte[0]);
    }

    /** Kafka puts swap files in the place of segments, unless a cleaned segment undoes them. Alone, that is just deleted. */
    public static String swaps(List<ListedFolder.File> files) {
        boolean any = files.stream().anyMatch(file -> file.name().endsWith(SWAP));
        return sum(files.stream().filter(file -> file.name().endsWith(SWAP) || any && file.name().endsWith(".log.cleaned"))
            .map(file -> file.name() + ":" + file.length()).sorted().toList().toString().getBytes(StandardCharsets.UTF_8));
    }

    public static String swaps(Path folder) {
        return swaps(Stream.ofNullable(folder.toFile().listFiles()).flatMap(Stream::of)
            .filter(file -> file.getName().contains(".log.")).map(file -> new ListedFolder.File(file.getName(), file.length()))
            .toList());
    }

    static void mustBeIn(Path directory, List<String> entries) throws IOException, Refusal {
        Set<String> folders = new HashSet<>();
        Set<String> partitions = new HashSet<>();
        for (Iterator<String> words = entries.iterator(); words.hasNext();) {
            String kind = words.next();
            String name = words.next();
            switch (kind) {
                case "file" -> mustMatch(words.next(),
                    Files.exists(directory.resolve(name)) ? sum(directory.resolve(name)) : ABSENT, name);
                case "owner" -> mustMatch(name, LogDirectory.nodeId(LogDirectory.identity(directory)), "meta.properties");
                case "foreign" -> mustHaveNoForeignFolder(directory);
                default -> partitions.add(FolderName.parse(name).orElseThrow().partition());
            }
            if (kind.equals("folder")) {
                folders.add(name);
                compare(directory.resolve(name), words);
            }
        }
        for (Path entry : Trees.entries(directory)) {
            String name = entry.getFileName().toString();
            if (!folders.contains(name) && FolderName.parse(name).map(FolderName::partition).filter(partitions::contains)
                .isPresent()) {
                throw new Refusal(name + " is here, but was not in the copy: " + Refusal.START_OVER);
            }
        }
    }

    /** A broker does not start with one. The plan's own folder of that kind goes away with the step that made it. */
    private static void mustHaveNoForeignFolder(Path directory) throws IOException, Refusal {
        for (Path entry : Trees.entries(directory)) {
            String name = entry.getFileName().toString();
            boolean accepted = FolderName.parse(name).isPresent() || name.equals(OtherFolders.INDEX_CACHE);
            if (Files.isDirectory(entry) && !accepted && !name.startsWith(Change.IN_PROGRESS)) {
                throw new Refusal(name + " was not in the copy, and Kafka does not start with a folder of that name: move it out "
                    + "of " + directory + ", and run this step again");
            }
        }
    }

    private static void compare(Path folder, Iterator<String> words) throws IOException, Refusal {
        String name = folder.getFileName().toString();
        String shape = words.next();
        if (!shape.isEmpty() && !FolderShape.parse(shape).fits(folder)) {
            throw Refusal.changed(name);
        }
        for (String file : SMALL_FILES) {
            mustMatch(words.next(), sum(folder.resolve(file)), name + "/" + file);
        }
        mustMatch(words.next(), swaps(folder), name + "/*" + SWAP);
    }

    private static void mustMatch(String expected, String found, String what) throws Refusal {
        if (!expected.isEmpty() && !expected.equals(found)) {
            throw Refusal.changed(what);
        }
    }
}
