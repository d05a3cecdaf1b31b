package kraftaudit.reader.space;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.capture.FileNames;
import kraftaudit.reader.folder.DirectoryNotes;
import kraftaudit.reader.folder.ListedFolder;
import kraftaudit.reader.folder.OpenFile;
import kraftaudit.reader.folder.OtherFolders;
import kraftaudit.reader.node.Disk;
import kraftaudit.reader.node.FolderName;
import kraftaudit.reader.node.PartitionFolder;
import kraftaudit.reader.text.ByteOrderMarks;

/** The files of one log directory, whether they were copied or {@code collect} listed them. Thread-safe. */
public final class DirectoryFiles {
    private static final long KIB = 1024;

    private final Disk disk;
    private final Optional<DirectoryNotes> notes;
    private final List<ListedFolder> listing;
    private final Map<String, ListedFolder> listed = new HashMap<>();
    private final Map<Path, CopiedFiles.Sizes> measured = new ConcurrentHashMap<>();

    public DirectoryFiles(Disk disk) {
        this.disk = disk;
        notes = file(FileKind.COPY_NOTES).map(DirectoryNotes::read);
        listing = disk.listing().orElse(List.of());
        listing.forEach(folder -> listed.put(folder.name(), folder));
    }

    private Optional<CapturedFile> file(FileKind kind) {
        return disk.files().stream().filter(file -> file.kind() == kind).findFirst();
    }

    public Disk disk() {
        return disk;
    }

    /** Only {@code collect} notes it. */
    public Optional<FileSystemSpace> space() {
        return notes.filter(noted -> !noted.space().isEmpty() && noted.space().get(0) > 0).map(noted -> {
            List<Long> inodes = noted.inodes();
            OptionalLong free = inodes.size() == 2 && inodes.get(0) > 0 ? OptionalLong.of(inodes.get(1)) : OptionalLong.empty();
            return new FileSystemSpace(noted.mount(), noted.space().get(0) * KIB, noted.space().get(1) * KIB,
                noted.space().get(2) * KIB, free);
        });
    }

    /** The user of the Kafka process that {@code collect} saw running. */
    public Optional<Account> runningAs() {
        return notes.map(DirectoryNotes::account).filter(ids -> ids.size() > 1)
            .map(ids -> new Account(ids.get(0), ids.subList(1, ids.size())));
    }

    /** For each of Kafka's folders, one file of each owner and mode. Only {@code collect} notes them. */
    public List<Ownership> owners() {
        Stream<ListedFolder> own = notes.stream().flatMap(noted -> Stream.of(noted.top(), noted.log()));
        Stream<ListedFolder> partitions = listing.stream().filter(folder -> FolderName.parse(folder.name())
            .filter(name -> name.mark() != FolderName.Mark.STRAY).isPresent());
        List<Ownership> owners = new ArrayList<>();
        Stream.concat(own, partitions).forEach(folder -> folder.owners().forEach(owner ->
            owners.add(new Ownership(path(folder.name(), owner.name()), owner.mode(), owner.user(), owner.group()))));
        return owners;
    }

    private static String path(String folder, String name) {
        if (name.equals(".")) {
            return folder;
        }
        return folder.isEmpty() ? name : folder + "/" + name;
    }

    /** The files of one of the directory's partition folders. */
    public FolderFiles of(PartitionFolder folder) {
        if (folder.file().kind() == FileKind.PARTITION_LISTING) {
            String name = folder.file().ownName();
            return new ListedFiles(listed.getOrDefault(name, new ListedFolder(name)), disk.stoppedInOrder());
        }
        CopiedFiles files = copied(folder);
        Optional.ofNullable(measured.get(folder.file().path())).ifPresent(files::know);
        return files;
    }

    private CopiedFiles copied(PartitionFolder folder) {
        return new CopiedFiles(folder.file().path(), folder.segments(), disk.stoppedInOrder());
    }

    /** Finds the lengths of the files in copied folders before anybody asks, for as long as that is wanted. Fast path only. */
    public void measureAhead(BooleanSupplier wanted) {
        for (PartitionFolder folder : disk.contents().folders()) {
            if (folder.file().kind() == FileKind.TOPIC_DIRECTORY && wanted.getAsBoolean()) {
                measured.put(folder.file().path(), copied(folder).sizes());
            }
        }
    }

    /** The bytes of one of the directory's partition folders. A folder that is only a link has none. */
    public FolderBytes bytes(PartitionFolder folder, FolderFiles files) {
        return folder.file().kind() == FileKind.SYMBOLIC_LINK ? FolderBytes.NONE : files.bytes();
    }

    /** Whether a small file of a log directory begins with a byte order mark. */
    public static boolean hasByteOrderMark(CapturedFile file) {
        try {
            return ByteOrderMarks.of(OpenFile.start(file.path(), Integer.BYTES)).isPresent();
        } catch (IOException unreadable) {
            return false;
        }
    }

    /** Where the copy is on this machine; empty if only single files of it were given. */
    private Optional<Path> root() {
        return file(FileKind.META_PROPERTIES).or(() -> file(FileKind.BROKER_CHECKPOINT)).map(file -> file.path().getParent())
            .filter(folder -> disk.files().size() > 1);
    }

    public long metadataLogBytes() {
        Optional<ListedFolder> noted = notes.map(DirectoryNotes::log).filter(folder -> folder.sums().isPresent());
        if (noted.isPresent()) {
            return new ListedFiles(noted.get(), false).bytes().all();
        }
        return root().map(folder -> folder.resolve(FileNames.METADATA_FOLDER))
            .filter(folder -> disk.hasMetadataLog() && Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS))
            .map(folder -> CopiedFiles.bytesOf(folder).all()).orElse(0L);
    }

    /** The files directly in the directory, and those in its {@link #foreignFolders}. {@code collect} skips deeper folders. */
    public long otherBytes() {
        if (notes.isPresent()) {
            Stream<ListedFolder> foreign = foreignFolders().stream().filter(listed::containsKey).map(listed::get);
            return Stream.concat(Stream.of(notes.get().top()), foreign)
                .mapToLong(folder -> new ListedFiles(folder, false).bytes().all()).sum();
        }
        long top = disk.files().stream().mapToLong(CapturedFile::length).sum();
        return top + root().stream().flatMap(folder -> foreignFolders().stream().map(folder::resolve))
            .mapToLong(DirectoryFiles::bytesBelow).sum();
    }

    /** No link is followed, and what cannot be read counts as nothing. */
    private static long bytesBelow(Path folder) {
        File[] entries = folder.toFile().listFiles(entry -> !Files.isSymbolicLink(entry.toPath()));
        return Stream.ofNullable(entries).flatMap(Stream::of)
            .mapToLong(entry -> entry.isDirectory() ? bytesBelow(entry.toPath()) : entry.length()).sum();
    }

    /** The names of the folders that are neither Kafka's own nor named like a partition, sorted. */
    public List<String> foreignFolders() {
        if (disk.hasFolders()) {
            return disk.contents().misnamed();
        }
        Stream<String> names = notes.map(noted -> noted.folders().stream()).orElseGet(this::copiedFolders);
        return names.filter(name -> !OtherFolders.isExpectedInCopy(name) && FolderName.parse(name).isEmpty()).sorted().toList();
    }

    private Stream<String> copiedFolders() {
        File[] entries = root().map(folder -> folder.toFile().listFiles()).orElse(new File[0]);
        return Stream.of(entries).filter(entry -> entry.isDirectory() && !Files.isSymbolicLink(entry.toPath()))
            .map(File::getName);
    }
}
