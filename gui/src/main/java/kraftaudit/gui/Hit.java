package kraftaudit.gui;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import kraftaudit.audit.explore.Explorer;
import kraftaudit.gui.model.Search;

/**
 * A result of the search field.
 *
 * @param show goes there
 */
record Hit(String text, Consumer<CaptureView> show) {
    /** This many names come before the events. The others follow them. */
    private static final int FIRST_NAMES = 30;

    /** Offsets, times and locators first, then topics, partitions, brokers and principals, then what happened. */
    static List<Hit> of(Explorer explorer, String text, BooleanSupplier stop) {
        List<Search.Result> results = Search.of(explorer.timeline(), text, stop);
        List<Hit> names = explorer.directory().find(text).stream()
            .map(scope -> new Hit("Show only " + scope.words(), view -> view.exploration().choose(scope))).toList();
        int first = Math.min(FIRST_NAMES, names.size());
        List<Hit> hits = new ArrayList<>();
        explorer.references().named(text).forEach(entry -> hits.add(new Hit(entry.row().line() + ": " + entry.row().summary(),
            view -> view.exploration().inspect(new Focus.OfLog(entry)))));
        OptionalLong time = Search.timeIn(explorer.timeline(), text);
        results.stream().filter(result -> result.item().isEmpty()).map(result -> time.isEmpty() ? of(result)
            : new Hit(result.text(), view -> view.model().goToTime(time.getAsLong(), Optional.empty()))).forEach(hits::add);
        hits.addAll(names.subList(0, first));
        results.stream().filter(result -> result.item().isPresent()).map(Hit::of).forEach(hits::add);
        hits.addAll(names.subList(first, names.size()));
        return hits;
    }

    private static Hit of(Search.Result result) {
        return new Hit(result.text(), view -> {
            // A place names a copy. For an offset alone the view chooses the copy.
            if (result.place().isPresent()) {
                view.show(result.place().get());
            } else {
                result.item().ifPresentOrElse(view::show, () -> result.highWatermark().ifPresent(view.model()::go));
            }
        });
    }
}
