package kraftaudit.gui.panes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.collections.FXCollections;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.views.loglines.LineFilter;
import kraftaudit.audit.views.loglines.LinePosition;
import kraftaudit.audit.views.loglines.LogLines;
import kraftaudit.audit.views.loglines.MaskedLine;
import kraftaudit.gui.widgets.CanvasPen;
import kraftaudit.gui.widgets.Controls;
import kraftaudit.gui.widgets.Drawer;
import kraftaudit.gui.widgets.FactGrid;
import kraftaudit.gui.widgets.LineReader;
import kraftaudit.gui.widgets.LineTable;
import kraftaudit.gui.widgets.RowTable;
import kraftaudit.gui.widgets.Soon;
import kraftaudit.reader.capture.SystemReason;
import kraftaudit.replay.textlog.LogLevel;
import kraftaudit.replay.textlog.LogLine;
import org.kordamp.ikonli.feather.Feather;

/** The nodes' own log lines around a moment, with filters for the node, the level and a text. It only reads while it is shown. */
public final class LogLinesPage extends VBox implements Drawer.Barred {
    private static final String ALL_NODES = "All nodes";

    private final LineReader reader;
    private final boolean hasLogs;
    private final Supplier<Set<LogLine>> evidence;
    private final LineTable table = new LineTable();
    private final Label note = FactGrid.text("", "small");
    private final MenuButton node = new MenuButton(ALL_NODES);
    private final MenuButton level = new MenuButton();
    private final TextField find = RowTable.field(new TextField(), "log-lines-find", "Find text");
    private final Hyperlink cancel = Controls.link("Cancel", this::cancel, "small");
    private final HBox bar = new HBox(6);
    private final Soon read = new Soon(this::read);
    private LineFilter filter = LineFilter.ALL;
    /** What the lines are around: a line that was asked for, or else a position. */
    private Optional<LogLine> target = Optional.empty();
    private LinePosition position = LinePosition.at(0);
    private boolean isAtCursor;
    private boolean isStale = true;
    private boolean isFilling;

    private record Answer(Optional<MaskedLine> target, LogLines.Around around) {
    }

    /**
     * @param evidence the lines that the selection rests on
     * @param chosen   gets the line that the user selects
     */
    LogLinesPage(LogLines lines, Supplier<Set<LogLine>> evidence, Consumer<MaskedLine> chosen) {
        this.evidence = evidence;
        reader = new LineReader(lines, this::warmUp);
        hasLogs = !lines.sources().isEmpty();
        setId("log-lines-page");
        setVisible(false);
        controls(lines.sources());
        table.getSelectionModel().selectedItemProperty().addListener((of, old, now) -> {
            if (now != null && !isFilling) {
                position = now.position();
                target = Optional.empty();
                chosen.accept(now);
            }
        });
        // A link selects a line too, but leaves the details as they are.
        Runnable again = () -> Optional.ofNullable(table.getSelectionModel().getSelectedItem()).ifPresent(chosen);
        table.setOnMouseClicked(e -> again.run());
        table.setOnKeyPressed(e -> {
            if (e.getCode() == KeyCode.ENTER) {
                again.run();
            }
        });
        reader.progress().addListener((of, old, now) -> showProgress());
        visibleProperty().addListener(any -> read.ask());
        setVgrow(table, Priority.ALWAYS);
        getChildren().addAll(bar, table);
    }

    /** JavaFX takes three times as long for the first rows of a table, so it builds them before anybody waits for them. */
    private void warmUp(List<MaskedLine> lines) {
        if (!isVisible() && table.getItems().isEmpty()) {
            table.autosize();
            table.show(lines, 0, false, Set.of());
            table.setItems(FXCollections.observableArrayList());
        }
    }

    private void controls(List<String> sources) {
        node.getItems().add(Controls.item(ALL_NODES, () -> filter(Optional.empty(), filter.level(), filter.text())));
        sources.forEach(source -> node.getItems()
            .add(Controls.item(CanvasPen.printable(source), () -> filter(Optional.of(source), filter.level(), filter.text()))));
        for (LogLevel lowest : List.of(LogLevel.TRACE, LogLevel.INFO, LogLevel.WARN, LogLevel.ERROR)) {
            level.getItems().add(Controls.item(words(lowest), () -> filter(filter.source(), lowest, filter.text())));
        }
        level.setText(words(filter.level()));
        node.setId("log-lines-node");
        node.setMnemonicParsing(false);
        level.setId("log-lines-level");
        find.setOnAction(e -> filter(filter.source(), filter.level(), find.getText().strip()));
        note.setId("log-lines-note");
        note.setMaxWidth(Double.MAX_VALUE);
        note.setMinHeight(USE_PREF_SIZE);
        HBox.setHgrow(note, Priority.ALWAYS);
        cancel.setId("log-lines-cancel");
        cancel.setVisible(false);
        cancel.managedProperty().bind(cancel.visibleProperty());
        CheckBox wrap = new CheckBox("Wrap");
        wrap.setId("log-lines-wrap");
        wrap.selectedProperty().addListener((of, old, now) -> table.wrap(now));
        List.of(cancel, wrap, node, level).forEach(control -> control.setMinWidth(USE_PREF_SIZE));
        bar.getChildren().addAll(note, cancel, wrap, node, level, find,
            Controls.flat(Feather.ARROW_UP, "Earlier lines", () -> turn(0)),
            Controls.flat(Feather.ARROW_DOWN, "Later lines", () -> turn(table.getItems().size() - 1)));
        bar.getStyleClass().add("table-bar");
        bar.setMinHeight(USE_PREF_SIZE);
    }

