package kraftaudit.audit.rules.start;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.history.Histories;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.replicas.Elections;
import kraftaudit.audit.facts.replicas.Outlook;
import kraftaudit.audit.facts.replicas.Replica;
import kraftaudit.audit.facts.words.AbsenceWords;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.RootCause;
import kraftaudit.audit.remedy.repair.OffsetWords;
import kraftaudit.audit.remedy.repair.RestartModel;
import kraftaudit.audit.remedy.repair.Traces;
import kraftaudit.audit.remedy.tools.KafkaTools;
import kraftaudit.reader.identity.LeaderEpochs;
import kraftaudit.reader.node.Disk;
import kraftaudit.reader.node.DiskContents;
import kraftaudit.reader.node.PartitionFolder;
import kraftaudit.replay.account.nodes.Blame;
import kraftaudit.replay.account.nodes.NodeHistory;
import kraftaudit.replay.plan.crash.BestReplica;
import kraftaudit.replay.plan.crash.ClusterAtEnd;
import kraftaudit.replay.plan.crash.ClusterAtEnd.Partition;
import kraftaudit.replay.plan.crash.Liveness;
import kraftaudit.replay.plan.crash.Offsets;
import kraftaudit.replay.plan.crash.ReplicaLog;

/** N12: what a crash has taken from every replica, and what that can do to transactions. No plan can bring it back. */
final class MissingMessages {
    private static final int NAMED = 3;

    private final Analysis analysis;
    private final RestartModel model;
    private final List<Integer> running;
    private final Map<String, Offsets> committed = new LinkedHashMap<>();
    private final Map<String, Offsets> ifCrashed = new LinkedHashMap<>();
    private final Map<String, Offsets> inGaps = new LinkedHashMap<>();
    private final Map<String, Offsets> skipped = new LinkedHashMap<>();
    /** For each partition, the folder with the highest high watermark. */
    private final Map<String, Replica> witnesses = new HashMap<>();
    private final Map<String, Long> openTransactions = new LinkedHashMap<>();

    private MissingMessages(Analysis analysis) {
        this.analysis = analysis;
        model = RestartModel.of(analysis);
        running = model.cluster().running();
    }

    private static MissingMessages examined(Analysis analysis) {
        MissingMessages missing = new MissingMessages(analysis);
        missing.model.cluster().partitions().stream().filter(partition -> !missing.isWhole(partition))
            .filter(partition -> partition.replicas().stream().allMatch(replica -> replica.log().isPresent()))
            .forEach(missing::examine);
        return missing;
    }

    /** The committed offsets that are on no copied disk, by partition. */
    static Map<String, Offsets> committed(Analysis analysis) {
        return analysis.replicas().areExamined() ? analysis.derived(MissingMessages.class, MissingMessages::examined).committed
            : Map.of();
    }

    /** Whether committed offsets are on none of the examined replicas of a partition that has others too. */
    static boolean isUndecided(Analysis analysis) {
        return analysis.replicas().areExamined() && RestartModel.of(analysis).cluster().partitions().stream()
            .filter(partition -> logs(partition).count() < partition.replicas().size())
            .anyMatch(partition -> logs(partition).mapToLong(ReplicaLog::highWatermark).max().orElse(0)
                > logs(partition).mapToLong(ReplicaLog::end).max().orElse(0));
    }

    static List<Problem> of(Analysis analysis) {
        if (!analysis.replicas().areExamined()) {
            return List.of();
        }
        MissingMessages missing = analysis.derived(MissingMessages.class, MissingMessages::examined);
        return Stream.of(missing.problem(missing.committed, Urgency.LOST,
            "committed messages%s are missing from every disk that was examined"),
            missing.problem(missing.ifCrashed, Urgency.UNCERTAIN,
                "committed messages%s are missing, unless the broker was copied while it ran"),
            missing.problem(missing.inGaps, Urgency.UNCERTAIN,
                "every replica%s has a gap where acknowledged messages may have been"),
            missing.problem(missing.skipped, Urgency.UNCERTAIN,
                "consumers may have skipped messages%s, because an in-sync replica has a gap"),
            missing.transactions()).flatMap(Optional::stream).toList();
    }

