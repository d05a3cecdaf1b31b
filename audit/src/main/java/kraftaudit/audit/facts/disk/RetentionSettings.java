package kraftaudit.audit.facts.disk;

import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/**
 * The settings by which one broker deletes and compacts one topic. Each is empty if the capture does not show it.
 *
 * @param retentionMs    negative for no limit
 * @param retentionBytes for each partition; negative for no limit
 */
record RetentionSettings(Optional<Boolean> deletes, Optional<Boolean> compacts, OptionalLong retentionMs,
    OptionalLong retentionBytes, OptionalLong segmentBytes, OptionalLong minCompactionLagMs, OptionalLong maxCompactionLagMs,
    OptionalDouble minDirtyRatio, Optional<Boolean> cleanerEnabled, boolean tiered) {

    /** Only the cleaner deletes segments of a compacted topic. */
    boolean isSurelyTended() {
        return compacts.equals(Optional.of(false)) || cleanerEnabled.orElse(false);
    }

    boolean lacksCleaner() {
        return compacts.orElse(false) && cleanerEnabled.equals(Optional.of(false));
    }

    /** What a partition can hold: Kafka deletes a segment only if the rest is still as large as the limit. */
    OptionalLong limitBytes() {
        if (tiered || !deletes.orElse(false) || retentionBytes.orElse(-1) < 0 || segmentBytes.isEmpty()) {
            return OptionalLong.empty();
        }
        return OptionalLong.of(Sums.add(retentionBytes.getAsLong(), segmentBytes.getAsLong()));
    }

    /** -1 if nothing is deleted by time. */
    OptionalLong timeLimit() {
        if (deletes.equals(Optional.of(false)) || retentionMs.orElse(0) < 0) {
            return OptionalLong.of(-1);
        }
        return deletes.isEmpty() ? OptionalLong.empty() : retentionMs;
    }

    boolean isKnown() {
        if (deletes.isEmpty() || compacts.isEmpty()) {
            return false;
        }
        boolean deletionKnown = !deletes.get() || retentionMs.isPresent() && retentionBytes.isPresent();
        boolean compactionKnown = !compacts.get()
            || cleanerEnabled.isPresent() && minCompactionLagMs.isPresent() && minDirtyRatio.isPresent();
        return deletionKnown && compactionKnown;
    }
}
