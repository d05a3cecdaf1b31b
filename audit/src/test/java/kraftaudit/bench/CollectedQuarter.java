package kraftaudit.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.files.TemporaryFolder;
import kraftaudit.production.Production;
import kraftaudit.production.Quarter;
import kraftaudit.reader.collect.Collector;

/**
 * Lets the collector follow three generated controllers for a quarter, under Kafka's default retention. It then times
 * {@code check} on that folder with a heap of 1 GiB, beside {@code sha256sum}, and fails if a verdict or a limit is missed.
 */
public final class CollectedQuarter {
    private static final long MOST_BYTES = 5_000_000_000L;
    private static final double CHECK_LIMIT = 0.5;
    private static final double REPORT_LIMIT = 1.5;

    private CollectedQuarter() {
    }

    /** @param args the launcher, a folder with room for 7 GB, and the number of days (90) */
    public static void main(String[] args) throws Exception {
        Path folder = Files.createDirectories(Path.of(args[1]).toAbsolutePath());
        Path collected = collect(folder, args.length > 2 ? Integer.parseInt(args[2]) : 90);
        long bytes;
        try (Stream<Path> files = Files.walk(collected)) {
            bytes = files.filter(Files::isRegularFile).mapToLong(file -> file.toFile().length()).sum();
        }
        System.out.printf(Locale.ROOT, "The folder has %.2f GB.%n", bytes / 1e9);
        // This run fills the page cache, and lets the launcher prepare its start.
        seconds(args[0], "check", collected.toString());
        double hashing = seconds("find", collected.toString(), "-type", "f", "-exec", "sha256sum", "{}", "+");
        double check = seconds(args[0], "check", collected.toString());
        System.out.printf(Locale.ROOT, "sha256sum %.1f s; check %.1f s (%.2f times)%n", hashing, check, check / hashing);
        double report;
        try (TemporaryFolder work = TemporaryFolder.of(folder, "work-")) {
            report = seconds(args[0], "check", "--output", work.path().resolve("report").toString(), collected.toString());
        }
        System.out.printf(Locale.ROOT, "check --output %.1f s (%.2f times)%n", report, report / hashing);
        System.exit(bytes <= MOST_BYTES && check < CHECK_LIMIT * hashing && report < REPORT_LIMIT * hashing ? 0 : 1);
    }

    private static Path collect(Path folder, int days) throws Exception {
        Path live = folder.resolve("live-" + days);
        Path collected = folder.resolve("collected-" + days);
        if (!Files.exists(Path.of(live + ".truth.json"))) {
            try (Collector collector = new Collector(collected, List.of(live), Optional.empty())) {
                Quarter.runLive(live, Production.settings("usual"), days,
                    now -> collector.collect(now).forEach(notice -> System.out.println(notice.text())));
            }
        }
        return collected;
    }

    private static double seconds(String... command) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command).inheritIO().redirectOutput(ProcessBuilder.Redirect.DISCARD);
        builder.environment().put("JDK_JAVA_OPTIONS", "-Xmx1g");
        long begun = System.nanoTime();
        if (builder.start().waitFor() != 0) {
            throw new IOException("did not pass: " + String.join(" ", command));
        }
        return (System.nanoTime() - begun) / 1e9;
    }
}
