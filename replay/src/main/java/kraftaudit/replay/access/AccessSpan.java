package kraftaudit.replay.access;

import java.util.Optional;
import kraftaudit.replay.Status;

/**
 * A time in which a request had one answer.
 *
 * @param until  empty if it still holds at the end of the log
 * @param status commit status of the record that began it; empty where records are missing
 */
public record AccessSpan(AccessRequest request, Ruling ruling, Point from, Optional<Point> until, Optional<Status> status) {
    /**
     * A place in the log.
     *
     * @param highWatermark the records below it count
     * @param time          milliseconds since 1970; -1 is none
     */
    public record Point(long highWatermark, long time) {
    }
}
