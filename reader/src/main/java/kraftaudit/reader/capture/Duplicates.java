package kraftaudit.reader.capture;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kraftaudit.reader.stored.StoredFiles;

/** Files and log directories that a capture has twice, or under the name that a browser or file manager gives to a duplicate. */
final class Duplicates {
    private Duplicates() {
    }

    /**
     * Decides about names like {@code NAME (1).log}. Such a file is read as {@code NAME.log} if there is none, and ignored if it
     * equals the file that is read. If the candidates differ, nothing says which is right, so they stay unread.
     */
    static List<CapturedFile> resolve(List<CapturedFile> files) {
        if (files.stream().noneMatch(file -> file.kind() == FileKind.ALMOST)) {
            return files;
        }
        Map<String, List<CapturedFile>> byOriginal = files.stream().collect(Collectors.groupingBy(Duplicates::original));
        return files.stream()
            .map(file -> file.kind() == FileKind.ALMOST ? resolve(file, byOriginal.get(original(file))) : file).toList();
    }

    private static CapturedFile resolve(CapturedFile file, List<CapturedFile> candidates) {
        String original = FileNames.original(file.ownName());
        FileKind kind = FileNames.file(original, true).kind();
        if (!kind.used() || original.equals(file.ownName())) {
            return file;
        }
        Optional<CapturedFile> proper = candidates.stream().filter(other -> other.ownName().equals(original)).findFirst();
        if (!proper.map(List::of).orElse(candidates).stream().allMatch(other -> sameBytes(file, other))) {
            return file;
        }
        CapturedFile read = proper.orElse(candidates.get(0));
        return file.equals(read) ? file.as(kind, "renamed when it was copied: read as " + original)
            : file.as(FileKind.FOREIGN, "the same bytes as " + read.ownName() + ": read once");
    }

    private static String original(CapturedFile file) {
        return file.name().substring(0, file.name().lastIndexOf('/') + 1) + FileNames.original(file.ownName());
    }

    /** Whether a directory adds nothing to another. Without meta.properties, equal files can be those of two nodes. */
    static boolean repeats(LogDirectory directory, LogDirectory other) {
        List<CapturedFile> ours = evidence(directory);
        List<CapturedFile> theirs = evidence(other);
        // Backwards, because meta.properties comes last and tells most directories apart.
        return directory.one(FileKind.META_PROPERTIES).isPresent() && ours.size() == theirs.size()
            && IntStream.iterate(ours.size() - 1, i -> i >= 0, i -> i - 1).allMatch(i -> same(ours.get(i), theirs.get(i)));
    }

    private static List<CapturedFile> evidence(LogDirectory directory) {
        return directory.files().stream().filter(file -> file.kind() != FileKind.FOREIGN).toList();
    }

    private static boolean same(CapturedFile one, CapturedFile other) {
        return one.kind() == other.kind() && one.ownName().equals(other.ownName()) && one.length() == other.length()
            && (one.kind() == FileKind.TOPIC_DIRECTORY ? sameListing(one, other) : one.length() == 0 || sameBytes(one, other));
    }

    private static boolean sameListing(CapturedFile one, CapturedFile other) {
        try {
            return lengths(one.path()).equals(lengths(other.path()));
        } catch (IOException unreadable) {
            return false;
        }
    }

    private static List<Map.Entry<String, Long>> lengths(Path folder) throws IOException {
        return FolderListing.SYSTEM.list(folder).stream().map(entry -> Map.entry(entry.name(), entry.length())).toList();
    }

    private static boolean sameBytes(CapturedFile one, CapturedFile other) {
        try {
            return one.length() == other.length() && Files.isRegularFile(other.path(), LinkOption.NOFOLLOW_LINKS)
                && StoredFiles.haveSameBytes(one.path(), other.path());
        } catch (IOException unreadable) {
            return false;
        }
    }
}
