package kraftaudit.audit.output.casefile;

import java.util.List;
import kraftaudit.audit.print.CsvForm;
import kraftaudit.audit.print.Table;
import kraftaudit.audit.print.Table.Within;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.access.Acl;
import kraftaudit.replay.access.Operation;

/** access-changes.csv of a case folder: a row for each ACL that was added or removed. */
public final class AccessChangesCsv {
    private static final Table<Acl> ACL = Table.<Acl>empty()
        .with("permission", acl -> acl.allows() ? "ALLOW" : "DENY", "Whether the rule is an ALLOW or a DENY.")
        .with("operation", acl -> Operation.of(acl.binding().operation()))
        .with("resource_type", acl -> acl.resource().type().toString())
        .with("resource", acl -> acl.resource().name())
        .with("pattern_type", acl -> acl.resource().match())
        .with("host", acl -> acl.binding().host());
    public static final Table<Within<String, AccessSummary.Change>> TABLE = Table.<AccessSummary.Change>empty()
        .with("timestamp", row -> Times.iso(row.change().at().timestamp()))
        .with("principal", AccessSummary.Change::principal)
        .with("effect", row -> row.change().acl().map(known -> row.gains() ? "GAINED" : "LOST"),
            "GAINED if an ALLOW rule was created or a DENY rule deleted, and otherwise LOST.")
        .with("action", row -> row.change().added() ? "created" : "deleted", "created or deleted.")
        .withOptional(ACL, row -> row.change().acl())
        .with("offset", row -> row.change().after().isPresent() ? "" : row.change().at().offset(),
            "The number of the record in the metadata log; empty if the change happened in a gap.")
        .with("status", AccessSummary.Change::status)
        .with("not_before", row -> row.change().after().map(after -> Times.iso(after.timestamp())),
            "For a change in a gap, the earliest time at which it can have happened. The timestamp is then the latest.")
        .inCluster();

    private AccessChangesCsv() {
    }

    public static String render(List<ClusterCase> clusters, CsvForm form) {
        return TABLE.csv(form,
            clusters.stream().flatMap(cluster -> Within.each(cluster.report().clusterId(), cluster.access().changes())));
    }
}
