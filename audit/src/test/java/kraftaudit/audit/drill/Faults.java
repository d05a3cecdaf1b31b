package kraftaudit.audit.drill;

import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Random;
import java.util.Set;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/** What the seed does to a cluster: some trouble that it lives through, and then one disaster. */
final class Faults {

    /** The cluster goes on afterwards. */
    enum Trouble { KILL, PAUSE, REASSIGNMENT, TOPIC_AGAIN, TOPIC_AGAIN_WHILE_DOWN, VOTER_CHANGE, UNCLEAN_FOR_CONTROLLER }

    /** Afterwards somebody copies the nodes. */
    enum Disaster {
        POWER_LOSS, RACK_LOSS, EMPTIED_DISK, RESTORED_DISK, LOST_METADATA, UNCLEAN_ELECTION,
        /** A power loss that only cuts the ends of logs, so that even a start without the plan leaves equal replicas. */
        CUT_TAILS,
        /** Before a power loss, the quorum's leader and a broker died with records that were never committed. */
        DIVERGED_FIRST,
        /** The controller outlives the brokers, and fences them all. */
        FENCED_FIRST,
        /** Two voters die four seconds before the others. */
        VOTERS_FIRST
    }

    private static final TopicPartition FIRST_ORDERS = new TopicPartition(Clients.ORDERS, 0);

    private final Machines machines;
    private final Clients clients;
    private final Random random;
    private final List<Integer> brokers;
    private final List<String> story = new ArrayList<>();

    Faults(Machines machines, Clients clients, Random random) {
        this.machines = machines;
        this.clients = clients;
        this.random = random;
        brokers = machines.layout().brokers();
    }

    /** A process that the disaster kills before its first line would leave no trace in the text log. */
    private void startAgain(int broker) throws Exception {
        Path log = machines.folder(broker).resolve("logs/server.log");
        long length = Files.size(log);
        machines.start(broker);
        Clients.await("broker " + broker + " writes to its log", () -> Files.size(log) > length);
    }

    /** What was done, in order. */
    List<String> story() {
        return story;
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    void strike(Disaster disaster) throws Exception {
        clients.awaitWrites(FIRST_ORDERS);
        int victim = any(brokers);
        if (disaster == Disaster.RESTORED_DISK) {
            machines.signal(victim, "STOP");
            machines.run(victim, "cp -Rp " + machines.data(victim) + " snapshot");
            machines.signal(victim, "CONT");
        }
        List<Trouble> troubles = new ArrayList<>(List.of(Trouble.values()));
        Collections.shuffle(troubles, random);
        for (Trouble trouble : troubles.subList(0, random.nextInt(3))) {
            suffer(trouble, any(brokers));
            clients.awaitInSync();
        }
        clients.awaitWrites(FIRST_ORDERS);
        story.add(disaster + " " + victim);
        switch (disaster) {
            case POWER_LOSS -> {
                powerLoss(machines.layout().nodes());
                if (random.nextInt(3) == 0) {
                    comeBackAlone(victim);
                }
            }
            case RACK_LOSS -> powerLoss(brokers.stream().filter(id -> id != victim || !machines.layout().isCombined()).toList());
            case EMPTIED_DISK -> replaceDisk(victim, "mkdir " + machines.data(victim));
            case RESTORED_DISK -> replaceDisk(victim, "mv snapshot " + machines.data(victim));
            case LOST_METADATA -> loseMetadata(victim);
            case UNCLEAN_ELECTION -> electUncleanly();
            case CUT_TAILS -> powerLoss(machines.layout().nodes(), LostWrites.Kind.CUT_TAILS);
            case DIVERGED_FIRST -> diverge(victim);
            case FENCED_FIRST -> fenceAll(victim);
            case VOTERS_FIRST -> {
                machines.kill(machines.layout().controllers().stream().filter(id -> id != victim).limit(2).toList());
                Thread.sleep(4000);
                powerLoss(machines.layout().nodes());
            }
            default -> throw new IllegalArgumentException(disaster.name());
        }
    }

    private void suffer(Trouble trouble, int broker) throws Exception {
        if (trouble == Trouble.VOTER_CHANGE && !(machines.layout().dynamic() && machines.layout().isCombined())) {
            return;
        }
        story.add(trouble + " " + broker);
        switch (trouble) {
            case KILL -> {
                machines.kill(List.of(broker));
                awaitOutOfSync(broker, FIRST_ORDERS);
                startAgain(broker);
            }
            case PAUSE -> {
                machines.signal(broker, "STOP");
                awaitOutOfSync(broker, FIRST_ORDERS);
                machines.signal(broker, "CONT");
            }
            case REASSIGNMENT -> reassign(broker);
            case TOPIC_AGAIN -> clients.createScratchAgain(() -> true);
            case TOPIC_AGAIN_WHILE_DOWN -> {
                machines.kill(List.of(broker));
                awaitOutOfSync(broker, FIRST_ORDERS);
                clients.createScratchAgain(() -> {
                    machines.start(broker);
                    // Kafka 3.6 can fail to fetch the new topic while the folder of the old one is there.
                    if (machines.kafka().version().startsWith("3.6")) {
                        machines.awaitLogged(broker, "Kafka Server started");
                        machines.shutDown(broker);
                        machines.start(broker);
                    }
                    return true;
                });
            }
            case VOTER_CHANGE -> removeAndAdd(broker);
            case UNCLEAN_FOR_CONTROLLER -> allowUncleanElection();
            default -> throw new IllegalArgumentException(trouble.name());
        }
    }

    /** A setting for the controller's own id overrides the cluster's default. Only a broker can be given one in this way. */
    private void allowUncleanElection() throws Exception {
        for (int node : machines.layout().controllers().stream().filter(brokers::contains).toList()) {
            Clients.await("the setting is stored", () -> clients.admin().incrementalAlterConfigs(Map.of(
                new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(node)), List.of(new AlterConfigOp(
                    new ConfigEntry("unclean.leader.election.enable", "true"), AlterConfigOp.OpType.SET)))).all().get() == null);
        }
    }

