package kraftaudit.gui;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.application.Platform;
import javafx.collections.FXCollections;
import javafx.geometry.Bounds;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.VBox;
import javafx.stage.Popup;
import kraftaudit.audit.views.timeline.drawing.Viewport;
import kraftaudit.gui.explore.Explorer;
import kraftaudit.gui.widgets.CanvasPen;

/** The search field, with a list of results below it. Enter opens the selected result. */
final class SearchField extends TextField {
    private static final double ROW = 28;
    private static final int MOST_ROWS = 12;

    private final Supplier<Optional<CaptureView>> view;
    private final Consumer<Hit> chosen;
    private final Runnable left;
    private final Executor background;
    private final ListView<Hit> list = new ListView<>();
    private final Label none = new Label("Nothing found");
    private final Popup popup = new Popup();
    /** Number of the latest search. Results of earlier ones are dropped. */
    private final AtomicLong asked = new AtomicLong();
    /** Number of the search whose results are in the list. */
    private long shown;
    /** Whether Enter came before the results. */
    private boolean entered;

    /**
     * @param view     what to search; empty if nothing is open
     * @param chosen   receives the chosen result
     * @param left     runs when Escape leaves the field
     */
    SearchField(Supplier<Optional<CaptureView>> view, Consumer<Hit> chosen, Runnable left, Executor background) {
        this.view = view;
        this.chosen = chosen;
        this.left = left;
        this.background = background;
        setId("search");
        setPromptText("Time, topic or log text (/)");
        setAccessibleText("Search: topic, partition, broker, principal, offset, time, voter, rule, record type or text");
        setPrefColumnCount(14);
        list.setId("results");
        list.setPrefWidth(720);
        list.setFixedCellSize(ROW);
        list.setFocusTraversable(false);
        list.setPlaceholder(none);
        list.setCellFactory(any -> new ListCell<>() {
            {
                // Long results are cut off instead of making the list scroll sideways.
                setPrefWidth(0);
            }

            @Override
            protected void updateItem(Hit result, boolean empty) {
                super.updateItem(result, empty);
                setText(empty || result == null ? null : CanvasPen.printable(result.text()));
            }
        });
        VBox box = new VBox(list);
        box.getStyleClass().add("results");
        popup.getContent().add(box);
        popup.setAutoHide(true);
        textProperty().addListener((of, old, now) -> search(now));
        focusedProperty().addListener((of, old, now) -> {
            if (!now) {
                popup.hide();
            }
        });
        addEventFilter(KeyEvent.KEY_PRESSED, this::key);
        list.setOnMouseClicked(e -> take(list.getSelectionModel().getSelectedItem()));
    }

    private void search(String typed) {
        String text = typed.startsWith("/") ? typed.substring(1) : typed;
        long question = asked.incrementAndGet();
        entered = false;
        Optional<CaptureView> searched = view.get();
        if (text.isBlank() || searched.isEmpty()) {
            popup.hide();
            list.setItems(FXCollections.observableArrayList());
            shown = question;
            return;
        }
        Explorer explorer = searched.get().exploration().explorer();
        Viewport onScreen = searched.get().model().viewport().get();
        background.execute(() -> {
            List<Hit> results = Hit.of(explorer, onScreen, text, () -> question != asked.get());
            Platform.runLater(() -> {
                if (question == asked.get()) {
                    show(results);
                }
            });
        });
    }

    private void show(List<Hit> results) {
        shown = asked.get();
        list.setItems(FXCollections.observableList(results));
        if (entered) {
            entered = false;
            take(results.stream().findFirst().orElse(null));
            return;
        }
        // No blank rows.
        list.setPrefHeight(ROW * Math.max(1, Math.min(results.size(), MOST_ROWS)) + 2);
        list.getSelectionModel().selectFirst();
        list.scrollTo(0);
        if (!popup.isShowing() && isFocused() && getScene() != null) {
            // A popup has a scene of its own, without the styles of the window.
            popup.getScene().getStylesheets().setAll(getScene().getStylesheets());
            popup.getScene().getRoot().getStyleClass().setAll(getScene().getRoot().getStyleClass());
            Bounds at = localToScreen(getBoundsInLocal());
            popup.show(this, at.getMinX(), at.getMaxY() + 2);
        }
    }

    private void key(KeyEvent e) {
        if (e.getCode() == KeyCode.DOWN || e.getCode() == KeyCode.UP) {
            int at = list.getSelectionModel().getSelectedIndex() + (e.getCode() == KeyCode.DOWN ? 1 : -1);
            list.getSelectionModel().select(Math.max(0, Math.min(list.getItems().size() - 1, at)));
            list.scrollTo(list.getSelectionModel().getSelectedIndex());
            e.consume();
        } else if (e.getCode() == KeyCode.ENTER) {
            entered = !isCurrent();
            take(entered ? null : list.getSelectionModel().getSelectedItem());
            e.consume();
        } else if (e.getCode() == KeyCode.ESCAPE) {
            popup.hide();
            left.run();
            e.consume();
        }
    }

    private void take(Hit result) {
        if (result != null) {
            popup.hide();
            chosen.accept(result);
        }
    }

    /** Whether the results are those of the last text. */
    boolean isCurrent() {
        return shown == asked.get();
    }

    /** The list of results, for tests. */
    ListView<Hit> results() {
        return list;
    }
}
