package kraftaudit.replay.access;

/**
 * What somebody wants to do. {@code User:*}, a network, the host {@code *} and a pattern of resources stand for all their members
 * that no narrower ACL names.
 */
public record AccessRequest(String principal, String host, Resource resource, Operation operation) {
}
