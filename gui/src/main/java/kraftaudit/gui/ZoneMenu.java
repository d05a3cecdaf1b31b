package kraftaudit.gui;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.TextField;
import javafx.scene.layout.VBox;
import kraftaudit.audit.answers.ZoneNames;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.Zone;
import kraftaudit.gui.widgets.CanvasPen;
import kraftaudit.gui.widgets.Controls;
import kraftaudit.gui.widgets.FactGrid;
import kraftaudit.gui.widgets.Icons;
import org.kordamp.ikonli.feather.Feather;

/** The menu for the zone in which the window shows times. */
final class ZoneMenu extends MenuButton {
    private final MainWindow window;

    ZoneMenu(MainWindow window) {
        this.window = window;
        setId("zone");
        setMnemonicParsing(false);
        Icons.button(this, Feather.CLOCK, "Time zone");
        follow(Optional.empty());
    }

    /** Offers UTC, the zone of this computer, and those of the text logs in view. */
    void follow(Optional<CaptureView> view) {
        // The city is enough to tell which zone was chosen, and leaves room for the other controls.
        setText(name(Zone.current()).replaceFirst(".*/", "").replace('_', ' '));
        Map<ZoneId, String> offered = new LinkedHashMap<>();
        offered.put(ZoneOffset.UTC, "UTC");
        offered.putIfAbsent(ZoneId.systemDefault().normalized(), name(ZoneId.systemDefault()) + ", as on this computer");
        view.stream().flatMap(its -> its.model().report().textLogs().nodes().stream()).flatMap(node -> node.offsets().stream())
            .forEach(offset -> offered.putIfAbsent(offset, name(offset) + ", as in the text logs"));
        getItems().clear();
        offered.forEach((zone, words) -> getItems().add(Controls.item(words, () -> window.zone(zone))));
        getItems().add(Controls.item("Another zone …", this::ask));
    }

    private static String name(ZoneId zone) {
        return zone.equals(ZoneOffset.UTC) ? "UTC" : zone.getId();
    }

    private void ask() {
        TextField text = new TextField();
        text.setId("zone-name");
        text.setAccessibleText("Time zone");
        Label hint = FactGrid.text("Such as Europe/Berlin, +05:30 or PST.", "small");
        hint.setPrefWidth(420);
        Button use = new Button("Show times in this zone");
        use.setDefaultButton(true);
        use.setOnAction(e -> {
            try {
                ZoneId zone = ZoneNames.parse(text.getText());
                window.sheets().close();
                window.zone(zone);
            } catch (IllegalArgumentException unknown) {
                hint.setText(CanvasPen.printable(IncidentWords.sentence(unknown.getMessage())));
            }
        });
        window.sheets().show("choose-zone", "Time zone", new VBox(8, text, hint), text, use);
    }
}
