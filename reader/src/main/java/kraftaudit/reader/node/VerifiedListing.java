package kraftaudit.reader.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.folder.RecoveredLog;

/**
 * Adds to the listing of {@code collect} what only the segments show: where each log ends, its holes and its open transactions.
 */
public final class VerifiedListing {
    private static final String FOLDER = "folder ";

    private VerifiedListing() {
    }

    /**
     * A folder that cannot be verified keeps its lines as they are.
     *
     * @param directory the log directory that was listed
     * @param progress  gets the percentage of the folders that are done, from several threads
     */
    public static String of(String listing, Path directory, IntConsumer progress) throws IOException {
        Disk disk = disk(directory);
        DiskContents contents = disk.contents();
        AtomicInteger done = new AtomicInteger();
        Map<String, String> verified = new ConcurrentHashMap<>();
        contents.folders().parallelStream().forEach(folder -> {
            Optional<RecoveredLog> log = disk.stoppedInOrder() ? asItIs(folder) : CrashedFolders.recover(folder, contents);
            log.ifPresent(known -> verified.put(FOLDER + folder.file().ownName(), "verified " + known.words()));
            progress.accept(100 * done.incrementAndGet() / contents.folders().size());
        });
        return listing.lines().flatMap(line -> Stream.concat(Stream.of(line), Stream.ofNullable(verified.get(line))))
            .collect(Collectors.joining("\n"));
    }

    /** After a clean shutdown, Kafka verifies nothing. */
    private static Optional<RecoveredLog> asItIs(PartitionFolder folder) {
        return Optional.of(folder.log()).filter(PartitionFolder.Extent::exact)
            .map(log -> RecoveredLog.endingAt(log.end(), log.lastEpoch()));
    }

    private static Disk disk(Path directory) throws IOException {
        List<CapturedFile> files = new ArrayList<>();
        try (Stream<Path> entries = Files.list(directory)) {
            for (Path path : entries.toList()) {
                String name = path.getFileName().toString();
                if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
                    files.add(new CapturedFile(path, name, FileKind.TOPIC_DIRECTORY, 0, ""));
                } else if (name.endsWith("-offset-checkpoint")) {
                    files.add(new CapturedFile(path, name, FileKind.BROKER_CHECKPOINT, Files.size(path), ""));
                } else if (name.equals(".kafka_cleanshutdown")) {
                    files.add(new CapturedFile(path, name, FileKind.CLEAN_SHUTDOWN, Files.size(path), ""));
                }
            }
        }
        return new Disk("", Optional.empty(), files);
    }
}
