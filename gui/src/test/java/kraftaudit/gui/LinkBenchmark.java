package kraftaudit.gui;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import kraftaudit.audit.views.loglines.MaskedLine;
import kraftaudit.audit.views.loglines.Progress;
import kraftaudit.gui.panes.LogLinesPage;
import kraftaudit.gui.widgets.Drawer;
import kraftaudit.replay.textlog.LogLine;

/** Measures how long an evidence link takes with 1 GiB of text logs, and cancels a search: {@code gui/benchmark links}. */
public final class LinkBenchmark {
    private static final String FILE = "node2/logs/server.log.2026-12-29-23";
    private static final int SECONDS = 86_400;
    private static final int LINES_PER_SECOND = 60;
    private static final long[] LINKED_LINES = {574, 2_500_000, 5_000_000, 12_345, 3_999_999, 700, 1_234_567};
    private static final double LIMIT_MS = 200;
    private static final long PAUSE_MS = 400;

    private final CaptureView view;
    private final LogLinesPage page;

    private LinkBenchmark(CaptureView view) {
        this.view = view;
        page = view.lines().page();
    }

    /** The argument is an unpacked copy of the sample {@code voter-changes}, to which the large log is added. */
    public static void main(String[] args) {
        int code = 1;
        try {
            Path capture = Path.of(args[0]);
            write(capture.resolve(FILE));
            CaptureView view = AnswerBenchmark.opened(capture).window().view().orElseThrow();
            code = new LinkBenchmark(view).measure() ? 0 : 1;
        } catch (Exception failed) {
            failed.printStackTrace();
        }
        System.exit(code);
    }

    private static void write(Path file) throws IOException {
        try (Writer out = Files.newBufferedWriter(file)) {
            for (int second = 0; second < SECONDS; second++) {
                String time = DateTimeFormatter.ISO_LOCAL_TIME.format(LocalTime.ofSecondOfDay(second));
                for (int line = 0; line < LINES_PER_SECOND; line++) {
                    out.write("[2026-12-29 " + time + "," + (100 + line) + "] INFO [SnapshotGenerator id=2] Creating new KRaft "
                        + "snapshot file 00000000000000012345-0000000002 because we have waited at least 60 minute(s). "
                        + "(org.apache.kafka.image.publisher.SnapshotGenerator)\n");
                }
            }
        }
    }

    private boolean measure() throws Exception {
        // The window builds this index by itself. A link that is opened earlier waits for it.
        String file = view.exploration().explorer().lines().filesNamed(FILE).get(0);
        view.exploration().explorer().lines().prepare(Progress.NONE);
        double worst = 0;
        for (long number : LINKED_LINES) {
            double time = millisecondsToOpen(new LogLine(file, number));
            System.out.printf(Locale.ROOT, "line %,9d: %3.0f ms%n", number, time);
            worst = Math.max(worst, time);
        }
        cancelSearch();
        return worst < LIMIT_MS;
    }

    private double millisecondsToOpen(LogLine line) throws Exception {
        Thread.sleep(PAUSE_MS);
        long start = System.nanoTime();
        Screenshots.onWindow(() -> {
            view.lines().open(line);
            view.drawer().open(Drawer.Section.LINES);
        });
        AnswerBenchmark.await(() -> {
            MaskedLine selected = page.table().getSelectionModel().getSelectedItem();
            return page.isCurrent() && selected != null && selected.line().equals(line);
        }, 2);
        Benchmark.pulse(view);
        return (System.nanoTime() - start) / 1e6;
    }

    private void cancelSearch() throws Exception {
        Label note = (Label) page.bar().lookup("#log-lines-note");
        Screenshots.onWindow(() -> page.find("no such words"));
        Thread.sleep(PAUSE_MS);
        Screenshots.onWindow(() -> {
            System.out.println(note.getText());
            ((Hyperlink) page.bar().lookup("#log-lines-cancel")).fire();
            System.out.println(note.getText());
        });
    }
}
