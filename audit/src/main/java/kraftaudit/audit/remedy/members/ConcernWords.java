package kraftaudit.audit.remedy.members;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.settings.ClusterSettings;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.remedy.tools.KafkaTools;
import kraftaudit.reader.event.Endpoint;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.plan.members.Concern;
import kraftaudit.replay.plan.members.Ids;
import kraftaudit.replay.plan.members.Member;
import kraftaudit.replay.plan.members.Member.Disk;
import kraftaudit.replay.plan.members.Member.Log;
import kraftaudit.replay.plan.members.Member.Process;
import kraftaudit.replay.plan.members.Quorum;
import kraftaudit.replay.plan.members.Quorum.Phase;
import kraftaudit.replay.plan.members.Route.Obstacle;

/** Says what is wrong with the members of a quorum, and how urgent that is. */
public final class ConcernWords {
    private final Members members;
    private final Quorum quorum;
    private final Addresses addresses;

    /** @param what a clause */
    public record Told(Urgency urgency, CauseKind cause, String what, List<String> why) {
        Told(Urgency urgency, CauseKind cause, String what, String... why) {
            this(urgency, cause, what, List.of(why));
        }
    }

    public ConcernWords(Members members) {
        this.members = members;
        quorum = members.quorum().orElseThrow();
        addresses = members.addresses();
    }

    public Told of(Concern concern) {
        List<Integer> ids = concern.nodes();
        int first = ids.get(0);
        String who = members.name(ids);
        return switch (concern.type()) {
            case UNSAVED -> unsaved(ids);
            case TWIN -> twins(ids);
            case FOREIGN -> ids.stream().allMatch(members.otherIds()::includes) ? otherClusterIds(ids) : foreign(ids);
            case NEVER_FORMED -> new Told(Urgency.DOWN, CauseKind.SETTING, "no leader can be elected, because "
                + (members.otherIds().nodes().isEmpty() ? "" : "the cluster ids differ (" + members.otherIds().all() + "), and ")
                + (ids.stream().anyMatch(id -> machine(id).initialVoters().isPresent())
                ? "the controllers were formatted with different --initial-controllers"
                    : "no controller was formatted with voters"),
                "None of them has a record, so the steps take this for a new cluster. If it has ever run, do not follow them, "
                    + "and repeat the audit with the brokers' log directories.");
            case REMOVAL_TOOK_MAJORITY -> new Told(Urgency.DOWN, CauseKind.ADMIN_ACTION, outage() + ": removing "
                + who + " took its majority away", needs(), "Kafka acts on a removal as soon as it is written, even if the tool "
                + "times out.");
            case NO_MAJORITY -> noMajority(ids);
            case LEADS_WITHOUT_VOTE -> new Told(Urgency.AT_RISK, CauseKind.ADMIN_ACTION, who + " has gone on leading after its "
                + "removal from the voters", "Kafka makes it resign only if the removal is committed before the request times "
                + "out.", "While it leads, a broker can halt at its start, and kafka-metadata-quorum.sh describe fails.");
            case NO_ROLE -> new Told(ifNeeded(ids), CauseKind.SETTING, verb(ids, "is a voter", "are voters")
                + ", but process.roles lacks controller there");
            case MOVED -> new Told(ifNeeded(ids), CauseKind.SETTING, (ifNeeded(ids) == Urgency.DOWN
                ? "no leader can be elected, because " : "") + "the voters record has an old address for " + who,
                IncidentWords.sentence("the others look for " + members.name(List.of(first)) + " at "
                    + text(addresses.recorded(first)) + ", but it has moved to " + text(addresses.of(first))),
                "Settings do not override that record, and only a leader can change it.");
            case LISTS_DIFFER -> lists(ids);
            case CLONE -> cloned(ids);
            case DYNAMIC_FORMAT -> new Told(Urgency.AT_RISK, CauseKind.SETTING, verb(ids, "was", "were")
                + " formatted for a dynamic quorum, but this one is static", "Such a voter halts as soon as it is elected.",
                "In Kafka 4.4, --no-initial-controllers writes kraft.version 1 to the disk.");
            case OTHER_ID -> new Told(quorum.member(first).isRunning() ? Urgency.AT_RISK : Urgency.DOWN, CauseKind.SETTING,
                members.name(List.of(first)) + " refuses to start: its settings have the node id "
                    + machine(first).otherId().orElseThrow() + ", but meta.properties has " + first,
                "The audit names a node by the id on its disk, so this is the copy " + machine(first).label() + ".");
            case NEW_DISK -> newDisk(ids);
            case EMPTY_VOTER -> emptyVoter(ids);
            case LOOPBACK -> loopback(ids);
            case BORROWED_ADDRESS -> new Told(ifNeeded(ids), CauseKind.SETTING, members.name(List.of(first)) + " advertises "
                + text(addresses.configured(first)) + ", which is the address of "
                + members.name(List.of(addresses.lenderOf(first).orElseThrow())),
                "When it leads, the other voters fetch from the wrong node, and nothing is committed.");
            case DEAD_ADDRESS -> new Told(ifNeeded(ids), CauseKind.SETTING, verb(ids, "advertises a new address",
                "advertise new addresses") + " at which connections fail",
                IncidentWords.sentence("the advertised listener of " + members.name(List.of(first)) + " was changed from "
                    + text(addresses.of(first)) + " to " + text(addresses.configured(first))),
                "The text logs show that connections to the new addresses in the voters record fail.");
            case UNAUTHORIZED -> new Told(Urgency.DOWN, CauseKind.CREDENTIAL, who + " cannot join, because the other controllers "
                + "do not authorize " + (ids.size() == 1 ? "its principal" : "their principals"),
                "The principal is missing from the super.users with which they started. The leader's kafka-authorizer.log "
                    + "has its name.");
            case STALE_BOOTSTRAP -> staleBootstrap(ids);
            case REFUSED -> new Told(quorum.member(first).isRunning() ? Urgency.AT_RISK : Urgency.DOWN, CauseKind.SETTING,
                verb(ids, "refuses", "refuse") + " to start: "
                    + ClusterSettings.of(members.analysis()).byId().get(first).acceptance().refusals().get(0).what());
            case WRONG_ADDRESSES -> wrongAddresses(ids);
            case STORED_VOTERS -> new Told(quorum.member(first).isAway() ? Urgency.DOWN : Urgency.AT_RISK, CauseKind.SETTING,
                who + " cannot start, because quorum-state still has the voters " + English.and(quorum.member(first).inForce()),
                "Up to 3.7, Kafka refuses to start if that file has other voters than " + Addresses.VOTERS + ".");
            case NO_LIST -> new Told(quorum.voters().contains(first) ? Urgency.DOWN : Urgency.AT_RISK, CauseKind.SETTING,
                verb(ids, "does", "do") + " not vote, because the quorum is static and " + Addresses.VOTERS + " is not set there",
                "As long as kraft.version is 0, only that setting makes a node a voter, and Kafka refuses add-controller.");
            case BROKER_LIST -> brokerList(ids);
            case REJOINED -> new Told(Urgency.AT_RISK, CauseKind.SETTING, verb(ids, "is", "are")
                + " down and still counted as a voter: auto-join undid the removal",
                "With controller.quorum.auto.join.enable, a running controller adds itself again within seconds.");
            case BELOW_STRENGTH -> new Told(Urgency.AT_RISK, CauseKind.NOT_SHOWN, "the quorum " + strength() + ": "
                + states(ids));
        };
    }

