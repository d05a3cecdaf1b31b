package kraftaudit.audit.remedy.members;

import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.history.QuorumSigns;
import kraftaudit.audit.facts.nodes.ClusterEnd;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.settings.ClusterSettings;
import kraftaudit.audit.facts.settings.Refusal;
import kraftaudit.audit.facts.settings.Releases;
import kraftaudit.reader.event.Endpoint;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.identity.QuorumState;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.settings.Behaviour;
import kraftaudit.replay.account.nodes.NodeEnd;
import kraftaudit.replay.account.nodes.NodeSigns;
import kraftaudit.replay.cluster.Broker;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.plan.crash.Liveness;
import kraftaudit.replay.plan.members.Ids;
import kraftaudit.replay.plan.members.Member;
import kraftaudit.replay.plan.members.Member.Disk;
import kraftaudit.replay.plan.members.Member.Log;
import kraftaudit.replay.plan.members.Member.Process;
import kraftaudit.replay.plan.members.Member.Role;
import kraftaudit.replay.plan.members.Member.Trait;
import kraftaudit.replay.plan.members.Quorum;
import kraftaudit.replay.plan.members.Quorum.Ability;
import kraftaudit.replay.plan.members.Quorum.Phase;
import kraftaudit.replay.state.Brokers;
import kraftaudit.replay.state.Kind;

/** Makes the model of the quorum from the voters record, the registrations, the disks, the settings and the text logs. */
final class MemberFacts {
    static final String AUTO_JOIN = "controller.quorum.auto.join.enable";
    /** A follower fetches twice a second. */
    private static final long FOLLOWS_MS = 3_000;
    /** Copies of running nodes are taken one after the other. */
    private static final long CURRENT_MS = 30_000;
    /** A copy that is older than this belongs to an earlier capture, and does not show that its node works today. */
    private static final long SAME_CAPTURE_MS = 300_000;
    /** 3.9-IV0, which kraft.version 1 needs. */
    private static final int DYNAMIC_LEVEL = 21;
    /** 4.4-IV2, which has the record that unregisters a controller. */
    private static final int UNREGISTER_LEVEL = 33;

    private final Analysis analysis;
    private final Listings listings;
    private final Machines machines;
    private final LastLines lines;
    private final Addresses addresses;
    private final OtherClusterIds otherIds;
    private final List<Integer> voters;

    MemberFacts(Analysis analysis, Listings listings, Machines machines, LastLines lines, Addresses addresses,
        OtherClusterIds otherIds) {
        this.analysis = analysis;
        this.otherIds = otherIds;
        this.listings = listings;
        this.machines = machines;
        this.lines = lines;
        this.addresses = addresses;
        voters = listings.voters();
    }

    /** Empty if the voters are unknown, and for a new cluster that only has to be started. */
    Optional<Quorum> quorum() {
        if (analysis.last().offset() < 0) {
            return neverFormed();
        }
        if (voters.isEmpty() || voters.get(0) < 0 || !listings.isDynamic() && !QuorumSigns.isStatic(analysis.cluster())) {
            return Optional.empty();
        }
        List<Integer> ids = Ids.union(Ids.union(voters, machines.ids()), Nodes.of(analysis).brokers());
        Optional<Integer> leader = ClusterEnd.of(analysis).nodes().stream().filter(node -> node.vote() == NodeEnd.Vote.LEADS)
            .map(NodeEnd::id).findFirst().or(() -> listings.lastElection().map(Event.LeaderChange::leaderId));
        Quorum quorum = new Quorum(listings.isDynamic(), abilities(), Phase.NOT_SHOWN, voters,
            Ids.common(listings.committed(), ids), leader, ids.stream().map(this::member).toList());
        Phase phase = phase(quorum);
        if (phase == Phase.LEADERLESS) {
            // Only a log that grows shows which of two twins runs.
            quorum = quorum.changing(quorum.ids(member -> member.has(Trait.TWIN) && member.isRunning()),
                member -> member.with(Process.UNKNOWN));
        }
        // Without a leader, the longest copy need not be the longest log.
        return Optional.of(quorum.with(phase).changing(quorum.ids(member -> member.log() == Log.CAUGHT_UP
            && (phase == Phase.LEADERLESS || !member.isRunning())), member -> member.with(Log.BEHIND)));
    }