    /** The leader writes on without its followers, and the brokers fetch that. Only those that live on can truncate it. */
    private void diverge(int victim) throws Exception {
        List<Integer> found = new ArrayList<>();
        Clients.await("the quorum has a leader",
            () -> found.add(clients.admin().describeMetadataQuorum().quorumInfo().get().leaderId()));
        List<Integer> followers = machines.layout().controllers().stream().filter(id -> !found.contains(id)).toList();
        machines.kill(followers);
        Thread.sleep(3000);
        machines.kill(List.of(found.get(0), victim));
        for (int follower : followers) {
            machines.start(follower);
        }
        awaitOutOfSync(victim, FIRST_ORDERS);
        clients.awaitWrites(FIRST_ORDERS);
        powerLoss(machines.layout().nodes(), LostWrites.Kind.CUT_TAILS, false);
    }

    /** Only the broker that led last loses messages, so several are complete. */
    private void fenceAll(int victim) throws Exception {
        clients.stopWriting();
        machines.kill(brokers.stream().filter(id -> id != victim).toList());
        Thread.sleep(4000);
        machines.kill(List.of(victim));
        Thread.sleep(10_000);
        machines.kill(machines.layout().nodes());
        for (Path disk : machines.disks(victim)) {
            new LostWrites(disk, new Random(random.nextLong())).inPartitions(LostWrites.Kind.CUT_TAILS);
        }
    }

    private void awaitOutOfSync(int broker, TopicPartition partition) throws Exception {
        Clients.await("broker " + broker + " is out of sync",
            () -> clients.describe(partition).isr().stream().noneMatch(node -> node.id() == broker));
    }

    /** Moves a partition away from a broker. */
    private void reassign(int from) throws Exception {
        TopicPartition partition = new TopicPartition(Clients.CLICKS, brokers.indexOf(from));
        List<Integer> others = brokers.stream().filter(id -> id != from).toList();
        Clients.await("the move has ended", () -> {
            clients.admin().alterPartitionReassignments(Map.of(partition, Optional.of(new NewPartitionReassignment(others))))
                .all()
                .get();
            return clients.describe(partition).replicas().stream().map(Node::id).toList().equals(others);
        });
    }

