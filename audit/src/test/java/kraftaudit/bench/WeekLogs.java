package kraftaudit.bench;

import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.production.Agenda;
import kraftaudit.reader.capture.Decompressed;

/**
 * 1 GiB of text logs for the nodes of a generated week, in a file for each day. Each node starts as a real one did, and then
 * repeats what that one logged while it ran, with its warnings. The entries do not follow the story of the metadata log.
 */
final class WeekLogs {
    private static final Path REAL = Path.of("audit/src/test/logs/power-loss-after/node2/logs/server.log.xz");
    private static final String REAL_CLUSTER = "_PmkTccWaRrNq6G4qRJkZQ";
    private static final String FIRST_ENTRY = "Log4jController` MBean";
    private static final String STARTED = "Kafka Server started";
    private static final Pattern OWN_ID = Pattern.compile("([iI]d=|id = |broker[ =]|\\[\\w+[ -])2\\b");
    private static final DateTimeFormatter STAMP =
        DateTimeFormatter.ofPattern("'['yyyy-MM-dd HH:mm:ss,SSS']'").withZone(ZoneOffset.UTC);
    private static final int STAMP_LENGTH = 25;
    private static final long BYTES = 1L << 30;
    private static final int DAYS = 7;
    private static final long FILE_MS = Duration.ofHours(165).toMillis() / DAYS;

    private final List<String> start = new ArrayList<>();
    private final List<String> running = new ArrayList<>();

    private WeekLogs(String real, Properties node) {
        String own = OWN_ID.matcher(real).replaceAll("$1" + node.getProperty("node.id"))
            .replace(REAL_CLUSTER, node.getProperty("cluster.id"))
            .replaceAll("startTimeMs: [0-9]+", "startTimeMs: " + Agenda.START);
        boolean runs = false;
        for (String entry : own.split("(?m)^(?=\\[[0-9]{4}-)")) {
            runs &= !entry.contains(FIRST_ENTRY);
            if (runs) {
                running.add(entry.substring(STAMP_LENGTH));
            } else if (running.isEmpty()) {
                start.add(entry.substring(STAMP_LENGTH));
            }
            runs |= entry.contains(STARTED);
        }
    }

    /** The folder of the logs, which is written the first time. */
    static Path of(Path week) throws IOException {
        Path folder = Path.of(week + "-logs");
        if (Files.exists(folder)) {
            return folder;
        }
        Path unfinished = Path.of(folder + ".part");
        try (InputStream in = Decompressed.of(Files.newInputStream(REAL)); Stream<Path> listed = Files.list(week)) {
            String real = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            List<Path> nodes = listed.toList();
            for (Path node : nodes) {
                Properties identity = new Properties();
                try (InputStream meta = Files.newInputStream(node.resolve("meta.properties"))) {
                    identity.load(meta);
                }
                new WeekLogs(real, identity).write(unfinished.resolve(node.getFileName()), BYTES / nodes.size() / DAYS);
            }
        }
        return Files.move(unfinished, folder);
    }

    /** A folder with each node's settings. Their passwords have all the lengths for which {@code redact} searches separately. */
    static Path settingsOf(Path week) throws IOException {
        Path folder = Path.of(week + "-settings");
        for (String node : week.toFile().list()) {
            String[] roleAndId = node.split("-");
            Files.write(Files.createDirectories(folder.resolve(node)).resolve("server.properties"), List.of(
                "node.id=" + roleAndId[1], "process.roles=" + roleAndId[0], "ssl.keystore.password=Zq7xMadeUp-" + node,
                "ssl.truststore.password=changeit", "listener.name.internal.plain.sasl.jaas.config="
                    + "org.apache.kafka.common.security.plain.PlainLoginModule required user_admin=\"s3cr\";"));
        }
        return folder;
    }

    private void write(Path folder, long fileLength) throws IOException {
        Files.createDirectories(folder);
        int next = 0;
        for (int day = 0; day < DAYS; day++) {
            long first = Agenda.START + day * FILE_MS;
            String date = Instant.ofEpochMilli(first).atZone(ZoneOffset.UTC).toLocalDate().toString();
            try (Writer out = Files.newBufferedWriter(folder.resolve(day == DAYS - 1 ? "server.log" : "server.log." + date))) {
                for (String entry : day == 0 ? start : List.<String>of()) {
                    out.write(STAMP.format(Instant.ofEpochMilli(first)) + entry);
                }
                for (long written = 0; written < fileLength; next++) {
                    String entry = running.get(next % running.size());
                    out.write(STAMP.format(Instant.ofEpochMilli(first + FILE_MS * written / fileLength)) + entry);
                    written += STAMP_LENGTH + entry.length();
                }
            }
        }
    }
}
