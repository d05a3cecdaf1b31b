package kraftaudit.reader.capture;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import kraftaudit.reader.capture.FolderListing.Entry;
import kraftaudit.reader.capture.FolderListing.Type;
import kraftaudit.reader.stored.RedactionMarks;
import kraftaudit.reader.stored.StoredFiles;

/** Walks the folders below one PATH, tells log directories, topics and other folders apart, and lists their files. */
final class FolderWalk {
    /** How many levels below a PATH are entered. Real captures have fewer than ten. */
    static final int DEEPEST = 64;
    static final String OUTSIDE_DIRECTORIES = "in no log directory of its archive";
    static final int MANY = 1000;
    private static final int MANY_UNKNOWN = 8;

    private final GivenPath path;
    private final FolderListing listing;
    private final List<LogDirectory> directories;
    private final Map<LogDirectory, Path> unpacked;
    private final Set<Path> taken;
    /** What may hold a copy and was not read. It belongs to no log directory, even if it lies in one. */
    private final List<CapturedFile> unread = new ArrayList<>();
    /** Folders that {@link #lookInto} has seen, and that the walk has not reached yet. */
    private final Set<Path> withoutCopy = new HashSet<>();
    /** What {@link #lookAhead} has found these files to be. The walk has not reached them yet. */
    private final Map<CapturedFile, CapturedFile> recognised = new ConcurrentHashMap<>();
    private final Deque<Path> openArchives = new ArrayDeque<>();

    /**
     * @param directories log directories are added here
     * @param unpacked    and also here, with the folder of the archive that they come from
     * @param taken       real paths of the folders whose files are already in {@code directories}; added to as well
     */
    FolderWalk(GivenPath path, FolderListing listing, List<LogDirectory> directories, Map<LogDirectory, Path> unpacked,
        Set<Path> taken) {
        this.unpacked = unpacked;
        this.path = path;
        this.listing = listing;
        this.directories = directories;
        this.taken = taken;
    }

    /**
     * Files and folders that belong to no log directory. The count includes the files in folders that are listed as one
     * entry.
     */
    record Rest(List<CapturedFile> files, long count) {
        static Rest of(CapturedFile file, long count) {
            return new Rest(List.of(file), count);
        }
    }

    /** Walks the PATH. Names start with {@code name}, which is empty if there is only one PATH. */
    Rest root(String name) {
        Rest rest = path.unpacker().omitted(path.real())
            .map(refused -> notRead(new CapturedFile(path.real(), path.name(), refused.kind(), 0, ""), refused.reason()))
            .orElseGet(() -> folder(path.real(), name, path.own(), 0));
        return new Rest(Stream.concat(unread.stream(), rest.files().stream()).toList(), rest.count());
    }

    private Rest notRead(CapturedFile file, String why) {
        unread.add(file.as(FileKind.UNREADABLE, why));
        return new Rest(List.of(), 1);
    }

    private List<Entry> list(Path folder) throws IOException {
        return listing.list(folder).stream().map(entry -> path.unpacker().omitted(entry.path())
            .map(omitted -> new Entry(entry.path(), entry.name(), type(omitted), 0, omitted.reason())).orElse(entry)).toList();
    }

    private static Type type(Unpacker.Omitted omitted) {
        return switch (omitted.kind()) {
            case SYMBOLIC_LINK -> Type.LINK;
            case FOREIGN -> Type.SPECIAL;
            default -> Type.UNKNOWN;
        };
    }

    /**
     * @param name  name of the folder in reports, empty if it is the only PATH
     * @param own   last part of its path
     * @param depth 0 for the PATH
     * @return what the folder above should list; log directories go to {@link #directories}
     */
    private Rest folder(Path folder, String name, String own, int depth) {
        if (depth > DEEPEST) {
            return notRead(new CapturedFile(folder, name, FileKind.FOREIGN, 0, ""), "more than " + DEEPEST
                + " folders deep; give it as a PATH");
        }
        List<Entry> entries;
        try {
            entries = list(folder);
        } catch (IOException failure) {
            return Rest.of(new CapturedFile(folder, name.isEmpty() ? own : name, FileKind.UNREADABLE, 0,
                SystemReason.of(failure)), 1);
        }
        boolean bareRoot = depth == 0 && own.equals(FileNames.METADATA_FOLDER);
        Role role = bareRoot ? Role.LOG_DIRECTORY : Role.of(entries, own, path);
        return switch (role) {
            case LOG_DIRECTORY -> logDirectory(folder, name, own, depth, entries);
            case TOPIC -> Rest.of(new CapturedFile(folder, name.isEmpty() ? own : name, FileKind.TOPIC_DIRECTORY, 0,
                "has segments but neither quorum-state nor checkpoints"), 1);
            case BROKER, PLAIN -> plain(folder, name, depth, entries, role);
        };
    }

