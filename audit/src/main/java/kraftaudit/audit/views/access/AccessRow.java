package kraftaudit.audit.views.access;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import kraftaudit.audit.print.Cells;
import kraftaudit.audit.print.Product;
import kraftaudit.audit.print.Rows;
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
public record AccessRow(int schemaVersion, String clusterId, String principal, String host, String resourceType, String resource,
    Operation operation, Ruling.Decision decision, Optional<String> from, Optional<String> until, String because,
    Resource.Match patternType, long fromHighWatermark, OptionalLong untilHighWatermark, Optional<Status> status,
    Ruling.Reason reason, List<Ruling.Condition> conditions, List<DecidingAcl> acls) implements Rows.Row {
    public static final List<String> HEADER = List.of("cluster_id", "principal", "host", "resource_type", "resource", "operation",
        "decision", "from", "until", "because", "pattern_type", "from_high_watermark", "until_high_watermark", "status", "reason",
        "conditions", "acl_ids");

    /** @param offset of its record; null if only a checkpoint shows it */
    public record DecidingAcl(String id, OptionalLong offset) {
    }

    public static AccessRow of(String clusterId, AccessSpan span) {
        AccessRequest request = span.request();
        Ruling ruling = span.ruling();
        return new AccessRow(Product.SCHEMA_VERSION, clusterId, request.principal(), request.host(),
            request.resource().type().toString(), request.resource().name(), request.operation(), ruling.decision(),
            Times.iso(span.from().time()), span.until().flatMap(point -> Times.iso(point.time())),
            AccessWords.because(span), request.resource().match(), span.from().highWatermark(),
            span.until().stream().mapToLong(AccessSpan.Point::highWatermark).findFirst(), span.status(), ruling.reason(),
            ruling.conditions(), ruling.acls().stream().map(acl -> new DecidingAcl(acl.id().toString(),
                acl.created().checkpoint() ? OptionalLong.empty() : OptionalLong.of(acl.created().offset()))).toList());
    }

    @Override
    public void write(Cells cells) {
        cells.text(clusterId).text(principal).text(host).text(resourceType).text(resource).text(operation.name())
            .text(decision.name()).text(from).text(until).text(because).text(patternType.name()).number(fromHighWatermark)
            .number(untilHighWatermark).text(status.map(Enum::name)).text(reason.name())
            .text(conditions.stream().map(Enum::name).collect(Collectors.joining(";")))
            .text(acls.stream().map(DecidingAcl::id).collect(Collectors.joining(";"))).end();
    }
}
