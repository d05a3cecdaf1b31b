package kraftaudit.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.production.Production;
import kraftaudit.production.Quarter;

/** The case folder of 9 and of 90 daily archives of a production controller, beside unpacking and hashing them. */
final class DailyCaptures {
    static final String UNIT = "90 days: tar and sha256sum";

    private static final int DAYS = 90;
    private static final String UNPACK = "for archive; do into=$(mktemp -d) && tar xzf \"$archive\" -C \"$into\""
        + " && find \"$into\" -type f -exec sha256sum {} + && rm -r \"$into\" || exit 2; done";

    private DailyCaptures() {
    }

    /** The commands to compare. The archives take 2 GB, and 9 GB of temporary files during an audit. */
    static Map<String, List<String>> group(String launcher, Path folder) throws IOException {
        Path quarter = folder.resolve("quarter");
        if (!Files.exists(folder.resolve("quarter.truth.json"))) {
            Quarter.main(quarter.toString(), Integer.toString(DAYS), "usual");
        }
        Map<String, List<String>> group = new LinkedHashMap<>();
        for (int days : List.of(DAYS / 10, DAYS)) {
            group.put(days + " days: tar and sha256sum", on(quarter, days, "sh", "-c", UNPACK, "sh"));
            group.put(days + " days: kraft-audit audit --with-access --output", on(quarter, days, "env",
                "JDK_JAVA_OPTIONS=-Xmx1g", launcher, "audit", "--with-access", "--overwrite", "--output", quarter + "-case"));
        }
        return group;
    }

    /** Daily archives of three controllers, each in an archive of its own. They take 6 GB, and unpack to 25 GB. */
    static Path ofThreeControllers(Path folder, int days) throws IOException {
        Path archives = folder.resolve("three-controllers-" + days);
        if (!Files.exists(Path.of(archives + ".truth.json"))) {
            Quarter.write(archives, Production.settings("usual"), List.of(1, 2, 3), IntStream.range(0, days),
                day -> Stream.of(day.toFile().listFiles()).parallel().forEach(node -> Quarter.pack(node.toPath())));
        }
        return archives;
    }

    private static List<String> on(Path quarter, int days, String... command) throws IOException {
        try (Stream<Path> archives = Files.list(quarter)) {
            return Stream.concat(Stream.of(command), archives.map(Path::toString).sorted().limit(days)).toList();
        }
    }
}
