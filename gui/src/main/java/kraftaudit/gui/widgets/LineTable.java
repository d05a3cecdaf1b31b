package kraftaudit.gui.widgets;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.collections.FXCollections;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableRow;
import javafx.scene.control.TableView;
import javafx.scene.text.Font;
import javafx.scene.text.Text;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Zone;
import kraftaudit.audit.views.loglines.MaskedLine;
import kraftaudit.replay.textlog.LogLevel;
import kraftaudit.replay.textlog.LogLine;

/** Lines of the text logs, one in each row. It has no export, and shows every text as text. */
public final class LineTable extends TableView<MaskedLine> {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT);
    private static final DateTimeFormatter DAY_AND_TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSS", Locale.ROOT);
    /** More would fill the table with one wrapped row. The details have all of it. */
    private static final int LONGEST = 1200;
    private static final PseudoClass WRAPPED = PseudoClass.getPseudoClass("wrapped");
    private static final int SCROLL_BAR = 18;
    private static final int TEXT_COLUMN = 3;

    private final List<Function<MaskedLine, String>> cells = List.of(this::time, MaskedLine::writer,
        line -> line.level().name(), LineTable::text, line -> ColumnWidths.shown(line.line().toString()));
    private final Text measure = new Text();
    private Set<LogLine> cited = Set.of();
    private boolean spansDays;
    private boolean wraps;
    /** The index of the first line that is not before the cursor. */
    private int cursor = -1;

    public LineTable() {
        setId("log-lines");
        setAccessibleText("Lines of the text logs");
        getStyleClass().addAll(RowTable.STYLE, "log-lines");
        setPlaceholder(new Label());
        for (Function<MaskedLine, String> cell : cells) {
            TableColumn<MaskedLine, String> column = new TableColumn<>();
            column.setSortable(false);
            column.setCellValueFactory(row -> new ReadOnlyStringWrapper(CanvasPen.printable(cell.apply(row.getValue()))));
            if (getColumns().size() == TEXT_COLUMN) {
                column.setCellFactory(any -> new TextCell());
            }
            if (getColumns().size() == cells.size() - 1) {
                column.getStyleClass().add("place");
            }
            getColumns().add(column);
        }
        setRowFactory(any -> new TableRow<>() {
            @Override
            protected double computePrefHeight(double width) {
                double usual = super.computePrefHeight(width);
                return wraps ? getChildrenUnmodifiable().stream().mapToDouble(cell -> cell.prefHeight(-1)).max().orElse(usual)
                    : usual;
            }

            /** The same line can have become evidence, or have got the cursor. */
            @Override
            protected boolean isItemChanged(MaskedLine old, MaskedLine now) {
                return true;
            }

            @Override
            protected void updateItem(MaskedLine line, boolean empty) {
                super.updateItem(line, empty);
                boolean isShown = !empty && line != null;
                pseudoClassStateChanged(PseudoClass.getPseudoClass("cited"), isShown && cited.contains(line.line()));
                pseudoClassStateChanged(PseudoClass.getPseudoClass("grave"),
                    isShown && line.level().compareTo(LogLevel.ERROR) >= 0);
                pseudoClassStateChanged(PseudoClass.getPseudoClass("warned"), isShown && line.level() == LogLevel.WARN);
                pseudoClassStateChanged(PseudoClass.getPseudoClass("at-cursor"), isShown && getIndex() == cursor);
            }
        });
        widthProperty().addListener(any -> fitColumns());
    }

    /** Whether a long text continues on further lines of its row. */
    public void wrap(boolean wanted) {
        wraps = wanted;
        pseudoClassStateChanged(WRAPPED, wanted);
        applyCss();
        refresh();
        layout();
        scrollTo(Math.max(0, getSelectionModel().isEmpty() ? cursor : getSelectionModel().getSelectedIndex()));
    }

    private final class TextCell extends TableCell<MaskedLine, String> {
        @Override
        protected void updateItem(String text, boolean empty) {
            super.updateItem(text, empty);
            setText(empty ? null : text);
            setWrapText(wraps);
        }

        /** A row asks for the height without giving a width. */
        @Override
        protected double computePrefHeight(double width) {
            return super.computePrefHeight(wraps && getTableColumn() != null ? getTableColumn().getWidth() : width);
        }
    }

    /** In the zone of the window. If the zone of its log is unknown, it is as written. */
    static LocalDateTime local(MaskedLine line) {
        ZoneId zone = line.time().offset().isPresent() ? Zone.current() : ZoneOffset.UTC;
        return LocalDateTime.ofInstant(Instant.ofEpochMilli(line.time().millis()), zone);
    }

    public static String fullTime(MaskedLine line) {
        return line.time().isKnown() ? DAY_AND_TIME.format(local(line)) : "";
    }

    private String time(MaskedLine line) {
        if (!line.time().isKnown()) {
            return "";
        }
        return (spansDays ? fullTime(line) : TIME.format(local(line))) + (line.time().offset().isEmpty() ? "?" : "");
    }

    private static String text(MaskedLine line) {
        String more = line.more().isEmpty() ? "" : "  (" + Names.count(line.more().size(), "more line") + ")";
        String text = ShortLines.of(line.text()).replace('\t', ' ');
        return (text.length() <= LONGEST ? text : text.substring(0, LONGEST) + " …") + more;
    }

    /**
     * @param first    the index of the row to bring into view
     * @param atCursor whether the cursor stands before that row
     * @param evidence the lines to highlight
     */
    public void show(List<MaskedLine> lines, int first, boolean atCursor, Set<LogLine> evidence) {
        cited = evidence;
        cursor = atCursor ? first : -1;
        spansDays = lines.stream().filter(line -> line.time().isKnown()).map(line -> local(line).toLocalDate()).distinct()
            .count() > 1;
        getSelectionModel().clearSelection();
        setItems(FXCollections.observableList(lines));
        applyCss();
        fitColumns();
        layout();
        double rowsInView = wraps ? 0 : getHeight() / Math.max(1, getFixedCellSize());
        scrollTo(Math.max(0, first - (int) (rowsInView / 2)));
    }

    /** The text gets the room that the other columns leave. */
    private void fitColumns() {
        Node cell = lookup(".table-cell");
        measure.setFont(cell instanceof Labeled labeled ? labeled.getFont() : Font.font("Monospaced", 11));
        measure.setText("0");
        double letter = measure.getLayoutBounds().getWidth();
        double room = getWidth() - SCROLL_BAR;
        for (int i = 0; i < cells.size(); i++) {
            if (i != TEXT_COLUMN) {
                int letters = getItems().stream().map(cells.get(i)).mapToInt(String::length).max().orElse(0);
                double width = Math.ceil(Math.min((letters + 2) * letter, getWidth() / 4));
                getColumns().get(i).setPrefWidth(width);
                room -= width;
            }
        }
        getColumns().get(TEXT_COLUMN).setPrefWidth(Math.max(0, Math.floor(room)));
    }
}
