package kraftaudit.audit.output.casefile;

import java.util.Optional;
import kraftaudit.replay.access.Acl;
import kraftaudit.replay.access.Operation;
import kraftaudit.replay.access.ResourceType;

/** How much the right of an ACL lets somebody do, the most first. */
enum Power {
    /** ALTER on the cluster creates ACLs and users, so it leads to every other right. */
    CONTROL,
    /** To act as a broker or as another user, or to change the settings of the cluster or delete any topic. */
    ADMINISTER,
    DESTROY, WRITE, READ, LOOK;

    static Power of(Acl acl) {
        Optional<Operation> operation = Operation.of(acl.binding().operation());
        if (operation.isEmpty()) {
            // A newer Kafka knows what it allows. It must not end up behind harmless rights.
            return ADMINISTER;
        }
        boolean cluster = acl.resource().type() == ResourceType.CLUSTER;
        return switch (operation.get()) {
            case ALL -> cluster ? CONTROL : acl.resource().type() == ResourceType.USER ? ADMINISTER : DESTROY;
            case ALTER -> cluster ? CONTROL : DESTROY;
            case CLUSTER_ACTION, CREATE_TOKENS -> ADMINISTER;
            case ALTER_CONFIGS, DELETE -> cluster ? ADMINISTER : DESTROY;
            case WRITE, CREATE, IDEMPOTENT_WRITE, TWO_PHASE_COMMIT -> WRITE;
            case READ -> READ;
            case DESCRIBE, DESCRIBE_CONFIGS, DESCRIBE_TOKENS -> LOOK;
        };
    }
}