    private static Stream<ReplicaLog> logs(Partition partition) {
        return partition.replicas().stream().flatMap(replica -> replica.log().stream());
    }

    /** Whether every replica vouches for a log without gaps, which reaches all high watermarks. Most partitions are like that. */
    private boolean isWhole(Partition partition) {
        long reached = Long.MAX_VALUE;
        long noted = 0;
        for (ClusterAtEnd.Replica replica : partition.replicas()) {
            Optional<ReplicaLog> log = replica.log().filter(known -> !known.folder().isEmpty() && known.gaps().isEmpty());
            if (log.isEmpty() || !partition.vouches(replica)) {
                return false;
            }
            reached = Math.min(reached, log.get().end());
        }
        for (Replica replica : model.outlooks().get(partition.name()).replicas()) {
            noted = Math.max(noted, replica.folder().map(folder -> folder.highWatermark().orElse(0)).orElse(0L));
        }
        return noted <= reached;
    }

    private void examine(Partition partition) {
        ClusterAtEnd.Replica best = BestReplica.of(partition).orElseThrow();
        ReplicaLog log = best.log().orElseThrow();
        Offsets onDisks = Stream.concat(logs(partition).map(ReplicaLog::records),
            partition.leftovers().stream().map(ClusterAtEnd.Leftover::records)).reduce(Offsets.NONE, Offsets::plus);
        ClusterAtEnd.Replica witness = partition.replicas().stream()
            .max(Comparator.comparingLong(replica -> highWatermark(partition, replica))).orElseThrow();
        long highWatermark = highWatermark(partition, witness);
        model.outlooks().get(partition.name()).served(witness.broker())
            .ifPresent(folder -> witnesses.put(partition.name(), folder));
        Offsets absent = Offsets.between(deletedBelow(partition, log), highWatermark).minus(onDisks);
        // The cleaner's checkpoint can lag behind its work, so an old gap in a compacted log proves no loss.
        boolean compacted = model.outlooks().get(partition.name()).partition().filter(analysis.replicas()::mayBeCompacted)
            .isPresent();
        Offsets perhapsCleaned = compacted ? absent.below(log.synced()) : Offsets.NONE;
        note(partition, witness.broker(), absent.minus(perhapsCleaned));
        partition.replicas().forEach(replica -> examineOldBranch(partition, replica, log.start(), onDisks));
        Offsets gaps = log.gaps().from(highWatermark).minus(onDisks).plus(perhapsCleaned);
        if (!gaps.isEmpty()) {
            inGaps.put(partition.name(), gaps);
        }
        Offsets passed = partition.replicas().stream().filter(replica -> partition.leadership().isr().contains(replica.broker()))
            .map(replica -> passedOver(replica.log().orElseThrow(), onDisks)).reduce(Offsets.NONE, Offsets::plus);
        if (!passed.isEmpty()) {
            skipped.put(partition.name(), passed);
        }
        if (partition.replicas().stream().noneMatch(partition::vouches) && !log.folder().isEmpty()
            && !running.contains(best.broker())) {
            Replica folder = model.folder(partition.name(), best.broker(), log.folder());
            folder.disk().filter(disk -> !disk.isClosed()).flatMap(disk -> disk.recovered(folder.folder().orElseThrow()))
                .flatMap(recovered -> recovered.openTransactions().stream().findFirst())
                .ifPresent(offset -> openTransactions.put(partition.name(), offset));
        }
    }

    /**
     * The best replica can be a stale one, which has missed the retention of the others. The start of a log on an older branch
     * says nothing about the messages that took those offsets later.
     */
    private static long deletedBelow(Partition partition, ReplicaLog best) {
        return partition.replicas().stream().filter(replica -> !replica.missedUncleanLeader())
            .mapToLong(replica -> replica.log().orElseThrow().start()).reduce(best.start(), Math::max);
    }

