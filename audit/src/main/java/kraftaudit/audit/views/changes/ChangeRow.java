package kraftaudit.audit.views.changes;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Stream;
import kraftaudit.audit.answers.LoggedChange;
import kraftaudit.audit.print.Product;
import kraftaudit.audit.print.Table;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.state.Action;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.Difference;
import kraftaudit.replay.state.Partitions;
import kraftaudit.replay.state.Value;

/**
 * One attribute that changed: a row of {@code changes} in CSV, a line in JSON.
 *
 * @param offset of the record; null if only a checkpoint shows the change, since that part of the log is missing
 * @param status commit status of the record
 * @param before null if the attribute was not there
 * @param after  null if it is gone
 * @param copies that hold the record
 */
public record ChangeRow(int schemaVersion, String clusterId, Optional<String> timestamp, OptionalLong offset, OptionalInt epoch,
                        Status status, String kind, String name, String action, String attribute, Optional<String> before,
                        Optional<String> after, List<String> copies) {
    public static final Table<ChangeRow> TABLE = Table.of(ChangeRow.class);

    /** A row for each attribute. */
    public static Stream<ChangeRow> of(CaptureHistory cluster, LoggedChange logged) {
        Change change = logged.change();
        boolean exact = !change.at().checkpoint();
        List<String> copies = exact ? logged.copies() : List.of();
        return change.differences().stream().filter(difference -> tells(change, difference.attribute()))
            .map(difference -> of(cluster, logged, difference, exact, copies));
    }

    /** Every change raises the partition epoch, and every new leader the leader epoch. Neither is worth a row. */
    private static boolean tells(Change change, String attribute) {
        boolean counter = attribute.equals(Partitions.PARTITION_EPOCH) || attribute.equals(Partitions.LEADER_EPOCH);
        return !counter || change.action() != Action.CHANGED || attribute.equals(Partitions.LEADER_EPOCH)
            && !change.has(Partitions.LEADER);
    }

    private static ChangeRow of(CaptureHistory cluster, LoggedChange logged, Difference difference, boolean exact,
        List<String> copies) {
        Change change = logged.change();
        return new ChangeRow(Product.SCHEMA_VERSION, String.join(";", cluster.clusterIds()),
            exact ? Times.iso(change.at().timestamp()) : Optional.empty(), exact ? OptionalLong.of(change.at().offset())
            : OptionalLong.empty(),
            exact ? OptionalInt.of(change.at().epoch()) : OptionalInt.empty(), logged.status(), change.entity().kind().toString(),
            change.entity().name(), change.action().toString(), difference.attribute(), shown(difference.before()),
            shown(difference.after()),
            copies);
    }

    private static Optional<String> shown(Value value) {
        return value == Value.NONE ? Optional.empty() : Optional.of(value.toString());
    }
}
