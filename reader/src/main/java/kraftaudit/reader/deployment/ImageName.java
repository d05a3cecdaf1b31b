package kraftaudit.reader.deployment;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kraftaudit.reader.settings.Launch.Image;

/**
 * What the name of an image tells.
 *
 * @param release that of Kafka, such as {@code 3.9}
 */
record ImageName(Image image, Optional<String> release) {
    private static final Pattern NAME = Pattern.compile("(?:[^/]+/)*?([\\w-]+/[\\w-]+)(?::([0-9]{1,2})\\.([0-9]{1,2})\\b)?"
        + "(?:[:@.-].*)?");
    private static final int LONGEST = 300;
    /** Confluent Platform 7.3 contains Kafka 3.3. */
    private static final int CONFLUENT_AHEAD = 4;

    static ImageName of(String name, Map<String, String> variables) {
        Matcher parts = NAME.matcher(name.length() > LONGEST ? "" : name);
        Image image = !parts.matches() ? Image.OTHER : switch (parts.group(1)) {
            case "apache/kafka", "apache/kafka-native" -> Image.APACHE;
            case "confluentinc/cp-kafka", "confluentinc/cp-server" -> Image.CONFLUENT;
            case "bitnami/kafka", "bitnamilegacy/kafka", "bitnamisecure/kafka" -> Image.BITNAMI;
            default -> Image.OTHER;
        };
        if (image == Image.OTHER) {
            return new ImageName(byVariables(name, variables), Optional.empty());
        }
        if (parts.group(2) == null) {
            return new ImageName(image, Optional.empty());
        }
        int major = Integer.parseInt(parts.group(2)) - (image == Image.CONFLUENT ? CONFLUENT_AHEAD : 0);
        return new ImageName(image, Optional.of(major + "." + parts.group(3)));
    }

    private static Image byVariables(String name, Map<String, String> variables) {
        if (!name.isEmpty()) {
            return Image.OTHER;
        }
        if (hasBitnamisNames(variables)) {
            return Image.BITNAMI;
        }
        return "kafka".equals(variables.get("COMPONENT")) ? Image.CONFLUENT : Image.UNSTATED;
    }

    static boolean hasBitnamisNames(Map<String, String> variables) {
        return variables.keySet().stream().anyMatch(name -> name.startsWith("KAFKA_CFG_"));
    }

    /** False if the release is unknown. */
    boolean isBefore(String other) {
        return release.filter(own -> own.compareTo(other) < 0).isPresent();
    }
}
