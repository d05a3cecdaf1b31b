package kraftaudit.audit.views.changes;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.audit.print.Means;
import kraftaudit.audit.print.Product;
import kraftaudit.audit.print.Table;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Origin;
import kraftaudit.replay.state.Value;

/**
 * One value of the state: a row of {@code state} in CSV, a line in JSON.
 *
 * @param offset of the record that set the value; null if no copy holds that record and only a checkpoint has the value
 * @param status commit status of that record
 */
public record StateRow(
    int schemaVersion, String clusterId, String kind, String name, String attribute,
    @Means("The value at the end of the period.") String value,
    @Means("The record that set the value; empty if only a checkpoint shows it.") OptionalLong offset,
    OptionalInt epoch, Optional<String> timestamp, Status status,
    @Means("Whether the high watermark is known to have passed that record at that moment.") boolean committed) {
    public static final Table<StateRow> TABLE = Table.of(StateRow.class);

    /** A row for each attribute. A value that the capture does not show is {@code unknown} and UNPROVEN. */
    public static Stream<StateRow> of(CaptureHistory cluster, Entity entity, long committedEnd) {
        return IntStream.range(0, entity.size()).filter(i -> entity.value(i) != Value.NONE).mapToObj(i -> {
            Origin origin = entity.origin(i);
            boolean exact = !origin.checkpoint();
            return new StateRow(Product.SCHEMA_VERSION, String.join(";", cluster.clusterIds()), entity.kind().toString(),
                entity.name(), entity.attribute(i), entity.value(i).toString(),
                exact ? OptionalLong.of(origin.offset()) : OptionalLong.empty(),
                exact ? OptionalInt.of(origin.epoch()) : OptionalInt.empty(),
                exact ? Times.iso(origin.timestamp()) : Optional.empty(), exact ? cluster.status(origin.offset(), origin.epoch())
                : entity.value(i).isGiven() ? Status.PROVEN : Status.UNPROVEN, !exact || origin.offset() < committedEnd);
        });
    }
}
