package kraftaudit.gui;

import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import javafx.application.Platform;
import kraftaudit.bench.Tenfold;

/** Adds the window's first screen to {@link Tenfold}: {@code gui/benchmark tenfold [FOLDER [ROWS]]}. */
public final class TenfoldBenchmark {
    private TenfoldBenchmark() {
    }

    public static void main(String[] args) {
        int code = 1;
        try {
            Platform.startup(() -> { });
            Platform.setImplicitExit(false);
            boolean holds = Tenfold.run(Path.of(args[0]), Pattern.compile(args[1]), Map.of("window", TenfoldBenchmark::open));
            code = holds ? 0 : 1;
        } catch (Exception failed) {
            failed.printStackTrace();
        }
        System.exit(code);
    }

    private static void open(Path capture, Path scratch) throws Exception {
        MainWindow window = AnswerBenchmark.firstScreen(capture, scratch);
        Screenshots.onWindow(() -> {
            window.closeTab();
            window.getScene().getWindow().hide();
        });
    }
}
