package kraftaudit.audit.remedy.members;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.history.QuorumSigns;
import kraftaudit.audit.print.English;
import kraftaudit.audit.remedy.tools.KafkaTools;
import kraftaudit.reader.event.Endpoint;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.replay.cluster.Broker;
import kraftaudit.replay.quorum.evidence.Registrations;
import kraftaudit.replay.state.Brokers;
import kraftaudit.replay.state.Kind;

/**
 * A node's settings name the controllers' hosts with ports on which none of them listens.
 *
 * @param right where they do listen
 */
public record ControllerPorts(List<String> asked, List<String> right) {
    /** The addresses at which the controllers listen, by their registrations and their settings. */
    private record Listening(List<String> addresses) {
        static Listening of(Analysis analysis) {
            Stream<Endpoint> registered = Registrations.of(analysis.quorum()).current().stream()
                .filter(Registrations.Registration::controller).flatMap(controller -> controller.endpoints().stream());
            Stream<String> bound = analysis.settings().values().stream().filter(ServerSettings::isController)
                .flatMap(one -> one.list(Addresses.BOUND).stream()
                    .filter(listener -> one.list(Addresses.NAMES).contains(listener.split(":", 2)[0])))
                .map(listener -> listener.replaceFirst(".*://", ""));
            return new Listening(Stream.concat(registered.map(KafkaTools::hostAndPort), bound).distinct().sorted().toList());
        }
    }

    /** Another host can be an alias or a load balancer, so only a wrong port on a controller's own host counts. */
    public static Optional<ControllerPorts> missedBy(Analysis analysis, ServerSettings settings) {
        List<String> right = analysis.derived(Listening.class, Listening::of).addresses();
        List<String> asked = settings.controllers();
        boolean wrong = !asked.isEmpty() && asked.stream().allMatch(address ->
            right.stream().anyMatch(one -> one.startsWith(address.replaceFirst("[0-9]+$", "")))
                && right.stream().noneMatch(one -> one.endsWith(address.replaceFirst(".*:", ":"))));
        if (!wrong || isForwarded(analysis, asked) || isRecordedVoter(analysis, settings)) {
            return Optional.empty();
        }
        return Optional.of(new ControllerPorts(asked.stream().distinct().toList(), right));
    }

    /** A voter of a dynamic quorum finds the others in its own log, and asks no bootstrap server. */
    private static boolean isRecordedVoter(Analysis analysis, ServerSettings settings) {
        int id = settings.nodeId().orElse(-1);
        return analysis.cluster().series().current().stream()
            .filter(copy -> copy.id().nodeId().equals(settings.nodeId()) && !copy.held().isEmpty())
            .flatMap(copy -> copy.state().voters().at(copy.held().endOffset()).value().stream())
            .anyMatch(voters -> voters.hasId(id));
    }

    /** What the node does, as a clause without its subject. */
    public String words() {
        boolean single = asked.size() == 1 && right.size() == 1;
        return "looks for the " + (single ? "controller" : "controllers") + " at " + English.and(asked)
            + (single ? ", but the controller listens at " : ", but they listen at ") + English.and(right);
    }

    /**
     * Whether the addresses have worked for any node: a broker that has them is online, votes arrive, or a process that had them
     * has registered. A controller of Kafka 3 does not log its settings, so the evidence often comes from a broker.
     */
    private static boolean isForwarded(Analysis analysis, List<String> addresses) {
        boolean brokerIsOnline = analysis.settings().entrySet().stream()
            .filter(ofNode -> ofNode.getValue().controllers().equals(addresses))
            .flatMap(ofNode -> analysis.replicas().node(ofNode.getKey()).stream())
            .anyMatch(node -> node.changing() && node.phase() == Broker.Phase.ONLINE);
        if (brokerIsOnline || QuorumSigns.atEnd(analysis).isTooSlow()) {
            return true;
        }
        Set<String> registered = analysis.end().stream().flatMap(end -> Stream.of(Kind.CONTROLLER, Kind.BROKER)
            .flatMap(end::entities))
            .map(registration -> registration.value(Brokers.INCARNATION).toString()).collect(Collectors.toSet());
        return analysis.textLogs().nodes().stream().flatMap(log -> log.processes().stream())
            .filter(process -> process.incarnations().stream().anyMatch(registered::contains))
            .anyMatch(process -> process.settings().map(ServerSettings::controllers).equals(Optional.of(addresses)));
    }
}
