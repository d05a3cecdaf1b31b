package kraftaudit.reader.archive;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import kraftaudit.reader.ArchiveRefused;
import kraftaudit.reader.capture.Unpacker;

/**
 * What the temporary folder cannot show about unpacked entries. On disk, a part of a name is used as it is only if every file
 * system accepts it. Any other is stored under a number and shown under its own name, so that the machine's locale, reserved
 * names and long names make no difference.
 */
final class UnpackedNames {
    private static final Pattern TAKEN_EVERYWHERE = Pattern.compile("[A-Za-z0-9_.][A-Za-z0-9_.+()@ -]{0,99}");
    private static final Pattern RESERVED_ON_WINDOWS = Pattern.compile("(?i)(con|prn|aux|nul|com[0-9]|lpt[0-9])(\\..*)?|.*[. ]");

    private final Map<String, String> onDisk = new HashMap<>();
    private final Map<String, String> shown = new HashMap<>();
    private final Map<Path, Unpacker.Omitted> omitted = new HashMap<>();

    synchronized String onDisk(String part, Budget budget) throws ArchiveRefused {
        if (TAKEN_EVERYWHERE.matcher(part).matches() && !RESERVED_ON_WINDOWS.matcher(part).matches()) {
            return part;
        }
        if (!onDisk.containsKey(part)) {
            budget.remember(part);
            String number = "~unpacked~" + shown.size();
            shown.put(number, part);
            onDisk.put(part, number);
        }
        return onDisk.get(part);
    }

    synchronized String shown(String name) {
        return shown.getOrDefault(name, name);
    }

    synchronized void omit(Path place, Unpacker.Omitted what) {
        omitted.put(place, what);
    }

    /** An entry lies below this place, so it is a folder whatever else the archive said about it. */
    synchronized void enter(Path folder) {
        omitted.remove(folder);
    }

    synchronized Optional<Unpacker.Omitted> omitted(Path place) {
        return Optional.ofNullable(omitted.get(place));
    }
}
