package kraftaudit.audit.output.redact;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/** Renames the topics, users and listeners of a capture to words that look like the names of secrets, and are just as long. */
final class Renamed {
    private static final Map<String, String> WORDS = Map.of("orders", "user_o", "events", "secret", "clicks", "passwd",
        "payments", "password", "alice", "token", "admin", "user_", "CONTROLLER", "USER_TOKEN", "INTERNAL", "PASSWORD",
        "CLIENT", "SECRET");
    private static final Pattern WORD = Pattern.compile("(?<![A-Za-z_.])(?:" + String.join("|", WORDS.keySet()) + ")(?![a-z_])");
    private static final int PREFIX = 12;
    private static final int CHECKSUM_AT = 17;
    private static final int CHECKED_FROM = 21;

    private Renamed() {
    }

    static Path copy(Path original, Path renamed) throws IOException {
        try (Stream<Path> tree = Files.walk(original)) {
            for (Path file : tree.toList()) {
                Path target = renamed.resolve(renamed(original.relativize(file).toString()));
                if (Files.isDirectory(file)) {
                    Files.createDirectories(target);
                } else if (Files.isRegularFile(file) && (Files.size(file) < 1 << 20 || !file.toString().endsWith("index"))) {
                    byte[] bytes = Files.readAllBytes(file);
                    Files.write(target, file.toString().endsWith(".tar") ? bytes : content(bytes));
                    Files.setLastModifiedTime(target, Files.getLastModifiedTime(file));
                }
            }
        }
        return renamed;
    }

    private static String renamed(String text) {
        return WORD.matcher(text).replaceAll(word -> WORDS.get(word.group()));
    }

    /** Each batch whose checksum was right gets a new one. */
    private static byte[] content(byte[] before) {
        byte[] after = renamed(new String(before, StandardCharsets.ISO_8859_1)).getBytes(StandardCharsets.ISO_8859_1);
        ByteBuffer batches = ByteBuffer.wrap(after);
        for (int at = 0; at + CHECKED_FROM < after.length;) {
            long end = (long) at + PREFIX + batches.getInt(at + Long.BYTES);
            if (end <= at + CHECKED_FROM || end > after.length) {
                break;
            }
            if (checksum(before, at, (int) end) == batches.getInt(at + CHECKSUM_AT)) {
                batches.putInt(at + CHECKSUM_AT, checksum(after, at, (int) end));
            }
            at = (int) end;
        }
        return after;
    }

    private static int checksum(byte[] bytes, int from, int end) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes, from + CHECKED_FROM, end - from - CHECKED_FROM);
        return (int) checksum.getValue();
    }
}
