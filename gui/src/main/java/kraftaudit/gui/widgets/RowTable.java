package kraftaudit.gui.widgets;

import atlantafx.base.theme.Styles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import javafx.application.Platform;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.collections.FXCollections;
import javafx.css.PseudoClass;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.SelectionMode;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableRow;
import javafx.scene.control.TableView;
import javafx.scene.control.TextField;
import javafx.scene.control.Tooltip;
import javafx.scene.control.skin.VirtualFlow;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import kraftaudit.audit.print.CsvForm;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Table;
import kraftaudit.gui.text.AnyCase;
import kraftaudit.reader.capture.SystemReason;
import org.kordamp.ikonli.feather.Feather;

/**
 * A table that can be filtered, sorted, copied and exported. It only has cells for the rows in view, and its rows are found and
 * sorted outside the window's thread.
 */
public final class RowTable<T> extends VBox implements Drawer.Barred {
    /** The style class of the table itself, which has its own meaning for Ctrl+C. */
    public static final String STYLE = "row-table";

    /**
     * @param note  says which rows these are, or why there are none
     * @param first the table scrolls to the first such row
     */
    public record Rows<T>(List<T> all, String note, Predicate<T> first) {
        public Rows(List<T> all, String note) {
            this(all, note, row -> true);
        }
    }

    /** Finds the rows. */
    public interface Query<T> {
        Rows<T> run() throws IOException;
    }

    private final String noun;
    private final List<Column<T>> columns;
    private final Executor executor;
    private final TableView<T> table = new TableView<>();
    private final Label note = Controls.label("", "small");
    private final Label empty = FactGrid.text("", "small");
    private final TextField filter = new TextField();
    private final HBox bar = new HBox(6);
    private final AtomicLong asked = new AtomicLong();
    private final Soon search = new Soon(this::findRows);
    private final Soon reveal = new Soon(this::revealSelected);
    private final Soon following = new Soon(this::follow);
    private long answered;
    private Rows<T> found = new Rows<>(List.of(), "");
    /** The query that still has to be run. */
    private Optional<Query<T>> due = Optional.empty();
    /** Gives the index of the row for the selected moment; -1 leaves the selection as it is. */
    private ToIntFunction<List<T>> followed = _ -> -1;
    private Consumer<T> opened = _ -> {
    };
    private final CsvForm form;
    private boolean refilling;

    /**
     * @param noun  what a row is, such as {@code partition}
     */
    public RowTable(String id, String noun, List<Column<T>> columns, Executor executor, WindowServices services) {
        this.noun = noun;
        this.columns = columns;
        this.executor = executor;
        form = services.csvForm();
        setId(id + "-page");
        setVisible(false);
        table.setId(id);
        table.setAccessibleText("Table of " + noun + "s");
        table.getStyleClass().addAll(STYLE, Styles.DENSE);
        table.setPlaceholder(empty);
        table.widthProperty().addListener((of, old, now) -> ColumnWidths.fit(table, columns, note.getFont()));
        table.heightProperty().addListener((of, old, now) -> reveal.ask());
        table.getSelectionModel().setSelectionMode(SelectionMode.MULTIPLE);
        columns.forEach(column -> table.getColumns().add(shown(column)));
        table.setSortPolicy(any -> {
            if (!refilling) {
                refresh();
            }
            return true;
        });
        table.addEventHandler(KeyEvent.KEY_PRESSED, e -> {
            if (e.isShortcutDown() && e.getCode() == KeyCode.C) {
                copy();
            }
        });
        note.setId(id + "-note");
        note.setWrapText(true);
        note.setMinSize(0, USE_PREF_SIZE);
        note.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(note, Priority.ALWAYS);
        field(filter, id + "-filter", "Filter rows").textProperty().addListener(any -> refresh());
        bar.getChildren().addAll(note, filter, sortMenu(id),
            button(id + "-copy", Feather.COPY, "Copy the selected rows, or all (Ctrl+C)", this::copy),
            button(id + "-export", Feather.DOWNLOAD, "Export all rows as CSV", () -> export(id, services.saver())));
        bar.getStyleClass().add("table-bar");
        bar.setMinHeight(USE_PREF_SIZE);
        VBox.setVgrow(table, Priority.ALWAYS);
        getChildren().addAll(bar, table);
        visibleProperty().addListener((of, was, visible) -> {
            if (visible && !isCurrent()) {
                refresh();
            } else {
                following.ask();
            }
        });
    }

