package kraftaudit.audit.drill;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.audit.cli.Ran;
import kraftaudit.replay.account.nodes.Interval;
import org.apache.commons.csv.CSVRecord;

/** Compares the outages that {@code changes --outages} reports with the times in which a client could not write. */
record OutageJudge(Map<String, List<Interval>> failures) {
    /** A shorter failure need not be reported, and an end can be wrong by this much. */
    static final long TOLERANCE_MS = 3000;
    /** A broker that is back within its session is not fenced, so only a text log can show that it was away. */
    private static final long SESSION_MS = 9000;

    /** @param accepted for each partition, the times at which writes were acknowledged */
    static OutageJudge of(Map<String, List<Long>> accepted) {
        Map<String, List<Interval>> failures = new TreeMap<>();
        accepted.forEach((partition, times) -> {
            List<Long> sorted = times.stream().sorted().toList();
            failures.put(partition, IntStream.range(1, sorted.size())
                    .mapToObj(i -> new Interval(sorted.get(i - 1), sorted.get(i)))
                .filter(gap -> gap.last() - gap.first() > TOLERANCE_MS / 2).toList());
        });
        return new OutageJudge(failures);
    }

    /** Returns how many claims are wrong. Without text logs, an outage only has to contain the failure. */
    int judge(List<Path> copies, boolean hasTextLogs) throws Exception {
        List<CSVRecord> rows = Ran.run(Stream.concat(Stream.of("changes", "--outages", "--format", "csv"),
            copies.stream().map(Path::toString)).toArray(String[]::new)).csv();
        List<String> wrong = new ArrayList<>();
        int judged = 0;
        int untraced = 0;
        for (Map.Entry<String, List<Interval>> partition : failures.entrySet()) {
            List<Interval> told = joined(rows.stream().filter(row -> row.get("partition").equals(partition.getKey())));
            for (Interval failure : partition.getValue().stream().filter(one -> one.last() - one.first() > TOLERANCE_MS)
                    .toList()) {
                Optional<Interval> around = told.stream().filter(failure::overlaps).reduce(Interval::with);
                long early = around.map(outage -> failure.first() - outage.first()).orElse(Long.MIN_VALUE);
                long late = around.map(outage -> outage.last() - failure.last()).orElse(Long.MIN_VALUE);
                judged++;
                if (!hasTextLogs && Math.min(early, late) < -TOLERANCE_MS && failure.last() - failure.first() < SESSION_MS) {
                    untraced++;
                } else if (Math.min(early, late) < -TOLERANCE_MS || hasTextLogs && Math.max(early, late) > TOLERANCE_MS) {
                    wrong.add(partition.getKey() + " failed " + words(failure) + ", reported " + around.map(OutageJudge::words));
                }
            }
            told.stream().filter(outage -> hasTextLogs && outage.last() - outage.first() > TOLERANCE_MS)
                .filter(outage -> partition.getValue().stream().noneMatch(outage::overlaps))
                .forEach(outage -> wrong.add(partition.getKey() + " kept working " + words(outage)));
        }
        System.out.printf("%s text logs: %d failures, %d wrong, %d missed because they were shorter than a session%n",
            hasTextLogs ? "with" : "without", judged, wrong.size(), untraced);
        wrong.forEach(line -> System.out.println("    " + line));
        return wrong.size();
    }

    private static List<Interval> joined(Stream<CSVRecord> rows) {
        Deque<Interval> joined = new ArrayDeque<>();
        rows.map(row -> new Interval(Instant.parse(row.get("earliest_from")).toEpochMilli(),
                row.get("until").isEmpty() ? Long.MAX_VALUE : Instant.parse(row.get("until")).toEpochMilli()))
            .sorted(Comparator.comparingLong(Interval::first))
            .forEach(next -> joined.add(!joined.isEmpty() && joined.peekLast().overlaps(next) ? joined.removeLast().with(next)
                    : next));
        return List.copyOf(joined);
    }

    private static String words(Interval time) {
        return "from " + Instant.ofEpochMilli(time.first()) + " for " + (time.last() - time.first()) + " ms";
    }
}
