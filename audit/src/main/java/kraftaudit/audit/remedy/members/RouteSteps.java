package kraftaudit.audit.remedy.members;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.settings.NodeSettings;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Quote;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Action.Type;
import kraftaudit.audit.remedy.KafkaCommand;
import kraftaudit.audit.remedy.KafkaCommand.Variable;
import kraftaudit.audit.remedy.Purpose;
import kraftaudit.audit.remedy.tools.KafkaTools;
import kraftaudit.reader.event.Endpoint;
import kraftaudit.reader.event.Voter;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.replay.plan.members.Ids;
import kraftaudit.replay.plan.members.Member;
import kraftaudit.replay.plan.members.Member.Disk;
import kraftaudit.replay.plan.members.Member.Log;
import kraftaudit.replay.plan.members.Member.Process;
import kraftaudit.replay.plan.members.Member.Role;
import kraftaudit.replay.plan.members.Member.Trait;
import kraftaudit.replay.plan.members.Move;
import kraftaudit.replay.plan.members.Move.Kind;
import kraftaudit.replay.plan.members.Quorum;
import kraftaudit.replay.plan.members.Quorum.Phase;
import kraftaudit.replay.plan.members.Route;
import kraftaudit.replay.state.Entity;

/** Turns the moves of a route into the actions of a plan, with their words and commands. */
public final class RouteSteps {
    private static final String IN_SYNC = " Go on when its replicas are back in sync.";
    private static final Set<Kind> URGENT = Set.of(Kind.SAVE, Kind.STOP_TWIN, Kind.STOP, Kind.VERIFY, Kind.VERIFY_DISK,
        Kind.VERIFY_PROCESS);
    private static final Set<Variable> PATHS_ON_NODE = Set.of(Variable.OLD, Variable.CONFIG, Variable.DATA);

    private final Members members;
    private final Route route;
    private final KafkaTools tools;
    private final EditedSettings settings;
    /** The nodes on which each shell variable has been used. A step explains a variable once, and a path once on each node. */
    private final Map<Variable, Set<List<Integer>>> variables = new LinkedHashMap<>();
    private final List<Action> actions = new ArrayList<>();
    private Type slot = Type.CHECK;
    private boolean hasElected;
    private PlannedAddresses planned;
    private Kind previous = Kind.VERIFY;

    /** An action, and the commands that it gets once it is known which of their variables are new. */
    private record Step(Action action, List<KafkaCommand> commands) {
        Step(Action action, KafkaCommand... commands) {
            this(action, List.of(commands));
        }

        Step on(List<Integer> nodes) {
            return new Step(action.on(nodes), commands);
        }
    }

    public RouteSteps(Members members, Route route, PlannedAddresses planned) {
        this.members = members;
        this.route = route;
        this.planned = planned;
        tools = new KafkaTools(members.analysis());
        settings = new EditedSettings(members);
        route.moves().forEach(this::add);
        new RouteSummary(members, route).leftRegistered().ifPresent(warning -> inform(Action.of(Type.FOLLOW_UP, warning)));
    }

    public List<Action> actions() {
        return List.copyOf(actions);
    }

    /** A sentence that names all shell variables; empty if there are none. */
    String legend() {
        return KafkaCommand.legend(List.of(new KafkaCommand("", List.copyOf(variables.keySet())))).strip();
    }

    /**
     * Why the steps would leave nodes that do not start or elect no leader, as a clause.
     *
     * @param isAlone false if other steps of the plan correct what Kafka refuses today
     */
    public Optional<String> flaw(boolean isAlone) {
        List<Integer> wanted = route.target().voters();
        boolean addsVoter = wanted.size() > 1 && !members.listings().voters().containsAll(wanted) && !route.recovers();
        return settings.failures().stream().filter(failure -> isAlone || failure.isNew()).findFirst()
            .map(EditedSettings.Failure::clause)
            .or(() -> addsVoter ? new Credentials(members).preventElection() : Optional.empty())
            .or(this::emptiedPartitions).or(this::sharedAddress);
    }

