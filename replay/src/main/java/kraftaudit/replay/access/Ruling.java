package kraftaudit.replay.access;

import java.util.List;
import java.util.stream.Stream;

/**
 * The answer to an {@link AccessRequest}.
 *
 * @param reason     what decides, as far as it is known
 * @param acls       the ACLs that decide
 * @param exceptions ACLs that deny a part of what an allowed request stands for
 * @param conditions what the capture does not show, and could change the answer
 */
public record Ruling(Reason reason, List<Acl> acls, List<Acl> exceptions, List<Condition> conditions) {
    /** The three answers. */
    public enum Decision { ALLOWED, DENIED, UNDECIDED }

    /** What decides a request. */
    public enum Reason {
        SUPER_USER(Decision.ALLOWED),
        DENY_ACL(Decision.DENIED),
        ALLOW_ACL(Decision.ALLOWED),
        /** The resource has ACLs, but none for this request. */
        NOT_GRANTED(Decision.DENIED),
        /** The resource has no ACL, and {@code allow.everyone.if.no.acl.found} is true, false or unknown. */
        OPEN_BY_DEFAULT(Decision.ALLOWED), CLOSED_BY_DEFAULT(Decision.DENIED), UNKNOWN_DEFAULT(Decision.UNDECIDED),
        /** The host is not an address as Kafka writes it, or is a network before Kafka 4.4. */
        IMPOSSIBLE_HOST(Decision.DENIED),
        /** Only the conditions are known. */
        UNKNOWN(Decision.UNDECIDED),
        /** An ACL on the cluster allows this on every topic. */
        CLUSTER_ACL(Decision.ALLOWED),
        /** The cluster has no ACL and is open by default, which allows this on every topic. The topic's ACLs are overruled. */
        CLUSTER_OPEN_BY_DEFAULT(Decision.ALLOWED);

        private final Decision decision;

        Reason(Decision decision) {
            this.decision = decision;
        }
    }

    /** What an answer depends on. */
    public enum Condition {
        /** Nothing says who the super users are. */
        SUPER_USERS_UNKNOWN(true),
        /** Only some nodes or captures list the principal as a super user. */
        SOMETIMES_SUPER_USER(true),
        /** A server.properties names no authorizer or another one, so ACLs may not be what decides. */
        OTHER_AUTHORIZER(true),
        /** An ACL exists of which only the id is known, or a record could not be read that may be one. */
        UNKNOWN_ACL(true),
        /** No copy shows the ACLs of this time. */
        MISSING_LOG(true),
        /** Another quorum committed other records. */
        SPLIT_QUORUM(false),
        /** The cluster has no ACL, so {@code allow.everyone.if.no.acl.found} would allow this on every topic. */
        CLUSTER_DEFAULT_UNKNOWN(true),
        /** An ACL for a network would decide otherwise, but the nodes run a release before 4.4. */
        NETWORK_IGNORED(false),
        /** An ACL for a network decides this on Kafka 4.4, and not all nodes are known to run the same release. */
        RELEASE_UNKNOWN(true);

        private final boolean undecided;

        Condition(boolean undecided) {
            this.undecided = undecided;
        }
    }

    static Ruling of(Reason reason) {
        return new Ruling(reason, List.of(), List.of(), List.of());
    }

    public Decision decision() {
        return conditions.stream().anyMatch(condition -> condition.undecided) ? Decision.UNDECIDED : reason.decision;
    }

    /** The decision of the ACLs and the default, whatever the conditions are. */
    Decision unconditional() {
        return reason.decision;
    }

    Ruling with(boolean applies, Condition condition) {
        return applies ? new Ruling(reason, acls, exceptions, Stream.concat(conditions.stream(), Stream.of(condition)).toList())
            : this;
    }
}
