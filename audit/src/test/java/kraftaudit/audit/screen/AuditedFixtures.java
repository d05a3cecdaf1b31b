package kraftaudit.audit.screen;

import java.lang.ref.SoftReference;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kraftaudit.reader.ArchiveRefused;
import kraftaudit.reader.archive.ArchiveLimits;
import kraftaudit.reader.archive.Archives;

/** The audit of each fixture without options. A test process works it out once, unless it runs short of memory. */
public final class AuditedFixtures {
    private static final Map<Path, SoftReference<List<Screen>>> AUDITS = new HashMap<>();

    private AuditedFixtures() {
    }

    /**
     * Empty if the fixture has no log directory. Archives in it stay unpacked until the process ends, because views read again.
     *
     * @param fixture a folder that no test changes
     */
    public static synchronized Optional<Screen> of(Path fixture) throws ArchiveRefused {
        List<Screen> audit = AUDITS.containsKey(fixture) ? AUDITS.get(fixture).get() : null;
        if (audit == null) {
            audit = Screen.of(List.of(fixture), List.of(), new Archives(ArchiveLimits.DEFAULT)).stream().toList();
            AUDITS.put(fixture, new SoftReference<>(audit));
        }
        return audit.stream().findFirst();
    }
}
