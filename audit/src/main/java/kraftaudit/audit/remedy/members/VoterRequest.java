package kraftaudit.audit.remedy.members;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.settings.Releases;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.tools.KafkaTools;
import kraftaudit.reader.event.Endpoint;
import kraftaudit.replay.plan.members.Ids;
import kraftaudit.replay.plan.members.Member;
import kraftaudit.replay.plan.members.Member.Disk;
import kraftaudit.replay.plan.members.Member.Log;
import kraftaudit.replay.plan.members.Member.Process;
import kraftaudit.replay.plan.members.Member.Role;
import kraftaudit.replay.plan.members.Member.Trait;
import kraftaudit.replay.plan.members.Move.Kind;
import kraftaudit.replay.plan.members.Quorum;
import kraftaudit.replay.plan.members.Quorum.Ability;
import kraftaudit.replay.plan.members.Route;
import kraftaudit.replay.plan.members.Route.Obstacle;
import kraftaudit.replay.plan.members.RoutePlanner;
import kraftaudit.replay.plan.members.Target;
import kraftaudit.replay.quorum.evidence.Registrations;

/** The steps to the voters that an operator has asked for. */
public final class VoterRequest {
    private final Members members;
    private final Map<Integer, Endpoint> given = new TreeMap<>();
    private final Quorum quorum;
    private final Route route;
    private final RouteSteps steps;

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
            + "directory of every controller, or run `kraft-audit audit` if the quorum has never had a leader"));
        PlannedAddresses planned = new PlannedAddresses(members.addresses(), Map.of());
        for (int id : wanted.keySet()) {
            asked = with(asked, id, address(id, wanted.get(id)));
            if (given.containsKey(id)) {
                planned = planned.with(id, onAllListeners(id, wanted.get(id)));
            }
        }
        quorum = asked;
        List<Integer> ids = wanted.isEmpty() ? quorum.voters() : List.copyOf(wanted.keySet());
        for (int id : given.keySet()) {
            mustBeFree(id, ids);
        }
        route = RoutePlanner.plan(quorum, new Target(ids, dynamic && !quorum.isDynamic()));
        steps = new RouteSteps(members, route, planned);
    }

    private Quorum with(Quorum state, int id, Optional<Endpoint> address) throws Refused {
        Optional<Endpoint> present = members.addresses().of(id);
        address.ifPresent(known -> given.put(id, known));
        Optional<Member> member = state.find(id);
        if (member.filter(known -> !known.isController()).isPresent()) {
            if (members.machines().settings(id).isEmpty() && !Nodes.of(members.analysis()).brokers().contains(id)) {
                throw new Refused("node " + id + " has never registered, so its roles are unknown; add its server.properties");
            }
            throw new Refused("node " + id + " is only a broker; a new controller needs an id of its own");
        }
        if (member.isEmpty() && address.isEmpty()) {
            throw new Refused("controller " + id + " is not in the copies; add its files or, if it is new, give it as " + id
                + "=host:port");
        }
        // A voter that is gone, and is named with an address, gets a new machine.
        boolean isGone = member.filter(known -> known.disk() == Disk.NOT_COPIED && known.isAway()).isPresent();
        if (member.isEmpty() || isGone && address.isPresent()) {
            Member fresh = new Member(id, member.map(Member::role).orElse(Role.CONTROLLER), Process.DOWN, Disk.BLANK, Log.EMPTY,
                List.of(), List.of(), Set.of(Trait.NEW_MACHINE));
            if (!address.equals(present) && new Credentials(members).lackPrincipalOf(address.get())) {
                fresh = fresh.with(Trait.UNAUTHORIZED);
            }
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
        // A controller that is only about to move still answers at its old address.
        List<Integer> gone = state.isDynamic() && state.member(id).has(Trait.NEW_MACHINE) ? List.of(id) : List.of();
        Quorum running = state.changing(state.ids(member -> true),
            member -> member.withLists(Ids.minus(member.inForce(), gone), member.configured()));
        return running.changing(state.ids(member -> member.configured().contains(id)), member -> {
            List<Integer> others = Ids.minus(member.configured(), List.of(id));
            return state.isDynamic() && !others.isEmpty() ? member.withLists(member.inForce(), others)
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
        List<Endpoint> others = Ids.minus(members.listings().voters(), List.of(id)).stream()
            .flatMap(other -> members.addresses().of(other).stream()).toList();
        if (address.filter(Addresses::isLoopback).isPresent() && !others.isEmpty()
            && others.stream().noneMatch(other -> Addresses.isLoopback(other) || other.host().startsWith("127."))) {
            throw new Refused("the other voters cannot reach " + address.get().host() + "; give the host of controller " + id);
        }
        // Host names have no case.
        return address.map(typed -> members.addresses().of(id)
            .filter(present -> present.toString().equalsIgnoreCase(typed.toString())).orElse(typed));
    }

    /** A broker halts under a leader that lacks its listener, so a controller needs all that the voters have. */
    private List<Endpoint> onAllListeners(int id, List<Endpoint> typed) throws Refused {
        Endpoint first = given.get(id);
        List<String> names = members.addresses().listeners();
        List<Endpoint> all = new ArrayList<>(List.of(first));
        for (String name : names.subList(1, names.size())) {
            all.add(typed.stream().filter(one -> one.name().equalsIgnoreCase(name)).findFirst()
                .or(() -> likeTheVoters(id, name)).orElseThrow(() -> new Refused("controller " + id + " also needs the listener "
                    + name + "; write " + id + "=" + first + "," + name + "://host:port")));
        }
        return all;
    }

    /** Empty unless the node stays where it is, or all voters have both listeners on one host, with the same two ports. */
    private Optional<Endpoint> likeTheVoters(int id, String name) {
        Addresses addresses = members.addresses();
        Endpoint first = given.get(id);
        if (addresses.of(id).equals(Optional.of(first))) {
            return addresses.of(id, name);
        }
        List<Optional<Integer>> ports = members.listings().voters().stream().map(voter -> addresses.of(voter, name)
            .filter(further -> addresses.of(voter).equals(Optional.of(new Endpoint(first.name(), further.host(), first.port()))))
            .map(Endpoint::port)).distinct().toList();
        return ports.size() == 1 ? ports.getFirst().map(port -> new Endpoint(name, first.host(), port)) : Optional.empty();
    }

    private void mustBeFree(int id, List<Integer> wanted) throws Refused {
        String address = KafkaTools.hostAndPort(given.get(id));
        Optional<Integer> broker = Registrations.of(members.analysis().quorum()).current().stream()
            .filter(one -> !one.controller())
            .filter(one -> one.endpoints().stream().map(KafkaTools::hostAndPort).anyMatch(address::equalsIgnoreCase))
            .map(Registrations.Registration::node).findFirst();
        if (broker.isPresent()) {
            throw new Refused("broker " + broker.get() + " already listens at " + address);
        }
        for (int other : quorum.ids(member -> member.id() != id && (wanted.contains(member.id()) || !member.isAway()))) {
            if (Stream.concat(Stream.ofNullable(given.get(other)), members.addresses().of(other).stream())
                .map(KafkaTools::hostAndPort).anyMatch(address::equalsIgnoreCase)) {
                throw new Refused("controllers " + Math.min(id, other) + " and " + Math.max(id, other) + " would both be at "
                    + address);
            }
        }
    }

    /** A clause; empty if there is a safe plan. */
    public Optional<String> obstacle() {
        if (members.isBeingRecovered()) {
            return Optional.of("a recovery was begun, and has to be finished first");
        }
        if (members.rivals().needsChoice()) {
            return Optional.of("the steps would give up the messages of another metadata log; to accept that, add --from with a "
                + "copy of this quorum");
        }
        if (!members.rivals().uncopiedStrays().isEmpty()) {
            return Optional.of(Names.nodes("node", members.rivals().uncopiedStrays()) + " last had another metadata log; add the "
                + "missing log directories first");
        }
        if (route.obstacle().equals(Optional.of(Obstacle.STAYS_STATIC)) && Releases.isConfluentServer(members.analysis())) {
            return Optional.of("it is unknown whether this Confluent Server can make its quorum dynamic, because its metadata "
                + "levels are not published; follow Confluent's own procedure");
        }
        if (route.target().becomesDynamic() && Installer.of(members).equals(Optional.of(Installer.STRIMZI))) {
            return Optional.of("the quorum has to stay static as long as the operator manages it as a static one");
        }
        return route.obstacle().map(ConcernWords::of).or(() -> steps.flaw(true));
    }

    /** Sentences on the tool that manages the cluster, if there is one. */
    public Optional<String> warning() {
        return Installer.of(members).map(Installer::warning);
    }

    /** Sentences that say why there is only an {@link #outline}; empty if there are steps. */
    public Optional<String> limit() {
        return new Limits(members, route).reason();
    }

    public String outline() {
        return new Limits(members, route).outline()
            + new RouteSummary(members, route).leftRegistered().map(warning -> " " + warning).orElse("");
    }

    /** The wanted voters whose machines do not exist yet. */
    public List<Integer> newMachines() {
        return quorum.ids(member -> member.has(Trait.NEW_MACHINE));
    }

    public List<Action> actions() {
        return steps.actions();
    }

    /** Such as {@code from voters 1, 2, 3 to 1, 2, 4}. */
    public String change() {
        if (route.target().becomesDynamic() && route.target().voters().equals(quorum.voters())) {
            return "from a static to a dynamic quorum";
        }
        if (route.target().voters().equals(quorum.voters())) {
            return "to a healthy quorum of " + members.name(quorum, quorum.voters());
        }
        return "from " + (quorum.voters().size() == 1 ? "voter " : "voters ") + English.list(quorum.voters()) + " to "
            + English.list(route.target().voters()) + (route.target().becomesDynamic() ? " in a dynamic quorum" : "");
    }

    /** What to know before the first step, as paragraphs. */
    public List<String> outlook() {
        List<Integer> wanted = route.target().voters();
        ConcernWords words = new ConcernWords(members);
        RouteSummary summary = new RouteSummary(members, route);
        List<String> unfinished = summary.unfinished(quorum);
        String leftOver = "Left over from an earlier change: " + String.join(" ", unfinished);
        if (route.moves().stream().allMatch(move -> move.kind() == Kind.VERIFY)) {
            String reached = "The quorum already has " + (wanted.size() == 1 ? "this voter" : "these voters");
            return unfinished.isEmpty() ? List.of(reached + ", so nothing has to change.") : List.of(reached + ".", leftOver);
        }
        List<String> sentences = new ArrayList<>(List.of(IncidentWords.sentence(change())));
        if (route.recovers()) {
            sentences.addAll(List.of("That takes a recovery, because Kafka changes no voter without a leader.", words.needs()));
            List<Integer> unseen = Ids.minus(quorum.voters(voter -> voter.disk() == Disk.NOT_COPIED), quorum.missing());
            if (!unseen.isEmpty()) {
                sentences.add("The copies lack " + members.name(unseen) + ", with whose files a recovery may not be needed.");
            }
            return List.of(String.join(" ", sentences));
        }
        List<Integer> missing = members.quorum().orElseThrow().missing();
        List<Integer> live = Ids.minus(quorum.working(), wanted);
        if (quorum.isDynamic() && !missing.isEmpty() && !live.isEmpty()) {
            sentences.add("Do not remove " + members.name(live) + " early: " + words.states(missing) + ", and Kafka accepts a "
                + "removal even if it takes the majority away.");
        }
        sentences.addAll(onLeavingBrokers());
        if (wanted.size() <= 2) {
            sentences.add("The new quorum cannot lose any voter.");
        }
        if (!quorum.isDynamic() && !route.target().becomesDynamic() && warning().isEmpty()) {
            sentences.add((quorum.can(Ability.BECOMES_DYNAMIC) ? "You"
                : "After an upgrade to Kafka 4.1 or later, including its metadata.version, you")
                + " could add --dynamic to make the quorum dynamic first. That saves restarts, but cannot be undone.");
        }
        List<String> paragraphs = new ArrayList<>(List.of(String.join(" ", sentences), summary.restarts(), summary.outages()));
        if (!unfinished.isEmpty()) {
            paragraphs.add(leftOver);
        }
        if (!steps.legend().isEmpty()) {
            paragraphs.add("Shell variables: " + steps.legend() + (new KafkaTools(members.analysis()).securesControllers()
                ? " With an authorizer, the client needs the permission Alter on the cluster." : ""));
        }
        return paragraphs;
    }

    private List<String> onLeavingBrokers() {
        List<Integer> leaving = Ids.minus(quorum.voters(voter -> voter.role() == Role.COMBINED), route.target().voters());
        List<Integer> leftOut = Ids.common(leaving,
            route.moves(Kind.LEAVE_OUT).stream().flatMap(move -> move.nodes().stream()).toList());
        List<Integer> brokers = Ids.minus(leaving, leftOut);
        List<String> sentences = new ArrayList<>();
        if (!brokers.isEmpty()) {
            sentences.add("The steps move no partitions, so " + members.name(brokers)
                + Names.verb(brokers.size(), "is still needed as a broker.", "are still needed as brokers."));
        }
        List<Integer> stopped = Ids.common(brokers, route.moves().getLast().after().ids(Member::isAway));
        if (!stopped.isEmpty()) {
            sentences.add("No step starts " + members.name(stopped) + ", so a partition with no other replica in sync stays "
                + "offline. After the last step, run `kraft-audit plan` on new copies for a safe start.");
        }
        if (!leftOut.isEmpty()) {
            sentences.add("The steps leave " + members.name(leftOut) + " stopped, so the replicas there stay offline. To get "
                + "them back, first follow `kraft-audit plan` without --voters.");
        }
        return sentences;
    }
}
