package kraftaudit.audit.remedy.members;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import kraftaudit.audit.facts.replicas.Migration;
import kraftaudit.audit.facts.settings.NodeSettings;
import kraftaudit.audit.facts.settings.Releases;
import kraftaudit.audit.print.Names;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.settings.Launch;
import kraftaudit.replay.plan.members.Concern;
import kraftaudit.replay.plan.members.Member.Trait;
import kraftaudit.replay.plan.members.Move;
import kraftaudit.replay.plan.members.Move.Kind;
import kraftaudit.replay.plan.members.Quorum;
import kraftaudit.replay.plan.members.Quorum.Phase;
import kraftaudit.replay.plan.members.Route;

/** Recognises the setups for which no steps have been tested on real Kafka. They get only the order of the changes. */
public record Limits(Members members, Route route) {
    /** The moves that only look, save, stop or start, and so are the same everywhere. */
    private static final Set<Kind> PORTABLE = EnumSet.of(Kind.VERIFY, Kind.VERIFY_DISK, Kind.VERIFY_PROCESS, Kind.AWAIT,
        Kind.SAVE, Kind.STOP_TWIN, Kind.STOP, Kind.START, Kind.BRING_BACK, Kind.RESTART, Kind.LEAVE_OUT, Kind.RECOVER);

    /** Sentences that say why the route cannot be turned into steps; empty if it can. */
    public Optional<String> reason() {
        if (route.moves().stream().allMatch(move -> PORTABLE.contains(move.kind()))) {
            return Optional.empty();
        }
        return Installer.of(members).filter(Installer::overwritesEdits).map(Installer::warning).or(this::ofImage)
            .or(() -> untested().map(setup -> "The steps have not been tested on a cluster with " + setup + "."));
    }

    private Quorum first() {
        return route.moves().get(0).before();
    }

    private Optional<String> ofImage() {
        boolean inContainers = members.settingsOfVoters().stream().map(NodeSettings::given)
            .anyMatch(own -> own.form() == ServerSettings.Form.VARIABLES || own.launch().filter(Launch::isContainer).isPresent());
        boolean setsUpDynamic = route.target().becomesDynamic()
            || first().isDynamic() && !route.moves(Kind.CONFIGURE, Kind.DEMOTE, Kind.FORMAT).isEmpty();
        if (!inContainers || !setsUpDynamic) {
            return Optional.empty();
        }
        return Optional.of("The controllers run in containers, and the steps for a dynamic quorum have not been tested there. "
            + "Apache's and Confluent's images format the log directory at every start, which fails without " + Addresses.VOTERS
            + ". Leave that setting in place.");
    }

    private Optional<String> untested() {
        if (first().voters().equals(route.target().voters()) && !route.target().becomesDynamic()) {
            return Optional.empty();
        }
        if (Releases.isConfluentServer(members.analysis())) {
            return Optional.of("Confluent Server");
        }
        if (members.analysis().migration().filter(migration -> migration.phase() != Migration.Phase.FINALISED).isPresent()) {
            return Optional.of("an unfinished migration from ZooKeeper");
        }
        if (first().voters().stream().flatMap(id -> members.addresses().listenerUsedBy(id).stream()).distinct().count() > 1) {
            return Optional.of("voters that call each other on different listeners");
        }
        return first().ids(member -> member.has(Trait.NEW_MACHINE)).isEmpty() ? Optional.empty()
            : new Credentials(members).untested();
    }

    /** The beginning of the route, as far as it averts a danger or brings nodes back, and changes nothing. */
    public Route portablePart() {
        List<Move> moves = route.moves().stream().takeWhile(move -> PORTABLE.contains(move.kind()) && !stopsWorkingNode(move))
            .toList();
        return new Route(route.target(), moves, Optional.empty());
    }

    private static boolean stopsWorkingNode(Move move) {
        return move.kind() == Kind.STOP && move.before().phase() == Phase.LED
            && !Collections.disjoint(move.before().working(), move.nodes());
    }

    /** Sentences with the order of the changes, and with what is left to the operator. */
    public String outline() {
        List<String> changes = route.moves().stream().flatMap(move -> change(move).stream()).toList();
        List<String> sentences = new ArrayList<>();
        if (!changes.isEmpty()) {
            sentences.add("The order of the changes is: " + String.join("; ", changes) + ". After each, wait until the quorum "
                + "has a leader and all voters have caught up.");
        }
        if (!route.moves(Kind.REMOVE).isEmpty()) {
            sentences.add("Before a voter leaves, every broker must have started with a bootstrap server that stays.");
        }
        if (route.interrupts()) {
            sentences.add("The quorum has no leader during some of the restarts.");
        }
        sentences.add("kraft-audit cannot plan the settings, the formatting and the restarts for this cluster.");
        return String.join(" ", sentences);
    }

    private String correction(Move move, String who) {
        if (move.nodes().stream().allMatch(members.addresses()::hasLoopbackOnlyInRecord)) {
            return "put the host name of " + who + " into the listeners of the file for add-controller";
        }
        if (!first().voters().equals(route.target().voters()) || move.nodes().size() > 1) {
            return "correct the settings of " + who;
        }
        List<String> lines = new SettingLines(members, move, move.member(), new PlannedAddresses(members.addresses(), Map.of()))
            .configured().lines().stream().filter(line -> line.startsWith(Addresses.VOTERS + "=")).toList();
        return "correct the settings of " + who + lines.stream().map(line -> " to " + line + ", and start Kafka with them")
            .findFirst().orElse("");
    }

    private Optional<String> change(Move move) {
        String who = members.name(move.before(), move.nodes());
        List<Integer> voters = move.after().voters();
        return Optional.ofNullable(switch (move.kind()) {
            case ADD, AWAIT_JOIN -> "add " + who + " to the voters";
            case REMOVE -> "remove " + who + " from the voters";
            case FORMAT, FORMAT_FIRST -> "set up " + who + " with a new metadata directory";
            case MAKE_DYNAMIC -> "raise kraft.version to 1";
            case UNREGISTER -> "unregister controller " + move.member().id();
            case RESTORE_ADDRESS -> "make the old address of " + who + " work again";
            case CONFIGURE -> members.concerned(Concern.Type.values()).containsAll(move.nodes()) ? correction(move, who) : null;
            default -> voters.equals(move.before().voters()) ? null : "restart all nodes, the leader last, with the static "
                + Names.nodes("voter", voters);
        });
    }
}