    private void note(Partition partition, int witness, Offsets missing) {
        if (!missing.isEmpty()) {
            (hasCrashed(witness) ? committed : ifCrashed).merge(partition.name(), missing, Offsets::plus);
        }
    }

    /**
     * The model forgets a high watermark from before an unclean election, because no leader has to reach it any more. It still
     * proves that those offsets were committed. Records of the new leader at the same offsets are other messages.
     */
    private void examineOldBranch(Partition partition, ClusterAtEnd.Replica replica, long start, Offsets onDisks) {
        Outlook outlook = model.outlooks().get(partition.name());
        Optional<Replica> folder = outlook.served(replica.broker());
        Optional<Elections.Election> election = folder
            .flatMap(found -> analysis.replicas().elections().after(outlook.partition().orElseThrow(), found));
        if (election.isEmpty() || !analysis.replicas()
            .hasOwnHighWatermark(analysis.replicas().node(replica.broker()).orElseThrow().node(), folder.get().folder().get())) {
            return;
        }
        Offsets older = new Offsets(onDisks.stretches().stream().filter(held -> held.epoch() < election.get().epoch()).toList());
        // A replica can have followed the new leader, and lost those batches in a crash. Its file of epochs still shows that.
        PartitionFolder files = folder.get().folder().get();
        long oldHighWatermark = files.epochs().stream().filter(noted -> noted.epoch() >= election.get().epoch())
            .mapToLong(LeaderEpochs.Start::startOffset).reduce(files.highWatermark().orElse(0), Math::min);
        Offsets missing = Offsets.between(Math.max(start, replica.log().orElseThrow().end()), oldHighWatermark).minus(older);
        if (!missing.isEmpty()) {
            witnesses.put(partition.name(), folder.get());
            note(partition, replica.broker(), missing);
        }
    }

    /** A checkpoint outlives its folder. It shows no loss if the folder may only have been renamed. */
    private long highWatermark(Partition partition, ClusterAtEnd.Replica replica) {
        ReplicaLog log = replica.log().orElseThrow();
        if (!log.folder().isEmpty()) {
            return log.highWatermark();
        }
        List<DiskContents> disks = analysis.replicas().node(replica.broker()).stream()
            .flatMap(node -> node.node().disks().stream()).map(Disk::contents).toList();
        boolean mayBeRenamed = disks.stream().anyMatch(disk -> !disk.misnamed().isEmpty())
            || model.outlooks().get(partition.name()).replicas().stream()
                .anyMatch(other -> other.broker() == replica.broker() && other.folder().isPresent());
        boolean ofThisTopic = analysis.replicas().node(replica.broker()).stream().allMatch(node -> analysis.replicas()
            .mayHaveNoted(node, model.outlooks().get(partition.name()).partition().orElseThrow()));
        return mayBeRenamed || !ofThisTopic ? 0
            : disks.stream().flatMapToLong(disk -> disk.offsets().highWatermark(partition.name()).stream()).max().orElse(0);
    }

    /** The records in the gaps of a log that has gone on in a later epoch, and so may have been served as it is. */
    private static Offsets passedOver(ReplicaLog log, Offsets onDisks) {
        return new Offsets(onDisks.sharedWith(log.gaps()).stretches().stream()
            .filter(stretch -> stretch.epoch() < log.lastEpoch()).toList());
    }

    /** One live copy can end below its own high watermark. Several nodes that end at the same moment were not live. */
    private boolean hasCrashed(int broker) {
        Liveness own = analysis.replicas().liveness(broker);
        return own.isKnownDown() && own != Liveness.OLDER_DISK || analysis.replicas().nodes().stream()
            .map(node -> analysis.replicas().liveness(node.id()))
            .filter(liveness -> liveness.mayBeDown() && !liveness.isKnownDown()).count() > 1;
    }

