package kraftaudit.audit.views.logs;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import kraftaudit.audit.facts.trouble.LogTrouble;
import kraftaudit.audit.facts.trouble.LogWords;
import kraftaudit.audit.print.English;
import kraftaudit.replay.textlog.Ending;
import kraftaudit.replay.textlog.Field;
import kraftaudit.replay.textlog.LogEvent;
import kraftaudit.replay.textlog.LogLevel;
import kraftaudit.replay.textlog.LogTime;
import kraftaudit.replay.textlog.Role;
import kraftaudit.replay.textlog.RootException;

/** Shortens the rows of a node for reading: a crash loop takes one line, and so does a message that comes again and again. */
final class FoldedRows {
    /** Rows of one kind that are shown with their own values, such as three unreachable nodes. */
    private static final int MOST_VARIANTS = 3;
    private static final int FREQUENT = 10;
    private static final Set<Field> OF_ONE_PROCESS = Set.of(Field.PID, Field.INCARNATION, Field.MILLIS);

    /**
     * What an event reports, apart from when and by which process. The message of an exception only counts if the catalogue does
     * not know it, because known ones hold values that change with every start.
     */
    private record Fault(String kind, Map<Field, String> fields, Optional<String> exception, Optional<String> unknownMessage) {
        static Fault of(LogEvent event) {
            Map<Field, String> fields = new HashMap<>(event.fields());
            fields.keySet().removeAll(OF_ONE_PROCESS);
            return new Fault(event.kind(), fields, event.exception().map(RootException::type),
                event.exception().filter(root -> event.reason().isEmpty()).map(RootException::message));
        }
    }

    private FoldedRows() {
    }

    /** @param withDetails whether routine is kept, as it is when the user has chosen rows */
    static List<LogRow> of(List<LogRow> rows, boolean withDetails) {
        List<LogRow> folded = new ArrayList<>(lives(rows.stream().filter(row -> row.process().isPresent()).toList()));
        Map<String, Map<String, List<LogRow>>> byKind = new LinkedHashMap<>();
        for (LogRow row : rows) {
            if (row.process().isEmpty() && (withDetails || !row.detail())) {
                String group = row.kind().equals(LogEvent.UNRECOGNIZED) ? row.event().orElseThrow().logger() : row.kind();
                byKind.computeIfAbsent(group, kind -> new LinkedHashMap<>())
                    .computeIfAbsent(row.summary(), summary -> new ArrayList<>()).add(row);
            }
        }
        for (Map<String, List<LogRow>> variants : byKind.values()) {
            folded.addAll(ofOneKind(List.copyOf(variants.values())));
        }
        folded.sort(Comparator.comparing(LogRow::first).thenComparing(row -> row.line().file())
            .thenComparingLong(row -> row.line().number()));
        return folded;
    }

    /** A fault that lasts is repeated far more often than the noise of a start, so it keeps a row of its own. */
    private static List<LogRow> ofOneKind(List<List<LogRow>> variants) {
        if (variants.size() <= MOST_VARIANTS) {
            return variants.stream().map(same -> joined(same, "")).toList();
        }
        List<List<LogRow>> frequent = variants.stream().filter(same -> count(same) >= FREQUENT)
            .filter(same -> !same.get(0).event().orElseThrow().fields().isEmpty())
            .sorted(Comparator.comparingLong(FoldedRows::count).reversed()).limit(MOST_VARIANTS - 1L).toList();
        List<List<LogRow>> rest = variants.stream().filter(same -> !frequent.contains(same)).toList();
        LogRow others = joined(rest.stream().flatMap(List::stream).toList(),
            ", and " + English.count(rest.size() - 1, "other variant") + " of this message");
        return Stream.concat(frequent.stream().map(same -> joined(same, "")), Stream.of(others)).toList();
    }

    private static long count(List<LogRow> rows) {
        return rows.stream().mapToLong(LogRow::count).sum();
    }

    /** At most so many rows, in their order. The latest starts and ends get up to two thirds, and then come the latest errors. */
    static List<LogRow> mostImportant(List<LogRow> rows, int most) {
        List<LogRow> latestFirst = new ArrayList<>(rows);
        Collections.reverse(latestFirst);
        Set<LogRow> kept = Collections.newSetFromMap(new IdentityHashMap<>());
        latestFirst.stream().filter(row -> row.process().isPresent()).limit(most * 2L / 3).forEach(kept::add);
        latestFirst.sort(Comparator.comparing(FoldedRows::weight).reversed());
        for (int i = 0; i < latestFirst.size() && kept.size() < most; i++) {
            kept.add(latestFirst.get(i));
        }
        return rows.stream().filter(kept::contains).toList();
    }

    private static Role weight(LogRow row) {
        return row.process().isPresent() ? Role.NOTE : row.event().orElseThrow().role();
    }

    /** Starts and ends. Processes that end like the one before them are counted. */
    private static List<LogRow> lives(List<LogRow> rows) {
        List<LogRow> kept = new ArrayList<>();
        int next = 0;
        while (next < rows.size()) {
            LogRow model = rows.get(next++);
            kept.add(model);
            int from = next;
            while (next + 1 < rows.size() && rows.get(next).kind().equals(LogRow.START) && endsLike(rows.get(next + 1), model)) {
                next += 2;
            }
            // A single kill is worth its own lines.
            if (next - from == 2 && !model.ending().orElseThrow().isFailure()) {
                next = from;
            }
            if (next > from) {
                LogRow start = rows.get(from);
                int starts = (next - from) / 2;
                String until = starts == 1 ? ", which ended"
                    : " until " + LogWords.time(rows.get(next - 2).first(), start.first()) + ", which all ended";
                kept.add(new LogRow(start.first(), start.first(), 1, LogLevel.INFO, LogRow.START,
                    English.count(starts, "more start") + until + " the same way", start.line(), start.process(),
                    Optional.empty(), false));
            }
        }
        return kept;
    }

    private static boolean endsLike(LogRow row, LogRow model) {
        Optional<Ending> ending = row.ending().filter(found -> found.kind() != Ending.Kind.STOPPED);
        return ending.isPresent() && model.ending().isPresent() && isSameWay(ending.get(), model.ending().get());
    }

    private static boolean isSameWay(Ending first, Ending second) {
        return first.kind() == second.kind() && first.stated().map(Fault::of).equals(second.stated().map(Fault::of))
            && first.before().map(Fault::of).equals(second.before().map(Fault::of));
    }

    private static LogRow joined(List<LogRow> rows, String more) {
        LogRow first = rows.get(0);
        LogEvent longest = LogTrouble.longest(rows.stream().map(row -> row.event().orElseThrow()).toList());
        LogRow shown = rows.stream().filter(row -> row.event().orElseThrow() == longest).findFirst().orElseThrow();
        LogTime last = rows.stream().map(LogRow::last).max(Comparator.naturalOrder()).orElseThrow();
        return new LogRow(first.first(), last, count(rows), first.level(), first.kind(),
            shown.summary() + more, shown.line(), first.process(), shown.event(), false);
    }
}
