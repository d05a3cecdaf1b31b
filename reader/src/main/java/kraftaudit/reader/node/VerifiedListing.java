package kraftaudit.reader.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.folder.FolderLines;
import kraftaudit.reader.folder.OtherFolders;
import kraftaudit.reader.folder.RecoveredLog;

/**
 * The listing of {@code collect}, with what only the files themselves show: where each log ends, its holes, its open
 * transactions, and what is damaged.
 */
public final class VerifiedListing {
    private VerifiedListing() {
    }

    /**
     * A folder that cannot be verified is only listed.
     *
     * @param progress gets the percentage of the folders that are done, from several threads
     */
    public static String of(Path directory, IntConsumer progress) throws IOException {
        return of(disk(directory, path -> true), progress);
    }

    /**
     * The same for a copy of a log directory, whose owners say nothing about the node.
     *
     * @param partitions the folders that may be entered. Any other folder or link is listed as unread
     */
    public static String ofCopy(Path directory, Set<Path> partitions) throws IOException {
        return of(disk(directory, partitions::contains), percent -> { }).replaceAll("(?m)^owner .*\n", "");
    }

    private static String of(Disk disk, IntConsumer progress) {
        DiskContents contents = disk.contents();
        Map<Path, PartitionFolder> parsed = contents.folders().stream()
            .collect(Collectors.toMap(folder -> folder.file().path(), folder -> folder));
        List<CapturedFile> folders = disk.files().stream()
            .filter(file -> file.kind() == FileKind.TOPIC_DIRECTORY || file.kind() == FileKind.UNREADABLE).toList();
        AtomicInteger done = new AtomicInteger();
        return folders.parallelStream().map(folder -> {
            List<String> lines = new ArrayList<>(List.of("folder " + folder.name().replaceAll("[\\p{Cntrl}\\\\]", "?")));
            boolean isEntered = folder.kind() == FileKind.TOPIC_DIRECTORY;
            if (isEntered && parsed.containsKey(folder.path())) {
                lines.addAll(verified(parsed.get(folder.path()), disk));
            }
            lines.addAll(isEntered ? FolderLines.of(folder.path()) : List.of("unread "));
            progress.accept(100 * done.incrementAndGet() / folders.size());
            return String.join("\n", lines) + "\n";
        }).collect(Collectors.joining("", "kraft-audit partitions 1\n", "end"));
    }

    private static List<String> verified(PartitionFolder folder, Disk disk) {
        Optional<RecoveredLog> log = disk.isClosed() ? asItIs(folder) : CrashedFolders.recover(folder, disk.contents());
        return Stream.concat(log.stream().map(known -> "verified " + known.words()),
            folder.flaws().stream().map(flaw -> "flaw " + flaw.type() + " " + flaw.position() + " " + flaw.file())).toList();
    }

    /** After a clean shutdown, Kafka verifies nothing. */
    private static Optional<RecoveredLog> asItIs(PartitionFolder folder) {
        return Optional.of(folder.log()).filter(PartitionFolder.Extent::exact)
            .map(log -> RecoveredLog.endingAt(log.end(), log.lastEpoch()));
    }

    private static Disk disk(Path directory, Predicate<Path> mayEnter) throws IOException {
        List<CapturedFile> files = new ArrayList<>();
        try (Stream<Path> entries = Files.list(directory)) {
            for (Path path : entries.sorted().toList()) {
                String name = path.getFileName().toString();
                if (OtherFolders.isOfKafka(name)) {
                    continue;
                }
                if (Files.isDirectory(path) && mayEnter.test(path)) {
                    files.add(new CapturedFile(path, name, FileKind.TOPIC_DIRECTORY, 0, ""));
                } else if (!mayEnter.test(path) && isUnreadFolder(path, name)) {
                    files.add(new CapturedFile(path, name, FileKind.UNREADABLE, 0, ""));
                } else if (name.endsWith("-offset-checkpoint")) {
                    files.add(new CapturedFile(path, name, FileKind.BROKER_CHECKPOINT, Files.size(path), ""));
                } else if (name.equals(".kafka_cleanshutdown")) {
                    files.add(new CapturedFile(path, name, FileKind.CLEAN_SHUTDOWN, Files.size(path), ""));
                }
            }
        }
        return new Disk("", Optional.empty(), files);
    }

    private static boolean isUnreadFolder(Path path, String name) {
        return Files.isSymbolicLink(path) ? FolderName.parse(name).isPresent()
            : Files.isDirectory(path) && !OtherFolders.isExpectedInCopy(name);
    }
}
