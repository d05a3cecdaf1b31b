package kraftaudit.gui.launch;

import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import javafx.application.Application;
import javafx.stage.Stage;

/**
 * On X11, a window has the name of its application class as its class, and otherwise {@code java}. The desktop file names this
 * class, so that a dock shows the right icon.
 */
public final class KraftAuditWindow extends Application {
    private static final AtomicReference<Runnable> OPENING = new AtomicReference<>();

    /** For JavaFX. */
    public KraftAuditWindow() {
    }

    /** Runs the opening on the JavaFX thread, once the application has its name. */
    public static void open(Runnable opening) {
        OPENING.set(opening);
        Thread launcher = new Thread(() -> launch(KraftAuditWindow.class), "window launcher");
        launcher.setDaemon(true);
        launcher.start();
    }

    /** Opens a file in the user's browser. */
    public static void show(Path page) {
        new KraftAuditWindow().getHostServices().showDocument(page.toUri().toString());
    }

    @Override
    public void start(Stage unused) {
        OPENING.get().run();
    }
}