    /** Styles a text field for the bar above a table. */
    public static TextField field(TextField field, String id, String prompt) {
        field.setId(id);
        field.setPromptText(prompt);
        field.setAccessibleText(prompt);
        field.setPrefColumnCount(6);
        field.setMinWidth(USE_PREF_SIZE);
        return field;
    }

    private TableColumn<T, String> shown(Column<T> column) {
        TableColumn<T, String> shown = new TableColumn<>(column.title());
        shown.setCellFactory(any -> new WrappingCell<>());
        shown.setReorderable(false);
        shown.setCellValueFactory(cell -> new ReadOnlyStringWrapper(CanvasPen.printable(column.text().apply(cell.getValue()))));
        return shown;
    }

    /** A cell that grows downwards instead of cutting its text off. */
    private static final class WrappingCell<T> extends TableCell<T, String> {
        WrappingCell() {
            setWrapText(true);
        }

        @Override
        protected void updateItem(String text, boolean empty) {
            super.updateItem(text, empty);
            setText(empty || text == null ? null : ColumnWidths.shown(text));
            setTooltip(getText() == null || getText().equals(text) ? null : new Tooltip(text));
        }

        @Override
        protected double computePrefHeight(double width) {
            // The row takes its border off the height that it gives a cell.
            return super.computePrefHeight(getTableColumn() == null ? width : getTableColumn().getWidth()) + 2;
        }
    }

    /** A row that is only as high as its cells. JavaFX gives each at least 24 pixels. */
    private static final class LowRow<T> extends TableRow<T> {
        @Override
        protected double computePrefHeight(double width) {
            double usual = super.computePrefHeight(width);
            return getChildrenUnmodifiable().stream().mapToDouble(cell -> cell.prefHeight(-1)).max().orElse(usual);
        }
    }

    private static Button button(String id, Feather icon, String name, Runnable action) {
        Button button = Controls.flat(icon, name, action);
        button.setId(id);
        return button;
    }

    /** The headers of a table can only be reached with the mouse. */
    private MenuButton sortMenu(String id) {
        MenuButton menu = new MenuButton("Sort");
        menu.setId(id + "-sort");
        menu.setMinWidth(USE_PREF_SIZE);
        for (int i = 0; i < columns.size(); i++) {
            int index = i;
            menu.getItems().add(Controls.item("by " + columns.get(i).title(), () -> sortBy(index)));
        }
        return menu;
    }

    /** Sorts by a column, or reverses the order if it is sorted by it already. */
    public void sortBy(int index) {
        TableColumn<T, ?> column = table.getColumns().get(index);
        boolean reverse = table.getSortOrder().contains(column) && column.getSortType() == TableColumn.SortType.ASCENDING;
        column.setSortType(reverse ? TableColumn.SortType.DESCENDING : TableColumn.SortType.ASCENDING);
        table.getSortOrder().setAll(List.of(column));
    }

    /** Adds a control to the bar, after the note. */
    public void add(Region control) {
        control.setMinWidth(USE_PREF_SIZE);
        bar.getChildren().add(1, control);
    }

    /** Adds a sentence below the rows. */
    public void footnote(String sentence) {
        Label label = FactGrid.text(FactGrid.unmarked(sentence), "small");
        label.getStyleClass().add("footnote");
        label.setMinHeight(USE_PREF_SIZE);
        getChildren().add(label);
    }