    /** Calls that are meant for one of these voters would reach the other. */
    private Optional<String> sharedAddress() {
        List<Integer> wanted = route.moves(Kind.CONFIGURE).isEmpty() ? List.of() : route.target().voters();
        return wanted.stream().filter(id -> address(id).isPresent())
            .map(id -> Ids.those(wanted, other -> address(id).equals(address(other))))
            .filter(same -> same.size() > 1).findFirst().map(same -> Names.controllers(same) + " would have the same address, "
                + KafkaTools.hostAndPort(address(same.getFirst()).orElseThrow()) + ". Check which machine has which node.id, and "
                + "repeat the audit with the files of all of them");
    }

    private Optional<String> emptiedPartitions() {
        List<String> emptied = route.moves(Kind.SET_ASIDE).stream()
            .flatMap(move -> new ForeignDisk(members, move.member().id()).renamedLastReplicas().stream()).toList();
        return emptied.isEmpty() ? Optional.empty() : Optional.of("the steps would bring " + Names.partitions(emptied.stream())
            + " back empty: a last in-sync replica has been renamed to *-stray, and only a recovery restores such a folder");
    }

    private void inform(Action action) {
        actions.add(action.about(new Purpose.Membership(slot, Optional.empty())));
    }

    /** The directory id differs from step to step, so it is explained each time. */
    private Action explained(Step step) {
        List<Variable> fresh = step.commands().stream().flatMap(command -> command.variables().stream()).distinct()
            .filter(variable -> isNew(variable, step.action().nodes()) || variable == Variable.DIRECTORY_ID).toList();
        fresh.forEach(variable -> variables.computeIfAbsent(variable, any -> new HashSet<>()).add(step.action().nodes()));
        return step.action().run(step.commands().stream().map(command -> new KafkaCommand(command.line(), fresh)).toList());
    }

