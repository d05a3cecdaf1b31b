package kraftaudit.replay.copy.traces;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the text logs say about one voters record. No checksum covers a text log, so no proof uses this. Times are in milliseconds
 * since 1970.
 *
 * @param passed  the highest high watermark above it that a node logged while this was its latest voters record
 * @param heldUp  the last line in which its leader logged a high watermark that does not include it
 * @param fetched by when each follower logged that it had fetched the record, on its own clock, by node id
 * @param unreached the new voters that its leader has failed to reach ever since it wrote the record, by node id
 */
public record LoggedProgress(Optional<Passed> passed, Optional<HeldUp> heldUp, Map<Integer, Long> fetched,
    Map<Integer, Unreached> unreached) {
    public static final LoggedProgress NONE = new LoggedProgress(Optional.empty(), Optional.empty(), Map.of(), Map.of());

    /** @param line the file and the line, such as {@code node2/logs/server.log:689} */
    public record Passed(long highWatermark, String line) {
    }

    /**
     * @param time        the earliest that the line can have, on the clock that dates the records
     * @param inexact     how much later it can have been
     * @param steppedDown whether the leader stopped leading with this line
     * @param waitsFor    ids of the voters that the leader missed; empty if no line names them
     */
    public record HeldUp(long highWatermark, long time, long inexact, boolean steppedDown, List<Integer> waitsFor, String line) {
    }

    /**
     * @param until    the time of the last failed call, on the clock that dates the records
     * @param nextCall when the leader would have called again at the latest
     */
    public record Unreached(long until, long nextCall, String line) {
    }

    public LoggedProgress with(Passed line) {
        boolean isHigher = passed.stream().allMatch(known -> known.highWatermark() < line.highWatermark());
        return isHigher ? new LoggedProgress(Optional.of(line), heldUp, fetched, unreached) : this;
    }

    public LoggedProgress with(HeldUp line) {
        return new LoggedProgress(passed, Optional.of(line), fetched, unreached);
    }

    public LoggedProgress withFetch(int node, long time) {
        return new LoggedProgress(passed, heldUp, adding(fetched, node, time), unreached);
    }

    public LoggedProgress with(int node, Unreached calls) {
        return new LoggedProgress(passed, heldUp, fetched, adding(unreached, node, calls));
    }

    private static <T> Map<Integer, T> adding(Map<Integer, T> byNode, int node, T value) {
        Map<Integer, T> all = new HashMap<>(byNode);
        all.put(node, value);
        return Map.copyOf(all);
    }
}