    private void removeAndAdd(int voter) throws Exception {
        String tool = "$KAFKA/bin/kafka-metadata-quorum.sh --bootstrap-server " + machines.bootstrap();
        Properties identity = new Properties();
        identity.load(new StringReader(Files.readString(machines.data(voter).resolve("meta.properties"))));
        String remove = " remove-controller -i " + voter + " -d " + identity.getProperty("directory.id");
        for (String change : List.of(remove, " --command-config $CONFIG add-controller")) {
            machines.run(voter, tool + change + " || :");
            Clients.await("the voters have changed", () -> {
                boolean votes = clients.admin().describeMetadataQuorum().quorumInfo().get().voters().stream()
                    .anyMatch(state -> state.replicaId() == voter);
                boolean done = votes != change.equals(remove);
                if (!done) {
                    machines.run(voter, tool + change + " || :");
                }
                return done;
            });
        }
    }

    /** The nodes die at once, and lose what they had not synced. */
    void powerLoss(List<Integer> nodes) throws Exception {
        powerLoss(nodes, any(List.of(LostWrites.Kind.values())));
    }

    private void powerLoss(List<Integer> nodes, LostWrites.Kind kind) throws Exception {
        powerLoss(nodes, kind, Collections.disjoint(brokers, machines.layout().controllers()) && random.nextBoolean());
    }

    private void powerLoss(List<Integer> nodes, LostWrites.Kind kind, boolean metadataToo) throws Exception {
        machines.kill(nodes);
        clients.stopWriting();
        int twiceHit = random.nextInt(4) == 0 ? any(nodes.stream().filter(brokers::contains).toList()) : -1;
        story.add(kind + (metadataToo ? " with METADATA_TAILS" : ""));
        // The files differ from run to run, and must not change what the seed chooses later.
        Random cuts = new Random(random.nextLong());
        for (int node : nodes.stream().filter(brokers::contains).toList()) {
            if (metadataToo) {
                new LostWrites(machines.data(node), cuts).inMetadataLog();
            }
            for (Path disk : machines.disks(node)) {
                LostWrites lost = new LostWrites(disk, cuts);
                lost.inPartitions(kind);
                if (node == twiceHit && Files.exists(disk.resolve(Clients.ORDERS + "-1"))) {
                    story.add(lost.secondDefect(Clients.ORDERS + "-1") + " " + node);
                }
            }
        }
    }

    /** One node comes back by itself, and waits for a quorum. */
    private void comeBackAlone(int node) throws Exception {
        story.add("COMES_BACK " + node);
        machines.start(node);
        machines.awaitLogged(node, "Completed transition");
    }

    private void replaceDisk(int victim, String command) throws Exception {
        powerLoss(machines.layout().nodes());
        machines.run(victim, "rm -r " + machines.data(victim) + "; " + command);
        if (!Files.exists(machines.data(victim).resolve("meta.properties"))) {
            machines.writeIdentity(victim, "kRaftAuditNewDisk0000A");
        }
    }

    /** One broker dies early. Of combined nodes only it keeps its metadata log; separate controllers all lose theirs. */
    private void loseMetadata(int stale) throws Exception {
        machines.kill(List.of(stale));
        awaitOutOfSync(stale, FIRST_ORDERS);
        clients.awaitWrites(FIRST_ORDERS);
        machines.kill(machines.layout().nodes());
        clients.stopWriting();
        for (int node : machines.layout().controllers()) {
            if (node != stale) {
                machines.run(node, "rm -r " + machines.data(node).resolve("__cluster_metadata-0"));
            }
        }
    }

    /** A follower misses messages, the leader dies, and somebody elects the follower. The former leader stays down. */
    private void electUncleanly() throws Exception {
        TopicPartition partition = new TopicPartition(Clients.CLICKS, random.nextInt(brokers.size()));
        List<Integer> replicas = new ArrayList<>();
        Clients.await("the replicas are known",
            () -> replicas.addAll(clients.describe(partition).replicas().stream().map(Node::id).toList()));
        int behind = replicas.get(1);
        int complete = replicas.get(0);
        machines.kill(List.of(behind));
        awaitOutOfSync(behind, partition);
        clients.awaitWrites(partition);
        machines.kill(List.of(complete));
        machines.start(behind);
        Clients.await("the follower leads", () -> {
            clients.admin().electLeaders(ElectionType.UNCLEAN, Set.of(partition)).partitions().get();
            Node leader = clients.describe(partition).leader();
            return leader != null && leader.id() == behind;
        });
        clients.awaitWrites(partition);
        clients.stopWriting();
    }
}