    private Rest plain(Path folder, String name, int depth, List<Entry> entries, Role role) {
        int before = directories.size();
        lookAhead(entries, name);
        List<CapturedFile> files = new ArrayList<>();
        long count = 0;
        for (Entry entry : entries) {
            Rest rest = member(entry, name, depth, role);
            files.addAll(rest.files());
            count += rest.count();
        }
        boolean onlyForeign = directories.size() == before && files.stream().allMatch(f -> f.kind() == FileKind.FOREIGN);
        if (depth == 0 || !onlyForeign) {
            return new Rest(files, count);
        }
        String note = count == 0 ? CapturedFile.EMPTY_FOLDER : "folder without a log directory, " + count
            + (count == 1 ? " file" : " files");
        return Rest.of(new CapturedFile(folder, name, FileKind.FOREIGN, 0, note), count);
    }

    private Rest logDirectory(Path folder, String name, String own, int depth, List<Entry> entries) {
        Optional<Entry> log = metadataFolder(entries);
        if (taken.contains(folder)) {
            return Rest.of(new CapturedFile(folder, name, FileKind.FOREIGN, 0, "also under another PATH: read once"), 1);
        }
        taken.add(folder);
        lookInto(entries);
        List<CapturedFile> files = new ArrayList<>();
        long count = 0;
        for (Entry entry : entries) {
            Rest rest = log.orElse(null) == entry ? metadataFolder(entry, join(name, shown(entry)), depth)
                : member(entry, name, depth, Role.LOG_DIRECTORY);
            files.addAll(rest.files());
            count += rest.count();
        }
        log.filter(entry -> !shown(entry).equals(FileNames.METADATA_FOLDER)).ifPresent(entry -> files.add(
            new CapturedFile(entry.path(), join(name, shown(entry)), FileKind.ALMOST, 0, "the renamed folder " + shown(entry)
                + " is read as this node's log; Kafka only uses " + FileNames.METADATA_FOLDER)));
        List<CapturedFile> named = Duplicates.resolve(files);
        List<CapturedFile> placed = log.map(entry -> Misplaced.sortOut(named, join(name, shown(entry)))).orElse(named);
        if (placed.stream().noneMatch(f -> f.kind().used())) {
            return new Rest(placed, count);
        }
        directories.add(new LogDirectory(label(folder, name, own), placed.stream().sorted(CaptureFinder.BY_NAME).toList()));
        if (!openArchives.isEmpty() || path.unpacked()) {
            unpacked.put(directories.get(directories.size() - 1), openArchives.isEmpty() ? path.real() : openArchives.peek());
        }
        return new Rest(List.of(), count);
    }

    /** The node's log. A renamed folder counts only if it is the only candidate; otherwise it is a copy of its own. */
    private Optional<Entry> metadataFolder(List<Entry> entries) {
        List<Entry> candidates = entries.stream().filter(entry -> shown(entry).equals(FileNames.METADATA_FOLDER)
            || entry.type() == Type.FOLDER && FileNames.isLikeMetadataFolder(shown(entry))).toList();
        return candidates.stream().filter(entry -> entry.type() == Type.FOLDER
            && (candidates.size() == 1 || shown(entry).equals(FileNames.METADATA_FOLDER))).findFirst();
    }

    private String label(Path folder, String name, String own) {
        if (!own.equals(FileNames.METADATA_FOLDER)) {
            return name.isEmpty() ? own : name;
        }
        // The log directory is the folder above, whose name is known without opening it.
        int slash = name.lastIndexOf('/');
        Path parent = folder.getParent();
        return slash > 0 ? name.substring(0, slash) : parent == null || parent.getFileName() == null ? own
            : FolderListing.nameOf(parent);
    }

    /** Lists {@code __cluster_metadata-0}, in which Kafka has no folders. */
    private Rest metadataFolder(Entry folder, String name, int depth) {
        taken.add(folder.path());
        List<Entry> entries;
        try {
            entries = list(folder.path());
        } catch (IOException failure) {
            return Rest.of(new CapturedFile(folder.path(), name, FileKind.UNREADABLE, 0, SystemReason.of(failure)), 1);
        }
        if (entries.isEmpty()) {
            return Rest.of(new CapturedFile(folder.path(), name, FileKind.FOREIGN, 0, "empty folder"), 1);
        }
        List<CapturedFile> files = new ArrayList<>();
        for (Entry entry : entries) {
            if (entry.type() != Type.FOLDER) {
                files.addAll(fileOrArchive(entry, name, true, depth + 1).files());
                continue;
            }
            CapturedFile inner = new CapturedFile(entry.path(), join(name, shown(entry)), FileKind.FOREIGN, 0,
                "folder in " + FileNames.METADATA_FOLDER + ": not entered; give it as a PATH to read it");
            files.add(inner);
            if (holdsCopy(entry)) {
                notRead(inner, inner.note());
            }
        }
        return new Rest(files, files.size());
    }

