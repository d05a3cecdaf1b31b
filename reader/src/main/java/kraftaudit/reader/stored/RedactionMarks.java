package kraftaudit.reader.stored;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The files that {@code redact} adds to its copy, so that the copy is never taken for the original. */
public final class RedactionMarks {
    /** Lies beside the metadata log of each log directory. Its first line is the same in all directories of one run. */
    public static final String NOTE = "kraft-audit-redacted.txt";
    /** Lies at the top of the copy, and says what was removed. It has the same first line. */
    public static final String SUMMARY = "REDACTED.txt";
    /** Lies beside the summary if the audit of the original has results that the copy cannot show. */
    public static final String ORIGINAL = "kraft-audit-original.json";
    /** The number is that of the rules by which the copy was written. */
    public static final String FIRST_WORDS = "kraft-audit redact 2 ";
    /** A file with this ending stands for one that could not be read, and has the reason. */
    public static final String UNREAD = ".kraft-audit-unread";
    /** A file with this ending stands for a symbolic link. */
    public static final String LINK = ".kraft-audit-link";
    /** Begins a file with settings, which is thus recognised under any name. */
    public static final String SETTINGS = "# kraft-audit redact: ";
    /** The first line of what stands for a Compose file, a manifest or an env file. */
    public static final String NODES = SETTINGS + "the nodes that this file described";
    /** Begins a file that stands for settings which the copy does not have. The reason follows on the same line. */
    public static final String NO_SETTINGS = SETTINGS + "not copied: ";
    /** Begins a line about a fault of the original settings. The key, what was expected and what was found follow, with tabs. */
    public static final String FAULT = SETTINGS + "fault:\t";
    private static final Pattern OF_ANY_RELEASE = Pattern.compile("kraft-audit redact [0-9]+ (unfinished)?");
    /** The first line until the copy is complete. Only the process that writes the copy may read it before that. */
    public static final String BEING_WRITTEN = FIRST_WORDS + "unfinished " + System.nanoTime();
    private static final int LONGEST = 1 << 20;

    private RedactionMarks() {
    }

    /** The first line of the note beside any of these files; empty if there is none. A damaged note still counts. */
    public static Optional<String> runOf(Stream<Path> files) {
        return files.map(file -> file.resolveSibling(NOTE)).distinct().filter(Files::isRegularFile).findFirst()
            .map(RedactionMarks::firstLine);
    }

    /** The summary of the copy that a file or folder belongs to. */
    public static Optional<Path> summaryAbove(Path inside) {
        return Stream.iterate(inside.toAbsolutePath(), Objects::nonNull, Path::getParent).map(folder -> folder.resolve(SUMMARY))
            .filter(summary -> OF_ANY_RELEASE.matcher(firstLine(summary)).lookingAt()).findFirst();
    }

    /** Whether a note or a summary with this first line is from another run that has not finished. */
    public static boolean isUnfinished(String firstLine) {
        Matcher mark = OF_ANY_RELEASE.matcher(firstLine);
        return mark.lookingAt() && mark.group(1) != null && !firstLine.equals(BEING_WRITTEN);
    }

    /** Whether a release before 0.8.0 wrote this first line. Those searched text for the forms of secrets, and missed some. */
    public static boolean isOutdated(String firstLine) {
        return firstLine.startsWith("kraft-audit redact 1 ");
    }

    public static String firstLine(Path file) {
        return lines(file).stream().findFirst().orElse("");
    }

    /** Empty if the file cannot be read. */
    public static List<String> lines(Path file) {
        if (!Files.isRegularFile(file)) {
            return List.of();
        }
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(LONGEST), StandardCharsets.UTF_8).lines().toList();
        } catch (IOException unreadable) {
            return List.of();
        }
    }
}