    private Optional<Quorum> neverFormed() {
        List<Member> controllers = machines.ids().stream().map(this::member).filter(Member::isController)
            .map(member -> member.with(Disk.OWN)).toList();
        List<Integer> ids = controllers.stream().map(Member::id).toList();
        if (!FirstFormat.electsNobody(machines, ids)) {
            return Optional.empty();
        }
        return Optional.of(new Quorum(true, Set.of(), Phase.NEVER_FORMED, ids, ids, Optional.empty(), controllers));
    }

    private Set<Ability> abilities() {
        List<Releases> releases = voters.stream().filter(id -> machines.of(id).isPresent()
            || listings.registration(id).isPresent())
            .map(id -> Releases.of(analysis, id)).toList();
        Predicate<Behaviour> all = behaviour -> !releases.isEmpty()
            && releases.stream().allMatch(own -> own.certainly(behaviour));
        int level = Releases.levels(analysis).getOrDefault(LogState.METADATA_VERSION, 0);
        Map<Ability, Boolean> abilities = Map.of(
            Ability.IGNORES_STORED_VOTERS, all.test(Behaviour.IGNORES_STORED_VOTERS),
            Ability.UPDATES_ADDRESSES, all.test(Behaviour.UPDATES_VOTER_ADDRESSES),
            Ability.BECOMES_DYNAMIC, all.test(Behaviour.MAKES_QUORUM_DYNAMIC) && level >= DYNAMIC_LEVEL,
            Ability.UNREGISTERS, level >= UNREGISTER_LEVEL);
        return abilities.keySet().stream().filter(abilities::get).collect(Collectors.toSet());
    }

    private Phase phase(Quorum quorum) {
        if (analysis.cluster().conflict() && !machines.onlyTwinsDiverge()) {
            return Phase.SPLIT;
        }
        List<Integer> campaigning = QuorumSigns.atEnd(analysis).campaigning();
        List<Integer> mayFollow = quorum.voters(voter -> !voter.isAway() && voter.log() != Log.EMPTY
            && (voter.disk() == Disk.OWN || voter.disk() == Disk.NOT_COPIED)
            && !campaigning.contains(voter.id()) && !lines.seeksLeader(voter.id()));
        if (mayFollow.size() < Quorum.majorityOf(voters) || analysis.cluster().options().stopped()) {
            return Phase.LEADERLESS;
        }
        return quorum.leader().filter(mayFollow::contains).isPresent() ? Phase.LED : Phase.NOT_SHOWN;
    }

    private Member member(int id) {
        Optional<Machine> machine = machines.of(id);
        Optional<ServerSettings> settings = machines.settings(id);
        Role role = role(id, settings);
        Disk disk = machine.map(own -> disk(id, own, role)).orElse(Disk.NOT_COPIED);
        Log log = machine.map(own -> log(id, own)).orElse(Log.BEHIND);
        // An empty node with another cluster id is stopped for the repair of that id, which comes before any other start.
        boolean takesId = otherIds.includes(id) && disk != Disk.FOREIGN && analysis.last().offset() >= 0;
        Process process = takesId ? Process.DOWN : process(id, log);
        Set<Trait> traits = traits(id, role, disk, settings);
        if (listings.isDynamic() || analysis.last().offset() < 0) {
            return new Member(id, role, process, disk, log, startedWith(id).map(addresses::named).orElse(List.of()),
                settings.map(addresses::named).orElse(List.of()), traits);
        }
        Optional<List<Integer>> stored = machine.flatMap(Machine::quorumState)
            .map(state -> Ids.union(state.currentVoters(), List.of())).filter(ids -> !ids.isEmpty());
        List<Integer> presumed = role == Role.BROKER || voters.contains(id) ? voters : List.of();
        List<Integer> configured = settings.filter(own -> own.wholeValue(Addresses.VOTERS).isPresent())
            .map(own -> Ids.union(own.voterIds(), List.of())).filter(ids -> !ids.isEmpty()).or(() -> stored).orElse(presumed);
        if (traits.contains(Trait.OTHER_KIND)) {
            configured = List.of();
        }
        boolean hasNeverRun = log == Log.EMPTY && process != Process.RUNNING;
        return new Member(id, role, process, disk, log, stored.orElse(hasNeverRun ? List.of() : configured), configured, traits);
    }

