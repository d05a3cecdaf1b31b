package kraftaudit.gui;

import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import javafx.application.Platform;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.Locator;
import kraftaudit.audit.facts.Lookup;
import kraftaudit.audit.print.Json;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.exports.TimelineDocuments;
import kraftaudit.gui.explore.Explorer;
import kraftaudit.gui.explore.SelectedMoment;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.gui.model.Search;
import kraftaudit.gui.panes.DetailPane;
import kraftaudit.reader.batch.RecordDetail;
import kraftaudit.replay.CaptureHistory;

/** Decides which record the page of records shows: that of the selection, of the cursor, or of a place that was asked for. */
record RecordFinder(ClusterViewModel model, DetailPane.Records records, DetailPane details, Executor background) {
    /** A place can be in a copy of an earlier generation. */
    static RecordFinder of(Explorer explorer, ClusterViewModel model, Lookup lookup, Executor background) {
        CaptureHistory shown = explorer.report().cluster();
        DetailPane.Records records = locator -> lookup.find(explorer.analysis().generations().stream().map(Analysis::cluster)
            .filter(log -> shown.copy(locator.copy()).isEmpty() && log.copy(locator.copy()).isPresent()).findFirst()
            .orElse(shown), locator);
        return new RecordFinder(model, records, new DetailPane(records, background), background);
    }

    void followSelection() {
        model.selected().addListener((of, old, now) -> now.ifPresentOrElse(
            item -> details.show(item, shown -> Json.write(TimelineDocuments.item(shown))), this::showAtCursor));
        model.cursor().addListener(any -> {
            if (model.selected().get().filter(item -> item.offsetFrom() + 1 == model.cursor().get()).isEmpty()) {
                showAtCursor();
            }
        });
        model.inOtherLog().addListener(_ -> {
            if (model.selected().get().filter(item -> item.kind().isMark()).isEmpty()) {
                showAtCursor();
            }
        });
        showAtCursor();
    }

    /** Shows the record at a place and puts the cursor right after it. A position in a file is looked up first. */
    void goTo(Locator locator) {
        Optional<Item> known = locator.offset() >= 0 || locator.isEmpty() ? Optional.empty()
            : Search.of(model.whole(), locator.text()).stream().flatMap(r -> r.item().stream()).findFirst();
        if (locator.offset() >= 0) {
            model.goToRecord(locator.offset());
        } else if (known.isPresent()) {
            model.show(known.get());
        } else {
            background.execute(() -> lookUp(locator));
        }
        show(locator);
    }

    private void lookUp(Locator locator) {
        try {
            records.find(locator).map(RecordDetail::offset).filter(OptionalLong::isPresent)
                .ifPresent(offset -> Platform.runLater(() -> {
                    model.goToRecord(offset.getAsLong());
                    details.show(locator);
                }));
        } catch (IOException unreadable) {
            // The record pane shows the reason.
        }
    }

    /** Leaves the cursor where it is. */
    void show(Locator locator) {
        details.show(onMain(locator));
    }

    /** Names a copy for a bare offset, because those of another branch have other records there. */
    private Locator onMain(Locator locator) {
        String copy = model.report().cluster().main().flatMap(main -> main.copies().stream().findFirst()).orElse("");
        return locator.copy().isEmpty() && locator.offset() >= 0 ? Locator.offset(copy, locator.offset()) : locator;
    }

    /** Shows the last record before the cursor, unless it is the first one of the selected item. */
    private void showAtCursor() {
        Optional<SelectedMoment.HighWatermark> other = model.inOtherLog().get();
        long h = other.map(SelectedMoment.HighWatermark::value).orElse(model.cursor().get());
        Optional<String> copy = (other.isEmpty() ? model.branchAtCursor()
            : model.otherLogs().logOf(other.get()).flatMap(log -> log.cluster().main()))
            .flatMap(branch -> branch.copies().stream().findFirst());
        if (h > 0 && copy.isPresent()) {
            details.forget();
            details.show(Locator.offset(copy.get(), h - 1));
        } else {
            details.clear();
        }
    }
}