    private boolean isNew(Variable variable, List<Integer> nodes) {
        return !variables.containsKey(variable) || PATHS_ON_NODE.contains(variable) && !variables.get(variable).contains(nodes);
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
            actions.add(Action.start(move.nodes()).about(new Purpose.Membership(Type.START, Optional.of(move))));
        } else {
            for (Step step : worded(move)) {
                Action action = explained(step);
                actions.add(action.purpose() instanceof Purpose.Recovery || action.purpose() instanceof Purpose.ChosenRecovery
                    ? action : action.about(new Purpose.Membership(slot, Optional.of(move))));
            }
        }
        if (move.starts()) {
            move.nodes().forEach(settings::start);
        }
        if (route.moves(Kind.VERIFY, Kind.AWAIT).stream().limit(1).anyMatch(first -> first == move)) {
            new Assumptions(members, route).ofNodes().forEach(text -> inform(Action.of(Type.CHECK, text)));
        }
        if (move.kind() == Kind.VERIFY) {
            slot = Type.ADMINISTER;
        }
        previous = move.kind();
    }

    private List<Step> worded(Move move) {
        String who = name(move, move.nodes());
        Member member = move.member();
        return switch (move.kind()) {
            case VERIFY -> List.of(describing(move, Type.CHECK, "Check that the quorum has a leader, that its "
                + (move.before().voters().size() == 1 ? "only voter is" : "voters are") + " still "
                + English.and(move.before().voters()) + ", and that " + caughtUp(move) + "."
                + new Assumptions(members, route).ofVoters(move)));
            case VERIFY_PROCESS -> one(Action.of(Type.CHECK, move.nodes(), "Check that Kafka is running on " + who
                + ". If not, stop here and run kraft-audit again with --stopped=IDS."));
            case VERIFY_LIST -> one(Action.of(Type.CHECK, move.nodes(), "On " + who + ": Check that the running process has "
                + Names.nodes("controller", move.list()) + " among its bootstrap servers. Kafka prints " + Addresses.SERVERS
                + " in server.log when it starts; the file may have changed since. If one is missing, add it and restart that "
                + "node before you go on."));
            case AWAIT -> List.of(await(move));
            case OUTGROW -> List.of(outgrow(move));
            case AWAIT_JOIN -> List.of(describing(move, Type.WAIT, "Wait until auto-join has made " + who + " a voter."));
            case VERIFY_DISK -> one(verifyDisk(move));
            case STOP_TWIN -> move.nodes().stream()
                .flatMap(id -> members.machines().twinsOf(id).stream().map(twin -> new Step(stopTwin(id, twin)))).toList();
            case STOP -> one(stop(move));
            case SAVE -> each(move, node -> new Step(Action.of(Type.SAVE, "Copy the metadata log of " + who
                + ", and keep the copy."), new FileCommands(members, node).save()));
            case SET_ASIDE -> List.of(setAside(move));
            case CONFIGURE, DEMOTE -> each(move, node -> new Step(configure(move, node)));
            case AUTHORIZE -> one(Action.of(Type.CHANGE_SETTING, move.nodes(), "On " + who + ": Add the "
                + (move.list().size() == 1 ? "principal" : "principals") + " of " + name(move, move.list())
                + " to super.users in server.properties, separated by semicolons. With TLS, a principal is by default User: "
                + "and the subject of the certificate. An ACL is not enough, because it does not count after a full restart."));
            case RESTORE_ADDRESS -> one(restoreAddress(move));
            case REWRITE_STATE -> each(move, node -> new Step(Action.of(Type.REPAIR_FILES, "On " + who + ", while it is "
                + "stopped: Put the new voters into quorum-state, or Kafka refuses to start."),
                new FileCommands(members, node).rewriteState()));
            case FORMAT, FORMAT_FIRST -> List.of(format(move));
            case START -> one(Action.of(hasElected ? Type.START_LAST : Type.START, move.nodes(), "Start " + who
                + (member.process() == Process.DOWN ? "." : ", or bring it back if it is frozen or cut off.") + inSync(move)));
            case BRING_BACK -> one(bringBack(move));
            case RESTART -> each(move, node -> restart(move, node));
            case ROLL -> one(Action.of(Type.RESTART, move.nodes(), "Restart " + who + ", one at a time, and the current leader "
                + "last. Let each catch up with the quorum." + IN_SYNC + RouteSummary.outage(move)));
            case ADD -> List.of(addVoter(move));
            case REMOVE -> List.of(remove(move));
            case UNREGISTER -> one(Action.of(Type.ADMINISTER, "Unregister controller " + member.id() + ", so that it cannot "
                + "block an upgrade." + (member.role() == Role.CONTROLLER ? "" : " Its broker stays registered.")),
                tools.viaQuorum("kafka-cluster.sh unregister-controller", via(move)).with("--id", member.id()));
            case LEAVE_OUT -> one(Action.of(Type.SHUT_DOWN, move.nodes(), leaveOut(move, who)));
            case MAKE_DYNAMIC -> makeDynamic(move);
            case RECOVER -> one(recover(move));
        };
    }

    private static List<Step> one(Action action, KafkaCommand... commands) {
        return List.of(new Step(action, commands));
    }

    /** One step for all nodes of a move that get the same words and commands. */
    private List<Step> each(Move move, Function<Member, Step> step) {
        Map<Step, List<Integer>> alike = move.nodes().stream()
            .collect(Collectors.groupingBy(id -> step.apply(move.before().member(id)), LinkedHashMap::new, Collectors.toList()));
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
        return planned.of(id, planned.today().listener());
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

    private Step await(Move move) {
        Quorum before = move.before();
        List<Integer> voters = move.after().voters();
        boolean grows = previous == Kind.ADD || previous == Kind.AWAIT_JOIN || !before.voters().containsAll(voters);
        if (grows || previous == Kind.REMOVE || !voters.equals(before.voters())) {
            return describing(move, Type.WAIT, "Wait until the quorum has a leader, its "
                + (voters.size() == 1 ? "only voter is " : "voters are exactly ") + English.and(voters) + ", and "
                + caughtUp(move) + "." + (grows ? " A node with the status Observer is not a voter." : ""));
        }
        String leader = before.phase() == Phase.LED && move.nodes().size() == 1 ? "" : "the quorum has a leader, and ";
        String outcome = before.voters().equals(before.committed()) ? ""
            : " If the voters are then not " + English.and(before.voters()) + ", stop here and take new copies.";
        return describing(move, Type.WAIT, "Wait until " + leader + caughtUp(move) + "." + registration(move) + outcome);
    }

    private Step outgrow(Move move) {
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

    private Step describing(Move move, Type type, String text) {
        boolean hasBroker = !move.after().ids(node -> node.role() != Role.CONTROLLER && !node.isAway()
            && !node.has(Trait.WRONG_ADDRESSES) && !node.inForce().isEmpty()).isEmpty();
        boolean isLeaderHidden = move.before().leader().flatMap(move.before()::find).filter(this::isHidden).isPresent();
        if (tools.reachesControllers() ? isLeaderHidden : !hasBroker) {
            String voters = move.before().isDynamic() ? ", and at the \"Latest set of voters\" in server.log" : "";
            return new Step(Action.of(type, move.nodes(), text + " Kafka's tools cannot ask this quorum now, so look at the "
                + "controllers' raft-metrics (current-leader and log-end-offset)" + voters + "."));
        }
        return new Step(Action.of(type, move.nodes(), text), tools.viaQuorum(KafkaTools.QUORUM, via(move))
            .then("describe --replication"));
    }

    /**
     * The tools look for the leader among the voters, and where it has registered. It needs its own entry in the static list to
     * register, and can have failed to at the address that the voters record already has.
     */
    private boolean isHidden(Member leader) {
        if (leader.has(Trait.DEAD_ADDRESS) || leader.has(Trait.BORROWED_ADDRESS) || leader.has(Trait.LEADS_WITHOUT_VOTE)) {
            return true;
        }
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
            + ". If it is gone for good, stop here, and run this command for the next steps. To add a replacement, "
            + "append ID=HOST:PORT.");
        List<Integer> rest = Ids.minus(route.target().voters(), move.nodes());
        return check.planningVoters(rest);
    }

    private Action bringBack(Move move) {
        boolean isDown = move.nodes().stream().allMatch(id -> move.before().member(id).process() == Process.DOWN);
        String first = isDown ? "Do not start Kafka yet."
            : "If Kafka is frozen or cut off, bring it back. If it is down, do not start it yet.";
        return Action.of(Type.CHECK, move.nodes(), "On " + name(move, move.nodes()) + ": " + first
            + " Run kraft-audit again on new copies, with --stopped=IDS for all nodes that are down, to learn whether a start "
            + "keeps every message. That plan replaces any later steps.");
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
        List<Integer> brokers = Ids.common(move.nodes(), move.before().ids(member -> !member.isController()));
        String order = areDown || brokers.isEmpty() || brokers.size() == move.nodes().size() ? ""
            : " Begin with " + name(move, brokers) + ", because a broker without its controller needs five minutes to stop.";
        return Action.of(Type.SHUT_DOWN, move.nodes(), (areDown ? "Keep " + who + " stopped" : "Stop " + who)
            + ", and make sure that nothing restarts " + them + "." + order + RouteSummary.outage(move));
    }

    private Step setAside(Move move) {
        FileCommands files = new FileCommands(members, move.member());
        String what = files.movesPartitions() ? "Move everything out of its log directories. The cluster has not assigned "
            + "these partitions to this node, so their messages will remain only in OLD." : "Move its metadata aside.";
        ForeignDisk disk = new ForeignDisk(members, move.member().id());
        if (disk.hasOtherData()) {
            what = "It holds " + disk.words() + ". " + (files.movesPartitions() ? moveEverything(disk)
                : "Move only its metadata aside, because this cluster has no other in-sync replica of some partitions.");
        } else if (disk.mayHaveRenamed()) {
            what = "If it has folders named *-stray, stop here, and repeat the audit with its complete log directories, because "
                + Names.partitions(disk.dependingOnIt().stream().map(Entity::name)) + " would come up empty. " + what;
        }
        return new Step(Action.of(Type.REPAIR_FILES, move.nodes(), "On " + name(move, move.nodes()) + ", while it is stopped: "
            + what), files.setAside());
    }

    private String moveEverything(ForeignDisk disk) {
        String text = (members.otherIds().includes(disk.node())
            ? "If the wrong disk is mounted, mount the right one and repeat the audit. Otherwise move"
            : "These steps give up the topics of the other log, so their messages will remain only in OLD. Move")
            + " everything out of its log directories, and keep it";
        List<String> missing = disk.dependingOnIt().stream().map(Entity::name).toList();
        if (!missing.isEmpty()) {
            return "This cluster has no other in-sync replica of " + Names.some(missing.stream()) + ", and the copies do not "
                + "show that data on this node. If it is there, stop here, and repeat the audit with the complete log "
                + "directories: these steps would bring it back empty. " + text + ".";
        }
        return text + (disk.hasOnlyForeignPartitions() ? ": this cluster will not use that data." : ".");
    }

    private Action configure(Move move, Member member) {
        boolean isLast = route.moves().stream().dropWhile(other -> other.before() != move.before())
            .noneMatch(later -> later.starts() && !Collections.disjoint(later.nodes(), move.nodes()));
        SettingsEdit edit = new SettingLines(members, move, member, planned).configured();
        if (edit.template().isPresent()) {
            return setting(move, member, "Create server.properties.", edit);
        }
        boolean isFirst = route.moves().stream().takeWhile(other -> other.before() != move.before())
            .noneMatch(earlier -> earlier.kind() == Kind.CONFIGURE && earlier.nodes().contains(member.id()));
        if (isFirst && members.machines().settings(member.id()).filter(edit::changesNothingIn).isPresent()) {
            return Action.of(Type.CHANGE_SETTING, move.nodes(), "On " + name(move, move.nodes())
                + ": Keep server.properties as it is. It already names these controllers.");
        }
        String text = edit.values().isEmpty() ? "Edit server.properties" : "Put this into server.properties";
        return setting(move, member, text + (isLast ? ", for the next start (no restart is needed now)." : "."), edit);
    }

    private Action setting(Move move, Member member, String text, SettingsEdit edit) {
        settings.apply(member.id(), edit);
        return new Action(Type.CHANGE_SETTING, move.nodes(), ("On " + name(move, move.nodes()) + ": " + text + " "
            + String.join(" ", edit.remarks())).strip(), edit.lines(), List.of());
    }

    private Action restoreAddress(Move move) {
        Member member = move.member();
        if (member.has(Trait.NEW_PORT)) {
            planned = planned.with(member.id(), List.of(members.addresses().recorded(member.id()).orElseThrow()));
            return setting(move, member, "Put back the address that the voters record has. Only a leader can record a new one.",
                new SettingLines(members, move, member, planned).moved());
        }
        List<String> aliases = move.nodes().stream().map(id -> members.addresses().recorded(id).orElseThrow().host() + " to "
            + address(id).map(Endpoint::host).orElse("node " + id)).toList();
        return Action.of(Type.CHANGE_SETTING, "Point the old names to the new hosts, on all nodes (with DNS or /etc/hosts): "
            + English.and(aliases) + ". Keep that as long as the voters record has the old names. If you cannot, `kraft-audit "
            + "recover` writes the new ones into the log.");
    }

    private Step format(Move move) {
        KafkaCommand command = KafkaTools.format(members.otherIds().ofQuorum());
        String text = "Format the log directory.";
        if (move.kind() == Kind.FORMAT_FIRST) {
            command = command.then("--standalone");
            text = "Format it as the first voter. Repeat any --add-scram or --feature options of the first format.";
        } else if (move.before().isDynamic() && move.member().isController()) {
            command = command.then("--no-initial-controllers");
        }
        if (members.machines().of(move.member().id()).filter(Machine::isBlank).isPresent()) {
            text = "If its disk is just not mounted, mount it and repeat the audit. Otherwise format the log directory.";
        }
        return new Step(Action.of(Type.REPAIR_FILES, move.nodes(), "On " + name(move, move.nodes()) + ": " + text), command);
    }

    /** While several brokers are away, a replica may have no leader to catch up with, so the others must not wait for it. */
    private static String inSync(Move move) {
        Quorum before = move.before();
        boolean servesPartitions = move.nodes().stream().map(before::member).anyMatch(node -> node.role() != Role.CONTROLLER);
        boolean othersServe = before.ids(node -> node.role() != Role.CONTROLLER && node.isAway()).size() <= 1
            || move.nodes().stream().map(before::member).noneMatch(Member::isAway);
        // With a new metadata directory, a partition that has no other replica only gets its leader at the second start.
        boolean startsTwice = move.member().has(Trait.HAS_REPLICAS) && move.member().log() == Log.EMPTY;
        return servesPartitions && othersServe && !startsTwice && before.phase() == Phase.LED ? IN_SYNC : "";
    }

    private Step restart(Move move, Member member) {
        String who = name(move, move.nodes()) + (move.nodes().size() > 1 ? ", one at a time" : "");
        boolean hasNewDisk = member.has(Trait.HAS_REPLICAS) && !member.has(Trait.NEEDS_RESTART) && route.moves(Kind.FORMAT)
            .stream().anyMatch(format -> format.nodes().equals(move.nodes()));
        String why = hasNewDisk ? " After a format, an offline partition only gets its leader at the second start." : "";
        String more = why + inSync(move) + RouteSummary.outage(move);
        if (!move.before().refusesStoredVoters(member)) {
            return new Step(Action.of(Type.RESTART, "Restart " + who + "." + more));
        }
        return new Step(Action.of(Type.REPAIR_IN_TURN, "On " + who + ": Stop Kafka, put the new voters into quorum-state with "
            + "this command, and start it again." + more), new FileCommands(members, member).rewriteState());
    }

    private Step addVoter(Move move) {
        boolean lacksDirectory = settings.of(move.member().id()).map(NodeSettings::given)
            .filter(own -> !own.has("log.dirs") && !own.has("metadata.log.dir")).isPresent();
        String first = lacksDirectory ? "The tool does not read log.dir, so first set log.dirs to the same directory. " : "";
        return new Step(Action.of(Type.ADMINISTER, move.nodes(), "On " + name(move, move.nodes()) + ": " + first + "Add it to "
            + "the voters. If Kafka aborts that or times out, try again. The next step shows whether it has worked."),
            tools.addController(via(move)));
    }

    private List<Step> makeDynamic(Move move) {
        KafkaCommand features = tools.viaQuorum("kafka-features.sh", via(move));
        return List.of(new Step(Action.of(Type.ADMINISTER, "Make the quorum dynamic. This cannot be undone. If Kafka says that "
            + "not all of the voters support it, try again: after an election or a start, a voter waits for "
            + "controller.quorum.fetch.timeout.ms before it tells the leader."),
                features.then("upgrade --feature kraft.version=1")),
            new Step(Action.of(Type.WAIT, move.nodes(), "Wait until the FinalizedVersionLevel of kraft.version is 1."),
                features.then("describe")));
    }

    private Step remove(Move move) {
        int id = move.member().id();
        String who = name(move, move.nodes());
        Optional<String> disk = members.listings().seat(id).map(Voter::directoryId)
            .or(() -> members.machines().of(id).flatMap(Machine::directoryId)).map(DirectoryId::toString);
        String entry = route.target().voters().contains(id) ? "the old entry of " : "";
        String election = move.member().isAway() ? "" : " If it is the leader, the next command can time out once.";
        return new Step(Action.of(Type.ADMINISTER, "Remove " + entry + who + " from the voters." + election),
            tools.viaQuorum(KafkaTools.QUORUM, via(move)).then("remove-controller")
            .with("--controller-id", id).with("--controller-directory-id", disk, Variable.DIRECTORY_ID));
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

    private String leaveOut(Move move, String who) {
        List<Integer> brokers = Ids.common(move.nodes(), Nodes.of(members.analysis()).brokers());
        if (brokers.isEmpty()) {
            return "Leave " + who + " stopped, and out of later audits. If you want to use it again, get the steps from "
                + "`kraft-audit plan --voters` first.";
        }
        return "Do not start " + who + " as a controller. To get the partitions of " + Names.nodes("broker", brokers)
            + " back, set process.roles=broker there, remove the controller listener, and repeat the audit.";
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
            text += " It leaves out the cloned disk of " + name(move, clones)
                + ", so run kraft-audit again once the quorum runs.";
        }
        List<String> entries = voters.stream().map(this::forRecovery).toList();
        if (members.analysis().isChosen()) {
            Purpose.ChosenRecovery chosen = new Purpose.ChosenRecovery(String.join(",", entries), members.analysis().keptCopy(),
                TwoHistories.replayableEnd(members.analysis()));
            return Action.of(Type.RECOVER_QUORUM, text).about(chosen).tool("recover", chosen.options() + " --plan");
        }
        Purpose.Recovery plain = new Purpose.Recovery(voters);
        if (String.join(",", entries).equals(plain.ids())) {
            return Action.recover(plain, text);
        }
        return Action.of(Type.RECOVER_QUORUM, text)
            .tool("recover", "--voters " + Quote.shell(String.join(",", entries)) + " --plan");
    }
}
