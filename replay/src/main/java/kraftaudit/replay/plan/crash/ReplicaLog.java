package kraftaudit.replay.plan.crash;

/**
 * The log of a replica as Kafka will have it after loading the folder.
 *
 * @param folder        where it is in the capture; empty if there is no folder
 * @param end           {@link Long#MAX_VALUE} for a running leader, whose log goes on growing
 * @param lastEpoch     of the last batch. An empty log has that of its checkpoint file, or -1
 * @param highWatermark a lower bound, which can lie beyond the end
 * @param synced        below this offset, the log was on the disk before the crash
 */
public record ReplicaLog(String folder, long start, long end, int lastEpoch, Offsets records, long highWatermark, long synced) {
    /** What Kafka creates where a folder is missing. */
    public static final ReplicaLog EMPTY = new ReplicaLog("", 0, 0, -1, Offsets.NONE, 0, 0);

    /** The records of a set that a consumer could not read here. Those below the start were deleted on purpose. */
    public Offsets lacks(Offsets wanted) {
        return wanted.minus(records).from(start);
    }

    /** The offsets between its start and its end that it does not hold. Kafka does not notice them. */
    public Offsets gaps() {
        return Offsets.between(start, end).minus(records);
    }

    /** Whether it is there, has no gap, and reaches its own high watermark. */
    boolean looksWhole() {
        return !folder.isEmpty() && end >= highWatermark && gaps().isEmpty();
    }

    boolean hasSameRecords(ReplicaLog other) {
        return records.stretches().equals(other.records.stretches());
    }

    ReplicaLog cutAt(long offset) {
        Offsets kept = records.below(offset);
        int epoch = kept.stretches().stream().mapToInt(Offsets.Stretch::epoch).max().orElse(-1);
        return new ReplicaLog(folder, start, Math.min(end, offset), epoch, kept, highWatermark, synced);
    }
}
