package kraftaudit.audit.drill;

import static kraftaudit.audit.drill.QuorumMachines.BROKER;
import static kraftaudit.audit.drill.QuorumView.PATIENCE_SECONDS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;

/** Gives a node of a real static quorum a wrong log or a wrong id, follows the plan, and reads the kept side's messages. */
final class SidesDrill {
    private static final List<String> RELEASES = List.of("3.9.1", "4.4.0");
    private static final List<Integer> THREE = List.of(1, 2, 3);
    private static final String OLD_TOPIC = "other-run";
    private static final String NEW_TOPIC = "this-run";

    private final QuorumMachines machines;
    private final QuorumView view;
    private final Kind kind;
    private final List<Integer> voters;
    private final QuorumOperator operator;

    /** In the first two, node 1 is from an earlier cluster with the same cluster id, and the operator chooses a side. */
    private enum Kind { KEEP_MAJORITY, KEEP_ODD_NODE, DUPLICATE_ID, REDEPLOYED_CONTROLLER }

    SidesDrill(QuorumMachines machines, long seed) {
        this.machines = machines;
        view = new QuorumView(machines);
        kind = Kind.values()[Math.floorMod(seed, Kind.values().length)];
        voters = kind == Kind.REDEPLOYED_CONTROLLER ? List.of(1) : THREE;
        operator = new QuorumOperator(machines, voters, false);
    }

    static String release(long seed) {
        return RELEASES.get(Math.floorMod(seed / Kind.values().length, RELEASES.size()));
    }

    String play() throws Exception {
        Traffic kept;
        try {
            kept = switch (kind) {
                case KEEP_MAJORITY, KEEP_ODD_NODE -> mixTwoClusters();
                case DUPLICATE_ID -> duplicateId();
                case REDEPLOYED_CONTROLLER -> redeployController();
            };
        } catch (IllegalStateException broken) {
            return "NOT SET UP (" + broken.getMessage() + ") " + kind;
        }
        try (kept) {
            long begun = System.currentTimeMillis();
            Optional<String> unsound = follow();
            return harm(kept, begun).map(why -> "HARM (" + why + ") ").orElse("")
                + unsound.map(why -> "UNSOUND (" + why + ")").orElse("SOUND") + " " + kind + " " + kept.acknowledged()
                + " messages " + String.join(" ", operator.done());
        }
    }

    /** Both clusters elect their leader in epoch 1, but not the same one, so node 1 halts before its log is overwritten. */
    private Traffic mixTwoClusters() throws Exception {
        install(THREE, THREE, 3);
        Traffic old = write(OLD_TOPIC);
        old.close();
        THREE.forEach(machines::kill);
        for (int node : List.of(2, 3)) {
            machines.emptyDisk(node);
            machines.run(node, "rm -r " + machines.folder(node).resolve("logs"));
        }
        install(List.of(2, 3), THREE, 2);
        Traffic current = write(NEW_TOPIC);
        machines.start(1);
        require(QuorumView.within(PATIENCE_SECONDS, () -> !machines.isRunning(1)), "node 1 did not halt");
        if (kind == Kind.KEEP_MAJORITY) {
            return current;
        }
        current.close();
        return old;
    }

    private Traffic duplicateId() throws Exception {
        install(List.of(1, 2, 3, BROKER), List.of(BROKER), 2);
        Traffic traffic = write(Traffic.TOPIC);
        machines.emptyDisk(3);
        machines.set(3, "node.id=2");
        machines.format(3, "");
        machines.start(3);
        // Depending on the release, it halts or stays without a leader.
        QuorumView.within(30, () -> !machines.isRunning(3));
        return traffic;
    }

    private Traffic redeployController() throws Exception {
        List<Integer> brokers = List.of(BROKER, BROKER + 1);
        install(List.of(1, BROKER, BROKER + 1), brokers, 1);
        Traffic traffic = write(Traffic.TOPIC);
        traffic.close();
        brokers.forEach(machines::stop);
        machines.emptyDisk(1);
        machines.run(1, "kafka-storage.sh format --cluster-id kRaftAuditRedeployed0A --config $CONFIG");
        for (int node : machines.present()) {
            machines.start(node);
        }
        require(QuorumView.within(PATIENCE_SECONDS, () -> brokers.stream()
            .allMatch(broker -> view.hasLogged(broker, "INCONSISTENT_CLUSTER_ID"))), "the brokers were not refused");
        return traffic;
    }

