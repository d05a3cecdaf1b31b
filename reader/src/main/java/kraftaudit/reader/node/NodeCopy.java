package kraftaudit.reader.node;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import kraftaudit.reader.batch.Run;
import kraftaudit.reader.identity.CopyNotes;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.identity.ServerSettings;

/**
 * All log directories of one node at one time.
 *
 * @param disks   that of the metadata log first
 * @param printed the settings in its text log, which count if there is no file
 */
public record NodeCopy(List<Disk> disks, Optional<FileReading<ServerSettings>> settingsFile, Optional<ServerSettings> printed) {
    public NodeCopy {
        disks = List.copyOf(disks);
    }

    public Optional<ServerSettings> settings() {
        return settingsFile.flatMap(FileReading::value).or(() -> printed);
    }

    /** Whether all directories of the settings are here, and this one is not among them. Kafka does not look into it. */
    public boolean isOutsideLogDirs(Disk disk) {
        List<String> configured = configured();
        List<Disk> listed = disks.stream().filter(other -> path(other).filter(configured::contains).isPresent()).toList();
        return !configured.isEmpty() && listed.size() == configured.size() && !listed.contains(disk);
    }

    /** By meta.properties; the settings decide if those disagree or are missing. -1 if nothing says it. */
    public int id() {
        if (disks.size() == 1 && disks.get(0).nodeId().isPresent()) {
            // Many checks ask every node for its id.
            return disks.get(0).nodeId().getAsInt();
        }
        int[] ids = disks.stream().flatMapToInt(disk -> disk.nodeId().stream()).distinct().toArray();
        return ids.length == 1 ? ids[0]
            : settings().map(ServerSettings::nodeId).orElse(OptionalInt.empty()).orElse(ids.length == 0 ? -1 : ids[0]);
    }

    public boolean hasFolders() {
        return disks.stream().anyMatch(Disk::hasFolders);
    }

    /** The log directories that the settings name, that of the metadata log first. */
    public List<String> configured() {
        return settings().map(ServerSettings::directories).orElse(List.of());
    }

    /** The log directories in its settings that did not exist when {@code collect} ran on the node. */
    public List<String> missingDirectories() {
        return EmptyDirectories.missing(this);
    }

    /** The log directories in its settings in which {@code collect} found something, but no meta.properties. */
    public List<String> unformattedDirectories() {
        return EmptyDirectories.unformatted(this);
    }

    /** Where a directory is on the node, if the capture tells. */
    public Optional<String> path(Disk disk) {
        return disk.notes().map(CopyNotes::folder).or(() -> configured().size() == 1 && disks.size() == 1
            ? Optional.of(configured().get(0)) : match(configured(), disk));
    }

    /** The only path that ends most like the name of the copy. */
    static Optional<String> match(List<String> paths, Disk disk) {
        String label = "/" + disk.label();
        for (int from = 0; from >= 0; from = label.indexOf('/', from + 1)) {
            String ending = label.substring(from);
            List<String> alike = paths.stream().filter(path -> path.replace('\\', '/').endsWith(ending)).toList();
            if (alike.size() == 1) {
                return Optional.of(alike.get(0));
            }
        }
        return Optional.empty();
    }

    /** The timestamp of the last record in its metadata log, or -1. */
    public long lastTime() {
        return disks.get(0).scan().stream().flatMap(scan -> scan.segments().stream()).flatMap(segment -> segment.runs().stream())
                .mapToLong(Run::lastTimestamp).reduce(-1, (earlier, later) -> later);
    }

    /** The partition folders of all its log directories. */
    public Stream<PartitionFolder> folders() {
        return disks().stream().flatMap(disk -> disk.contents().folders().stream());
    }
}
