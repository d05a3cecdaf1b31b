package kraftaudit.reader.node;

import static kraftaudit.reader.node.SettingsFiles.place;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.settings.Launch;
import kraftaudit.reader.settings.Site;

/**
 * The nodes of a capture. No file says which log directories and settings belong together, so their ids decide, and then how
 * near they lie to each other.
 *
 * @param loose  settings that belong to no copy
 * @param notOwn the names of files that are probably not what a node runs with, such as Kafka's example
 */
public record NodeCopies(List<NodeCopy> nodes, List<FileReading<ServerSettings>> loose, List<String> notOwn) {
    /** @param others the files outside the scanned directories */
    public static NodeCopies of(List<DirectoryScan> scans, List<CapturedFile> others) {
        List<Disk> disks = new ArrayList<>();
        scans.forEach(scan -> disks.add(new Disk(scan.directory().label(), Optional.of(scan), scan.directory().files())));
        others.stream().filter(file -> file.kind() == FileKind.BROKER_CHECKPOINT).map(file -> Disk.parent(file.name())).distinct()
            .forEach(place -> disks.add(new Disk(place, Optional.empty(),
                others.stream().filter(file -> Disk.parent(file.name()).equals(place)).toList())));
        disks.sort(Comparator.comparing((Disk disk) -> !disk.hasMetadataLog()).thenComparing(Disk::label));
        List<CapturedFile> seen = Stream.concat(others.stream(),
            scans.stream().flatMap(scan -> scan.directory().files().stream())).toList();
        List<FileReading<ServerSettings>> files = SettingsFiles.read(seen).stream().filter(NodeCopies::isAboutKafka).toList();
        List<String> examples = files.stream().filter(file -> isExample(file, disks) || isOfOtherSetup(file, disks))
            .map(file -> file.file().name()).toList();
        List<FileReading<ServerSettings>> settings = SettingsFiles.joinedByPlace(
            files.stream().filter(file -> !examples.contains(file.file().name())).toList(), disks);
        others.stream().filter(CapturedFile::isEmptyFolder).map(folder -> new Disk(folder.name(), Optional.empty(), List.of()))
            .filter(empty -> isLogDirectory(empty, settings)).forEach(disks::add);
        List<List<Disk>> groups = new ArrayList<>();
        for (Disk disk : disks) {
            groups.stream().filter(group -> !disk.hasMetadataLog() && fits(disk, group, disks, settings))
                .max(Comparator.comparingInt((List<Disk> group) -> nearness(disk.place(), group))
                    .thenComparing(group -> group.get(0).clusterId().equals(disk.clusterId())))
                .ifPresentOrElse(group -> group.add(disk), () -> groups.add(new ArrayList<>(List.of(disk))));
        }
        Map<List<Disk>, List<FileReading<ServerSettings>>> owned = new IdentityHashMap<>();
        List<FileReading<ServerSettings>> loose = new ArrayList<>();
        Map<String, List<List<Disk>>> byFolder = byFolder(groups);
        Map<String, Long> filesAt = settings.stream().collect(Collectors.groupingBy(SettingsFiles::place, Collectors.counting()));
        for (FileReading<ServerSettings> file : settings) {
            List<List<Disk>> owners = owners(file, groups, byFolder.getOrDefault(place(file), List.of()),
                filesAt.get(place(file)) == 1);
            owners.forEach(group -> owned.computeIfAbsent(group, key -> new ArrayList<>()).add(file));
            if (owners.isEmpty()) {
                loose.add(file);
            }
        }
        List<NodeCopy> nodes = new ArrayList<>();
        for (List<Disk> group : groups) {
            Optional<FileReading<ServerSettings>> own = SettingsFiles.ofNode(owned.getOrDefault(group, List.of()),
                place -> nearness(place, group));
            nodes.add(EmptyDirectories.added(new NodeCopy(group, own, Optional.empty())));
        }
        return new NodeCopies(List.copyOf(nodes), List.copyOf(SettingsFiles.joinedById(loose)), examples);
    }

    /** The settings in a capture without log directories, with variables laid over their files. Some may be unreadable. */
    public static List<FileReading<ServerSettings>> settingsAmong(List<CapturedFile> files) {
        List<FileReading<ServerSettings>> settings = SettingsFiles.read(files).stream()
            .filter(file -> isAboutKafka(file) || file.value().isEmpty()).toList();
        return SettingsFiles.joinedById(SettingsFiles.joinedByPlace(settings, List.of()));
    }

    private static List<String> directories(FileReading<ServerSettings> file) {
        return file.value().map(ServerSettings::directories).orElse(List.of());
    }

    /** An env file or a ConfigMap can be about anything, such as the heap. A failed copy can leave an empty file. */
    public static boolean isAboutKafka(FileReading<ServerSettings> file) {
        return file.value().map(found -> !found.values().isEmpty() || found.launch().filter(Launch::isContainer).isPresent())
            .orElse(file.file().name().endsWith(".properties"));
    }

