package kraftaudit.audit.output.recover;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kraftaudit.reader.event.Endpoint;

/**
 * A voter that the new quorum is to have.
 *
 * @param endpoints its controller listeners, with an empty name if none was given; no listeners if the address stays the same
 */
public record WantedVoter(int id, List<Endpoint> endpoints) {
    private static final int HIGHEST_PORT = 65_535;
    private static final Pattern FIRST = Pattern.compile("(\\d{1,10})(?:[=@](.*))?");
    private static final Pattern ENDPOINT = Pattern.compile(
        "(?:([A-Za-z0-9._-]+)://)?(\\[[0-9A-Fa-f:.%]+]|[A-Za-z0-9._-]+):(\\d{1,5})");

    public WantedVoter {
        endpoints = List.copyOf(endpoints);
    }

    /**
     * Reads a list such as {@code 1,2=host2:9093,3=CONTROLLER://host3:9093,SECURE://host3:9094}: an entry without a node id is
     * another listener of the voter before it.
     *
     * @throws IllegalArgumentException with one line that says what is wrong
     */
    public static List<WantedVoter> parse(String list) {
        List<WantedVoter> voters = new ArrayList<>();
        for (String part : list.strip().split("\\s*,\\s*", -1)) {
            Matcher first = FIRST.matcher(part);
            if (first.matches()) {
                voters.add(new WantedVoter(id(first.group(1)), first.group(2) == null ? List.of()
                    : List.of(endpoint(first.group(2)))));
            } else if (voters.isEmpty() || voters.get(voters.size() - 1).endpoints.isEmpty()) {
                throw new IllegalArgumentException("expected a node id such as 1, or 1=host1:9093, got '" + part + "'");
            } else {
                WantedVoter last = voters.remove(voters.size() - 1);
                List<Endpoint> endpoints = new ArrayList<>(last.endpoints);
                endpoints.add(endpoint(part));
                voters.add(new WantedVoter(last.id, endpoints));
            }
        }
        TreeSet<Integer> ids = new TreeSet<>();
        for (WantedVoter voter : voters) {
            if (!ids.add(voter.id)) {
                throw new IllegalArgumentException("voter " + voter.id + " is listed twice");
            }
            if (voter.endpoints.stream().map(Endpoint::name).distinct().count() < voter.endpoints.size()) {
                throw new IllegalArgumentException("voter " + voter.id + " has several listeners, so each needs its own name: "
                    + voter.id + "=NAME://host:port,OTHER://host:port");
            }
        }
        return List.copyOf(voters);
    }

    private static int id(String digits) {
        try {
            return Integer.parseInt(digits);
        } catch (NumberFormatException tooLarge) {
            throw new IllegalArgumentException("node id " + digits + " is too large");
        }
    }

    private static Endpoint endpoint(String text) {
        Matcher matcher = ENDPOINT.matcher(text);
        if (!matcher.matches()) {
            throw new IllegalArgumentException("expected host:port or NAME://host:port, got '" + text + "'");
        }
        int port = Integer.parseInt(matcher.group(3));
        if (port < 1 || port > HIGHEST_PORT) {
            throw new IllegalArgumentException("expected a port from 1 to " + HIGHEST_PORT + ", got " + port);
        }
        String host = matcher.group(2);
        return new Endpoint(matcher.group(1) == null ? "" : matcher.group(1), host.startsWith("[")
            ? host.substring(1, host.length() - 1) : host, port);
    }
}
