package kraftaudit.audit.rules.start;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.facts.nodes.ClusterEnd;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.settings.ClusterSettings;
import kraftaudit.audit.facts.settings.NodeSettings;
import kraftaudit.audit.facts.trouble.LogTrouble;
import kraftaudit.audit.facts.trouble.Troubles;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.facts.words.RegistrationWords;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.tools.KafkaTools;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.start.Problem.Effect;
import kraftaudit.reader.event.Endpoint;
import kraftaudit.replay.account.nodes.NodeEnd;
import kraftaudit.replay.quorum.evidence.Registrations;
import kraftaudit.replay.textlog.Field;
import kraftaudit.replay.textlog.LogEvent;

/** N09: a node advertises a listener at an address that leads somewhere else. Containers have checks of their own. */
final class MisdirectedListeners {
    private static final long OPENS_WITHIN_MS = 3_000;

    private final Analysis analysis;
    private final Nodes nodes;
    private final Map<Integer, NodeSettings> settings;
    private final List<Registrations.Registration> registered;

    private MisdirectedListeners(Analysis analysis) {
        this.analysis = analysis;
        nodes = Nodes.of(analysis);
        settings = ClusterSettings.of(analysis).byId();
        registered = Registrations.of(analysis.quorum()).current();
    }

    static List<Problem> of(Analysis analysis) {
        MisdirectedListeners checks = new MisdirectedListeners(analysis);
        Map<String, Integer> controllers = checks.controllerAddresses();
        List<Problem> found = new ArrayList<>();
        for (NodeSettings node : checks.settings.values()) {
            if (node.given().launch().isEmpty() && checks.nodes.all().contains(node.id())) {
                node.bound().forEach(bound -> checks.check(node, bound, controllers).ifPresent(found::add));
            }
        }
        checks.registered.stream().filter(broker -> !broker.controller() && !checks.settings.containsKey(broker.node()))
            .forEach(broker -> broker.endpoints().forEach(address -> shared(broker, address, controllers).ifPresent(found::add)));
        return found;
    }

    /** From the registrations, the voters record and the static lists. */
    private Map<String, Integer> controllerAddresses() {
        Map<String, Integer> ids = new HashMap<>();
        registered.stream().filter(one -> one.controller() && nodes.all().contains(one.node()))
            .forEach(one -> one.endpoints().forEach(address -> ids.put(KafkaTools.hostAndPort(address), one.node())));
        QuorumChecks.voters(analysis)
            .forEach(voter -> voter.endpoints().forEach(address -> ids.put(KafkaTools.hostAndPort(address), voter.id())));
        settings.values().stream().flatMap(node -> node.given().list(QuorumChecks.VOTERS).stream())
            .filter(entry -> entry.matches("[0-9]{1,9}@.+")).map(entry -> entry.split("@", 2))
            .forEach(entry -> ids.putIfAbsent(entry[1], Integer.valueOf(entry[0])));
        return ids;
    }

