package kraftaudit.reader.deployment;

import java.util.List;
import java.util.Map;
import kraftaudit.reader.settings.Definitions;
import kraftaudit.reader.settings.Launch;

/** A row of images.tsv, which is all that is known about the start scripts of images. */
record ImageFact(Launch.Image image, List<String> tags, Claim claim, When when, List<String> subjects) {
    static final List<ImageFact> ALL = Definitions.rows(ImageFact.class, "images.tsv").stream()
        .map(row -> new ImageFact(Launch.Image.valueOf(row[0]), row[1].isEmpty() ? List.of() : List.of(row[1].split(" ")),
            Claim.valueOf(row[2]), When.valueOf(row[3]), List.of(row[4].split(" ")))).toList();

    /** The variables that it is about in a container. */
    List<String> subjectsFor(Map<String, String> variables) {
        return subjects.stream().filter(subject -> when.holds(subject, variables)).toList();
    }

    enum Claim {
        /** It lays the variables over a file that is mounted there. */
        READS,
        /** Its scripts lie there, or the file that they write. */
        OWNS,
        /** The container gets a volume of its own there, unless one is mounted at exactly that path. */
        DECLARES,
        /** The cluster id that it uses without CLUSTER_ID. */
        FORMATS,
        REFUSES, NEEDS
    }

    enum When {
        ALWAYS, KRAFT, BROKER, ONLY_CONTROLLER, DYNAMIC_QUORUM, TLS, SASL, JMX_ON_LISTENER;

        private boolean holds(String subject, Map<String, String> variables) {
            String roles = variables.getOrDefault("KAFKA_PROCESS_ROLES", "");
            String advertised = variables.getOrDefault("KAFKA_ADVERTISED_LISTENERS", "");
            return switch (this) {
                case ALWAYS -> true;
                case KRAFT -> !roles.isEmpty();
                case BROKER -> roles.contains("broker");
                case ONLY_CONTROLLER -> roles.equals("controller");
                case DYNAMIC_QUORUM -> roles.contains("controller")
                    && variables.containsKey("KAFKA_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS");
                case TLS -> advertised.contains("SSL://");
                case SASL -> advertised.contains("SASL_");
                case JMX_ON_LISTENER -> (variables.getOrDefault("KAFKA_LISTENERS", advertised) + ",")
                    .contains(":" + variables.get(subject) + ",");
            };
        }
    }
}
