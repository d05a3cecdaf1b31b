package kraftaudit.reader.deployment;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kraftaudit.reader.settings.Launch.Image;

/**
 * What the name of an image tells.
 *
 * @param release that of Kafka, such as {@code 3.9} or {@code 3.9.1}
 * @param facts   those that hold, or may hold, for its tag. Without an image, all that may hold
 */
record ImageName(Image image, Optional<String> release, List<ImageFact> facts) {
    private static final Pattern NAME = Pattern.compile("(?:[^/]+/)*?([\\w-]+/[\\w-]+)(?::([0-9])\\.([0-9])\\b(\\.[0-9]+)?)?"
        + "(?:[:@.-].*)?");
    private static final int LONGEST = 300;
    /** Confluent Platform 7.3 contains Kafka 3.3. */
    private static final int CONFLUENT_AHEAD = 4;

    static ImageName of(String name) {
        Matcher parts = NAME.matcher(name.length() > LONGEST ? "" : name);
        Image image = !parts.matches() ? Image.OTHER : switch (parts.group(1)) {
            case "apache/kafka", "apache/kafka-native" -> Image.APACHE;
            case "confluentinc/cp-kafka", "confluentinc/cp-server" -> Image.CONFLUENT;
            case "bitnami/kafka", "bitnamilegacy/kafka", "bitnamisecure/kafka" -> Image.BITNAMI;
            default -> Image.OTHER;
        };
        String tag = image == Image.OTHER ? "" : name.replaceFirst("@.*", "").replaceFirst(".*:", "");
        List<ImageFact> facts = ImageFact.ALL.stream().filter(fact -> fact.image() == image || name.isEmpty())
            .flatMap(fact -> fact.forTag(tag).stream()).toList();
        if (image == Image.OTHER || parts.group(2) == null) {
            return new ImageName(name.isEmpty() ? Image.UNSTATED : image, Optional.empty(), facts);
        }
        String release = image == Image.CONFLUENT ? Integer.parseInt(parts.group(2)) - CONFLUENT_AHEAD + "." + parts.group(3)
            : parts.group(2) + "." + parts.group(3) + Objects.requireNonNullElse(parts.group(4), "");
        return new ImageName(image, Optional.of(release), facts);
    }

    boolean hasKnownScript() {
        return !subjects(ImageFact.Claim.READS).isEmpty();
    }

    List<String> subjects(ImageFact.Claim claim) {
        return facts.stream().filter(fact -> fact.claim() == claim).flatMap(fact -> fact.subjects().stream()).toList();
    }
}
