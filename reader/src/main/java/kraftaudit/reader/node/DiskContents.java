package kraftaudit.reader.node;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.capture.FileNames;

/**
 * What a log directory holds for the broker role.
 *
 * @param misnamed   folders whose names Kafka cannot parse
 * @param listed     whether {@code collect} listed the folders, so that none was left out
 * @param badListing a listing that is cut or malformed, and was not used
 */
public record DiskContents(List<PartitionFolder> folders, List<String> misnamed, OffsetCheckpoints offsets, boolean listed,
    Optional<CapturedFile> badListing) {
    /** Kafka's own folders, and those that copying adds. */
    private static final Set<String> NO_PARTITION = Set.of(FileNames.METADATA_FOLDER, "remote-log-index-cache", "__MACOSX",
        "@eaDir");
    private static final int LONGEST_LISTING = 1 << 30;

    public DiskContents {
        folders = List.copyOf(folders);
        misnamed = misnamed.stream().sorted().toList();
    }

    static DiskContents read(Disk disk) {
        OffsetCheckpoints offsets = OffsetCheckpoints.read(disk.all(FileKind.BROKER_CHECKPOINT));
        if (disk.all(FileKind.TOPIC_DIRECTORY).isEmpty()) {
            return disk.all(FileKind.PARTITION_LISTING).stream().findFirst().map(listing -> ofListing(listing, offsets))
                .orElse(new DiskContents(List.of(), List.of(), offsets, false, Optional.empty()));
        }
        boolean clean = disk.stoppedInOrder();
        List<PartitionFolder> folders = Stream.of(FileKind.TOPIC_DIRECTORY, FileKind.SYMBOLIC_LINK, FileKind.UNREADABLE)
            .flatMap(kind -> disk.all(kind).stream()).filter(file -> !NO_PARTITION.contains(file.ownName())).toList()
            .parallelStream().map(file -> FolderName.parse(file.ownName())
                .map(name -> new FolderReading(file, name).fromDisk(clean).finish(offsets)))
            .flatMap(Optional::stream).toList();
        // Only a broker minds other folders, and it leaves checkpoints.
        return new DiskContents(folders, offsets.files().isEmpty() ? List.of() : misnamed(disk), offsets, false,
            Optional.empty());
    }

    /** Lists the directory again, since a folder with a metadata log in it counts as a copy of its own. */
    private static List<String> misnamed(Disk disk) {
        Map<Path, CapturedFile> seen = new HashMap<>();
        disk.files().forEach(file -> seen.put(file.path(), file));
        try (Stream<Path> entries = Files.list(disk.files().get(0).path().getParent())) {
            return entries.<String>mapMulti((path, found) -> {
                CapturedFile file = seen.get(path);
                String name = file == null ? path.getFileName().toString() : file.ownName();
                if (FolderName.parse(name).isEmpty() && !NO_PARTITION.contains(name)
                    && (file == null || file.kind() != FileKind.SYMBOLIC_LINK)
                    && Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
                    found.accept(name);
                }
            }).toList();
        } catch (IOException | UncheckedIOException gone) {
            // Each of its folders is unread then, which is a finding.
            return List.of();
        }
    }

    /** The script {@code collect.sh} writes the listing. Each line begins with a word that says what it is. */
    private static DiskContents ofListing(CapturedFile listing, OffsetCheckpoints offsets) {
        DiskContents bad = new DiskContents(List.of(), List.of(), offsets, false, Optional.of(listing));
        List<FolderReading> readings = new ArrayList<>();
        List<String> misnamed = new ArrayList<>();
        String prefix = listing.name().substring(0, listing.name().lastIndexOf('/') + 1);
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(Files.newInputStream(listing.path()),
            StandardCharsets.UTF_8))) {
            if (listing.length() > LONGEST_LISTING || !"kraft-audit partitions 1".equals(lines.readLine())) {
                return bad;
            }
            Optional<FolderReading> current = Optional.empty();
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                String[] words = line.split(" ", 2);
                if (line.equals("end")) {
                    return new DiskContents(readings.stream().map(reading -> reading.finish(offsets)).toList(), misnamed, offsets,
                        true, Optional.empty());
                } else if (words[0].equals("folder")) {
                    CapturedFile folder = new CapturedFile(listing.path(), prefix + words[1], listing.kind(), 0, "");
                    current = FolderName.parse(words[1]).map(name -> new FolderReading(folder, name));
                    current.ifPresentOrElse(readings::add, () -> misnamed.add(words[1]));
                } else {
                    current.ifPresent(reading -> take(reading, words[0], words[1]));
                }
            }
            return bad;
        } catch (IOException | NumberFormatException | IndexOutOfBoundsException malformed) {
            return bad;
        }
    }

    private static void take(FolderReading reading, String word, String rest) {
        switch (word) {
            case FolderReading.TOPIC_ID, FolderReading.EPOCHS -> reading.small(word,
                rest.replace('|', '\n').getBytes(StandardCharsets.UTF_8));
            case "file" -> reading.listed(rest.split(" ")[1], Long.parseLong(rest.split(" ")[0]));
            case "unread" -> reading.unread(rest);
            default -> {
                // A later version of the script may write more.
            }
        }
    }
}