    /**
     * @param chosen gets the row that was selected last
     * @param opened gets the row after Enter or a double click
     * @param grave  whether a row stands out
     */
    public void onRow(Consumer<T> chosen, Consumer<T> opened, Predicate<T> grave) {
        this.opened = opened;
        table.getSelectionModel().selectedItemProperty().addListener((of, old, now) -> {
            if (now != null && !refilling) {
                chosen.accept(now);
                stopFollowing();
            }
        });
        table.addEventHandler(KeyEvent.KEY_PRESSED, e -> {
            if (e.getCode() == KeyCode.ENTER) {
                Optional.ofNullable(table.getSelectionModel().getSelectedItem()).ifPresent(opened);
            }
        });
        table.setRowFactory(any -> {
            TableRow<T> row = new LowRow<>();
            row.itemProperty().addListener((of, old, now) ->
                row.pseudoClassStateChanged(PseudoClass.getPseudoClass("grave"), now != null && grave.test(now)));
            row.setOnMouseClicked(e -> {
                if (!row.isEmpty()) {
                    (e.getClickCount() == 2 ? opened : chosen).accept(row.getItem());
                    stopFollowing();
                }
            });
            return row;
        });
    }

    @Override
    public Region bar() {
        return bar;
    }

    public TableView<T> table() {
        return table;
    }

    /** Whether the rows answer the last question. */
    public boolean isCurrent() {
        return due.isEmpty() && answered == asked.get();
    }

    public void clearSelection() {
        table.getSelectionModel().clearSelection();
    }

    /** Selects a row, now or once it is there, without telling anybody that it was chosen. */
    public void follow(Optional<T> row) {
        followed = rows -> row.map(rows::indexOf).orElse(-1);
        follow();
    }

    /** The same for the row with the greatest key up to a limit. Of several with that key, a selected one stays. */
    public void followLast(ToLongFunction<T> key, long limit) {
        followed = rows -> {
            int found = -1;
            long greatest = Long.MIN_VALUE;
            for (int i = 0; i < rows.size(); i++) {
                long own = key.applyAsLong(rows.get(i));
                if (own <= limit && own >= greatest) {
                    found = i;
                    greatest = own;
                }
            }
            T selected = table.getSelectionModel().getSelectedItem();
            return selected != null && key.applyAsLong(selected) == greatest ? -1 : found;
        };
        following.ask();
    }

    /** The same for the first row that meets a condition, unless the selected one does. */
    public void followFirst(Predicate<T> wanted) {
        followed = rows -> Optional.ofNullable(table.getSelectionModel().getSelectedItem()).filter(wanted).isPresent() ? -1
            : IntStream.range(0, rows.size()).filter(i -> wanted.test(rows.get(i))).findFirst().orElse(-1);
        following.ask();
    }

    /** The user has chosen the selected row, so it stays until the moment changes again. */
    private void stopFollowing() {
        followed = _ -> -1;
    }

    private void follow() {
        int index = isVisible() ? followed.applyAsInt(table.getItems()) : -1;
        if (index >= 0 && index != table.getSelectionModel().getSelectedIndex()) {
            refilling = true;
            table.getSelectionModel().clearAndSelect(index);
            refilling = false;
            reveal.ask();
        }
    }

    /** Makes the cells of a column links, which open their row. */
    public void opensBy(Column<T> column) {
        @SuppressWarnings("unchecked")
        TableColumn<T, String> shown = (TableColumn<T, String>) table.getColumns().get(columns.indexOf(column));
        shown.setCellFactory(_ -> {
            WrappingCell<T> cell = new WrappingCell<>();
            cell.getStyleClass().add("link");
            cell.setOnMouseClicked(e -> {
                Optional.ofNullable(cell.getTableRow().getItem()).ifPresent(opened);
                e.consume();
            });
            return cell;
        });
    }

    private void revealSelected() {
        int selected = table.getSelectionModel().getSelectedIndex();
        if (selected < 0) {
            return;
        }
        // The table knows the heights of its rows only after it has laid them out.
        table.layout();
        table.scrollTo(Math.max(0, selected - 2));
        table.layout();
        if (table.lookup(".virtual-flow") instanceof VirtualFlow<?> rows) {
            rows.scrollTo(selected);
        }
    }

    /** Shows the rows of a query. A hidden table runs it when it is shown. */
    public void show(Query<T> query) {
        due = Optional.of(query);
        refresh();
    }

    /** Waits for the end of the current event, which may change the question again or bring another table to the front. */
    private void refresh() {
        asked.incrementAndGet();
        search.ask();
    }

