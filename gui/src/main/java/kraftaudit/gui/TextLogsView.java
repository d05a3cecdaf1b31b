package kraftaudit.gui;

import javafx.geometry.Orientation;
import javafx.scene.control.SplitPane;
import kraftaudit.audit.explore.LogEntry;
import kraftaudit.audit.logs.ChosenLogs;
import kraftaudit.audit.logs.LogsText;
import kraftaudit.audit.logs.trouble.LogWords;
import kraftaudit.audit.report.Page;
import kraftaudit.audit.report.Style;
import kraftaudit.replay.cluster.TextLogs;

/** The view of a capture that has text logs but no metadata log: what {@code logs} says, and a table of the events. */
final class TextLogsView extends SplitPane {
    TextLogsView(TextLogs logs, WindowServices services) {
        setId("text-logs");
        setOrientation(Orientation.VERTICAL);
        Page page = new Page(Style.PLAIN);
        LogsText.write(page, ChosenLogs.of(logs, ChosenLogs.Filter.between(Long.MIN_VALUE, Long.MAX_VALUE)), false);
        page.line(0, 2, "Only text logs were found, so nothing else was audited. Open the nodes' log directories with them.");
        RowTable<LogEntry> events = Tables.ofLogs(services);
        events.onRow(row -> { }, row -> { }, Tables::isError);
        events.setVisible(true);
        events.show(() -> new RowTable.Rows<>(LogEntry.all(logs, LogWords::node), "in the text logs"));
        getItems().addAll(Sheets.text("logs-summary", page.toString()), events);
    }
}
