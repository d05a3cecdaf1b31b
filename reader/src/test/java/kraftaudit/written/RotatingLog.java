package kraftaudit.written;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.zip.GZIPOutputStream;

/** A text log on a simulated clock, which is rotated before the first line of a new hour or day. */
public final class RotatingLog {
    private static final DateTimeFormatter HEAD = DateTimeFormatter.ofPattern("'['uuuu-MM-dd HH:mm:ss,SSS'] INFO '", Locale.ROOT);

    private final Path file;
    private final ZoneOffset zone;
    private final Way way;
    private final int kept;
    private final Deque<Path> rotated = new ArrayDeque<>();
    private String period = "";

    public enum Way {
        /** Kafka's default. */
        HOURLY("uuuu-MM-dd-HH"),
        HOURLY_GZIP("uuuu-MM-dd-HH'.gz'"),
        DAILY_COPYTRUNCATE("uuuu-MM-dd");

        private final DateTimeFormatter suffix;

        Way(String suffix) {
            this.suffix = DateTimeFormatter.ofPattern(suffix, Locale.ROOT);
        }
    }

    /** @param kept how many rotated files stay */
    public RotatingLog(Path file, ZoneOffset zone, Way way, int kept) throws IOException {
        this.file = file;
        this.zone = zone;
        this.way = way;
        this.kept = kept;
        Files.createDirectories(file.getParent());
    }

    public void write(Instant time, List<String> messages) throws IOException {
        String current = way.suffix.format(time.atOffset(zone));
        if (!period.isEmpty() && !period.equals(current)) {
            rotate(Path.of(file + "." + period));
        }
        Files.write(file, messages.stream().map(HEAD.format(time.atOffset(zone))::concat).toList(), StandardOpenOption.CREATE,
            StandardOpenOption.APPEND);
        Files.setLastModifiedTime(file, FileTime.from(time));
        if (!period.equals(current)) {
            Files.setLastModifiedTime(file.getParent(), FileTime.from(time));
        }
        period = current;
    }

    private void rotate(Path to) throws IOException {
        FileTime modified = Files.getLastModifiedTime(file);
        if (way == Way.HOURLY) {
            Files.move(file, to);
        } else {
            OutputStream plain = Files.newOutputStream(to);
            try (OutputStream out = way == Way.HOURLY_GZIP ? new GZIPOutputStream(plain) : plain) {
                Files.copy(file, out);
            }
            Files.write(file, new byte[0]);
        }
        rotated.add(Files.setLastModifiedTime(to, modified));
        if (rotated.size() > kept) {
            Files.delete(rotated.remove());
        }
    }
}
