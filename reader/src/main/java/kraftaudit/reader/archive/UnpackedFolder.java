package kraftaudit.reader.archive;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import kraftaudit.reader.ArchiveRefused;
import kraftaudit.reader.capture.FileNames;
import kraftaudit.reader.capture.Unpacker;
import kraftaudit.reader.stored.StoredFiles;

/**
 * The folder that one archive is unpacked to. Only this class creates files in it. It checks every part of a name, never
 * overwrites anything, creates no link and counts what it creates.
 */
final class UnpackedFolder {
    static final String EMPTY = "an archive without entries";
    private static final byte[] ZEROS = new byte[1 << 16];

    private static final int DEEPEST = 64;
    private static final int LONGEST_NAME = 4096;
    private static final Pattern DRIVE = Pattern.compile("^[A-Za-z]:(?=/)");
    private static final Pattern INDEX = Pattern.compile("[0-9]{20}\\.(time)?index");
    /** A running Kafka keeps two indexes of 10 MiB for every partition. This number of their zeros counts as one byte. */
    private static final int ZEROS_A_BYTE = 256;
    private static final long LONGEST_INDEX = 1L << 30;

    private final Path root;
    private final Budget budget;
    private final UnpackedNames names;
    private final TemporaryFolder temporary;
    private final Optional<SharedFiles> shared;
    private final byte[] buffer = new byte[ZEROS.length];
    private List<String> lastParts = List.of();
    private Path lastFolder;
    private boolean empty = true;

    UnpackedFolder(Path root, Budget budget, UnpackedNames names, TemporaryFolder temporary, Optional<SharedFiles> shared) {
        this.shared = shared;
        this.root = root;
        this.lastFolder = root;
        this.budget = budget;
        this.names = names;
        this.temporary = temporary;
    }

    /** Where the bytes of an entry come from; like {@link InputStream#read(byte[], int, int)}. */
    interface Content {
        int read(byte[] buffer, int from, int length) throws IOException;

        /** Closing it leaves the archive open. */
        default InputStream asStream() {
            return new InputStream() {
                @Override
                public int read() throws IOException {
                    byte[] one = new byte[1];
                    return read(one, 0, 1) < 1 ? -1 : one[0] & 0xff;
                }

                @Override
                public int read(byte[] buffer, int from, int length) throws IOException {
                    return length == 0 ? 0 : Content.this.read(buffer, from, length);
                }
            };
        }
    }

    Budget budget() {
        return budget;
    }

    /** Call this after the last entry. */
    void finish() throws ArchiveRefused {
        if (empty) {
            throw new ArchiveRefused(EMPTY);
        }
    }

    /** Saves a stream beside the folder, for formats that are read from their end. */
    Path spool(InputStream in) throws ArchiveRefused, IOException {
        Path file = spooled(root);
        write("(the whole archive)", file, in::read, 1);
        return file;
    }

    static Path spooled(Path root) {
        return root.resolveSibling(root.getFileName() + ".packed");
    }

    /** Creates a folder. It may exist already, as archives often name a folder more than once. */
    void folder(String name) throws ArchiveRefused {
        makeFolder(name, place(name));
    }

    /** Marks the place of an entry that is not unpacked. */
    void omit(String name, Unpacker.Omitted what) throws ArchiveRefused {
        Path path = place(name);
        if (!Files.exists(path)) {
            budget.remember(name);
            makeFolder(name, path);
            names.omit(path, what);
        }
    }

    /** A hard link is a second name for an earlier file of the same archive, and can lead nowhere else. */
    void hardLink(String name, String earlier) throws ArchiveRefused, IOException {
        Path source = root;
        for (String part : parts(earlier)) {
            source = source.resolve(names.onDisk(part, budget));
        }
        if (!Files.isRegularFile(source)) {
            omit(name, Unpacker.Omitted.LINK);
            return;
        }
        try (InputStream in = StoredFiles.open(source)) {
            file(name, Files.size(source), in::read, Files.getLastModifiedTime(source));
        }
    }

