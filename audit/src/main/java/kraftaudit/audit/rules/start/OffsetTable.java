package kraftaudit.audit.rules.start;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.replay.plan.crash.Loss;
import kraftaudit.replay.plan.crash.Offsets;
import kraftaudit.replay.plan.crash.Step;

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

    private record Folder(String partition, int broker, String place) {
    }

    /** @param steps of the plan. Where it saves the same records from several folders, only the first one is listed */
    public static List<Row> of(Analysis analysis, List<Step> steps) {
        Set<Folder> rescued = steps.stream().flatMap(step -> rescued(step).stream()).collect(Collectors.toSet());
        Map<String, Offsets> listed = new HashMap<>();
        List<Row> rows = new ArrayList<>();
        for (Loss loss : CrashChecks.unavoidable(analysis)) {
            if (loss.kind() != Loss.Kind.GAP && rescued.contains(new Folder(loss.partition(), loss.broker(), loss.folder()))) {
                Offsets further = loss.records().minus(listed.getOrDefault(loss.partition(), Offsets.NONE));
                listed.merge(loss.partition(), further, Offsets::plus);
                rows.addAll(rows(loss.partition(), Fate.SAVED, loss.broker(), further));
            }
        }
        MissingMessages.committed(analysis).forEach((name, offsets) -> rows.addAll(rows(name, Fate.LOST, -1, offsets)));
        return rows;
    }

    private static Optional<Folder> rescued(Step step) {
        return step instanceof Step.Rescue rescue ? Optional.of(new Folder(rescue.partition(), rescue.node(), rescue.folder()))
            : Optional.empty();
    }

    private static List<Row> rows(String partition, Fate fate, int broker, Offsets offsets) {
        return offsets.plain().stretches().stream().map(range -> new Row(partition, fate, broker, range.from(), range.to()))
            .toList();
    }
}
