package kraftaudit.audit.faults;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import kraftaudit.production.Administration;
import kraftaudit.production.Agenda;
import kraftaudit.production.Nodes;
import kraftaudit.production.Replication;
import kraftaudit.production.SharedLog;
import org.apache.kafka.metadata.BrokerRegistration;

/**
 * Three voters and up to three more nodes, with the life of their processes and the sessions of their brokers. The delays are
 * Kafka's defaults, and those in the capture {@code thawed-and-wrong-voters}.
 */
final class Cluster {
    static final String ID = "kRaftAuditFaultSimul0A";
    static final long TICK = 100;
    private static final long SESSION = 9_000;
    private static final long HEARTBEAT_TIMEOUT = 4_500;

    final Agenda agenda;
    final SharedLog log;
    final List<Node> nodes = new ArrayList<>();
    final Quorum quorum;
    private final Replication replication;
    private final Nodes records;
    /** When each broker takes the next step of its start or its shutdown. */
    private final Map<Node, Long> nextStep = new HashMap<>();

    /** @param combined whether the voters are brokers too */
    Cluster(Agenda agenda, boolean combined, int mereBrokers) {
        this.agenda = agenda;
        log = new SharedLog(agenda, 0);
        replication = new Replication(log, true);
        records = new Nodes(agenda, log, replication);
        for (int id = 1; id <= SharedLog.CONTROLLERS.size() + mereBrokers; id++) {
            boolean isVoter = SharedLog.CONTROLLERS.contains(id);
            nodes.add(new Node(id, isVoter, combined || !isVoter, records.format(id), agenda));
        }
        quorum = new Quorum(agenda, log, nodes);
        nodes.forEach(this::start);
        agenda.repeat(() -> TICK, this::tick);
    }

    /** With two or three replicas, on brokers that are online. */
    void createTopic(String name) {
        List<Integer> online = nodes.stream().map(node -> node.id).filter(replication::active).toList();
        int replicas = Math.min(online.size(), 2 + agenda.random.nextInt(2));
        if (replicas > 0 && quorum.leader().isPresent()) {
            new Administration(agenda, log, replication).createTopic(name, online.size(),
                index -> IntStream.range(0, replicas).mapToObj(i -> online.get((index + i) % online.size())).toList());
            quorum.replicate();
        }
    }

    void start(Node node) {
        node.phase = Node.Phase.LAUNCHED;
        node.leader = -1;
        node.controllerRegistered = !node.isVoter;
        node.brokerRegistered = false;
        node.log(Line.BEGINS);
        agenda.after(1_200 + agenda.random.nextInt(800), () -> {
            node.phase = Node.Phase.JOINING;
            node.inTouch = agenda.now();
            if (node.isVoter) {
                node.log(Line.CONTROLLER_STARTS, node.id);
                node.log(Line.CONTROLLER_CREATED, node.id, ID);
            }
            if (node.isBroker) {
                node.log(Line.BROKER_STARTS, node.id);
                node.log(Line.INCARNATION, node.id, agenda.uuid(), node.id, ID);
            }
            nextStep.put(node, agenda.now() + 700);
        });
    }

    void failToStart(Node node) {
        node.log(Line.BEGINS);
        agenda.after(300, () -> node.log(Line.BAD_SETTING));
    }

    void kill(Node node) {
        node.phase = Node.Phase.DOWN;
        node.stoppedCleanly = false;
    }

    void fillDisk(Node node) {
        node.log(Line.DISK_FULL, "orders-0", node.directory());
        node.log(Line.NO_DIRECTORY_LEFT, node.directory());
        kill(node);
    }

    /** A broker waits for a leader that approves. */
    void stop(Node node) {
        node.log(Line.SIGNAL);
        node.phase = Node.Phase.STOPPING;
        nextStep.put(node, agenda.now());
    }

    private void tick() {
        quorum.tick();
        Optional<Node> leader = quorum.leader();
        if (leader.isPresent() && log.image().features().metadataVersion().isEmpty()) {
            records.activate();
        }
        for (Node node : nodes) {
            // It may just have handed over.
            leader = leader.filter(active -> active.leader == active.id);
            boolean inTouch = leader.filter(node::reaches).isPresent();
            if (inTouch && node.brokerRegistered) {
                node.heard = agenda.now();
            }
            if (node.works() && agenda.now() >= nextStep.get(node)) {
                step(node, leader.filter(node::reaches));
            }
            if (node.isBroker && node.works() && node.brokerRegistered) {
                logFailedCalls(node, inTouch);
            }
            if (node.isVoter && node.works() && node.isDue(Line.STATISTICS, node, Agenda.MINUTE, Agenda.MINUTE)) {
                node.log(Line.STATISTICS, node.id);
            }
            leader.filter(Node::works).ifPresent(active -> expire(node, active));
        }
        quorum.replicate();
    }

