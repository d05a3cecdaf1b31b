package kraftaudit.audit.verdict.diagnosis;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.replicas.BorrowedId;
import kraftaudit.audit.facts.replicas.TakenId;
import kraftaudit.audit.print.English;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.capture.FileNames;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.identity.IdentityFiles;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.node.NodeCopies;
import kraftaudit.reader.settings.Launch;
import kraftaudit.reader.settings.SettingsUse;

/** The settings files that were seen and not used. It starts from all files, so that none can be left out silently. */
public final class UnusedSettings {
    private static final int MOST_NAMES = 6;

    private final List<CapturedFile> seen;
    private final SettingsUse use;
    private final List<String> notOwn;
    /** The files of brokers that have a controller's id. */
    private final List<String> diagnosed;
    private final List<FileReading<ServerSettings>> readings;
    /** The settings that were examined, in any cluster. */
    private final Map<String, Long> readingsOfFile;
    private final List<ServerSettings> inUse;
    /** What the used files say, each on its own. A further file that says the same adds nothing. */
    private final Set<Map<String, String>> examined;
    /** The nodes that were only copied before a restore or a wipe. The report asks for their later settings. */
    private final Set<Integer> onlyBeforeBreak;

    private record Words(List<String> phrases) {
    }

    private enum Reason {
        NOT_OWN("which may not be the file that the node uses", "which may not be the files that the nodes use"),
        NO_OWNER("for which it is not clear which node uses it", "for which it is not clear which nodes use them"),
        DIFFERS("which differs from another settings file of its node", "which differ from other settings files of their nodes"),
        SAME_ID("which has the node.id of a node with another role", "which have the node.id of a node with another role"),
        UNREADABLE("which could not be read", "which could not be read"),
        LOOKALIKE("which looks like a settings file, but has an unusual name (give it as a PATH)",
            "which look like settings files, but have unusual names (give them as PATHs)"),
        EMPTY("in which no setting of a node was found", "in which no setting of a node was found"),
        LINK("which is a symbolic link and is not followed (give the file as a PATH)",
            "which are symbolic links and are not followed (give the files as PATHs)");

        private final String ofOne;
        private final String ofSeveral;

        Reason(String ofOne, String ofSeveral) {
            this.ofOne = ofOne;
            this.ofSeveral = ofSeveral;
        }
    }

    private UnusedSettings(Analysis analysis) {
        use = analysis.settingsUse();
        notOwn = analysis.settingsOfOthers();
        diagnosed = Stream.concat(BorrowedId.among(analysis.copiesOfNodes()).stream().map(BorrowedId::broker),
                TakenId.among(analysis.copiesOfNodes()).stream().flatMap(TakenId::claimants))
            .flatMap(copy -> copy.settingsFile().stream()).map(settings -> settings.file().name()).toList();
        seen = use.files().stream().filter(UnusedSettings::maySetSomething).toList();
        readings = IdentityFiles.settingsOfNodes(seen.stream().filter(file -> !file.onlyLooksLikeSettings())
            .filter(file -> file.kind() == FileKind.SERVER_SETTINGS || file.kind() == FileKind.FOREIGN).toList(),
            use.files());
        readingsOfFile = readings.stream().collect(Collectors.groupingBy(one -> one.file().name(), Collectors.counting()));
        inUse = Stream.concat(Stream.of(analysis), analysis.neighbours().stream())
            .flatMap(cluster -> cluster.settings().values().stream()).toList();
        examined = readings.stream().filter(this::isUsed).flatMap(file -> file.value().stream()).map(ServerSettings::values)
            .collect(Collectors.toSet());
        onlyBeforeBreak = analysis.lineage().earlier().stream().filter(earlier -> !earlier.isSideOfSplit())
            .flatMap(earlier -> earlier.history().copies().stream()).flatMap(copy -> copy.id().nodeId().stream().boxed())
            .filter(id -> analysis.cluster().series().of(id).isEmpty()).collect(Collectors.toSet());
    }

    /** The name of its file, and that of its service or workload if it has one. */
    public static String name(FileReading<ServerSettings> reading) {
        return reading.file().name() + reading.value().flatMap(ServerSettings::launch).map(Launch::name)
            .filter(name -> !name.isEmpty()).map(name -> " (" + name + ")").orElse("");
    }

    /** The files that only look like settings, without those that a container gets or that add nothing. */
    public static List<CapturedFile> lookalikes(List<CapturedFile> files, List<FileReading<ServerSettings>> readings) {
        List<ServerSettings> read = readings.stream().flatMap(reading -> reading.value().stream()).toList();
        Set<String> used = read.stream().flatMap(settings -> settings.launch().stream())
            .flatMap(launch -> launch.files().stream()).collect(Collectors.toSet());
        return files.stream().filter(file -> file.onlyLooksLikeSettings() && !used.contains(file.name()))
            .filter(file -> IdentityFiles.settings(file).value()
                .filter(own -> read.stream().anyMatch(other -> agree(own, other))).isEmpty()).toList();
    }

    /** A file as a node got it agrees with the template that it was made from. */
    private static boolean agree(ServerSettings filled, ServerSettings template) {
        return filled.values().keySet().equals(template.values().keySet()) && filled.values().keySet().stream()
            .allMatch(key -> template.value(key).map(filled.values().get(key)::equals).orElse(true));
    }

