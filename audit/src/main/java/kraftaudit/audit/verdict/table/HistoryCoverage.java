package kraftaudit.audit.verdict.table;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.function.Predicate;
import kraftaudit.replay.Branch;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.copy.HeldOffsets;
import kraftaudit.replay.quorum.changes.QuorumChanges;
import kraftaudit.replay.quorum.sightings.BlindSpot;

/**
 * Which part of a period the history of the quorum covers. Times are milliseconds since 1970, or -1 if they are unknown.
 *
 * @param rows       all rows of the period; at least one
 * @param examined   those whose records the copies hold
 * @param leftOut    the copied rows before a period without a first bound
 * @param blindSpots where a change that failed can be missing although the metadata log is there
 */
public record HistoryCoverage(AskedPeriod period, List<QuorumRow> rows, List<QuorumRow> examined, List<QuorumRow> leftOut,
    List<BlindSpot> blindSpots) {
    /** A running node can write a checkpoint this long after its segments were copied. */
    public static final Duration COPY_OF_ONE_NODE = Duration.ofSeconds(5);

    /** Without bounds, the period begins where the voters and the metadata.version are known, and ends with the last record. */
    static HistoryCoverage of(QuorumTable table) {
        List<QuorumRow> rows = table.rows();
        List<QuorumRow> leftOut = List.of();
        if (table.period().since().isEmpty()) {
            long oldest = table.cluster().cluster().branches().stream().map(Branch::held).filter(held -> !held.isEmpty())
                .mapToLong(HeldOffsets::startOffset).min().orElse(0);
            List<QuorumRow> copied = from(rows, row -> row.place() != QuorumRow.Place.BEFORE_LOG
                && row.last().orElse(oldest) >= (row.showsVotersAndLevel() ? oldest : oldest + Long.signum(oldest)));
            rows = from(copied, QuorumRow::showsVotersAndLevel);
            leftOut = copied.subList(0, copied.size() - rows.size());
        }
        if (table.period().until().isEmpty()) {
            rows = withoutLateCheckpoints(rows, table);
        }
        rows = withWholeGaps(rows);
        long from = rows.getFirst().from();
        long until = rows.getLast().until();
        Interval period = new Interval(from, until < 0 ? Long.MAX_VALUE : until);
        // A checkpoint alone shows a moment, and no period.
        List<QuorumRow> examined = table.hasNoSegment() ? List.of()
            : rows.stream().filter(row -> row.facts().isPresent()).toList();
        return new HistoryCoverage(table.period(), rows, examined, leftOut,
            QuorumChanges.of(table.cluster().analysis().quorum()).blindSpots().stream()
                .filter(spot -> spot.time().overlaps(period))
                .toList());
    }

    /** That of successive generations. */
    static HistoryCoverage joined(List<HistoryCoverage> parts) {
        HistoryCoverage first = parts.getFirst();
        return new HistoryCoverage(new AskedPeriod(first.period.since(), parts.getLast().period.until()),
            parts.stream().flatMap(part -> part.rows.stream()).toList(),
            parts.stream().flatMap(part -> part.examined.stream()).toList(), first.leftOut,
            parts.stream().flatMap(part -> part.blindSpots.stream()).distinct().toList());
    }

    /** A checkpoint shows one high watermark within a gap. It does not divide the gap, and need not show the voters. */
    private static List<QuorumRow> withWholeGaps(List<QuorumRow> rows) {
        List<QuorumRow> joined = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            QuorumRow row = rows.get(i);
            boolean gapGoesOn = i + 1 < rows.size() && isGap(rows.get(i + 1));
            boolean isOnlyCheckpoint = row.first().equals(row.last()) && row.facts()
                .filter(facts -> facts.voters().branch().held().epochAt(row.last().orElseThrow() - 1).isEmpty()).isPresent();
            if (i > 0 && isGap(joined.getLast())
                && (isGap(row) || isOnlyCheckpoint && (gapGoesOn || !row.showsVotersAndLevel()))) {
                QuorumRow gap = joined.removeLast();
                joined.add(gap.endingAt(row.until()).covering(gap.first().orElseThrow(), row.last().orElseThrow()));
            } else {
                joined.add(row);
            }
        }
        return joined;
    }

    private static boolean isGap(QuorumRow row) {
        return row.facts().isEmpty() && row.first().isPresent();
    }

    /** All of the rows if none is wanted. */
    private static List<QuorumRow> from(List<QuorumRow> rows, Predicate<QuorumRow> wanted) {
        List<QuorumRow> rest = rows.stream().dropWhile(wanted.negate()).toList();
        return rest.isEmpty() ? rows : rest;
    }

    private static List<QuorumRow> withoutLateCheckpoints(List<QuorumRow> rows, QuorumTable table) {
        long end = table.cluster().cluster().main().map(main -> main.held().endOffset()).orElse(0L);
        List<QuorumRow> inLog = rows.stream().takeWhile(row -> row.first().orElse(end) <= end).toList();
        if (end == 0 || inLog.isEmpty() || table.voterChanges().stream().anyMatch(change -> change.offset().orElse(-1) >= end)) {
            return rows;
        }
        long delay = rows.getLast().until() - inLog.getLast().until();
        return delay >= 0 && delay <= COPY_OF_ONE_NODE.toMillis() ? inLog : rows;
    }

    public long from() {
        return rows.getFirst().from();
    }

    public long until() {
        return last().until() < 0 ? last().until() : Math.max(from(), last().until());
    }

    public QuorumRow last() {
        return rows.getLast();
    }

    /** The rows whose records no copy holds. */
    public List<QuorumRow> missing() {
        return rows.stream().filter(row -> row.facts().isEmpty()).toList();
    }

    /** The end of a row as people write it: a period that includes 31 December does not end on 1 January. */
    public long inclusive(long until) {
        return Math.min(until, period.lastTime().orElse(until));
    }

    public boolean isComplete() {
        return missing().isEmpty() && !examined.isEmpty();
    }

    /** The share of the time that is covered, rounded down to a tenth so that no gap disappears. Empty if times are unknown. */
    public OptionalDouble percent() {
        if (missing().isEmpty() || examined.isEmpty()) {
            return OptionalDouble.of(examined.isEmpty() ? 0 : 100);
        }
        if (from() < 0 || until() < 0) {
            return OptionalDouble.empty();
        }
        return OptionalDouble.of(Math.min(99.9, Math.floor(1000.0 * duration(examined) / Math.max(1, until() - from())) / 10));
    }

    /** Whether a period was asked for, and the copies have no record of it. */
    public boolean isOutsideCopies() {
        return examined.isEmpty() && !period.equals(AskedPeriod.UNBOUNDED);
    }

    /** In milliseconds, of the rows whose times are known. */
    public static long duration(List<QuorumRow> rows) {
        return rows.stream().filter(row -> row.from() >= 0 && row.until() > row.from()).mapToLong(row -> row.until() - row.from())
            .sum();
    }
}
