package kraftaudit.audit.views.changes;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.audit.print.Cells;
import kraftaudit.audit.print.Product;
import kraftaudit.audit.print.Rows;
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
public record StateRow(int schemaVersion, String clusterId, String kind, String name, String attribute, String value,
                       OptionalLong offset, OptionalInt epoch, Optional<String> timestamp, Status status) implements Rows.Row {
    /** The columns of the CSV. */
    public static final List<String> HEADER =
        List.of("cluster_id", "kind", "name", "attribute", "value", "offset", "epoch", "timestamp", "status");

    /** A row for each attribute. A value that the capture does not show is {@code unknown} and UNPROVEN. */
    public static Stream<StateRow> of(CaptureHistory cluster, Entity entity) {
        return IntStream.range(0, entity.size()).filter(i -> entity.value(i) != Value.NONE).mapToObj(i -> {
            Origin origin = entity.origin(i);
            boolean exact = !origin.checkpoint();
            return new StateRow(Product.SCHEMA_VERSION, String.join(";", cluster.clusterIds()), entity.kind().toString(),
                entity.name(), entity.attribute(i), entity.value(i).toString(),
                exact ? OptionalLong.of(origin.offset()) : OptionalLong.empty(),
                exact ? OptionalInt.of(origin.epoch()) : OptionalInt.empty(),
                exact ? Times.iso(origin.timestamp()) : Optional.empty(), exact ? cluster.status(origin.offset(), origin.epoch())
                : entity.value(i).isGiven() ? Status.PROVEN : Status.UNPROVEN);
        });
    }

    @Override
    public void write(Cells cells) {
        cells.text(clusterId).text(kind).text(name).text(attribute).text(value).number(offset).number(epoch).text(timestamp)
            .text(status.name()).end();
    }
}
