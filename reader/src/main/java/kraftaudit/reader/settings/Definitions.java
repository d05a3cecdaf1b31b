package kraftaudit.reader.settings;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** Kafka's definitions of settings and features. A release is named by its major and minor number, such as {@code 3.9}. */
public final class Definitions {
    /** The releases that the tables cover, oldest first. */
    public static final List<String> RELEASES = List.of("3.3", "3.4", "3.5", "3.6", "3.7", "3.8", "3.9", "4.0", "4.1", "4.2",
        "4.3", "4.4");

    private Definitions() {
    }

    /** The levels of a feature that a release supports. */
    public record Levels(int min, int max) {
        public boolean contains(int level) {
            return min <= level && level <= max;
        }
    }

    /** A line of a table, which holds from one release to another. */
    private record Row<T>(int first, int last, String name, T value) {
    }

    /** Read at the first use: most audits need no settings. */
    private static final class Settings {
        static final List<Row<Definition>> ROWS = new ArrayList<>();
        static final Map<String, SortedMap<String, Definition>> BY_RELEASE = new ConcurrentHashMap<>();

        static {
            for (String[] cells : rows(Definitions.class, "settings.tsv")) {
                Optional<String> byDefault = cells[4].startsWith("=") ? Optional.of(cells[4].substring(1)) : Optional.empty();
                List<String> limits = cells[5].isEmpty() ? List.of() : List.of(cells[5].split(" "));
                ROWS.add(row(cells, new Definition(cells[2], Definition.Type.valueOf(cells[3]), cells[4].equals("required"),
                    byDefault, limits)));
            }
        }
    }

    private static final class Features {
        static final List<Row<Levels>> ROWS = new ArrayList<>();

        static {
            for (String[] cells : rows(Definitions.class, "features.tsv")) {
                ROWS.add(row(cells, new Levels(Short.parseShort(cells[3]), Short.parseShort(cells[4]))));
            }
        }
    }

    /** Every definition of every release. A name occurs once for each change of its definition. */
    public static List<Definition> all() {
        return Settings.ROWS.stream().map(Row::value).toList();
    }

    /** The settings of a release, by name; none if the release is not covered. */
    public static SortedMap<String, Definition> settings(String release) {
        return Settings.BY_RELEASE.computeIfAbsent(release, name -> of(Settings.ROWS, name));
    }

    /** The levels that a release supports of each of its features, without the unstable ones. */
    public static SortedMap<String, Levels> features(String release) {
        return of(Features.ROWS, release);
    }

    private static <T> SortedMap<String, T> of(List<Row<T>> rows, String release) {
        int index = RELEASES.indexOf(release);
        SortedMap<String, T> byName = new TreeMap<>();
        for (Row<T> row : rows) {
            if (row.first() <= index && index <= row.last()) {
                byName.put(row.name(), row.value());
            }
        }
        return Collections.unmodifiableSortedMap(byName);
    }

    private static <T> Row<T> row(String[] cells, T value) {
        return new Row<>(RELEASES.indexOf(cells[0]), RELEASES.indexOf(cells[1]), cells[2], value);
    }

    /** The rows of a table that lies beside a class. */
    public static List<String[]> rows(Class<?> owner, String table) {
        try (InputStream in = owner.getResourceAsStream(table)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().filter(line -> !line.startsWith("#"))
                .map(line -> line.split("\t", -1)).toList();
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }
}
