// Also compiled for Java 17, as part of a plan's fix.jar. Use no newer feature or API here.
package kraftaudit.reader.node;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The name of a partition's folder, as Kafka parses it. */
public record FolderName(String topic, int number, Mark mark) {
    private static final Pattern PLAIN = Pattern.compile("(?s)(.+)-([0-9]{1,10})");
    private static final Pattern MARKED = Pattern.compile("(\\S+)-([0-9]{1,10})\\.[^.\\s]+-(delete|future|stray)");

    /** What Kafka has renamed the folder for. */
    public enum Mark { NONE, DELETE, FUTURE, STRAY }

    /** Empty if Kafka cannot parse the name. */
    public static Optional<FolderName> parse(String name) {
        boolean plain = !name.isEmpty() && Character.isDigit(name.charAt(name.length() - 1));
        Matcher match = (plain ? PLAIN : MARKED).matcher(name);
        return !match.matches() || Long.parseLong(match.group(2)) > Integer.MAX_VALUE ? Optional.empty()
            : Optional.of(new FolderName(match.group(1), Integer.parseInt(match.group(2)),
                plain ? Mark.NONE : Mark.valueOf(match.group(3).toUpperCase(Locale.ROOT))));
    }

    /** Such as {@code orders-3}. */
    public String partition() {
        return topic + "-" + number;
    }
}
