package kraftaudit.reader.deployment;

import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/**
 * A port of the host that leads to a port of a container.
 *
 * @param outside 0 if Docker chooses it
 */
record ComposePort(String address, int outside, int inside, String protocol) {
    private static final String ANY_ADDRESS = "0.0.0.0";
    private static final String RANGE = "([0-9]{1,5})(?:-([0-9]{1,5}))?";
    private static final Pattern WRITTEN = Pattern.compile("(?:(?:\\[?([0-9a-f.:]{0,45}?)]?:)?(?:" + RANGE + ")?:)?" + RANGE
        + "(?:/(tcp|udp|sctp))?");

    /** Empty if the entry is not understood. */
    static List<ComposePort> of(JsonNode entry) {
        Matcher parts = WRITTEN.matcher(!entry.isObject() ? entry.asString("") : entry.path("host_ip").asString("") + ":"
            + entry.path("published").asString("") + ":" + entry.path("target").asString("") + "/"
            + entry.path("protocol").asString("tcp"));
        if (!parts.matches()) {
            return List.of();
        }
        String address = parts.group(1) == null || parts.group(1).isEmpty() ? ANY_ADDRESS : parts.group(1);
        int outside = number(parts.group(2), 0);
        int inside = number(parts.group(4), 0);
        int further = number(parts.group(5), inside) - inside;
        boolean isPaired = outside > 0 && number(parts.group(3), outside) - outside == further;
        if (outside > 0 && !isPaired && further > 0) {
            return List.of();
        }
        return IntStream.rangeClosed(0, further).mapToObj(i -> new ComposePort(address, isPaired ? outside + i : 0, inside + i,
            Objects.requireNonNullElse(parts.group(6), "tcp"))).toList();
    }

    private static int number(String digits, int otherwise) {
        return digits == null ? otherwise : Integer.parseInt(digits);
    }

    boolean sharesAddressWith(ComposePort other) {
        return address.equals(other.address) || address.equals(ANY_ADDRESS) || other.address.equals(ANY_ADDRESS);
    }
}
