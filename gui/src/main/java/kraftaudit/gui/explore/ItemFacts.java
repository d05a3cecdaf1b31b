package kraftaudit.gui.explore;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.views.timeline.Axis;
import kraftaudit.audit.views.timeline.Fact;
import kraftaudit.audit.views.timeline.Figure;
import kraftaudit.audit.views.timeline.Group;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.Subject;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.replay.Status;

/** What a card, the details and a search result say about an item. It names no high watermark, because only an answer may. */
public record ItemFacts(Timeline timeline, Lane lane, Item item) {
    public String title() {
        if (item.fact() instanceof Fact.Found found) {
            return English.sentences(List.of(found.message()));
        }
        return lane.figure(item).map(Figure::title).orElse(item.label().isEmpty() ? item.kind().words() : item.label());
    }

    /** Whether the item is a bar of committed voters, which the answer for a moment describes. */
    public boolean isOfAnswer() {
        return lane.subject().is(Subject.Type.VOTER_SETS) && !isLost();
    }

    private boolean isLost() {
        return item.status().equals(Optional.of(Status.LOST));
    }

    public List<Figure.Field> fields() {
        return lane.figure(item).map(Figure::fields).orElseGet(() -> Stream.concat(period().stream(), place().stream()).toList());
    }

    private List<Figure.Field> period() {
        if (!item.isPlaced() || !timeline.hasTimes()) {
            return List.of();
        }
        long from = (long) lane.from(item, Axis.TIME);
        long until = item.kind().isMark() ? from : (long) lane.to(item, Axis.TIME);
        return Figure.Field.period(from, until, until >= timeline.clock().last());
    }

    /** Its records and their status. Voters are in force at high watermarks, so the offsets of their bar would mislead. */
    public List<Figure.Field> place() {
        List<Figure.Field> fields = new ArrayList<>();
        if (item.fact() instanceof Fact.Found found) {
            fields.add(new Figure.Field("Rule", found.rule()));
        }
        if (item.fact() instanceof Fact.Undone) {
            return List.of(new Figure.Field("In the earlier log", "offset " + Names.number(item.locator().offset())));
        }
        // Lost voters were never in force, so their bar only stands for its records.
        if (lane.group() == Group.VOTERS && !isLost() || !item.isPlaced() || item.locator().isEmpty()) {
            return fields;
        }
        boolean isOneRecord = item.offsetTo() <= item.offsetFrom() + 1;
        long offset = item.kind().isMark() && item.locator().offset() >= 0 ? item.locator().offset() : item.offsetFrom();
        fields.add(new Figure.Field("In the log", isOneRecord ? "offset " + Names.number(offset)
            : "offsets " + Names.number(item.offsetFrom()) + " to " + Names.number(item.offsetTo() - 1)));
        item.status().ifPresent(status -> fields.add(new Figure.Field(isOneRecord ? "The record is" : "Its first record is",
            Names.status(status))));
        return fields;
    }
}
