package kraftaudit.audit.rules.start;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.replicas.BrokerCopy;
import kraftaudit.audit.facts.replicas.Replica;
import kraftaudit.audit.facts.replicas.Why;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.facts.words.LossWords;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.remedy.repair.OffsetWords;
import kraftaudit.audit.remedy.repair.RestartModel;
import kraftaudit.audit.remedy.repair.Traces;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.start.Problem.Effect;
import kraftaudit.reader.node.MessageCount;
import kraftaudit.replay.plan.crash.ClusterAtEnd.Partition;
import kraftaudit.replay.plan.crash.Loss;
import kraftaudit.replay.plan.crash.Offsets;
import kraftaudit.replay.plan.crash.ReplicaLog;

/** N06 and N08: the messages that leave their partition whoever leads. The plan saves them, so they are not lost yet. */
final class Discards {
    private final RestartModel model;
    private final boolean wasRepaired;
    private final Nodes nodes;
    private final Map<String, Partition> partitions = new HashMap<>();

    /** Why a broker would give messages up. */
    private enum Reason { OTHER_BRANCH, HOLE, GAP, GIVEN_UP,
        FILLS_GAP, UNUSED_FOLDER, END_UNKNOWN }

    private record Group(int broker, Reason reason) {
    }

    private Discards(Nodes nodes, RestartModel model, boolean wasRepaired) {
        this.nodes = nodes;
        this.model = model;
        this.wasRepaired = wasRepaired;
        model.cluster().partitions().forEach(partition -> partitions.put(partition.name(), partition));
    }

    /** One problem for each broker and reason. */
    static List<Problem> of(Analysis analysis, RestartModel model, List<Loss> losses) {
        Discards discards = new Discards(Nodes.of(analysis), model,
            !losses.isEmpty() && Traces.marks(analysis.cluster()).findAny().isPresent());
        Map<Group, List<Loss>> groups = losses.stream().collect(Collectors.groupingBy(
            loss -> new Group(loss.broker(), discards.reason(loss)),
            () -> new TreeMap<>(Comparator.comparing(Group::reason).thenComparingInt(Group::broker)), Collectors.toList()));
        return groups.entrySet().stream().map(group -> discards.problem(
            analysis.replicas().node(group.getKey().broker()).orElseThrow(), group.getKey().reason(), group.getValue())).toList();
    }

    private Replica folder(Loss loss) {
        return model.folder(loss.partition(), loss.broker(), loss.folder());
    }

    private Reason reason(Loss loss) {
        if (loss.kind() == Loss.Kind.GIVEN_UP) {
            return Reason.GIVEN_UP;
        } else if (loss.kind() == Loss.Kind.UNREPLICATED || loss.kind() == Loss.Kind.TRUNCATED && isInGapOfLeader(loss)) {
            return Reason.FILLS_GAP;
        } else if (loss.kind() != Loss.Kind.LEFT_OVER) {
            return loss.kind() == Loss.Kind.GAP ? Reason.GAP : Reason.OTHER_BRANCH;
        } else if (!folder(loss).isServed()) {
            return Reason.UNUSED_FOLDER;
        }
        return folder(loss).hasHole() ? Reason.HOLE : Reason.END_UNKNOWN;
    }

    private boolean isInGapOfLeader(Loss loss) {
        Optional<ReplicaLog> leader = partitions.get(loss.partition()).replica(loss.leader()).log();
        return leader.isPresent() && loss.records().minus(leader.get().gaps()).isEmpty();
    }

