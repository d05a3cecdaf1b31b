package kraftaudit.audit.members;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import kraftaudit.audit.English;
import kraftaudit.audit.advice.Action;
import kraftaudit.audit.advice.Action.Type;
import kraftaudit.audit.advice.KafkaCommand;
import kraftaudit.audit.advice.Purpose;
import kraftaudit.audit.quote.Quote;
import kraftaudit.audit.tools.KafkaTools;
import kraftaudit.audit.words.Names;
import kraftaudit.reader.event.Endpoint;
import kraftaudit.reader.event.Voter;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.replay.members.Ids;
import kraftaudit.replay.members.Member;
import kraftaudit.replay.members.Member.Disk;
import kraftaudit.replay.members.Member.Log;
import kraftaudit.replay.members.Member.Process;
import kraftaudit.replay.members.Member.Role;
import kraftaudit.replay.members.Member.Trait;
import kraftaudit.replay.members.Move;
import kraftaudit.replay.members.Move.Kind;
import kraftaudit.replay.members.Quorum;
import kraftaudit.replay.members.Quorum.Phase;
import kraftaudit.replay.members.Route;

/** Turns the moves of a route into the actions of a plan, with their words and commands. */
final class RouteSteps {
    private static final String OUTAGE = " The quorum has no leader meanwhile.";
    private static final Set<Kind> URGENT = Set.of(Kind.SAVE, Kind.STOP_TWIN, Kind.STOP, Kind.VERIFY, Kind.VERIFY_DISK,
        Kind.VERIFY_PROCESS);

    private final Members members;
    private final Route route;
    private final KafkaTools tools;
    /** The addresses that the operator has given, and those that earlier steps have put back. */
    private final Map<Integer, Endpoint> chosen;
    private final List<Action> actions = new ArrayList<>();
    private Type slot = Type.CHECK;
    private boolean hasElected;

    private RouteSteps(Members members, Route route, Map<Integer, Endpoint> given) {
        this.members = members;
        this.route = route;
        tools = new KafkaTools(members.analysis());
        chosen = new HashMap<>(given);
    }

    static List<Action> of(Members members, Route route, Map<Integer, Endpoint> given) {
        RouteSteps steps = new RouteSteps(members, route, given);
        route.moves().forEach(steps::add);
        return List.copyOf(steps.actions);
    }

    /** What averts a danger comes first in a plan, what prepares an election before its starts, and the rest after them. */
    private void add(Move move) {
        if (move.kind() == Kind.AWAIT && slot != Type.ADMINISTER) {
            slot = Type.ADMINISTER;
            hasElected = true;
        } else if (!URGENT.contains(move.kind()) && slot == Type.CHECK) {
            slot = Type.RECOVER_QUORUM;
        }
        if (move.kind() == Kind.START && slot != Type.ADMINISTER) {
            // It merges with the starts of other diagnoses, and so comes after a repair.
            actions.add(Action.start(move.nodes()).about(new Purpose.Membership(Type.START)));
        } else {
            worded(move).forEach(action -> actions.add(action.purpose() instanceof Purpose.Recovery ? action
                : action.about(new Purpose.Membership(slot))));
        }
        if (move.kind() == Kind.VERIFY) {
            slot = Type.ADMINISTER;
        }
    }

