package kraftaudit.replay.textlog;

import java.util.List;
import java.util.Map;
import kraftaudit.reader.batch.Sorted;

/**
 * The times for which the text logs of a node provably have every line of some kind. Rotation, log levels and filters remove
 * lines without a trace, so a conclusion from a missing line only holds within these stretches.
 *
 * @param stretches for each kind of line, in the order of time and without overlap
 * @param ranUntil  the time of the last record in the node's own metadata log; -1 if that is unknown
 */
public record LogCoverage(Map<Lines, List<Stretch>> stretches, long ranUntil) {
    /** Logs that only speak through the lines that they have. */
    public static final LogCoverage NONE = new LogCoverage(Map.of(), -1);
    /** A node that waits for the quorum logs that more often. This also allows for the difference between two clocks. */
    private static final long WAITING_MS = 3_000;
    private static final long SMALLEST_ZONE_STEP_MS = 15 * 60_000;

    public LogCoverage {
        stretches = Map.copyOf(stretches);
    }

    /** The kinds of line whose absence is evidence. */
    public enum Lines {
        /** What the Raft client logs at INFO: its start, its transitions, the voters that it reads, and its truncations. */
        QUORUM,
        /** Starts, shutdowns and fatal errors. */
        LIFE,
        /** Requests to other nodes that were refused or timed out. */
        CALLS,
        /** The events of the active controller that took long. Their lines are usually in controller.log. */
        WAITS
    }

    /** From its first line to its last one, or to the time at which {@code collect} copied it. */
    public record Stretch(LogTime from, LogLine first, LogTime until, LogLine last) {
    }

    public List<Stretch> of(Lines lines) {
        return stretches.getOrDefault(lines, List.of());
    }

    /** Whether the node fetched records well after a line. If that is its last one, it was not waiting for the quorum since. */
    public boolean wentOnAfter(LogTime line) {
        return ranOnAfter(line) > WAITING_MS;
    }

    /**
     * For how long the node is known to have run after a line. A time without a zone that is less than a step between two zones
     * before the last record is in UTC, or a zone apart by pure chance.
     */
    public long ranOnAfter(LogTime line) {
        long after = Math.max(0, ranUntil - line.millis());
        return line.isKnown() && (line.utc().isPresent() || after < SMALLEST_ZONE_STEP_MS) ? after : 0;
    }

    /** Whether the last stretch goes on until a time or later. The last line of a log can be in a file that extends none. */
    public boolean reaches(Lines lines, long time) {
        return !of(lines).isEmpty() && of(lines).getLast().until().millis() >= time;
    }

    /** Whether the lines break off and go on again between two times, for example because a rotated file is missing. */
    public boolean hasGap(Lines lines, long from, long until) {
        return of(lines).stream().anyMatch(next -> next.from().millis() > from && next.from().millis() <= until);
    }

    /** Whether no such line is missing between two times, which are given as {@link LogTime#millis}. */
    public boolean covers(Lines lines, long from, long until) {
        List<Stretch> all = of(lines);
        int later = Sorted.first(all.size(), i -> all.get(i).from().millis() > from);
        return later > 0 && all.get(later - 1).until().millis() >= until;
    }
}
