package kraftaudit.gui.model;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.facts.lineage.Generations;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Viewport;
import kraftaudit.gui.model.Session.Question;
import kraftaudit.gui.model.Session.Reading;

/** Turns the view of a cluster into a {@link Session}, and back. The capture may have changed in between. */
final class SavedView {
    private SavedView() {
    }

    static Session of(ClusterViewModel model, List<Path> paths, int cluster) {
        Viewport view = model.viewport().get();
        return new Session(paths, cluster, view.axis(), view.from(), view.to(), optional(model.cursor().get()),
            optional(model.pin().get()), model.selected().get().map(SavedView::key), model.choice().get(), model.filter().get(),
            model.notes(), Generations.key(model.report().analysis()), Reading.NONE, Question.NONE);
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
        model.cursor().set(clamped(session.cursor(), model));
        model.pin().set(clamped(session.pin(), model));
        session.selected().flatMap(key -> model.whole().lanes().stream().flatMap(lane -> lane.items().stream())
            .filter(item -> key.startsWith(item.kind().name()) && key(item).equals(key)).findFirst())
            .ifPresent(item -> model.selected().set(Optional.of(item)));
        model.askedTime().set(session.reading().time());
        model.notes().setAll(session.notes());
    }

    private static OptionalLong optional(long highWatermark) {
        return highWatermark == ClusterViewModel.NONE ? OptionalLong.empty() : OptionalLong.of(highWatermark);
    }

    private static long clamped(OptionalLong saved, ClusterViewModel model) {
        return saved.isPresent() ? model.clamped(saved.getAsLong()) : ClusterViewModel.NONE;
    }

    /** Identifies an item in a session file. */
    private static String key(Item item) {
        return item.kind() + " " + item.locator().text() + " " + item.label();
    }
}
