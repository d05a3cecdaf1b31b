package kraftaudit.reader.node;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.identity.IdentityFiles;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.settings.Site;

/** Makes one set of settings from several files. Kafka's image appends its variables to a mounted server.properties. */
final class SettingsFiles {
    private SettingsFiles() {
    }

    static List<FileReading<ServerSettings>> read(List<CapturedFile> files) {
        return IdentityFiles.settingsOfNodes(files.stream()
            .filter(file -> file.kind() == FileKind.SERVER_SETTINGS && !file.onlyLooksLikeSettings()).toList(), files);
    }

    static String place(FileReading<ServerSettings> file) {
        return Disk.parent(file.file().name());
    }

    static OptionalInt nodeId(FileReading<ServerSettings> file) {
        return file.value().map(ServerSettings::nodeId).orElse(OptionalInt.empty());
    }

    /**
     * Lays variables over the file beside them, in each folder that has only these two.
     *
     * @param disks two files with different ids belong together only if they lie with the disks of a single node
     */
    static List<FileReading<ServerSettings>> joinedByPlace(List<FileReading<ServerSettings>> files, List<Disk> disks) {
        return joined(files, SettingsFiles::place, (place, beside) -> {
            long ids = beside.stream().flatMapToInt(file -> nodeId(file).stream()).distinct().count();
            return beside.size() == 2 && (ids <= 1 || nodesBelow(place, disks) == 1);
        });
    }

    /** Lays variables over the file with the same node id. */
    static List<FileReading<ServerSettings>> joinedById(List<FileReading<ServerSettings>> files) {
        return joined(files, SettingsFiles::nodeId, (id, same) -> id.isPresent() && same.size() == 2);
    }

    private static long nodesBelow(String place, List<Disk> disks) {
        return disks.stream().filter(disk -> place.isEmpty() || (disk.place() + "/").startsWith(place + "/"))
            .flatMapToInt(disk -> disk.nodeId().stream()).distinct().count();
    }

    private static <K> List<FileReading<ServerSettings>> joined(List<FileReading<ServerSettings>> files,
        Function<FileReading<ServerSettings>, K> key, BiPredicate<K, List<FileReading<ServerSettings>>> isPair) {
        Map<K, List<FileReading<ServerSettings>>> groups = files.stream()
            .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
        List<FileReading<ServerSettings>> joined = new ArrayList<>();
        groups.forEach((shared, group) -> {
            Optional<FileReading<ServerSettings>> both = Optional.empty();
            if (isPair.test(shared, group)) {
                both = laidOver(group.get(0), group.get(1)).or(() -> laidOver(group.get(1), group.get(0)));
            }
            both.ifPresentOrElse(joined::add, () -> joined.addAll(group));
        });
        return joined;
    }

    /** The nearest file of a node under its nearest variables. Files that are equally near and disagree are left out. */
    static Optional<FileReading<ServerSettings>> ofNode(List<FileReading<ServerSettings>> owned, ToIntFunction<String> nearness) {
        Map<Boolean, List<FileReading<ServerSettings>>> byForm = owned.stream()
            .collect(Collectors.partitioningBy(SettingsFiles::isVariables));
        Optional<FileReading<ServerSettings>> file = nearest(byForm.get(false), nearness);
        Optional<FileReading<ServerSettings>> variables = nearest(byForm.get(true), nearness);
        if (file.isPresent() && variables.isPresent()) {
            return laidOver(variables.get(), file.get()).or(() -> file);
        }
        return file.or(() -> variables);
    }

    private static Optional<FileReading<ServerSettings>> nearest(List<FileReading<ServerSettings>> files,
        ToIntFunction<String> nearness) {
        int best = files.stream().map(SettingsFiles::place).mapToInt(nearness).max().orElse(0);
        List<FileReading<ServerSettings>> near = files.stream().filter(file -> nearness.applyAsInt(place(file)) == best).toList();
        boolean agree = near.stream().map(file -> file.value().map(ServerSettings::values)).distinct().count() == 1;
        return agree ? Optional.of(near.get(0)) : Optional.empty();
    }

    private static boolean isVariables(FileReading<ServerSettings> file) {
        return file.value().filter(settings -> settings.form() == ServerSettings.Form.VARIABLES).isPresent();
    }

    /** Empty unless the first has variables and the second is a readable file that has none over it yet. */
    private static Optional<FileReading<ServerSettings>> laidOver(FileReading<ServerSettings> variables,
        FileReading<ServerSettings> file) {
        // A Compose file or a manifest says itself which file its container gets.
        boolean isSelfContained = variables.value().flatMap(ServerSettings::launch)
            .filter(launch -> launch.isContainer() && (launch.whole() || launch.site() != Site.UNKNOWN)).isPresent();
        if (!isVariables(variables) || isVariables(file) || isSelfContained) {
            return Optional.empty();
        }
        return file.value().filter(settings -> settings.overriddenIn().isEmpty())
            .map(settings -> settings.under(variables.value().orElseThrow(), variables.file().name()))
            .map(both -> new FileReading<>(file.file(), Optional.of(both), file.oddities(), file.says()));
    }
}
