package kraftaudit.audit.explore;

import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.figures.ChangeFigure;
import kraftaudit.audit.timeline.Subject;
import kraftaudit.audit.timeline.Item;
import kraftaudit.audit.timeline.Lane;
import kraftaudit.audit.timeline.Timeline;
import kraftaudit.audit.watermarks.Stall;
import kraftaudit.audit.words.Names;

/** A bar of voters can span offsets that the high watermark never reached, because a change was still stalled at the end. */
public final class StalledVoters {
    private StalledVoters() {
    }

    /** The stall that holds back the records of a bar; empty for any other item. */
    public static Optional<Stall> of(Timeline timeline, Lane lane, Item bar) {
        if (!lane.subject().isMain(Subject.Type.VOTER_SETS)) {
            return Optional.empty();
        }
        return timeline.lanes().stream().filter(other -> other.hasFigures() && other.subject().is(Subject.Type.VOTER))
            .flatMap(other -> other.items().stream().flatMap(mark -> other.figure(mark).stream()))
            .flatMap(figure -> figure instanceof ChangeFigure mark ? mark.stall().stream() : Stream.empty())
            .filter(stall -> stall.isOngoing() && stall.record().offset() <= bar.offsetFrom()).findFirst();
    }

    /** Such as {@code at most 37}. */
    public static String highWatermark(Stall stall) {
        return (stall.isExact() ? "" : "at most ") + Names.number(stall.highWatermark());
    }
}
