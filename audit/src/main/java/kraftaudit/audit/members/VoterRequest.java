package kraftaudit.audit.members;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import kraftaudit.audit.English;
import kraftaudit.audit.Registrations;
import kraftaudit.audit.advice.Action;
import kraftaudit.audit.tools.KafkaTools;
import kraftaudit.audit.words.IncidentWords;
import kraftaudit.audit.words.Names;
import kraftaudit.reader.event.Endpoint;
import kraftaudit.replay.members.Ids;
import kraftaudit.replay.members.Member;
import kraftaudit.replay.members.Member.Disk;
import kraftaudit.replay.members.Member.Log;
import kraftaudit.replay.members.Member.Process;
import kraftaudit.replay.members.Member.Role;
import kraftaudit.replay.members.Member.Trait;
import kraftaudit.replay.members.Move.Kind;
import kraftaudit.replay.members.Quorum;
import kraftaudit.replay.members.Quorum.Ability;
import kraftaudit.replay.members.Route;
import kraftaudit.replay.members.RoutePlanner;
import kraftaudit.replay.members.Target;

/** The way to the voters that an operator has asked for. */
public final class VoterRequest {
    private final Members members;
    private final Map<Integer, Endpoint> given = new TreeMap<>();
    private final Quorum quorum;
    private final Route route;

    /** A request that makes no sense for this cluster. */
    public static final class Refused extends Exception {
        private static final long serialVersionUID = 1;

        Refused(String message) {
            super(message);
        }
    }

    /** @param wanted the ids, each with the listeners that the operator has given; empty to keep the voters */
    public VoterRequest(Members members, SortedMap<Integer, List<Endpoint>> wanted, boolean dynamic) throws Refused {
        this.members = members;
        Quorum asked = members.quorum().orElseThrow(() -> new Refused("these files do not show today's voters; add the log "
            + "directory of a controller"));
        for (int id : wanted.keySet()) {
            asked = with(asked, id, address(id, wanted.get(id)));
        }
        quorum = asked;
        List<Integer> ids = wanted.isEmpty() ? quorum.voters() : List.copyOf(wanted.keySet());
        for (int id : given.keySet()) {
            mustBeFree(id, ids);
        }
        route = RoutePlanner.plan(quorum, new Target(ids, dynamic && !quorum.isDynamic()));
    }

    private Quorum with(Quorum state, int id, Optional<Endpoint> address) throws Refused {
        Optional<Endpoint> present = members.addresses().of(id);
        address.ifPresent(known -> given.put(id, known));
        Optional<Member> member = state.find(id);
        if (member.filter(known -> !known.isController()).isPresent()) {
            throw new Refused("node " + id + " is only a broker; a new controller needs an id of its own");
        }
        if (member.isEmpty() && address.isEmpty()) {
            throw new Refused("no copy is of controller " + id + "; add its files, or write a new one as " + id + "=host:port");
        }
        // A voter that is gone, and is named with an address, gets a new machine.
        boolean isGone = member.filter(known -> known.disk() == Disk.NOT_COPIED && known.isAway()).isPresent();
        if (member.isEmpty() || isGone && address.isPresent()) {
            Member fresh = new Member(id, member.map(Member::role).orElse(Role.CONTROLLER), Process.DOWN, Disk.BLANK, Log.EMPTY,
                List.of(), List.of(), Set.of(Trait.NEW_MACHINE));
            Quorum grown = state.withMembers(Stream.concat(state.members().stream().filter(other -> other.id() != id),
                Stream.of(fresh)).sorted(Comparator.comparingInt(Member::id)).toList());
            return member.isEmpty() || address.equals(present) ? grown : withoutAddressOf(id, grown);
        }
        if (address.isEmpty() || present.isEmpty() || address.equals(present)) {
            return state;
        }
        return withoutAddressOf(id, state.changing(List.of(id), moving -> moving.with(Trait.MOVING)));
    }

    /** The settings that name a controller are out of date once it has moved. */
    private static Quorum withoutAddressOf(int id, Quorum state) {
        return state.changing(state.ids(member -> member.configured().contains(id)), member -> {
            List<Integer> others = Ids.minus(member.configured(), List.of(id));
            return state.isDynamic() && !others.isEmpty() ? member.withLists(List.of(), others)
                : member.with(Trait.WRONG_ADDRESSES);
        });
    }

    private Optional<Endpoint> address(int id, List<Endpoint> listeners) throws Refused {
        String listener = members.addresses().listener();
        Optional<Endpoint> address = listeners.stream()
            .filter(endpoint -> endpoint.name().isEmpty() || endpoint.name().equalsIgnoreCase(listener)).findFirst()
            .map(endpoint -> new Endpoint(listener, endpoint.host(), endpoint.port()));
        if (address.isEmpty() && !listeners.isEmpty()) {
            throw new Refused("controller " + id + " needs an address for the listener " + listener);
        }
        if (address.filter(known -> !Addresses.hasHost(known)).isPresent()) {
            throw new Refused("nobody can connect to " + address.get().host() + "; give the host of controller " + id);
        }
        return address;
    }