    private static String words(LogLevel lowest) {
        return lowest == LogLevel.TRACE ? "All levels" : "From " + lowest;
    }

    @Override
    public Region bar() {
        return bar;
    }

    public LineTable table() {
        return table;
    }

    /** Whether the rows answer the last question. */
    public boolean isCurrent() {
        return !isStale && !cancel.isVisible();
    }

    public Optional<LogLine> selectedLine() {
        return Optional.ofNullable(table.getSelectionModel().getSelectedItem()).map(MaskedLine::line).or(() -> target);
    }

    public void close() {
        reader.close();
    }

    // ---- questions ----

    /** Shows the lines around a time, in milliseconds since 1970. */
    void show(long time) {
        ask(LinePosition.at(time), true);
    }

    /** Selects a line, and drops the filters so that it stands among its neighbours. */
    void open(LogLine line) {
        filter(Optional.empty(), LogLevel.TRACE, "");
        target = Optional.of(line);
    }

    /** Shows the lines of all nodes that have a text, the nearest first. */
    public void find(String text) {
        filter(Optional.empty(), LogLevel.TRACE, text);
    }

    private void filter(Optional<String> source, LogLevel lowest, String text) {
        filter = new LineFilter(source, lowest, text);
        node.setText(source.map(CanvasPen::printable).orElse(ALL_NODES));
        level.setText(words(lowest));
        find.setText(text);
        ask(position, isAtCursor);
    }

    /** Goes on from the first or the last row. */
    private void turn(int row) {
        if (!table.getItems().isEmpty()) {
            ask(table.getItems().get(row).position(), false);
        }
    }

    private void ask(LinePosition wanted, boolean atCursor) {
        position = wanted;
        isAtCursor = atCursor;
        target = Optional.empty();
        isStale = true;
        reader.cancel();
        read.ask();
    }

    private void read() {
        if (!isVisible() || !isStale) {
            return;
        }
        isStale = false;
        if (!hasLogs) {
            note.setText("The capture has no text logs such as server.log.");
            return;
        }
        Optional<LogLine> line = target;
        LinePosition otherwise = position;
        LineFilter wanted = filter;
        cancel.setVisible(true);
        reader.ask((lines, progress) -> {
            Optional<MaskedLine> found = line.isPresent() ? lines.at(line.get(), progress) : Optional.empty();
            return new Answer(found,
                lines.around(found.map(MaskedLine::position).orElse(otherwise), wanted, LineReader.LINES, progress));
        }, this::fill, gone -> end("A file cannot be read any more: " + SystemReason.of(gone)));
        showProgress();
    }

    // ---- answers ----

    private void showProgress() {
        if (cancel.isVisible()) {
            note.setText((filter.text().isEmpty() ? "Reading" : "Searching") + " … " + Math.round(100 * reader.progress().get())
                + "%");
        }
    }

    private void cancel() {
        reader.cancel();
        end("Cancelled");
    }

    /** The rows of an earlier question would pass for the answer. */
    private void end(String why) {
        table.setItems(FXCollections.observableArrayList());
        cancel.setVisible(false);
        note.setText(CanvasPen.printable(why));
    }

    private void fill(Answer answer) {
        List<MaskedLine> lines = new ArrayList<>(answer.around().earlier());
        int first = lines.size();
        // Where the times of a file go back, the blocks around a time can lack a line of that time.
        answer.target().filter(line -> !answer.around().later().contains(line)).ifPresent(lines::add);
        lines.addAll(answer.around().later());
        isFilling = true;
        answer.target().ifPresent(line -> {
            position = line.position();
            isAtCursor = false;
        });
        table.show(lines, first, isAtCursor, evidence.get());
        // The selected line stays selected as long as it passes the filters.
        if (first < lines.size() && lines.get(first).position().equals(position)) {
            table.getSelectionModel().select(first);
        }
        isFilling = false;
        cancel.setVisible(false);
        note.setText(about(lines, answer));
    }

    private String about(List<MaskedLine> lines, Answer answer) {
        if (target.isPresent() && answer.target().isEmpty()) {
            return "That line was not found.";
        }
        if (lines.isEmpty()) {
            return "No line matches.";
        }
        if (lines.stream().anyMatch(line -> line.time().isKnown() && line.time().offset().isEmpty())) {
            return "? marks an unknown zone; give --log-zone";
        }
        boolean isAll = Math.max(answer.around().earlier().size(), answer.around().later().size()) < LineReader.LINES;
        return Names.count(lines.size(), isAll ? "line" : "nearest line");
    }
}
