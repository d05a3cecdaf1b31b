package kraftaudit.audit.quorum;

import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import kraftaudit.audit.quorum.rows.QuorumRow;
import kraftaudit.audit.reconfiguration.BlindSpot;
import kraftaudit.audit.reconfiguration.Reconfigurations;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.HeldOffsets;
import kraftaudit.replay.nodes.Interval;

/**
 * Which part of a period the history of the quorum covers. Times are milliseconds since 1970, or -1 if they are unknown.
 *
 * @param examined   the rows whose records the copies hold
 * @param missing    the other rows of the period, in which even a committed change can be missing
 * @param blindSpots where a change that failed can be missing although the metadata log is there
 */
public record HistoryCoverage(long from, long until, List<QuorumRow> examined, List<QuorumRow> missing,
    List<BlindSpot> blindSpots) {
    /** Unless a period asks for more, it begins with the oldest copied record. */
    static HistoryCoverage of(QuorumTable table) {
        CaptureHistory cluster = table.cluster().cluster();
        List<QuorumRow> rows = table.rows();
        if (!table.hasGivenStart()) {
            long oldest = cluster.branches().stream().map(Branch::held).filter(held -> !held.isEmpty())
                .mapToLong(HeldOffsets::startOffset).min().orElse(0);
            List<QuorumRow> fromOldest = rows.stream().dropWhile(row -> row.last().orElse(oldest) < oldest
                || row.place() == QuorumRow.Place.BEFORE_LOG).toList();
            rows = fromOldest.isEmpty() ? rows : fromOldest;
        }
        long from = rows.get(0).from();
        long until = rows.get(rows.size() - 1).until();
        Interval period = new Interval(from, until < 0 ? Long.MAX_VALUE : until);
        // A checkpoint alone shows a moment, and no period.
        List<QuorumRow> examined = table.hasNoSegment() ? List.of()
            : rows.stream().filter(row -> row.facts().isPresent()).toList();
        return new HistoryCoverage(from, until, examined,
            rows.stream().filter(row -> row.facts().isEmpty() && !isBeforeCluster(row, table)).toList(),
            Reconfigurations.of(table.cluster().analysis()).blindSpots().stream().filter(spot -> spot.time().overlaps(period))
                .toList());
    }

    /** Nothing is missing before the first record, unless the cluster came from ZooKeeper and so is older than its log. */
    public static boolean isBeforeCluster(QuorumRow row, QuorumTable table) {
        return row.place() == QuorumRow.Place.BEFORE_CLUSTER && table.cluster().analysis().migration().isEmpty();
    }

    public boolean isComplete() {
        return missing.isEmpty() && !examined.isEmpty();
    }

    /** The share of the time that is covered, rounded down to a tenth so that no gap disappears. Empty if times are unknown. */
    public OptionalDouble percent() {
        if (missing.isEmpty() || examined.isEmpty()) {
            return OptionalDouble.of(examined.isEmpty() ? 0 : 100);
        }
        if (from < 0 || until < 0) {
            return OptionalDouble.empty();
        }
        long begin = Stream.of(examined.get(0), missing.get(0)).mapToLong(QuorumRow::from).filter(time -> time >= 0).min()
            .orElse(from);
        return OptionalDouble.of(Math.min(99.9, Math.floor(1000.0 * duration(examined) / Math.max(1, until - begin)) / 10));
    }

    /** In milliseconds, of the rows whose times are known. */
    public static long duration(List<QuorumRow> rows) {
        return rows.stream().filter(row -> row.from() >= 0 && row.until() > row.from()).mapToLong(row -> row.until() - row.from())
            .sum();
    }

    /** Whether every change that was committed during a time must be in the list. */
    public boolean coversCommitted(Interval time) {
        return from >= 0 && from <= time.first() && time.last() <= until
            && missing.stream().noneMatch(gap -> new Interval(gap.from(), gap.until() < 0 ? until : gap.until()).overlaps(time));
    }

    /** The same for changes that were lost or aborted. */
    public boolean coversFailed(Interval time) {
        return coversCommitted(time) && blindSpots.stream().noneMatch(spot -> spot.time().overlaps(time));
    }
}
