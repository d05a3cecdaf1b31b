package kraftaudit.audit.collect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import kraftaudit.audit.cli.Ran;
import kraftaudit.written.RotatingLog;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A collected folder gives the same answers as Kafka's own files, however it is copied, and a finished month does so by itself.
 * The histories pass hour by hour across the end of a month; every tenth one spans a whole month. The seed chooses the
 * time zone, the rotation, the events, the rounds and the kills of the collectors.
 */
class CollectedAnswersTest {
    /** These name copies and files, or count them. */
    private static final Set<String> ABOUT_FILES = Set.of("evidence", "effective_evidence", "details", "file", "line");

    @TempDir
    private Path folder;

    static LongStream seeds() {
        long first = Long.getLong("seed", 1);
        return LongStream.range(first, first + Long.getLong("histories", 20));
    }

    @Slow
    @ParameterizedTest
    @MethodSource("seeds")
    void theAnswersAreThoseOfKafkasOwnFiles(long seed) throws Exception {
        SplittableRandom random = new SplittableRandom(seed);
        LocalDate firstDay = LocalDate.of(2024, 1 + random.nextInt(12), 1);
        LocalDate endDay = firstDay.plusMonths(seed % 10 == 4 ? 1 : 0);
        Instant start = firstDay.atStartOfDay().toInstant(ZoneOffset.UTC).minusSeconds(random.nextInt(90_000, 200_000));
        Instant end = endDay.atStartOfDay().toInstant(ZoneOffset.UTC).plusSeconds(random.nextInt(4000, 100_000));
        RotatingLog.Way rotation = RotatingLog.Way.values()[Math.floorMod(seed + 1, RotatingLog.Way.values().length)];
        try (CalendarQuorum quorum = new CalendarQuorum(folder, start, ZoneOffset.ofHours(random.nextInt(-8, 10)), rotation)) {
            run(quorum, end, random);
            Path own = quorum.writeOwnFiles();
            List<Map<String, String>> expected = answers(own);
            assertEquals("PASS", rows(own, "check").get(0).get("verdict"), () -> Ran.run("check", "" + own).out());
            assertIterableEquals(expected, answers(quorum.evidence()));
            assertIterableEquals(expected, answers(downloaded(quorum.evidence(), "", random)));
            assertIterableEquals(expected, answers(zipped(quorum.evidence())));

            LocalDate lastDay = endDay.minusDays(1);
            LocalDate since = lastDay.isBefore(firstDay) ? lastDay : firstDay;
            String[] period = {"check", "--since", "" + since, "--until", "" + lastDay};
            assertIterableEquals(rows(own, period),
                rows(downloaded(quorum.evidence(), YearMonth.from(lastDay) + "/", random), period));
        }
    }

    private static void run(CalendarQuorum quorum, Instant end, SplittableRandom random) throws Exception {
        quorum.collectAll();
        for (int hour = 1; quorum.now().isBefore(end); hour++) {
            Instant nextHour = quorum.now().truncatedTo(ChronoUnit.HOURS).plus(1, ChronoUnit.HOURS);
            quorum.idleUntil(nextHour.plusMillis(random.nextInt(500)));
            boolean isNearMonthEnd = nextHour.plus(12, ChronoUnit.HOURS).atOffset(ZoneOffset.UTC).getDayOfMonth() == 1;
            switch (random.nextInt(isNearMonthEnd ? 10 : 100)) {
                case 0 -> quorum.elect();
                case 1 -> quorum.restartFollower(random.nextBoolean());
                case 2 -> quorum.lose("noop");
                case 3 -> quorum.addAndRemoveVoter();
                case 4 -> quorum.killCollectors();
                default -> { }
            }
            for (int node : CalendarQuorum.NODES) {
                if (hour % 10 == 0 || isNearMonthEnd && random.nextBoolean()) {
                    quorum.collect(node);
                }
            }
        }
        quorum.idleUntil(quorum.now().plusSeconds(60));
        quorum.collectAll();
    }

    private static List<Map<String, String>> answers(Path input) throws Exception {
        return Stream.of(rows(input, "check"), rows(input, "check", "--history"), rows(input, "voters", "--changes"),
            rows(input, "logs")).flatMap(List::stream).toList();
    }

    private static List<Map<String, String>> rows(Path input, String... question) throws Exception {
        Ran ran = Ran.onLoaded(Stream.concat(Stream.of(question), Stream.of("--format", "csv", "" + input))
            .toArray(String[]::new));
        assertTrue(ran.code() <= 1, ran.err());
        List<Map<String, String>> rows = ran.csv().stream().map(row -> row.toMap()).toList();
        rows.forEach(row -> row.keySet().removeAll(ABOUT_FILES));
        return rows;
    }

    /** As from an object store: with arbitrary times, and without empty files and folders or the work folder. */
    private Path downloaded(Path evidence, String month, SplittableRandom random) throws IOException {
        Path copy = Files.createTempDirectory(folder, "downloaded");
        for (String name : names(evidence)) {
            if (name.contains(month) && !name.contains("/.") && Files.size(evidence.resolve(name)) > 0) {
                Files.createDirectories(copy.resolve(name).getParent());
                Files.setLastModifiedTime(Files.copy(evidence.resolve(name), copy.resolve(name)),
                    FileTime.fromMillis(random.nextLong(2_000_000_000_000L)));
            }
        }
        return copy;
    }

    private Path zipped(Path evidence) throws IOException {
        Path archive = folder.resolve("evidence.zip");
        try (ZipOutputStream zip = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(archive)))) {
            for (String name : names(evidence)) {
                zip.putNextEntry(new ZipEntry(name));
                Files.copy(evidence.resolve(name), zip);
            }
        }
        return archive;
    }

    private static List<String> names(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            return files.filter(Files::isRegularFile).map(file -> root.relativize(file).toString()).sorted().toList();
        }
    }
}
