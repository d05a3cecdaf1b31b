package kraftaudit.replay.quorum.sightings;

import java.io.IOException;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.replay.Branch;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.textlog.LogTime;
import kraftaudit.replay.textlog.NodeLog;
import kraftaudit.replay.textlog.NodeLog.RaftLine;

/**
 * Checks the time zone of a node's lines against the metadata log. A start shows the offset from UTC only for that moment, and a
 * process can run through the beginning of summer time.
 */
public final class CheckedZones {
    private static final long ZONE_STEP_MS = Duration.ofMinutes(15).toMillis();
    private static final long FARTHEST_ZONE_MS = Duration.ofHours(14).toMillis();
    private static final long SUMMER_TIME_SECONDS = Duration.ofHours(1).toSeconds();
    /** How long after its record a line can be written, including the difference between two clocks. */
    private static final long DELAY_MS = 10_000;

    private final List<RaftLine> lines;
    /** The offset from UTC that a line is known to have, by its index. */
    private final NavigableMap<Integer, ZoneOffset> known = new TreeMap<>();

    private CheckedZones(List<RaftLine> lines) {
        this.lines = lines;
    }

    /**
     * The lines of a node, with its {@link OpeningEpochs}. Between two lines that are known to have different offsets from UTC,
     * the zone is unknown.
     */
    public static List<RaftLine> of(NodeLog log, Branch main, LogClock clock) {
        return new OpeningEpochs(log.nodeId(), main).addedTo(withCheckedZones(log, log.raftLines(), main, clock));
    }

    /** The same for its lines as the active controller, which take their zones from the others. */
    public static List<RaftLine> ofController(NodeLog log, Branch main, LogClock clock) {
        Set<RaftLine> own = new HashSet<>(log.controllerLines());
        List<RaftLine> all = Stream.concat(log.raftLines().stream(), log.controllerLines().stream())
            .sorted(Comparator.comparing(RaftLine::time)).toList();
        List<RaftLine> checked = own.isEmpty() ? all : withCheckedZones(log, all, main, clock);
        return IntStream.range(0, all.size()).filter(i -> own.contains(all.get(i))).mapToObj(checked::get).toList();
    }

    private static List<RaftLine> withCheckedZones(NodeLog log, List<RaftLine> lines, Branch main, LogClock clock) {
        if (log.zoneSource() == NodeLog.ZoneSource.LINES || log.zoneSource() == NodeLog.ZoneSource.OPTION) {
            return lines;
        }
        CheckedZones zones = new CheckedZones(lines);
        try {
            zones.compareWith(main, clock);
        } catch (IOException unreadable) {
            // The rules about files report that.
            return lines;
        }
        return IntStream.range(0, lines.size()).mapToObj(zones::checked).toList();
    }

    /** A node that keeps up logs an election or a snapshot right after the last record in it was written. */
    private void compareWith(Branch main, LogClock clock) throws IOException {
        long keepsUpFrom = Long.MIN_VALUE;
        for (int i = 0; i < lines.size(); i++) {
            LogTime time = lines.get(i).time();
            Optional<ZoneOffset> offset = Optional.empty();
            boolean keepsUp = time.written() >= keepsUpFrom;
            switch (lines.get(i).message()) {
                case RaftMessage.Break kind when kind == RaftMessage.Break.START -> offset = time.offset();
                case RaftMessage.Entered entered -> {
                    keepsUpFrom = time.written() + (entered.leads() ? 0 : NodeReplay.CATCHING_UP_MS);
                }
                case RaftMessage.Committed commit when keepsUp -> {
                    boolean held = main.held().has(commit.endOffset() - 1, commit.epoch());
                    offset = held ? offsetBetween(time, clock.timeAt(commit.endOffset() - 1)) : Optional.empty();
                }
                case RaftMessage.OfLog _, RaftMessage.OfRole _, RaftMessage.OfWatermark _, RaftMessage.OfFollowers _,
                    RaftMessage.OfController _, RaftMessage.Configured _, RaftMessage.LastLine _, RaftMessage.Break _ -> { }
            }
            if (offset.isPresent() && !lines.get(i).mayBeForged()) {
                known.put(i, offset.get());
            }
        }
    }

    private static Optional<ZoneOffset> offsetBetween(LogTime line, long recorded) {
        long ahead = line.written() - recorded;
        long rounded = Math.round((double) ahead / ZONE_STEP_MS) * ZONE_STEP_MS;
        if (Math.abs(ahead - rounded) > DELAY_MS || Math.abs(rounded) > FARTHEST_ZONE_MS) {
            return Optional.empty();
        }
        ZoneOffset offset = ZoneOffset.ofTotalSeconds((int) (rounded / 1000));
        long shift = Math.abs(offset.getTotalSeconds() - line.offset().orElse(offset).getTotalSeconds());
        return shift == 0 || shift == SUMMER_TIME_SECONDS ? Optional.of(offset) : Optional.empty();
    }

    private RaftLine checked(int index) {
        RaftLine line = lines.get(index);
        return new RaftLine(new LogTime(line.time().written(), offsetAt(index)), line.line(), line.message(), line.mayBeForged(),
            line.state());
    }

    private Optional<ZoneOffset> offsetAt(int index) {
        Optional<ZoneOffset> assumed = lines.get(index).time().offset();
        List<Integer> neighbours = Stream.of(known.floorKey(index), known.ceilingKey(index)).filter(Objects::nonNull).toList();
        List<ZoneOffset> possible = neighbours.stream().map(known::get).distinct().toList();
        boolean assumedRight = neighbours.stream().allMatch(other -> hasOffset(other, known.get(other)));
        if (possible.size() < 2) {
            return assumedRight ? assumed : Optional.of(possible.get(0));
        }
        // The rules of a region, or a clock that was set back, can show where between the two the offset changed.
        boolean changeIsPlaced = assumedRight && hasOffset(neighbours.get(1) - 1, possible.get(1));
        return changeIsPlaced ? assumed : Optional.empty();
    }

    private boolean hasOffset(int index, ZoneOffset offset) {
        return lines.get(index).time().offset().equals(Optional.of(offset));
    }
}
