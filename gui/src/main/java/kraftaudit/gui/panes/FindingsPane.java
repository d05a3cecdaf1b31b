package kraftaudit.gui.panes;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javafx.collections.ListChangeListener;
import javafx.geometry.Insets;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.OverrunStyle;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import kraftaudit.audit.facts.account.PostMortem;
import kraftaudit.gui.explore.Scope;
import kraftaudit.gui.explore.Stories;
import kraftaudit.gui.explore.Story;
import kraftaudit.gui.model.Session;
import kraftaudit.gui.selection.Entries;
import kraftaudit.gui.selection.Exploration;
import kraftaudit.gui.selection.Focus;
import kraftaudit.gui.widgets.CanvasPen;
import kraftaudit.gui.widgets.Controls;
import kraftaudit.gui.widgets.Entry;
import kraftaudit.gui.widgets.EntryWords;
import kraftaudit.gui.widgets.FactGrid;
import kraftaudit.gui.widgets.Paragraphs;
import kraftaudit.replay.health.Incident;

/** One list of the diagnoses, with all that needs no attention folded below them. The arrow keys walk through all of it. */
public final class FindingsPane extends VBox {
    /** An entry has this many lines of its sentence. The details pane has all of it. */
    private static final int LINES = 3;
    /** For folders. */
    private static final int ALL_LINES = 8;
    /** Height of a line, in units of the size of its text. */
    private static final double LINE = 1.4;

    private final Entries entries;
    private final Exploration exploration;
    private final ListView<Entry> list = new ListView<>();
    private final Set<Entry.Section> opened = EnumSet.noneOf(Entry.Section.class);
    private boolean telling;

    /** @param enlarge zooms to what is selected */
    public FindingsPane(Entries entries, Runnable enlarge) {
        this.entries = entries;
        exploration = entries.exploration();
        getStyleClass().add("findings-pane");
        setMinSize(220, 60);
        list.setId("findings");
        list.setAccessibleText("Diagnoses, routine and notes");
        list.getItems().setAll(entries.of(opened));
        list.setCellFactory(view -> new Cell(enlarge));
        VBox.setVgrow(list, Priority.ALWAYS);
        getChildren().add(list);
        list.getSelectionModel().selectedItemProperty().addListener((of, old, now) -> chosen(now));
        list.addEventHandler(KeyEvent.KEY_PRESSED, e -> {
            if (e.getCode() == KeyCode.ENTER || e.getCode() == KeyCode.SPACE) {
                activate(list.getSelectionModel().getSelectedItem());
            }
        });
        exploration.story().addListener((of, old, now) -> follow(now));
        exploration.model().filter().addListener(any -> refill());
        exploration.model().notes().addListener((ListChangeListener<Session.Note>) change -> refill());
    }

    /** Fills the list again and keeps the selection. */
    private void refill() {
        Entry chosen = list.getSelectionModel().getSelectedItem();
        Entry kept = chosen instanceof Entry.Folder folder
            ? new Entry.Folder(folder.section(), folder.text(), opened.contains(folder.section())) : chosen;
        telling = true;
        list.getItems().setAll(entries.of(opened));
        list.getSelectionModel().clearSelection();
        if (list.getItems().contains(kept)) {
            list.getSelectionModel().select(kept);
        }
        telling = false;
    }

    // ---- choosing ----

    /** Opens or closes a folder, and shows any other entry again. */
    public void activate(Entry entry) {
        if (entry instanceof Entry.Folder folder) {
            if (!opened.remove(folder.section())) {
                opened.add(folder.section());
            }
            refill();
            if (!folder.open()) {
                list.scrollTo(new Entry.Folder(folder.section(), folder.text(), true));
            }
        } else {
            chosen(entry);
        }
    }

    private void chosen(Entry entry) {
        if (telling) {
            return;
        }
        telling = true;
        try {
            show(entry);
        } finally {
            telling = false;
        }
    }

    private void show(Entry entry) {
        switch (entry) {
            case Entry.Diagnosed diagnosed -> exploration.tell(stories().of(diagnosed.diagnosis()));
            case Entry.Accounted accounted -> exploration.tell(stories().of(accounted.incident()));
            case Entry.Happened happened -> exploration.tell(Story.of(happened.incident()));
            case Entry.Overview _ -> exploration.choose(Scope.ALL);
            case Entry.Found found -> inspect(new Focus.OfFinding(found.finding()));
            case Entry.Changed changed -> inspect(new Focus.OfMark(changed.mark()));
            case Entry.Led led -> inspect(new Focus.OfMark(led.takeover().item()));
            case Entry.Doubt doubt -> {
                inspect(new Focus.OfText("Undecided: rule " + doubt.outcome().rule().id(), List.of(EntryWords.of(doubt).what())));
            }
            case Entry.Noted noted -> {
                exploration.inspect(new Focus.OfText("Your note", List.of(noted.note().text())));
                exploration.goTo(noted.note().at());
            }
            case Entry.Heading _, Entry.Folder _ -> { }
        }
    }

