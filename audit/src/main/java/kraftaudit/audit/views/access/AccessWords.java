package kraftaudit.audit.views.access;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import kraftaudit.audit.remedy.AclWords;
import kraftaudit.replay.Status;
import kraftaudit.replay.access.AccessSpan;
import kraftaudit.replay.access.Acl;
import kraftaudit.replay.access.Hosts;
import kraftaudit.replay.access.Operation;
import kraftaudit.replay.access.Ruling;

/** Why a request has its answer. */
final class AccessWords {
    private static final int NAMED = 5;
    private static final String DEFAULT = "no ACL applies to the resource, and allow.everyone.if.no.acl.found is ";

    private AccessWords() {
    }

    static String because(AccessSpan span) {
        Ruling ruling = span.ruling();
        List<String> parts = new ArrayList<>();
        boolean blind = ruling.conditions().contains(Ruling.Condition.MISSING_LOG);
        if (ruling.reason() != Ruling.Reason.UNKNOWN) {
            parts.add((blind ? "last known: " : "") + reason(ruling, span.request().operation()));
        }
        if (!ruling.exceptions().isEmpty()) {
            boolean hidden = span.request().operation() == Operation.DELETE
                && ruling.exceptions().stream().anyMatch(Acl::hidesTopics);
            parts.add("except for " + acls(ruling.exceptions())
                + (hidden ? ": without DESCRIBE, messages can be deleted, but not the topic" : ""));
        }
        ruling.conditions().stream().map(AccessWords::condition).forEach(parts::add);
        span.status().filter(status -> status != Status.PROVEN)
            .ifPresent(status -> parts.add("if the record that made this change was committed (" + status + ")"));
        return String.join("; ", parts);
    }

    private static String reason(Ruling ruling, Operation operation) {
        return switch (ruling.reason()) {
            case SUPER_USER -> "listed in super.users";
            case ALLOW_ACL, DENY_ACL, UNKNOWN -> acls(ruling.acls());
            case NOT_GRANTED -> "no ACL allows it";
            case OPEN_BY_DEFAULT -> DEFAULT + "true";
            case CLOSED_BY_DEFAULT -> DEFAULT + "false";
            case UNKNOWN_DEFAULT -> "no ACL applies to the resource: allowed if allow.everyone.if.no.acl.found is true";
            case IMPOSSIBLE_HOST -> acls(ruling.acls()) + " has no effect: "
                + (ruling.acls().stream().allMatch(acl -> Hosts.isNetwork(acl.binding().host()))
                    ? "address ranges work only from Kafka 4.4" : "Kafka compares IP addresses in their full form");
            case CLUSTER_ACL -> acls(ruling.acls()) + ", which " + onEveryTopic(operation);
            case CLUSTER_OPEN_BY_DEFAULT -> "no ACL applies to the cluster and allow.everyone.if.no.acl.found is true, which "
                + onEveryTopic(operation);
        };
    }

    private static String onEveryTopic(Operation operation) {
        return switch (operation) {
            case CREATE -> "allows creating any topic";
            case DELETE -> "allows deleting any topic";
            default -> "allows reading any topic with the fetch request of a replica (CLUSTER_ACTION)";
        };
    }

    private static String condition(Ruling.Condition condition) {
        return switch (condition) {
            case SUPER_USERS_UNKNOWN -> "unless listed in super.users";
            case SOMETIMES_SUPER_USER -> "only some of the server.properties list it in super.users";
            case OTHER_AUTHORIZER -> "if StandardAuthorizer is in use, which server.properties does not say";
            case UNKNOWN_ACL -> "an ACL whose fields no copy shows may decide otherwise";
            case MISSING_LOG -> "no copy shows all ACLs of this time";
            case SPLIT_QUORUM -> "brokers that followed the other quorum may have had other ACLs";
            case CLUSTER_DEFAULT_UNKNOWN -> "unless allow.everyone.if.no.acl.found is true, as no ACL applies to the cluster";
            case NETWORK_IGNORED -> "an ACL for an address range has no effect before Kafka 4.4";
            case RELEASE_UNKNOWN -> "only on nodes that run Kafka 4.4 or later, as earlier releases ignore address ranges";
        };
    }

    private static String acls(List<Acl> acls) {
        return acls.stream().limit(NAMED).map(AccessWords::acl).collect(Collectors.joining(" and "))
            + (acls.size() > NAMED ? " and " + (acls.size() - NAMED) + " more" : "");
    }

    private static String acl(Acl acl) {
        return AclWords.of(acl) + (acl.created().checkpoint() ? " (set before offset " + (acl.created().offset() + 1)
            : " (offset " + acl.created().offset()) + ")";
    }
}
