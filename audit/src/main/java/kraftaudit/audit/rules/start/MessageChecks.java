package kraftaudit.audit.rules.start;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.history.QuorumSigns;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.replicas.BrokerCopy;
import kraftaudit.audit.facts.replicas.Outlook;
import kraftaudit.audit.facts.replicas.Replica;
import kraftaudit.audit.facts.replicas.Why;
import kraftaudit.audit.facts.settings.Releases;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.facts.words.LossWords;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Action.Type;
import kraftaudit.audit.remedy.Purpose;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.start.Problem.Effect;
import kraftaudit.reader.node.Disk;
import kraftaudit.reader.node.MessageCount;
import kraftaudit.reader.node.PartitionFolder;
import kraftaudit.reader.settings.Behaviour;
import kraftaudit.replay.health.Cause;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.plan.crash.ReplicaLog;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.PartitionState;

/** N05 and N06: messages that a broker's start takes from their partition. */
final class MessageChecks {
    private static final int ELECTIONS_WHILE_COPYING = 2;

    private final Analysis analysis;
    private final BrokerRows rows;
    private final BrokerCopy node;
    private final List<Problem> found = new ArrayList<>();

    private MessageChecks(Analysis analysis, BrokerRows rows) {
        this.analysis = analysis;
        this.rows = rows;
        node = rows.node();
    }

    static List<Problem> of(Analysis analysis, BrokerRows rows) {
        MessageChecks checks = new MessageChecks(analysis, rows);
        checks.leadsWithoutMessages();
        checks.hasTruncated();
        checks.setsAside();
        checks.hasSetAside();
        checks.skipsRecovery();
        checks.expires();
        checks.keepsStaleIndexes();
        checks.promotes();
        checks.leavesOutsideLogDirs();
        checks.forgetsLogStart();
        checks.lostDirectory();
        checks.aheadOfMetadata();
        return checks.found;
    }

    private void add(RuleId rule, Effect effect, List<Replica> replicas, String what, Action... fix) {
        add(rule, effect, replicas, Clause.onNode(what), fix);
    }

    private void add(RuleId rule, Effect effect, List<Replica> replicas, Clause what, Action... fix) {
        if (!replicas.isEmpty()) {
            found.add(Problem.of(rule, effect, node, what, fix).affecting(replicas));
        }
    }

    static String count(List<Replica> replicas) {
        List<MessageCount> counts = replicas.stream()
            .map(one -> one.discard().map(Replica.Discard::messages).orElse(MessageCount.UNKNOWN)).toList();
        return LossWords.count(counts.stream().mapToLong(MessageCount::committed).sum(),
            counts.stream().anyMatch(one -> one.all().isEmpty()) ? OptionalLong.empty()
                : OptionalLong.of(counts.stream().mapToLong(one -> one.all().getAsLong()).sum()));
    }

    private static boolean leadsBadly(Replica replica) {
        return replica.why() == Why.LEADS_WITHOUT_FOLDER || replica.why() == Why.LEADS_SHORT;
    }

    /** A folder of this broker that it does not take, and that no other folder beats. */
    private Optional<Replica> spare(Replica missing) {
        Outlook outlook = rows.outlook(missing);
        return outlook.best(one -> one.broker() == missing.broker() && !one.isServed() && one.log().hasRecords()
            && one.why() != Why.NOT_IN_LOG_DIRS)
            .filter(one -> missing.folder().isEmpty() && one.log().end() >= outlook.best().orElseThrow().committedEnd());
    }

    /** Where another replica has the messages, the repair lets that one lead. */
    private void leadsWithoutMessages() {
        List<Replica> alone = rows.where(one -> one.why() == Why.LEADS_WITHOUT_FOLDER && spare(one).isEmpty()
            && rows.outlook(one).best(Replica::isServed).filter(best -> best.holdsMoreThan(one)).isEmpty()
            && (node.notedEnd(one.partition()) > 0 || hasLostDirectory(one)));
        add(RuleId.N06, alone.stream().anyMatch(one -> node.notedEnd(one.partition()) > 0) ? Effect.LOSES
                : Effect.ENDANGERS, alone,
            "it would lead " + BrokerRows.names(alone) + " with an empty log. The audit could not find the missing messages on "
                + "any other disk",
            Action.of(Type.CHECK, "Partition folders are missing. Look for them on each of this broker's disks, and check "
                + "whether they ended up on another broker. If you find any of the folders, add them to the copied files and "
                + "repeat the audit. Continue only if the folders are gone for good. Once the broker has started, it is too "
                + "late to restore a folder."));
    }

