package kraftaudit.reader.capture;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import kraftaudit.reader.NothingFound;

/**
 * Finds the log directories under the given PATHs in one walk over the folders. It follows no symbolic link
 * except a PATH that is one, and looks at nothing outside the PATHs, so that a report depends only on what was given. A bare
 * {@code __cluster_metadata-0} therefore has no {@code meta.properties}, even if there is one beside it: give the log
 * directory.
 *
 * <p>A folder is a log directory if it holds {@code __cluster_metadata-0}, {@code meta.properties} or
 * {@code bootstrap.checkpoint}, or the files of a metadata log themselves (a copy of {@code __cluster_metadata-0} under
 * another name). Inside a log directory, folders named {@code name-N} belong to topics and are not entered. Elsewhere a
 * node's folder can have such a name ({@code controller-0}), so only a folder that has segments, but neither
 * {@code quorum-state} nor checkpoints, counts as a topic's. All other folders are entered, up to {@value FolderWalk#DEEPEST}
 * levels deep. A folder with nothing but foreign files is listed as one entry. An archive counts as a folder if the
 * {@link Unpacker} opens it.
 */
public final class CaptureFinder {
    /** The folder of the metadata log in a log directory. */
    public static final String METADATA_FOLDER = FileNames.METADATA_FOLDER;

    private final FolderListing listing;
    private final boolean anyFile;
    private final List<LogDirectory> directories = new ArrayList<>();
    private final List<CapturedFile> others = new ArrayList<>();
    /** Those of the directories that came out of archives. */
    private final Map<LogDirectory, Path> unpacked = new LinkedHashMap<>();
    /** Real paths of the folders whose files are already in {@link #directories}. */
    private final Set<Path> taken = new HashSet<>();

    /** @param anyFile whether a single file of any readable kind is enough */
    private CaptureFinder(FolderListing listing, boolean anyFile) {
        this.listing = listing;
        this.anyFile = anyFile;
    }

    /**
     * A PATH of the command line.
     *
     * @param path  where its files are read
     * @param as    the PATH as the user wrote it, from which names are made; for an unpacked archive, the PATH of the archive
     * @param shown turns the name of a file or folder on disk into the name to show; they differ if a name in an archive had
     *              to be spelt differently to unpack it
     * @param unpacker opens the archives below the PATH
     */
    public record Given(Path path, Path as, UnaryOperator<String> shown, Unpacker unpacker) {
        /** A PATH that is read where it is. */
        public static Given inPlace(Path path) {
            return new Given(path, path, UnaryOperator.identity(), Unpacker.NONE);
        }

        /** Whether the PATH is an archive, which is read from where it was unpacked. */
        boolean isUnpacked() {
            return !path.equals(as);
        }
    }

    /** {@link #findGiven} for PATHs that are read where they are. */
    public static Capture find(List<Path> paths) throws NothingFound {
        return findGiven(paths.stream().map(Given::inPlace).toList());
    }

    /**
     * Finds and classifies files. Their names are relative to the PATH. With several PATHs, names start with the last part of
     * their PATH; if two PATHs share it, folders above it or {@code #2} tell them apart. Files under two PATHs are listed
     * once.
     *
     * @throws NothingFound if a PATH does not exist, or no PATH holds anything that can be audited
     */
    public static Capture findGiven(List<Given> given) throws NothingFound {
        return find(given, FolderListing.SYSTEM);
    }

    /**
     * Like {@link #findGiven}, for commands that show bytes without judging them: a PATH may also be a single small file such
     * as {@code quorum-state}, or a segment or checkpoint that was renamed for deletion or while it was copied.
     */
    public static Capture findAny(List<Given> given) throws NothingFound {
        return new CaptureFinder(FolderListing.SYSTEM, true).run(given, Set.of());
    }

    /** Like {@link #findGiven}, but text logs are enough: the capture may have no log directory. */
    public static Capture findWithTextLogs(List<Given> given) throws NothingFound {
        return new CaptureFinder(FolderListing.SYSTEM, false).run(given, Set.of(FileKind.TEXT_LOG));
    }

