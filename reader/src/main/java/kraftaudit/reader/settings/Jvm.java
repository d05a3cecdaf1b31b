package kraftaudit.reader.settings;

import java.util.OptionalInt;

/**
 * What a container's variables certainly tell its JVM.
 *
 * @param heapIsInverted whether -Xms is above -Xmx
 * @param jmxPort        the port that JMX binds on all interfaces
 */
public record Jvm(boolean heapIsInverted, OptionalInt jmxPort) {
    public static final Jvm UNKNOWN = new Jvm(false, OptionalInt.empty());
}
