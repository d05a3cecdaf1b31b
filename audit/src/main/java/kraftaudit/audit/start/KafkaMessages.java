package kraftaudit.audit.start;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Kafka's own error messages, each with the rule that checks for its cause. */
public final class KafkaMessages {
    private KafkaMessages() {
    }

    /** @param command the words after {@code kraft-audit} */
    public record Known(String rule, String command, String meaning) {
    }

    /** What a pasted message or stack trace can mean, the most telling first. */
    public static List<Known> find(String message) {
        // Shells and chat programs eat quotes and backticks, and terminals break lines.
        String plain = message.replaceAll("[`'\"]", "").replaceAll("\\s+", " ");
        try (InputStream in = KafkaMessages.class.getResourceAsStream("kafka-messages.txt")) {
            return Stream.of(new String(in.readAllBytes(), StandardCharsets.UTF_8).split("\\R\\R(?=[A-Z][0-9]{2} )")).skip(1)
                .map(entry -> entry.lines().toList()).filter(lines -> lines.stream().skip(2)
                    .anyMatch(line -> Pattern.compile(line.strip(), Pattern.CASE_INSENSITIVE).matcher(plain).find()))
                .map(lines -> new Known(lines.get(0).substring(0, 3), lines.get(0).substring(4), lines.get(1))).toList();
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }
}
