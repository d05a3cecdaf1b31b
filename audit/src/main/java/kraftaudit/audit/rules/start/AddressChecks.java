package kraftaudit.audit.rules.start;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Quote;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Action.Type;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.start.Problem.Effect;
import kraftaudit.replay.quorum.evidence.Registrations;
import kraftaudit.replay.state.Brokers;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.Origin;
import kraftaudit.replay.state.PartitionState;

/** N09: addresses at which brokers cannot reach each other. No name is looked up. */
final class AddressChecks {
    static final String OWN_ADDRESS = "Give each broker its own address in advertised.listeners, one that the other brokers can "
        + "reach.";

    private static final Pattern LOOPBACK = Pattern.compile("(?i).*://(localhost|127\\.[0-9.]+|\\[?::1]?):[0-9]+");
    private static final Action FIX = Action.of(Type.CHANGE_SETTING,
        OWN_ADDRESS + " Elect no unclean leader: only the leaders have the messages.");

    private AddressChecks() {
    }

    /** The registered ones, written as in the settings. */
    static List<String> listeners(Entity node) {
        return node.names(Brokers.ENDPOINTS);
    }

    /** The step that gives a broker the addresses that it had; empty if it never registered. */
    static Optional<Action> asLastRegistered(Analysis analysis, int node) {
        return analysis.entitiesAtEnd(Kind.BROKER).filter(broker -> broker.nodeId() == node)
            .findFirst().map(broker -> Action.of(Type.CHANGE_SETTING, "Set advertised.listeners="
                + Quote.property(String.join(",", listeners(broker))) + " in its settings, as it last registered, or its new "
                + "address."));
    }

    static List<Problem> registered(Analysis analysis, ClusterState end) {
        Set<String> between = analysis.settings().values().stream()
            .flatMap(settings -> settings.value("inter.broker.listener.name").stream()).collect(Collectors.toSet());
        List<Entity> brokers = end.entities(Kind.BROKER).toList();
        Map<String, List<Entity>> byAddress = new TreeMap<>();
        List<Entity> local = new ArrayList<>();
        for (Entity broker : brokers) {
            List<String> used = listeners(broker).stream()
                .filter(one -> between.isEmpty() || between.contains(one.split(":", 2)[0])).toList();
            used.forEach(address -> byAddress.computeIfAbsent(address, key -> new ArrayList<>()).add(broker));
            if (!used.isEmpty() && used.stream().allMatch(LOOPBACK.asMatchPredicate())) {
                local.add(broker);
            }
        }
        List<Problem> found = new ArrayList<>();
        byAddress.forEach((address, all) -> {
            List<Entity> same = all.stream().filter(one -> all.stream().anyMatch(other -> other != one
                && until(one) > since(other).offset() && until(other) > since(one).offset())).toList();
            if (!same.isEmpty() && found.isEmpty()) {
                dead(analysis, end, same, "the same address, " + address).ifPresent(found::add);
            }
        });
        if (found.isEmpty() && !local.isEmpty() && brokers.size() > 1 && spansHosts(analysis)) {
            dead(analysis, end, local, "a loopback address, " + listeners(local.get(0)).get(0)).ifPresent(found::add);
        }
        return found;
    }

    private static Origin since(Entity broker) {
        return broker.origin(Brokers.ENDPOINTS).orElseThrow();
    }

    private static long until(Entity broker) {
        return Brokers.TRUE.equals(broker.value(Brokers.FENCED)) ? broker.origin(Brokers.FENCED).orElseThrow().offset()
            : Long.MAX_VALUE;
    }

    /** Whether any node has ever registered an address that is not a loopback address. */
    private static boolean spansHosts(Analysis analysis) {
        return Registrations.of(analysis.quorum()).all().stream()
            .flatMap(node -> node.endpoints().stream()).anyMatch(address -> !LOOPBACK.matcher(address.toString()).matches());
    }

    /** Unless brokers have no other address, the ISRs have to confirm it: a shared address can be a load balancer for clients. */
    private static Optional<Problem> dead(Analysis analysis, ClusterState end, List<Entity> brokers, String address) {
        List<Integer> ids = brokers.stream().map(Entity::nodeId).toList();
        Set<Integer> running = end.entities(Kind.BROKER).filter(one -> until(one) == Long.MAX_VALUE).map(Entity::nodeId)
            .collect(Collectors.toSet());
        List<PartitionState> led = end.entities(Kind.PARTITION).map(Entity::partitionState).filter(state ->
            ids.contains(state.leader()) && state.replicas().stream().filter(running::contains).count() > 1).toList();
        // The ISR of an idle partition need not shrink.
        long alone = led.stream().filter(state -> state.isrCount() == 1).count();
        boolean twins = brokers.size() > 1 && running.containsAll(ids)
            && brokers.stream().map(AddressChecks::listeners).distinct().count() == 1;
        if (!twins && alone * 2 <= led.size()) {
            return Optional.empty();
        }
        List<Origin> times = brokers.stream().map(AddressChecks::since).sorted(Comparator.comparingLong(Origin::offset)).toList();
        Origin since = times.get(times.size() > 1 && listeners(brokers.get(0)).equals(listeners(brokers.get(1))) ? 1 : 0);
        String effect = ids.containsAll(running) && alone > 0 ? "replication is dead: " : "not every broker can be reached: ";
        return Optional.of(Problem.ofCluster(RuleId.N09, Effect.BROKEN, effect + Names.nodes("broker", ids)
            + " registered " + address + " (" + (since.checkpoint() ? "before" : "since") + " offset " + since.offset() + ", "
            + Times.second(since.timestamp()) + ")"
            + (alone == 0 ? "" : ", and only the leader is in sync in " + Names.count(alone, "partition")),
            FIX)
            .at(Where.copy(analysis.cluster().main().orElseThrow().copies().get(0)).atOffset(since.offset())));
    }
}