    /** A text log can be that of an earlier process than the one that has registered last. */
    private Optional<ServerSettings> startedWith(int id) {
        List<String> logged = lines.incarnations(id);
        boolean isOfEarlierProcess = !logged.isEmpty() && analysis.entitiesAtEnd(Kind.BROKER)
            .anyMatch(broker -> broker.nodeId() == id && !logged.contains(broker.value(Brokers.INCARNATION).toString()));
        return isOfEarlierProcess ? Optional.empty() : lines.startedWith(id);
    }

    private Role role(int id, Optional<ServerSettings> settings) {
        Optional<ServerSettings> withRoles = settings.filter(own -> own.isBroker() || own.isController());
        Nodes nodes = Nodes.of(machines.of(id).map(Machine::history).orElse(analysis));
        boolean listsItself = machines.of(id).flatMap(Machine::quorumState).filter(state -> state.currentVoters().contains(id))
            .isPresent() || machines.of(id).flatMap(Machine::initialVoters).filter(set -> set.hasId(id)).isPresent();
        boolean isController = voters.contains(id)
            || withRoles.map(ServerSettings::isController).orElse(listsItself || isControllerByMetadata(nodes, id));
        if (!isController) {
            return Role.BROKER;
        }
        return withRoles.map(ServerSettings::isBroker).orElse(nodes.brokers().contains(id)) ? Role.COMBINED : Role.CONTROLLER;
    }

    /** A combined node that has left a static quorum can only be a broker, although its controller stays registered. */
    private boolean isControllerByMetadata(Nodes nodes, int id) {
        return nodes.controllers().contains(id) && (listings.isDynamic() || !nodes.brokers().contains(id));
    }

    private boolean hasForeignRecords(int id, Machine machine) {
        return machine.history() != analysis || machines.followedTwin(id) || machines.followedStranger(id)
            || otherIds.hasData(id);
    }

    private Disk disk(int id, Machine machine, Role role) {
        if (hasForeignRecords(id, machine)) {
            return Disk.FOREIGN;
        }
        if (role == Role.BROKER) {
            return Disk.OWN;
        }
        if (machine.isBlank()) {
            return Disk.BLANK;
        }
        boolean isListed = listings.isDynamic() && listings.hasVoted(id, machine.directoryId());
        boolean hasStaticList = listings.isDynamic() && machines.settings(id).filter(own -> own.voterIds().contains(id))
            .isPresent();
        if (!machine.hasRecords() && !isListed && (machine.initialVoters().isPresent() || hasStaticList)) {
            return Disk.FOREIGN;
        }
        return listings.hasOtherDisk(id, machine) ? Disk.REPLACED : Disk.OWN;
    }

    private Log log(int id, Machine machine) {
        if (hasForeignRecords(id, machine) || !machine.hasRecords()) {
            return Log.EMPTY;
        }
        CopyHistory copy = machine.log().orElseThrow();
        if (UnsavedRecords.of(analysis, copy).isPresent()) {
            return Log.UNSAVED;
        }
        boolean isCurrent = copy.held().lastEpoch().equals(OptionalInt.of(analysis.last().epoch()))
            && (analysis.last().timestamp() - machine.copy().lastTime() <= CURRENT_MS || followedWhenCopied(id));
        return isCurrent ? Log.CAUGHT_UP : Log.BEHIND;
    }