    private List<Action> worded(Move move) {
        String who = name(move, move.nodes());
        Member member = move.member();
        return switch (move.kind()) {
            case VERIFY -> List.of(describing(move, Type.CHECK, "Check that the quorum has a leader, that its "
                + (move.before().voters().size() == 1 ? "only voter is" : "voters are") + " still "
                + English.and(move.before().voters()) + ", and that " + caughtUp(move)
                + ". If not, stop here and ask again with new copies."));
            case VERIFY_PROCESS -> List.of(Action.of(Type.CHECK, move.nodes(), "Check that Kafka is running on " + who
                + ". If not, stop here and ask again with --stopped=IDS."));
            case AWAIT -> List.of(await(move));
            case OUTGROW -> List.of(outgrow(move));
            case AWAIT_JOIN -> List.of(describing(move, Type.WAIT, "Wait until auto-join has made " + who + " a voter."));
            case VERIFY_DISK -> List.of(verifyDisk(move));
            case STOP_TWIN -> move.nodes().stream()
                .flatMap(id -> members.machines().twinsOf(id).stream().map(twin -> stopTwin(id, twin))).toList();
            case STOP -> List.of(stop(move));
            case SAVE -> each(move, one -> Action.of(Type.SAVE, "Copy the metadata log of %s, and keep the copy.".formatted(who))
                .run(new FileCommands(members, one).save()));
            case SET_ASIDE -> List.of(setAside(move));
            case CONFIGURE -> each(move, one -> configure(move, one));
            case RESTORE_ADDRESS -> List.of(restoreAddress(move));
            case REWRITE_STATE -> each(move, one -> Action.of(Type.REPAIR_FILES, "On " + who + ", while it is stopped: Put "
                + "the new voters into quorum-state, or Kafka refuses to start.")
                .run(new FileCommands(members, one).rewriteState()));
            case FORMAT, FORMAT_FIRST -> List.of(format(move));
            case START -> List.of(Action.of(hasElected ? Type.START_LAST : Type.START, move.nodes(), "Start " + who
                + (member.process() == Process.DOWN ? "." : ", or bring it back if it is frozen or cut off.")));
            case BRING_BACK -> List.of(Action.of(Type.CHECK, move.nodes(), "On " + who + ": If Kafka is frozen or cut off, bring "
                + "it back. If it is down, do not start it yet. Ask again with --stopped=IDS for all nodes that are down, to "
                + "learn whether a start keeps every message."));
            case RESTART -> each(move, one -> restart(move, one));
            case ADD -> List.of(Action.of(Type.ADMINISTER, move.nodes(),
                "On " + who + ": Add it to the voters. If Kafka aborts that or times out, try again. If it then says that the "
                + "node is already a voter, the first try has worked."
                + (tools.securesControllers() ? " The file also needs a client's TLS or SASL settings, so use a copy." : ""))
                .run(tools.addController(via(move))));
            case REMOVE -> List.of(remove(move));
            case UNREGISTER -> List.of(Action.of(Type.ADMINISTER, "Unregister " + who + ", so that it cannot block an upgrade.")
                .run(tools.viaQuorum("kafka-cluster.sh unregister-controller", via(move)).with("--id", member.id())));
            case LEAVE_OUT -> List.of(Action.of(Type.SHUT_DOWN, move.nodes(),
                "Leave " + who + " stopped, and out of later audits. "
                + "Such a controller needs the steps of `kraft-audit plan --voters` before it may start."));
            case MAKE_DYNAMIC -> List.of(Action.of(Type.ADMINISTER, "Make the quorum dynamic. This cannot be undone. If Kafka "
                + "says that not all of the voters support it, try again: after an election or a start, a voter waits for "
                + "controller.quorum.fetch.timeout.ms before it tells the leader.")
                .run(tools.viaQuorum("kafka-features.sh", via(move)).then("upgrade --feature kraft.version=1")));
            case RECOVER -> List.of(recover(move));
        };
    }

    /** One action for all nodes of a move that get the same words and commands. */
    private List<Action> each(Move move, Function<Member, Action> action) {
        Map<Action, List<Integer>> alike = move.nodes().stream()
            .collect(Collectors.groupingBy(id -> action.apply(move.before().member(id)), LinkedHashMap::new,
            Collectors.toList()));
        if (alike.size() == 1) {
            return alike.keySet().stream().map(one -> one.on(move.nodes())).toList();
        }
        return alike.values().stream().map(some -> new Move(move.kind(), some, move.list(), move.interrupts(), move.before()))
            .flatMap(part -> worded(part).stream()).toList();
    }

    private String name(Move move, List<Integer> ids) {
        return members.name(move.before(), ids);
    }

    private Optional<Endpoint> address(int id) {
        return Optional.ofNullable(chosen.get(id)).or(() -> members.addresses().of(id));
    }