    private void findRows() {
        if (!isVisible()) {
            return;
        }
        long question = asked.get();
        Optional<Query<T>> query = due;
        Rows<T> known = found;
        UnaryOperator<List<T>> arrangement = arrangement();
        T selected = table.getSelectionModel().getSelectedItem();
        executor.execute(() -> {
            if (question != asked.get()) {
                return;
            }
            Rows<T> rows = query.map(RowTable::run).orElse(known);
            List<T> arranged = arrangement.apply(rows.all());
            int kept = selected == null ? -1 : arranged.indexOf(selected);
            int top = kept >= 0 || query.isEmpty() ? kept
                : IntStream.range(0, arranged.size()).filter(i -> rows.first().test(arranged.get(i))).findFirst().orElse(0);
            Platform.runLater(() -> {
                if (question == asked.get()) {
                    due = due.filter(newer -> !query.equals(Optional.of(newer)));
                    answered = question;
                    fill(rows, arranged, kept, top);
                }
            });
        });
    }

    private static <T> Rows<T> run(Query<T> query) {
        try {
            return query.run();
        } catch (IOException gone) {
            return new Rows<>(List.of(), "because a file cannot be read any more: " + SystemReason.of(gone));
        }
    }

    /** Filters and sorts as the controls say now. It can run on any thread. */
    private UnaryOperator<List<T>> arrangement() {
        String words = filter.getText().strip();
        Optional<TableColumn<T, ?>> by = table.getSortOrder().stream().findFirst();
        Optional<Column<T>> column = by.map(table.getColumns()::indexOf).map(columns::get);
        boolean ascending = by.filter(its -> its.getSortType() == TableColumn.SortType.ASCENDING).isPresent();
        // Formatting the time of every row takes longer than all the rest.
        List<Column<T>> searched = columns.stream().filter(its -> its.words() || words.chars().anyMatch(Character::isDigit))
            .toList();
        return rows -> {
            List<T> kept = words.isEmpty() ? rows : rows.stream().filter(row -> has(row, searched, words)).toList();
            return column.map(its -> its.sorted(kept, ascending)).orElse(kept);
        };
    }

    private boolean has(T row, List<Column<T>> searched, String words) {
        for (Column<T> column : searched) {
            if (AnyCase.contains(column.text().apply(row), words)) {
                return true;
            }
        }
        return false;
    }

    private void fill(Rows<T> rows, List<T> arranged, int selected, int top) {
        found = rows;
        refilling = true;
        table.getSelectionModel().clearSelection();
        // New items make the table forget its order.
        List<TableColumn<T, ?>> order = List.copyOf(table.getSortOrder());
        table.setItems(FXCollections.observableList(arranged));
        table.getSortOrder().setAll(order);
        if (selected >= 0) {
            table.getSelectionModel().select(selected);
        }
        ColumnWidths.fit(table, columns, note.getFont());
        if (top > 1) {
            // Rows differ in height, so the table only finds one after it has laid some out.
            table.layout();
        }
        table.scrollTo(Math.max(0, top - 1));
        refilling = false;
        follow();
        String count = (arranged.size() < rows.all().size() ? Names.number(arranged.size()) + " of " : "")
            + (rows.all().isEmpty() ? "No " + noun : Names.count(rows.all().size(), noun));
        note.setText(CanvasPen.printable(count + " " + FactGrid.unmarked(rows.note())));
        empty.setText(rows.all().isEmpty() ? "" : "No row has this text.");
    }

    // ---- copying and exporting ----

    private void copy() {
        List<T> selected = table.getSelectionModel().getSelectedItems();
        Paragraphs.copy(csv(selected.isEmpty() ? table.getItems() : selected));
    }

    private void export(String name, WindowServices.Saver save) {
        List<T> rows = table.getItems();
        save.save(name + ".csv", () -> csv(rows).getBytes(StandardCharsets.UTF_8));
    }

    public String csv(List<T> rows) {
        return new Table<>(columns.stream().map(column -> new Table.Column<>(column.csvName(), column.csv(), "")).toList(), false)
            .csv(form, rows.stream());
    }
}
