package kraftaudit.audit.remedy.members;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.remedy.tools.KafkaTools;
import kraftaudit.reader.event.Endpoint;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.settings.Launch;
import kraftaudit.replay.plan.members.Ids;

/** Compares the address of each controller in the voters record, its registration, its own settings and those of the others. */
public final class Addresses {
    static final String VOTERS = "controller.quorum.voters";
    public static final String SERVERS = "controller.quorum.bootstrap.servers";
    static final String BOUND = "listeners";
    static final String ADVERTISED = "advertised.listeners";
    static final String NAMES = "controller.listener.names";
    private static final Pattern HOST_AND_PORT = Pattern.compile("\\[?([\\w.:%-]*?)]?:([0-9]{1,5})");
    private static final Pattern LOOPBACK = Pattern.compile("(?i)localhost|127\\.0\\.0\\.1|::1");
    private static final Pattern CONTAINER_ID = Pattern.compile("[0-9a-f]{12}");
    /** A call that was under way when a node came up can still fail this much later. */
    public static final long SETTLES_MS = 3_000;

    private final Listings listings;
    private final Machines machines;
    private final LastLines lines;
    private final String listener;
    private final List<String> listeners;
    /** All nodes have much the same bootstrap servers. */
    private final Map<String, List<Integer>> controllersAt = new ConcurrentHashMap<>();

    Addresses(Listings listings, Machines machines, LastLines lines) {
        this.listings = listings;
        this.machines = machines;
        this.lines = lines;
        Stream<String> configured = listings.voters().stream().flatMap(id -> machines.settings(id).stream())
            .flatMap(settings -> settings.list(NAMES).stream());
        Stream<String> recorded = listings.voters().stream().flatMap(id -> listings.addresses(id).stream()).map(Endpoint::name);
        listener = Stream.concat(configured, recorded).findFirst().orElse("CONTROLLER").toUpperCase(Locale.ROOT);
        listeners = Stream.concat(Stream.of(listener), listings.voters().stream().flatMap(id -> listenersOf(id).stream()))
            .distinct().toList();
    }

    /** The name of the listener on which the controllers call each other. */
    String listener() {
        return listener;
    }

    /** The controller's listener that some settings advertise, or else the one that they bind. */
    static Optional<Endpoint> advertised(ServerSettings settings) {
        if (settings.has(ADVERTISED) && settings.wholeValue(ADVERTISED).isEmpty()) {
            return Optional.empty();
        }
        return inSetting(settings, ADVERTISED).or(() -> inSetting(settings, BOUND));
    }

    static Optional<Endpoint> inSetting(ServerSettings settings, String key, String name) {
        return entry(settings, key, name + "://", name);
    }

    static Optional<Endpoint> inSetting(ServerSettings settings, String key) {
        return settings.list(NAMES).stream().findFirst().map(name -> name.toUpperCase(Locale.ROOT))
            .flatMap(name -> inSetting(settings, key, name));
    }

    private static Optional<Endpoint> entry(ServerSettings settings, String key, String prefix, String name) {
        if (settings.wholeValue(key).isEmpty()) {
            return Optional.empty();
        }
        return settings.list(key).stream().filter(entry -> entry.regionMatches(true, 0, prefix, 0, prefix.length()))
            .map(entry -> HOST_AND_PORT.matcher(entry.substring(prefix.length()))).filter(Matcher::matches)
            .map(parts -> new Endpoint(name, parts.group(1), Integer.parseInt(parts.group(2))))
            .filter(endpoint -> endpoint.port() > 0).findFirst();
    }

    static boolean hasHost(Endpoint endpoint) {
        return !List.of("", "0.0.0.0", "::").contains(endpoint.host());
    }

    static boolean isLoopback(Endpoint endpoint) {
        return LOOPBACK.matcher(endpoint.host()).matches();
    }

    private Optional<Endpoint> ofListener(List<Endpoint> endpoints) {
        return endpoints.stream().filter(endpoint -> endpoint.name().equalsIgnoreCase(listener)).findFirst();
    }

    Optional<Endpoint> recorded(int id) {
        return listings.seat(id).flatMap(voter -> ofListener(voter.endpoints()));
    }

