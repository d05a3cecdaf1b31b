package kraftaudit.reader.event;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** The remarks of one file. All are counted, and the first {@link #KEPT} of each kind are kept. */
public final class RemarkList {
    /** How many remarks of one kind a scan keeps. */
    public static final int KEPT = 100;

    private final List<Remark> kept = new ArrayList<>();
    private final Map<Remark.Kind, Long> counts = new EnumMap<>(Remark.Kind.class);

    public RemarkList() {
    }

    public void add(Remark.Kind kind, RecordAt at, String expected, Object found) {
        if (counts.merge(kind, 1L, Long::sum) <= KEPT) {
            kept.add(new Remark(kind, at, expected, String.valueOf(found)));
        }
    }

    /** Counts every remark, but keeps only the first. */
    void addOnce(Remark.Kind kind, RecordAt at, String expected, Object found) {
        if (counts.merge(kind, 1L, Long::sum) == 1) {
            kept.add(new Remark(kind, at, expected, String.valueOf(found)));
        }
    }

    public List<Remark> kept() {
        return kept;
    }

    public Map<Remark.Kind, Long> counts() {
        return counts;
    }
}
