package kraftaudit.audit.changes;

import java.io.IOException;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import kraftaudit.audit.CaptureInput;
import kraftaudit.audit.answers.Period;
import kraftaudit.audit.casefile.CsvForm;
import kraftaudit.audit.report.Page;
import kraftaudit.audit.report.Style;
import kraftaudit.audit.report.Words;
import kraftaudit.replay.CaptureHistory;

/** Whole tables for files that are kept with a case, written while the log is read. */
public final class Tables {
    private Tables() {
    }

    /** The state of every cluster at the end of its log, as CSV. */
    public static void state(CaptureInput capture, boolean csvRaw, Consumer<String> out) throws IOException {
        Rows rows = Rows.csv(out, CsvForm.of(csvRaw, capture.capture()), StateRow.HEADER);
        for (CaptureHistory cluster : capture.clusters()) {
            capture.analysis(cluster).orThrow().end()
                .ifPresent(end -> end.entities().forEach(entity -> rows.addAll(StateRow.of(cluster, entity))));
        }
        rows.flush();
    }

    /** Every change of every cluster, as CSV. */
    public static void changes(CaptureInput capture, boolean csvRaw, Consumer<String> out) throws IOException {
        changes(capture, whole(capture), csvRaw, out);
    }

    /** @param periods one for each cluster */
    public static void changes(CaptureInput capture, List<Period> periods, boolean csvRaw, Consumer<String> out)
        throws IOException {
        Rows rows = Rows.csv(out, CsvForm.of(csvRaw, capture.capture()), ChangeRow.HEADER);
        Iterator<Period> period = periods.iterator();
        for (CaptureHistory cluster : capture.clusters()) {
            new ClusterChanges(capture, cluster, Wanted.ALL, period.next())
                .each(change -> rows.addAll(ChangeRow.of(cluster, change)));
        }
        rows.flush();
    }

    /** Every change of every cluster in sentences. */
    public static void sentences(CaptureInput capture, Consumer<String> out) throws IOException {
        sentences(capture, whole(capture), out);
    }

    /** @param periods one for each cluster */
    public static void sentences(CaptureInput capture, List<Period> periods, Consumer<String> out) throws IOException {
        Iterator<Period> period = periods.iterator();
        for (CaptureHistory cluster : capture.clusters()) {
            out.accept(new Page(Style.PLAIN).line(0, 2, Words.cluster(cluster)).toString());
            new ClusterChanges(capture, cluster, Wanted.ALL, period.next()).groups(new ChangesText(out, Style.PLAIN, true));
            out.accept("\n");
        }
    }

    private static List<Period> whole(CaptureInput capture) {
        return Collections.nCopies(capture.clusters().size(), Period.ofOffsets(0, Long.MAX_VALUE));
    }
}
