package kraftaudit.audit.facts.disk;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.server.util.KafkaScheduler;
import org.apache.kafka.storage.internals.log.LogCleanerManager;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.apache.kafka.storage.internals.log.LogDirFailureChannel;
import org.apache.kafka.storage.internals.log.LogToClean;
import org.apache.kafka.storage.internals.log.PreCleanStats;
import org.apache.kafka.storage.internals.log.ProducerStateManagerConfig;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.apache.kafka.storage.log.metrics.BrokerTopicStats;

/** Kafka's own log classes, with a clock that stands still. */
final class KafkaLog {
    static final long NOW = 1_800_000_000_000L;

    private static final Time CLOCK = (Time) Proxy.newProxyInstance(Time.class.getClassLoader(), new Class<?>[] {Time.class},
        (proxy, method, arguments) -> method.getName().equals("milliseconds") ? NOW : method.invoke(Time.SYSTEM, arguments));
    private static final BrokerTopicStats STATS = new BrokerTopicStats(false);

    private KafkaLog() {
    }

    /** The scheduler is never started, so nothing happens in the background. */
    static UnifiedLog open(Path folder, Map<String, String> settings, Uuid topic, long logStart, long recoveryPoint,
        boolean clean) throws IOException {
        return UnifiedLog.create(folder.toFile(), new LogConfig(settings), logStart, recoveryPoint, new KafkaScheduler(1), STATS,
            CLOCK, Integer.MAX_VALUE, new ProducerStateManagerConfig(Integer.MAX_VALUE, false), Integer.MAX_VALUE,
            new LogDirFailureChannel(1), clean, Optional.of(topic));
    }

    static long cleanableBytes(UnifiedLog log, Optional<Long> cleanUpTo) throws ReflectiveOperationException {
        Object offsets = call(LogCleanerManager.class.getDeclaredMethod("cleanableOffsets", UnifiedLog.class, Optional.class,
            long.class), null, log, cleanUpTo, NOW);
        long first = (long) call(offsets.getClass().getMethod("firstDirtyOffset"), offsets);
        long until = (long) call(offsets.getClass().getMethod("firstUncleanableDirtyOffset"), offsets);
        return new LogToClean(log, first, until, false).cleanableBytes();
    }

    private static Object call(Method method, Object target, Object... arguments) throws ReflectiveOperationException {
        method.setAccessible(true);
        return method.invoke(target, arguments);
    }

    /** Whether the cleaner would pick the log. This overwrites the checkpoint file, which the cleaner reads and changes. */
    static boolean isDueForCompaction(UnifiedLog log, Optional<Long> cleanUpTo) throws IOException {
        Files.writeString(Path.of(log.parentDir(), "cleaner-offset-checkpoint"),
            cleanUpTo.map(offset -> "0\n1\n" + log.topicPartition().topic() + " 0 " + offset + "\n").orElse(""));
        LogCleanerManager manager = new LogCleanerManager(List.of(new File(log.parentDir())),
            new ConcurrentHashMap<>(Map.of(log.topicPartition(), log)), new LogDirFailureChannel(1));
        try {
            return manager.grabFilthiestCompactedLog(CLOCK, new PreCleanStats()).isPresent();
        } finally {
            manager.removeMetrics();
        }
    }
}