    /** Like {@link #findWithTextLogs}, but the settings of a node that was never formatted are enough too. */
    public static Capture findWithTextLogsOrSettings(List<Given> given) throws NothingFound {
        return new CaptureFinder(FolderListing.SYSTEM, false).run(given, Set.of(FileKind.TEXT_LOG, FileKind.SERVER_SETTINGS));
    }

    static Capture find(List<Given> given, FolderListing listing) throws NothingFound {
        return new CaptureFinder(listing, false).run(given, Set.of());
    }

    private Capture run(List<Given> given, Set<FileKind> sufficient) throws NothingFound {
        List<GivenPath> paths = GivenPath.all(given);
        List<String> missing = paths.stream().filter(p -> !p.problem().isEmpty()).map(p -> p.as() + ": " + p.problem()).toList();
        if (!missing.isEmpty()) {
            throw new NothingFound(missing);
        }
        List<String> nothing = new ArrayList<>();
        // Shallow folders first and single files last, so that files under two PATHs get their names from the wider one.
        List<GivenPath> folders = paths.stream().filter(GivenPath::folder)
            .sorted(Comparator.comparingInt(p -> p.real().getNameCount())).toList();
        for (GivenPath path : folders) {
            root(path, paths.size() == 1, nothing);
        }
        files(paths.stream().filter(p -> !p.folder()).toList(), nothing);
        if (directories.isEmpty()) {
            others.replaceAll(SettingsByContent::withoutDirectories);
        }
        if (directories.isEmpty() && others.stream().noneMatch(file -> sufficient.contains(file.kind()))) {
            throw new NothingFound(nothing);
        }
        unpacked.forEach(this::dropIfRepeated);
        List<LogDirectory> labelled = distinctLabels();
        Optional<String> conflict = RedactionRuns.conflict(labelled).or(() -> RedactionRuns.unfinished(labelled, others));
        if (conflict.isPresent()) {
            throw new NothingFound(List.of(conflict.get()));
        }
        return new Capture(labelled, others.stream().map(CaptureFinder::unused).sorted(BY_NAME).toList());
    }

    /** People often unpack an archive and keep it. That makes no second copy, unlike two equal disks in one archive. */
    private void dropIfRepeated(LogDirectory directory, Path archive) {
        directories.stream().filter(other -> !archive.equals(unpacked.get(other)) && Duplicates.repeats(directory, other))
            .findFirst().ifPresent(other -> {
                directories.remove(directory);
                directory.files().forEach(file -> others.add(file.kind() == FileKind.FOREIGN ? file
                    : file.as(FileKind.FOREIGN, "the same as in " + other.label() + ": read once")));
            });
    }

    /** Adds the reason to files that the audit would use in another place, or under another name. */
    private static CapturedFile unused(CapturedFile file) {
        if (file.kind() == FileKind.ALMOST && file.offset().isPresent() && !file.ownName().endsWith(".txt")) {
            return file.as(FileKind.UNREADABLE, file.note());
        }
        return !file.kind().used() || !file.note().isEmpty() ? file
            : file.as(file.kind(), "not used: neither in a log directory nor beside a segment or checkpoint");
    }

    static final Comparator<CapturedFile> BY_NAME = Comparator.comparing(CapturedFile::name, FolderListing.NAME_ORDER);

    private List<LogDirectory> distinctLabels() {
        List<LogDirectory> sorted = new ArrayList<>(directories);
        sorted.sort(Comparator.comparing(LogDirectory::label, FolderListing.NAME_ORDER)
            .thenComparing(d -> d.files().get(0).name(), FolderListing.NAME_ORDER));
        Set<String> labels = new HashSet<>();
        sorted.replaceAll(d -> {
            String label = d.label();
            for (int n = 2; !labels.add(label); n++) {
                label = d.label() + "#" + n;
            }
            return new LogDirectory(label, d.files());
        });
        return sorted;
    }

