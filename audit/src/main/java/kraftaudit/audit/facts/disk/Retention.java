package kraftaudit.audit.facts.disk;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import kraftaudit.audit.DiskUsage.Obstacle;
import kraftaudit.audit.DiskUsage.Why;
import kraftaudit.reader.space.LargestTimestamp;

/**
 * Which segments of a partition Kafka deletes. It goes from the oldest segment on and stops at the first that must stay: once
 * for the log start, once for the size and once for the time.
 */
record Retention(PartitionLog log, RetentionSettings settings, StartTime now) {
    /** A time in seconds that is read as milliseconds lies before this, in 1973. */
    private static final long ANCIENT = 100_000_000_000L;

    /** How to take what the capture does not show. */
    enum Bound { AT_LEAST, AT_MOST }

    /** How many of the oldest segments go. */
    int segments(Bound bound) {
        boolean generous = bound == Bound.AT_MOST;
        if (settings.lacksCleaner() || !generous && !settings.isSurelyTended()) {
            return 0;
        }
        int gone = 0;
        while (gone < log.count() - 1 && log.bases().get(gone + 1) <= log.start()) {
            gone++;
        }
        if (settings.tiered()) {
            return generous ? log.count() : gone;
        } else if (!settings.deletes().orElse(generous)) {
            return gone;
        }
        gone = bySize(gone, bound);
        while (mayGo(gone, bound) && isExpired(gone, bound)) {
            gone++;
        }
        return gone;
    }

    private int bySize(int from, Bound bound) {
        long limit = settings.retentionBytes().orElse(bound == Bound.AT_MOST ? 0 : -1);
        if (limit < 0) {
            return from;
        }
        long excess = log.bytes(from, log.count()) - limit;
        int gone = from;
        while (mayGo(gone, bound) && excess >= log.files().length(gone)) {
            excess -= log.files().length(gone);
            gone++;
        }
        return gone;
    }

    /** The active segment can go too, unless it is empty. */
    private boolean mayGo(int segment, Bound bound) {
        if (segment >= log.count() || segment == log.count() - 1 && log.files().length(segment) == 0) {
            return false;
        }
        return bound == Bound.AT_MOST || log.isSurelyCommitted(segment);
    }

    private boolean isExpired(int segment, Bound bound) {
        boolean generous = bound == Bound.AT_MOST;
        if (settings.retentionMs().orElse(0) < 0) {
            return false;
        } else if (settings.retentionMs().isEmpty() || now.millis().isEmpty()) {
            return generous;
        }
        LargestTimestamp largest = log.files().largestTimestamp(segment);
        if (largest.equals(LargestTimestamp.UNKNOWN)) {
            return generous;
        }
        boolean old = now.millis().getAsLong() - largest.atLeast() > settings.retentionMs().getAsLong();
        return old && (largest.exact() || generous);
    }

    /** The segment at which retention by time stops, if its timestamp lies in the future. */
    Optional<Obstacle> obstacle() {
        if (settings.timeLimit().orElse(0) < 0 || settings.tiered() || settings.lacksCleaner()) {
            return Optional.empty();
        }
        int first = segments(Bound.AT_LEAST);
        while (first < log.count() && isExpired(first, Bound.AT_LEAST)) {
            first++;
        }
        if (first == log.count() || !log.isInFuture(first, now)) {
            return Optional.empty();
        }
        long timestamp = log.files().largestTimestamp(first).atLeast();
        OptionalLong until = settings.timeLimit().stream().map(limit -> Sums.add(timestamp, limit)).findFirst();
        return Optional.of(new Obstacle(Why.FUTURE_TIMESTAMP, log.name(), log.bases().get(first), log.bytes(first, log.count()),
            OptionalLong.of(timestamp), until));
    }

    /** The reason for what {@link #segments} found, apart from an {@link #obstacle}. */
    Why why(int atLeast, int atMost) {
        boolean byTime = settings.timeLimit().orElse(-1) >= 0;
        if (settings.tiered()) {
            return Why.TIERED;
        } else if (byTime && IntStream.range(0, atLeast).anyMatch(this::isAncient)) {
            return Why.ANCIENT_TIMESTAMP;
        } else if (!settings.isKnown()) {
            return Why.SETTINGS_UNKNOWN;
        } else if (log.bytes(atLeast, atMost) > 0) {
            boolean timeUnknown = byTime && (now.millis().isEmpty() || !log.files().largestTimestamp(atLeast).exact());
            return timeUnknown || log.isSurelyCommitted(atLeast) ? Why.TIMESTAMPS_UNKNOWN : Why.HIGH_WATERMARK;
        } else if (atLeast > 0) {
            return Why.EXPIRED;
        }
        return byTime || settings.limitBytes().isPresent() ? Why.WITHIN_RETENTION : Why.KEPT_FOREVER;
    }

    private boolean isAncient(int segment) {
        LargestTimestamp largest = log.files().largestTimestamp(segment);
        return largest.exact() && largest.atLeast() < ANCIENT;
    }
}
