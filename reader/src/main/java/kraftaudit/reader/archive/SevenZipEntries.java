package kraftaudit.reader.archive;

import java.io.IOException;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Objects;
import java.util.Optional;
import kraftaudit.reader.ArchiveRefused;
import kraftaudit.reader.capture.Unpacker;
import org.apache.commons.compress.archivers.sevenz.SevenZArchiveEntry;
import org.apache.commons.compress.archivers.sevenz.SevenZFile;

/** The entries of a 7z archive. */
final class SevenZipEntries {
    /** Says that the upper half of the attributes is a Unix mode. */
    private static final int HAS_MODE = 0x8000;
    private static final int REPARSE_POINT = 0x400;

    private SevenZipEntries() {
    }

    static void unpack(Path archive, UnpackedFolder target) throws ArchiveRefused, IOException {
        try (SeekableByteChannel channel = Files.newByteChannel(archive);
             SevenZFile file = SevenZFile.builder().setSeekableByteChannel(channel).setMaxMemoryLimitKiB(Packing.memoryLimit())
                 .get()) {
            if (file.getEntries().spliterator().getExactSizeIfKnown() > target.budget().limits().entries()) {
                throw new ArchiveRefused(Budget.tooManyEntries(target.budget().limits()));
            }
            for (SevenZArchiveEntry entry = file.getNextEntry(); entry != null; entry = file.getNextEntry()) {
                // What 7z reads from a pipe has no name.
                String name = Objects.requireNonNullElse(entry.getName(), "stdin");
                int attributes = entry.getHasWindowsAttributes() ? entry.getWindowsAttributes() : 0;
                Optional<Unpacker.Omitted> omitted = (attributes & REPARSE_POINT) != 0 ? Optional.of(Unpacker.Omitted.LINK)
                    : ZipEntries.omitted((attributes & HAS_MODE) == 0 ? 0 : attributes >>> Short.SIZE);
                if (omitted.isPresent()) {
                    target.budget().spend(name, entry.getSize());
                    target.omit(name, omitted.get());
                } else if (entry.isDirectory()) {
                    target.folder(name);
                } else {
                    target.file(name, entry.getSize(), file::read,
                        entry.getHasLastModifiedDate() ? entry.getLastModifiedTime() : FileTime.fromMillis(0));
                }
            }
        }
    }
}
