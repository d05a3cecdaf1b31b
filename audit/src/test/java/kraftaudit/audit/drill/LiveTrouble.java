package kraftaudit.audit.drill;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import org.apache.kafka.common.security.plain.PlainLoginModule;

/**
 * A valid but wrong value on one node, or a pause. It knows nothing of what kraft-audit looks for.
 *
 * @param lender the node whose id is taken, or else the node itself
 * @param settings what changes in server.properties
 * @param identity what changes in meta.properties
 */
record LiveTrouble(Kind kind, int node, int lender, Map<String, String> settings, Map<String, String> identity) {

    private static final String ADVERTISED = "advertised.listeners";
    private static final String LISTENERS = "listeners";
    private static final String PROTOCOLS = "listener.security.protocol.map";
    private static final String OTHER_CLUSTER = "kRaftAuditOtherClust0A";
    private static final List<Map<String, String>> LIMITS = List.of(Map.of("message.max.bytes", "100"),
        Map.of("socket.request.max.bytes", "100"), Map.of("min.insync.replicas", "4"), Map.of("max.connections.per.ip", "1"),
        Map.of("broker.heartbeat.interval.ms", "20000"), Map.of("connections.max.idle.ms", "1"),
        Map.of("replica.fetch.max.bytes", "100"), Map.of("controller.quorum.fetch.timeout.ms", "600"));

    enum Kind {
        ADVERTISED_ADDRESS, LISTENER_PORT, LISTENER_NAME, PROTOCOL, QUORUM_ADDRESSES, LIMIT, NODE_ID, CLUSTER_ID, DIRECTORY_ID,
        PAUSED, PAUSED_AND_RESUMED;

        /** The node gets an empty disk, as when a machine is set up from a wrong template. */
        boolean formats() {
            return this == NODE_ID || this == CLUSTER_ID;
        }

        boolean pauses() {
            return this == PAUSED || this == PAUSED_AND_RESUMED;
        }
    }

    /**
     * @param closed a reserved address on which nobody listens
     * @param spare  a reserved address to which a listener can move
     */
    static LiveTrouble draw(Random random, Machines machines, String closed, String spare) throws Exception {
        Machines.Layout layout = machines.layout();
        // Addresses are the commonest mistake, and have the most variants.
        Kind kind = random.nextInt(5) == 0 ? Kind.ADVERTISED_ADDRESS : pick(random, List.of(Kind.values()));
        boolean ofBroker = kind == Kind.LISTENER_NAME || kind == Kind.NODE_ID || random.nextBoolean();
        List<Integer> peers = ofBroker ? layout.brokers() : layout.controllers();
        int node = pick(random, peers);
        int other = pick(random, peers.stream().filter(id -> id != node).toList());
        Properties before = machines.settings(node);
        String listeners = before.getProperty(LISTENERS);
        String own = ofBroker ? machines.brokerAddress(node) : machines.controllerAddress(node);
        String ofOther = ofBroker ? machines.brokerAddress(other) : machines.controllerAddress(other);
        String ofOtherRole = ofBroker ? machines.controllerAddress(pick(random, layout.controllers()))
            : machines.brokerAddress(pick(random, layout.brokers()));
        Map<String, String> settings = switch (kind) {
            case ADVERTISED_ADDRESS -> Map.of(ADVERTISED,
                listeners.replace(own, pick(random, List.of(ofOther, ofOtherRole, closed))));
            case LISTENER_PORT -> Map.of(LISTENERS, listeners.replace(own, spare), ADVERTISED, listeners);
            case LISTENER_NAME -> Map.of(LISTENERS, renamed(listeners), ADVERTISED, renamed(listeners),
                "inter.broker.listener.name", "INTERNAL", PROTOCOLS, "INTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT");
            case PROTOCOL -> withLogin(ofBroker ? "plaintext" : "controller");
            case QUORUM_ADDRESSES -> quorumAddresses(random, machines, before, closed);
            case LIMIT -> pick(random, LIMITS);
            case NODE_ID -> Map.of("node.id", Integer.toString(other));
            default -> Map.of();
        };
        Map<String, String> identity = switch (kind) {
            case NODE_ID -> Map.of("node.id", Integer.toString(other), "directory.id", Machines.directoryId(0));
            case CLUSTER_ID -> Map.of("cluster.id", OTHER_CLUSTER, "directory.id", Machines.directoryId(0));
            case DIRECTORY_ID -> Map.of("directory.id", Machines.directoryId(other));
            default -> Map.of();
        };
        return new LiveTrouble(kind, node, kind == Kind.NODE_ID ? other : node, settings, identity);
    }

    /** TLS is no choice: its first answer looks like a huge message to the other nodes, which then run out of memory. */
    private static Map<String, String> withLogin(String listener) {
        String protocols = listener.equals("controller") ? "PLAINTEXT:PLAINTEXT,CONTROLLER:SASL_PLAINTEXT"
            : "PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT";
        return Map.of(PROTOCOLS, protocols, "inter.broker.listener.name", "PLAINTEXT", "sasl.enabled.mechanisms", "PLAIN",
            "sasl.mechanism.inter.broker.protocol", "PLAIN", "sasl.mechanism.controller.protocol", "PLAIN",
            "listener.name." + listener + ".plain.sasl.jaas.config",
            PlainLoginModule.class.getName() + " required username=\"node\" password=\"drill\" user_node=\"drill\";");
    }

    private static String renamed(String listeners) {
        return listeners.replace("PLAINTEXT://", "INTERNAL://");
    }

    /** The controllers' addresses are rotated, or all are that of a broker or of nobody. */
    private static Map<String, String> quorumAddresses(Random random, Machines machines, Properties before, String closed) {
        String key = before.containsKey("controller.quorum.voters") ? "controller.quorum.voters"
            : "controller.quorum.bootstrap.servers";
        List<Integer> controllers = machines.layout().controllers();
        String wrong = pick(random, List.of("", closed, machines.brokerAddress(pick(random, machines.layout().brokers()))));
        List<String> entries = new ArrayList<>();
        for (int i = 0; i < controllers.size(); i++) {
            String address = wrong.isEmpty() ? machines.controllerAddress(controllers.get((i + 1) % controllers.size())) : wrong;
            entries.add(machines.layout().dynamic() ? address : controllers.get(i) + "@" + address);
        }
        return Map.of(key, String.join(",", entries.stream().distinct().toList()));
    }

    private static <T> T pick(Random random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
