package kraftaudit.gui;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import kraftaudit.gui.widgets.Controls;

/** The first page: how to open a capture, and the captures that were open before. */
final class Welcome {
    /** The property in which the launcher names the folder of the samples. */
    static final String SAMPLES = "kraftaudit.samples";

    private Welcome() {
    }

    /** Creates the page. */
    static Node of(MainWindow window) {
        Label title = Controls.label("kraft-audit", "problem-title");
        Label how = new Label("Drop captured KRaft log directories here, or open them. kraft-audit never changes them.");
        how.setWrapText(true);
        Button folder = Controls.button("Open folder …", window::openFolder);
        folder.setDefaultButton(true);
        Button files = Controls.button("Open file …", window::openFiles);
        HBox buttons = new HBox(8, folder, files);
        buttons.setAlignment(Pos.CENTER);
        VBox box = new VBox(14, title, how, buttons);
        box.setAlignment(Pos.CENTER);
        box.setId("welcome");
        Path sample = Path.of(System.getProperty(SAMPLES, "samples"), "voter-changes.tar.xz").normalize();
        if (Files.exists(sample)) {
            Node link = Controls.link("Try a sample: a voter change that was lost",
                () -> window.open(List.of(sample), Optional.empty(), Optional.empty()));
            link.setId("sample");
            box.getChildren().add(link);
        }
        List<List<Path>> recent = window.remembered().recent();
        if (!recent.isEmpty()) {
            box.getChildren().add(Controls.label("Recent", "section"));
            for (List<Path> paths : recent) {
                Runnable open = () -> window.open(paths, Optional.empty(), Optional.empty());
                box.getChildren().add(Controls.link(ToolBarPane.names(paths), open));
            }
        }
        return box;
    }
}