    private boolean hasLostDirectory(Replica replica) {
        PartitionState state = rows.outlook(replica).partition().orElseThrow().partitionState();
        return state.directories().stream().anyMatch(id -> !id.isReserved()) && node.node().disks().stream()
            .noneMatch(disk -> disk.id().map(state.directories()::contains).orElse(true));
    }

    private boolean followsUncleanElection(Replica replica) {
        return rows.outlook(replica).partition().flatMap(one -> analysis.replicas().elections().after(one, replica)).isPresent();
    }

    /** A copy of a broker that has gone on since. {@link Discards} covers the brokers that are down. */
    private void hasTruncated() {
        List<Replica> cut = rows.where(one -> one.why() == Why.DIVERGED && !analysis.replicas().liveness(node.id()).mayBeDown()
            && rows.outlook(one).replicas().stream().noneMatch(other -> leadsBadly(other) && one.holdsMoreThan(other))
            && (one.discard().orElseThrow().losesCommitted() || followsUncleanElection(one)));
        boolean certain = cut.stream().anyMatch(one -> one.discard().orElseThrow().losesCommitted());
        add(RuleId.N06, certain ? Effect.LOST : Effect.AT_RISK, cut, Clause.its("copy holds " + count(cut) + " of "
            + BrokerRows.names(cut) + " that the leader lacks"), Action.of(Type.FOLLOW_UP,
            "Keep this copy: the broker itself may have discarded them already."));
    }

    private void setsAside() {
        Map<Why, List<Replica>> byCause = spares().stream()
            .collect(Collectors.groupingBy(Replica::why, TreeMap::new, Collectors.toList()));
        byCause.forEach(this::startsEmpty);
        Set<Replica> told = Collections.newSetFromMap(new IdentityHashMap<>());
        byCause.values().forEach(told::addAll);
        List<Replica> rest = rows.where(one -> (one.why() == Why.NO_TOPIC_ID || one.why() == Why.WRONG_NAME
            || one.why() == Why.UNKNOWN_PARTITION) && one.log().hasRecords() && !told.contains(one));
        add(RuleId.N05, Effect.AT_RISK, rest, "the next start leaves " + Names.some(rest.stream().map(Replica::place))
            + " unused, because the name or the topic id is wrong",
            Action.of(Type.CHECK, "Check that another replica leads these partitions, and that the disk has room for a second "
                + "copy of them. Kafka fetches them again from their leaders. " + StrayFolders.of(analysis, node.id()).advice()));
    }

    private void startsEmpty(Why why, List<Replica> spare) {
        String loss = (spare.size() == 1 ? "partition " : "partitions ") + Names.some(spare.stream().map(Replica::partition))
            + " would start empty and lose " + count(spare);
        String places = Names.some(spare.stream().map(Replica::place));
        String cause = switch (why) {
            case NO_TOPIC_ID -> "Kafka would set aside " + places + ", where partition.metadata is missing";
            case MARKED_DELETED -> "Kafka would delete " + places;
            default -> (spare.size() == 1 ? "the partition's folder was renamed, so Kafka ignores it: "
                : "the partitions' folders were renamed, so Kafka ignores them: ") + places;
        };
        String repair = why == Why.NO_TOPIC_ID ? "Write partition.metadata with the topic id from the log ("
            + Names.some(spare.stream().map(one -> rows.outlook(one).partition().orElseThrow().id().orElseThrow().toString()))
            + "), unless the folder is left from an earlier topic of that name"
            : "Restore the original folder " + (spare.size() == 1 ? "name" : "names") + " of " + BrokerRows.names(spare)
                + ". The script also moves the old index files aside, so that Kafka rebuilds them. A stale index could make "
                + "retention delete messages too early";
        String which = spare.size() == 1 ? "partition " + spare.get(0).partition() : Names.count(spare.size(), "partition");
        String summary = "Do not start " + Nodes.of(analysis).name(List.of(node.id())) + ": " + which + " would come up empty "
            + "and lose " + count(spare) + ".";
        found.add(Problem.of(RuleId.N05, Effect.LOSES, node, loss + ", because " + cause,
            takingBack(spare, repair)).affecting(spare)
            .assessed(assessment -> assessment.saying(summary).because(IncidentWords.sentence(cause))));
    }

