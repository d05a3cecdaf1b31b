package kraftaudit.audit.rules.start;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.replicas.Replica;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Action.Type;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.Assessment.Role;
import kraftaudit.audit.remedy.FirstSentences;
import kraftaudit.audit.remedy.RootCause.Shared;
import kraftaudit.audit.remedy.members.Members;
import kraftaudit.audit.remedy.members.OtherClusterIds;
import kraftaudit.audit.remedy.repair.BestLog;
import kraftaudit.audit.remedy.repair.OffsetWords;
import kraftaudit.audit.remedy.repair.RestartModel;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.start.Problem.Effect;
import kraftaudit.replay.cluster.Broker;
import kraftaudit.replay.plan.crash.AssumedRecovery;
import kraftaudit.replay.plan.crash.Liveness;
import kraftaudit.replay.plan.crash.Loss;
import kraftaudit.replay.plan.crash.Stakes;
import kraftaudit.replay.plan.crash.Step;

/** N06: what the model of a restart says about starting the nodes as they are. The repair itself is added to the plan later. */
final class CrashChecks {
    static final RuleId RULE = RuleId.N06;
    static final Action FOLLOW_THE_PLAN = Action.of(Type.KEEP_DOWN, "");

    private final Analysis analysis;
    private final Nodes nodes;
    private final RestartModel model;
    private final Stakes stakes;

    private CrashChecks(Analysis analysis, RestartModel model, List<Step> earlier) {
        this.analysis = analysis;
        this.model = model;
        nodes = Nodes.of(analysis);
        stakes = analysis.derived(Stakes.class, any -> Stakes.of(model.cluster(), earlier));
    }

    /** @param others the problems whose fixes change the folders before the start */
    static List<Problem> of(Analysis analysis, List<Problem> others) {
        boolean anyEmpty = analysis.replicas().nodes().stream().anyMatch(node -> node.blank() || node.isUnformatted());
        if (!analysis.replicas().areExamined() && !anyEmpty) {
            return List.of();
        }
        List<Step> earlier = others.stream().flatMap(problem -> problem.assessment().stream())
            .flatMap(assessment -> assessment.actions().stream()).flatMap(action -> action.effects().stream()).toList();
        CrashChecks checks = new CrashChecks(analysis, RestartModel.of(analysis), earlier);
        List<Problem> found = new ArrayList<>(checks.shortLeaders());
        boolean anyShort = !found.isEmpty();
        for (Problem discard : Discards.of(analysis, checks.model, checks.stakes.unavoidable())) {
            found.add(anyShort ? discard.assessed(own -> detail(discard.node())) : discard);
        }
        checks.unknown().ifPresent(found::add);
        if (found.isEmpty()) {
            ifAllAreDown(analysis).ifPresent(found::add);
        }
        return found;
    }

    /** What can only be saved, as the checks of the next start found it. */
    static List<Loss> unavoidable(Analysis analysis) {
        NextStart.of(analysis);
        return analysis.derived(Stakes.class, unexamined -> new Stakes(List.of(), List.of(), List.of())).unavoidable();
    }

    /** One problem for each broker that must not lead as it is. Together they are one diagnosis. */
    private List<Problem> shortLeaders() {
        Map<Integer, List<Loss>> byLeader = stakes.avoidable().stream()
            .collect(Collectors.groupingBy(Loss::leader, TreeMap::new, Collectors.toList()));
        List<Problem> found = new ArrayList<>();
        byLeader.forEach((broker, losses) -> {
            boolean down = nodes.liveness(broker).isKnownDown();
            boolean certain = down && losses.stream().anyMatch(loss -> committedBeyond(loss) > 0);
            String what = (down ? "" : "if it is down, ") + "it can become the leader of "
                + Names.partitions(partitions(losses).stream())
                + " without all messages, and the other replicas would then discard them";
            Assessment part = found.isEmpty() ? diagnosis() : detail(broker);
            Effect effect = certain ? Effect.LOSES : Effect.ENDANGERS;
            // A broker that a recovery was told is gone has no copy.
            found.add(analysis.replicas().node(broker).map(copy -> Problem.of(RULE, effect, copy, what, FOLLOW_THE_PLAN))
                .orElseGet(() -> Problem.ofNodes(RULE, effect, List.of(broker), "broker " + broker + ": " + what,
                    FOLLOW_THE_PLAN))
                .assessed(any -> part));
        });
        return found;
    }

