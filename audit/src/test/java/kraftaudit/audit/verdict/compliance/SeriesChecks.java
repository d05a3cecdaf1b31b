package kraftaudit.audit.verdict.compliance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.stream.Stream;
import kraftaudit.audit.PackedCaptures;
import kraftaudit.audit.cli.Ran;

/** Runs {@code check} on some copies of a cluster that was copied several times. */
public final class SeriesChecks {
    /** For a test that is about something else than the witnesses. */
    public static final String STATEMENT = " --accept unwitnessed=tested-elsewhere";

    private SeriesChecks() {
    }

    public static void assertVerdict(String verdict, String words, Ran ran) {
        assertEquals(verdict, ran.out().split(" ")[0], ran.out() + ran.err());
        assertTrue(ran.flat().contains(words), ran.out());
    }

    public static Ran check(String series, String glob, String options) throws IOException {
        Path root = PackedCaptures.named(series + "-series");
        PathMatcher wanted = root.getFileSystem().getPathMatcher("glob:{" + glob + "}");
        try (Stream<Path> all = Files.walk(root, 3)) {
            Stream<String> paths = all.filter(path -> wanted.matches(root.relativize(path))).sorted().map(Path::toString);
            return Ran.run(Stream.concat(Stream.of(("check " + options).split(" +")), paths).toArray(String[]::new));
        }
    }
}