    /** The folders of other topics that have taken the name of a folder that has to get it back. The repair moves them to OLD. */
    static List<Replica> namesakes(Analysis analysis, BrokerRows rows) {
        MessageChecks checks = new MessageChecks(analysis, rows);
        return checks.inTheWayOf(checks.spares());
    }

    private List<Replica> spares() {
        return rows.where(MessageChecks::leadsBadly).stream().flatMap(one -> spare(one).stream()).toList();
    }

    private List<Replica> inTheWayOf(List<Replica> spare) {
        Set<String> names = spare.stream().filter(one -> !one.folderName().equals(one.partition())).map(Replica::partition)
            .collect(Collectors.toSet());
        return rows.where(one -> names.contains(one.folderName()) && isOfOtherTopic(one));
    }

    private static boolean isOfOtherTopic(Replica replica) {
        return replica.why() == Why.UNKNOWN_TOPIC || replica.why() == Why.TOPIC_DELETED;
    }

    private Action takingBack(List<Replica> spare, String words) {
        List<Replica> namesakes = inTheWayOf(spare);
        Set<String> leaving = namesakes.stream().map(Replica::place).collect(Collectors.toSet());
        return DiskCommands.forEach(Type.REPAIR_FILES, node, Stream.concat(namesakes.stream(), spare.stream()).toList(),
            words + (namesakes.isEmpty() ? "" : ". A folder of another topic with the same name is first moved to OLD"),
            (commands, one) -> {
                if (leaving.contains(one.place())) {
                    commands.moveOut(one.folderName());
                } else {
                    takeBack(commands, one);
                }
            });
    }

    private Optional<ReplicaLog> log(Replica replica) {
        return analysis.replicas().log(rows.outlook(replica), replica);
    }

    private void takeBack(DiskCommands commands, Replica spare) {
        commands.serving(log(spare), spare.partition());
        if (spare.folder().orElseThrow().topicId().isEmpty()) {
            rows.writeTopicId(commands, spare);
        }
        if (!spare.folderName().equals(spare.partition())) {
            commands.checkLogStart(spare).moveIndexesOut(spare.folderName()).rename(spare.folderName(), spare.partition());
        } else if (spare.folder().orElseThrow().has(PartitionFolder.Flaw.Type.UNTRIMMED_INDEX)) {
            commands.moveIndexesOut(spare.folderName());
        }
    }

    private static boolean isAside(Replica replica) {
        return replica.why() == Why.ALREADY_STRAY || replica.why() == Why.NOT_ASSIGNED || replica.why() == Why.MARKED_DELETED;
    }

    /** The partition has gone on without them. */
    private void hasSetAside() {
        List<Replica> aside = rows.where(one -> isAside(one)
            && one.discard().filter(cut -> cut.losesCommitted() || followsUncleanElection(one)
                || cut.from() == one.log().start()).isPresent()
            && rows.outlook(one).replicas().stream().noneMatch(MessageChecks::leadsBadly));
        boolean keepsStrays = StrayFolders.of(analysis, node.id()) == StrayFolders.RENAMED;
        String places = Names.some(aside.stream().map(Replica::place));
        String deleted = keepsStrays ? "" : ", and may delete one that the metadata does not assign to the broker";
        add(RuleId.N06, aside.stream().anyMatch(one -> one.discard().orElseThrow().losesCommitted()) ? Effect.LOST
                : Effect.AT_RISK,
            aside, Clause.it("still has " + count(aside) + " of " + BrokerRows.names(aside) + " that the leader lacks, in "
                + places),
            Action.of(Type.CHECK, "Copy " + places + " to a place outside the log directory. Kafka deletes any folder "
                + "named *-delete" + deleted + ". Do not rename a folder back, because Kafka would truncate it. You can read "
                + "the messages with `kafka-dump-log.sh`."));
    }