    private static Assessment detail(int broker) {
        return Assessment.of(Urgency.ACT_NOW, Shared.NODES_DOWN, "").as(Role.DETAIL).about(List.of(broker));
    }

    private static List<String> partitions(List<Loss> losses) {
        return losses.stream().map(Loss::partition).distinct().toList();
    }

    private Stream<Replica> replicas(List<Loss> losses) {
        return partitions(losses).stream().flatMap(name -> model.outlooks().get(name).replicas().stream());
    }

    private List<Integer> down(List<Loss> losses) {
        return replicas(losses).map(Replica::broker).distinct().filter(model.cluster().down()::contains).sorted().toList();
    }

    private Assessment doNotStart(List<Loss> losses, String danger) {
        List<Integer> down = down(losses);
        List<Integer> known = down.stream().filter(id -> nodes.liveness(id).isKnownDown()).toList();
        List<Integer> unsure = down.stream().filter(id -> !known.contains(id)).toList();
        boolean onlyUncopied = unsure.stream().allMatch(id -> analysis.replicas().node(id).isEmpty());
        boolean waiting = down.stream().anyMatch(id -> nodes.liveness(id) == Liveness.WAITING);
        String order = "Do not start " + nodes.name(down) + " yet";
        String condition = "";
        if (waiting) {
            order = "Do not start any more controllers yet";
        } else if (!unsure.isEmpty() && !known.isEmpty() && onlyUncopied) {
            order = "Do not start " + nodes.name(known) + " yet, nor " + nodes.name(unsure)
                + (unsure.size() == 1 ? " if it is down" : " if they are down");
        } else if (!unsure.isEmpty()) {
            order = "If " + nodes.name(down) + Names.verb(down.size(), "is down, do not start it", "are down, do not start them")
                + " yet";
            condition = down.size() == 1 ? "This plan assumes that it is down. If it is running, skip the whole plan."
                : "This plan assumes that they are all down. If they are all running, skip the plan. If "
                    + "only some are down, repeat the audit and list the stopped nodes with --stopped=IDS.";
        }
        OtherClusterIds ids = Members.of(analysis).otherIds();
        String refusal = Collections.disjoint(ids.nodes(), down) ? "" : " "
            + IncidentWords.sentence(nodes.name(ids.nodes()) + " cannot join, because the cluster ids differ: " + ids.all());
        return Assessment.of(Urgency.ACT_NOW, Shared.NODES_DOWN, order + ": " + danger + refusal).about(down)
            .affecting(partitions(losses))
            .because(causes(down)).at(crashed(down).isEmpty() ? -1 : analysis.last().timestamp())
            .needs(Action.of(Type.KEEP_DOWN, down, condition));
    }

