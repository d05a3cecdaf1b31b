package kraftaudit.audit.output.recover;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;
import kraftaudit.written.WrittenLog;

/** Turns a metadata log into one that Kafka has cleaned up to its newest checkpoint, and that ends within a transaction. */
final class HalfWrittenLog {
    private static final int OFFSET_DIGITS = 20;

    private HalfWrittenLog() {
    }

    static void make(Path log) throws IOException {
        Path segment = log.resolve("0".repeat(OFFSET_DIGITS) + ".log");
        byte[] bytes = Files.readAllBytes(segment);
        long checkpoint = newestCheckpoint(log);
        ByteBuffer batches = ByteBuffer.wrap(bytes);
        int from = -1;
        long end = 0;
        int epoch = 0;
        for (int at = 0; at < bytes.length; at += 12 + batches.getInt(at + 8)) {
            if (from < 0 && batches.getLong(at) >= checkpoint) {
                from = at;
            }
            epoch = batches.getInt(at + 12);
            end = batches.getLong(at) + batches.getInt(at + 23) + 1;
        }
        if (from < 0 || batches.getLong(from) != checkpoint) {
            throw new IllegalStateException("no batch begins at the end of checkpoint " + checkpoint);
        }
        byte[] open = WrittenLog.of("at " + end + " epoch " + epoch + "; begin; topic half").bytes();
        String name = "0".repeat(OFFSET_DIGITS - Long.toString(checkpoint).length()) + checkpoint + ".log";
        Files.write(log.resolve(name), join(Arrays.copyOfRange(bytes, from, bytes.length), open));
        try (Stream<Path> old = Files.list(log)) {
            for (Path file : old.filter(f -> f.getFileName().toString().matches("0{20}\\.(log|index|timeindex)")).toList()) {
                Files.delete(file);
            }
        }
    }

    private static byte[] join(byte[] first, byte[] second) {
        byte[] both = Arrays.copyOf(first, first.length + second.length);
        System.arraycopy(second, 0, both, first.length, second.length);
        return both;
    }

    private static long newestCheckpoint(Path log) throws IOException {
        try (Stream<Path> files = Files.list(log)) {
            return files.map(file -> file.getFileName().toString()).filter(name -> name.endsWith(".checkpoint"))
                .mapToLong(name -> Long.parseLong(name.substring(0, OFFSET_DIGITS))).max().orElseThrow();
        }
    }
}
