package kraftaudit.replay.raft;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.message.VotersRecord;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.ControlRecordUtils;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.raft.Isolation;
import org.apache.kafka.raft.RaftLog;
import org.apache.kafka.raft.ReplicaKey;

/** Every move of the leaders' high watermark, and the voters records below it. Times are in milliseconds since 1970. */
public final class Truth {
    private final NavigableMap<Long, Long> highWatermarks = new TreeMap<>(Map.of(0L, 0L));
    /** By offset. The voters of a new cluster have the offset -1 too. */
    private final NavigableMap<Long, List<Integer>> voters = new TreeMap<>();
    /** How far the clock of the leader was ahead at each move. */
    private final NavigableMap<Long, Long> clocks = new TreeMap<>(Map.of(0L, 0L, Long.MAX_VALUE, 0L));
    private final List<Written> written = new ArrayList<>();
    /** When each leader that was killed had been elected, by the time of the kill. */
    private final NavigableMap<Long, Long> kills = new TreeMap<>();
    private List<ReplicaKey> lastRecorded = List.of();

    /** A voters record that a leader has appended. */
    public record Written(int leader, long time, long offset, List<Integer> ids) {
    }

    Truth(List<Integer> firstVoters) {
        voters.put(-1L, firstVoters);
    }

    /** Notes the high watermark of a leader, and reads the records that it has newly committed. */
    void advance(long time, long leadersTime, long highWatermark, RaftLog log) {
        long next = highWatermarks.lastEntry().getValue();
        if (highWatermark <= next) {
            return;
        }
        highWatermarks.put(time, highWatermark);
        clocks.put(time, leadersTime - time);
        while (next < highWatermark) {
            for (RecordBatch batch : log.read(next, Isolation.UNCOMMITTED, Integer.MAX_VALUE).records.batches()) {
                if (batch.isControlBatch() && batch.lastOffset() < highWatermark) {
                    batch.forEach(this::note);
                }
                next = batch.nextOffset();
            }
        }
    }

    /** Reads what a leader has appended from an offset on. */
    void noteWritten(int leader, long time, long from, RaftLog log) {
        if (log.endOffset().offset() <= from) {
            return;
        }
        for (RecordBatch batch : log.read(from, Isolation.UNCOMMITTED, Integer.MAX_VALUE).records.batches()) {
            for (Record record : batch.isControlBatch() ? batch : List.<Record>of()) {
                if (ControlRecordType.parse(record.key()) == ControlRecordType.KRAFT_VOTERS) {
                    written.add(new Written(leader, time, record.offset(), ControlRecordUtils.deserializeVotersRecord(record)
                        .voters().stream().map(VotersRecord.Voter::voterId).sorted().toList()));
                }
            }
        }
    }

    void noteKillOfLeader(long time, long elected) {
        kills.put(time, elected);
    }

    /** Whether the leader of a time was killed within so many milliseconds. */
    boolean isLeaderKilledWithin(long time, long millis) {
        return kills.subMap(time, time + millis).values().stream().anyMatch(elected -> elected <= time);
    }

    /** The changes of the node ids in whose place something else had been committed by a time. */
    public List<Written> lostBy(long time) {
        return written.stream().filter(change -> highWatermarkAt(time) > change.offset()
            && !change.ids().equals(votersBelow(change.offset())) && !change.ids().equals(voters.get(change.offset()))).toList();
    }

    private void note(Record control) {
        if (ControlRecordType.parse(control.key()) == ControlRecordType.KRAFT_VOTERS) {
            VotersRecord record = ControlRecordUtils.deserializeVotersRecord(control);
            lastRecorded = record.voters().stream().map(voter -> ReplicaKey.of(voter.voterId(), voter.voterDirectoryId()))
                .toList();
            voters.put(control.offset(), lastRecorded.stream().map(ReplicaKey::id).sorted().toList());
        }
    }

    /** Empty while the quorum is static. */
    List<ReplicaKey> lastRecordedVoters() {
        return lastRecorded;
    }

    /** The node ids of the voters that are committed by now. */
    List<Integer> lastVoters() {
        return voters.lastEntry().getValue();
    }

    public long highWatermarkAt(long time) {
        return highWatermarks.floorEntry(time).getValue();
    }

    /** How far ahead the clocks of the leaders were that committed something around a time. */
    LongSummaryStatistics clocksAround(long time, long margin) {
        return clocks.subMap(clocks.floorKey(time - margin), true, clocks.ceilingKey(time + margin), true).values().stream()
            .mapToLong(Long::longValue).summaryStatistics();
    }

    /** The node ids of the committed voters at a high watermark. */
    public List<Integer> votersBelow(long highWatermark) {
        return voters.lowerEntry(highWatermark).getValue();
    }

    /** Each set that was committed at some moment between two times. */
    public Set<List<Integer>> votersBetween(long from, long until) {
        Set<List<Integer>> sets = new HashSet<>(voters.subMap(highWatermarkAt(from), highWatermarkAt(until)).values());
        sets.add(votersBelow(highWatermarkAt(from)));
        return sets;
    }

    /** When a voters record was committed; empty if it never was. */
    public OptionalLong commitOf(long offset, List<Integer> ids) {
        if (!ids.equals(voters.get(offset))) {
            return OptionalLong.empty();
        }
        return highWatermarks.entrySet().stream().filter(move -> move.getValue() > offset).mapToLong(Map.Entry::getKey)
            .findFirst();
    }

    /** Whether the high watermark was moving around a time, and no voter change was committed within three seconds. */
    boolean isSettledAt(long time) {
        long then = highWatermarkAt(time);
        return highWatermarkAt(time - 2000) < then && then < highWatermarkAt(time + 2000)
            && voters.subMap(highWatermarkAt(time - 3000), highWatermarkAt(time + 3000) + 1).isEmpty();
    }
}
