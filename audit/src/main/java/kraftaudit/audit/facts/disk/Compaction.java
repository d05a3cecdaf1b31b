package kraftaudit.audit.facts.disk;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import kraftaudit.audit.DiskUsage.Obstacle;
import kraftaudit.audit.DiskUsage.Why;

/**
 * What the log cleaner can do in a compacted partition. It works from its checkpoint up to the active segment, the last stable
 * offset or the first segment that is too young, whichever comes first.
 */
final class Compaction {
    private final PartitionLog log;
    private final RetentionSettings settings;
    private final StartTime now;
    private final long firstDirty;
    private final int active;
    /** The first segment that is not clean. */
    private final int dirty;

    /** @param log with at least one segment */
    Compaction(PartitionLog log, RetentionSettings settings, StartTime now) {
        this.log = log;
        this.settings = settings;
        this.now = now;
        long noted = log.cleanUpTo().orElse(log.start());
        active = log.count() - 1;
        // Kafka starts over if the checkpoint lies outside the log. The cleaner itself never notes more than the active base.
        boolean outside = noted < log.start() || noted > log.end().orElse(log.bases().get(active));
        firstDirty = outside ? log.start() : noted;
        dirty = log.segmentOf(firstDirty);
    }

    /**
     * @param cleanableBytes an upper bound if open transactions or timestamps are unknown
     */
    record Outcome(long cleanableBytes, Why why, Optional<Obstacle> obstacle) {
    }

    Outcome outcome() {
        if (settings.lacksCleaner()) {
            return new Outcome(0, Why.CLEANER_DISABLED, Optional.empty());
        }
        int young = firstTooYoung();
        long stable = dirty == active ? Long.MAX_VALUE : log.files().lastStableOffset().orElse(Long.MAX_VALUE);
        int unstable = log.segmentOf(stable);
        int uncommitted = log.segmentOf(Math.max(log.highWatermark(), log.start()));
        int stop = Math.max(dirty, Math.min(young, Math.min(unstable, uncommitted)));
        long cleanable = log.bytes(dirty, stop);
        if (unstable < young && unstable <= uncommitted) {
            return new Outcome(cleanable, Why.OPEN_TRANSACTION, Optional.of(new Obstacle(Why.OPEN_TRANSACTION, log.name(), stable,
                log.bytes(stop, active), OptionalLong.empty(), OptionalLong.empty())));
        }
        Optional<Obstacle> future = futureSegment();
        if (future.isPresent()) {
            return new Outcome(cleanable, Why.FUTURE_TIMESTAMP, future);
        } else if (isDue(cleanable)) {
            return new Outcome(cleanable, Why.COMPACTION_DUE, Optional.empty());
        }
        return new Outcome(cleanable, young < active ? Why.COMPACTION_LAG : Why.COMPACTION_NOT_DUE, Optional.empty());
    }

    /** The segment at which the cleaner stops, if its timestamp lies in the future. */
    Optional<Obstacle> futureSegment() {
        int young = firstTooYoung();
        if (young == active || settings.lacksCleaner() || !log.isInFuture(young, now)) {
            return Optional.empty();
        }
        long timestamp = log.files().largestTimestamp(young).atLeast();
        return Optional.of(new Obstacle(Why.FUTURE_TIMESTAMP, log.name(), log.bases().get(young), log.bytes(young, active),
            OptionalLong.of(timestamp), OptionalLong.of(Sums.add(timestamp, settings.minCompactionLagMs().orElse(0)))));
    }

    /** The active segment if no other is. */
    private int firstTooYoung() {
        long lag = settings.minCompactionLagMs().orElse(0);
        if (lag <= 0 || now.millis().isEmpty()) {
            return active;
        }
        long latest = now.millis().getAsLong() - lag;
        return IntStream.range(dirty, active).filter(segment -> log.files().largestTimestamp(segment).atLeast() > latest)
            .findFirst().orElse(active);
    }

    private boolean isDue(long cleanable) {
        if (cleanable == 0) {
            return false;
        }
        // Kafka counts a segment that is partly clean on both sides.
        long clean = log.bytes(0, log.bases().get(dirty) < firstDirty ? dirty + 1 : dirty);
        return (double) cleanable / (clean + cleanable) > settings.minDirtyRatio().orElse(1) || isOverdue();
    }

    private boolean isOverdue() {
        long lag = settings.maxCompactionLagMs().orElse(Long.MAX_VALUE);
        if (now.millis().orElse(0) <= lag) {
            return false;
        }
        long oldest = now.millis().getAsLong() - Math.max(lag, 0);
        return IntStream.range(dirty, active).mapToLong(segment -> log.files().firstTimestamp(segment).orElse(-1))
            .anyMatch(first -> first > 0 && first < oldest);
    }
}
