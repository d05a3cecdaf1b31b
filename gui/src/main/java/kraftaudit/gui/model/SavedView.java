package kraftaudit.gui.model;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.facts.lineage.Generations;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.audit.views.timeline.drawing.Viewport;
import kraftaudit.gui.explore.SelectedMoment;
import kraftaudit.gui.model.Session.Question;
import kraftaudit.gui.model.Session.Reading;

/** Turns the view of a cluster into a {@link Session}, and back. The capture may have changed in between. */
final class SavedView {
    private SavedView() {
    }

    static Session of(ClusterViewModel model, List<Path> paths, int cluster) {
        Viewport view = model.viewport().get();
        long cursor = model.moment().get().equals(SelectedMoment.END) ? ClusterViewModel.NONE : model.cursor().get();
        Optional<SelectedMoment> moment = Optional.of(model.moment().get()).filter(_ -> cursor != ClusterViewModel.NONE);
        return new Session(paths, cluster, view.axis(), view.from(), view.to(), optional(cursor),
            model.pin().get(), model.selected().get().map(SavedView::key), model.choice().get(), model.filter().get(),
            model.notes(), Generations.key(model.report().analysis()), new Reading(moment, "", "", 0), Question.NONE);
    }

    static void restore(Session session, ClusterViewModel model) {
        model.choice().set(SavedLanes.in(model.whole(), session.choice()));
        model.filter().set(session.filter());
        model.axis(session.axis());
        double from = Math.max(session.from(), model.limits().start());
        double to = Math.min(session.to(), model.limits().end());
        if (to > from) {
            Viewport view = model.viewport().get();
            model.viewport().set(new Viewport(view.axis(), from, to, view.width()));
        }
        model.pin().set(session.pin().map(pinned -> within(pinned, model)));
        long cursor = clamped(session.cursor(), model);
        SelectedMoment moment = session.reading().moment().map(saved -> within(saved, model)).orElse(SelectedMoment.END);
        long place = model.otherLogs().placeOf(moment).isPresent() ? model.cursorOf(moment) : Math.max(0, cursor);
        model.restore(moment, place,
            session.selected().flatMap(key -> item(key, model.whole())));
        model.setNotes(session.notes());
    }

    private static SelectedMoment within(SelectedMoment saved, ClusterViewModel model) {
        return saved instanceof SelectedMoment.HighWatermark(long value, String log) && log.isEmpty()
            ? new SelectedMoment.HighWatermark(model.clamped(value)) : saved;
    }

    private static OptionalLong optional(long highWatermark) {
        return highWatermark == ClusterViewModel.NONE ? OptionalLong.empty() : OptionalLong.of(highWatermark);
    }

    private static long clamped(OptionalLong saved, ClusterViewModel model) {
        return saved.isPresent() ? model.clamped(saved.getAsLong()) : ClusterViewModel.NONE;
    }

    /** Its kind or the words of its label can have changed since an earlier release. Its record and the other part are enough. */
    private static Optional<Item> item(String key, Timeline timeline) {
        String withoutKind = key.substring(key.indexOf(' ') + 1);
        return timeline.lanes().stream().flatMap(lane -> lane.items().stream())
            .filter(item -> key.endsWith(item.label()) && withoutKind.equals(item.locator().text() + " " + item.label())
                || key.startsWith(item.kind().name()) && !item.locator().isEmpty()
                    && withoutKind.startsWith(item.locator().text() + " "))
            .max(Comparator.comparing(item -> key(item).equals(key)));
    }

    /** Identifies an item in a session file. */
    private static String key(Item item) {
        return item.kind() + " " + item.locator().text() + " " + item.label();
    }
}
