package kraftaudit.audit.remedy.fix;

import java.io.IOException;
import java.nio.file.Path;

/** One part of a {@link Change}. Doing it again, also after an interruption, has the same result as doing it once. */
interface Edit {
    /** Whether the disk shows its result. */
    boolean isDone(Preview disk) throws IOException;

    /** Refuses if it cannot be done after the earlier edits, and tells the preview what it will do. */
    void check(Preview disk) throws IOException, Refusal;

    void apply(Writes writes) throws IOException;

    /** False if a start right after it would go as well as one before it. */
    default boolean changesStart() {
        return true;
    }

    /** Whether it brings a file or folder of this name into being. */
    default boolean makes(Path path) {
        return false;
    }

    /** Whether it works on a folder or on the files in it. */
    default boolean isWithin(Path folder) {
        return false;
    }

    /** For a dry run. */
    String intention();
}
