package kraftaudit.reader.archive;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import kraftaudit.reader.ArchiveRefused;
import kraftaudit.reader.capture.CaptureFinder;
import kraftaudit.reader.capture.Decompressed;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.capture.FileState;
import kraftaudit.reader.capture.Unpacker;
import kraftaudit.reader.stored.Mappings;
import kraftaudit.reader.text.Sniffer;

/**
 * The archives of one run, and the private temporary folder that they are unpacked to. The folder is created with the first
 * archive. Only its owner can access it, if the file system knows owners. It is deleted on {@link #close} and when Java
 * exits, even after Ctrl-C. If Java is killed, the next run deletes it.
 */
public final class Archives implements AutoCloseable {
    private final ArchiveLimits limits;
    private final Path parent;
    private Optional<LockedFolder> folder = Optional.empty();
    /** The folder of each unpacked archive, by the real path of the archive. */
    private final Map<Path, Path> known = new ConcurrentHashMap<>();
    /** By the folder of each unpacked archive. */
    private final Map<Path, Nesting> nestings = new ConcurrentHashMap<>();
    private final UnpackedNames names = new UnpackedNames();
    private final Mappings mappings = new Mappings();
    private int count;
    private Optional<SharedFiles> shared = Optional.empty();
    /** The PATH that stands for an archive on standard input. */
    private static final Path STANDARD_INPUT = Path.of("-");
    private static final int LONGEST_PASTE = 1 << 14;

    private Optional<String> pasted = Optional.empty();

    /** Unpacks to a folder in the system's folder for temporary files. */
    public Archives(ArchiveLimits limits) {
        this(limits, Path.of(System.getProperty("java.io.tmpdir")));
    }

    Archives(ArchiveLimits limits, Path parent) {
        this.limits = limits;
        this.parent = parent;
        LockedFolder.removeAbandoned(parent, LockedFolder.UNPACKED);
    }

    private record Nesting(Budget budget, int depth) {
    }

    /** Whether a PATH is a file with the name or the content of an archive. A segment is never taken for one. */
    public static boolean isArchive(Path path) {
        return Files.isRegularFile(path) && PackedFile.isArchive(path, String.valueOf(path.getFileName()));
    }

    /**
     * The PATHs to look for captures in. An archive is unpacked, but only once if it is named twice. Everything else is used
     * where it is, even if it does not exist. Archives below a PATH are unpacked when the finder comes across them. One that is
     * refused becomes an unreadable file of the capture.
     *
     * @throws ArchiveRefused if the only PATH is an archive that is refused, or a PATH does not fit into the temporary folder
     */
    public List<CaptureFinder.Given> given(List<Path> paths) throws ArchiveRefused {
        List<CaptureFinder.Given> given = new ArrayList<>();
        for (Path path : paths) {
            boolean piped = path.equals(STANDARD_INPUT);
            Path as = piped ? Path.of("stdin") : path;
            try {
                given.add(given(piped ? piped() : isArchive(path) ? once(path) : path, as));
            } catch (ArchiveRefused refused) {
                if (paths.size() == 1 || folder.isEmpty() || refused.isByTemporaryFolder()) {
                    throw refused.of(as);
                }
                Path place = emptyFolder();
                names.omit(place, new Unpacker.Omitted(FileKind.UNREADABLE, refused.getMessage()));
                given.add(given(place, as));
            }
        }
        return given;
    }

    /**
     * Like {@link #given}, for a long series of archives. Several are unpacked at a time, and bytes that their metadata logs
     * repeat are stored once. The unpacked segments and checkpoints can then be read by this library, but not at their paths.
     */
    public List<CaptureFinder.Given> givenAsSeries(List<Path> paths, int threads) throws ArchiveRefused {
        List<Path> series = ArchiveSeries.find(paths);
        if (series.size() > 1 && shared.isEmpty()) {
            emptyFolder();
            shared = Optional.of(new SharedFiles(folder.orElseThrow().folder(), mappings));
        }
        if (!series.isEmpty()) {
            ArchiveSeries.unpack(series, threads, this::once);
        }
        return given(paths);
    }

    private CaptureFinder.Given given(Path path, Path as) {
        return new CaptureFinder.Given(path, as, names::shown, new Found());
    }

    /** The archives that the finder comes across. */
    private final class Found implements Unpacker {
        @Override
        public Optional<Path> open(Path file, String name) throws IOException {
            if (!PackedFile.isArchive(file, name) || PackedFile.isProgramOrDocument(file, name)) {
                return Optional.empty();
            }
            try {
                return Optional.of(once(file));
            } catch (ArchiveRefused refused) {
                throw new IOException(refused.getMessage(), refused);
            }
        }

        @Override
        public Mappings mappings() {
            return mappings;
        }

        @Override
        public Optional<Unpacker.Omitted> omitted(Path path) {
            return names.omitted(path);
        }
    }