    /** Whether a node's log ends early only because it was copied before the others, and nothing shows a failure since. */
    private boolean followedWhenCopied(int id) {
        Optional<Long> copied = machines.of(id).flatMap(Machine::collectedRunning);
        if (copied.isEmpty() || lines.isUnreachable(id, copied.get())) {
            return false;
        }
        long lastRecord = machines.of(id).orElseThrow().copy().lastTime();
        long age = analysis.last().timestamp() - lastRecord;
        return copied.get() - lastRecord <= FOLLOWS_MS && age > CURRENT_MS && age <= SAME_CAPTURE_MS;
    }

    private Process process(int id, Log log) {
        Optional<Machine> machine = machines.of(id);
        if (machine.isEmpty() && analysis.nodes().stream().anyMatch(copy -> copy.id() < 0
            || copy.id() == id && new Machine(copy, analysis).isUnread())) {
            // A copy that cannot be read, or does not name its node, can be that of a sound voter.
            return Process.UNKNOWN;
        }
        if (analysis.cluster().options().stopped()) {
            // That all nodes were stopped does not make one without a copy a missing one.
            return machine.isPresent() ? Process.DOWN : bySigns(id, log, NodeEnd.Vote.NOT_SHOWN);
        }
        if (machine.filter(own -> own.isBlank() || own.copy().id() != id).isPresent()) {
            // Kafka refuses a disk with another id, unless the settings have that id too.
            return machines.hasTakenId(id) ? Process.SILENT : Process.DOWN;
        }
        if (!machines.twinsOf(id).isEmpty()) {
            // Their text logs read as those of one node.
            return machines.isLive(machine.orElseThrow()) ? Process.RUNNING : Process.SILENT;
        }
        Optional<NodeEnd> end = ClusterEnd.of(machine.map(Machine::history).orElse(analysis)).nodes().stream()
            .filter(node -> node.id() == id).findFirst();
        if (end.filter(node -> votesWhileFenced(node, log)).isPresent()) {
            return Process.RUNNING;
        }
        boolean complains = analysis.replicas().states().signs(id).filter(signs -> signs.has(NodeSigns.Sign.KEEPS_COMPLAINING))
            .isPresent();
        if (end.filter(node -> node.broker() == Broker.Phase.FENCED && lines.goesOnAfter(id, node.since())).isPresent()
            && (end.get().state() == NodeEnd.State.DOWN || complains && log != Log.CAUGHT_UP)) {
            return Process.SILENT;
        }
        return switch (end.map(NodeEnd::state).orElse(NodeEnd.State.NOT_SHOWN)) {
            case DOWN, FAILED_START, HALTED, NO_LOG -> Process.DOWN;
            case UNHEARD, UNANSWERED, PERHAPS_DOWN, BEHIND -> Process.SILENT;
            case UP, STARTING, PERHAPS_STARTING, WAITING, NOT_SHOWN -> bySigns(id, log, end.map(NodeEnd::vote)
                .orElse(NodeEnd.Vote.NOT_SHOWN));
        };
    }

    /** A node whose broker is fenced looks down, but its controller can go on following. */
    private boolean votesWhileFenced(NodeEnd node, Log log) {
        long lastRecord = machines.of(node.id()).map(own -> own.copy().lastTime()).orElse(-1L);
        boolean saidStopped = analysis.replicas().states().signs(node.id())
            .filter(signs -> signs.has(NodeSigns.Sign.SAID_STOPPED))
            .isPresent();
        return node.broker() == Broker.Phase.FENCED && log == Log.CAUGHT_UP && !saidStopped && node.since() > 0
            && lastRecord - node.since() > FOLLOWS_MS && analysis.last().timestamp() - lastRecord <= FOLLOWS_MS;
    }