    private void mustBeFree(int id, List<Integer> wanted) throws Refused {
        String address = KafkaTools.hostAndPort(given.get(id));
        Optional<Integer> broker = members.analysis().cluster().main().stream()
            .flatMap(any -> Registrations.of(members.analysis()).current().stream())
            .filter(one -> !one.controller() && one.endpoints().stream().map(KafkaTools::hostAndPort).anyMatch(address::equals))
            .map(Registrations.Registration::node).findFirst();
        if (broker.isPresent()) {
            throw new Refused("broker " + broker.get() + " already listens at " + address);
        }
        for (int other : quorum.ids(member -> member.id() != id && (wanted.contains(member.id()) || !member.isAway()))) {
            if (given.get(id).equals(given.get(other)) || members.addresses().of(other).equals(Optional.of(given.get(id)))) {
                throw new Refused("controllers " + Math.min(id, other) + " and " + Math.max(id, other) + " would both be at "
                    + address);
            }
        }
    }

    /** A clause; empty if there is a safe way. */
    public Optional<String> obstacle() {
        if (members.isBeingRecovered()) {
            return Optional.of("a recovery was begun, and has to be finished first");
        }
        Limits limits = new Limits(members, route);
        return route.obstacle().map(ConcernWords::of).or(limits::refusal).or(limits::refusedSetting);
    }

    public List<Action> actions() {
        return RouteSteps.of(members, route, given);
    }

    /** Such as {@code from voters 1, 2, 3 to 1, 2, 4}. */
    public String change() {
        if (route.target().becomesDynamic() && route.target().voters().equals(quorum.voters())) {
            return "from a static to a dynamic quorum";
        }
        if (route.target().voters().equals(quorum.voters())) {
            return "to a sound quorum of " + members.name(quorum, quorum.voters());
        }
        return "from " + (quorum.voters().size() == 1 ? "voter " : "voters ") + English.list(quorum.voters()) + " to "
            + English.list(route.target().voters()) + (route.target().becomesDynamic() ? " in a dynamic quorum" : "");
    }

    /** What to know before the first step, as sentences. */
    public List<String> outlook() {
        List<Integer> wanted = route.target().voters();
        ConcernWords words = new ConcernWords(members);
        if (route.moves().stream().allMatch(move -> move.kind() == Kind.VERIFY)) {
            return List.of("The quorum already has " + (wanted.size() == 1 ? "this voter" : "these voters")
                + ", so nothing has to change.");
        }
        List<String> sentences = new ArrayList<>(List.of(IncidentWords.sentence(change())));
        if (route.recovers()) {
            sentences.addAll(List.of("That takes a recovery, because Kafka changes no voter without a leader.", words.needs()));
            return sentences;
        }
        if (route.moves().stream().noneMatch(move -> move.kind() == Kind.VERIFY)) {
            sentences.add("The quorum needs a leader first.");
        } else {
            sentences.add(route.interrupts() ? "The quorum is without a leader during the steps that say so."
                : "A majority keeps working throughout.");
        }
        List<Integer> missing = members.quorum().orElseThrow().missing();
        List<Integer> live = Ids.minus(quorum.working(), wanted);
        if (quorum.isDynamic() && !missing.isEmpty() && !live.isEmpty()) {
            sentences.add("Do not remove " + members.name(live) + " early: " + words.states(missing) + ", and Kafka accepts a "
                + "removal even if it takes the majority away.");
        }
        List<Integer> brokers = Ids.minus(quorum.voters(voter -> voter.role() == Role.COMBINED), wanted);
        if (!brokers.isEmpty()) {
            sentences.add("The steps move no partitions, so " + members.name(brokers)
                + Names.verb(brokers.size(), "is still needed as a broker.", "are still needed as brokers."));
        }
        if (route.moves().stream().anyMatch(move -> move.kind() == Kind.RESTART && move.member().role() == Role.COMBINED
            && !move.before().isDynamic() && !move.member().inForce().containsAll(move.member().configured()))) {
            sentences.add("If a new voter wins an election on the way, brokers with the old list are fenced until their restart, "
                + "so partitions can be offline meanwhile.");
        }
        if (wanted.size() <= 2) {
            sentences.add("The new quorum cannot lose any voter.");
        }
        if (!quorum.isDynamic() && !route.target().becomesDynamic() && quorum.can(Ability.BECOMES_DYNAMIC)) {
            sentences.add("With --dynamic, the quorum is made dynamic first, which saves restarts and cannot be undone.");
        }
        return sentences;
    }
}
