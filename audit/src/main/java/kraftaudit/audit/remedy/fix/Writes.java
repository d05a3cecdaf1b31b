package kraftaudit.audit.remedy.fix;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;

/** Every change to a disk. A file appears under its name only when it is whole, and each change is synced before the next. */
final class Writes {
    /** Kafka ignores files with this ending. */
    private static final String UNFINISHED = ".unfinished";
    private static final long SPARE_BYTES = 1 << 20;

    private final Hook beforeWrite;

    /** Lets a test end the program, or fill the disk, before any write. */
    interface Hook {
        void run() throws IOException;
    }

    private interface Content {
        void writeTo(FileChannel file) throws IOException;
    }

    Writes(Hook beforeWrite) {
        this.beforeWrite = beforeWrite;
    }

    static Path unfinished(Path target) {
        return target.resolveSibling(target.getFileName() + UNFINISHED);
    }

    /** The path itself, or the closest folder above it that exists. */
    static Path nearest(Path path) {
        return Files.exists(path) ? path : nearest(path.getParent());
    }

    /** The file system on which a path is, or will be. */
    static FileStore store(Path path) throws IOException {
        return Files.getFileStore(nearest(path));
    }

    static void needRoom(Path folder, long bytes) throws IOException, Refusal {
        Path existing = nearest(folder);
        if (!Files.isWritable(existing)) {
            throw new Refusal("this user cannot write to " + existing);
        }
        if (bytes > 0 && store(existing).getUsableSpace() < bytes + SPARE_BYTES) {
            throw new Refusal(existing + " has no room for " + (bytes + SPARE_BYTES) + " more bytes");
        }
    }

    /** What is set aside can hold messages and credentials, so only its owner may enter. */
    void folder(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            folder(folder.getParent());
            beforeWrite.run();
            Files.createDirectory(folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            sync(folder.getParent());
        }
    }

    /** A folder in a log directory, with the owner and the permissions of that directory. */
    void folderForKafka(Path folder) throws IOException {
        folder(folder);
        if (Trees.entries(folder).isEmpty()) {
            giveToOwnerOfFolder(folder);
        }
    }

    void text(Path target, String text) throws IOException {
        write(target, file -> {
            ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
            while (bytes.hasRemaining()) {
                file.write(bytes);
            }
        });
    }

    /** Retention goes by the time of a file if its batches have none, so the copy keeps that time. */
    void copy(Path source, Path target) throws IOException {
        copy(source, 0, Files.size(source), target);
        Files.setLastModifiedTime(target, Files.getLastModifiedTime(source));
    }

    void link(Path link, Path target) throws IOException {
        folder(link.getParent());
        if (!Files.isSymbolicLink(link)) {
            beforeWrite.run();
            sync(Files.createSymbolicLink(link, target).getParent());
        }
    }

    /** Writes the bytes {@code [from, to)} of another file. */
    void copy(Path source, long from, long to, Path target) throws IOException {
        write(target, file -> {
            try (FileChannel in = FileChannel.open(source, StandardOpenOption.READ)) {
                long at = from;
                while (at < to) {
                    long count = in.transferTo(at, to - at, file);
                    if (count <= 0) {
                        throw new IOException(source + " became shorter while it was read");
                    }
                    at += count;
                }
            }
        });
    }

    private void write(Path target, Content content) throws IOException {
        folder(target.getParent());
        Path unfinished = unfinished(target);
        beforeWrite.run();
        try (FileChannel file = FileChannel.open(unfinished, StandardOpenOption.CREATE, StandardOpenOption.WRITE,
            StandardOpenOption.TRUNCATE_EXISTING, LinkOption.NOFOLLOW_LINKS)) {
            giveToOwnerOfFolder(unfinished);
            beforeWrite.run();
            content.writeTo(file);
            file.force(true);
        }
        beforeWrite.run();
        Files.move(unfinished, target, StandardCopyOption.ATOMIC_MOVE);
        sync(target.getParent());
    }

    /** Kafka has to be able to write the file, also if root ran this. Whoever may use its folder may use it. */
    static void giveToOwnerOfFolder(Path file) throws IOException {
        PosixFileAttributes folder = Files.readAttributes(file.toAbsolutePath().getParent(), PosixFileAttributes.class);
        PosixFileAttributeView view = Files.getFileAttributeView(file, PosixFileAttributeView.class);
        String permissions = PosixFilePermissions.toString(folder.permissions());
        String wanted = Files.isDirectory(file) ? permissions : permissions.replace('x', '-');
        view.setPermissions(PosixFilePermissions.fromString(wanted));
        if (Files.getAttribute(file, "unix:uid").equals(0)) {
            view.setGroup(folder.group());
            view.setOwner(folder.owner());
        }
    }

    /** The name that a file can have in a folder without replacing anything else. */
    static Path nameFor(Path file, Path folder) throws IOException {
        Path target = folder.resolve(file.getFileName());
        for (int number = 2; Files.isRegularFile(target) && Files.mismatch(file, target) >= 0; number++) {
            target = folder.resolve(file.getFileName() + "." + number);
        }
        return target;
    }

    /** @throws AtomicMoveNotSupportedException if the target is on another file system */
    void move(Path source, Path target) throws IOException {
        folder(target.getParent());
        beforeWrite.run();
        Files.move(source, target, StandardCopyOption.ATOMIC_MOVE);
        sync(target.getParent());
        sync(source.getParent());
    }

    /** Moves a file into a folder without replacing anything. Between file systems, the original goes once the copy is whole. */
    void setAside(Path file, Path folder) throws IOException {
        Path target = nameFor(file, folder);
        try {
            move(file, target);
        } catch (AtomicMoveNotSupportedException otherFileSystem) {
            Trees.move(file, target, this);
        }
    }

    /** Only for a file whose bytes beyond that length were copied. */
    void truncate(Path file, long length) throws IOException {
        beforeWrite.run();
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.truncate(length).force(true);
        }
    }

    /** Only for an empty folder, or a file that this program wrote or copied. */
    void remove(Path file) throws IOException {
        beforeWrite.run();
        Files.delete(file);
        sync(file.getParent());
    }

    private static void sync(Path folder) throws IOException {
        try (FileChannel channel = FileChannel.open(folder, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