    private Assessment diagnosis() {
        List<Loss> losses = Stream.concat(stakes.avoidable().stream(), stakes.unavoidable().stream()).toList();
        List<String> places = stakes.avoidable().stream().flatMap(loss -> served(loss, loss.leader()).stream())
            .map(Replica::place).distinct().toList();
        Assessment diagnosis = doNotStart(losses, "starting Kafka can destroy acknowledged messages in "
            + Names.count(partitions(losses).size(), "partition") + ".").as(Role.CAUSE).shownBy(places)
            .because("Kafka may elect a leader that is missing messages. The other replicas would then truncate their logs to "
                + "match it. For example, " + example() + ".");
        List<String> crash = FirstSentences.of(1, diagnosis.why().subList(0, diagnosis.why().size() - 1));
        diagnosis = diagnosis.inShort(Stream.concat(crash.stream(), Stream.of("Kafka may elect a "
            + "leader that lost its newest messages, and the other replicas would truncate their logs to match it.",
            "For example, " + example() + ".")).toList());
        if (partitions(stakes.avoidable()).stream()
            .map(name -> model.outlooks().get(name).partition().orElseThrow().topic().name())
            .distinct().anyMatch(analysis.replicas()::isUncleanAssumed)) {
            diagnosis = diagnosis.because("Unclean leader election counts as on, because the files do not show the settings of "
                + "every controller.");
        }
        Set<String> undecided = Set.copyOf(partitions(stakes.unknown()));
        List<Loss> saved = stakes.unavoidable().stream()
            .filter(loss -> loss.kind() != Loss.Kind.GAP && !undecided.contains(loss.partition())).toList();
        if (saved.isEmpty()) {
            return diagnosis;
        }
        String unavoidable = model.best().filter(BestLog::endsWithRepair).isPresent()
            ? "The leaders that the earlier repair has chosen lack some messages."
            : "Even a plain start would leave some messages out of their topic.";
        return diagnosis.because(saved(saved, unavoidable, Loss.Kind.TRUNCATED, Loss.Kind.LEFT_OVER))
            .because(saved(saved, "The repair elects a replica that lacks some messages, which a plain start could keep in "
                + "their topic.", Loss.Kind.GIVEN_UP))
            .because(saved(saved, "Some messages stay in their topic, but not on every replica.", Loss.Kind.UNREPLICATED))
            .because(OffsetWords.meaning(partitions(saved)));
    }

    /** Empty if there is no loss of these kinds. */
    private static List<String> saved(List<Loss> losses, String why, Loss.Kind... kinds) {
        List<Loss> meant = losses.stream().filter(loss -> List.of(kinds).contains(loss.kind())).toList();
        return meant.isEmpty() ? List.of()
            : List.of(why + " The repair saves a copy of those: " + OffsetWords.some(OffsetWords.byPartition(meant)) + ".");
    }

    /** The brokers that died while the metadata shows them running. */
    private List<Integer> crashed(List<Integer> down) {
        return down.stream().filter(id -> nodes.liveness(id).mayHaveLostWrites() && nodes.liveness(id) != Liveness.OLDER_DISK
            && analysis.replicas().node(id).filter(node -> node.phase() == Broker.Phase.ONLINE && !node.blank()).isPresent())
            .toList();
    }

    private List<String> causes(List<Integer> down) {
        if (analysis.recovery().filter(AssumedRecovery::wentBack).isPresent()) {
            return List.of("The recovered log has the leaders and in-sync replicas of an earlier time.");
        }
        List<String> causes = new ArrayList<>();
        List<Integer> crashed = crashed(down);
        if (!crashed.isEmpty()) {
            boolean sure = crashed.stream().allMatch(id -> nodes.liveness(id).isKnownDown());
            String stopped = sure ? " stopped" : " may have stopped";
            causes.add(IncidentWords.sentence(nodes.name(crashed) + stopped + " at "
                + Times.second(analysis.last().timestamp()) + " without a clean shutdown")
                + " If the power failed, any replica may have lost its newest messages, because Kafka does not flush every "
                + "write to disk.");
        }
        List<Integer> older = down.stream().filter(id -> nodes.liveness(id) == Liveness.OLDER_DISK).toList();
        if (!older.isEmpty()) {
            causes.add("The files of " + nodes.name(older) + " are older than the metadata says: the disk was restored from a "
                + "snapshot, or the copy is old. If only the copy is old, take a new one and repeat the audit.");
        }
        return causes;
    }

    private Optional<Replica> served(Loss loss, int broker) {
        return model.outlooks().get(loss.partition()).served(broker);
    }

