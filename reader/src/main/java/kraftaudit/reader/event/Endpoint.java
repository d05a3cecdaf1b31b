package kraftaudit.reader.event;

/**
 * A listener of a voter, controller or broker.
 *
 * @param name name of the listener
 * @param host as stored; an IPv6 address has no brackets
 * @param port 0 to 65535
 */
public record Endpoint(String name, String host, int port) {
    /** {@code NAME://host:port}, with brackets only if the host has a colon. */
    @Override
    public String toString() {
        return name + "://" + (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
    }
}
