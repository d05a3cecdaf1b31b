package kraftaudit.gui;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.answers.Reconfiguration;
import kraftaudit.audit.facts.words.StallWords;
import kraftaudit.audit.views.timeline.ChangeFigure;
import kraftaudit.audit.views.timeline.Fact;
import kraftaudit.audit.views.timeline.Figure;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.gui.explore.StalledVoters;
import kraftaudit.replay.Status;
import kraftaudit.replay.quorum.watermark.Stall;

/** Tells the panes when the voter changes of a timeline took effect, which can be long after their records were written. */
final class VoterChanges {
    private final StalledVoters stalled;
    private final List<ChangeFigure> figures;

    VoterChanges(Timeline timeline) {
        stalled = StalledVoters.of(timeline);
        figures = timeline.lanes().stream().filter(Lane::hasFigures)
            .flatMap(lane -> lane.items().stream().flatMap(item -> lane.figure(item).stream()))
            .filter(ChangeFigure.class::isInstance).map(ChangeFigure.class::cast).toList();
    }

    /** What the card of an item says besides its times. */
    List<Figure.Field> fieldsOf(Lane lane, Item item) {
        Optional<Stall> stall = stalled.holdingBack(lane, item);
        if (stall.isPresent()) {
            return List.of(new Figure.Field("High watermark", StalledVoters.highWatermark(stall.get())),
                new Figure.Field("Waits for", StallWords.awaited(stall.get())));
        }
        List<Figure.Field> fields = new ArrayList<>();
        effectOf(item).ifPresent(fields::add);
        if (item.isPlaced() && !item.locator().isEmpty()) {
            fields.add(new Figure.Field("In the log", lane.where(item)));
        }
        item.status().ifPresent(status -> fields.add(new Figure.Field("Status", EntryWords.word(status))));
        return fields;
    }

    /** For a bar of voters, the interval in which they took effect. */
    Optional<Figure.Field> effectOf(Item bar) {
        return figures.stream().filter(figure -> begins(figure.change(), bar)).findFirst().flatMap(ChangeFigure::tookEffect);
    }

    /** A lost change can have the same offset and voters as its repetition. */
    private static boolean begins(Reconfiguration change, Item bar) {
        return change.isProven() && bar.status().equals(Optional.of(Status.PROVEN)) && bar.fact() instanceof Fact.Voters voters
            && voters.ids().equals(change.after()) && change.offset().equals(OptionalLong.of(bar.offsetFrom()));
    }

    /** For a record that was written while a change waited for a majority, until when it waited. */
    OptionalLong delayed(long offset, long written) {
        return figures.stream().flatMap(figure -> figure.stall().stream()).filter(stall -> !stall.isOngoing())
            .filter(stall -> stall.record().offset() <= offset && stall.record().timestamp() <= written)
            .mapToLong(Stall::until).filter(until -> written < until).findFirst();
    }
}
