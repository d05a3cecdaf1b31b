package kraftaudit.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** The nodes, the network between them, and the only source of randomness. */
final class Cluster {
    static final long START = 1_700_000_000_000L;

    final World world;
    final Random random;
    /** A restore or a wipe replaces it, because Raft's guarantees then begin again. */
    Truth truth = new Truth();
    /** How far all clocks have been moved. */
    long clockShift;
    boolean wasRestored;
    /** The port with which the controllers register. */
    int port = 9093;
    final List<Node> nodes = new ArrayList<>();
    final List<Message.InFlight> network = new ArrayList<>();
    /** The static configuration. */
    Voters fixed;
    /** The static configuration of controllers that have lost contact with all other nodes; empty unless the quorum split. */
    Voters splitOff = new Voters(List.of(), true);
    /** A description of what happened, if one is wanted. */
    final Optional<List<String>> account;
    /** How often each thing happened. This shows that a campaign covers all of them. */
    final Map<String, Long> counts = new TreeMap<>();
    /** Whether quorum-state is deleted before every start, as the start script of Strimzi does. */
    final boolean deletesQuorumState;
    int step;
    /** The steps in which two seconds passed, until a request had timed out. */
    final List<Integer> timeouts = new ArrayList<>();
    long incarnations;

    Cluster(long seed, boolean telling) {
        this(seed, telling, false);
    }

    /** Whether {@link Retention} rolls and deletes the segments, instead of chance. */
    boolean ages;

    /** @param resizing whether a static quorum has spare controllers to grow with */
    Cluster(long seed, boolean telling, boolean resizing) {
        random = new Random(seed * 0x9E3779B97F4A7C15L + 17);
        world = World.draw(random);
        deletesQuorumState = seed % 10 == 8;
        account = telling ? Optional.of(new ArrayList<>()) : Optional.empty();
        List<Voters.Member> initial = IntStream.rangeClosed(1, world.controllers())
                .mapToObj(id -> new Voters.Member(id, world.dynamic() ? 1 : 0, 0)).toList();
        fixed = new Voters(world.dynamic() ? List.of() : initial, true);
        int spares = resizing && !world.dynamic() ? 2 : world.spares();
        for (int id = 1; id <= world.controllers() + spares; id++) {
            Node node = new Node(id, 1, true);
            if (world.dynamic() && id <= world.controllers()) {
                Voters zero = new Voters(initial, false);
                node.zero = Optional.of(zero);
                node.log.format(zero);
            }
            node.strong = world.strongFrom() == 0;
            node.log.forgetful = world.forgetful();
            nodes.add(node);
        }
        for (int i = 0; i < world.brokers(); i++) {
            Node node = new Node(11 + i, 1, false);
            node.strong = world.strongFrom() == 0;
            node.log.forgetful = world.forgetful();
            node.broker = new Broker(++incarnations);
            node.up = !world.lateBrokers();
            nodes.add(node);
        }
        tell("world " + world);
    }

    boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    <T> Optional<T> any(List<T> list) {
        return list.isEmpty() ? Optional.empty() : Optional.of(list.get(random.nextInt(list.size())));
    }

    Optional<Node> anyNode(Predicate<Node> condition) {
        return any(nodes.stream().filter(condition).toList());
    }

    /** The directory in use for a node id. */
    Optional<Node> node(int id) {
        return nodes.stream().filter(n -> n.id == id).findFirst();
    }

    Optional<Node> node(Voters.Member member, boolean byId) {
        return node(member.id()).filter(n -> byId || n.generation == member.generation());
    }

    boolean connected(Node a, Node b) {
        boolean brokersReachAll = (world.brokersReachAll() || world.usurping()) && !(a.controller && b.controller);
        return a.up && b.up && (a.group == b.group || brokersReachAll) && splitOff.has(a) == splitOff.has(b);
    }

    boolean isSplit() {
        return !splitOff.members().isEmpty();
    }

    Voters fixedOf(Node node) {
        return splitOff.has(node) ? splitOff : fixed;
    }

    /** The sides of a split use different epochs, so that offset and epoch still tell their records apart. */
    int nextEpoch(Node node) {
        int next = node.epoch + 1;
        if (!isSplit()) {
            return next;
        }
        next = Math.max(next, truth.elections().get(truth.elections().size() - 1).epoch() + 1);
        return next % 2 == 0 == splitOff.has(node) ? next : next + 1;
    }

    void send(Node from, Node to, Message message) {
        network.add(new Message.InFlight(from, to, message));
    }

    /** The time of this step in milliseconds since 1970. */
    long time() {
        return timeOf(step) + clockShift;
    }

    /** The time at the end of a step. */
    long timeOf(int past) {
        return START + past * 50L + timeouts.stream().filter(at -> at <= past).count() * 2000;
    }

    void count(String what) {
        counts.merge(what, 1L, Long::sum);
    }

    void tell(String line) {
        account.ifPresent(lines -> lines.add(step + ": " + line));
    }
}
