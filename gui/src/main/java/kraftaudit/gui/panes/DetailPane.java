package kraftaudit.gui.panes;

import atlantafx.base.theme.Styles;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;
import javafx.application.Platform;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.geometry.Side;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.SplitPane;
import javafx.scene.control.Tab;
import javafx.scene.control.TabPane;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.control.TextArea;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import kraftaudit.audit.facts.Locator;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.gui.widgets.Action;
import kraftaudit.gui.widgets.CanvasPen;
import kraftaudit.gui.widgets.Controls;
import kraftaudit.gui.widgets.HexPane;
import kraftaudit.gui.widgets.Paragraphs;
import kraftaudit.gui.widgets.Sheets;
import kraftaudit.reader.batch.RecordDetail;
import kraftaudit.reader.capture.SystemReason;
import org.kordamp.ikonli.feather.Feather;

/** Shows the record at a place, field by field with its bytes. */
public final class DetailPane extends VBox {
    /** Reads the record at a place from its file. */
    @FunctionalInterface
    public interface Records {
        Optional<RecordDetail> find(Locator locator) throws IOException;
    }

    private final Records records;
    private final Executor background;
    private final Label title = Controls.label("Record", "title");
    private final Label subtitle = Controls.label("", "small");
    private final TableView<RecordDetail.Field> fields = new TableView<>();
    private final Label placeholder = new Label();
    private final HexPane hex = new HexPane(this::byteClicked);
    private final TextArea json = Sheets.text("record-json", "");
    private final TabPane tabs = new TabPane();
    private final Button copyLocator = Controls.flat(Feather.LINK, Action.COPY_PLACE.title(), this::copyLocator);
    private final Button copyText = Controls.flat(Feather.COPY, Action.COPY_TEXT.title(), this::copyText);
    private final Button copyJson = Controls.flat(Feather.CODE, Action.COPY_JSON.title(), this::copyJson);
    private Optional<Locator> locator = Optional.empty();
    private Optional<RecordDetail> shown = Optional.empty();
    private Optional<Item> item = Optional.empty();
    private Function<Item, String> itemJson = i -> "";
    private long asked;
    /** Whether the record still has to be read, because the pane is hidden. */
    private boolean due;

    public DetailPane(Records records, Executor background) {
        this.records = records;
        this.background = background;
        getStyleClass().add("detail-pane");
        setId("details");
        subtitle.setId("locator");
        Region gap = new Region();
        title.setMinWidth(USE_PREF_SIZE);
        subtitle.setMinSize(0, USE_PREF_SIZE);
        subtitle.setWrapText(true);
        HBox names = Controls.row(10, title, subtitle);
        names.setMinWidth(0);
        HBox.setHgrow(names, Priority.ALWAYS);
        HBox head = new HBox(6, names, gap, copyLocator, copyText, copyJson);
        head.getStyleClass().add("pane-head");

        fields.setId("fields");
        fields.getColumns().setAll(List.of(column("field", 170, f -> "   ".repeat(f.depth()) + f.name()),
            column("value", 200, RecordDetail.Field::value),
            column("bytes", 96, f -> f.to() > f.from() ? f.from() + "+" + (f.to() - f.from()) : "")));
        fields.setColumnResizePolicy(TableView.CONSTRAINED_RESIZE_POLICY_FLEX_NEXT_COLUMN);
        fields.getStyleClass().addAll(Styles.DENSE, Styles.STRIPED);
        placeholder.setWrapText(true);
        placeholder.setStyle("-fx-padding: 12;");
        fields.setPlaceholder(placeholder);
        fields.setAccessibleText("Fields of the record");
        fields.getSelectionModel().selectedItemProperty().addListener((of, old, now) -> {
            if (now != null) {
                hex.mark(now.from(), now.to());
            }
        });
        SplitPane halves = new SplitPane(fields, hex);
        halves.setDividerPositions(0.52);
        json.setAccessibleText("Record as JSON");
        json.setPrefSize(USE_COMPUTED_SIZE, USE_COMPUTED_SIZE);
        tabs.getTabs().setAll(List.of(new Tab("Fields", halves), new Tab("JSON", json)));
        tabs.setTabClosingPolicy(TabPane.TabClosingPolicy.UNAVAILABLE);
        tabs.getStyleClass().add("dense");
        tabs.setSide(Side.LEFT);
        tabs.setAccessibleText("Fields and JSON");
        VBox.setVgrow(tabs, Priority.ALWAYS);
        getChildren().addAll(head, tabs);
        clear();
        visibleProperty().addListener((of, old, now) -> {
            if (now && due) {
                locator.ifPresent(this::show);
            }
        });
    }