    /** A voter that works before and after a move, and if possible one that stays. */
    private Optional<Endpoint> via(Move move) {
        Quorum after = move.after();
        return after.voters(voter -> voter.isRunning() && voter.log() == Log.CAUGHT_UP).stream().map(after::member)
            .sorted(Comparator.comparing((Member voter) -> !move.before().working().contains(voter.id()))
                .thenComparing(voter -> !route.target().voters().contains(voter.id())))
            .flatMap(voter -> present(voter).stream()).findFirst();
    }

    private Optional<Endpoint> present(Member voter) {
        if (voter.hasMoved() && voter.has(Trait.NEEDS_RESTART)) {
            return members.addresses().recorded(voter.id());
        }
        return voter.has(Trait.MOVING) ? members.addresses().of(voter.id()) : address(voter.id());
    }

    private String caughtUp(Move move) {
        return name(move, move.nodes()) + Names.verb(move.nodes().size(), "has", "have") + " caught up";
    }

    private Action await(Move move) {
        Quorum before = move.before();
        String leader = before.phase() == Phase.LED && move.nodes().size() == 1 ? "" : "the quorum has a leader, and ";
        String outcome = before.voters().equals(before.committed()) ? ""
            : " If the voters are then not " + English.and(before.voters()) + ", stop here and take new copies.";
        return describing(move, Type.WAIT, "Wait until " + leader + caughtUp(move) + "." + registration(move) + outcome);
    }

    private Action outgrow(Move move) {
        long end = move.nodes().stream().flatMap(id -> members.machines().of(id).stream()).mapToLong(Machine::logEnd).max()
            .orElseThrow();
        return describing(move, Type.WAIT, "Wait until the leader's LogEndOffset is above " + end + ". A node that has truncated "
            + "its log can miss a voter change before that.").on(move.before().working());
    }

    /** A controller sends its registration only once. If the leader stops just then, the tools never find that controller. */
    private String registration(Move move) {
        Member member = move.member();
        boolean isNew = move.nodes().size() == 1 && !member.has(Trait.REGISTERED) && !move.before().isVoter(member);
        if (!isNew || move.before().isDynamic() || !member.isController() || !tools.reachesControllers()) {
            return "";
        }
        return " Its server.log also has to say \"Our registration has been persisted\".";
    }

    private Action describing(Move move, Type type, String text) {
        boolean hasBroker = !move.after().ids(node -> node.role() != Role.CONTROLLER && !node.isAway()
            && !node.has(Trait.WRONG_ADDRESSES) && !node.inForce().isEmpty()).isEmpty();
        boolean isLeaderHidden = move.before().leader().flatMap(move.before()::find).filter(this::isHidden).isPresent();
        if (tools.reachesControllers() ? isLeaderHidden : !hasBroker) {
            return Action.of(type, move.nodes(), text + " Kafka's tools cannot ask this quorum now, so look at the controllers' "
                + "raft-metrics (current-leader and log-end-offset).");
        }
        return Action.of(type, move.nodes(), text).run(tools.viaQuorum(KafkaTools.QUORUM, via(move))
            .then("describe --replication"));
    }

    /**
     * The tools look for the leader where it has registered. It needs its own entry in the static list to register, and can have
     * failed to at the address that the voters record already has.
     */
    private boolean isHidden(Member leader) {
        Addresses addresses = members.addresses();
        boolean hasLeftAddress = leader.has(Trait.WRONG_ADDRESSES)
            || leader.has(Trait.NEEDS_RESTART) && addresses.recorded(leader.id()).equals(addresses.configured(leader.id()));
        return leader.isHidden() && leader.isRunning() || hasLeftAddress && addresses.hasRegisteredAnother(leader.id());
    }

    private Action verifyDisk(Move move) {
        List<String> ids = move.nodes().stream().flatMap(id -> members.listings().seat(id).stream())
            .map(voter -> voter.directoryId().toString()).toList();
        Action check = Action.of(Type.CHECK, move.nodes(), "On " + name(move, move.nodes()) + ": Check that the metadata log is "
            + "still there" + (ids.isEmpty() ? "" : " (directory.id " + English.and(ids) + ")")
            + ". If it is gone for good, stop here. This command then gives the way on, and takes a replacement as "
            + "ID=HOST:PORT.");
        List<Integer> rest = Ids.minus(route.target().voters(), move.nodes());
        return check.tool("plan", "--voters " + new Purpose.Recovery(rest).ids());
    }