    private Machine machine(int id) {
        return members.machines().of(id).orElseThrow();
    }

    private String verb(List<Integer> ids, String one, String many) {
        return members.name(ids) + Names.verb(ids.size(), one, many);
    }

    private static String text(Optional<Endpoint> address) {
        return address.map(KafkaTools::hostAndPort).orElse("another address");
    }

    /** The quorum is down if it has no leader, and the other voters are too few to elect one. */
    private Urgency ifNeeded(List<Integer> ids) {
        List<Integer> others = Ids.minus(Ids.minus(quorum.voters(), ids), Ids.minus(quorum.missing(), quorum.holders()));
        return quorum.phase() == Phase.LEADERLESS && others.size() < Quorum.majorityOf(quorum.voters()) ? Urgency.DOWN
            : Urgency.AT_RISK;
    }

    /** A sentence on the voters that an election needs, and those that are missing. */
    String needs() {
        return needed() + (quorum.missing().isEmpty() ? "" : ", but " + states(quorum.missing())) + ".";
    }

    private String outage() {
        return members.waitingLeader().isPresent() ? "the quorum cannot commit anything" : "the quorum has no leader";
    }

    private String needed() {
        List<Integer> voters = quorum.voters();
        OptionalInt leader = members.waitingLeader();
        String next = leader.isPresent() ? "Controller " + leader.getAsInt() + " still leads. A commit" : "An election";
        return next + " needs " + switch (voters.size()) {
            case 1 -> "the only voter";
            case 2 -> "both voters, " + English.and(voters);
            default -> Quorum.majorityOf(voters) + " of the voters " + English.and(voters);
        };
    }

