package kraftaudit.audit.start;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kraftaudit.audit.advice.Action;
import kraftaudit.audit.advice.Assessment;
import kraftaudit.audit.advice.Purpose;
import kraftaudit.audit.advice.RootCause;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.nodes.Nodes;
import kraftaudit.audit.replicas.BrokerCopy;
import kraftaudit.audit.replicas.Outlook;
import kraftaudit.audit.replicas.Replica;
import kraftaudit.audit.replicas.Why;
import kraftaudit.audit.start.Problem.Effect;
import kraftaudit.audit.words.IncidentWords;

/** N04: partitions that have a folder in two log directories of one broker. */
final class DuplicateFolders {

    private static final String RULE = "N04";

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
            leftOutOfTopic().ifPresent(found::add);
        }
        return found;
    }

    private Problem whileRunning(String what) {
        Nodes nodes = Nodes.of(analysis);
        String outage = nodes.quorum().worksWithout(List.of(node.id())) ? "" : Action.OUTAGE;
        Action shutDown = Action.of(Action.Type.FOLLOW_UP, "When all other nodes are running, shut down this broker. Partitions "
            + "that depend on its replicas will be unavailable until it is back." + outage + " Then copy the files of all "
            + "nodes again, and audit the new copies with --stopped=" + node.id() + ". That audit says which folders to keep.");
        String summary = nodes.name(List.of(node.id())) + " has an offline log directory, and would fail to restart: " + what;
        return Problem.of(RULE, Effect.REFUSES, node, what).assessed(any ->
            Assessment.of(Urgency.AT_RISK, RootCause.own(Problem.class, RULE, Urgency.AT_RISK), IncidentWords.sentence(summary))
                .as(Assessment.Role.CAUSE).about(List.of(node.id())).needs(shutDown.on(List.of(node.id())))
                .because("Kafka has created these replicas again in another directory. Do not delete the old folders, because "
                    + "they can hold messages that no other replica has."));
    }

    /** The repair of a malformed file moves the indexes of its folder itself. */
    private Action repair() {
        List<Replica> edited = rows.where(one -> movesAway(one) || kept.containsKey(one) && one.why() != Why.MALFORMED_FILE);
        return DiskCommands.forEach(Action.Type.REPAIR_FILES, node, edited,
            "Resolve the duplicates. This keeps the more complete folder of each partition, and moves the "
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

    /** {@link Discards} covers the folders that a stopped broker keeps. */
    private Optional<Problem> leftOutOfTopic() {
        List<Replica> unused = rows.where(one -> kept.containsKey(one) && one.discard().isPresent()
            && (needShutdown() || movesAway(one)));
        if (unused.isEmpty()) {
            return Optional.empty();
        }
        boolean committed = unused.stream().anyMatch(one -> one.discard().orElseThrow().losesCommitted());
        Clause what = Clause.it("has " + (committed ? MessageChecks.count(unused) : "messages") + " of "
            + BrokerRows.names(unused) + " that the leader lacks, in "
            + (unused.size() == 1 ? "a duplicate folder" : "duplicate folders"));
        Action keep = Action.of(Action.Type.FOLLOW_UP, "Keep the backup that the repair makes of the duplicate folders. You can "
            + "read the messages in it with `kafka-dump-log.sh`.");
        return Optional.of(Problem.of(CrashChecks.RULE, committed ? Effect.LOST : Effect.AT_RISK, node, what, keep)
            .affecting(unused).assessed(own -> own.shownBy(unused.stream().map(Replica::place).toList())));
    }
}
