package kraftaudit.replay.access;

import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.replay.state.AclBinding;
import kraftaudit.replay.state.Origin;

/**
 * An ACL and where it comes from.
 *
 * @param created its record, or the checkpoint that first shows it
 */
public record Acl(DirectoryId id, AclBinding binding, Resource resource, Origin created) {
    /** The principal that stands for all, of any type. */
    public static final String EVERYBODY = "User:*";

    private static final int ALLOW_CODE = 3;

    public boolean allows() {
        return binding.permissionType() == ALLOW_CODE;
    }

    boolean isFor(String principal) {
        return binding.principal().equals(principal) || binding.principal().equals(EVERYBODY);
    }

    /** Whether it applies to all that a request stands for. */
    boolean covers(AccessRequest request) {
        return isFor(request.principal()) && request.operation().isCoveredBy(this) && resource.covers(request.resource())
            && Hosts.covers(binding.host(), request.host());
    }

    /** Deleting a topic also needs DESCRIBE on it. Deleting its messages does not. */
    public boolean hidesTopics() {
        return !allows() && resource.type() == ResourceType.TOPIC && binding.operation() == Operation.DESCRIBE.code();
    }

    /** Whether it applies to some of the principals, hosts and resources that a request stands for. */
    boolean overlaps(AccessRequest request) {
        return (isFor(request.principal()) || request.principal().equals(EVERYBODY))
            && (request.operation().isCoveredBy(this) || request.operation() == Operation.DELETE && hidesTopics())
            && (resource.covers(request.resource()) || request.resource().covers(resource))
            && (Hosts.covers(binding.host(), request.host()) || Hosts.covers(request.host(), binding.host()));
    }

    /** Whether it applies to every request that another ACL names. */
    public boolean includes(Acl other) {
        boolean sameOperation = binding.operation() == other.binding.operation() || binding.operation() == Operation.ALL.code();
        return sameOperation && isFor(other.binding.principal()) && resource.covers(other.resource)
            && Hosts.covers(binding.host(), other.binding.host());
    }
}
