package kraftaudit.reader.collect;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The months of a collector's folder. They are in UTC. */
public final class Months {
    static final String NAME = "[0-9]{4}-(?:0[1-9]|1[0-2])";
    /** How long a month stays open for a node that writes no record, or for text logs that cannot be collected. */
    static final Duration LONGEST_WAIT = Duration.ofDays(1);
    private static final Pattern FOLDER = Pattern.compile(NAME);
    private static final Pattern TEXT_LOG = Pattern.compile("(.*?)(?:node[0-9]*/)?logs/[^/]+\\." + NAME + "-[0-9T]{9}Z[^/]*");
    private static final Pattern FOLDER_OR_ARCHIVE = Pattern.compile(NAME + "(\\.[a-z0-9.]+)?/");

    private Months() {
    }

    static YearMonth of(Instant time) {
        return YearMonth.from(time.atOffset(ZoneOffset.UTC));
    }

    static Optional<YearMonth> named(Path folder) {
        return Optional.of(String.valueOf(folder.getFileName())).filter(FOLDER.asMatchPredicate()).map(YearMonth::parse);
    }

    static Instant start(YearMonth month) {
        return month.atDay(1).atStartOfDay().toInstant(ZoneOffset.UTC);
    }

    /** Exclusive. */
    static Instant end(YearMonth month) {
        return start(month.plusMonths(1));
    }

    /** Whether a log that ends at this time looks like a finished month. */
    public static boolean isNearEnd(long timestamp) {
        Instant time = Instant.ofEpochMilli(timestamp);
        return timestamp > 0 && !of(time.minus(1, ChronoUnit.MINUTES)).equals(of(time.plus(1, ChronoUnit.MINUTES)));
    }

    static boolean isOverdue(YearMonth month, Instant now) {
        return !now.isBefore(end(month).plus(LONGEST_WAIT));
    }

    static NavigableSet<YearMonth> in(Path root) throws IOException {
        return folders(root).stream().flatMap(folder -> named(folder).stream()).collect(Collectors.toCollection(TreeSet::new));
    }

    /** The copies in a month's folder. Those of each node are in the order in which they began. */
    static List<Path> copies(Path month) throws IOException {
        List<Path> copies = new ArrayList<>();
        for (Path node : folders(month)) {
            folders(node).stream().filter(copy -> Files.exists(copy.resolve(CollectedNotes.FILE))).forEach(copies::add);
        }
        return copies;
    }

    static List<Path> folders(Path parent) throws IOException {
        try (Stream<Path> entries = Files.list(parent)) {
            return entries.filter(Files::isDirectory).sorted().toList();
        } catch (UncheckedIOException failure) {
            throw failure.getCause();
        }
    }

    /** The files at any depth, sorted. */
    static List<Path> files(Path folder) throws IOException {
        try (Stream<Path> entries = Files.walk(folder)) {
            return entries.filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)).sorted().toList();
        } catch (UncheckedIOException failure) {
            throw failure.getCause();
        }
    }

    /** The name of a file in its month's journal and seal. */
    static String nameIn(Path month, Path file) {
        return month.relativize(file).toString().replace(File.separatorChar, '/');
    }

    /** For a collected copy, a folder name that is the same for all copies that its collector made of that node. */
    public static String nodeFolder(String copy) {
        return FOLDER_OR_ARCHIVE.matcher(copy.substring(0, copy.lastIndexOf('/') + 1)).replaceAll("");
    }

    /** For a collected text log, a folder name that is the same in all months of its collector. */
    public static Optional<String> commonFolder(String textLog) {
        Matcher name = TEXT_LOG.matcher(textLog);
        return name.matches() ? Optional.of(FOLDER_OR_ARCHIVE.matcher(name.group(1)).replaceAll("") + "logs/") : Optional.empty();
    }
}
