package kraftaudit.audit.rules.start;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.audit.facts.settings.NodeSettings;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.start.Problem.Effect;
import kraftaudit.reader.event.Endpoint;
import kraftaudit.reader.settings.Launch;
import kraftaudit.reader.settings.Network;
import kraftaudit.reader.settings.Site;

/** A node in a container, with those that run beside it and the problems that were found. Its id need not be known. */
final class ContainerNode {
    static final Map<Network.Kind, String> DEAD_ENDS = Map.of(
        Network.Kind.OTHER_NETWORK, "but shares no network with that container",
        Network.Kind.CLOSED_PORT, "but that Service does not forward this port",
        Network.Kind.EMPTY_SERVICE, "but the selector of that Service does not match the pod's labels",
        Network.Kind.NO_POD, "but the name, serviceName and replicas of the StatefulSet give no pod that name");
    static final Pattern LOOPBACK = Pattern.compile("(?i)localhost|127\\.[0-9.]+");

    private final NodeSettings node;
    private final Site site;
    private final List<NodeSettings> together;
    private final List<Problem> found = new ArrayList<>();

    /** A container, and the port at which a connection arrives there. */
    record Arrival(NodeSettings node, int port) {
    }

    ContainerNode(NodeSettings node, List<NodeSettings> containers) {
        this.node = node;
        site = site(node);
        together = containers.stream()
            .filter(other -> other == node || !site.scope().isEmpty() && site(other).scope().equals(site.scope())
                && site.sharesGroupWith(site(other))).toList();
    }

    NodeSettings node() {
        return node;
    }

    Site site() {
        return site;
    }

    /** The containers that run together with it, and itself. */
    List<NodeSettings> together() {
        return together;
    }

    List<Problem> found() {
        return found;
    }

    static Launch launch(NodeSettings node) {
        return node.given().launch().orElseThrow();
    }

    static Site site(NodeSettings node) {
        return launch(node).site();
    }

    static boolean hasId(NodeSettings node) {
        return node.given().nodeId().isPresent();
    }

    static String name(NodeSettings node) {
        return hasId(node) ? "node " + node.id() : "the node " + launch(node).name();
    }

    static boolean isLoopback(String host) {
        return LOOPBACK.matcher(host).matches();
    }

    void add(RuleId rule, Effect effect, String what, String fix) {
        add(rule, effect, what, Action.of(Action.Type.CHANGE_SETTING, fix));
    }

    void add(RuleId rule, Effect effect, String what, Action fix) {
        List<Integer> ids = hasId(node) ? List.of(node.id()) : List.of();
        found.add(Problem.ofNodes(rule, effect, ids, name(node) + " " + what, fix.on(ids)));
    }

    List<Arrival> arrivals(String host, int port) {
        if (isLoopback(host)) {
            return List.of(new Arrival(node, port));
        }
        return together.stream().flatMap(other -> Stream.of(site(other).network().find(host, port))
            .filter(Network.Destination::isOwn).map(destination -> new Arrival(other, destination.port()))).toList();
    }

    /** The file does not show whether such a name resolves. */
    void unlisted(String what) {
        add(RuleId.N09, Effect.NOTE, what + ", but no container or Service of its deployment has that name",
            "Check that the name resolves.");
    }

    boolean isUnlisted(String host, int port) {
        return site.network().find(host, port).kind() == Network.Kind.UNLISTED && arrivals(host, port).isEmpty();
    }

    /** A container's name stands for its address on the network, and not for its loopback interface. */
    static Optional<String> faultOfInterface(Endpoint bound, String host) {
        return Optional.of("but that listener is bound to " + bound.host() + " only")
            .filter(any -> isLoopback(bound.host()) && !isLoopback(host));
    }
}
