package kraftaudit.audit.output.evidence;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Gives the recorded files and the files found now keys that are equal for the same file. A name depends on how the PATHs were
 * given: it can begin with further folders, and a folder in it can be an archive.
 */
final class Alignment {
    private static final Pattern ARCHIVE_ENDING = Pattern.compile("(?i)\\.(tar(\\.[a-z0-9]{2,4})?|t[gx]z|tbz2?|zip|7z)(?=/|$)");

    private SortedMap<String, EvidenceFile> recorded;
    private SortedMap<String, EvidenceFile> found;

    /** Takes the keys that pair the most files, and of those the ones closest to the names. */
    Alignment(List<EvidenceFile> recordedFiles, List<EvidenceFile> foundFiles) {
        long most = -1;
        List<SortedMap<String, EvidenceFile>> foundWays = ways(foundFiles);
        for (SortedMap<String, EvidenceFile> recordedWay : ways(recordedFiles)) {
            for (SortedMap<String, EvidenceFile> foundWay : foundWays) {
                long paired = recordedWay.keySet().stream().filter(foundWay::containsKey).count();
                if (paired > most) {
                    most = paired;
                    recorded = recordedWay;
                    found = foundWay;
                }
            }
        }
    }

    SortedMap<String, EvidenceFile> recorded() {
        return recorded;
    }

    SortedMap<String, EvidenceFile> found() {
        return found;
    }

    /** The folders above a key. */
    static Stream<String> folders(String key) {
        return IntStream.range(0, key.length()).filter(i -> key.charAt(i) == '/').mapToObj(i -> key.substring(0, i));
    }

    private static List<SortedMap<String, EvidenceFile>> ways(List<EvidenceFile> files) {
        SortedMap<String, EvidenceFile> named = new TreeMap<>();
        SortedMap<String, EvidenceFile> unpacked = new TreeMap<>();
        for (EvidenceFile file : files) {
            named.put(file.name(), file);
            unpacked.put(ARCHIVE_ENDING.matcher(file.name()).replaceAll(""), file);
        }
        List<SortedMap<String, EvidenceFile>> ways = withoutCommonFolders(named);
        // If an archive lies beside its unpacked contents, only the real names tell the two apart.
        if (unpacked.size() == named.size() && !unpacked.keySet().equals(named.keySet())) {
            ways.addAll(withoutCommonFolders(unpacked));
            inPlace(named).ifPresent(moved -> ways.addAll(withoutCommonFolders(moved)));
        }
        return ways;
    }

    /** As if each archive had been unpacked into the folder in which it lies. Empty if files would overwrite each other. */
    private static Optional<SortedMap<String, EvidenceFile>> inPlace(SortedMap<String, EvidenceFile> named) {
        SortedMap<String, EvidenceFile> files = new TreeMap<>();
        for (EvidenceFile file : named.values()) {
            boolean isOpenedArchive = !named.subMap(file.name() + "/", file.name() + "0").isEmpty();
            String key = Stream.of(file.name().split("(?<=/)"))
                .filter(part -> !part.endsWith("/") || !ARCHIVE_ENDING.matcher(part).find()).collect(Collectors.joining());
            if (!isOpenedArchive && files.put(key, file) != null) {
                return Optional.empty();
            }
        }
        return Optional.of(files);
    }

    /** The files as they are, then without each further folder that holds all of them. */
    private static List<SortedMap<String, EvidenceFile>> withoutCommonFolders(SortedMap<String, EvidenceFile> files) {
        List<SortedMap<String, EvidenceFile>> ways = new ArrayList<>(List.of(files));
        if (files.isEmpty()) {
            return ways;
        }
        for (String folder : folders(files.lastKey()).toList()) {
            SortedMap<String, EvidenceFile> inside = new TreeMap<>();
            files.subMap(folder + "/", folder + "0").forEach((key, file) -> inside.put(key.substring(folder.length() + 1), file));
            // An archive is listed beside its contents.
            long above = Stream.concat(folders(folder), Stream.of(folder)).filter(files::containsKey).count();
            if (inside.size() + above == files.size()) {
                ways.add(inside);
            }
        }
        return ways;
    }
}
