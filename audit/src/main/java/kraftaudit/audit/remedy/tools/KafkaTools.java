package kraftaudit.audit.remedy.tools;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.history.QuorumSigns;
import kraftaudit.audit.facts.nodes.ClusterEnd;
import kraftaudit.audit.facts.settings.ClusterSettings;
import kraftaudit.audit.facts.settings.Logins;
import kraftaudit.audit.facts.settings.NodeSettings;
import kraftaudit.audit.facts.settings.Releases;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.KafkaCommand;
import kraftaudit.audit.remedy.KafkaCommand.Variable;
import kraftaudit.reader.event.Endpoint;
import kraftaudit.replay.account.nodes.NodeEnd;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.copy.traces.ControllerRegistration;
import kraftaudit.replay.quorum.evidence.Registrations;

/** Begins the command lines for one cluster: the tool, the address that its release takes, and the client's settings. */
public record KafkaTools(Analysis analysis) {
    public static final String QUORUM = "kafka-metadata-quorum.sh";
    private static final String PLAINTEXT = "PLAINTEXT";

    /** Such as {@code kafka-1:9093}. */
    public static String hostAndPort(Endpoint endpoint) {
        return endpoint.toString().substring(endpoint.name().length() + "://".length());
    }

    /** A tool that talks to a broker. */
    public KafkaCommand viaBroker(String tool) {
        return toBroker(KafkaCommand.of(tool), "--command-config", running(false).findFirst());
    }

    /** This tool has its subcommand first, and its own name for the client's settings. */
    public KafkaCommand unregisterBroker(int broker) {
        return toBroker(KafkaCommand.of("kafka-cluster.sh unregister").with("--id", broker), "--config",
            running(false).filter(other -> other.node() != broker).findFirst());
    }

    private KafkaCommand toBroker(KafkaCommand tool, String clientOption, Optional<Registrations.Registration> broker) {
        Optional<Endpoint> endpoint = broker.flatMap(one -> one.endpoints().stream()
            .min(Comparator.comparing(listener -> !isPlain(one.node(), listener.name()))));
        KafkaCommand command = tool.with("--bootstrap-server", endpoint.map(KafkaTools::hostAndPort), Variable.BROKER);
        boolean isSecured = endpoint.isPresent() && !isPlain(broker.get().node(), endpoint.get().name());
        return isSecured ? command.with(clientOption, Variable.CLIENT) : command;
    }

    /** A tool that talks to any voter, or to a broker where the release demands that. */
    public KafkaCommand viaQuorum(String tool) {
        List<Integer> voters = QuorumSigns.atEnd(analysis).voters();
        return viaQuorum(tool, running(true).filter(one -> voters.contains(one.node())).flatMap(one -> one.endpoints().stream())
            .findFirst());
    }

    public KafkaCommand viaQuorum(String tool, Optional<Endpoint> controller) {
        if (!reachesControllers()) {
            return viaBroker(tool);
        }
        KafkaCommand command = toController(tool, controller);
        return securesControllers() ? command.with("--command-config", Variable.CLIENT) : command;
    }

    /** The tool reads the ids and the listeners of the new voter from the same file as the client's settings. */
    public KafkaCommand addController(Optional<Endpoint> controller) {
        Variable file = securesControllers() ? Variable.JOIN_CONFIG : Variable.CONFIG;
        return toController(QUORUM, controller).with("--command-config", file).then("add-controller");
    }

    private static KafkaCommand toController(String tool, Optional<Endpoint> controller) {
        return KafkaCommand.of(tool).with("--bootstrap-controller", controller.map(KafkaTools::hostAndPort), Variable.CONTROLLER);
    }

    /** It leaves the log directories alone that are already formatted. */
    public static KafkaCommand format(Optional<String> clusterId) {
        return KafkaCommand.of("kafka-storage.sh format").with("--config", Variable.CONFIG)
            .with("--cluster-id", clusterId, Variable.CLUSTER_ID).then("--ignore-formatted");
    }

    /** The step after a loss of messages, which can have taken the end of a transaction. */
    public Action findHanging() {
        KafkaCommand tool = viaBroker("kafka-transactions.sh");
        UnaryOperator<KafkaCommand> ofPartition = command -> command.with("--topic", Variable.TOPIC)
            .with("--partition", Variable.PARTITION);
        return Action.of(Action.Type.FOLLOW_UP, "Once the cluster runs, look for hanging transactions on each broker. The first "
            + "command lists those older than 15 minutes, unless their coordinator is still trying to end them. If a consumer "
            + "is still stuck, use the second command to find a transaction that has been open since before the crash. The third "
            + "command aborts a transaction.")
            .run(List.of(tool.then("find-hanging").with("--broker-id", Variable.BROKER_ID),
                ofPartition.apply(tool.then("describe-producers")),
                ofPartition.apply(tool.then("abort")).with("--start-offset", Variable.OFFSET)));
    }

    public boolean reachesControllers() {
        Integer level = Releases.levels(analysis).get(LogState.METADATA_VERSION);
        return level == null || level >= ControllerRegistration.FIRST_LEVEL;
    }

    /** Whether the files show that the controllers' listener has TLS or SASL. */
    public boolean securesControllers() {
        return !controllerProtocol().orElse(PLAINTEXT).equals(PLAINTEXT);
    }

    /** A broker can use another listener than the controllers, so its settings count last. */
    public Optional<String> controllerProtocol() {
        ClusterSettings settings = ClusterSettings.of(analysis);
        return protocolOf(settings.controllers()).or(() -> RegisteredProtocol.of(analysis).name())
            .or(() -> protocolOf(settings.brokers()));
    }

    private static Optional<String> protocolOf(List<NodeSettings> nodes) {
        return nodes.stream().flatMap(node -> new Logins(node).protocol().stream()).min(Comparator.comparing(PLAINTEXT::equals));
    }

    private boolean isPlain(int node, String listener) {
        return Optional.ofNullable(ClusterSettings.of(analysis).byId().get(node)).flatMap(own -> own.protocol(listener))
            .orElse(listener).equals(PLAINTEXT);
    }

    /** The registered controllers or brokers. Those that may be down come last, for a plan that starts them first. */
    private Stream<Registrations.Registration> running(boolean controllers) {
        if (analysis.cluster().main().isEmpty()) {
            return Stream.empty();
        }
        List<Integer> up = ClusterEnd.of(analysis).nodes().stream()
            .filter(node -> node.state() == NodeEnd.State.UP && node.vote() != NodeEnd.Vote.NOT_SHOWN).map(NodeEnd::id).toList();
        return Registrations.of(analysis.quorum()).current().stream().filter(one -> one.controller() == controllers)
            .filter(one -> one.endpoints().stream().noneMatch(endpoint -> endpoint.host().isEmpty()))
            .sorted(Comparator.comparing((Registrations.Registration one) -> !up.contains(one.node()))
                .thenComparingInt(Registrations.Registration::node));
    }
}
