package kraftaudit.gui.explore;

import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.views.timeline.ChangeFigure;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.Subject;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.replay.quorum.watermark.Stall;

/** A bar of voters can span offsets that the high watermark never reached, because a change was still stalled at the end. */
public record StalledVoters(Optional<Stall> ongoing) {
    public static StalledVoters of(Timeline timeline) {
        return new StalledVoters(timeline.lanes().stream()
            .filter(lane -> lane.hasFigures() && lane.subject().is(Subject.Type.VOTER))
            .flatMap(lane -> lane.items().stream().flatMap(mark -> lane.figure(mark).stream()))
            .flatMap(figure -> figure instanceof ChangeFigure mark ? mark.stall().stream() : Stream.empty())
            .filter(Stall::isOngoing).findFirst());
    }

    /** The stall that holds back the records of a bar; empty for any other item. */
    public Optional<Stall> holdingBack(Lane lane, Item bar) {
        return ongoing.filter(stall -> lane.subject().isMain(Subject.Type.VOTER_SETS)
            && stall.record().offset() <= bar.offsetFrom());
    }

    /** Such as {@code at most 37}. */
    public static String highWatermark(Stall stall) {
        return (stall.isExact() ? "" : "at most ") + Names.number(stall.highWatermark());
    }
}