    /** For a node whose own files show no end of its process. */
    private Process bySigns(int id, Log log, NodeEnd.Vote vote) {
        Optional<Machine> machine = machines.of(id);
        boolean seenRunning = analysis.replicas().liveness(id) == Liveness.RUNNING || lines.seeksLeader(id);
        long lastSign = Math.max(machine.map(own -> own.copy().lastTime()).orElse(-1L), lines.lastLine(id));
        lastSign = Math.max(lastSign, listings.registration(id).map(last -> last.at().timestamp()).orElse(-1L));
        lastSign = Math.max(lastSign, analysis.health().lastUnfenced(id));
        if (vote == NodeEnd.Vote.LEADS) {
            lastSign = Math.max(lastSign, analysis.last().timestamp());
        }
        if (vote == NodeEnd.Vote.STUCK || !seenRunning && lines.isUnreachable(id, lastSign + FOLLOWS_MS)) {
            return Process.SILENT;
        }
        if (vote == NodeEnd.Vote.NOT_SHOWN) {
            return followedWhenCopied(id) ? Process.RUNNING : Process.UNKNOWN;
        }
        boolean takesPart = vote == NodeEnd.Vote.LEADS || vote == NodeEnd.Vote.FOLLOWS || log == Log.CAUGHT_UP;
        return takesPart || seenRunning || lines.logsUntilTheEnd(id) ? Process.RUNNING : Process.UNKNOWN;
    }

    /** Before dynamic quorums, a voter ignores the epoch of a candidate that is not in its list. */
    private boolean isAheadInVain(Machine machine) {
        return !listings.isDynamic()
            && machine.quorumState().filter(state -> state.leaderEpoch() > analysis.last().epoch()).isPresent()
            && !Releases.of(analysis, machine.copy().id()).certainly(Behaviour.HAS_DYNAMIC_QUORUM);
    }

    /** Whether another voter has it as the leader of the newest epoch. Without a majority, a pre-vote never ends that epoch. */
    private boolean isTakenForLeader(int id) {
        return Ids.minus(voters, List.of(id)).stream().flatMap(other -> machines.of(other).flatMap(Machine::quorumState).stream())
            .max(Comparator.comparingInt(QuorumState::leaderEpoch)).filter(state -> state.leaderId().equals(OptionalInt.of(id)))
            .isPresent();
    }

    private boolean mayHoldMessages(int id) {
        return Nodes.of(analysis).brokers().contains(id) && analysis.end().filter(end -> end.count(Kind.TOPIC) > 0).isPresent();
    }

    private boolean lacksListener(int id) {
        List<String> own = addresses.listenersOf(id);
        return !own.isEmpty() && addresses.listeners().size() > 1 && Nodes.of(analysis).brokers().stream()
            .anyMatch(broker -> !own.containsAll(addresses.listenerUsedBy(broker).map(List::of).orElse(addresses.listeners())));
    }