    /** Creates a file of the length that the archive declares. */
    void file(String name, long length, Content content, FileTime modified) throws ArchiveRefused, IOException {
        Path path = place(name);
        String own = names.shown(path.getFileName().toString());
        int zerosAByte = length <= LONGEST_INDEX && INDEX.matcher(own).matches() ? ZEROS_A_BYTE : 1;
        budget.check(name, length / zerosAByte);
        boolean again = Files.exists(path);
        Path to = again ? root.resolve("~again") : path;
        long written = length;
        if (shared.isPresent() && SharedFiles.takes(to, length)) {
            budget.spend(name, length);
            share(to, (int) length, content);
        } else {
            written = write(name, to, content, zerosAByte);
        }
        if (written != length) {
            throw new IOException(written + " bytes where the archive says " + length);
        }
        if (again) {
            // The tars of two nodes in one file have the same names. Taking either entry would mix their logs.
            if (Files.isDirectory(path) || !StoredFiles.haveSameBytes(path, to)
                && (FileNames.isRead(own) || PackedFile.isArchive(to, own))) {
                throw ArchiveRefused.entry(name, "a second entry with this name");
            }
            Files.delete(to);
            return;
        }
        try {
            Files.setLastModifiedTime(path, modified);
        } catch (IOException timeThatCannotBe) {
            // The times of files only appear in the manifest, so the time of unpacking will do.
        }
    }

    private void share(Path file, int length, Content content) throws ArchiveRefused, IOException {
        try {
            shared.orElseThrow().unpack(file, length, content.asStream());
        } catch (SharedStore.WriteFailed failure) {
            throw ArchiveRefused.byTemporaryFolder(failure);
        }
    }

    /** Blocks of zeros become holes, which take no room on the disk. */
    private long write(String name, Path path, Content content, int zerosAByte) throws ArchiveRefused, IOException {
        try (FileChannel out = onDisk(() -> FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE,
            StandardOpenOption.SPARSE))) {
            long length = 0;
            boolean hole = false;
            for (int read = content.read(buffer, 0, buffer.length); read > 0; read = content.read(buffer, 0, buffer.length)) {
                hole = Arrays.equals(buffer, 0, read, ZEROS, 0, read);
                budget.spend(name, hole ? Math.max(1, read / zerosAByte) : read);
                if (!hole) {
                    put(out, ByteBuffer.wrap(buffer, 0, read), length);
                }
                length += read;
            }
            if (hole) {
                put(out, ByteBuffer.allocate(1), length - 1);
            }
            return length;
        }
    }

    private void put(FileChannel out, ByteBuffer bytes, long position) throws ArchiveRefused {
        while (bytes.hasRemaining()) {
            onDisk(() -> out.write(bytes, position + bytes.position()));
        }
    }

    /** Counts an entry, creates the folders above it and returns its path. */
    private Path place(String entry) throws ArchiveRefused {
        List<String> parts = parts(entry);
        budget.count(entry);
        if (parts.isEmpty()) {
            return root;
        }
        empty = false;
        List<String> above = parts.subList(0, parts.size() - 1);
        if (!above.equals(lastParts)) {
            lastParts = above;
            lastFolder = root;
            for (String part : above) {
                lastFolder = lastFolder.resolve(names.onDisk(part, budget));
                names.enter(lastFolder);
                if (makeFolder(entry, lastFolder)) {
                    budget.count(entry);
                }
            }
        }
        return lastFolder.resolve(names.onDisk(parts.get(above.size()), budget));
    }

    /** Returns whether the folder is new. */
    private boolean makeFolder(String entry, Path folder) throws ArchiveRefused {
        if (Files.isDirectory(folder)) {
            return false;
        }
        if (Files.exists(folder)) {
            throw ArchiveRefused.entry(entry, "another entry is a file named " + names.shown(folder.getFileName().toString()));
        }
        onDisk(() -> Files.createDirectory(folder));
        return true;
    }

    private <T> T onDisk(TemporaryFolder.Making<T> making) throws ArchiveRefused {
        try {
            return temporary.make(making);
        } catch (IOException failure) {
            throw ArchiveRefused.byTemporaryFolder(failure);
        }
    }

    /** The parts of an entry's name. The archive is its own root: neither {@code /} nor {@code ..} leads above it. */
    private static List<String> parts(String name) throws ArchiveRefused {
        if (name.length() > LONGEST_NAME) {
            throw ArchiveRefused.entry(name.substring(0, 100) + "...", "a name of more than " + LONGEST_NAME + " characters");
        }
        List<String> parts = new ArrayList<>();
        // Windows programs write backslashes as separators.
        for (String part : DRIVE.matcher(name.replace('\\', '/')).replaceFirst("").split("/")) {
            if (part.equals("..")) {
                parts.subList(Math.max(0, parts.size() - 1), parts.size()).clear();
            } else if (!part.isEmpty() && !part.equals(".")) {
                parts.add(part);
            }
        }
        if (parts.size() > DEEPEST) {
            throw ArchiveRefused.entry(name.substring(0, Math.min(100, name.length())), "more than " + DEEPEST + " folders deep");
        }
        return parts;
    }
}
