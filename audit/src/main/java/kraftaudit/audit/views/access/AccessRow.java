package kraftaudit.audit.views.access;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.print.Means;
import kraftaudit.audit.print.Product;
import kraftaudit.audit.print.Table;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.Status;
import kraftaudit.replay.access.AccessRequest;
import kraftaudit.replay.access.AccessSpan;
import kraftaudit.replay.access.Operation;
import kraftaudit.replay.access.Resource;
import kraftaudit.replay.access.Ruling;

/**
 * A row of {@code access} in CSV, a line in JSON.
 *
 * @param until  null if it still holds at the end of the log
 * @param status commit status of the record that began it
 * @param acls   the ACLs that decide
 */
public record AccessRow(
    int schemaVersion, String clusterId, String principal, String host, String resourceType, String resource,
    Operation operation,
    @Means("ALLOWED, DENIED, or UNDECIDED if it depends on something that the copies do not show.") Ruling.Decision decision,
    Optional<String> from,
    @Means("When it ended; empty if it still holds at the end of the log.") Optional<String> until,
    @Means("What decides it, in words.") String because,
    Resource.Match patternType,
    @Means("The high watermark at which it began.") long fromHighWatermark,
    @Means("The high watermark at which it ended.") OptionalLong untilHighWatermark,
    Optional<Status> status,
    @Means("What decides it, as a code such as SUPER_USER.") Ruling.Reason reason,
    @Means("What else the answer depends on. The manual describes each code, in docs/compliance.md.")
    List<Ruling.Condition> conditions,
    List<DecidingAcl> acls,
    @Means(COMMITTED) boolean committed) {
    private static final String COMMITTED = "Whether the decision is the same with only the records that are known to have been "
        + "committed by then.";
    public static final Table<AccessRow> TABLE = Table.of(AccessRow.class).without("acls").without("committed")
        .with("acl_ids", row -> row.acls().stream().map(DecidingAcl::id).toList(),
            "The ids of the access rules that decide it.")
        .with("committed", AccessRow::committed, COMMITTED);

    /** @param offset of its record; null if only a checkpoint shows it */
    public record DecidingAcl(String id, OptionalLong offset) {
    }

    public static AccessRow of(String clusterId, AccessSpan span, boolean committed) {
        AccessRequest request = span.request();
        Ruling ruling = span.ruling();
        return new AccessRow(Product.SCHEMA_VERSION, clusterId, request.principal(), request.host(),
            request.resource().type().toString(), request.resource().name(), request.operation(), ruling.decision(),
            Times.iso(span.from().time()), span.until().flatMap(point -> Times.iso(point.time())),
            AccessWords.because(span), request.resource().match(), span.from().highWatermark(),
            span.until().stream().mapToLong(AccessSpan.Point::highWatermark).findFirst(), span.status(), ruling.reason(),
            ruling.conditions(), ruling.acls().stream().map(acl -> new DecidingAcl(acl.id().toString(),
                acl.created().checkpoint() ? OptionalLong.empty() : OptionalLong.of(acl.created().offset()))).toList(),
                        committed);
    }
}
