package kraftaudit.bench;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import kraftaudit.reader.archive.TemporaryFolder;

/**
 * Times {@code check} on a quarter of daily archives beside {@code gzip -dc}, and measures its temporary space with {@code du}.
 * Segments grow and roll, and checkpoints come and go, as under Kafka's default retention. It fails if the answer differs from
 * that for the unpacked copies, or needs too much space or memory.
 */
public final class QuarterCheck {
    private static final long MOST_BYTES = 4_000_000_000L;
    private static final String UNPACK = "cd \"$1\" && for archive in */*.tar.gz; do day=\"$2/${archive%/*}\";"
        + " mkdir -p \"$day\" && tar xzf \"$archive\" -C \"$day\" || exit 2; done";

    private QuarterCheck() {
    }

    /** @param args the launcher, a folder with room for 35 GB, and the number of days (90) */
    public static void main(String[] args) throws Exception {
        Path folder = Files.createDirectories(Path.of(args[1]).toAbsolutePath());
        Path archives = DailyCaptures.ofThreeControllers(folder, args.length > 2 ? Integer.parseInt(args[2]) : 90);
        boolean passed;
        try (TemporaryFolder work = TemporaryFolder.ofOwner(folder, "work-")) {
            passed = measure(args[0], archives, work.path());
        }
        System.exit(passed ? 0 : 1);
    }

    private static boolean measure(String launcher, Path archives, Path work) throws Exception {
        long begun = System.nanoTime();
        shell("gzip -dc \"$1\"/*/*.tar.gz >/dev/null", archives, work);
        double gzip = (System.nanoTime() - begun) / 1e9;

        begun = System.nanoTime();
        Process check = check(launcher, archives, work.resolve("packed.json"));
        long mostBytes = temporaryBytes(check, work);
        double seconds = (System.nanoTime() - begun) / 1e9;
        System.out.printf(Locale.ROOT, "gzip -dc %.1f s; check %.1f s (%.2f times), with %.2f GB of temporary space%n", gzip,
            seconds, seconds / gzip, mostBytes / 1e9);

        long voters = temporaryBytes(start(work.resolve("voters.txt"), launcher, "voters", archives.toString()), work);
        long report = temporaryBytes(start(work.resolve("report.txt"), launcher, "check", "--output",
            work.resolve("report").toString(), archives.toString()), work);
        System.out.printf(Locale.ROOT, "voters needs %.2f GB, and check --output %.2f GB%n", voters / 1e9, report / 1e9);

        shell(UNPACK, archives, work.resolve("unpacked"));
        check(launcher, work.resolve("unpacked"), work.resolve("unpacked.json")).waitFor();
        boolean same = check.exitValue() <= 1
            && answer(work.resolve("packed.json")).equals(answer(work.resolve("unpacked.json")));
        System.out.println("The answer for the unpacked copies " + (same ? "is the same." : "DIFFERS."));
        return same && Math.max(mostBytes, Math.max(voters, report)) <= MOST_BYTES;
    }

    private static long temporaryBytes(Process command, Path work) throws Exception {
        long most = 0;
        while (!command.waitFor(1, TimeUnit.SECONDS)) {
            most = Math.max(most, 1024 * Long.parseLong(shell("du -sk \"$1\" 2>/dev/null | cut -f1", work, work)));
        }
        if (command.exitValue() > 1) {
            throw new IOException("a command exited with " + command.exitValue());
        }
        return most;
    }

    /** The names of the archives are part of those of their files. */
    private static String answer(Path json) throws IOException {
        return Files.readString(json).replaceAll("controller-\\d\\.tar\\.gz/", "");
    }

    private static Process check(String launcher, Path copies, Path answer) throws IOException {
        return start(answer, launcher, "check", "--format", "json", copies.toString());
    }

    private static Process start(Path answer, String... words) throws IOException {
        ProcessBuilder command = new ProcessBuilder(words).inheritIO().redirectOutput(answer.toFile());
        command.environment().putAll(Map.of("JDK_JAVA_OPTIONS", "-Xmx1g", "TMPDIR", answer.getParent().toString()));
        return command.start();
    }

    private static String shell(String script, Path first, Path second) throws Exception {
        Process shell = new ProcessBuilder("sh", "-c", script, "sh", first.toString(), second.toString())
            .redirectError(ProcessBuilder.Redirect.INHERIT).start();
        String printed = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        if (shell.waitFor() != 0) {
            throw new IOException("failed: " + script);
        }
        return printed;
    }
}
