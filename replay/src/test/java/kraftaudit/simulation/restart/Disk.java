package kraftaudit.simulation.restart;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** One replica on one broker's disk. */
final class Disk {
    /** The messages that Kafka finds, by offset. */
    final TreeMap<Long, Message> log = new TreeMap<>();
    /** Sound batches behind a hole, which the next start discards. */
    final TreeMap<Long, Message> behindHole = new TreeMap<>();
    /** What compaction has removed. It stays in {@link #log}, as its epoch stays in the file by which followers truncate. */
    final Set<Message> compacted = new HashSet<>();
    long cleanerCheckpoint;
    long start;
    long end;
    long highWatermark;
    long checkpoint;
    /** A gap below this offset is from an earlier crash. */
    long synced;
    /** The last epoch in the checkpoint file, which a leader writes before it has a batch. */
    int notedEpoch = -1;
    boolean exists = true;
    /** Whether a leader that may have lacked messages took over while this broker was down. */
    boolean missedUncleanLeader;

    record Message(int id, long offset, int epoch) {
    }

    Disk copy() {
        Disk copy = new Disk();
        copy.log.putAll(log);
        copy.compacted.addAll(compacted);
        copy.start = start;
        copy.end = end;
        copy.highWatermark = highWatermark;
        copy.checkpoint = checkpoint;
        copy.notedEpoch = notedEpoch;
        copy.missedUncleanLeader = missedUncleanLeader;
        return copy;
    }

    /** The messages that are in the segments, in order. */
    List<Message> stored() {
        return log.values().stream().filter(message -> !compacted.contains(message)).toList();
    }

    long cleanedUpTo() {
        return compacted.stream().mapToLong(message -> message.offset() + 1).max().orElse(0);
    }

    void append(Message message) {
        log.put(message.offset(), message);
        end = message.offset() + 1;
        notedEpoch = Math.max(notedEpoch, message.epoch());
    }

    int lastEpoch() {
        return log.isEmpty() ? -1 : log.lastEntry().getValue().epoch();
    }

    /** As a power loss does: the checkpoint of the high watermark stays. */
    void loseFrom(long offset) {
        log.tailMap(offset).clear();
        compacted.removeIf(message -> message.offset() >= offset);
        cleanerCheckpoint = Math.min(cleanerCheckpoint, offset);
        end = Math.max(start, Math.min(end, offset));
        highWatermark = Math.min(highWatermark, end);
    }

    /** A follower cuts its log where it leaves the leader's. It never looks for a gap below that. */
    void matchEnd(Disk leader) {
        long fork = Math.min(end, leader.end);
        for (Message own : log.subMap(Math.min(leader.start, fork), fork).values()) {
            Map.Entry<Long, Message> theirs = leader.log.floorEntry(own.offset());
            boolean inGap = theirs == null || theirs.getKey() < own.offset();
            if (!inGap && !theirs.getValue().equals(own)) {
                fork = own.offset();
                break;
            }
        }
        if (fork < end) {
            start = Math.min(start, fork);
            loseFrom(fork);
            notedEpoch = lastEpoch();
        }
        checkpoint = Math.min(checkpoint, end);
        if (end < leader.start) {
            log.clear();
            start = leader.start;
            end = leader.start;
        }
        missedUncleanLeader = false;
    }

    void fetch(Disk leader, int most) {
        matchEnd(leader);
        List<Message> fetched = leader.log.tailMap(end).values().stream().limit(most).toList();
        fetched.forEach(this::append);
        fetched.stream().filter(leader.compacted::contains).forEach(compacted::add);
        highWatermark = Math.min(end, leader.highWatermark);
    }

    void deleteBelow(long offset) {
        log.headMap(offset).clear();
        start = Math.max(start, Math.min(offset, end));
    }
}