    /** Asks {@link #holdsCopy} for all folders of a large broker at once, on all processors. */
    private void lookInto(List<Entry> entries) {
        if (entries.size() >= MANY) {
            withoutCopy.addAll(entries.parallelStream().filter(entry -> entry.type() == Type.FOLDER && !holdsCopy(entry))
                .map(Entry::path).toList());
        }
    }

    /** Examines the content of many unknown files, such as rotated text logs or saved reports, on all processors. */
    private void lookAhead(List<Entry> entries, String folder) {
        if (entries.size() >= MANY_UNKNOWN) {
            entries.parallelStream().filter(entry -> entry.type() == Type.FILE && !FileNames.isArchive(shown(entry)))
                .map(entry -> file(entry, folder, false)).filter(file -> file.kind() == FileKind.FOREIGN)
                .forEach(file -> recognised.put(file, byContent(file)));
        }
    }

    private static CapturedFile byContent(CapturedFile file) {
        return SettingsByContent.recognised(TextLogFiles.recognised(file), false);
    }

    /** A look into a folder that is not listed: a node's folder can be named like a partition's. */
    private static boolean holdsCopy(Entry folder) {
        return Stream.of(FileNames.METADATA_FOLDER, "meta.properties", "quorum-state")
            .anyMatch(name -> Files.exists(folder.path().resolve(name)));
    }

    private Rest fileOrArchive(Entry entry, String parentName, boolean amongLogFiles, int depth) {
        CapturedFile file = file(entry, parentName, amongLogFiles);
        if (entry.type() == Type.LINK && FileNames.isArchive(shown(entry))) {
            // A folder of links to archives is one way to name them.
            return depth == 0 && Files.isRegularFile(entry.path()) ? archive(file, depth)
                : notRead(file, FileKind.SYMBOLIC_LINK.description() + "; give the archive as a PATH");
        }
        boolean unknown = file.kind() == FileKind.FOREIGN || file.kind() == FileKind.ALMOST || file.kind() == FileKind.TEMPORARY;
        boolean isMark = shown(entry).equals(RedactionMarks.SUMMARY) || shown(entry).equals(RedactionMarks.ORIGINAL);
        return entry.type() == Type.FILE && unknown && !isMark ? archive(file, depth) : Rest.of(file, 1);
    }

    private Rest archive(CapturedFile file, int depth) {
        Optional<Path> contents;
        try {
            contents = path.unpacker().open(file.path(), file.ownName());
        } catch (IOException refused) {
            Rest rest = notRead(file, refused.getMessage());
            // A packed segment also tells its own log directory that records are missing.
            return file.kind() == FileKind.ALMOST ? Rest.of(file, 1) : rest;
        }
        if (contents.isEmpty()) {
            return Rest.of(Objects.requireNonNullElseGet(recognised.remove(file), () -> byContent(file)), 1);
        }
        int before = directories.size();
        openArchives.push(contents.get());
        Rest inside = folder(contents.get(), file.name(), file.ownName(), depth + 1);
        openArchives.pop();
        List<CapturedFile> files = new ArrayList<>();
        boolean holdsTextLog = inside.files().stream().anyMatch(member -> member.kind() == FileKind.TEXT_LOG);
        // The archive of a node with new disks has only empty folders beside its settings.
        boolean ofNode = directories.size() > before || inside.files().stream().anyMatch(CapturedFile::isEmptyFolder);
        files.add(file.as(file.kind() == FileKind.ALMOST ? FileKind.ALMOST : FileKind.FOREIGN,
            directories.size() > before || holdsTextLog ? CapturedFile.READ_ARCHIVE : CapturedFile.USELESS_ARCHIVE));
        for (CapturedFile rest : inside.files()) {
            if (rest.kind() == FileKind.UNREADABLE) {
                unread.add(rest);
            } else if (!rest.path().equals(contents.get())) {
                // Kafka's files in an archive are not those of the log directory in which the archive lies.
                boolean kept = EnumSet.of(FileKind.FOREIGN, FileKind.ALMOST, FileKind.SYMBOLIC_LINK, FileKind.TEXT_LOG,
                    FileKind.KAFKA_JAR).contains(rest.kind())
                    || rest.kind() == FileKind.SERVER_SETTINGS && (ofNode || !rest.note().isEmpty());
                files.add(kept ? rest : rest.as(FileKind.FOREIGN, OUTSIDE_DIRECTORIES));
            }
        }
        return new Rest(files, 1);
    }