    private Optional<Problem> check(NodeSettings node, Endpoint bound, Map<String, Integer> controllers) {
        Optional<Endpoint> address = atOtherPort(node, bound);
        if (address.isEmpty()) {
            return Optional.empty();
        }
        String place = KafkaTools.hostAndPort(address.get());
        String what = nodes.name(List.of(node.id())) + " advertises " + address.get();
        boolean isSameHost = bound.host().equals(address.get().host());
        // A loopback address can mean another machine, unless the listener is bound to it.
        boolean isTaken = controllers.containsKey(place) && !node.controllerListeners().contains(bound.name())
            && (isSameHost || !ContainerNode.isLoopback(address.get().host()));
        Action fix = Action.of(Action.Type.CHANGE_SETTING, List.of(node.id()), "Give the listener " + bound.name()
            + " the same port in listeners and advertised.listeners" + (isTaken ? ", " + bound.port() : "") + ".");
        if (isTaken) {
            return Optional.of(broken(node, what + ", which is the address of a controller listener", fix)
                .assessed(one -> one.because("Its own listener has port " + bound.port() + ". Clients and other brokers reach "
                    + "controller " + controllers.get(place) + " instead, which does not answer their requests.")));
        }
        String mismatch = what + ", but listens on port " + bound.port();
        Optional<LogEvent> failure = failedCall(node.id(), address.get()).filter(any -> isSameHost || bound.host().isEmpty());
        if (failure.isPresent()) {
            return Optional.of(broken(node, mismatch, fix).assessed(one -> one.shownBy(List.of(failure.get().line().toString()))
                .because("Other nodes keep failing to connect to that address (" + failure.get().line() + ").")));
        }
        boolean isUsual = settings.values().stream().filter(other -> other != node).anyMatch(other -> other.bound().stream()
            .anyMatch(own -> own.name().equals(bound.name()) && atOtherPort(other, own).isPresent()));
        return Optional.of(look(node.id(), mismatch, "That only works if something forwards the port.")
            .assessed(one -> one.needs(fix.saying(fix.text() + " Skip this if the port is forwarded."))))
            .filter(any -> isSameHost && !isUsual);
    }

    private static Optional<Endpoint> atOtherPort(NodeSettings node, Endpoint bound) {
        return node.address(bound.name()).filter(address -> bound.port() > 0 && address.port() != bound.port());
    }

    /** One that another node is still repeating, although this one runs. H10 reports those that began with a new address. */
    private Optional<LogEvent> failedCall(int node, Endpoint address) {
        boolean isNew = analysis.absences().wrongAddresses().stream()
            .anyMatch(wrong -> wrong.node() == node && wrong.corrected().isEmpty());
        if (isNew || !ClusterEnd.of(analysis).in(NodeEnd.State.UP).contains(node)) {
            return Optional.empty();
        }
        // Calls also fail while a broker is down, and it opens its ports only after it has been unfenced.
        long opened = analysis.health().lastUnfenced(node) + OPENS_WITHIN_MS;
        return Troubles.of(analysis).stream().filter(trouble -> trouble.lasts() && trouble.node().nodeId().orElse(node) != node)
            .filter(trouble -> !LogTrouble.isOutdated(analysis.cluster(), trouble.node()))
            .flatMap(trouble -> trouble.events().stream()).filter(event -> event.is("NODE_UNREACHABLE") && !event.mayBeForged())
            .filter(event -> event.peer().equals(Optional.of(Integer.toString(node))))
            .filter(event -> event.last().utc().orElse(opened) > opened)
            .filter(event -> event.field(Field.ADDRESS).orElse("").endsWith(":" + address.port())).findFirst();
    }

    /** Without the broker's settings, nothing shows which of the two is wrong. */
    private static Optional<Problem> shared(Registrations.Registration broker, Endpoint address, Map<String, Integer> others) {
        return Optional.ofNullable(others.get(KafkaTools.hostAndPort(address)))
            .filter(any -> !ContainerNode.isLoopback(address.host()))
            .map(controller -> look(broker.node(), RegistrationWords.subject(broker) + " registered " + address
            + ", which is also the address "
                + "of controller " + controller, "Only one listener can answer there, so check advertised.listeners.")
                .at(Where.of(broker)));
    }

    private static Problem broken(NodeSettings node, String what, Action fix) {
        Effect effect = node.given().isBroker() ? Effect.BROKEN : Effect.AT_RISK;
        return Problem.ofNodes(RuleId.N09, effect, List.of(node.id()), what, fix);
    }

    private static Problem look(int node, String what, String why) {
        return new Problem(RuleId.N09, Effect.NOTE, -1, Where.nowhere(), what, List.of(), Optional.of(Assessment.worthALook(
            MisdirectedListeners.class, why, node, IncidentWords.sentence(what)).because(why)), Clause.ofCluster(what));
    }
}
