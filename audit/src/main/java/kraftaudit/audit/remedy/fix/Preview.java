package kraftaudit.audit.remedy.fix;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The disks as they will be after some edits, and the room that those need. */
final class Preview {
    private final List<Edit> edits;
    private final Map<Path, Boolean> changed = new HashMap<>();
    private final Map<FileStore, Long> needed = new HashMap<>();

    Preview(List<Edit> edits) {
        this.edits = edits;
    }

    /** A link counts, wherever it leads. */
    static boolean isThere(Path path) {
        return Files.exists(path, LinkOption.NOFOLLOW_LINKS);
    }

    boolean exists(Path path) {
        return changed.getOrDefault(path, isThere(path));
    }

    void mustExist(Path path) throws Refusal {
        if (!exists(path)) {
            throw new Refusal(path + " is not where it was when the node was copied: " + Refusal.START_OVER);
        }
    }

    void mustBeFree(Path path) throws Refusal {
        if (exists(path)) {
            throw new Refusal(path + " exists: " + Refusal.START_OVER);
        }
    }

    void set(Path path, boolean exists) {
        changed.put(path, exists);
    }

    /** Whether one of the edits puts something else under this name. */
    boolean isMadeAgain(Path path) {
        return edits.stream().anyMatch(edit -> edit.makes(path));
    }

    void write(Path target, long bytes) throws IOException, Refusal {
        Writes.needRoom(target.getParent(), needed.merge(Writes.store(target), bytes, Long::sum));
    }

    /** Within one file system, a move needs no room. */
    void move(Path source, Path target) throws IOException, Refusal {
        boolean copies = !Writes.store(source.getParent()).equals(Writes.store(target));
        write(target, copies ? Trees.bytes(source) : 0);
    }
}