    private Action stopTwin(int id, Machine twin) {
        return Action.of(Type.SHUT_DOWN, "Stop the other node " + id + twin.address().filter(Addresses::hasHost)
            .map(own -> ", at " + KafkaTools.hostAndPort(own)).orElse("") + " (copied as " + twin.label()
            + "). Keep its disk, but never start Kafka from it again, and leave it out of later audits. From here on, node "
            + id + " means the machine of " + members.machines().of(id).orElseThrow().label() + ".");
    }

    private Action stop(Move move) {
        String who = name(move, move.nodes());
        boolean areDown = move.before().ids(member -> member.process() == Process.DOWN).containsAll(move.nodes());
        String them = move.nodes().size() == 1 ? "it" : "them";
        return Action.of(Type.SHUT_DOWN, move.nodes(), (areDown ? "Keep " + who + " stopped" : "Stop " + who)
            + ", and make sure that nothing restarts " + them + "." + (move.interrupts() ? OUTAGE : ""));
    }

    private Action setAside(Move move) {
        FileCommands files = new FileCommands(members, move.member());
        String what = files.movesPartitions() ? "Move everything out of its log directories. Its partitions are not this node's "
            + "in the cluster that it joins, so their messages stay only in OLD." : "Move its metadata aside.";
        return Action.of(Type.REPAIR_FILES, move.nodes(), "On " + name(move, move.nodes()) + ", while it is stopped: " + what)
            .run(files.setAside());
    }

    private Action configure(Move move, Member member) {
        boolean isLast = route.moves().stream().dropWhile(other -> other.before() != move.before())
            .noneMatch(later -> Set.of(Kind.START, Kind.RESTART, Kind.ADD).contains(later.kind()));
        return setting(move, isLast ? "Put this into server.properties, for the next start." : "Put this into server.properties.",
            SettingLines.of(members, move, member, this::address));
    }

    private Action setting(Move move, String text, SettingLines change) {
        return new Action(Type.CHANGE_SETTING, move.nodes(), ("On " + name(move, move.nodes()) + ": " + text + " "
            + String.join(" ", change.remarks())).strip(), change.lines(), List.of());
    }

    private Action restoreAddress(Move move) {
        Member member = move.member();
        if (member.has(Trait.NEW_PORT)) {
            Optional<Endpoint> old = members.addresses().recorded(member.id());
            chosen.put(member.id(), old.orElseThrow());
            return setting(move, "Put back the address that the voters record has. Only a leader can record a new one.",
                SettingLines.at(members, member, old));
        }
        List<String> aliases = move.nodes().stream().map(id -> members.addresses().recorded(id).orElseThrow().host() + " to "
            + address(id).map(Endpoint::host).orElse("node " + id)).toList();
        return Action.of(Type.CHANGE_SETTING, "Make the old names lead to the new hosts, on all nodes (with DNS or /etc/hosts): "
            + English.and(aliases) + ". Keep that as long as the voters record has the old names. If you cannot, `kraft-audit "
            + "recover` writes the new ones into the log.");
    }

    private Action format(Move move) {
        List<String> clusterIds = members.analysis().cluster().clusterIds();
        KafkaCommand command = KafkaTools.format(clusterIds.size() == 1 ? Optional.of(clusterIds.get(0)) : Optional.empty());
        String text = "Format the log directory.";
        if (move.kind() == Kind.FORMAT_FIRST) {
            command = command.then("--standalone");
            text = "Format it as the first voter. Repeat any --add-scram or --feature options of the first format.";
        } else if (move.before().isDynamic() && move.member().isController()) {
            command = command.then("--no-initial-controllers");
        }
        if (members.machines().of(move.member().id()).filter(Machine::isBlank).isPresent()) {
            text = "If its disk is only not mounted, mount it and repeat the audit. Otherwise format the log directory.";
        }
        return Action.of(Type.REPAIR_FILES, move.nodes(), "On " + name(move, move.nodes()) + ": " + text).run(command);
    }

