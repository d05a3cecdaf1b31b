package kraftaudit.reader.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.folder.ListedFolder;
import kraftaudit.reader.folder.OtherFolders;
import kraftaudit.reader.folder.RecoveredLog;

/**
 * What a log directory holds for the broker role.
 *
 * @param misnamed   folders whose names Kafka cannot parse
 * @param listed     whether {@code collect} listed the folders, so that none was left out
 * @param badListing a listing that is cut or malformed, and was not used
 */
public record DiskContents(List<PartitionFolder> folders, List<String> misnamed, OffsetCheckpoints offsets, boolean listed,
    Optional<CapturedFile> badListing) {
    public DiskContents {
        folders = List.copyOf(folders);
        misnamed = misnamed.stream().sorted().toList();
    }

    /** @param verified gets the logs that {@code collect} verified on the node, by the name of the folder */
    static DiskContents read(Disk disk, Map<String, RecoveredLog> verified) {
        OffsetCheckpoints offsets = OffsetCheckpoints.read(disk.all(FileKind.BROKER_CHECKPOINT));
        boolean clean = disk.stoppedInOrder();
        if (disk.all(FileKind.TOPIC_DIRECTORY).isEmpty()) {
            return disk.all(FileKind.PARTITION_LISTING).stream().findFirst()
                .map(listing -> ofListing(listing, disk.listing(), offsets, clean, verified))
                .orElse(new DiskContents(List.of(), List.of(), offsets, false, Optional.empty()));
        }
        FolderReading.Parsed parsed = new FolderReading.Parsed();
        List<PartitionFolder> folders = Stream.of(FileKind.TOPIC_DIRECTORY, FileKind.SYMBOLIC_LINK, FileKind.UNREADABLE)
            .flatMap(kind -> disk.all(kind).stream()).filter(file -> !OtherFolders.isExpectedInCopy(file.ownName())).toList()
            .parallelStream().map(file -> FolderName.parse(file.ownName())
                .map(name -> new FolderReading(file, name, parsed).fromDisk(clean).finish(offsets)))
            .flatMap(Optional::stream).toList();
        // Only a broker minds other folders, and it leaves checkpoints.
        return new DiskContents(folders, offsets.files().isEmpty() ? List.of() : misnamed(disk, folders), offsets, false,
            Optional.empty());
    }

    /** Lists the directory again, since a folder with a metadata log in it counts as a copy of its own. */
    private static List<String> misnamed(Disk disk, List<PartitionFolder> wellNamed) {
        Map<Path, CapturedFile> seen = new HashMap<>();
        disk.files().forEach(file -> seen.put(file.path(), file));
        Set<Path> read = wellNamed.stream().map(folder -> folder.file().path()).collect(Collectors.toSet());
        try (Stream<Path> entries = Files.list(disk.files().get(0).path().getParent())) {
            return entries.filter(path -> !read.contains(path)).<String>mapMulti((path, found) -> {
                CapturedFile file = seen.get(path);
                String name = file == null ? path.getFileName().toString() : file.ownName();
                if (FolderName.parse(name).isEmpty() && !OtherFolders.isExpectedInCopy(name)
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

    private static DiskContents ofListing(CapturedFile listing, Optional<List<ListedFolder>> listed, OffsetCheckpoints offsets,
        boolean clean, Map<String, RecoveredLog> verified) {
        if (listed.isEmpty()) {
            return new DiskContents(List.of(), List.of(), offsets, false, Optional.of(listing));
        }
        List<PartitionFolder> folders = new ArrayList<>();
        List<String> misnamed = new ArrayList<>();
        FolderReading.Parsed parsed = new FolderReading.Parsed();
        String prefix = listing.name().substring(0, listing.name().lastIndexOf('/') + 1);
        for (ListedFolder folder : listed.get()) {
            folder.verified().ifPresent(log -> verified.put(folder.name(), log));
            CapturedFile file = new CapturedFile(listing.path(), prefix + folder.name(), listing.kind(), 0, "");
            FolderName.parse(folder.name()).ifPresentOrElse(
                name -> folders.add(new FolderReading(file, name, parsed).fromListing(folder, clean).finish(offsets)),
                () -> misnamed.add(folder.name()));
        }
        return new DiskContents(folders, misnamed, offsets, true, Optional.empty());
    }
}