    /** How many of the lost offsets a high watermark shows to be committed. */
    private long committedBeyond(Loss loss) {
        return loss.records().below(served(loss, loss.broker()).map(Replica::committedEnd).orElse(0L)).count();
    }

    private String example() {
        Loss worst = Collections.max(stakes.avoidable(), Comparator.comparingLong(this::committedBeyond));
        Optional<Replica> leader = served(worst, worst.leader());
        String elected = nodes.name(List.of(worst.leader())) + " could become the leader of " + worst.partition();
        if (leader.isEmpty()) {
            return elected + " with an empty log";
        } else if (worst.records().first() < leader.get().log().end()) {
            return elected + ", although it lacks " + OffsetWords.of(worst.records());
        } else if (committedBeyond(worst) == 0) {
            return elected + ", although " + nodes.name(List.of(worst.broker())) + " has more messages";
        }
        return elected + ", although its replica ends at offset " + leader.get().log().end()
            + " and the high watermark had reached at least " + served(worst, worst.broker()).orElseThrow().committedEnd();
    }

    /** Where a broker that may have lost messages can lead, a log that was not examined gives no all-clear. */
    private Optional<Problem> unknown() {
        List<Loss> losses = stakes.unknown().stream().filter(loss -> model.cluster().down().contains(loss.leader())).toList();
        if (losses.isEmpty()) {
            return Optional.empty();
        }
        List<Integer> unseen = losses.stream().map(Loss::broker).distinct().sorted().toList();
        List<Integer> leaders = losses.stream().map(Loss::leader).distinct().sorted().toList();
        Assessment assessment = doNotStart(losses, "starting Kafka may lose messages in "
            + Names.count(partitions(losses).size(), "partition") + ".")
            .because(IncidentWords.sentence(nodes.name(leaders) + " may have incomplete replicas, which Kafka could elect as "
                + "partition leaders") + " To compare the replicas, the audit needs to know where the partition logs end on "
                + nodes.name(unseen) + ".")
            .as(stakes.avoidable().isEmpty() ? Role.CAUSE : Role.DETAIL);
        return Optional.of(Problem.diagnosed(RULE, Effect.ENDANGERS, leaders.get(0),
            "it can become the leader of " + Names.partitions(partitions(losses).stream()) + ", and the copies do not show "
                + "where the logs end on " + nodes.name(unseen), assessment));
    }

    /** A crash can erase its own signs, and the files then look like those of running nodes. */
    private static Optional<Problem> ifAllAreDown(Analysis analysis) {
        List<Integer> unsure = analysis.replicas().states().perhapsCrashed();
        if (unsure.isEmpty()) {
            return Optional.empty();
        }
        Nodes nodes = Nodes.of(analysis);
        RestartModel assumed = RestartModel.of(analysis, unsure);
        // A crash removes no folder, but a live copy can miss one.
        List<String> partitions = partitions(Stakes.of(assumed.cluster(), List.of()).avoidable().stream()
            .filter(loss -> assumed.outlooks().get(loss.partition()).served(loss.leader()).isPresent()).toList());
        if (partitions.isEmpty()) {
            return Optional.empty();
        }
        String what = "if " + nodes.name(unsure) + Names.verb(unsure.size(), "has", "have") + " crashed, starting Kafka can "
            + "destroy acknowledged messages in " + Names.count(partitions.size(), "partition");
        Assessment assessment = Assessment.of(Urgency.UNCERTAIN, Shared.RUNNING_OR_CRASHED,
            "The files do not show whether the nodes are running. " + IncidentWords.sentence(what)).about(unsure)
            .affecting(partitions)
            .because("The replicas of a partition end at different offsets. That is normal for files that were copied from "
                + "running nodes, and nothing in these files shows a crash.")
            .needs(Action.of(Type.CHECK, "If the cluster has crashed, run this command before you start any node. If it is "
                + "running, add --running to the audit.").tool("plan", "--stopped"));
        return Optional.of(Problem.note(RULE, what, assessment));
    }
}