    private String strength() {
        if (quorum.toleratedAtBest() > 0) {
            return "can lose at most " + Names.count(quorum.toleratedAtBest(), "voter");
        }
        return quorum.missing().isEmpty() ? "cannot lose any voter" : "cannot lose another voter";
    }

    /** Such as {@code controller 3 is down, and controller 4 only observes}. */
    String states(List<Integer> ids) {
        Map<List<String>, List<Integer>> alike = ids.stream().sorted(Comparator.comparing(id -> !quorum.voters().contains(id)))
            .collect(Collectors.groupingBy(id -> state(quorum.member(id)), LinkedHashMap::new, Collectors.toList()));
        return alike.entrySet().stream().map(same -> verb(same.getValue(), same.getKey().get(0), same.getKey().get(1)))
            .collect(Collectors.joining(", and "));
    }

    /** In the singular and the plural. */
    private List<String> state(Member member) {
        if (members.machines().followedStranger(member.id())) {
            return List.of("has records of another quorum", "have records of another quorum");
        } else if (member.disk() == Disk.FOREIGN) {
            return List.of("was formatted for another quorum", "were formatted for another quorum");
        } else if (!quorum.isVoter(member)) {
            return List.of("only observes", "only observe");
        } else if (member.disk() == Disk.REPLACED) {
            return List.of("cannot vote with a new disk", "cannot vote with a new disk");
        } else if (member.log() == Log.EMPTY) {
            return List.of("has no metadata log", "have no metadata log");
        } else if (member.process() == Process.DOWN) {
            return List.of("is down", "are down");
        } else if (member.process() == Process.SILENT) {
            return List.of("does not answer", "do not answer");
        }
        return List.of("cannot be reached for a vote", "cannot be reached for a vote");
    }

    private Told noMajority(List<Integer> ids) {
        CauseKind cause = ids.stream().anyMatch(id -> members.machines().of(id).isPresent()) ? CauseKind.DISK_REPLACED
            : CauseKind.NOT_SHOWN;
        String needs = ids.equals(quorum.missing()) ? needed() + "." : needs();
        if (quorum.voters(voter -> voter.log() == Log.EMPTY && !voter.isRunning()).containsAll(ids)) {
            return new Told(Urgency.ACT_NOW, cause, "do not start any node: " + verb(ids, "has", "have") + " no metadata log, so "
                + "the quorum has lost its majority", needs, "Voters with empty logs can elect a leader that has no record of "
                + "any topic. The brokers would then abandon their partition folders.");
        }
        return new Told(Urgency.DOWN, cause, outage() + ": " + states(ids), needs,
            "Kafka cannot change the voters without a leader. Do not format a controller or give it a list of voters: empty "
                + "nodes could elect a leader, and erase the metadata that is left.");
    }

    private Told unsaved(List<Integer> ids) {
        UnsavedRecords records = UnsavedRecords.of(members.analysis(), machine(ids.get(0)).log().orElseThrow()).orElseThrow();
        String what = "do not start " + members.name(ids) + " yet: that would erase metadata records that may have been "
            + "committed";
        if (!records.isShown()) {
            return new Told(Urgency.ACT_NOW, CauseKind.NOT_SHOWN, what, "The quorum went on without the records from offset "
                + records.offset() + " on. That is harmless, unless a voter had lost its disk.", "The bootstrap checkpoint would "
                + "show when a disk was formatted, but it is missing from the copy of " + members.name(records.emptied()) + ".");
        }
        return new Told(Urgency.ACT_NOW, CauseKind.DISK_REPLACED, what,
            IncidentWords.sentence(verb(records.emptied(), "came", "came") + " back with an empty log, and the quorum then went "
                + "on without the records from offset " + records.offset() + " on"),
            "Clients may have been told that the changes in them succeeded.");
    }

    private Told twins(List<Integer> ids) {
        List<String> copies = Stream.concat(Stream.of(machine(ids.get(0))), members.machines().twinsOf(ids.get(0)).stream())
            .map(Machine::label).toList();
        return new Told(Urgency.ACT_NOW, CauseKind.DISK_RESTORED, (copies.size() == 2 ? "two" : "several")
            + " machines have acted as " + members.name(ids),
            "The copies " + English.and(copies) + " have the same node id.",
            "With the same directory id, the leader counts either one for a commit, so an election can lose committed records.");
    }

