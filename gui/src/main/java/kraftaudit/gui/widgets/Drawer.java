package kraftaudit.gui.widgets;

import java.util.EnumMap;
import java.util.Map;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/** The drawer below the timeline: the tables, and the pages about the moment under the cursor. */
public final class Drawer extends VBox {
    /** A page whose controls stand beside the tabs, which leaves it one more row. */
    public interface Barred {
        Region bar();
    }

    /** A page of the drawer. */
    public enum Section {
        CHRONOLOGY("Chronology"),
        VOTERS("Voters"), LINES("Text logs"), PARTITIONS("Partitions"), CHANGES("Changes"), LOGS("Log events"), COPIES("Copies"),
        ACCESS("Access"), STATE("State"), METADATA("Metadata"), RECORD("Record"), WHY("Proofs");

        private final String title;

        Section(String title) {
            this.title = title;
        }

        /** The other pages share a menu. */
        boolean hasTab() {
            return compareTo(CHANGES) <= 0;
        }

        /** Whether it is one of the tables that a selection brings to the front. */
        public boolean follows() {
            return this == CHRONOLOGY || this == VOTERS || this == PARTITIONS || this == CHANGES || this == LOGS;
        }
    }

    private final Map<Section, Region> pages;
    private final Map<Section, ToggleButton> tabs = new EnumMap<>(Section.class);
    private final MenuButton more = new MenuButton();
    private Section section = Section.VOTERS;
    private Section lastTable = Section.VOTERS;

    /** @param strip what stands above the tabs */
    public Drawer(Node strip, Map<Section, Region> pages) {
        this.pages = pages;
        setId("drawer");
        getStyleClass().add("drawer");
        setMinWidth(0);
        HBox head = new HBox(2);
        head.getStyleClass().add("drawer-head");
        head.setMinHeight(USE_PREF_SIZE);
        for (Section each : pages.keySet()) {
            String id = "section-" + each.name().toLowerCase(java.util.Locale.ROOT);
            if (!each.hasTab()) {
                MenuItem item = Controls.item(each.title, () -> open(each));
                item.setId(id);
                more.getItems().add(item);
                continue;
            }
            ToggleButton tab = new ToggleButton(each.title);
            tab.setId(id);
            tab.getStyleClass().add("section-tab");
            tab.setMinWidth(USE_PREF_SIZE);
            tab.setOnAction(e -> open(each));
            tabs.put(each, tab);
            head.getChildren().add(tab);
        }
        more.setId("sections");
        more.getStyleClass().add("section-tab");
        more.setMinWidth(USE_PREF_SIZE);
        head.getChildren().add(more);
        pages.values().stream().filter(Barred.class::isInstance).forEach(page -> {
            Region bar = ((Barred) page).bar();
            bar.visibleProperty().bind(page.visibleProperty());
            bar.managedProperty().bind(page.visibleProperty());
            HBox.setHgrow(bar, Priority.ALWAYS);
            head.getChildren().add(bar);
        });
        StackPane content = new StackPane();
        content.getChildren().addAll(pages.values());
        content.setMinSize(0, 0);
        pages.values().forEach(page -> page.setMinSize(0, 0));
        setVgrow(content, Priority.ALWAYS);
        getChildren().addAll(strip, head, content);
        open(section);
    }

    public Section section() {
        return section;
    }

    /** Opens a page, or goes back to the last table if it is open already. */
    public void toggle(Section wanted) {
        open(wanted == section ? lastTable : wanted);
    }

    public void open(Section wanted) {
        section = wanted;
        lastTable = wanted.follows() || wanted.hasTab() ? wanted : lastTable;
        pages.forEach((each, page) -> {
            page.setVisible(each == wanted);
            page.setManaged(each == wanted);
        });
        tabs.forEach((each, tab) -> tab.setSelected(each == wanted));
        more.setText(wanted.hasTab() ? "More" : wanted.title);
        more.pseudoClassStateChanged(PseudoClass.getPseudoClass("selected"), !wanted.hasTab());
    }

    /** Opens a page and gives it the keyboard. */
    public void enter(Section wanted) {
        open(wanted);
        Node table = pages.get(wanted).lookup("." + RowTable.STYLE);
        (table == null ? more : table).requestFocus();
    }
}
