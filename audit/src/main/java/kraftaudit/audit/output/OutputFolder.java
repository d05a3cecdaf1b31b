package kraftaudit.audit.output;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import kraftaudit.reader.archive.Access;
import kraftaudit.reader.archive.LockedFolder;
import kraftaudit.reader.archive.TemporaryFolder;
import kraftaudit.reader.capture.CaptureFinder;
import kraftaudit.reader.stored.StoredFiles;

/**
 * A folder of outputs that is either complete or not there at all. Everything is written next to its final place and renamed
 * by {@link #commit}. If the folder is closed before that, or the program is ended by Ctrl-C, nothing of it is left. What a
 * killed run has left, the next one in the same place removes. It is never inside the input.
 */
public final class OutputFolder implements AutoCloseable {
    private static final String PREFIX = ".kraft-audit-";
    private static final String CONTENT = "unfinished";

    private final Path folder;
    /** What is renamed in the end: the folder itself if it exists already, or else the topmost folder that has to be created. */
    private final Path top;
    private final boolean there;
    private final boolean overwrite;
    private final Access access;
    private final LockedFolder locked;
    private final TemporaryFolder beside;
    private final Path writing;
    private final List<String> names = new ArrayList<>();
    private final Set<String> begun = ConcurrentHashMap.newKeySet();

    private OutputFolder(Path folder, Path top, boolean there, boolean overwrite, Access access, LockedFolder locked,
        Path writing) {
        this.folder = folder;
        this.top = top;
        this.there = there;
        this.overwrite = overwrite;
        this.access = access;
        this.locked = locked;
        this.beside = locked.folder();
        this.writing = writing;
    }

    /**
     * Begins to write a folder.
     *
     * @param overwrite whether the folder may contain files already; those with other names are kept
     * @param inputs    PATHs of the input; those that do not exist are ignored
     * @throws OutputRefused if the folder is inside the input, is not a folder, is not empty or cannot be written
     */
    public static OutputFolder open(Path folder, boolean overwrite, List<Path> inputs) throws OutputRefused {
        return open(folder, overwrite, "is not empty; use --overwrite to write into it anyway", Access.USUAL, inputs);
    }

    /** Like {@link #open(Path, boolean, List)}, for a folder that must be new or empty. */
    public static OutputFolder openNew(Path folder, Access access, List<Path> inputs) throws OutputRefused {
        return open(folder, false, "is not empty; expected a new or empty folder", access, inputs);
    }

    private static OutputFolder open(Path folder, boolean overwrite, String notEmpty, Access access, List<Path> inputs)
        throws OutputRefused {
        Path whole = folder.toAbsolutePath().normalize();
        if (Files.exists(whole) && !Files.isDirectory(whole)) {
            throw OutputRefused.usage(folder, "is not a folder");
        }
        try {
            notInInput(folder, real(whole), inputs);
            boolean there = Files.isDirectory(whole);
            if (there && !overwrite && !isEmpty(whole)) {
                throw OutputRefused.usage(folder, notEmpty);
            }
            Path top = there ? whole : topmostMissing(whole);
            if (!there && !Files.isDirectory(top.getParent())) {
                throw OutputRefused.usage(folder, "is below a file");
            }
            Path parent = there ? whole : top.getParent();
            LockedFolder.removeAbandoned(parent, PREFIX);
            LockedFolder locked = LockedFolder.of(TemporaryFolder.of(parent, PREFIX, access));
            return new OutputFolder(folder, top, there, overwrite, access, locked,
                locked.folder().path().resolve(CONTENT).resolve(top.relativize(whole).toString()));
        } catch (IOException failure) {
            throw OutputRefused.system(folder, failure);
        }
    }

    private static void notInInput(Path folder, Path real, List<Path> inputs) throws IOException, OutputRefused {
        for (Path input : inputs) {
            if (!Files.exists(input)) {
                continue;
            }
            Path given = input.toRealPath();
            Path parent = given.getParent();
            boolean inLog = parent != null && parent.getFileName() != null
                && parent.getFileName().toString().equals(CaptureFinder.METADATA_FOLDER);
            if (real.startsWith(Files.isDirectory(given) || !inLog ? given : parent)) {
                throw OutputRefused.usage(folder, "is inside the input " + input + ", which is never changed");
            }
        }
    }

    /** The path without links, as far as it exists. */
    private static Path real(Path whole) throws IOException {
        if (Files.exists(whole) || whole.getParent() == null) {
            return whole.toRealPath();
        }
        return real(whole.getParent()).resolve(whole.getFileName());
    }