    private void root(GivenPath path, boolean alone, List<String> nothing) {
        int before = directories.size();
        String name = alone ? "" : path.name();
        FolderWalk.Rest rest = new FolderWalk(path, listing, directories, unpacked, taken).root(name);
        boolean empty = rest.files().isEmpty() && directories.size() == before;
        others.addAll(empty ? List.of(new CapturedFile(path.real(), path.name(), FileKind.FOREIGN, 0, "empty folder"))
            : rest.files());
        if (directories.size() == before) {
            nothing.add(path.as() + ": " + whatInstead(path, rest));
        }
    }

    private static String whatInstead(GivenPath path, FolderWalk.Rest rest) {
        if (rest.files().isEmpty()) {
            return "empty folder";
        }
        CapturedFile first = rest.files().stream().filter(f -> f.kind() != FileKind.FOREIGN)
            .min(Comparator.comparing(f -> f.kind() != FileKind.UNREADABLE)).orElse(rest.files().get(0));
        return first.path().equals(path.real()) ? describe(first)
            : "no KRaft log directory, segment or checkpoint in it; seen: " + first.name() + " (" + describe(first) + ")"
                + (rest.count() > 1 ? " and " + (rest.count() - 1) + " more" : "")
                + (first.kind() == FileKind.TEXT_LOG ? "; `kraft-audit logs` reads text logs on their own" : "");
    }

    private static String describe(CapturedFile file) {
        return file.note().isEmpty() ? file.kind().description() : file.kind().description() + ": " + file.note();
    }

    /** Files given one by one. Those of the same metadata log form one log directory. */
    private void files(List<GivenPath> paths, List<String> nothing) {
        Map<Path, List<GivenPath>> byDirectory = new LinkedHashMap<>();
        for (GivenPath path : paths) {
            Path folder = path.real().getParent();
            if (taken.contains(folder) || taken.contains(path.real())) {
                others.add(path.file(FileKind.FOREIGN, "also under another PATH: read once"));
                continue;
            }
            taken.add(path.real());
            boolean inMetadataFolder = FolderListing.nameOf(folder).equals(FileNames.METADATA_FOLDER)
                && folder.getParent() != null;
            byDirectory.computeIfAbsent(inMetadataFolder ? folder.getParent() : folder, f -> new ArrayList<>()).add(path);
        }
        byDirectory.forEach((directory, members) -> {
            List<CapturedFile> found = Duplicates.resolve(members.stream().map(p -> {
                FileNames.Named named = FileNames.file(FolderListing.nameOf(p.real()), false);
                if (named.kind() == FileKind.FOREIGN && p.own().endsWith(".properties")) {
                    return p.file(FileKind.SERVER_SETTINGS, "");
                }
                FileKind kind = anyFile ? renamed(named.kind(), FolderListing.nameOf(p.real())) : named.kind();
                return SettingsByContent.recognised(TextLogFiles.recognised(p.file(kind, named.note())), true);
            }).sorted(BY_NAME).toList());
            if (found.stream().anyMatch(f -> anyFile ? f.kind().used() : isLog(f.kind()))) {
                directories.add(new LogDirectory(FolderListing.nameOf(directory), found));
            } else {
                others.addAll(found);
                for (int i = 0; i < found.size(); i++) {
                    String instead = found.get(i).kind() == FileKind.FOREIGN ? "" : "not a segment or checkpoint, but ";
                    nothing.add(members.get(i).as() + ": " + instead + describe(found.get(i)));
                }
            }
        });
    }

    /** What a file was before it was renamed. */
    private static FileKind renamed(FileKind kind, String name) {
        boolean inside = kind == FileKind.ALMOST || kind == FileKind.DELETED;
        if (name.endsWith(".checkpoint") && kind == FileKind.FOREIGN || inside && name.contains(".checkpoint")) {
            return FileKind.CHECKPOINT;
        }
        return name.endsWith(".log") && kind == FileKind.FOREIGN || inside && name.contains(".log") ? FileKind.SEGMENT : kind;
    }

    private static boolean isLog(FileKind kind) {
        return switch (kind) {
            case SEGMENT, SEGMENT_DELETED, CHECKPOINT, CHECKPOINT_PART, CHECKPOINT_DELETED, ZERO_CHECKPOINT,
                BOOTSTRAP_CHECKPOINT -> true;
            default -> false;
        };
    }
}