    private static TableColumn<RecordDetail.Field, String> column(String name, double width,
        Function<RecordDetail.Field, String> text) {
        TableColumn<RecordDetail.Field, String> column = new TableColumn<>(name);
        column.setPrefWidth(width);
        column.setMinWidth(Math.min(width, 100));
        column.setSortable(false);
        column.setReorderable(false);
        column.setCellValueFactory(cell -> new ReadOnlyStringWrapper(CanvasPen.printable(text.apply(cell.getValue()))));
        return column;
    }

    // ---- what is shown ----

    /** Shows the record, damage or file of an item. */
    public void show(Item chosen, Function<Item, String> asJson) {
        item = Optional.of(chosen);
        itemJson = asJson;
        show(chosen.locator());
    }

    /** Shows the record at a place. It is read in the background, and the result is dropped if another place was asked for. */
    public void show(Locator place) {
        long question = ++asked;
        locator = Optional.of(place).filter(l -> !l.isEmpty());
        copyLocator.setDisable(locator.isEmpty());
        subtitle.setText(place.isEmpty() ? place.copy() : place.text());
        if (locator.isEmpty()) {
            none(item.map(Item::text).orElse("Nothing to show"));
            return;
        }
        due = !isVisible();
        if (due) {
            none("");
            return;
        }
        background.execute(() -> {
            try {
                Optional<RecordDetail> found = records.find(place);
                Platform.runLater(() -> {
                    if (question == asked) {
                        found.ifPresentOrElse(this::fill, () -> none("No copy has an intact record at " + place.text() + "."));
                    }
                });
            } catch (IOException unreadable) {
                Platform.runLater(() -> {
                    if (question == asked) {
                        none("Its file cannot be read any more: " + SystemReason.of(unreadable)
                            + ". Load the capture again to see its current state.");
                    }
                });
            }
        });
    }

    /** The heading: type and version of the record. */
    public String title() {
        return title.getText();
    }

    /** Forgets the item; the next place is shown by its record only. */
    public void forget() {
        item = Optional.empty();
    }

    public void clear() {
        asked++;
        locator = Optional.empty();
        forget();
        none("Select something in the timeline or the list.");
        subtitle.setText("");
        copyLocator.setDisable(true);
    }

    private void none(String why) {
        shown = Optional.empty();
        title.setText("Record");
        fields.getItems().clear();
        placeholder.setText(why);
        hex.show(List.of());
        json.setText("");
        copyText.setDisable(item.isEmpty());
        copyJson.setDisable(item.isEmpty());
    }

    private void fill(RecordDetail record) {
        shown = Optional.of(record);
        String when = record.timestamp() >= 0 ? " · " + Times.shown(record.timestamp()) : "";
        title.setText(record.type() + (record.version().isPresent() ? " v" + record.version().getAsInt() : ""));
        subtitle.setText(locator.map(Locator::text).orElse("") + " · " + record.place().file() + " @ " + record.place().position()
            + ", "
            + record.place().length() + " bytes" + when);
        fields.getItems().setAll(record.fields());
        hex.show(record.bytes());
        json.setText(record.problem().map(p -> "Cannot be decoded: " + p).orElse(record.json()));
        copyText.setDisable(false);
        copyJson.setDisable(record.json().isEmpty() && item.isEmpty());
        // People look for the value. The header of the record is above it.
        record.fields().stream().filter(f -> f.depth() == 0).reduce((a, b) -> b).ifPresent(this::select);
    }

    /** The innermost field that a byte belongs to. */
    private void byteClicked(long position) {
        fields.getItems().stream().filter(f -> position >= f.from() && position < f.to())
            .min(java.util.Comparator.comparingLong(f -> f.to() - f.from())).ifPresent(this::select);
    }

    private void select(RecordDetail.Field field) {
        fields.getSelectionModel().select(field);
        fields.scrollTo(field);
    }

    // ---- copying ----

    public void copyLocator() {
        locator.ifPresent(l -> Paragraphs.copy(l.text()));
    }

    public void copyText() {
        if (shown.isPresent()) {
            StringBuilder text = new StringBuilder(title.getText() + "  " + subtitle.getText() + "\n");
            shown.get().fields().forEach(f -> text.append("  ".repeat(f.depth())).append(f.name())
                .append(f.value().isEmpty() ? "" : ": " + f.value()).append('\n'));
            Paragraphs.copy(text.toString());
        } else {
            item.ifPresent(i -> Paragraphs.copy(i.text()));
        }
    }

    public void copyJson() {
        Optional<String> record = shown.map(RecordDetail::json).filter(j -> !j.isEmpty());
        record.or(() -> item.map(itemJson)).ifPresent(Paragraphs::copy);
    }
}