    /** The forecast takes such a broker for crashed, so Kafka has to do the same. */
    private void skipsRecovery() {
        if (!analysis.replicas().liveness(node.id()).mayHaveLostWrites()) {
            return;
        }
        for (Disk disk : node.node().disks().stream().filter(one -> one.stoppedInOrder() && !one.isClosed()).toList()) {
            found.add(Problem.of(RuleId.N05, Effect.ENDANGERS, node, "it would not recover the logs in " + disk.label()
                    + " after "
                + "its crash, because a later process left a clean-shutdown file there", new DiskCommands(node, disk)
                    .moveOut(".kafka_cleanshutdown")
                    .repair("Move the clean-shutdown file away, so that Kafka recovers the logs")));
        }
    }

    private void expires() {
        List<Replica> expiring = rows.with(Why.EXPIRES);
        add(RuleId.N05, expiring.stream().anyMatch(one -> one.discard().isPresent()) ? Effect.LOSES : Effect.ENDANGERS, expiring,
            "retention would delete a segment of " + BrokerRows.names(expiring) + " early, because its time index ends in "
                + "zeros", DiskCommands.forEach(Type.REPAIR_FILES, node, expiring,
                "Move the indexes away, so that Kafka builds them again",
                    (commands, one) -> commands.moveIndexesOut(one.folderName())).about(Purpose.Simple.STALE_INDEXES));
    }

    /** Moving the indexes makes Kafka recover just these logs, and leaves the broker's shutdown clean for the controller. */
    private void keepsStaleIndexes() {
        List<Replica> shortened = rows.where(one -> !node.changing() && one.isServed() && isShortAfterCleanShutdown(one));
        add(RuleId.N05, Effect.ENDANGERS, shortened, "it would fail to append to " + BrokerRows.names(shortened)
                + ", because the "
            + "log has lost its end since a clean shutdown, and Kafka would keep the old indexes",
            DiskCommands.forEach(Type.REPAIR_FILES, node, shortened, "Move the indexes away, so that Kafka builds them again",
                (commands, one) -> commands.moveIndexesOut(one.folderName())).about(Purpose.Simple.STALE_INDEXES));
    }

    /** A clean shutdown notes the end of each log as its recovery point. */
    private static boolean isShortAfterCleanShutdown(Replica replica) {
        Disk disk = replica.disk().orElseThrow();
        boolean hasOtherRepair = replica.why() == Why.EXPIRES || replica.why() == Why.TWICE;
        if (!disk.isClosed() || !replica.log().exact() || hasOtherRepair) {
            return false;
        }
        return replica.log().end() < disk.contents().offsets().recoveryPoint(replica.partition());
    }

    /** The move between two directories was not finished, and Kafka takes the new folder without comparing the two. */
    private void promotes() {
        List<Replica> shorter = rows.where(future -> future.why() == Why.MOVING && rows.outlook(future).replicas().stream()
            .anyMatch(current -> current.broker() == node.id() && current.why() == Why.REPLACED_BY_FUTURE
                && (current.log().end() > future.log().end() || !current.log().exact() || !future.log().exact())));
        if (!shorter.isEmpty() && Releases.of(analysis, node.id()).possibly(Behaviour.PROMOTES_FUTURE_FOLDERS)) {
            boolean certain = shorter.stream().anyMatch(future -> future.log().exact() && rows.outlook(future).replicas().stream()
                .anyMatch(current -> current.why() == Why.REPLACED_BY_FUTURE && current.committedEnd() > future.log().end()));
            add(RuleId.N05, certain ? Effect.LOSES : Effect.ENDANGERS, shorter, "it would replace " + BrokerRows.names(shorter)
                + " with a *-future folder that " + (certain ? "lacks" : "may lack") + " the newest messages, and delete the "
                + "current one", DiskCommands.forEach(Type.REPAIR_FILES, node, shorter, "Move the *-future folder away, so that "
                    + "Kafka keeps the current one. The move between the directories can be repeated later",
                    (commands, future) -> commands.moveOut(future.folderName())
                        .serving(rows.outlook(future).served(node.id()).flatMap(this::log), future.partition()))
                    .about(Purpose.Simple.FUTURE_FOLDERS));
        }
    }

