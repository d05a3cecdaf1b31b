package kraftaudit.reader.capture;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import kraftaudit.reader.stored.RedactionMarks;

/** Lists one folder. The finder asks the file system about folders only here. */
interface FolderListing {
    /** Asks the real file system. */
    FolderListing SYSTEM = FolderListing::ofSystem;

    /** Sorts names by their UTF-8 bytes, so that the order depends on neither the locale nor the file system. */
    Comparator<String> NAME_ORDER = FolderListing::compareNames;

    /**
     * Everything in a folder, sorted by name.
     *
     * @throws IOException where the folder cannot be listed
     */
    List<Entry> list(Path folder) throws IOException;

    /** What an entry is. A link is not followed. */
    enum Type { FILE, FOLDER, LINK, SPECIAL, UNKNOWN }

    /**
     * @param name   last part of its path
     * @param length length of a file in bytes; 0 for everything else
     * @param reason for {@link Type#UNKNOWN}, why the system does not tell the type; otherwise empty
     */
    record Entry(Path path, String name, Type type, long length, String reason) {
    }

    private static int compareNames(String a, String b) {
        int shorter = Math.min(a.length(), b.length());
        for (int i = 0; i < shorter; i++) {
            if ((a.charAt(i) | b.charAt(i)) >= 0x80) {
                return Arrays.compareUnsigned(a.getBytes(StandardCharsets.UTF_8), b.getBytes(StandardCharsets.UTF_8));
            } else if (a.charAt(i) != b.charAt(i)) {
                return a.charAt(i) - b.charAt(i);
            }
        }
        return a.length() - b.length();
    }

    private static List<Entry> ofSystem(Path folder) throws IOException {
        List<Path> paths = new ArrayList<>();
        try (DirectoryStream<Path> stream = Files.newDirectoryStream(folder)) {
            stream.forEach(paths::add);
        } catch (DirectoryIteratorException failure) {
            throw failure.getCause();
        }
        return (paths.size() < FolderWalk.MANY ? paths.stream() : paths.parallelStream()).map(FolderListing::look)
            .sorted(Comparator.comparing(Entry::name, NAME_ORDER).thenComparing(Entry::path)).toList();
    }

    private static Entry look(Path path) {
        String name = nameOf(path);
        if (name.endsWith(RedactionMarks.UNREAD) || name.endsWith(RedactionMarks.LINK)) {
            // In a redacted copy, it stands for what the original had in this place.
            return new Entry(path, name.substring(0, name.lastIndexOf('.')), name.endsWith(RedactionMarks.LINK) ? Type.LINK
                : Type.UNKNOWN, 0, RedactionMarks.firstLine(path));
        }
        try {
            BasicFileAttributes found = Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            // A Windows junction is a folder and "other" at the same time. It is a link, and links are not followed.
            Type type = found.isSymbolicLink() ? Type.LINK
                : found.isOther() ? Type.SPECIAL
                : found.isDirectory() ? Type.FOLDER : Type.FILE;
            return new Entry(path, name, type, type == Type.FILE ? found.size() : 0, "");
        } catch (IOException failure) {
            return new Entry(path, name, Type.UNKNOWN, 0, SystemReason.of(failure));
        }
    }

    /**
     * The last part of a path as text. Java decodes names with the encoding of the locale. Names outside ASCII are decoded
     * here from their bytes as UTF-8 instead, so that every locale prints the same.
     */
    static String nameOf(Path path) {
        Path last = path.getFileName();
        if (last == null) {
            return "";
        }
        String text = last.toString();
        if (text.chars().allMatch(c -> c < 0x80)) {
            return text;
        }
        String raw = path.toUri().getRawPath();
        if (raw == null || raw.chars().anyMatch(c -> c >= 0x80)) {
            return text;
        }
        String trimmed = raw.endsWith("/") ? raw.substring(0, raw.length() - 1) : raw;
        return decode(trimmed.substring(trimmed.lastIndexOf('/') + 1));
    }

    /** Decodes percent-encoded bytes as UTF-8. Invalid bytes become U+FFFD. */
    private static String decode(String raw) {
        byte[] bytes = new byte[raw.length()];
        int length = 0;
        for (int i = 0; i < raw.length(); i++) {
            boolean escaped = raw.charAt(i) == '%' && i + 2 < raw.length();
            bytes[length++] = escaped ? (byte) Integer.parseInt(raw.substring(i + 1, i + 3), 16) : (byte) raw.charAt(i);
            i += escaped ? 2 : 0;
        }
        return new String(bytes, 0, length, StandardCharsets.UTF_8);
    }
}
