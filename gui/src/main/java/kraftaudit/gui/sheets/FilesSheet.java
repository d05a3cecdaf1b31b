package kraftaudit.gui.sheets;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import kraftaudit.gui.widgets.Controls;
import kraftaudit.gui.widgets.FactGrid;
import org.kordamp.ikonli.feather.Feather;

/** Lists the files and folders of a tab. The user adds some or leaves some out, and the tab is then audited again. */
final class FilesSheet {
    private final SheetHost.Window window;
    private final SheetHost.Tab tab;
    private final Runnable loaded;
    private final List<Path> paths;

    /** @param loaded runs once the tab shows the new files */
    FilesSheet(SheetHost.Window window, SheetHost.Tab tab, Runnable loaded) {
        this.window = window;
        this.tab = tab;
        this.loaded = loaded;
        paths = new ArrayList<>(tab.paths());
    }

    void show() {
        VBox content = new VBox(8);
        content.setPrefWidth(720);
        for (Path path : paths) {
            content.getChildren().add(Controls.row(8, Controls.flat(Feather.X, "Leave it out", () -> {
                paths.remove(path);
                show();
            }), FactGrid.text(path.toString(), "plain")));
        }
        TextField typed = new TextField();
        HBox.setHgrow(typed, Priority.ALWAYS);
        Label problem = FactGrid.text("", "check-fail");
        typed.setOnAction(e -> add(typed, problem, this::show));
        content.getChildren().addAll(Controls.row(8, Controls.naming("Add", "added-path", typed), typed,
            Controls.button("Files …", () -> add(window.chooseFiles())),
            Controls.button("Folder …", () -> window.chooseFolder(folder -> add(List.of(folder))))), problem);
        typed.setPromptText("The path of a text log, a log directory or an archive");
        Button load = Controls.button("Audit again", () -> add(typed, problem, this::load));
        load.setId("audit-again");
        load.getStyleClass().add("accent");
        window.sheets().show("files-sheet", "The files of this audit", content, typed, load);
    }

    private void add(TextField typed, Label problem, Runnable next) {
        File file = FolderSheet.typed(typed.getText().strip());
        if (!typed.getText().isBlank() && !file.exists()) {
            problem.setText("There is no file or folder at this path.");
            return;
        }
        if (!typed.getText().isBlank() && !paths.contains(file.toPath())) {
            paths.add(file.toPath());
        }
        if (paths.isEmpty()) {
            problem.setText("Add at least one file or folder.");
        } else {
            next.run();
        }
    }

    private void add(List<Path> more) {
        more.stream().filter(path -> !paths.contains(path)).forEach(paths::add);
        show();
    }

    private void load() {
        window.sheets().close();
        tab.reload(paths, tab.services(), loaded);
    }
}
