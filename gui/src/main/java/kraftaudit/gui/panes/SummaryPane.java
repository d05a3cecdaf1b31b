package kraftaudit.gui.panes;

import javafx.beans.binding.Bindings;
import javafx.scene.Node;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import kraftaudit.gui.selection.Exploration;
import kraftaudit.gui.selection.Focus;
import kraftaudit.gui.widgets.Controls;
import kraftaudit.gui.widgets.Paragraphs;
import kraftaudit.gui.widgets.Sheets;
import kraftaudit.gui.widgets.Soon;

/** The details of what is selected, with a link to each of their sections above them. */
public final class SummaryPane extends VBox {
    private final Summaries summaries;
    private final Exploration exploration;
    private final FlowPane sections = new FlowPane(9, 0);
    private final ScrollPane scroll = new ScrollPane();
    private final Soon refill = new Soon(this::fill);

    public SummaryPane(Summaries summaries, Exploration exploration) {
        this.summaries = summaries;
        this.exploration = exploration;
        setId("summary");
        getStyleClass().add("summary-pane");
        setMinHeight(80);
        sections.getStyleClass().add("sections");
        sections.setMinHeight(USE_PREF_SIZE);
        sections.visibleProperty().bind(Bindings.isNotEmpty(sections.getChildren()));
        sections.managedProperty().bind(sections.visibleProperty());
        scroll.setId("summary-scroll");
        scroll.setAccessibleText("Details of the selection");
        Sheets.readable(scroll);
        VBox.setVgrow(scroll, Priority.ALWAYS);
        getChildren().addAll(sections, scroll);
        exploration.story().addListener((of, old, now) -> refill.ask());
        exploration.focus().addListener((of, old, now) -> refill.ask());
        exploration.excerpt().addListener((of, old, now) -> {
            if (!old.scope().equals(now.scope()) || exploration.story().get().isNone() && !now.scope().isAll()) {
                refill.ask();
            }
        });
        exploration.answer().addListener((of, old, now) -> {
            if (exploration.focus().get() instanceof Focus.OfMark) {
                refill.ask();
            }
        });
        exploration.scope().addListener((of, old, now) -> refill.ask());
        refill.ask();
    }

    private void fill() {
        if (exploration.awaitsExcerpt()) {
            return;
        }
        boolean hadFocus = scroll.isFocusWithin();
        Paragraphs content = summaries.write();
        content.getStyleClass().add("summary");
        scroll.setContent(content);
        scroll.setVvalue(0);
        sections.getChildren().clear();
        if (content.headings().size() > 1) {
            content.headings().forEach((name, heading) -> sections.getChildren().add(link(name, heading)));
        }
        if (hadFocus) {
            scroll.requestFocus();
        }
    }

    private Hyperlink link(String name, Node heading) {
        return Controls.link(name, () -> Sheets.scrollTo(scroll, heading.getBoundsInParent().getMinY()), "small");
    }
}
