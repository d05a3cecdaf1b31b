package kraftaudit.audit.start;

import java.util.ArrayList;
import java.util.List;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.replay.crash.Loss;
import kraftaudit.replay.crash.Offsets;

/** Every range of offsets that will not be readable after the plan. A screen has room for only a few of them. */
public final class OffsetTable {
    /** What becomes of a range. */
    public enum Fate {
        /** The repair copies it to a file on its broker. */
        SAVED,
        /** It was committed, and is on no copied disk. */
        LOST
    }

    /**
     * @param broker -1 if no broker has the range
     * @param to     the offset after the last one; {@code Long.MAX_VALUE} if the end of the log is not known
     */
    public record Row(String partition, Fate fate, int broker, long from, long to) {
    }

    private OffsetTable() {
    }

    public static List<Row> of(Analysis analysis) {
        List<Row> rows = new ArrayList<>();
        for (Loss loss : CrashChecks.unavoidable(analysis)) {
            if (loss.kind() != Loss.Kind.GAP) {
                rows.addAll(rows(loss.partition(), Fate.SAVED, loss.broker(), loss.records()));
            }
        }
        MissingMessages.committed(analysis).forEach((name, offsets) -> rows.addAll(rows(name, Fate.LOST, -1, offsets)));
        return rows;
    }

    private static List<Row> rows(String partition, Fate fate, int broker, Offsets offsets) {
        return offsets.plain().stretches().stream().map(range -> new Row(partition, fate, broker, range.from(), range.to()))
            .toList();
    }
}