    private Stories stories() {
        return exploration.explorer().stories();
    }

    private void inspect(Focus focus) {
        exploration.tell(Story.NONE);
        exploration.inspect(focus);
    }

    /** Selects the entry for what was selected elsewhere, or clears the selection if there is none. */
    private void follow(Story story) {
        if (telling) {
            return;
        }
        Optional<Entry> entry = story.diagnosis().<Entry>map(Entry.Diagnosed::new)
            .or(() -> story.account().map(incident ->
                new Entry.Accounted(incident, PostMortem.headline(incident, exploration.explorer().analysis()))))
            .or(() -> story.incident().map(incident -> Entry.Happened.of(incident, exploration.explorer().analysis())));
        if (entry.isPresent() && !list.getItems().contains(entry.get())) {
            opened.add(story.incident().filter(Incident::planned).isPresent() ? Entry.Section.ROUTINE : Entry.Section.INCIDENTS);
            refill();
        }
        telling = true;
        list.getSelectionModel().clearSelection();
        entry.map(list.getItems()::indexOf).filter(index -> index >= 0).ifPresent(index -> {
            list.getSelectionModel().select(index.intValue());
            list.scrollTo(Math.max(0, index - 1));
        });
        telling = false;
    }

    // ---- cells ----

    private final class Cell extends ListCell<Entry> {
        Cell(Runnable enlarge) {
            setPrefWidth(0);
            getStyleClass().add("finding-cell");
            addEventFilter(MouseEvent.MOUSE_PRESSED, e -> {
                if (isSelected() && !(getItem() instanceof Entry.Folder)) {
                    chosen(getItem());
                }
            });
            setOnMouseClicked(e -> {
                if (getItem() instanceof Entry.Folder) {
                    activate(getItem());
                } else if (e.getClickCount() == 2) {
                    // As on the timeline.
                    enlarge.run();
                }
            });
        }

        @Override
        protected void updateItem(Entry entry, boolean empty) {
            boolean isUnchanged = entry == getItem() && empty == isEmpty();
            super.updateItem(entry, empty);
            if (isUnchanged && getGraphic() != null) {
                return;
            }
            setText(null);
            setGraphic(null);
            setAccessibleText("");
            // Headings cannot be selected.
            setMouseTransparent(empty || entry instanceof Entry.Heading);
            if (empty || entry == null) {
                return;
            }
            EntryWords words = EntryWords.of(entry);
            setAccessibleText((words.when() + " " + words.what()).strip());
            VBox lines = new VBox(2);
            if (entry instanceof Entry.Diagnosed diagnosed) {
                HBox head = Controls.row(8, Paragraphs.badge(diagnosed.diagnosis(), exploration.explorer().analysis()),
                    FactGrid.text(words.when(), "small"));
                lines.getChildren().add(head);
                lines.getChildren().add(sentence(words.what(), "plain", LINES));
            } else if (words.when().isEmpty()) {
                lines.getChildren().add(sentence(words.what(), entry instanceof Entry.Heading ? "list-heading" : "faint",
                    ALL_LINES));
            } else {
                lines.getChildren().addAll(sentence(words.what(), "plain", LINES), FactGrid.text(words.when(), "small"));
                lines.setPadding(new Insets(0, 0, 0, 14));
            }
            setGraphic(lines);
        }

        /** A label that wraps at the width of the list. A cell would give it the height of one line. */
        private Label sentence(String words, String style, int lines) {
            Label label = new Label(CanvasPen.printable(FactGrid.unmarked(words))) {
                @Override
                protected double computePrefHeight(double width) {
                    return Math.min(super.computePrefHeight(getPrefWidth()), getFont().getSize() * LINE * lines);
                }
            };
            label.setWrapText(true);
            label.setTextOverrun(OverrunStyle.WORD_ELLIPSIS);
            label.getStyleClass().add(style);
            label.prefWidthProperty().bind(list.widthProperty().subtract(42));
            return label;
        }
    }
}