    private Told otherClusterIds(List<Integer> ids) {
        OtherClusterIds other = members.otherIds();
        List<String> why = new ArrayList<>(ids.stream().limit(2)
            .map(id -> members.name(List.of(id)) + " holds " + new ForeignDisk(members, id).words())
            .map(IncidentWords::sentence).toList());
        why.add(ids.stream().anyMatch(other::hasData)
            ? "Do not edit the id of a node with data: Kafka discards what does not fit the quorum's metadata."
            : "Editing the id is not enough, because the node was formatted with other voters too.");
        List<String> own = ids.stream().flatMap(id -> other.of(id).stream()).distinct().map(Names::clusterId).toList();
        return new Told(Urgency.DOWN, CauseKind.SETTING, members.name(ids) + " cannot join: " + (ids.size() == 1 ? "it has"
            : "they have") + (own.size() == 1 ? " the cluster id " : " the cluster ids ") + English.and(own)
            + ", but the quorum has " + Names.clusterId(other.ofQuorum().orElseThrow()), why);
    }

    private Told cloned(List<Integer> ids) {
        int first = ids.getFirst();
        int original = members.machines().originalOf(first).orElseThrow();
        if (members.machines().hasTakenId(first)) {
            return new Told(Urgency.DOWN, CauseKind.SETTING, "the machine of " + members.name(List.of(first))
                + " has the node.id of " + members.name(List.of(original)),
                machine(first).address().map(own -> "It listens at " + KafkaTools.hostAndPort(own) + ", which " + Addresses.VOTERS
                    + " gives to voter " + first).orElse("Its text log shows that it ran as voter " + first + " before")
                    + ". This is the copy " + machine(first).label() + ".",
                "The other machine with that id needs no change.");
        }
        return new Told(Urgency.AT_RISK, CauseKind.DISK_RESTORED, verb(ids, "has", "have") + " a clone of the disk of node "
            + original, "Each controller needs a disk that was formatted for it.",
            "Do not edit the ids by hand: with the node.id of the original, two processes would act as one voter.");
    }

    private Told foreign(List<Integer> ids) {
        if (ids.stream().allMatch(members.machines()::followedTwin)) {
            return new Told(Urgency.ACT_NOW, CauseKind.DISK_RESTORED, verb(ids, "has", "have")
                + " records from the other machine");
        }
        boolean isKeptNewer = members.rivals().keepsNewer();
        String how = isKeptNewer ? IncidentWords.sentence(verb(ids, "has", "have") + " an older log than the quorum")
            : howItBegan(ids);
        List<Integer> keepers = quorum.ids(member -> member.disk() != Disk.NOT_COPIED && member.log() != Log.EMPTY);
        String kept = keepers.isEmpty()
            ? "Only " + verb(Ids.those(ids, members.machines()::followedStranger), "has", "have") + " a part of the cluster's "
                + "own history left, with records of the other quorum after it."
            : (isKeptNewer ? "The history that the plan keeps" : "The cluster's own history") + " is on " + members.name(keepers)
                + ", and Kafka cannot tell the histories apart.";
        boolean areDown = quorum.ids(member -> member.process() == Process.DOWN).containsAll(ids);
        int histories = members.rivals().foreign().size() + 1;
        if (histories == 1) {
            return new Told(Urgency.ACT_NOW, CauseKind.DISK_REPLACED, members.name(ids) + " would begin a second quorum", how,
                kept);
        }
        return new Told(Urgency.ACT_NOW, CauseKind.DISK_REPLACED, (areDown ? "do not start " + members.name(ids)
            : "stop " + members.name(ids) + " now")
            + ": there are " + histories
            + " different metadata logs with this cluster id", how, kept);
    }

    /** @param ids the nodes with a foreign history */
    String howItBegan(List<Integer> ids) {
        List<Integer> founders = Ids.those(ids, id -> machine(id).initialVoters().isPresent()
            && !members.machines().followedStranger(id));
        if (founders.isEmpty()) {
            return "With " + Addresses.VOTERS + ", controllers with empty logs can elect a leader among themselves.";
        }
        boolean isAlone = machine(founders.get(0)).initialVoters().orElseThrow().ids().size() == 1;
        List<Integer> followers = Ids.those(Ids.minus(ids, founders), id -> machine(id).hasRecords());
        return IncidentWords.sentence(verb(founders, "was", "were") + " formatted with "
            + (isAlone ? "--standalone" : "other --initial-controllers") + ", which begins a new quorum"
            + (followers.isEmpty() ? "" : ", and " + verb(followers, "has", "have") + " followed it"));
    }

