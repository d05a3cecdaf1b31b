package kraftaudit.audit.facts.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/** The only partition of a topic with random settings, segments and timestamps, which Kafka's own classes wrote. */
record SeededPartition(String topic, Uuid id, Map<String, String> settings, boolean alone, long logStart, long highWatermark,
    long end, long activeBase, Optional<Long> cleanUpTo) {
    private static final long HOUR = 3_600_000;
    private static final long PRODUCER = 7;

    /** @param clean whether the log is closed before it is copied into the log directory */
    static SeededPartition write(int seed, boolean clean, Path scratch, Path logDirectory) throws IOException {
        Random random = new Random(seed * 7919L);
        String topic = "t" + seed;
        Uuid id = new Uuid(9, seed + 1);
        Map<String, String> settings = settings(random);
        Path folder = Files.createDirectories(scratch.resolve(topic + "-0"));
        Path copy = Files.createDirectories(logDirectory.resolve(topic + "-0"));
        boolean transactions = random.nextInt(3) == 0;
        UnifiedLog log = KafkaLog.open(folder, settings, id, 0, 0, true);
        fill(log, random, transactions);
        long end = log.logEndOffset();
        long activeBase = log.activeSegment().baseOffset();
        if (!clean) {
            copy(folder, copy);
        }
        log.close();
        if (clean) {
            copy(folder, copy);
        }
        boolean alone = random.nextInt(4) == 0;
        long highWatermark = alone || transactions || random.nextBoolean() ? end : random.nextLong(end + 1);
        long logStart = !transactions && random.nextInt(4) == 0 ? random.nextLong(highWatermark + 1) : 0;
        Optional<Long> cleanUpTo = random.nextInt(3) == 0 ? Optional.empty() : Optional.of(random.nextLong(end + 3));
        return new SeededPartition(topic, id, settings, alone, logStart, highWatermark, end, activeBase, cleanUpTo);
    }

    private static Map<String, String> settings(Random random) {
        Map<String, String> settings = new TreeMap<>(Map.of("segment.index.bytes", "600", "index.interval.bytes", "300",
            "segment.ms", Long.toString(Long.MAX_VALUE)));
        settings.put("cleanup.policy", List.of("delete", "delete", "compact", "compact,delete").get(random.nextInt(4)));
        maybe(settings, random, "retention.ms", random.nextInt(6) == 0 ? -1 : random.nextInt(200) * HOUR);
        maybe(settings, random, "retention.bytes", random.nextInt(4000));
        maybe(settings, random, "min.compaction.lag.ms", random.nextInt(150) * HOUR);
        maybe(settings, random, "max.compaction.lag.ms", (150 + random.nextInt(150)) * HOUR);
        if (random.nextBoolean()) {
            settings.put("min.cleanable.dirty.ratio", "0." + random.nextInt(10));
        }
        return settings;
    }

    private static void maybe(Map<String, String> settings, Random random, String key, long value) {
        if (random.nextBoolean()) {
            settings.put(key, Long.toString(value));
        }
    }

    private static void fill(UnifiedLog log, Random random, boolean transactions) throws IOException {
        long time = KafkaLog.NOW - (100 + random.nextInt(200)) * HOUR;
        int sequence = 0;
        boolean open = false;
        for (int batch = 1 + random.nextInt(25); batch > 0; batch--) {
            time += random.nextInt(12) * HOUR;
            long stamp = switch (random.nextInt(40)) {
                case 0 -> time + 9000 * HOUR;
                case 1 -> time / 1000;
                default -> time;
            };
            if (open && random.nextInt(6) == 0) {
                log.appendAsFollower(MemoryRecords.withEndTransactionMarker(log.logEndOffset(), stamp, 0, PRODUCER, (short) 0,
                    new EndTransactionMarker(ControlRecordType.COMMIT, 0)), 0);
                open = false;
            } else {
                boolean within = transactions && random.nextInt(5) == 0;
                MemoryRecordsBuilder builder = MemoryRecords.builder(ByteBuffer.allocate(512), (byte) 2, Compression.NONE,
                    TimestampType.CREATE_TIME, log.logEndOffset(), -1, within ? PRODUCER : -1, (short) (within ? 0 : -1),
                    within ? sequence++ : -1, within, 0);
                builder.append(stamp, new byte[1], new byte[random.nextInt(200)]);
                log.appendAsFollower(builder.build(), 0);
                open |= within;
            }
            if (random.nextInt(5) == 0) {
                log.roll();
            }
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.list(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(file.getFileName()));
            }
        }
    }
}
