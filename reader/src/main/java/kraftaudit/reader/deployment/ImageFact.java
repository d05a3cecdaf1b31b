package kraftaudit.reader.deployment;

import java.util.List;
import java.util.Map;
import kraftaudit.reader.settings.Definitions;
import kraftaudit.reader.settings.Launch;

/** A row of images.tsv, which is all that is known about the start scripts of images. */
record ImageFact(Launch.Image image, String firstTag, String lastTag, Claim claim, When when, List<String> subjects) {
    static final List<ImageFact> ALL = Definitions.rows(ImageFact.class, "images.tsv").stream()
        .map(row -> new ImageFact(Launch.Image.valueOf(row[0]), row[1], row[2], Claim.valueOf(row[3]), When.valueOf(row[4]),
            List.of(row[5].split(" ")))).toList();

    enum Claim {
        /** It lays the variables over a file that is mounted there. */
        READS,
        /** Its scripts lie there, or the file that they write. */
        OWNS,
        DEFAULTS, REFUSES, MAY_REFUSE, NEEDS, MAY_NEED, NEEDS_UUID
    }

    enum When {
        ALWAYS, KRAFT, BROKER, ONLY_CONTROLLER, DYNAMIC_QUORUM, TLS, SASL;

        boolean holds(Map<String, String> variables) {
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
            };
        }
    }
}