    Optional<Endpoint> registered(int id) {
        return listings.registration(id).flatMap(registration -> ofListener(registration.endpoints()));
    }

    Optional<Endpoint> configured(int id) {
        return machines.settings(id).flatMap(Addresses::advertised);
    }

    Optional<Endpoint> bound(int id) {
        return machines.settings(id).flatMap(settings -> inSetting(settings, BOUND));
    }

    /** Whether the static list in some settings has their own listener under their node.id. */
    static boolean listsItself(ServerSettings settings) {
        return advertised(settings).filter(own -> entry(settings, VOTERS, settings.nodeId().orElse(-1) + "@", own.name())
            .equals(Optional.of(own))).isPresent();
    }

    /** Where the static list of one node has another. */
    Optional<Endpoint> listed(int id, int by) {
        if (!listenerUsedBy(by).equals(Optional.of(listener))) {
            return Optional.empty();
        }
        return machines.settings(by).flatMap(settings -> entry(settings, VOTERS, id + "@", listener));
    }

    private Stream<Endpoint> listed(int id) {
        return Stream.concat(listings.voters().stream(), machines.ids().stream()).flatMap(by -> listed(id, by).stream());
    }

    /** Where the others can reach a controller. An address that they already use can be an alias, and so comes first. */
    Optional<Endpoint> of(int id) {
        if (advertisesDeadAddress(id)) {
            return beforeReadvertising(id);
        }
        Optional<Endpoint> borrowed = lenderOf(id).flatMap(this::configured);
        Stream<Endpoint> used = (listings.isDynamic() ? recorded(id).stream() : listed(id)).filter(old -> !isOutdated(id, old));
        boolean keepsSeat = machines.of(id).filter(machine -> listings.hasOtherDisk(id, machine)).isEmpty();
        Stream<Endpoint> onKnownHost = Stream.concat(registered(id).stream(), recorded(id).stream())
            .map(known -> new Endpoint(listener, lastingName(id, known.host()), configured(id).orElse(known).port()));
        return Stream.of(keepsSeat ? used : Stream.<Endpoint>empty(), configured(id).stream(), bound(id).stream(), onKnownHost)
            .flatMap(some -> some).filter(Addresses::hasHost).filter(address -> !borrowed.equals(Optional.of(address)))
            .filter(address -> !isLoopback(address) || !advertisesLoopback(id)).findFirst();
    }

    /** Docker names a host after its container, so that name changes with every new container. That of its service stays. */
    private String lastingName(int id, String host) {
        return machines.settings(id).flatMap(ServerSettings::launch).filter(launch -> launch.hosts().contains(launch.name()))
            .filter(any -> CONTAINER_ID.matcher(host).matches()).map(Launch::name).orElse(host);
    }

    /**
     * Another address can be an alias or a forwarded port. It is wrong if it was the node's own, or else if calls to it fail. A
     * static voter that registers would have left that trace. Nobody calls a follower, so another port of the very host that it
     * binds counts as wrong too, unless the node has registered and never moved.
     */
    boolean isOutdated(int id, Endpoint old) {
        Optional<Endpoint> own = configured(id).or(() -> registered(id));
        if (own.isEmpty() || advertisesLoopback(id) || lenderOf(id).isPresent() || advertisesDeadAddress(id)) {
            return false;
        }
        boolean sameHost = !hasHost(own.get()) || own.get().host().equalsIgnoreCase(old.host());
        if (sameHost && own.get().port() == old.port() || bound(id).equals(Optional.of(old))) {
            return false;
        }
        boolean otherPortOfItsHost = configured(id).isPresent() && hasHost(own.get()) && sameHost
            && (listings.isDynamic() || !hasKeptItsPort(id));
        boolean wasItsOwn = sameHost ? listings.firstRegistered(id, old).isPresent() : registered(id).equals(Optional.of(old));
        boolean isOfTwin = machines.twinsOf(id).stream().anyMatch(twin -> twin.address().equals(Optional.of(old)));
        return otherPortOfItsHost || wasItsOwn || isOfTwin
            || (listings.isDynamic() || registered(id).isEmpty()) && failsWhileRunning(id);
    }

