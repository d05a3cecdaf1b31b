package kraftaudit.replay.copy;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import kraftaudit.reader.batch.Damage;
import kraftaudit.reader.batch.Region;
import kraftaudit.reader.batch.Run;
import kraftaudit.reader.batch.Scan;
import kraftaudit.reader.batch.Zeros;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.RecordAt;

/** Turns the scans of one copy's segments into the offsets held, the epochs, and the events at those offsets. */
public final class LogReading {
    private LogReading() {
    }

    /**
     * The runs that form one believable log, in order. The checksum of a batch does not cover its offset and epoch, so a
     * single flipped bit can move a sound batch far ahead. Where offset or epoch go back from one run to the next, the side
     * with fewer records counts as out of place and is left out.
     */
    static List<Run> believable(List<Scan> segments) {
        List<Run> kept = new ArrayList<>();
        for (Scan segment : segments) {
            for (Run run : segment.runs()) {
                keep(kept, run);
            }
        }
        return kept;
    }

    private static void keep(List<Run> kept, Run run) {
        int first = kept.size();
        long records = 0;
        while (first > 0 && outOfOrder(kept.get(first - 1), run)) {
            first--;
            records += kept.get(first).records();
        }
        if (first < kept.size() && records >= run.records()) {
            return;
        }
        kept.subList(first, kept.size()).clear();
        kept.add(run);
    }

    private static boolean outOfOrder(Run before, Run after) {
        return after.baseOffset() < before.endOffset() || after.epoch() < before.epoch();
    }

    /** The offsets that a log holds. If two batches claim the same offsets, neither holds them. */
    public static HeldOffsets held(List<Scan> segments) {
        List<Run> kept = believable(segments);
        Set<Run> keptRuns = Collections.newSetFromMap(new IdentityHashMap<>());
        keptRuns.addAll(kept);
        List<EpochRange> ranges = new ArrayList<>();
        kept.forEach(run -> ranges.add(new EpochRange(run.baseOffset(), run.endOffset(), run.epoch())));
        for (Scan segment : segments) {
            for (Run run : segment.runs()) {
                if (!keptRuns.contains(run)) {
                    cutOut(ranges, run);
                }
            }
        }
        return new HeldOffsets(ranges, firstBreak(segments, keptRuns, ranges));
    }

    private static void cutOut(List<EpochRange> ranges, Run run) {
        for (int i = 0; i < ranges.size(); i++) {
            EpochRange range = ranges.get(i);
            if (run.baseOffset() < range.endOffset() && range.baseOffset() < run.endOffset()) {
                ranges.remove(i--);
                if (range.baseOffset() < run.baseOffset()) {
                    ranges.add(++i, new EpochRange(range.baseOffset(), run.baseOffset(), range.epoch()));
                }
                if (run.endOffset() < range.endOffset()) {
                    ranges.add(++i, new EpochRange(run.endOffset(), range.endOffset(), range.epoch()));
                }
            }
        }
    }

    private static OptionalLong firstBreak(List<Scan> segments, Set<Run> kept, List<EpochRange> ranges) {
        List<Long> breaks = new ArrayList<>();
        for (int i = 1; i < ranges.size(); i++) {
            if (ranges.get(i).baseOffset() != ranges.get(i - 1).endOffset()) {
                breaks.add(ranges.get(i - 1).endOffset());
            }
        }
        long next = 0;
        for (int i = 0; i < segments.size(); i++) {
            boolean isLast = i == segments.size() - 1;
            for (Region region : segments.get(i).regions()) {
                switch (region) {
                    case Run run when kept.contains(run) -> next = run.endOffset();
                    case Zeros _ when isLast -> { }
                    case Run _, Damage _, Zeros _ -> breaks.add(next);
                }
            }
        }
        return breaks.isEmpty() ? OptionalLong.empty() : OptionalLong.of(Collections.min(breaks));
    }

    /**
     * The epochs of a log, in order.
     *
     * @param checkpoints checkpoints of the same copy. Their names tell the epoch of the record before a log that starts
     *                    above 0
     */
    public static List<EpochSpan> epochs(List<Scan> segments, List<Event> events, List<CheckpointFacts> checkpoints) {
        List<EpochSpan> epochs = new ArrayList<>();
        List<Run> runs = believable(segments);
        Map<Integer, Event.LeaderChange> leaderChanges = new HashMap<>();
        for (Event event : events) {
            if (event instanceof Event.LeaderChange change) {
                leaderChanges.putIfAbsent(change.at().epoch(), change);
            }
        }
        for (int from = 0; from < runs.size();) {
            int to = from + 1;
            while (to < runs.size() && runs.get(to).epoch() == runs.get(from).epoch()) {
                to++;
            }
            Run first = runs.get(from);
            boolean startIsHere = from > 0 ? runs.get(from - 1).endOffset() == first.baseOffset()
                : first.baseOffset() == 0 || checkpoints.stream()
                    .anyMatch(c -> c.id().endOffset() == first.baseOffset() && c.id().epoch() < first.epoch());
            epochs.add(epoch(runs.subList(from, to), startIsHere, leaderChanges));
            from = to;
        }
        return epochs;
    }

    private static EpochSpan epoch(List<Run> runs, boolean startIsHere, Map<Integer, Event.LeaderChange> leaderChanges) {
        Run first = runs.get(0);
        Run last = runs.get(runs.size() - 1);
        Optional<RecordAt> firstData = first.firstData();
        for (int i = 1; i < runs.size() && firstData.isEmpty(); i++) {
            firstData = runs.get(i).firstIsControl() ? runs.get(i).firstData() : Optional.of(runs.get(i).firstBatch());
        }
        return new EpochSpan(first.epoch(), first.baseOffset(), last.endOffset(), startIsHere, first.firstBatchEnd(),
            first.firstIsControl(), Optional.ofNullable(leaderChanges.get(first.epoch())), firstData,
            first.firstBatch().timestamp(), last.lastTimestamp());
    }

    /** The events of all segments at offsets that are held, by offset. */
    public static List<Event> events(List<Scan> segments, HeldOffsets held) {
        List<Event> events = new ArrayList<>();
        for (Scan segment : segments) {
            for (Event event : segment.events()) {
                if (held.epochAt(event.at().offset()).orElse(-1) == event.at().epoch()) {
                    events.add(event);
                }
            }
        }
        return events;
    }
}
