package kraftaudit.replay.access;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import kraftaudit.replay.access.Ruling.Decision;

/**
 * Rights on the cluster that hold for every topic. A node asks its authorizer about the cluster first, and if that is allowed it
 * never asks about the topic. So no DENY on a topic can take such a right away.
 */
final class ClusterRights {
    /** CreateTopics, DeleteTopics, and Fetch from a client that calls itself a replica. */
    private static final Map<Operation, Operation> ON_CLUSTER = Map.of(Operation.CREATE, Operation.CREATE,
        Operation.DELETE, Operation.DELETE, Operation.READ, Operation.CLUSTER_ACTION);

    private ClusterRights() {
    }

    /** The request about the cluster that also allows this one. */
    static Optional<AccessRequest> alternative(AccessRequest request) {
        Operation onCluster = request.resource().type() == ResourceType.TOPIC ? ON_CLUSTER.get(request.operation()) : null;
        return onCluster == null ? Optional.empty()
            : Optional.of(new AccessRequest(request.principal(), request.host(), Resource.CLUSTER, onCluster));
    }

    /** Whether an ACL allows somebody something on every topic. */
    static boolean reachesTopics(Acl acl) {
        return acl.allows() && acl.resource().covers(Resource.CLUSTER)
            && ON_CLUSTER.values().stream().anyMatch(operation -> operation.isCoveredBy(acl));
    }

    /** The answer for a topic, from the authorizer's answers about the topic and about the cluster. */
    static Ruling either(Resource resource, Ruling topic, Ruling cluster) {
        // The default does not reach those topics of a pattern that have ACLs of their own.
        boolean onlySome = !topic.exceptions().isEmpty()
            || topic.reason() == Ruling.Reason.OPEN_BY_DEFAULT && resource.match() != Resource.Match.LITERAL;
        boolean topicSuffices = topic.decision() == Decision.ALLOWED && (!onlySome || !cluster.exceptions().isEmpty());
        if (topicSuffices) {
            return topic;
        }
        if (cluster.reason() == Ruling.Reason.ALLOW_ACL) {
            return new Ruling(Ruling.Reason.CLUSTER_ACL, cluster.acls(), cluster.exceptions(), cluster.conditions());
        }
        if (cluster.reason() == Ruling.Reason.OPEN_BY_DEFAULT) {
            return new Ruling(Ruling.Reason.CLUSTER_OPEN_BY_DEFAULT, topic.acls(), List.of(), List.of());
        }
        return topic.with(cluster.reason() == Ruling.Reason.UNKNOWN_DEFAULT && topic.unconditional() == Decision.DENIED,
            Ruling.Condition.CLUSTER_DEFAULT_UNKNOWN);
    }
}
