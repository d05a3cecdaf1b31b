package kraftaudit.replay.quorum.sightings;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.textlog.LogLine;
import kraftaudit.replay.textlog.NodeLog.RaftLine;

/**
 * The offsets that one node saw committed without reading a voters record in them. A change that another node logged at such an
 * offset was lost. This shows the loss even if its leader came back through a snapshot, and so never logged a truncation.
 */
public final class UnchangedOffsets {
    /** By the offset of the voters record before them. */
    private final NavigableMap<Long, Range> committed = new TreeMap<>();
    /** The offsets of the voters records that the node has read since the last interruption, from the last committed one on. */
    private final NavigableSet<Long> records = new TreeSet<>();
    private String file = "";

    private record Range(long endOffset, LogLine commit) {
    }

    public UnchangedOffsets(List<RaftLine> lines) {
        lines.forEach(this::accept);
    }

    /** The line that shows an offset committed without a voters record. */
    public Optional<LogLine> shownBy(long offset) {
        return Optional.ofNullable(committed.lowerEntry(offset)).map(Map.Entry::getValue)
            .filter(range -> offset < range.endOffset()).map(Range::commit);
    }

    private void accept(RaftLine line) {
        // A file can be missing between two others.
        if (line.mayBeForged() || !line.line().file().equals(file)) {
            records.clear();
        }
        file = line.line().file();
        switch (line.message()) {
            // After a truncation a node can miss voters records, and a snapshot skips them.
            case RaftMessage.Truncated _, RaftMessage.LoadsCheckpoint _, RaftMessage.Break _ -> records.clear();
            case RaftMessage.Voters voters when !line.mayBeForged() -> records.add(voters.offset());
            case RaftMessage.Committed commit -> commit(commit.endOffset(), line.line());
            case RaftMessage.OfLog _, RaftMessage.OfRole _, RaftMessage.OfWatermark _, RaftMessage.OfFollowers _,
                RaftMessage.OfController _, RaftMessage.Configured _, RaftMessage.LastLine _ -> { }
        }
    }

    private void commit(long endOffset, LogLine line) {
        for (long record : records.headSet(endOffset)) {
            long end = Math.min(endOffset, Objects.requireNonNullElse(records.higher(record), endOffset));
            committed.merge(record, new Range(end, line), (known, now) -> known.endOffset() < end ? now : known);
        }
        records.headSet(Objects.requireNonNullElse(records.lower(endOffset), 0L)).clear();
    }
}
