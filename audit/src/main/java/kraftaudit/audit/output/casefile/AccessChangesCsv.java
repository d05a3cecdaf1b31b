package kraftaudit.audit.output.casefile;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.print.Cells;
import kraftaudit.audit.print.CsvForm;
import kraftaudit.replay.access.Acl;
import kraftaudit.replay.access.AclChange;
import kraftaudit.replay.access.Operation;
import kraftaudit.replay.state.Origin;

/** access-changes.csv of a case folder: a row for each ACL that was added or removed. */
public final class AccessChangesCsv {
    public static final List<String> HEADER = List.of("cluster_id", "timestamp", "principal", "effect", "action", "permission",
        "operation", "resource_type", "resource", "pattern_type", "host", "offset", "status", "not_before");

    private AccessChangesCsv() {
    }

    public static String render(List<ClusterCase> clusters, CsvForm form) {
        Cells cells = new Cells(form, HEADER);
        for (ClusterCase cluster : clusters) {
            cluster.access().changes().forEach(change -> row(cells.text(cluster.report().clusterId()), change));
        }
        return cells.toString();
    }

    private static void row(Cells cells, AccessSummary.Change summarised) {
        AclChange change = summarised.change();
        Optional<Acl> acl = change.acl();
        cells.time(change.at().timestamp()).text(summarised.principal())
            .text(acl.map(known -> summarised.gains() ? "GAINED" : "LOST")).text(change.added() ? "created" : "deleted")
            .text(acl.map(known -> known.allows() ? "ALLOW" : "DENY"))
            .text(acl.flatMap(known -> Operation.of(known.binding().operation())).map(Enum::name))
            .text(acl.map(known -> known.resource().type().toString())).text(acl.map(known -> known.resource().name()))
            .text(acl.map(known -> known.resource().match().name())).text(acl.map(known -> known.binding().host()))
            .number(change.after().isPresent() ? OptionalLong.empty() : OptionalLong.of(change.at().offset()))
            .text(summarised.status().map(Enum::name)).time(change.after().map(Origin::timestamp).orElse(-1L)).end();
    }
}
