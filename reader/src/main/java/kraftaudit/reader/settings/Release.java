package kraftaudit.reader.settings;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A release of Kafka. Its bug-fix releases accept the same metadata. */
public record Release(int major, int minor) {
    /** The first without ZooKeeper. */
    public static final Release FOUR = new Release(4, 0);
    /** The newest whose settings are known here. */
    public static final Release NEWEST = new Release(4, 4);
    /** The least size of a segment: from 4.0 on for brokers, and from 4.1 on for topics. */
    public static final int LEAST_SEGMENT = 1 << 20;

    private static final Pattern NAME = Pattern.compile("v?([0-9]{1,2})\\.([0-9]{1,2})(\\.([0-9]+|x)|-IV[0-9])?");
    private static final Set<String> REMOVED_IN_FOUR = Set.of("message.format.version", "message.timestamp.difference.max.ms",
        "message.downconversion.enable", "log.message.format.version", "log.message.timestamp.difference.max.ms",
        "log.message.downconversion.enable", "inter.broker.protocol.version", "offsets.commit.required.acks",
        "metrics.jmx.blacklist", "metrics.jmx.whitelist", "auto.include.jmx.reporter");

    /** Reads {@code 4.4}, {@code 4.4.0} or {@code 4.4-IV2}. */
    public static Optional<Release> parse(String text) {
        Matcher match = NAME.matcher(text.strip());
        return !match.matches() ? Optional.empty()
            : Optional.of(new Release(Integer.parseInt(match.group(1)), Integer.parseInt(match.group(2))));
    }

    public boolean isAtLeast(Release other) {
        return major != other.major ? major > other.major : minor >= other.minor;
    }

    /** Whether it no longer knows a setting that earlier releases had. */
    public boolean drops(String key) {
        return isAtLeast(FOUR) && REMOVED_IN_FOUR.contains(key);
    }

    @Override
    public String toString() {
        return major + "." + minor;
    }
}
