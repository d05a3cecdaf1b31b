package kraftaudit.bench;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import kraftaudit.production.Agenda;
import kraftaudit.production.Nodes;
import kraftaudit.reader.collect.Collector;
import kraftaudit.reader.collect.Notice;
import kraftaudit.written.ControllerLines;
import kraftaudit.written.RotatingLog;

/**
 * A generated controller with its text logs and its collector. The logs are rotated every hour, and do not follow the story of
 * the metadata log. They have the routine of a dedicated controller: a checkpoint every hour, and a report every minute, although
 * in Kafka only the leader writes that.
 */
final class CollectedController {
    private static final int HOURS_KEPT = 48;

    private final int node;
    private final Path data;
    private final Path logs;
    private final Path evidence;
    private final RotatingLog server;
    private final RotatingLog controller;
    private long minute;

    CollectedController(int node, Path live, Path collected) throws IOException {
        this.node = node;
        data = live.resolve(Nodes.name(node));
        logs = Path.of(live + "-logs", Nodes.name(node));
        evidence = collected.resolve("host" + node);
        server = new RotatingLog(logs.resolve("server.log"), ZoneOffset.UTC, RotatingLog.Way.HOURLY, HOURS_KEPT);
        controller = new RotatingLog(logs.resolve("controller.log"), ZoneOffset.UTC, RotatingLog.Way.HOURLY, HOURS_KEPT);
    }

    void collect(Instant now) {
        try (Collector collector = new Collector(evidence, List.of(data), Optional.of(logs), Optional.empty())) {
            logUntil(now);
            for (Notice notice : collector.collect(now)) {
                if (notice.kind() != Notice.Kind.EVENT) {
                    throw new IOException(notice.text());
                }
                System.out.println(notice.text());
            }
        } catch (IOException | Collector.Refused failure) {
            throw new IllegalStateException(failure);
        }
    }

    private void logUntil(Instant now) throws IOException {
        if (minute == 0) {
            Properties identity = new Properties();
            identity.load(new StringReader(Files.readString(data.resolve("meta.properties"))));
            server.write(time(), ControllerLines.start(node, identity.getProperty("cluster.id"), time()));
        }
        for (; time().isBefore(now); minute++) {
            controller.write(time(), ControllerLines.performance(node, minute));
            if (minute % 60 == 0) {
                server.write(time(), ControllerLines.checkpoint(node, minute, 1));
            }
        }
    }

    private Instant time() {
        return Instant.ofEpochMilli(Agenda.START).plus(Duration.ofMinutes(minute));
    }
}
