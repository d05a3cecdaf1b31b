package kraftaudit.replay.state;

/**
 * An ACL, with Kafka's codes of {@code ResourceType}, {@code PatternType}, {@code AclOperation} and {@code AclPermissionType}.
 */
public record AclBinding(int resourceType, String resourceName, int patternType, String principal, String host, int operation,
    int permissionType) {
}
