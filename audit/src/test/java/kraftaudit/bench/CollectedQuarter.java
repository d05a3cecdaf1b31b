package kraftaudit.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kraftaudit.production.Production;
import kraftaudit.production.Quarter;
import kraftaudit.reader.archive.TemporaryFolder;

/**
 * Lets the collector follow three generated controllers for a quarter, under Kafka's default retention. As in the README, each
 * has its own collector with {@code --logs}. It then times {@code check} on the folders with a heap of 1 GiB, beside
 * {@code sha256sum}, and fails if a verdict or a limit is missed.
 */
public final class CollectedQuarter {
    private static final long MOST_BYTES = 5_000_000_000L;
    private static final double CHECK_LIMIT = 1;
    private static final double REPORT_LIMIT = 1.5;

    private CollectedQuarter() {
    }

    /** @param args the launcher, a folder with room for 7 GB, and the number of days (90) */
    public static void main(String[] args) throws Exception {
        Path folder = Files.createDirectories(Path.of(args[1]).toAbsolutePath());
        Path collected = collect(folder, args.length > 2 ? Integer.parseInt(args[2]) : 90);
        long bytes = lengths(collected, file -> true).getSum();
        LongSummaryStatistics text = lengths(collected, file -> file.getParent().endsWith("logs"));
        System.out.printf(Locale.ROOT, "The folders have %.2f GB, with %.0f MB in %d text logs.%n", bytes / 1e9,
            text.getSum() / 1e6, text.getCount());
        // This run fills the page cache, and lets the launcher prepare its start.
        seconds(args[0], "check", collected.toString());
        double hashing = seconds("find", collected.toString(), "-type", "f", "-exec", "sha256sum", "{}", "+");
        double check = seconds(args[0], "check", collected.toString());
        System.out.printf(Locale.ROOT, "sha256sum %.1f s; check %.1f s (%.2f times)%n", hashing, check, check / hashing);
        double report;
        try (TemporaryFolder work = TemporaryFolder.ofOwner(folder, "work-")) {
            report = seconds(args[0], "check", "--output", work.path().resolve("report").toString(), collected.toString());
        }
        System.out.printf(Locale.ROOT, "check --output %.1f s (%.2f times)%n", report, report / hashing);
        double status = seconds(args[0], "collect", "--status", "--max-age", "36500d", collected.toString());
        System.out.printf(Locale.ROOT, "collect --status %.2f s%n", status);
        boolean isFast = check < CHECK_LIMIT * hashing && report < REPORT_LIMIT * hashing && status < 1;
        System.exit(bytes <= MOST_BYTES && isFast ? 0 : 1);
    }

    private static LongSummaryStatistics lengths(Path folder, Predicate<Path> wanted) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile).filter(wanted).mapToLong(file -> file.toFile().length())
                .summaryStatistics();
        }
    }

    private static Path collect(Path folder, int days) throws Exception {
        Path live = folder.resolve("live-" + days);
        Path collected = folder.resolve("collected-" + days);
        if (!Files.exists(Path.of(live + ".truth.json"))) {
            List<CollectedController> controllers = new ArrayList<>();
            for (int node = 1; node <= 3; node++) {
                controllers.add(new CollectedController(node, live, collected));
            }
            Quarter.runLive(live, Production.settings("usual"), days, now -> controllers.forEach(one -> one.collect(now)));
        }
        return collected;
    }

    static double seconds(String... command) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command).inheritIO().redirectOutput(ProcessBuilder.Redirect.DISCARD);
        builder.environment().put("JDK_JAVA_OPTIONS", "-Xmx1g");
        long begun = System.nanoTime();
        if (builder.start().waitFor() != 0) {
            throw new IOException("did not pass: " + String.join(" ", command));
        }
        return (System.nanoTime() - begun) / 1e9;
    }
}