    private Problem problem(BrokerCopy node, Reason reason, List<Loss> losses) {
        List<Replica> folders = losses.stream().map(this::folder).distinct().toList();
        String names = BrokerRows.names(folders);
        String what = switch (reason) {
            case OTHER_BRANCH -> "it would discard " + count(folders) + " of " + names + ", which the new leader lacks";
            case HOLE -> "it would cut " + Names.some(folders.stream()
                .map(one -> one.partition() + " at offset " + one.log().end()))
                + ", where the log has a hole, and discard the batches behind it";
            case GIVEN_UP -> "it has messages of " + names + " that the repair takes out of the topic";
            case FILLS_GAP -> "it has messages of " + names + " where another replica has a gap";
            case GAP -> (folders.size() == 1 ? "its log of " : "its logs of ") + names
                + Names.verb(folders.size(), "has a gap", "have gaps") + ", which Kafka does not notice";
            case UNUSED_FOLDER -> "it may delete " + Names.some(folders.stream().map(Replica::place)) + ", which"
                + Names.verb(folders.size(), "holds", "hold") + " messages that no replica has";
            case END_UNKNOWN -> "it missed an unclean election of " + names
                + ", and these files do not show what it would discard";
        };
        boolean committed = reason == Reason.OTHER_BRANCH && losses.stream()
            .anyMatch(loss -> !loss.records().below(folder(loss).committedEnd()).isEmpty() && folder(loss).discard()
                .map(Replica.Discard::losesCommitted).orElse(true));
        boolean isDamage = List.of(Reason.HOLE, Reason.GAP, Reason.GIVEN_UP, Reason.FILLS_GAP).contains(reason);
        RuleId rule = isDamage ? RuleId.N08 : CrashChecks.RULE;
        Map<String, Offsets> offsets = OffsetWords.byPartition(losses);
        String name = nodes.name(List.of(node.id()));
        String why = why(reason, name, folders, OffsetWords.some(offsets));
        if (wasRepaired && reason != Reason.GAP) {
            why += " The backup from the earlier repair may have them already. Saving them again does no harm.";
        }
        List<String> reasons = Stream.concat(Stream.of(why), OffsetWords.meaning(offsets.keySet()).stream()).toList();
        String summary = "Do not start " + name + ": " + headline(reason, folders).orElse(what) + ".";
        return Problem.of(rule, committed ? Effect.LOSES : Effect.ENDANGERS, node, what + " (" + OffsetWords.all(offsets) + ")",
            CrashChecks.FOLLOW_THE_PLAN).affecting(folders).assessed(assessment -> assessment.saying(summary).because(reasons));
    }

    private static String why(Reason reason, String name, List<Replica> folders, String offsets) {
        if (reason == Reason.GAP) {
            return IncidentWords.sentence(name + " lacks " + offsets) + " Consumers would miss those whenever it leads.";
        }
        String cause = switch (reason) {
            case OTHER_BRANCH -> (folders.size() == 1 ? "The partition has a new leader, which lacks"
                : "These partitions have new leaders, which lack") + " messages that " + name + " still has. Kafka would "
                    + "truncate those messages on startup. ";
            case UNUSED_FOLDER -> "The messages are in " + (folders.size() == 1 ? "a folder" : "folders") + " that Kafka no "
                + "longer uses and may remove: " + Names.some(folders.stream().map(Replica::place)) + ". ";
            case FILLS_GAP -> "Consumers miss them whenever that replica leads. If compaction or retention has removed them "
                + "there, nothing is lost. ";
            default -> "";
        };
        boolean compared = reason != Reason.END_UNKNOWN && folders.stream().noneMatch(one -> one.why() == Why.NOT_COMPARED);
        String doubt = compared ? "" : "The files do not show exactly where the logs diverge. ";
        return cause + doubt + "Messages at risk on " + name + ": " + offsets
            + (reason == Reason.OTHER_BRANCH ? perhapsUncommitted(folders) : "") + ".";
    }

    /** Names the partitions that the headline counts although they add nothing to its number of committed messages. */
    private static String perhapsUncommitted(List<Replica> folders) {
        List<Replica> uncounted = folders.stream()
            .filter(folder -> folder.discard().filter(discard -> !discard.losesCommitted()).isPresent()).toList();
        return uncounted.isEmpty() || uncounted.size() == folders.size() ? ""
            : " (those in " + BrokerRows.names(uncounted) + " are not known to be committed)";
    }

    /** Shorter words, where those of the finding are too long for a headline. */
    private static Optional<String> headline(Reason reason, List<Replica> folders) {
        return switch (reason) {
            case OTHER_BRANCH -> Optional.of("it would discard " + leastCount(folders) + " from " + partitions(folders));
            case UNUSED_FOLDER -> Optional.of("it may delete the only copy of some messages in " + BrokerRows.names(folders));
            case HOLE, GAP, GIVEN_UP, FILLS_GAP, END_UNKNOWN -> Optional.empty();
        };
    }

    /** A range would invite a comparison with that of the election, which can cover other partitions. */
    private static String leastCount(List<Replica> folders) {
        List<MessageCount> counts = folders.stream()
            .map(folder -> folder.discard().map(Replica.Discard::messages).orElse(MessageCount.UNKNOWN)).toList();
        long least = counts.stream().mapToLong(MessageCount::committed).sum();
        boolean exact = counts.stream().allMatch(one -> one.all().equals(OptionalLong.of(one.committed())));
        return exact || least == 0 ? count(folders) : LossWords.count(least, OptionalLong.empty());
    }

    /** Several partitions are named below the headline. */
    private static String partitions(List<Replica> folders) {
        return folders.size() == 1 ? folders.get(0).partition() : Names.count(folders.size(), "partition");
    }

    /** The messages are counted where the leader is certain and the batch headers are here. */
    private static String count(List<Replica> folders) {
        return folders.stream().allMatch(folder -> folder.discard().isPresent()) ? MessageChecks.count(folders) : "messages";
    }
}
