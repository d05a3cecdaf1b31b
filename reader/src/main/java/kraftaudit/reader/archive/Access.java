package kraftaudit.reader.archive;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** Who can read a new file or folder. It has these permissions from its creation on, if the file system knows owners. */
public enum Access {
    /** As the umask says. */
    USUAL,
    /** For whatever can hold a secret. */
    OWNER_ONLY;

    /** Fails if the file exists. */
    public OutputStream newFile(Path file) throws IOException {
        return Channels.newOutputStream(Files.newByteChannel(file,
            Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), attributes(file, "rw-------")));
    }

    public FileAttribute<?>[] ofFolder(Path folder) {
        return attributes(folder, "rwx------");
    }

    private FileAttribute<?>[] attributes(Path path, String permissions) {
        return this == USUAL || !path.getFileSystem().supportedFileAttributeViews().contains("posix") ? new FileAttribute<?>[0]
            : new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))};
    }
}