    private String otherList(List<Integer> ids) {
        Function<Integer, List<Integer>> list = id -> {
            Member member = quorum.member(id);
            return member.configured().isEmpty() || member.configured().equals(quorum.voters()) ? member.inForce()
                : member.configured();
        };
        String lists = ids.stream().collect(Collectors.groupingBy(list, LinkedHashMap::new, Collectors.toList())).entrySet()
            .stream()
            .map(same -> English.and(same.getKey()) + " on " + members.name(same.getValue()))
            .collect(Collectors.joining(", and "));
        return "the static voters are " + lists + ", but the last leader was elected by the list "
            + English.list(quorum.voters());
    }

    private Told brokerList(List<Integer> ids) {
        List<Integer> lockedOut = quorum.ids(quorum::isLockedOut);
        if (lockedOut.isEmpty()) {
            return new Told(Urgency.AT_RISK, CauseKind.SETTING, otherList(ids),
                "A broker does not vote, but it may not find the leader with that list.");
        }
        return new Told(Urgency.DOWN, CauseKind.SETTING, verb(lockedOut, "is out of service, and its ",
            "are out of service, and their ")
            + Addresses.VOTERS + " lacks the leader, " + members.name(List.of(quorum.leader().orElseThrow())),
            IncidentWords.sentence(otherList(ids)));
    }

    private Told lists(List<Integer> ids) {
        boolean startIsRisky = quorum.phase() != Phase.LED;
        return new Told(startIsRisky ? Urgency.ACT_NOW : Urgency.AT_RISK, CauseKind.SETTING,
            (startIsRisky ? "do not start the controllers as they are: " : "") + "a change of " + Addresses.VOTERS
                + " is not finished",
            IncidentWords.sentence(otherList(ids)),
            "Controllers with different lists can elect two leaders, or one without the metadata.");
    }

    private Told loopback(List<Integer> ids) {
        int first = ids.get(0);
        String effect = "A voter then gets its own requests, so the next failure can end the quorum.";
        if (addresses.hasLoopbackOnlyInRecord(first)) {
            return new Told(ifNeeded(ids), CauseKind.SETTING, verb(ids, "has", "have") + " the address "
                + text(addresses.recorded(first)) + " in the voters record", "On each host, that address leads to the host "
                + "itself. It is not in the node's settings, so it probably came from the file that add-controller was given.",
                effect);
        }
        return new Told(ifNeeded(ids), CauseKind.SETTING, verb(ids, "advertises ", "advertise ")
            + text(addresses.configured(first).or(() -> addresses.recorded(first))) + " to the other controllers",
            "That address comes from advertised.listeners, and on each host it leads to the host itself.", effect);
    }

    private Told newDisk(List<Integer> ids) {
        int first = ids.get(0);
        String expected = "The quorum expects directory id " + members.listings().seat(first).orElseThrow().directoryId()
            + " for " + members.name(List.of(first)) + ", and that entry still counts in the size of a majority.";
        if (machine(first).initialVoters().filter(list -> list.ids().size() > 1).isPresent()) {
            return new Told(Urgency.AT_RISK, CauseKind.SETTING, verb(ids, "was", "were")
                + " formatted with other --initial-controllers than the quorum has, and cannot vote", expected);
        }
        return new Told(Urgency.AT_RISK, CauseKind.DISK_REPLACED, verb(ids, "has a new disk, so it", "have new disks, so they")
            + " can no longer vote", "The disk was replaced or formatted again.", expected);
    }

    private Told emptyVoter(List<Integer> ids) {
        String danger = "A voter with an empty log can help to elect a leader that lacks committed records. It is safe to start "
            + "once the other voters have elected one.";
        if (ids.stream().allMatch(members::lostOnlyMetadataDisk)) {
            return new Told(Urgency.DOWN, CauseKind.DISK_REPLACED, members.name(ids) + " cannot start, because the directory of "
                + "the metadata log is empty and not formatted", "The partitions in the other directories are kept.", danger);
        }
        boolean wasCopied = ids.stream().allMatch(id -> machine(id).log().filter(log -> !log.scan().segments().isEmpty())
            .isPresent());
        return new Told(Urgency.AT_RISK, CauseKind.DISK_REPLACED, verb(ids, "has", "have")
            + (wasCopied ? " an empty metadata log" : " no metadata log: it was not copied, or the disk was emptied"), danger);
    }