    private Rest member(Entry entry, String parentName, int depth, Role parent) {
        String own = shown(entry);
        String name = join(parentName, own);
        if (entry.type() != Type.FOLDER) {
            return fileOrArchive(entry, parentName, parent == Role.LOG_DIRECTORY, depth);
        }
        if (own.equals(StoredFiles.COLLECTOR_WORK_FOLDER)) {
            return Rest.of(new CapturedFile(entry.path(), name, FileKind.FOREIGN, 0, "work folder of collect: not entered"), 1);
        }
        if (StoredFiles.isUnfinishedOutput(own)) {
            return Rest.of(new CapturedFile(entry.path(), name, FileKind.FOREIGN, 0, CapturedFile.UNFINISHED), 1);
        }
        if (parent != Role.PLAIN && FileNames.isTopicFolder(own) && !FileNames.isLikeMetadataFolder(own)
            && (withoutCopy.remove(entry.path()) || !holdsCopy(entry))) {
            FileNames.Named named = FileNames.topicFolder(own);
            return Rest.of(new CapturedFile(entry.path(), name, named.kind(), 0, named.note()), 1);
        }
        return folder(entry.path(), name, own, depth + 1);
    }

    private CapturedFile file(Entry entry, String parentName, boolean amongLogFiles) {
        String own = shown(entry);
        String name = join(parentName, own);
        return switch (entry.type()) {
            case LINK -> new CapturedFile(entry.path(), name, FileKind.SYMBOLIC_LINK, 0, "");
            case UNKNOWN -> new CapturedFile(entry.path(), name, FileKind.UNREADABLE, 0, entry.reason());
            case SPECIAL -> new CapturedFile(entry.path(), name, FileKind.FOREIGN, 0, "neither a file nor a folder: not opened");
            case FILE, FOLDER -> {
                FileNames.Named named = own.equals(FileNames.METADATA_FOLDER)
                    ? new FileNames.Named(FileKind.ALMOST, "a file where Kafka has a folder")
                    : FileNames.file(own, amongLogFiles);
                yield new CapturedFile(entry.path(), name, named.kind(), entry.length(), named.note(),
                    path.unpacker().mappings());
            }
        };
    }

    private String shown(Entry entry) {
        return path.shown().apply(entry.name());
    }

    private static String join(String parent, String own) {
        return parent.isEmpty() ? own : parent + "/" + own;
    }

    /** What a folder is, judged by what is in it. */
    private enum Role {
        LOG_DIRECTORY, TOPIC, BROKER, PLAIN;

        static Role of(List<Entry> entries, String own, GivenPath path) {
            boolean segment = false;
            boolean stateOrCheckpoint = false;
            boolean broker = false;
            for (Entry entry : entries) {
                String name = path.shown().apply(entry.name());
                if (entry.type() == Type.FOLDER && name.equals(FileNames.METADATA_FOLDER)) {
                    return LOG_DIRECTORY;
                }
                if (entry.type() != Type.FILE) {
                    continue;
                }
                switch (FileNames.file(FileNames.original(name), false).kind()) {
                    case META_PROPERTIES, BOOTSTRAP_CHECKPOINT -> {
                        return LOG_DIRECTORY;
                    }
                    case SEGMENT -> segment = true;
                    case QUORUM_STATE, CHECKPOINT, CHECKPOINT_PART, CHECKPOINT_DELETED,
                        ZERO_CHECKPOINT -> stateOrCheckpoint = true;
                    case BROKER_CHECKPOINT, CLEAN_SHUTDOWN -> broker = true;
                    default -> { }
                }
            }
            if (stateOrCheckpoint) {
                return LOG_DIRECTORY;
            }
            if (segment) {
                boolean ofTopic = FileNames.isTopicFolder(own) || entries.stream().anyMatch(Role::namesTopic);
                return ofTopic && !FileNames.isLikeMetadataFolder(own) ? TOPIC : LOG_DIRECTORY;
            }
            return broker ? BROKER : PLAIN;
        }

        /** Messages must not be read as metadata, whatever their folder was renamed to. */
        private static boolean namesTopic(Entry entry) {
            if (entry.type() != Type.FILE || !entry.name().equals("partition.metadata") || entry.length() > 100) {
                return false;
            }
            try {
                return Files.readString(entry.path()).matches("(?s).*topic_id: (?!A{21}Q)[\\w-]{22}\\s*");
            } catch (IOException unreadable) {
                return false;
            }
        }
    }
}
