package kraftaudit.replay.raft;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.function.Consumer;
import org.apache.kafka.common.utils.Time;

/** The server.log of a simulated node, in Kafka's own layout. */
final class ServerLog {
    static final DateTimeFormatter STAMP = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss,SSS").withZone(ZoneOffset.UTC);

    private final Time clock;
    private final String dataFolder;
    private final Consumer<String> listener;
    private final StringBuilder text = new StringBuilder();
    private long modified;

    /** @param listener gets each message */
    ServerLog(Time clock, Path dataFolder, Consumer<String> listener) {
        this.clock = clock;
        this.dataFolder = dataFolder.toString();
        this.listener = listener;
    }

    void add(String level, String logger, String message, Throwable error) {
        modified = clock.milliseconds();
        text.append('[').append(STAMP.format(Instant.ofEpochMilli(modified))).append("] ").append(level).append(' ')
            .append(message.replace(dataFolder, Disk.MOUNT_POINT)).append(" (").append(logger).append(")\n");
        if (error != null) {
            text.append(error).append('\n');
        }
        listener.accept(message);
    }

    void info(String logger, String message) {
        add("INFO", logger, message, null);
    }

    boolean isEmpty() {
        return text.isEmpty();
    }

    void copyTo(Path file, boolean inWholeSeconds) throws IOException {
        Files.createDirectories(file.getParent());
        CharSequence copied = inWholeSeconds ? text.toString().replaceAll("(?m)^(\\[[-0-9 :]{19}),[0-9]{3}]", "$1]") : text;
        Files.setLastModifiedTime(Files.writeString(file, copied), FileTime.fromMillis(modified));
    }
}
