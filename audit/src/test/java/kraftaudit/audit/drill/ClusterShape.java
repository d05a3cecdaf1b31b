package kraftaudit.audit.drill;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/**
 * How a cluster is set up. All have an authorizer, and clients connect without encryption.
 *
 * @param protocol that of the listener CONTROLLER
 */
record ClusterShape(String protocol, Set<Feature> features) {
    static final ClusterShape PLAIN = new ClusterShape("PLAINTEXT", Set.of());
    private static final String LOGIN = "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"kafka\" "
        + "password=\"made-up\" user_kafka=\"made-up\";";

    enum Feature {
        DYNAMIC,
        /** The first voters are brokers too. */
        COMBINED,
        /** The controllers also listen on SECOND, which the node that is only a broker uses. */
        SECOND_LISTENER,
        METADATA_DIRECTORY,
        AUTO_JOIN
    }

    boolean has(Feature feature) {
        return features.contains(feature);
    }

    /** The lines with which a node or a client proves who it is. */
    List<String> credentials(Path folder, String name) throws Exception {
        return switch (protocol) {
            case "SSL" -> Certificates.in(folder).settings(name);
            case "SASL_PLAINTEXT" -> name.equals(Certificates.ADMIN)
                ? List.of("sasl.mechanism=PLAIN", "sasl.jaas.config=" + LOGIN)
                : List.of("sasl.enabled.mechanisms=PLAIN", "sasl.mechanism.controller.protocol=PLAIN",
                    "listener.name.controller.plain.sasl.jaas.config=" + LOGIN);
            default -> List.of();
        };
    }

    String principal(String name) {
        return switch (protocol) {
            case "SSL" -> "User:CN=" + name;
            case "SASL_PLAINTEXT" -> "User:kafka";
            default -> "User:ANONYMOUS";
        };
    }
}
