package kraftaudit.gui.panes;

import java.util.List;
import java.util.Set;
import javafx.geometry.Orientation;
import javafx.scene.control.SplitPane;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.print.Style;
import kraftaudit.audit.views.loglines.LogLines;
import kraftaudit.audit.views.logs.ChosenLogs;
import kraftaudit.audit.views.logs.LogsText;
import kraftaudit.gui.explore.LogEntry;
import kraftaudit.gui.explore.NodeNames;
import kraftaudit.gui.widgets.RowTable;
import kraftaudit.gui.widgets.Sheets;
import kraftaudit.gui.widgets.WindowServices;
import kraftaudit.replay.cluster.TextLogs;

/**
 * The view of a capture that has text logs but no metadata log: what {@code logs} says, a table of the events, and their lines.
 */
public final class TextLogsView extends SplitPane {
    public TextLogsView(CaptureInput capture, WindowServices services) {
        TextLogs logs = capture.textLogs();
        setId("text-logs");
        setOrientation(Orientation.VERTICAL);
        Page page = new Page(Style.PLAIN);
        LogsText.write(page, ChosenLogs.of(logs, List.of(), ChosenLogs.Filter.between(Long.MIN_VALUE, Long.MAX_VALUE)), false,
                List.of());
        page.line(0, 2, "Only text logs were found, so nothing else was audited. Open the nodes' log directories with them.");
        RowTable<LogEntry> events = Tables.ofLogs(services);
        LogLinesPage lines = new LogLinesPage(new LogLines(capture, logs, NodeNames::withoutRole), Set::of, line -> { });
        events.onRow(row -> {
            lines.open(row.row().line());
            lines.setVisible(true);
        }, row -> lines.table().requestFocus(), Tables::isError);
        lines.visibleProperty().addListener((of, old, now) -> getItems().add(lines));
        sceneProperty().addListener((of, old, now) -> {
            if (now == null) {
                lines.close();
            }
        });
        events.setVisible(true);
        events.show(() -> new RowTable.Rows<>(LogEntry.all(logs, NodeNames::withoutRole), "in the text logs"));
        getItems().addAll(Sheets.text("logs-summary", page.toString()), events);
    }
}