    private Action restart(Move move, Member member) {
        String who = name(move, move.nodes()) + (move.nodes().size() > 1 ? ", one at a time" : "");
        boolean servesPartitions = member.role() != Role.CONTROLLER && move.before().phase() == Phase.LED;
        String more = (servesPartitions ? " Go on when its replicas are back in sync." : "")
            + (move.interrupts() ? OUTAGE : "");
        if (!move.before().refusesStoredVoters(member)) {
            return Action.of(Type.RESTART, "Restart " + who + "." + more);
        }
        return Action.of(Type.REPAIR_IN_TURN, "On " + who + ": Stop Kafka, put the new voters into quorum-state with this "
            + "command, and start it again." + more).run(new FileCommands(members, member).rewriteState());
    }

    private Action remove(Move move) {
        int id = move.member().id();
        String who = name(move, move.nodes());
        Optional<String> disk = members.listings().seat(id).map(Voter::directoryId)
            .or(() -> members.machines().of(id).flatMap(Machine::directoryId)).map(DirectoryId::toString);
        boolean mayJoinAgain = !move.member().isAway() && members.mayHideAutoJoin(id);
        String first = !mayJoinAgain ? "" : "If " + who + " has " + MemberFacts.AUTO_JOIN
            + "=true, it would add itself again, so stop here and ask again with its server.properties. ";
        return Action.of(Type.ADMINISTER, first + "Remove " + (route.target().voters().contains(id) ? "the old entry of " : "")
            + who + " from the voters.").run(tools.viaQuorum(KafkaTools.QUORUM, via(move)).then("remove-controller")
            .with("--controller-id", id).with("--controller-directory-id", disk, KafkaCommand.Variable.DIRECTORY_ID));
    }

    /** A recovery needs the address of a voter unless the metadata has it. */
    private String forRecovery(int id) {
        Optional<Endpoint> known = members.addresses().recorded(id).or(() -> members.addresses().registered(id));
        return address(id).equals(known) || address(id).isEmpty() ? Integer.toString(id)
            : id + "=" + KafkaTools.hostAndPort(address(id).get());
    }

    /** The log of a running node can have grown until it was stopped, and a twin has to be left out. */
    private static boolean outdatesCopies(Move move) {
        boolean anyRan = move.nodes().stream().anyMatch(id -> move.before().member(id).process() != Process.DOWN);
        return move.kind() == Kind.STOP_TWIN || move.kind() == Kind.STOP && anyRan;
    }

    private Action recover(Move move) {
        Quorum quorum = move.before();
        List<Integer> clones = quorum.ids(member -> member.has(Trait.CLONE) && !quorum.isVoter(member));
        List<Integer> unfit = Ids.union(quorum.voters(voter -> voter.disk() == Disk.NOT_COPIED), clones);
        List<Integer> voters = Ids.minus(move.list(), unfit).isEmpty() ? move.list() : Ids.minus(move.list(), unfit);
        List<Integer> gone = Ids.minus(quorum.voters(), quorum.holders());
        String copy = route.moves().stream().anyMatch(RouteSteps::outdatesCopies) ? "take new copies, and " : "";
        String text = "If the old __cluster_metadata-0 of " + name(move, gone) + " can still be found, repeat the audit with it. "
            + "Otherwise " + copy + "recover the quorum. This command changes nothing, and shows what may be lost.";
        if (!voters.containsAll(clones)) {
            text += " It leaves out the cloned disk of " + name(move, clones) + ", so ask again once the quorum runs.";
        }
        List<String> entries = voters.stream().map(this::forRecovery).toList();
        Purpose.Recovery plain = new Purpose.Recovery(voters);
        if (String.join(",", entries).equals(plain.ids())) {
            return Action.recover(plain, text);
        }
        return Action.of(Type.RECOVER_QUORUM, text)
            .tool("recover", "--voters " + Quote.shell(String.join(",", entries)) + " --plan");
    }
}
