package kraftaudit.audit.drill;

import java.io.StringReader;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Random;
import java.util.Set;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;

/** What the seed does to a cluster: some trouble that it lives through, and then one disaster. */
final class Faults {

    /** The cluster goes on afterwards. */
    enum Trouble { KILL, PAUSE, REASSIGNMENT, TOPIC_AGAIN, VOTER_CHANGE }

    /** Afterwards somebody copies the nodes. */
    enum Disaster { POWER_LOSS, RACK_LOSS, EMPTIED_DISK, RESTORED_DISK, LOST_METADATA, UNCLEAN_ELECTION }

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
                machines.start(broker);
            }
            case PAUSE -> {
                machines.signal(broker, "STOP");
                awaitOutOfSync(broker, FIRST_ORDERS);
                machines.signal(broker, "CONT");
            }
            case REASSIGNMENT -> reassign(broker);
            case TOPIC_AGAIN -> clients.createScratchAgain();
            case VOTER_CHANGE -> removeAndAdd(broker);
            default -> throw new IllegalArgumentException(trouble.name());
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
    private void powerLoss(List<Integer> nodes) throws Exception {
        machines.kill(nodes);
        clients.stopWriting();
        LostWrites.Kind kind = any(List.of(LostWrites.Kind.values()));
        boolean metadataToo = !machines.layout().isCombined() && random.nextBoolean();
        int twiceHit = random.nextInt(4) == 0 ? any(nodes.stream().filter(brokers::contains).toList()) : -1;
        story.add(kind + (metadataToo ? " with METADATA_TAILS" : ""));
        // The files differ from run to run, and must not change what the seed chooses later.
        Random cuts = new Random(random.nextLong());
        for (int node : nodes.stream().filter(brokers::contains).toList()) {
            LostWrites lost = new LostWrites(machines.data(node), cuts);
            lost.inPartitions(kind);
            if (metadataToo) {
                lost.inMetadataLog();
            }
            if (node == twiceHit) {
                story.add(lost.secondDefect(Clients.ORDERS + "-1") + " " + node);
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