    private Set<Trait> traits(int id, Role role, Disk disk, Optional<ServerSettings> settings) {
        Optional<Machine> machine = machines.of(id);
        boolean isVoter = voters.contains(id);
        boolean isController = role != Role.BROKER;
        boolean autoJoin = isController && settings.flatMap(own -> own.value(AUTO_JOIN))
            .filter("true"::equalsIgnoreCase).isPresent() && Releases.of(analysis, id).possibly(Behaviour.JOINS_BY_ITSELF);
        Optional<Endpoint> old = addresses.recorded(id).filter(recorded -> disk == Disk.OWN && voters.size() > 1
            && addresses.isOutdated(id, recorded));
        boolean keepsPort = old.map(Endpoint::port).equals(addresses.of(id).map(Endpoint::port));
        Map<Trait, Boolean> traits = new EnumMap<>(Trait.class);
        traits.put(Trait.TWIN, !machines.twinsOf(id).isEmpty());
        traits.put(Trait.CLONE, isController && machines.originalOf(id).isPresent());
        traits.put(Trait.OTHER_ID, machines.hasWrongId(id));
        traits.put(Trait.HAS_REPLICAS, machine.filter(own -> own.copy().hasFolders()).isPresent()
            && machines.originalOf(id).isEmpty() && Nodes.of(analysis).brokers().contains(id));
        traits.put(Trait.EPOCH_AHEAD, isController && !isVoter && machine.filter(this::isAheadInVain).isPresent());
        traits.put(Trait.DYNAMIC_FORMAT, isController && disk == Disk.OWN && !listings.isDynamic()
            && analysis.last().offset() >= 0 && machine.filter(Machine::startsDynamic).isPresent());
        traits.put(Trait.FORGOT_LEADING, machine.filter(own -> !own.hasRecords()).isPresent() && isTakenForLeader(id));
        traits.put(Trait.LONG_TAIL, disk != Disk.FOREIGN
            && machine.filter(own -> own.logEnd() > analysis.last().offset() + 1).isPresent());
        traits.put(Trait.CUT_OFF, isVoter && lines.isCutOff(id, voters));
        traits.put(Trait.PRESUMED_RUNNING, analysis.replicas().liveness(id) != Liveness.RUNNING);
        traits.put(Trait.UNGATED, mayHoldMessages(id) && !analysis.replicas().liveness(id).mayBeDown());
        traits.put(Trait.AUTO_JOIN, autoJoin);
        traits.put(Trait.REJOINED, autoJoin && listings.cameStraightBack(id));
        traits.put(Trait.FORMER_VOTER, isController && !isVoter && listings.hasVoted(id, machine.flatMap(Machine::directoryId)));
        traits.put(Trait.LEADS_WITHOUT_VOTE, isController && !isVoter && new LastLeader(analysis).goesOnWithoutVote(id));
        traits.put(Trait.REGISTERED, listings.registration(id).isPresent());
        traits.put(Trait.NEW_PORT, old.isPresent() && !keepsPort);
        traits.put(Trait.NEW_HOST, old.isPresent() && keepsPort);
        // A controller whose registration has timed out never sends it again, and Kafka's tools cannot find it when it leads.
        boolean hasNotRegistered = isController && machine.isPresent() && listings.lacksRegistration(id);
        traits.put(Trait.NEEDS_RESTART, hasNotRegistered || addresses.hasRegisteredAnother(id) && !lines.seeksLeader(id));
        traits.put(Trait.LOOPBACK, isController && addresses.advertisesLoopback(id));
        traits.put(Trait.BORROWED_ADDRESS, isController && addresses.lenderOf(id).isPresent());
        traits.put(Trait.DEAD_ADDRESS, isController && addresses.advertisesDeadAddress(id));
        traits.put(Trait.LACKS_LISTENER, isController && lacksListener(id));
        traits.put(Trait.UNAUTHORIZED, isController && !isVoter && lines.wasRefused(id));
        traits.put(Trait.UNNAMED, addresses.configured(id).filter(own -> !Addresses.hasHost(own)).isPresent());
        settings.ifPresent(own -> {
            boolean hasOnlyServers = own.values().getOrDefault(Addresses.VOTERS, "").isEmpty()
                && !own.list(Addresses.SERVERS).isEmpty();
            traits.put(Trait.NO_ROLE, isVoter && own.isBroker() && !own.isController());
            boolean runsWithList = process(id, Log.BEHIND) == Process.RUNNING
                && machine.flatMap(Machine::quorumState).filter(state -> state.currentVoters().contains(id)).isPresent();
            traits.put(Trait.OTHER_KIND, listings.isDynamic() ? !own.voterIds().isEmpty()
                : hasOnlyServers && !voters.isEmpty() && !runsWithList);
            boolean isRefused = Optional.ofNullable(ClusterSettings.of(analysis).byId().get(id)).stream()
                .flatMap(node -> node.acceptance().refusals().stream())
                // A node that runs gets what its file lacks from elsewhere.
                .filter(refusal -> refusal.kind() != Refusal.Kind.MISSING || process(id, Log.BEHIND) == Process.DOWN)
                .anyMatch(refusal -> List.of(Addresses.VOTERS, Addresses.SERVERS).contains(refusal.key()));
            traits.put(Trait.REFUSED, isRefused);
            traits.put(Trait.WRONG_ADDRESSES, ControllerPorts.missedBy(analysis, own).isPresent()
                || (listings.isDynamic() ? !isVoter && addresses.namesNoVoter(own) : !addresses.misplacedBy(id).isEmpty()));
        });
        return traits.keySet().stream().filter(traits::get).collect(Collectors.toSet());
    }
}
