package kraftaudit.gui;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import javafx.application.Platform;
import javafx.scene.control.Labeled;
import javafx.scene.control.TextInputControl;
import javafx.stage.Window;
import kraftaudit.gui.exports.CaseFolder;
import kraftaudit.gui.exports.Export;

/** Runs inside the process of {@link LaunchedExportsTest}. It makes every export of the window, and then closes the window. */
public final class ExportingAgent {
    private ExportingAgent() {
    }

    /** @param folder where the exports go */
    public static void premain(String folder) {
        Thread.ofPlatform().daemon().start(() -> {
            try {
                exportAll(Path.of(folder));
            } catch (Exception failed) {
                failed.printStackTrace();
                Runtime.getRuntime().halt(3);
            }
        });
    }

    private static void exportAll(Path folder) throws Exception {
        while (Thread.getAllStackTraces().keySet().stream().noneMatch(thread -> thread.getName().equals("JavaFX-Launcher"))) {
            Thread.sleep(50);
        }
        until(() -> !Window.getWindows().isEmpty());
        MainWindow window = get(() -> (MainWindow) Window.getWindows().getFirst().getScene().getRoot());
        until(() -> window.view().filter(view -> !view.exploration().verdicts().isDeciding().get()).isPresent()
            && window.view().orElseThrow().legend().getWidth() > 0);
        for (Export export : Export.values()) {
            run(() -> window.export(export, folder.resolve("view." + export.extension())));
        }
        run(() -> window.saveSession(folder.resolve("session.json")));
        Files.write(folder.resolve("table.csv"),
            get(() -> window.view().orElseThrow().tables().changes().csv(List.of())).getBytes(StandardCharsets.UTF_8));
        for (CaseFolder.Content content : CaseFolder.Content.values()) {
            Path written = folder.resolve(content.name());
            run(() -> window.caseSheet().orElseThrow()
                .write(new CaseFolder.Order(content, written, Optional.empty(), Optional.empty(), false)));
            until(() -> window.lookup("#writing") == null);
            if (!Files.exists(written)) {
                throw new IllegalStateException(get(() -> shown(window)));
            }
        }
        run(() -> window.getScene().getWindow().hide());
    }

    private static String shown(MainWindow window) {
        return window.sheets().pane().lookupAll("*").stream().map(node -> switch (node) {
            case Labeled label -> label.getText() + "\n";
            case TextInputControl text -> text.getText() + "\n";
            default -> "";
        }).reduce("", String::concat);
    }

    private static void until(Callable<Boolean> condition) throws Exception {
        while (!get(condition)) {
            Thread.sleep(50);
        }
    }

    private static void run(Runnable work) throws Exception {
        get(() -> {
            work.run();
            return true;
        });
    }

    private static <T> T get(Callable<T> question) throws Exception {
        FutureTask<T> task = new FutureTask<>(question);
        Platform.runLater(task);
        return task.get();
    }
}
