package kraftaudit.reader.deployment;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.reader.settings.Definitions;
import kraftaudit.reader.settings.Launch;

/** A row of images.tsv, which is all that is known about the start scripts of images. */
record ImageFact(Launch.Image image, List<String> tags, Claim claim, When when, List<String> subjects) {
    static final List<ImageFact> ALL = Definitions.rows(ImageFact.class, "images.tsv").stream()
        .map(row -> new ImageFact(Launch.Image.valueOf(row[0]),
            Stream.of(row[1].split(" ")).flatMap(ImageFact::range).toList(),
            Claim.valueOf(row[2]), When.valueOf(row[3]), List.of(row[4].split(" ")))).toList();

    private static Stream<String> range(String tags) {
        String[] ends = tags.split("\\.0-");
        return ends.length == 1 ? Stream.of(tags)
            : IntStream.rangeClosed(0, Integer.parseInt(ends[1])).mapToObj(patch -> ends[0] + "." + patch);
    }

    /** As far as it holds for a tag. It has no tags if it only may hold. */
    Optional<ImageFact> forTag(String tag) {
        if (tags.contains(tag)) {
            return Optional.of(this);
        }
        return tags.contains("?") ? Optional.of(new ImageFact(image, List.of(), claim, when, subjects)) : Optional.empty();
    }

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
        /** It formats with {@code Some(ID)} instead of the id. */
        WRAPS,
        REFUSES, NEEDS
    }

    enum When {
        ALWAYS, KRAFT, BROKER, ONLY_CONTROLLER, DYNAMIC_QUORUM, TLS, CLIENT_CERTIFICATES, SASL, JMX_ON_LISTENER;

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
                case CLIENT_CERTIFICATES -> TLS.holds(subject, variables)
                    && variables.getOrDefault("KAFKA_SSL_CLIENT_AUTH", "").matches("required|requested");
                case SASL -> advertised.contains("SASL_");
                case JMX_ON_LISTENER -> (variables.getOrDefault("KAFKA_LISTENERS", advertised) + ",")
                    .contains(":" + variables.get(subject) + ",");
            };
        }
    }
}