    /** The broker has run without the directory, and began the partition again. */
    private void leavesOutsideLogDirs() {
        List<Replica> left = rows.where(one -> one.why() == Why.NOT_IN_LOG_DIRS && one.log().hasRecords()
            && rows.outlook(one).replicas().stream()
                .noneMatch(other -> other.isServed() && other.log().end() >= one.log().end()));
        add(RuleId.N05, Effect.AT_RISK, left, "the messages in " + Names.some(left.stream().map(Replica::place))
            + " are not served, because that directory is not in log.dirs and Kafka has created " + BrokerRows.names(left)
            + " again elsewhere",
            Action.of(Type.FOLLOW_UP, "Keep that directory. To serve its messages again, stop the broker and move the newer "
                + "folder out of its log directory. Then add the old directory to log.dirs, and repeat the audit before the "
                + "start. With both folders in log.dirs, Kafka does not start."));
    }

    /** Each log directory has its own checkpoints, which do not follow a folder that is moved by hand. */
    private void forgetsLogStart() {
        List<Replica> moved = rows.where(one -> !node.changing() && one.isServed() && one.why() != Why.TWICE
            && node.node().disks().stream().anyMatch(disk -> disk != one.disk().orElseThrow()
                && disk.contents().offsets().logStart(one.partition()) > one.log().start()));
        add(RuleId.N05, Effect.AT_RISK, moved, "deleted records of " + BrokerRows.names(moved)
                + " become readable again, because the "
            + "folder was moved to another log directory", Action.of(Type.REPAIR_FILES, "Move the folder back before the start. "
                + "To move a partition between log directories, use kafka-reassign-partitions.sh, which keeps its log start "
                + "offset."));
    }

    /**
     * The metadata went back, as after a recovery that was undone. A follower with a later epoch than its leader cannot fetch.
     */
    private void aheadOfMetadata() {
        List<Replica> ahead = rows.where(one -> analysis.recovery().isEmpty() && one.isServed() && isAheadOfMetadata(one));
        String voters = QuorumSigns.atEnd(analysis).voters().stream().map(String::valueOf).collect(Collectors.joining(","));
        add(RuleId.N05, Effect.BROKEN, ahead, BrokerRows.names(ahead)
                + " cannot come back into sync, because the disk has a later "
            + "leader epoch than the metadata",
            Action.of(Type.FOLLOW_UP, "Recover the quorum, using files that were copied while all nodes were stopped. The "
                + "metadata is older than the partitions, so the recovery raises the leader epochs in the metadata.")
                .tool("recover", "--voters " + voters + " --plan"));
    }

    private boolean isAheadOfMetadata(Replica replica) {
        // A running broker can see an election or two between the copies of the metadata log and of the partition.
        int leeway = node.changing() ? ELECTIONS_WHILE_COPYING : 0;
        return rows.outlook(replica).partition().map(Entity::partitionState).filter(state -> state.leaderEpoch() >= 0
            && state.leader() >= 0 && state.isrCount() < state.replicaCount()
            && replica.log().lastEpoch() > state.leaderEpoch() + leeway).isPresent();
    }

    private void lostDirectory() {
        Set<Entity> offline = analysis.unplanned().stream().flatMap(incident -> incident.of(Episode.Type.OFFLINE).stream())
            .filter(one -> one.trigger().type() == Cause.Type.DIRECTORY_FAILED && one.trigger().node() == node.id()
                && one.lasts())
            .flatMap(one -> one.partition().stream()).collect(Collectors.toSet());
        List<Replica> empty = rows.where(one -> one.why() == Why.IN_USE && one.log().exact() && one.log().end() == 0
            && rows.outlook(one).partition().filter(offline::contains).isPresent()
            && rows.outlook(one).candidates().equals(List.of(node.id())));
        add(RuleId.N06, Effect.ENDANGERS, empty, "it would lead " + BrokerRows.names(empty)
                + " with an empty folder, because the "
            + "log directory with the only replica in sync is missing", DiskCommands.forEach(Type.REPAIR_FILES, node, empty,
            "Put the missing directory back into log.dirs, and move the empty folder away",
            (to, one) -> to.moveEmptyOut(one.folderName())).about(Purpose.Simple.EMPTY_FOLDERS));
    }
}
