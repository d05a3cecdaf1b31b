package kraftaudit.audit.rules.start;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.replicas.BrokerCopy;
import kraftaudit.audit.facts.replicas.Outlook;
import kraftaudit.audit.facts.replicas.Replica;
import kraftaudit.audit.facts.replicas.Why;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.Purpose;
import kraftaudit.audit.remedy.RootCause;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.start.Problem.Effect;

/** N04: partitions that have a folder in two log directories of one broker. */
final class DuplicateFolders {

    private static final RuleId RULE = RuleId.N04;

    private final Analysis analysis;
    private final BrokerRows rows;
    private final BrokerCopy node;
    /** For each duplicate, the folder of its partition that stays. That can be the duplicate itself. */
    private final Map<Replica, Replica> kept = new IdentityHashMap<>();

    DuplicateFolders(Analysis analysis, BrokerRows rows) {
        this.analysis = analysis;
        this.rows = rows;
        node = rows.node();
        for (Replica fatal : rows.where(one -> one.why() == Why.TWICE || one.why() == Why.MALFORMED_FILE)) {
            Outlook outlook = rows.outlook(fatal);
            List<Replica> rivals = outlook.replicas().stream().filter(other -> areLoadedAsOne(fatal, other)).toList();
            if (rivals.size() > 1) {
                Replica best = outlook.best(other -> areLoadedAsOne(fatal, other)).orElseThrow();
                rivals.forEach(rival -> kept.put(rival, best));
            }
        }
    }

    private static boolean areLoadedAsOne(Replica one, Replica other) {
        return other.broker() == one.broker() && (other.isServed() || other.why() == Why.TWICE)
            && other.folder().orElseThrow().name().mark() == one.folder().orElseThrow().name().mark();
    }

    boolean exist() {
        return !kept.isEmpty();
    }

    /** While the broker writes to one of two folders, its copy does not show which to keep. */
    boolean needShutdown() {
        return exist() && node.changing() && !analysis.replicas().liveness(node.id()).mayBeDown();
    }

    /** Whether the repair moves this folder out of its log directory. */
    boolean movesAway(Replica folder) {
        return kept.getOrDefault(folder, folder) != folder && !needShutdown();
    }

    List<Problem> problems() {
        List<Problem> found = new ArrayList<>();
        if (exist()) {
            String what = "two of its log directories hold " + BrokerRows.names(rows.where(one -> kept.get(one) == one));
            found.add(needShutdown() ? whileRunning(what) : Problem.of(RULE, Effect.REFUSES, node, what, repair()));
            // Discards covers the folders that a stopped broker keeps.
            List<Replica> unserved = rows.where(one -> kept.containsKey(one) && one.discard().isPresent()
                && (needShutdown() || movesAway(one)));
            unserved.stream().collect(Collectors.groupingBy(this::canComeBack, TreeMap::new, Collectors.toList()))
                .forEach((comesBack, folders) -> found.add(comesBack ? notServed(folders) : leftOutOfTopic(folders)));
        }
        return found;
    }

    private Problem whileRunning(String what) {
        Nodes nodes = Nodes.of(analysis);
        boolean isNeededVoter = nodes.quorum().voters().contains(node.id()) && !nodes.quorum().worksWithout(List.of(node.id()));
        String outage = isNeededVoter ? Action.OUTAGE : "";
        Action shutDown = Action.of(Action.Type.FOLLOW_UP, "When all other nodes are running, shut down this broker. Partitions "
            + "that depend on its replicas will be unavailable until it is back." + outage + " Then copy the files of all "
            + "nodes again, and audit the new copies with --stopped=" + node.id() + ". That audit says which folders to keep.");
        String summary = nodes.name(List.of(node.id())) + " has an offline log directory, and would fail to restart: " + what;
        return Problem.of(RULE, Effect.REFUSES, node, what).assessed(any ->
            Assessment.of(Urgency.AT_RISK, RootCause.own(Problem.class, RULE, Urgency.AT_RISK), IncidentWords.sentence(summary))
                .as(Assessment.Role.CAUSE).about(List.of(node.id())).needs(shutDown.on(List.of(node.id())))
                .because("Kafka can create the replicas of an offline directory again in another. Keep the old folders, "
                    + "because they can hold messages that no other replica has."));
    }

    /** The repair of a malformed file moves the indexes of its folder itself. */
    private Action repair() {
        List<Replica> edited = rows.where(one -> movesAway(one) || kept.containsKey(one) && one.why() != Why.MALFORMED_FILE);
        return DiskCommands.forEach(Action.Type.REPAIR_FILES, node, edited,
            "Resolve the duplicates. For each partition, this keeps the folder with the newest messages, and moves the "
            + "other to the backup. It also makes Kafka rebuild the indexes, because a failed start can leave a time index "
            + "that makes retention delete messages too early",
            (commands, one) -> {
                if (movesAway(one)) {
                    commands.moveDoubleOut(one.folderName(), kept.get(one));
                } else {
                    commands.moveIndexesOut(one.folderName());
                }
            }).about(Purpose.Simple.DOUBLE_FOLDERS);
    }

    /** Without another replica, the folder that the repair keeps becomes the partition again. */
    private boolean canComeBack(Replica folder) {
        return kept.get(folder) == folder && rows.outlook(folder).replicas().stream().allMatch(one -> one.broker() == node.id());
    }

    private Problem notServed(List<Replica> folders) {
        String names = BrokerRows.names(folders);
        Action pause = Action.of(Action.Type.CHECK, "Keep producers from writing to " + names + " until the broker is repaired. "
            + "After a new write, the old messages can only be saved to a file.");
        Clause what = Clause.it("serves " + names + " without the messages that are in the offline log directory");
        return Problem.of(CrashChecks.RULE, Effect.BROKEN, node, what, pause).affecting(folders);
    }

    private Problem leftOutOfTopic(List<Replica> folders) {
        boolean committed = folders.stream().anyMatch(one -> one.discard().orElseThrow().losesCommitted());
        String offsets = Names.some(folders.stream().map(one -> one.partition() + " from offset "
            + one.discard().orElseThrow().from()));
        Clause what = Clause.it("has " + (committed ? "committed messages" : "messages") + " that are no longer in their topic, "
            + "in " + (folders.size() == 1 ? "a duplicate folder: " : "duplicate folders: ") + offsets);
        List<Action> keep = needShutdown() ? List.of() : List.of(Action.of(Action.Type.FOLLOW_UP, List.of(node.id()),
            "Keep the backup of the duplicate folders, which has the old messages of " + BrokerRows.names(folders) + ". Kafka "
                + "reuses their offsets for new messages. You can read the old ones with `kafka-dump-log.sh`."));
        return Problem.of(CrashChecks.RULE, committed ? Effect.LOST : Effect.AT_RISK, node, what).affecting(folders)
            .assessed(own -> own.needs(keep).shownBy(folders.stream().map(Replica::place).toList()));
    }
}