    /** Kafka's example is often copied by mistake. A node that really runs with it is node 1, and has no other node beside it. */
    private static boolean isExample(FileReading<ServerSettings> file, List<Disk> disks) {
        if (file.value().filter(settings -> settings.launch().isEmpty() && settings.hasExampleDirectories()).isEmpty()
            || disks.stream().anyMatch(disk -> NodeCopy.match(directories(file), disk).isPresent()
                || disk.notes().filter(notes -> directories(file).contains(notes.folder())).isPresent())) {
            return false;
        }
        OptionalInt id = SettingsFiles.nodeId(file);
        return place(file).matches("(.*/)?(config|kafka)(/kraft)?")
            || disks.stream().anyMatch(disk -> disk.notes().isPresent() || disk.nodeId().isPresent() && !disk.nodeId()
            .equals(id));
    }

    /** A container that runs with ZooKeeper and mounts nothing has neither written a KRaft directory, nor will it use one. */
    private static boolean isOfOtherSetup(FileReading<ServerSettings> file, List<Disk> disks) {
        boolean mountsNothing = file.value().filter(ServerSettings::isInZooKeeperMode).flatMap(ServerSettings::launch)
            .filter(launch -> launch.site() != Site.UNKNOWN && launch.site().volumes().isEmpty()).isPresent();
        return mountsNothing && disks.stream().anyMatch(disk -> disk.nodeId().equals(SettingsFiles.nodeId(file))
            && disk.meta().filter(meta -> meta.version() > 0).isPresent());
    }

    /** Whether an empty folder is one of the log directories that the settings beside it name. */
    private static boolean isLogDirectory(Disk empty, List<FileReading<ServerSettings>> settings) {
        return settings.stream().anyMatch(file -> place(file).equals(Disk.parent(empty.place()))
            && NodeCopy.match(directories(file), empty).isPresent());
    }

    private static boolean fits(Disk disk, List<Disk> group, List<Disk> all, List<FileReading<ServerSettings>> settings) {
        Disk first = group.get(0);
        String parent = Disk.parent(disk.place());
        boolean beside = parent.equals(Disk.parent(first.place()));
        if (beside && settings.stream().anyMatch(file -> place(file).equals(parent)
            && Stream.of(disk, first).allMatch(one -> NodeCopy.match(directories(file), one).isPresent()))) {
            return true;
        }
        if (disk.nodeId().isPresent() && first.nodeId().isPresent()) {
            return disk.nodeId().equals(first.nodeId()) && (disk.clusterId().equals(first.clusterId()) || beside)
                && (disk.id().isEmpty() || group.stream().noneMatch(other -> other.id().equals(disk.id())));
        }
        List<Disk> siblings = all.stream().filter(other -> Disk.parent(other.place()).equals(parent)).toList();
        return beside && disk.servedBroker() && first.servedBroker()
            && siblings.stream().filter(Disk::hasMetadataLog).count() <= 1
            && siblings.stream().flatMapToInt(other -> other.nodeId().stream()).distinct().count() <= 1;
    }

    /** How many folders a place shares with the nearest of some directories. */
    private static int nearness(String place, List<Disk> group) {
        String[] parts = place.split("/");
        return group.stream().mapToInt(disk -> Arrays.mismatch(parts, disk.place().split("/")))
            .map(same -> same < 0 ? parts.length : same).max().orElse(0);
    }

    /** The groups that have a disk in each folder, at any depth. */
    private static Map<String, List<List<Disk>>> byFolder(List<List<Disk>> groups) {
        Map<String, List<List<Disk>>> byFolder = new HashMap<>(Map.of("", groups));
        for (List<Disk> group : groups) {
            group.stream().flatMap(disk -> Stream.iterate(disk.place(), folder -> !folder.isEmpty(), Disk::parent)).distinct()
                .forEach(folder -> byFolder.computeIfAbsent(folder, first -> new ArrayList<>()).add(group));
        }
        return byFolder;
    }

    /** @param below the groups that have a disk in the folder of the file */
    private static List<List<Disk>> owners(FileReading<ServerSettings> file, List<List<Disk>> groups, List<List<Disk>> below,
        boolean isAlone) {
        String place = place(file);
        OptionalInt id = SettingsFiles.nodeId(file);
        // The only settings that lie with a node's directory are its own, even if they have another id.
        if (below.size() == 1 && isAlone
            && below.get(0).stream().anyMatch(disk -> disk.place().equals(place) || id.isEmpty()
                || NodeCopy.match(directories(file), disk).isPresent() || !place.isEmpty())) {
            return below;
        }
        List<List<Disk>> named = groups.stream()
            .filter(group -> id.isPresent() && group.stream().anyMatch(disk -> disk.nodeId().equals(id))).toList();
        int best = named.stream().mapToInt(group -> nearness(place, group)).max().orElse(0);
        return named.stream().filter(group -> nearness(place, group) == best).toList();
    }
}