    /** @param leader it is the first to stand for election */
    private void install(List<Integer> nodes, List<Integer> brokers, int leader) throws Exception {
        for (int node : nodes) {
            machines.provide(node);
            configure(node, brokers.contains(node));
            machines.set(node, "controller.quorum.election.timeout.ms=" + (node == leader ? 5_000 : 30_000));
            machines.format(node, "");
        }
        for (int node : nodes) {
            machines.start(node);
        }
        require(view.catchUp(nodes, 2 * PATIENCE_SECONDS), "the cluster did not come up");
    }

    private void configure(int node, boolean isBroker) throws IOException {
        String forClients = "PLAINTEXT://" + machines.addressWithPort(QuorumMachines.CLIENT_PORTS + node);
        String asController = machines.controllerListeners(node);
        if (!voters.contains(node)) {
            machines.set(node, "process.roles=broker", "listeners=" + forClients);
        } else if (isBroker) {
            machines.set(node, "process.roles=broker,controller", "listeners=" + forClients + "," + asController);
        } else {
            machines.set(node, "process.roles=controller", "listeners=" + asController);
        }
        machines.set(node, "node.id=" + node, "broker.session.timeout.ms=18000", "controller.quorum.fetch.timeout.ms=12000",
            "controller.quorum.request.timeout.ms=6000", "auto.create.topics.enable=false", QuorumMachines.VOTERS + "="
                + voters.stream().map(id -> id + "@" + machines.addressWithPort(id)).collect(Collectors.joining(",")));
    }

    /** Creates a topic on all running brokers. The producer goes on writing to it. */
    private Traffic write(String name) {
        long brokers = machines.withRole("broker").stream().filter(machines::isRunning).count();
        NewTopic topic = new NewTopic(name, Traffic.PARTITIONS, (short) brokers);
        require(QuorumView.within(2 * PATIENCE_SECONDS, () -> {
            view.askBrokers(admin -> admin.createTopics(List.of(topic)).all().thenApply(_ -> true));
            return view.askBrokers(admin -> admin.listTopics().names()).orElse(Set.of()).contains(name);
        }), "no topic was created");
        Traffic traffic = new Traffic(machines.brokerAddresses(), name);
        require(QuorumView.within(PATIENCE_SECONDS, () -> traffic.acknowledged() >= 30), "no message was acknowledged");
        return traffic;
    }

    /** Empty if the plan leaves a healthy cluster. */
    private Optional<String> follow() throws Exception {
        try {
            switch (kind) {
                case KEEP_MAJORITY -> operator.chooseSide("node2");
                case KEEP_ODD_NODE -> operator.chooseSide("node1");
                case DUPLICATE_ID, REDEPLOYED_CONTROLLER -> operator.followPlan(false);
            }
            return new QuorumOutcome(machines, operator, voters).fault();
        } catch (IllegalStateException | IOException failed) {
            return Optional.of(failed.getMessage().replace('\n', ' '));
        }
    }

    private Optional<String> harm(Traffic kept, long begun) throws IOException {
        List<Integer> working = switch (kind) {
            case KEEP_MAJORITY -> List.of(2, 3);
            case DUPLICATE_ID -> List.of(1, 2, BROKER);
            case KEEP_ODD_NODE, REDEPLOYED_CONTROLLER -> List.of();
        };
        if (working.stream().anyMatch(id -> !machines.isRunning(id) || machines.wasStoppedBetween(id, begun, Long.MAX_VALUE))) {
            return Optional.of("a node of the working majority was stopped");
        }
        if (kind == Kind.KEEP_MAJORITY && !isSaved(OLD_TOPIC) || kind == Kind.KEEP_ODD_NODE && !isSaved(NEW_TOPIC)) {
            return Optional.of("the messages of the other side were not saved");
        }
        return Optional.of(kept.missing()).filter(count -> count > 0).map(count -> count + " acknowledged messages are gone");
    }

    private boolean isSaved(String topic) throws IOException {
        try (Stream<Path> files = Files.walk(machines.old())) {
            return files.anyMatch(file -> file.toString().matches(".*/" + topic + "-0[^/]*/0+\\.log")
                && file.toFile().length() > 0);
        }
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalStateException(otherwise);
        }
    }
}
