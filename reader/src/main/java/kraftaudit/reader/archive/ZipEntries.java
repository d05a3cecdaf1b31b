package kraftaudit.reader.archive;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Enumeration;
import java.util.Optional;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import kraftaudit.reader.ArchiveRefused;
import kraftaudit.reader.capture.Unpacker;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.archivers.zip.ZipMethod;

/** The entries of a zip as listed in its central directory, the only place that tells files from links. */
final class ZipEntries {
    private static final int TYPE_OF_MODE = 0170000;
    private static final int REGULAR = 0100000;
    private static final int FOLDER = 0040000;
    private static final int PIPE = 0010000;
    private static final int LINK = 0120000;

    private ZipEntries() {
    }

    static void unpack(Path archive, UnpackedFolder target) throws ArchiveRefused, IOException {
        CentralDirectory.check(archive, target.budget().limits());
        try (SeekableByteChannel channel = Files.newByteChannel(archive);
             ZipFile zip = open(channel)) {
            for (Enumeration<ZipArchiveEntry> entries = zip.getEntriesInPhysicalOrder(); entries.hasMoreElements();) {
                unpack(zip, entries.nextElement(), target);
            }
        }
    }

    private static ZipFile open(SeekableByteChannel channel) throws IOException {
        try {
            return ZipFile.builder().setSeekableByteChannel(channel).get();
        } catch (IOException damaged) {
            throw new IOException("damaged: the list of its files cannot be read", damaged);
        }
    }

    /** What an entry with this Unix mode is, if it is neither a file nor a folder. */
    static Optional<Unpacker.Omitted> omitted(int mode) {
        return switch (mode & TYPE_OF_MODE) {
            // What is packed from a pipe has the mode of the pipe, and content like a file.
            case 0, REGULAR, FOLDER, PIPE -> Optional.empty();
            case LINK -> Optional.of(Unpacker.Omitted.LINK);
            default -> Optional.of(Unpacker.Omitted.DEVICE);
        };
    }

    private static void unpack(ZipFile zip, ZipArchiveEntry entry, UnpackedFolder target) throws ArchiveRefused, IOException {
        // Windows programs write backslashes as separators, and in a zip they can mean nothing else.
        String name = entry.getName().replace('\\', '/');
        int type = entry.getUnixMode() & TYPE_OF_MODE;
        Optional<Unpacker.Omitted> omitted = omitted(type);
        if (omitted.isPresent()) {
            target.omit(name, omitted.get());
            return;
        }
        if (name.endsWith("/") || type == FOLDER) {
            target.folder(name);
            return;
        }
        if (entry.getGeneralPurposeBit().usesEncryption()) {
            throw ArchiveRefused.entry(name, "encrypted");
        }
        ZipMethod method = ZipMethod.getMethodByCode(entry.getMethod());
        if (method != ZipMethod.STORED && method != ZipMethod.DEFLATED && method != ZipMethod.ENHANCED_DEFLATED
            && method != ZipMethod.BZIP2) {
            throw ArchiveRefused.entry(name, "compressed with method " + entry.getMethod() + ", which is not supported");
        }
        CRC32 checksum = new CRC32();
        try (InputStream in = new CheckedInputStream(zip.getInputStream(entry), checksum)) {
            target.file(name, entry.getSize(), in::read, modified(entry));
            if (checksum.getValue() != entry.getCrc()) {
                throw new IOException("damaged: its checksum differs from the archive's directory");
            }
        } catch (IOException failure) {
            throw new IOException("entry " + name + ": " + ArchiveRefused.reason(failure), failure);
        }
    }

    private static FileTime modified(ZipArchiveEntry entry) {
        FileTime time = entry.getLastModifiedTime();
        return time == null ? FileTime.fromMillis(0) : time;
    }
}