    /** @param clause with {@code %s} where the partitions can be named */
    private Optional<Problem> problem(Map<String, Offsets> losses, Urgency urgency, String clause) {
        if (losses.isEmpty()) {
            return Optional.empty();
        }
        List<String> names = List.copyOf(losses.keySet());
        List<Replica> folders = names.stream().map(witnesses::get).filter(Objects::nonNull).toList();
        String what = clause.formatted(" of " + Names.partitions(names.stream()));
        String offsets = OffsetWords.all(losses);
        String summary = names.size() <= NAMED ? clause.formatted("") + ": " + offsets : what;
        Assessment assessment = Assessment.of(urgency, RootCause.own(MissingMessages.class, clause),
            IncidentWords.sentence(summary)).affecting(names)
            .about(folders.stream().map(Replica::broker).distinct().sorted().toList())
            .shownBy(folders.stream().map(Replica::place).toList())
            .because(names.size() <= NAMED ? List.of() : List.of("Missing: " + OffsetWords.some(losses) + "."))
            .because(OffsetWords.meaning(names));
        if (losses == committed || losses == ifCrashed) {
            assessment = assessment.because("A high watermark on disk shows that these offsets were committed. Messages after "
                + "them may be lost as well. New messages will reuse the lost offsets. A consumer that is already past those "
                + "offsets may skip the new messages.")
                .needs(Action.of(Action.Type.CHECK, (losses == ifCrashed ? "If there was a crash, some" : "Some")
                    + " messages in " + (names.size() <= NAMED ? English.and(names) : Names.count(names.size(), "partition"))
                    + " are missing from every examined disk. Look for them in your backups before the brokers start. If you "
                    + "find them, repeat the audit with that backup included."));
        }
        if (losses == committed) {
            assessment = withCause(assessment);
        }
        if (losses == committed && Traces.marks(analysis.cluster()).findAny().isPresent()) {
            assessment = assessment.because("An earlier repair may have saved some of them: look in its backup folder (OLD).");
        }
        Problem.Effect effect = urgency == Urgency.LOST ? Problem.Effect.LOST : Problem.Effect.NOTE;
        return Optional.of(Problem.diagnosed(LostMessages.RULE, effect, -1, what + ": " + offsets, assessment));
    }

    /** With what happened to the disks that should have the messages. */
    private Assessment withCause(Assessment loss) {
        List<NodeHistory> damaged = loss.nodes().stream().map(Histories.of(analysis)::node).filter(node -> node.disk().isShown())
            .toList();
        return loss.blaming(Blame.first(damaged.stream().map(NodeHistory::blame).toList())).noting(damaged.stream().limit(1)
            .flatMap(node -> AbsenceWords.disk(node, Nodes.of(analysis)::name).stream()).toList());
    }

    private Optional<Problem> transactions() {
        if (openTransactions.isEmpty()) {
            return Optional.empty();
        }
        List<String> names = List.copyOf(openTransactions.keySet());
        String what = (names.size() == 1 ? "partition " : "partitions ") + Names.some(names.stream())
            + Names.verb(names.size(), "ends", "each end") + " with an unfinished "
            + "transaction, which may have lost its commit marker in the crash";
        String offsets = names.stream().map(name -> name + " from offset " + openTransactions.get(name))
            .collect(Collectors.joining("; "));
        Assessment assessment = Assessment.of(Urgency.UNCERTAIN, MissingMessages.class, IncidentWords.sentence(what))
            .affecting(names)
            .because("If the coordinator has lost the commit too, Kafka aborts the transaction, and consumers with "
                + "read_committed skip its messages. Otherwise it hangs, and they get nothing more from the partition.")
            .needs(new KafkaTools(analysis).findHanging());
        return Optional.of(Problem.note(LostMessages.RULE, what + ": " + offsets, assessment));
    }
}