    /** Whether a node has registered, always with the port that its settings have now. */
    private boolean hasKeptItsPort(int id) {
        long ports = listings.addresses(id).stream().filter(address -> address.name().equalsIgnoreCase(listener))
            .map(Endpoint::port).distinct().count();
        return ports == 1 && !hasRegisteredAnother(id);
    }

    /** Whether the process that registered last had another address than the node's settings have now. */
    boolean hasRegisteredAnother(int id) {
        List<Endpoint> own = Stream.of(configured(id), bound(id)).flatMap(Optional::stream).toList();
        return configured(id).isPresent() && registered(id).filter(last -> own.stream().noneMatch(address ->
            address.port() == last.port() && (!hasHost(address) || address.host().equalsIgnoreCase(last.host())))).isPresent();
    }

    private boolean failsWhileRunning(int id) {
        long lastRecord = machines.of(id).map(machine -> machine.copy().lastTime()).orElse(-1L);
        boolean isAlive = !lines.isUnreachable(id, lastRecord + SETTLES_MS) || lines.seeksLeader(id)
            || lines.goesOnAfter(id, lastRecord + 2 * SETTLES_MS);
        return isAlive && lines.started(id) > 0 && lines.isUnreachable(id, lines.started(id) + SETTLES_MS);
    }

    /** On one host, each controller has a port of its own. So a shared port shows that they are on several. */
    boolean advertisesLoopback(int id) {
        Optional<Endpoint> own = machines.settings(id).flatMap(settings -> inSetting(settings, ADVERTISED)).or(() -> recorded(id))
            .filter(Addresses::isLoopback);
        return own.isPresent() && listings.voters().stream().filter(other -> other != id && !listensOnlyLocally(other))
            .flatMap(other -> configured(other).or(() -> recorded(other)).or(() -> listed(other, id)).stream())
            .anyMatch(other -> other.port() == own.get().port() && (isLoopback(other) || !other.host().startsWith("127.")));
    }

    private boolean listensOnlyLocally(int id) {
        return bound(id).filter(Addresses::isLoopback).isPresent();
    }

    /** Whether the voters record has a loopback address for a controller whose own settings name another host. */
    boolean hasLoopbackOnlyInRecord(int id) {
        return recorded(id).filter(Addresses::isLoopback).isPresent()
            && configured(id).filter(own -> hasHost(own) && !isLoopback(own)).isPresent();
    }

    /** The voter whose address a controller advertises, as it does with copied settings. A successor may take an address over. */
    Optional<Integer> lenderOf(int id) {
        Optional<Endpoint> own = configured(id).filter(Addresses::hasHost);
        if (own.isEmpty() || own.equals(bound(id)) || advertisesLoopback(id)) {
            return Optional.empty();
        }
        return listings.voters().stream().filter(other -> other != id && configured(other).equals(own))
            .filter(other -> bound(other).equals(own) || listings.seniority(other) < listings.seniority(id))
            .filter(other -> machines.of(other).filter(machines::isLive).isPresent()).findFirst();
    }

    /** The address that a controller had, if it still listens there and only advertises another one. */
    private Optional<Endpoint> beforeReadvertising(int id) {
        Optional<Endpoint> bound = bound(id);
        if (bound.isEmpty() || configured(id).isEmpty() || bound.equals(configured(id))) {
            return Optional.empty();
        }
        return listings.addresses(id).stream().filter(old -> !configured(id).equals(Optional.of(old)) && !isLoopback(old))
            .filter(old -> hasHost(bound.get()) ? old.equals(bound.get()) : old.port() == bound.get().port())
            .reduce((earlier, later) -> later);
    }

    /** Failed connections outrank settings. Nobody has tried a new address that is not recorded, so the others stand for it. */
    boolean advertisesDeadAddress(int id) {
        Optional<Endpoint> old = beforeReadvertising(id);
        return old.isPresent() && (failsAtNewAddress(id)
            || recorded(id).equals(old) && listings.voters().stream().anyMatch(this::failsAtNewAddress));
    }

    private boolean failsAtNewAddress(int id) {
        return beforeReadvertising(id).isPresent() && recorded(id).equals(configured(id)) && !advertisesLoopback(id)
            && failsWhileRunning(id);
    }

