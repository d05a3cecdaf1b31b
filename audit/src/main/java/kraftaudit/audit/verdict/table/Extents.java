package kraftaudit.audit.verdict.table;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.copy.EpochRange;
import kraftaudit.replay.copy.HeldOffsets;
import kraftaudit.replay.quorum.changes.QuorumChange;

/** Places times and voter changes on the main branch. Periods and faults are both placed here, so that they can be compared. */
public final class Extents {
    private static final long SECOND = 1000;

    private final HeldOffsets held;
    private final Optional<LogClock> clock;

    public Extents(CaptureHistory cluster) {
        held = cluster.main().map(Branch::held).orElse(new HeldOffsets(List.of(), OptionalLong.empty()));
        clock = cluster.main().map(main -> new LogClock(cluster, main)).filter(known -> known.start().isPresent());
    }

    /** Reports print times to the second, so the log covers the whole seconds of its first and last records. */
    public static long startOfSecond(long time) {
        return time - Math.floorMod(time, SECOND);
    }

    static long endOfSecond(long time) {
        return startOfSecond(time) + SECOND - 1;
    }

    public boolean holds(long offset) {
        return held.epochAt(offset).isPresent();
    }

    /** When the record at an offset was written; -1 if no copy has it. */
    public long timeOf(long offset) throws IOException {
        return clock.isPresent() ? clock.get().timeAt(offset) : -1;
    }

    /**
     * The high watermarks that the log can have had during a millisecond. In a gap, before the log or after it, that is all of
     * the missing ones. Before the log includes -1, because even a log that begins at offset 0 may have replaced another.
     */
    public Extent at(long time) throws IOException {
        Interval then = new Interval(time, time);
        if (clock.isEmpty()) {
            return new Extent(Long.MIN_VALUE, Long.MAX_VALUE, then);
        }
        long end = clock.get().end().orElse(time);
        if (time < startOfSecond(clock.get().start().orElseThrow())) {
            return new Extent(-1, held.startOffset() - 1, then);
        }
        OptionalLong next = clock.get().firstAfter(time - 1);
        if (time > endOfSecond(end)) {
            return new Extent(next.orElse(held.endOffset() + 1), Long.MAX_VALUE, then);
        }
        long before = next.orElse(held.endOffset());
        if (followsGap(before) && time < timeOf(before)) {
            return inGap(held.endBelow(before - 1), before, time);
        }
        long after = time >= end ? held.endOffset() : clock.get().firstAfter(time, before).orElse(held.endOffset());
        return new Extent(before, followsGap(after) ? held.endBelow(after - 1) : after, then);
    }

    /**
     * Each side of a gap covers the whole second of its nearest record, as it would without the other side. That does not apply
     * to a gap so short that it would vanish.
     */
    private Extent inGap(long from, long to, long time) throws IOException {
        Interval then = new Interval(time, time);
        long lastCovered = endOfSecond(timeOf(from - 1));
        long nextCovered = startOfSecond(timeOf(to));
        boolean remains = nextCovered - lastCovered > 1;
        if (remains && time <= lastCovered) {
            return new Extent(from, from, then);
        }
        if (remains && time >= nextCovered) {
            return new Extent(to, to, then);
        }
        return new Extent(from + 1, Math.max(from + 1, to - 1), then);
    }

    private boolean followsGap(long offset) {
        return offset > held.startOffset() && !holds(offset - 1);
    }

    /** One for each of a cluster's changes, in their order. A logged change without a time lies between its neighbours. */
    public List<Extent> of(List<QuorumChange> changes) throws IOException {
        List<Optional<Extent>> placed = new ArrayList<>();
        for (QuorumChange change : changes) {
            placed.add(of(change));
        }
        return IntStream.range(0, placed.size()).mapToObj(i -> placed.get(i).orElseGet(() -> {
            Optional<Extent> before = placed.subList(0, i).stream().flatMap(Optional::stream).reduce((earlier, later) -> later);
            Optional<Extent> after = placed.stream().skip(i).flatMap(Optional::stream).findFirst();
            return before.orElse(Extent.ALWAYS).through(after.orElse(Extent.ALWAYS));
        })).toList();
    }

    /** The offset of a change that failed belongs to another record, so its time places it. */
    private Optional<Extent> of(QuorumChange change) throws IOException {
        long offset = change.offset().orElse(-1);
        boolean isOnMain = !change.isOnlyLogged() && holds(offset)
            && held.epochAt(offset).equals(change.epoch());
        if (change.timestamp().isPresent() && !isOnMain) {
            long written = change.timestamp().getAsLong();
            return Optional.of(at(written).through(at(Math.max(written, lostAt(change)))));
        }
        if (change.timestamp().isEmpty() && change.line().isPresent()) {
            return Optional.empty();
        }
        return Optional.of(new Extent(offset + 1, offset + 1, Interval.at(change.timestamp().orElse(-1))));
    }

    /**
     * A lost change was open until the next leader took over without it. Only the leader's text log names the epoch of a change;
     * without it, the next leader is the first one elected after the change. Returns -1 if the log does not show such a time.
     */
    private long lostAt(QuorumChange change) throws IOException {
        if (!change.isLost()) {
            return -1;
        }
        for (EpochRange range : held.ranges()) {
            boolean mayReplaceIt = range.baseOffset() <= change.offset().orElse(-1) && range.epoch() > change.epoch().orElse(-1);
            long elected = mayReplaceIt ? timeOf(range.baseOffset()) : -1;
            if (mayReplaceIt && (change.epoch().isPresent() || elected >= change.timestamp().orElseThrow())) {
                return elected;
            }
        }
        return -1;
    }
}
