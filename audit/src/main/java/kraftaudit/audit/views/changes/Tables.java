package kraftaudit.audit.views.changes;

import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.period.Period;
import kraftaudit.audit.print.CsvForm;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.print.Rows;
import kraftaudit.audit.print.Style;
import kraftaudit.audit.views.audit.Words;
import kraftaudit.replay.CaptureHistory;

/** Whole tables for files that are kept with a case, written while the log is read. */
public final class Tables {
    private Tables() {
    }

    /** @param periods one for each cluster */
    public static void changes(CaptureInput capture, List<Period> periods, boolean csvRaw, Consumer<String> out)
        throws IOException {
        Rows<ChangeRow> rows = Rows.csv(out, CsvForm.of(csvRaw, capture.capture()), ChangeRow.TABLE);
        Iterator<Period> period = periods.iterator();
        for (CaptureHistory cluster : capture.clusters()) {
            new ClusterChanges(capture, cluster, Wanted.ALL, period.next())
                .each(change -> rows.addAll(ChangeRow.of(cluster, change)));
        }
        rows.flush();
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
}
