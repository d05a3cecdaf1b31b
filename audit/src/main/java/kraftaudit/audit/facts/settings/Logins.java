package kraftaudit.audit.facts.settings;

import java.util.Optional;
import java.util.Set;
import kraftaudit.replay.access.Authorizer;

/** How a node logs in to the controllers, and whom it accepts before it has read the metadata. */
public record Logins(NodeSettings node) {
    public static final String MECHANISM = "sasl.mechanism.controller.protocol";
    public static final String SUPER_USERS = "super.users";
    public static final String ANONYMOUS = "User:ANONYMOUS";

    /** That of the listener on which it calls the controllers. */
    public Optional<String> protocol() {
        return node.controllerListeners().stream().findFirst().flatMap(node::protocol);
    }

    /** Empty unless that listener has SASL. */
    public Optional<String> mechanism() {
        return protocol().orElse("").startsWith("SASL_") ? node.text(MECHANISM) : Optional.empty();
    }

    /** SCRAM credentials are in the metadata, so they cannot be checked without a leader. */
    public boolean usesScram() {
        return mechanism().orElse("").startsWith("SCRAM");
    }

    public Optional<String> authorizer() {
        return node.text("authorizer.class.name").filter(name -> !name.isEmpty());
    }

    public boolean hasStandardAuthorizer() {
        return authorizer().orElse("").endsWith(".StandardAuthorizer");
    }

    /** Empty if they are unknown, or the node does not have Kafka's own authorizer. */
    public Optional<Set<String>> superUsers() {
        if (!hasStandardAuthorizer()) {
            return Optional.empty();
        }
        return node.given().leavesAtDefault(SUPER_USERS) ? Optional.of(Set.of())
            : node.given().wholeValue(SUPER_USERS).map(Authorizer::principals);
    }

    /** Whether an entry of super.users has a comma where a semicolon was meant. */
    public static boolean joinsTwo(String principal) {
        return principal.matches(".*,\\s*User:.*");
    }

    public boolean isAnonymous() {
        return protocol().equals(Optional.of("PLAINTEXT"))
            && node.text("principal.builder.class").filter(name -> name.endsWith(".DefaultKafkaPrincipalBuilder")).isPresent();
    }

    /** On a PLAINTEXT listener every node is ANONYMOUS. On others, only an empty super.users shows that it is not among them. */
    public boolean lacksNodes() {
        return superUsers().filter(names -> isAnonymous() ? !names.contains(ANONYMOUS)
            : names.stream().allMatch(Logins::joinsTwo)).isPresent();
    }
}