    /** Where a controller has one of its listeners. */
    Optional<Endpoint> of(int id, String name) {
        if (name.equals(listener)) {
            return of(id);
        }
        Stream<Endpoint> configured = machines.settings(id).stream()
            .flatMap(own -> Stream.of(ADVERTISED, BOUND).flatMap(key -> inSetting(own, key, name).stream()));
        Stream<Endpoint> logged = Stream.concat(listings.registration(id).stream().flatMap(last -> last.endpoints().stream()),
            listings.seat(id).stream().flatMap(seat -> seat.endpoints().stream()));
        return Stream.concat(configured, logged).filter(one -> one.name().equalsIgnoreCase(name) && hasHost(one)).findFirst();
    }

    /** The names of all listeners of the voters, beginning with {@link #listener}. */
    List<String> listeners() {
        return listeners;
    }

    /** The names of a controller's listeners; empty if they are unknown. */
    List<String> listenersOf(int id) {
        List<String> names = machines.settings(id).map(own -> own.list(NAMES)).filter(known -> !known.isEmpty())
            .orElseGet(() -> listings.registration(id).stream().flatMap(last -> last.endpoints().stream()).map(Endpoint::name)
                .toList());
        return names.stream().map(name -> name.toUpperCase(Locale.ROOT)).toList();
    }

    /** The listener on which a node calls the controllers; empty if there are several, and the files do not show which. */
    Optional<String> listenerUsedBy(int id) {
        if (listeners.size() == 1) {
            return Optional.of(listener);
        }
        if (machines.settings(id).isEmpty()) {
            return listings.controllers().contains(id) ? Optional.of(listener) : Optional.empty();
        }
        return listenersOf(id).stream().findFirst().filter(listeners::contains);
    }

    /** The controllers that a node's bootstrap servers name; empty if one of them may be an alias, and no voter is among them. */
    List<Integer> named(ServerSettings settings) {
        Set<Integer> known = new TreeSet<>();
        boolean isWhole = true;
        for (String server : settings.controllers()) {
            List<Integer> there = controllersAt.computeIfAbsent(server, this::findControllersAt);
            known.addAll(there);
            isWhole &= !there.isEmpty();
        }
        return isWhole || !Collections.disjoint(known, listings.voters()) ? List.copyOf(known) : List.of();
    }

    /** Those that listen at an address, or else the former controllers that did. */
    private List<Integer> findControllersAt(String server) {
        Predicate<Endpoint> isThere = address -> KafkaTools.hostAndPort(address).equalsIgnoreCase(server);
        List<Integer> present = Ids.those(Ids.union(listings.controllers(), machines.ids()),
            id -> listeners.stream().flatMap(name -> of(id, name).stream()).anyMatch(isThere));
        return !present.isEmpty() ? present : Ids.those(Ids.minus(listings.controllers(), listings.voters()),
            id -> listings.addresses(id).stream().anyMatch(isThere));
    }

    /** Whether all bootstrap servers are known addresses of controllers, and none is that of a voter today. */
    boolean namesNoVoter(ServerSettings settings) {
        List<String> known = listings.controllers().stream().flatMap(id -> listings.addresses(id).stream()
            .filter(address -> !listings.voters().contains(id) || address.name().equalsIgnoreCase(listener)
                && isOutdated(id, address))).map(KafkaTools::hostAndPort).toList();
        Optional<String> own = advertised(settings).map(KafkaTools::hostAndPort);
        List<String> asked = settings.controllers().stream().filter(address -> !own.equals(Optional.of(address))).toList();
        return !asked.isEmpty() && known.containsAll(asked)
            && Collections.disjoint(named(settings), listings.voters());
    }

    /** The static voters whose addresses are out of date in a node's list. */
    List<Integer> misplacedBy(int node) {
        return listings.voters().stream().filter(id -> listed(id, node).filter(old -> isOutdated(id, old)).isPresent()).toList();
    }

    /** The value of {@code --voters} for a recovery of another history. It has the addresses that are unknown there. */
    String asVoters(List<Integer> ids, Addresses recovered) {
        return ids.stream().map(id -> id + of(id)
            .filter(now -> !recovered.recorded(id).or(() -> recovered.registered(id)).equals(Optional.of(now)))
            .map(now -> "=" + KafkaTools.hostAndPort(now)).orElse("")).collect(Collectors.joining(","));
    }
}
