package kraftaudit.reader.capture;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import kraftaudit.reader.stored.Mappings;

/** Opens the archives that the finder comes across. The reader itself knows no archive format. */
public interface Unpacker {
    /** Opens nothing. */
    Unpacker NONE = (file, name) -> Optional.empty();

    /**
     * Unpacks a file if it is an archive.
     *
     * @param name the last part of its name, as reports show it
     * @return the folder with its contents; empty if it is not an archive
     * @throws IOException if the file may hold a copy and cannot be unpacked; the message says why
     */
    Optional<Path> open(Path file, String name) throws IOException;

    /** Where the files below the PATH are mapped into memory, so that closing the capture frees them. */
    @SuppressWarnings("exports")
    default Mappings mappings() {
        return Mappings.UNOWNED;
    }

    /** What an archive had in this place, if that entry was not unpacked. An empty folder marks the place. */
    default Optional<Omitted> omitted(Path path) {
        return Optional.empty();
    }

    /** An entry of an archive, or a whole archive, that was not unpacked. */
    record Omitted(FileKind kind, String reason) {
        public static final Omitted LINK = new Omitted(FileKind.SYMBOLIC_LINK, "");
        public static final Omitted DEVICE = new Omitted(FileKind.FOREIGN, "");
    }
}
