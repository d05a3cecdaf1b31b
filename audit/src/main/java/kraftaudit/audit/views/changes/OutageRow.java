package kraftaudit.audit.views.changes;

import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.print.Product;
import kraftaudit.audit.print.Table;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.state.Origin;

/**
 * One outage of one partition: a row of {@code changes --outages} in CSV, a line in JSON.
 *
 * @param problem      {@code NO_LEADER}, {@code BELOW_MIN_ISR}, {@code LEADER_DOWN} or {@code REPLICA_DOWN}
 * @param until        null if it lasted to the end of the period
 * @param milliseconds null if it did not end
 * @param began        what began it; empty if that was before the period
 * @param earliestFrom before {@code from} if no text log dates the failure of its broker
 */
public record OutageRow(int schemaVersion, String clusterId, String partition, Outage.Problem problem, Optional<String> from,
    long fromOffset, Optional<String> until, OptionalLong untilOffset, OptionalLong milliseconds, String began, String ended,
    Optional<String> earliestFrom) {
    public static final Table<OutageRow> TABLE = Table.of(OutageRow.class);

    /** The row of an outage. */
    public static OutageRow of(CaptureHistory cluster, Outage outage) {
        return new OutageRow(Product.SCHEMA_VERSION, String.join(";", cluster.clusterIds()), outage.partition(),
            outage.problem(), Times.iso(outage.from().timestamp()), outage.from().offset(),
            outage.to().flatMap(to -> Times.iso(to.timestamp())),
            outage.to().map(Origin::offset).map(OptionalLong::of).orElse(OptionalLong.empty()), outage.milliseconds(),
            outage.begun(), outage.ended(), Times.iso(outage.from().timestamp() - outage.earlier()));
    }
}
