package kraftaudit.gui;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import javafx.application.Platform;
import javafx.geometry.Dimension2D;
import javafx.scene.Scene;
import javafx.scene.layout.BorderPane;
import javafx.stage.Stage;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.views.timeline.drawing.Palette;
import kraftaudit.gui.exports.Export;
import kraftaudit.gui.widgets.Action;
import kraftaudit.reader.archive.ArchiveLimits;
import kraftaudit.reader.archive.TemporaryFolder;

/**
 * Draws the window in both themes and in two sizes: {@code gui/screenshots FOLDER [SAMPLE...]}. Like the
 * tests, it needs no display. After {@code #}, a sample can name a key to press, or else a text to search for.
 */
public final class Screenshots {
    /** JavaFX has no room for a higher window without a display. */
    static final List<Dimension2D> SIZES = List.of(new Dimension2D(1280, 720), new Dimension2D(1600, 900));

    private Screenshots() {
    }

    public static void main(String[] args) {
        int code = 0;
        try {
            write(SIZES, args);
        } catch (Exception failed) {
            failed.printStackTrace();
            code = 1;
        }
        System.exit(code);
    }

    static void write(List<Dimension2D> sizes, String... args) throws Exception {
        Path folder = Files.createDirectories(Path.of(args[0]));
        Path samples = Path.of(args[1]);
        CountDownLatch started = new CountDownLatch(1);
        try {
            Platform.startup(started::countDown);
            started.await();
        } catch (IllegalStateException runsAlready) {
            // Another test has started it.
        }
        Platform.setImplicitExit(false);
        try (TemporaryFolder settings = TemporaryFolder.ofOwner(Path.of(System.getProperty("java.io.tmpdir")), "screenshots")) {
            for (String sample : List.of(args).subList(2, args.length)) {
                List<String> parts = List.of(sample.split("#"));
                for (Palette palette : Palette.values()) {
                    for (Dimension2D size : sizes) {
                        String name = sample.replaceFirst("^/", "").replaceAll("[/#]", "-") + "-"
                            + palette.name().toLowerCase(java.util.Locale.ROOT) + (size == SIZES.get(0) ? "" : "-large");
                        Files.write(folder.resolve(name + ".png"),
                            picture(samples.resolve(parts.get(0)), parts.subList(1, parts.size()), palette, size,
                                settings.path().resolve("window.json")));
                    }
                }
            }
        }
    }

    private static byte[] picture(Path sample, List<String> inputs, Palette palette, Dimension2D size, Path memory)
        throws Exception {
        AtomicReference<Stage> stage = new AtomicReference<>();
        AtomicReference<CaptureTab> tab = new AtomicReference<>();
        CountDownLatch loaded = new CountDownLatch(1);
        onWindow(() -> {
            MainWindow window = new MainWindow(Pipe.Settings.defaults(), List.of(), ArchiveLimits.DEFAULT, Rules::check, memory);
            window.theme(palette);
            stage.set(new Stage());
            stage.get().setScene(new Scene(window, size.getWidth(), size.getHeight()));
            stage.get().show();
            tab.set(window.open(List.of(sample), Optional.empty(), Optional.empty()));
            ((BorderPane) tab.get().getContent()).centerProperty().addListener(any -> loaded.countDown());
        });
        if (!loaded.await(60, TimeUnit.SECONDS)) {
            throw new IllegalStateException(sample + " was not loaded");
        }
        settle();
        for (String input : inputs) {
            onWindow(() -> enter(input, (MainWindow) stage.get().getScene().getRoot()));
            settle();
        }
        AtomicReference<byte[]> png = new AtomicReference<>();
        onWindow(() -> {
            png.set(Export.png(stage.get().getScene().snapshot(null)));
            stage.get().close();
        });
        return png.get();
    }

    private static void enter(String input, MainWindow window) {
        CaptureView view = window.view().orElseThrow();
        Action.of(input).ifPresentOrElse(action -> Actions.run(action, window),
            () -> Hit.of(view.exploration().explorer(), view.model().viewport().get(), input, () -> false).get(0)
                .show().accept(view));
    }

    /** Gives the window time for the layout and for reading files. */
    private static void settle() throws Exception {
        for (int i = 0; i < 40; i++) {
            onWindow(() -> { });
            Thread.sleep(25);
        }
    }

    /** Runs on the window's thread and waits for it. */
    static void onWindow(Runnable work) throws Exception {
        CountDownLatch done = new CountDownLatch(1);
        AtomicReference<Throwable> thrown = new AtomicReference<>();
        Platform.runLater(() -> {
            try {
                work.run();
            } catch (Throwable t) {
                thrown.set(t);
            }
            done.countDown();
        });
        done.await();
        if (thrown.get() != null) {
            throw new IllegalStateException(thrown.get());
        }
    }
}
