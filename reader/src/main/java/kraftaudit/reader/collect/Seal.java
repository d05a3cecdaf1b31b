package kraftaudit.reader.collect;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.YearMonth;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.Hashes;
import kraftaudit.reader.stored.StoredFiles;

/**
 * The list of a finished month's files, in the format of {@code sha256sum}. Everything but the hashes is in comments.
 *
 * @param isLate whether the month lay unsealed for a while, so that the seal says nothing about its state when it ended
 */
public record Seal(YearMonth month, Instant made, boolean isLate, Optional<Link> previous, List<Entry> files) {
    static final String FILE = "SHA256SUMS";
    static final String HEADER = "# kraft-audit seal 1\n";
    private static final int LONGEST = 1 << 26;
    /** No part begins with a dot, so a name cannot lead out of its month. */
    private static final Pattern NAME = Pattern.compile("(?!.*/\\.)\\w[\\w./-]{0,250}");
    private static final Pattern HEAD = Pattern.compile(HEADER + "# month (" + Months.NAME + ")\n# sealed (\\S+)( late.*)?\n"
        + "# previous (?:none|(" + Months.NAME + ") ([0-9a-f]{64}))\n# files ([0-9]{1,9})\n");
    private static final Pattern ENTRY = Pattern.compile("# bytes ([0-9]{1,18})\n([0-9a-f]{64})  (.+)\n");

    /** A sealed month, with the SHA-256 of its list. */
    public record Link(YearMonth month, String sha256) {
        static Optional<Link> parse(String text) {
            return Optional.of(text).filter(any -> any.matches(Months.NAME + " [0-9a-f]{64}")).map(valid -> valid.split(" "))
                .map(words -> new Link(YearMonth.parse(words[0]), words[1]));
        }

        String text() {
            return month + " " + sha256;
        }
    }

    record Entry(String name, long length, String sha256) {
    }

    public static boolean isSeal(CapturedFile file) {
        try {
            return file.ownName().equals(FILE) && textOf(file.path()).flatMap(Seal::parse).isPresent();
        } catch (IOException unreadable) {
            return false;
        }
    }

    /** True for the name of every file that a collector writes. */
    static boolean canList(String name) {
        return NAME.matcher(name).matches();
    }

    static String checked(String name) {
        if (!canList(name)) {
            throw new IllegalArgumentException("not a file of a collector");
        }
        return name;
    }

    String text() {
        StringBuilder text = new StringBuilder(HEADER + "# month " + month + "\n# sealed " + made
            + (isLate ? " late: it shows the files as they were then, and not at the end of the month" : "")
            + "\n# previous " + previous.map(Link::text).orElse("none") + "\n# files " + files.size() + "\n");
        files.forEach(file -> text.append("# bytes " + file.length() + "\n" + file.sha256() + "  " + file.name() + "\n"));
        return text.toString();
    }

    /** Empty if the list is damaged or incomplete. */
    static Optional<Seal> parse(String text) {
        Matcher head = HEAD.matcher(text);
        if (!head.lookingAt()) {
            return Optional.empty();
        }
        try {
            List<Entry> files = ENTRY.matcher(text).results()
                .map(line -> new Entry(checked(line.group(3)), Long.parseLong(line.group(1)), line.group(2))).toList();
            Optional<Link> previous = Link.parse(head.group(4) + " " + head.group(5));
            Seal seal = new Seal(YearMonth.parse(head.group(1)), Instant.parse(head.group(2)), head.group(3) != null, previous,
                files);
            return files.size() == Integer.parseInt(head.group(6)) ? Optional.of(seal) : Optional.empty();
        } catch (DateTimeException | IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    static String hashOf(String text) {
        return Hashes.sha256(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    /** One character for each byte; empty if there is no such regular file. */
    static Optional<String> textOf(Path file) throws IOException {
        try {
            if (!Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS).isRegularFile()) {
                return Optional.empty();
            }
            try (InputStream in = StoredFiles.open(file)) {
                return Optional.of(new String(in.readNBytes(LONGEST), StandardCharsets.ISO_8859_1));
            }
        } catch (NoSuchFileException absent) {
            return Optional.empty();
        }
    }
}