    private static Path topmostMissing(Path whole) {
        Path top = whole;
        while (top.getParent() != null && !Files.exists(top.getParent())) {
            top = top.getParent();
        }
        return top;
    }

    private static boolean isEmpty(Path folder) throws IOException {
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder)) {
            for (Path entry : entries) {
                // The leftovers of a run that was killed do not count as output.
                if (!entry.getFileName().toString().startsWith(PREFIX)) {
                    return false;
                }
            }
            return true;
        }
    }

    /** Writes a file; {@code /} in its name separates folders. */
    public void write(String name, String text) throws OutputRefused {
        write(name, out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
    }

    /** The content of a file. */
    public interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    /** Like {@link #write(String, String)}, for files that are too long for memory. */
    public void write(String name, Content content) throws OutputRefused {
        write(name, access, content);
    }

    /** The same, for a file with other permissions than the folder. */
    public void write(String name, Access toFile, Content content) throws OutputRefused {
        Path file = writing.resolve(name);
        try {
            beside.make(() -> Files.createDirectories(file.getParent(), access.ofFolder(file)));
            try (OutputStream out = beside.make(() -> toFile.newFile(file))) {
                content.writeTo(out);
            }
        } catch (IOException failure) {
            throw OutputRefused.system(folder, failure);
        }
        synchronized (names) {
            names.add(name);
        }
    }

    /** Where the files are until they get their final names, for reading them back. */
    public Path unfinished() {
        return writing;
    }

    /** What other runs have begun to write into the folder, and what could not be shown to be abandoned. */
    public List<Path> leftovers() throws IOException {
        try (Stream<Path> entries = there ? Files.list(folder) : Stream.empty()) {
            return entries.filter(one -> StoredFiles.isUnfinishedOutput(one.getFileName().toString())
                && !one.getFileName().equals(beside.path().getFileName())).sorted().toList();
        }
    }

    /** Begins a folder inside the output, which is left out unless it is finished. Its name ends with {@code /}. */
    public void begin(String part) {
        begun.add(part);
    }

    /** Keeps a folder that was begun. */
    public void finish(String part) {
        begun.remove(part);
    }

    /** Renames a folder inside the output. */
    public void rename(String from, String to) throws OutputRefused {
        try {
            beside.make(() -> Files.move(writing.resolve(from), writing.resolve(to)));
        } catch (IOException failure) {
            throw OutputRefused.system(folder, failure);
        }
        synchronized (names) {
            names.replaceAll(name -> name.startsWith(from + "/") ? to + name.substring(from.length()) : name);
        }
    }

    /**
     * Gives everything its final name. Existing files with the same names are replaced, and the last file written is also the
     * last one replaced.
     */
    public void commit() throws OutputRefused {
        for (String part : begun) {
            TemporaryFolder.deleteTree(writing.resolve(part));
            names.removeIf(name -> name.startsWith(part));
        }
        try {
            if (!there) {
                beside.make(() -> Files.createDirectories(writing, access.ofFolder(beside.path())));
                beside.make(() -> Files.move(beside.path().resolve(CONTENT), top));
                return;
            }
            if (!overwrite) {
                beside.make(this::moveEntries);
                return;
            }
            for (String name : names) {
                if (Files.isDirectory(folder.resolve(name), LinkOption.NOFOLLOW_LINKS)) {
                    throw OutputRefused.usage(folder, "has a folder named " + name);
                }
            }
            // The last file vouches for the others, so it must not exist while they change.
            Files.deleteIfExists(folder.resolve(names.get(names.size() - 1)));
            for (String name : names) {
                Path target = folder.resolve(name);
                Files.createDirectories(target.getParent());
                Files.move(writing.resolve(name), target, StandardCopyOption.REPLACE_EXISTING);
            }
        } catch (IOException failure) {
            throw OutputRefused.system(folder, failure);
        }
    }

    /** Moves everything to a folder that was empty. Each subfolder is moved as a whole, so that none is ever incomplete. */
    private Void moveEntries() throws IOException {
        for (String entry : names.stream().map(name -> name.replaceFirst("/.*", "")).distinct().toList()) {
            Files.move(writing.resolve(entry), folder.resolve(entry), StandardCopyOption.ATOMIC_MOVE);
        }
        return null;
    }

    /** Deletes whatever has not got its final name. */
    @Override
    public void close() {
        locked.close();
    }
}
