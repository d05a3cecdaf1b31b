package kraftaudit.audit.views.logs;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import tools.jackson.databind.node.JsonNodeFactory;

/** What other programs make of Kafka's output, after their documented formats. Each keeps the number of lines but CRI_PARTS. */
public enum Wrapper {
    COMPOSE, COMPOSE_COLOURS, COMPOSE_TIMESTAMPS, DOCKER_TIMESTAMPS, DOCKER_JSON, KUBECTL_PREFIX, CRI, CRI_PARTS, JOURNAL,
    JOURNAL_ISO, JOURNAL_JSON, RSYSLOG, WINDOWS, POWERSHELL, DOCKER_DESKTOP, DOCKER_DESKTOP_BAR, QUOTED, INDENTED;

    /** @param zone of the times in the log */
    public byte[] wrap(String log, ZoneOffset zone) {
        StringBuilder wrapped = new StringBuilder(this == POWERSHELL || this == WINDOWS ? "\ufeff" : "");
        Instant time = Instant.EPOCH;
        for (String line : log.lines().toList()) {
            if (line.startsWith("[20")) {
                time = LocalDateTime.parse(line.substring(1, 24).replace(' ', 'T').replace(',', '.')).toInstant(zone)
                    .plusNanos(1_234_567);
            }
            wrapped.append(line(line, time, zone)).append('\n');
        }
        return wrapped.toString().getBytes(this == POWERSHELL ? StandardCharsets.UTF_16LE : StandardCharsets.UTF_8);
    }

    private String line(String line, Instant time, ZoneOffset zone) {
        String program = " kafka-1 kafka-server-start.sh[100]: ";
        int half = line.length() / 2;
        return switch (this) {
            case COMPOSE -> "kafka-1  | " + line;
            case COMPOSE_COLOURS -> "\u001b[36mkafka_1      |\u001b[0m " + line;
            case COMPOSE_TIMESTAMPS -> "kafka-1  | " + time + " " + line;
            case DOCKER_TIMESTAMPS -> time + " " + line;
            case DOCKER_JSON -> JsonNodeFactory.instance.objectNode().put("log", line + "\n").put("stream", "stdout")
                .put("time", time.toString()).toString();
            case KUBECTL_PREFIX -> "[pod/my-cluster-kafka-1/kafka] " + line;
            case CRI -> time + " stdout F " + line;
            case CRI_PARTS -> time + " stdout P " + line.substring(0, half) + "\n" + time + " stdout F " + line.substring(half);
            case JOURNAL -> format("MMM dd HH:mm:ss", time, zone) + program + line.replace("\t", "        ");
            case JOURNAL_ISO -> format("uuuu-MM-dd'T'HH:mm:ssZ", time, zone) + program + line.replace("\t", "        ");
            case JOURNAL_JSON -> JsonNodeFactory.instance.objectNode().put("__REALTIME_TIMESTAMP", time.toEpochMilli() + "000")
                .put("_HOSTNAME", "kafka-1").put("SYSLOG_IDENTIFIER", "kafka").put("_PID", "100").put("MESSAGE", line).toString();
            case RSYSLOG -> format("uuuu-MM-dd'T'HH:mm:ss.SSSSSSxxx", time, zone) + program + line.replace("\t", "#011");
            case DOCKER_DESKTOP -> format("uuuu-MM-dd HH:mm:ss ", time, ZoneOffset.ofHours(9)) + line;
            case DOCKER_DESKTOP_BAR -> format("uuuu-MM-dd HH:mm:ss.SSS | ", time, ZoneOffset.ofHours(9)) + line;
            case QUOTED -> "> > " + line;
            case INDENTED -> "    " + line.replace("\t", "    ");
            case WINDOWS, POWERSHELL -> line + "\r";
        };
    }

    private static String format(String pattern, Instant time, ZoneOffset zone) {
        return DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH).format(time.atOffset(zone));
    }
}
