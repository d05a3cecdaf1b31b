package kraftaudit.gui;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import javafx.application.ColorScheme;
import javafx.application.Platform;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Rectangle2D;
import javafx.scene.Scene;
import javafx.scene.control.Tab;
import javafx.stage.Screen;
import javafx.stage.Stage;
import kraftaudit.audit.cli.ExitCode;
import kraftaudit.audit.cli.Window;
import kraftaudit.audit.cli.WrongUsage;
import kraftaudit.audit.output.recover.Request;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.views.timeline.drawing.Palette;
import kraftaudit.gui.launch.KraftAuditWindow;
import kraftaudit.gui.model.Remembered;
import kraftaudit.gui.model.Session;
import kraftaudit.gui.widgets.Problem;

/** Opens the window for the command {@code gui}. */
public final class TimelineWindow implements Window {
    private static final double WIDTH = 1500;
    private static final double HEIGHT = 860;
    private static final double TITLE_BAR = 50;
    private static final double LEAST_WIDTH = 760;
    private static final double LEAST_HEIGHT = 560;

    /** For the service loader. */
    public TimelineWindow() {
    }

    @Override
    public Optional<String> obstacle() {
        return obstacle(System.getProperty("os.name", ""), System.getProperty("glass.platform", ""), System.getenv());
    }

    static Optional<String> obstacle(String system, String platform, Map<String, String> environment) {
        boolean needsDisplay = system.toLowerCase(Locale.ROOT).contains("linux") && platform.isEmpty();
        boolean display = !environment.getOrDefault("DISPLAY", "").isEmpty();
        return needsDisplay && !display
            ? Optional.of("there is no display (DISPLAY is not set), so no window can open; `kraft-audit audit` and "
            + "`kraft-audit timeline` need none")
            : Optional.empty();
    }

    @Override
    public int open(Request request) throws WrongUsage {
        CountDownLatch closed = new CountDownLatch(1);
        try {
            Platform.startup(() -> KraftAuditWindow.open(() -> show(request, closed)));
        } catch (UnsupportedOperationException | UnsatisfiedLinkError | NoClassDefFoundError noWindow) {
            throw new WrongUsage("no window can open here: " + firstLine(noWindow)
                + "; `kraft-audit audit` and `kraft-audit timeline` need none");
        } catch (RuntimeException noToolkit) {
            throw new WrongUsage("no window can open here: " + firstLine(noToolkit)
                + "; on Linux JavaFX needs GTK 3 (package libgtk-3-0)");
        }
        try {
            closed.await();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
        return ExitCode.NOTHING;
    }

    private static String firstLine(Throwable thrown) {
        String message = thrown.getMessage() == null ? thrown.getClass().getSimpleName() : thrown.getMessage();
        return message.lines().findFirst().orElse(message);
    }

    private static void show(Request request, CountDownLatch closed) {
        Stage stage = new Stage();
        stage.setOnHidden(e -> closed.countDown());
        Path memory = Remembered.file(System.getenv(), Path.of(System.getProperty("user.home", ".")));
        MainWindow window = new MainWindow(request.settings(), request.options(), request.limits(), Rules::check, memory);
        if (Files.notExists(memory) && Platform.getPreferences().getColorScheme() == ColorScheme.DARK) {
            window.theme(Palette.DARK);
        }
        Thread.currentThread().setUncaughtExceptionHandler((thread, fault) -> window.tell(Problem.fault(fault)));
        Rectangle2D screen = Screen.getPrimary().getVisualBounds();
        // A scene with a size of its own need not lay everything out to find the size that it prefers.
        stage.setScene(new Scene(window, Math.min(WIDTH, screen.getWidth()), Math.min(HEIGHT, screen.getHeight())));
        stage.setMaximized(screen.getWidth() < WIDTH || screen.getHeight() < HEIGHT + TITLE_BAR);
        stage.titleProperty().bind(title(window));
        stage.show();
        stage.setMinWidth(Math.min(LEAST_WIDTH, screen.getWidth()));
        stage.setMinHeight(Math.min(LEAST_HEIGHT, screen.getHeight()));
        begin(window, request);
    }

    /** A tab gets its name after it is selected. */
    static ObservableValue<String> title(MainWindow window) {
        return window.tabs().getSelectionModel().selectedItemProperty().flatMap(Tab::textProperty)
            .map(name -> name + " - kraft-audit").orElse("kraft-audit");
    }

    /** Opens what was asked for. */
    static void begin(MainWindow window, Request request) {
        if (request.session().isPresent() && request.paths().isEmpty()) {
            window.openSession(request.session().get());
        } else if (request.paths().size() == 1 && Session.isSession(request.paths().get(0))) {
            window.openSession(request.paths().get(0));
        } else if (!request.paths().isEmpty()) {
            window.open(request.paths(), request.at(), window.session(request.session()), request.verdict());
        }
    }
}
