package kraftaudit.gui.widgets;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextArea;
import javafx.scene.control.TitledPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/**
 * A problem in words.
 *
 * @param title   what happened
 * @param advice  what to do
 * @param details a stack trace for a bug report; empty if there is none
 */
public record Problem(String title, String advice, String details) {
    public static Problem nothingFound(List<Path> paths, List<String> lines) {
        String where = paths.stream().map(Path::toString).collect(Collectors.joining(", "));
        return new Problem("Nothing to audit in " + where, String.join("\n", lines) + "\n\nOpen a captured log directory, its "
            + "__cluster_metadata-0, a folder that holds several of them, or a single segment or checkpoint.", "");
    }

    public static Problem refused(String archive) {
        return new Problem("The archive was not opened", archive + ".", "");
    }

    public static Problem tooLarge() {
        return new Problem("The capture does not fit into memory",
            "Start with more memory, such as JAVA_TOOL_OPTIONS=-Xmx4g, or open fewer copies at a time.", "");
    }

    public static Problem fault(Throwable fault) {
        StringWriter trace = new StringWriter();
        fault.printStackTrace(new PrintWriter(trace, true));
        return new Problem("This is a bug in kraft-audit",
            "The capture was not changed. Please report the details below together with the version. "
            + "The command line may still work: kraft-audit audit PATH.", trace.toString());
    }

    /** The problem as a page, with buttons for what to do next. */
    public VBox shown(Button... ways) {
        Label head = FactGrid.text(title, "problem-title");
        Label what = new Label(CanvasPen.printable(advice.replace("\n", "\u2028")).replace('\u2028', '\n'));
        what.setWrapText(true);
        what.setMaxWidth(680);
        HBox buttons = new HBox(8, ways);
        buttons.setAlignment(Pos.CENTER);
        VBox box = new VBox(14, head, what, buttons);
        if (!details.isEmpty()) {
            TextArea area = new TextArea(details);
            area.setEditable(false);
            area.getStyleClass().add("mono");
            TitledPane more = new TitledPane("Details for the bug report", area);
            more.setExpanded(false);
            more.setMaxWidth(680);
            box.getChildren().add(more);
        }
        box.setAlignment(Pos.CENTER);
        box.setPadding(new Insets(30));
        box.setId("problem");
        return box;
    }
}
