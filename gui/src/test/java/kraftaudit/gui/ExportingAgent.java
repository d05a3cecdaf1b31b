package kraftaudit.gui;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import javafx.application.Platform;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Labeled;
import javafx.scene.control.TextInputControl;
import javafx.scene.text.Text;
import javafx.stage.Window;
import kraftaudit.gui.exports.CaseFolder;
import kraftaudit.gui.exports.Export;
import kraftaudit.gui.widgets.Action;

/**
 * Runs inside the process of {@link LaunchedExportsTest}. It runs every action, signs the verdict for a quarter with the buttons
 * of its form, makes every export, presses every button that is left, and then closes the window.
 */
public final class ExportingAgent {
    /** These need a file chooser of the system, or close the capture. */
    private static final EnumSet<Action> LEFT_OUT =
        EnumSet.of(Action.OPEN_FOLDER, Action.OPEN_FILES, Action.OPEN_SESSION, Action.SAVE, Action.CLOSE_TAB, Action.RELOAD);
    private static final int MOST_TRIES = 1200;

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
        for (Action action : EnumSet.complementOf(LEFT_OUT)) {
            run(() -> Actions.run(action, window));
            run(window::layout);
            if (get(() -> window.lookup("#told") != null)) {
                throw new IllegalStateException(action + ": " + get(() -> shown(window)));
            }
            run(window.sheets()::close);
        }
        run(window::choosePeriod);
        press(window, "Q4 2026");
        until(() -> !window.sheets().isShown());
        run(window::showVerdict);
        type(window, "reason-blackout-at-26", "no backup");
        type(window, "reason-election-at-26", "no ticket");
        press(window, "State that nothing was restored");
        until(() -> shown(window).contains(": no backup"));
        Map<String, String> signed = get(() -> window.view().orElseThrow().question().accepted());
        if (!signed.equals(Map.of("blackout-at-26", "no backup"))) {
            throw new IllegalStateException("one button signed " + signed);
        }
        press(window, "State that no voter change was lost");
        until(() -> shown(window).contains(": no ticket"));
        press(window, "Use this period");
        until(() -> shown(window).contains("PASS by statement"));
        Files.write(folder.resolve("period"), get(() -> window.view().orElseThrow().exploration().verdicts().period().options()));
        for (CaseFolder.Content content : CaseFolder.Content.values()) {
            Path written = folder.resolve(content.name());
            run(() -> window.exportCase(content));
            type(window, "case-folder", written.toString());
            press(window, "Export");
            until(() -> window.lookup("#writing") == null);
            if (!Files.exists(written)) {
                throw new IllegalStateException(get(() -> shown(window)));
            }
        }
        Files.write(folder.resolve("pressed"), pressAll(window));
        run(() -> window.getScene().getWindow().hide());
    }

    /** Presses each button that the window has after some action. A button can close its sheet, so each opens it again. */
    private static Set<String> pressAll(MainWindow window) throws Exception {
        Set<String> pressed = new LinkedHashSet<>();
        for (Action action : EnumSet.complementOf(LEFT_OUT)) {
            Optional<String> next;
            do {
                until(() -> window.view().isPresent() && window.lookup("#writing") == null);
                run(window.sheets()::close);
                run(() -> Actions.run(action, window));
                next = get(() -> pressNext(window, pressed));
                if (get(() -> window.lookup("#told") != null && shown(window).contains("Exception"))) {
                    throw new IllegalStateException(next + ": " + get(() -> shown(window)));
                }
            } while (next.isPresent());
        }
        return pressed;
    }

    private static Optional<String> pressNext(MainWindow window, Set<String> pressed) {
        window.applyCss();
        window.layout();
        Optional<ButtonBase> next = window.lookupAll("*").stream().filter(ButtonBase.class::isInstance)
            .map(ButtonBase.class::cast).filter(button -> !button.isDisabled() && !pressed.contains(name(button))).findFirst();
        next.ifPresent(button -> {
            pressed.add(name(button));
            try {
                button.fire();
            } catch (UnsupportedOperationException chooser) {
                // Without a display, there is no file chooser.
                if (!chooser.getStackTrace()[0].getClassName().startsWith("com.sun.glass.")) {
                    throw chooser;
                }
            }
        });
        return next.map(ExportingAgent::name);
    }

    private static String name(ButtonBase button) {
        return Stream.of(button.getId(), button.getText(), button.getAccessibleText())
            .filter(name -> name != null && !name.isEmpty()).findFirst().orElse("");
    }

    private static void type(MainWindow window, String id, String text) throws Exception {
        until(() -> window.lookup("#" + id) != null);
        run(() -> ((TextInputControl) window.lookup("#" + id)).setText(text));
    }

    private static void press(MainWindow window, String words) throws Exception {
        Callable<Optional<Button>> button = () -> window.sheets().pane().lookupAll(".button").stream().map(Button.class::cast)
            .filter(its -> words.equals(its.getText())).findFirst();
        until(() -> button.call().isPresent());
        run(get(button).orElseThrow()::fire);
    }

    private static String shown(MainWindow window) {
        return window.sheets().pane().lookupAll("*").stream().map(node -> switch (node) {
            case Labeled label -> label.getText() + "\n";
            case TextInputControl text -> text.getText() + "\n";
            case Text text -> text.getText();
            default -> "";
        }).reduce("", String::concat);
    }

    private static void until(Callable<Boolean> condition) throws Exception {
        for (int tries = 0; !get(condition); tries++) {
            if (tries > MOST_TRIES) {
                throw new IllegalStateException(get(() -> shown((MainWindow) Window.getWindows().getFirst().getScene()
                    .getRoot())));
            }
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
