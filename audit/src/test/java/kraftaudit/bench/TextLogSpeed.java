package kraftaudit.bench;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.reader.capture.Decompressed;

/**
 * {@code logs} beside {@code sha256sum}, on one server.log that repeats a real one day after day. Each day has three starts, two
 * kills and their errors, which is far more than a node in production has.
 */
public final class TextLogSpeed {
    private static final String REAL = "power-loss-after/node2/logs/server.log.xz";
    private static final LocalDate DAY = LocalDate.of(2026, 12, 26);
    private static final Pattern START_TIME = Pattern.compile("startTimeMs: ([0-9]+)");

    private TextLogSpeed() {
    }

    /** @param args the folder of the tests' logs, a folder for the input, the rounds, and the command that starts the product */
    public static void main(String[] args) throws IOException, InterruptedException {
        for (int gibibytes : List.of(1, 10)) {
            Path file = written(Path.of(args[0]), Path.of(args[1]), gibibytes);
            List<String> logs = Stream.concat(Stream.of(args).skip(3), Stream.of("logs", file.toString())).toList();
            List<Double> own = new ArrayList<>();
            List<Double> hashing = new ArrayList<>();
            for (int round = 0; round < Integer.parseInt(args[2]); round++) {
                own.add(seconds(logs));
                hashing.add(seconds(List.of("sha256sum", file.toString())));
            }
            System.out.printf(Locale.ROOT, "%d GiB of server.log: logs %.1f s with -Xmx256m, sha256sum %.1f s%n", gibibytes,
                Measured.median(own), Measured.median(hashing));
        }
    }

    static Path written(Path testLogs, Path captures, int gibibytes) throws IOException {
        Path file = captures.resolve("text-log-" + gibibytes).resolve("server.log");
        if (!Files.exists(file) || Files.size(file) < (long) gibibytes << 30) {
            write(testLogs.resolve(REAL), file, (long) gibibytes << 30);
        }
        return file;
    }

    private static double seconds(List<String> command) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command).redirectOutput(ProcessBuilder.Redirect.DISCARD);
        builder.environment().put("JDK_JAVA_OPTIONS", "-Xmx256m");
        long begun = System.nanoTime();
        int code = builder.start().waitFor();
        if (code != 0) {
            throw new IllegalStateException(command + " ended with " + code);
        }
        return (System.nanoTime() - begun) / 1e9;
    }

    private static void write(Path real, Path file, long length) throws IOException {
        String log;
        try (InputStream in = Decompressed.of(Files.newInputStream(real))) {
            log = new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
        Files.createDirectories(file.getParent());
        try (OutputStream out = Files.newOutputStream(file)) {
            for (long days = 0; days * log.length() < length; days++) {
                long later = days * 86_400_000;
                String moved = START_TIME.matcher(log.replace("[" + DAY, "[" + DAY.plusDays(days)))
                    .replaceAll(time -> "startTimeMs: " + (Long.parseLong(time.group(1)) + later));
                out.write(moved.getBytes(StandardCharsets.UTF_8));
            }
        }
    }
}