    private Told staleBootstrap(List<Integer> ids) {
        boolean isCutOff = ids.stream().map(quorum::member).anyMatch(Member::isAway);
        boolean isCorrected = ids.stream().allMatch(id -> quorum.member(id).configured().containsAll(quorum.voters()));
        return new Told(isCutOff ? Urgency.DOWN : Urgency.AT_RISK, CauseKind.SETTING, members.name(ids)
            + (isCutOff ? " cannot find the leader" : " will not find the next leader") + ", because "
            + (ids.size() == 1 ? "it" : "they") + " started with bootstrap servers that are no longer voters",
            IncidentWords.sentence("the settings in server.log name " + Names.nodes("controller",
                quorum.member(ids.get(0)).inForce()) + ", but the quorum consists of " + members.name(quorum.voters())),
            (isCorrected ? "The settings file already lists the current voters, but a change of " : "A change of ")
                + Addresses.SERVERS + " takes effect only after a restart.");
    }

    private Told wrongAddresses(List<Integer> ids) {
        int first = ids.get(0);
        ServerSettings settings = members.machines().settings(first).orElseThrow();
        Urgency urgency = quorum.member(first).log() == Log.CAUGHT_UP ? Urgency.AT_RISK : Urgency.DOWN;
        Optional<ControllerPorts> ports = ControllerPorts.missedBy(members.analysis(), settings);
        if (ports.isPresent() && quorum.member(first).configured().stream().allMatch(quorum.voters()::contains)) {
            return new Told(urgency, CauseKind.SETTING, members.name(List.of(first)) + " " + ports.get().words());
        }
        List<Integer> misplaced = quorum.isDynamic() ? List.of() : addresses.misplacedBy(first);
        if (!misplaced.isEmpty()) {
            int voter = misplaced.get(0);
            return new Told(urgency, CauseKind.SETTING, verb(ids, "looks", "look") + " for " + members.name(List.of(voter))
                + " at " + text(addresses.listed(voter, first)) + ", but it listens at " + text(addresses.of(voter)),
                "The old address is in " + Addresses.VOTERS + ".");
        }
        String key = settings.list(Addresses.SERVERS).isEmpty() ? Addresses.VOTERS : Addresses.SERVERS;
        return new Told(urgency, CauseKind.SETTING, members.name(ids) + " cannot find the leader, because " + key
            + " names no voter",
            "It has " + English.and(settings.controllers()) + ", but the voters listen at "
                + English.and(quorum.voters().stream().map(id -> text(addresses.of(id))).toList()) + ".");
    }

    /** A clause. */
    public static String of(Obstacle obstacle) {
        return switch (obstacle) {
            case SPLIT -> "the quorum has split, and one side has to be chosen first";
            case STAYS_STATIC -> "only Kafka 4.1 or later can make a static quorum dynamic, at metadata.version 3.9 or above";
            case CUT_OFF -> "a voter is cut off from the others, and its network connection has to be restored first";
            case NOT_A_CONTROLLER -> "a node that is only a broker cannot vote";
            case FORGETFUL_MAJORITY -> "a majority without the committed records could elect a leader during the change";
            case TWO_MAJORITIES -> "two majorities could each elect a leader during the change";
            case MISSED_CHANGE -> "a node could miss a voter change during the change";
            case LOSES_LEADER -> "too few voters work, so the quorum would lose its majority during the change";
            case DROPS_RECORDS -> "a node would drop records that may have been committed";
            case SKIPS_GATE -> "a broker that may have crashed would be started without a check of its partitions";
            case TWO_PROCESSES -> "two processes would act as one voter";
            case KAFKA_REFUSES -> "Kafka would refuse one of the steps";
            case STRANDS_BROKER -> "a running broker could no longer find the leader, and would be fenced";
            case MISSING_LISTENER -> "a new voter lacks a controller listener that the others have, and a broker that uses it "
                + "would halt; add that listener first";
            case NOT_AUTHORIZED -> "the controllers would not authorize a node, because its principal is not in super.users";
            case UNFIT_FOR_RESTART -> "a node would not find the quorum after its next restart";
            case NEEDLESS_RECOVERY -> "it would take a recovery, although a majority still has its logs";
        };
    }
}
