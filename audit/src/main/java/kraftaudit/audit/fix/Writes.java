package kraftaudit.audit.fix;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AtomicMoveNotSupportedException;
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

    static void needRoom(Path folder, long bytes) throws IOException, Refusal {
        Path existing = folder;
        while (!Files.exists(existing)) {
            existing = existing.getParent();
        }
        if (!Files.isWritable(existing)) {
            throw new Refusal("this user cannot write to " + existing);
        }
        if (Files.getFileStore(existing).getUsableSpace() < bytes + SPARE_BYTES) {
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

    void text(Path target, String text) throws IOException {
        write(target, file -> {
            ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
            while (bytes.hasRemaining()) {
                file.write(bytes);
            }
        });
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
        Path unfinished = target.resolveSibling(target.getFileName() + UNFINISHED);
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
        view.setPermissions(PosixFilePermissions.fromString(PosixFilePermissions.toString(folder.permissions())
            .replace('x', '-')));
        if (Files.getAttribute(file, "unix:uid").equals(0)) {
            view.setGroup(folder.group());
            view.setOwner(folder.owner());
        }
    }

    /** Moves a file into a folder without replacing anything. Between file systems, the original goes once the copy is whole. */
    void setAside(Path file, Path folder) throws IOException {
        folder(folder);
        Path target = folder.resolve(file.getFileName());
        for (int number = 2; Files.exists(target) && Files.mismatch(file, target) >= 0; number++) {
            target = folder.resolve(file.getFileName() + "." + number);
        }
        beforeWrite.run();
        try {
            Files.move(file, target, StandardCopyOption.ATOMIC_MOVE);
            sync(folder);
            sync(file.getParent());
        } catch (AtomicMoveNotSupportedException otherFileSystem) {
            copy(file, 0, Files.size(file), target);
            remove(file);
        }
    }

    /** Only for a file whose bytes beyond that length were copied. */
    void truncate(Path file, long length) throws IOException {
        beforeWrite.run();
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.truncate(length).force(true);
        }
    }

    /** Only for a file that this program wrote or copied. */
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
