package kraftaudit.replay.plan.crash;

import java.util.List;

/** Where the records of a log end. An empty segment behind a gap does not count, because a consumer gets nothing from it. */
record LogEnd(int epoch, long offset) implements Comparable<LogEnd> {
    /** @param all the known logs of the partition */
    static LogEnd of(ReplicaLog log, List<ReplicaLog> all) {
        if (log.records().isEmpty()) {
            // Retention can empty a log. It had got at least as far as the others below its start.
            return new LogEnd(epochBelow(log.start(), all), log.start());
        }
        long end = log.records().end();
        int epoch = end == log.end() ? log.lastEpoch() : epochBelow(end, List.of(log));
        return new LogEnd(epoch == Offsets.ANY_EPOCH ? epochBelow(end, all) : epoch, end);
    }

    private static int epochBelow(long offset, List<ReplicaLog> logs) {
        return logs.stream().flatMap(log -> log.records().below(offset).stretches().stream()).mapToInt(Offsets.Stretch::epoch)
            .max().orElse(Offsets.ANY_EPOCH);
    }

    @Override
    public int compareTo(LogEnd other) {
        return epoch == other.epoch ? Long.compare(offset, other.offset) : Integer.compare(epoch, other.epoch);
    }
}