    /** Of a file with several nodes, some can be used and others not. */
    private boolean isUsed(FileReading<ServerSettings> reading) {
        boolean isAlone = readingsOfFile.get(reading.file().name()) == 1;
        return use.used().contains(reading.file().name()) && (isAlone || reading.value().map(this::isInUse).orElse(true));
    }

    /** Two readings of one Compose file are not equal, because each has its own network. */
    private boolean isInUse(ServerSettings settings) {
        return inUse.stream().anyMatch(other -> other.values().equals(settings.values()));
    }

    /** A noun phrase for each reason, with the names of the files. */
    static List<String> of(Analysis analysis) {
        return analysis.derived(Words.class, self -> new Words(new UnusedSettings(self).words())).phrases();
    }

    private static boolean maySetSomething(CapturedFile file) {
        return switch (file.kind()) {
            case SERVER_SETTINGS -> true;
            case SYMBOLIC_LINK, UNREADABLE -> FileNames.isSettings(file.ownName());
            // Settings in an archive without a log directory count as foreign.
            case FOREIGN -> file.length() > 0 && FileNames.isSettings(file.ownName());
            default -> false;
        };
    }

    private List<String> words() {
        Map<Reason, List<String>> names = new EnumMap<>(Reason.class);
        BiConsumer<Reason, String> add = (reason, name) -> names.computeIfAbsent(reason, any -> new ArrayList<>()).add(name);
        List<String> phrases = new ArrayList<>();
        for (CapturedFile file : seen) {
            if (file.kind() == FileKind.UNREADABLE) {
                add.accept(Reason.UNREADABLE, file.name());
            } else if (file.kind() == FileKind.SYMBOLIC_LINK && !use.used().contains(file.name()) && !leadsToSeenFile(file)) {
                add.accept(Reason.LINK, file.name());
            }
        }
        lookalikes(seen, readings).forEach(file -> add.accept(Reason.LOOKALIKE, file.name()));
        for (FileReading<ServerSettings> reading : readings.stream().filter(Predicate.not(this::isUsed)).toList()) {
            if (reading.value().isPresent()) {
                reason(reading).ifPresent(reason -> add.accept(reason, name(reading)));
            } else if (phrases.size() < MOST_NAMES) {
                phrases.add(name(reading) + ", which could not be read (" + reading.oddities().get(0).found() + ")");
            } else {
                add.accept(Reason.UNREADABLE, name(reading));
            }
        }
        names.forEach((reason, all) -> phrases.add(some(all) + ", " + (all.size() == 1 ? reason.ofOne : reason.ofSeveral)));
        return phrases;
    }

    static String some(List<String> names) {
        if (names.size() <= MOST_NAMES) {
            return English.and(names);
        }
        return English.list(names.subList(0, MOST_NAMES)) + " and " + (names.size() - MOST_NAMES) + " more";
    }

    /** Empty if nothing is lost with the file. */
    private Optional<Reason> reason(FileReading<ServerSettings> reading) {
        CapturedFile file = reading.file();
        if (diagnosed.contains(file.name())) {
            return Optional.empty();
        }
        if (notOwn.contains(file.name())) {
            return Optional.of(Reason.NOT_OWN);
        }
        if (!NodeCopies.isAboutKafka(reading)) {
            return file.name().endsWith(".properties") ? Optional.of(Reason.EMPTY) : Optional.empty();
        }
        if (examined.contains(reading.value().get().values())) {
            return Optional.empty();
        }
        ServerSettings own = reading.value().get();
        if (inUse.stream().anyMatch(other -> own.nodeId().isPresent() && other.nodeId().equals(own.nodeId())
            && other.isBroker() != own.isBroker() && other.isController() != own.isController())) {
            return Optional.of(Reason.SAME_ID);
        }
        boolean hasNoOwner = file.kind() == FileKind.FOREIGN || use.withoutOwner().contains(file.name());
        if (hasNoOwner) {
            return Optional.of(Reason.NO_OWNER);
        }
        if (own.nodeId().stream().anyMatch(onlyBeforeBreak::contains)) {
            return Optional.empty();
        }
        boolean hasRival = readings.stream().filter(other -> other != reading).flatMap(other -> other.value().stream())
            .anyMatch(other -> own.nodeId().isEmpty() || other.nodeId().equals(own.nodeId()));
        return Optional.of(hasRival || !inUse.isEmpty() ? Reason.DIFFERS : Reason.NOT_OWN);
    }

    /** In a mounted ConfigMap the files lie in a folder such as {@code ..2026_01_31_09_00_00.1}. An archive has no targets. */
    private boolean leadsToSeenFile(CapturedFile link) {
        String folder = link.name().substring(0, link.name().lastIndexOf('/') + 1);
        Pattern mounted = Pattern.compile(Pattern.quote(folder) + "\\.\\.[^/]+/" + Pattern.quote(link.ownName()));
        return seen.stream().filter(file -> file.kind() == FileKind.SERVER_SETTINGS)
            .anyMatch(file -> mounted.matcher(file.name()).matches() || isSameFile(link, file));
    }

    private static boolean isSameFile(CapturedFile link, CapturedFile file) {
        try {
            return Files.isSameFile(link.path(), file.path());
        } catch (IOException dangling) {
            return false;
        }
    }
}