    private boolean isFenced(Node node) {
        BrokerRegistration broker = log.image().cluster().broker(node.id);
        return broker == null || broker.fenced();
    }

    boolean isOnline(Node node) {
        return !node.isBroker || replication.active(node.id);
    }

    private void expire(Node node, Node leader) {
        if (!isFenced(node) && agenda.now() - node.heard > SESSION) {
            leader.log(Line.FENCES, leader.id, node.id, log.image().cluster().broker(node.id).epoch());
            records.fence(node.id);
        }
    }

    /** @param leader empty unless the node reaches one */
    private void step(Node node, Optional<Node> leader) {
        if (node.phase == Node.Phase.STOPPING) {
            stepDown(node, leader.isPresent());
        } else if (leader.isPresent() && !node.controllerRegistered) {
            records.registerController(node.id);
            node.controllerRegistered = true;
        } else if (leader.isPresent() && node.isBroker) {
            stepUp(node, leader.get());
        } else if (leader.isPresent()) {
            ready(node);
        }
    }

    /** A new process cannot register until the session of the old one has expired. */
    private void stepUp(Node node, Node leader) {
        if (!node.brokerRegistered && isFenced(node)) {
            node.log(Line.REGISTERED, node.id, node.id, log.offset());
            records.register(node.id, node.stoppedCleanly);
            if (!node.stoppedCleanly) {
                node.log(Line.RECOVERS, replication.hosted(node.id).size(), node.directory());
            }
            node.brokerRegistered = true;
            nextStep.put(node, agenda.now() + 800);
        } else if (node.brokerRegistered && isFenced(node)) {
            leader.log(Line.UNFENCES, leader.id, node.id);
            records.unfence(node.id);
            ready(node);
            nextStep.put(node, agenda.now() + 1_000);
        } else if (node.brokerRegistered) {
            replication.joinIsr(node.id, replication.hosted(node.id));
            nextStep.put(node, agenda.now() + 1_000);
        }
    }

    private void ready(Node node) {
        if (node.phase == Node.Phase.JOINING) {
            // Without any line of that logger, a frozen node could also be one whose timeouts are not logged.
            node.log(Line.RECONNECTS, node.id, node.id);
            node.log(Line.RELEASE);
            node.log(Line.CLOCK, agenda.now());
            node.log(Line.READY, node.id);
            node.phase = Node.Phase.SERVING;
            node.stoppedCleanly = false;
        }
    }

    /** Kafka records no controlled shutdown of a broker that leads nothing. */
    private void stepDown(Node node, boolean hasLeader) {
        if (!isFenced(node)) {
            if (hasLeader && replication.active(node.id) && leadsFor(node, node)) {
                records.beginShutdown(node.id);
                nextStep.put(node, agenda.now() + 2_000);
            } else if (hasLeader) {
                records.fence(node.id);
                nextStep.put(node, agenda.now() + 300);
            }
        } else if (node.leader == node.id) {
            quorum.replicate();
            quorum.handOver(node);
            nextStep.put(node, agenda.now() + 300);
        } else {
            node.log(Line.STOPPED, node.id);
            node.phase = Node.Phase.DOWN;
            node.stoppedCleanly = true;
        }
    }

    /** Whether one broker leads a partition of which another has a replica. */
    private boolean leadsFor(Node leader, Node replica) {
        return replication.hosted(replica.id).stream().anyMatch(partition -> replication.state(partition).leader == leader.id);
    }

    private void logFailedCalls(Node node, boolean inTouch) {
        for (Node peer : nodes) {
            if (!peer.listens() && !node.cutOff && leadsFor(peer, node)
                && node.isDue(Line.REPLICATION_REFUSED, peer, 1_000, 1_000)) {
                node.log(Line.REPLICATION_REFUSED, node.id, peer.id, peer.id, 9092);
            }
            if (!inTouch && peer.id == node.leader) {
                logFailedHeartbeat(node, peer);
            }
        }
        if (!inTouch && node.isDue(Line.NO_HEARTBEAT, node, HEARTBEAT_TIMEOUT + 500, HEARTBEAT_TIMEOUT + 200)) {
            node.log(Line.NO_HEARTBEAT, node.id);
        }
    }

    private void logFailedHeartbeat(Node node, Node controller) {
        if (!controller.listens() && !node.cutOff) {
            if (node.isDue(Line.HEARTBEAT_REFUSED, controller, 1_000, 1_000)) {
                node.log(Line.HEARTBEAT_REFUSED, node.id, controller.id, 9093);
            }
        } else if (node.isDue(Line.HEARTBEAT_TIMED_OUT, controller, HEARTBEAT_TIMEOUT + 500, HEARTBEAT_TIMEOUT + 200)) {
            node.log(Line.HEARTBEAT_TIMED_OUT, node.id, controller.id);
        }
    }
}