    /** The archive or text log on standard input. It is saved to a file first, because a stream cannot be read twice. */
    private Path piped() throws ArchiveRefused {
        if (!known.containsKey(STANDARD_INPUT)) {
            Path file = emptyFolder().resolve("stdin");
            try {
                copy(System.in, file);
                pasted = fewLines(file);
                if (isTextLog(file)) {
                    known.put(STANDARD_INPUT, file);
                } else {
                    known.put(STANDARD_INPUT, contents(file));
                    Files.delete(file);
                }
            } catch (IOException failure) {
                throw new ArchiveRefused(ArchiveRefused.reason(failure));
            }
        }
        return known.get(STANDARD_INPUT);
    }

    /** The text on standard input, if that was only a few lines. It is there even if it was refused as an archive. */
    public Optional<String> pasted() {
        return pasted;
    }

    private static Optional<String> fewLines(Path file) throws IOException {
        if (Files.size(file) > LONGEST_PASTE || isArchive(file)) {
            return Optional.empty();
        }
        return Optional.of(new String(Files.readAllBytes(file), StandardCharsets.UTF_8))
            .filter(text -> text.indexOf(0) < 0);
    }

    private static boolean isTextLog(Path file) {
        try (InputStream in = Decompressed.of(Files.newInputStream(file))) {
            return !isArchive(file) && (Sniffer.judge(in) == Sniffer.Verdict.TEXT_LOG);
        } catch (IOException damaged) {
            return false;
        }
    }

    private void copy(InputStream in, Path file) throws IOException {
        try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.CREATE_NEW)) {
            byte[] buffer = new byte[1 << 16];
            long left = limits.bytes();
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                left -= read;
                if (left < 0) {
                    throw new IOException(Budget.tooManyBytes(limits));
                }
                out.write(buffer, 0, read);
            }
        }
    }

    private Path once(Path archive) throws ArchiveRefused {
        Path real;
        try {
            real = archive.toRealPath();
        } catch (IOException failure) {
            throw new ArchiveRefused(ArchiveRefused.reason(failure));
        }
        if (!known.containsKey(real)) {
            known.put(real, contents(real));
        }
        return known.get(real);
    }

    /**
     * Unpacks one archive.
     *
     * @param archive the PATH as the user wrote it
     * @return where it was unpacked and what its files are called, for {@link CaptureFinder#findGiven}
     * @throws ArchiveRefused if an entry is refused, the archive is damaged or there is no room. Nothing of it is left then
     */
    public CaptureFinder.Given unpack(Path archive) throws ArchiveRefused {
        try {
            return given(contents(archive), archive);
        } catch (ArchiveRefused refused) {
            throw refused.of(archive);
        }
    }

    private Path contents(Path archive) throws ArchiveRefused {
        FileState before = FileState.of(archive);
        Nesting outer = Stream.iterate(archive, Objects::nonNull, Path::getParent).filter(nestings::containsKey).findFirst()
            .map(nestings::get).orElseGet(() -> new Nesting(new Budget(limits, before.length()), 0));
        if (outer.depth() >= limits.depth()) {
            throw new ArchiveRefused("more than " + limits.depth() + " archives inside each other; --archive-max-depth raises "
                + "the limit");
        }
        Path to = emptyFolder();
        try {
            PackedFile.unpack(archive, new UnpackedFolder(to, outer.budget(), names, folder.orElseThrow().folder(), shared));
            if (!before.equals(FileState.of(archive))) {
                throw new ArchiveRefused("changed while it was unpacked");
            }
        } catch (ArchiveRefused refused) {
            TemporaryFolder.deleteTree(to);
            throw refused;
        } finally {
            TemporaryFolder.deleteTree(UnpackedFolder.spooled(to));
        }
        nestings.put(to, new Nesting(outer.budget(), outer.depth() + 1));
        return to;
    }

    private Path emptyFolder() throws ArchiveRefused {
        try {
            return newFolder().toRealPath();
        } catch (IOException failure) {
            throw new ArchiveRefused("cannot create a temporary folder: " + ArchiveRefused.reason(failure)
                + "; set TMPDIR to a folder that you can write to");
        }
    }

    private synchronized Path newFolder() throws IOException {
        if (folder.isEmpty()) {
            folder = Optional.of(LockedFolder.createIn(parent));
        }
        count++;
        Path next = folder.get().folder().path().resolve(String.valueOf(count));
        return folder.get().folder().make(() -> Files.createDirectory(next));
    }

    /** Frees the files of the run, and deletes the temporary folder with everything that was unpacked. */
    @Override
    public void close() {
        // Windows cannot delete a file that is mapped into memory.
        mappings.close();
        shared.ifPresent(SharedFiles::close);
        folder.ifPresent(LockedFolder::close);
    }
}
