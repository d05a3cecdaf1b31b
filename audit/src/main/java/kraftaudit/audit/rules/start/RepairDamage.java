package kraftaudit.audit.rules.start;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.replicas.BrokerCopy;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Action.Type;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.Assessment.Role;
import kraftaudit.audit.remedy.Purpose;
import kraftaudit.audit.remedy.Task;
import kraftaudit.audit.remedy.repair.Traces;
import kraftaudit.audit.rules.start.Problem.Effect;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.HeldOffsets;
import kraftaudit.replay.plan.crash.RepairBatch;
import kraftaudit.replay.plan.crash.Step;

/**
 * N06: what the repair of an earlier release has left. It took away a controller's file of leader epochs, and Kafka builds that
 * again only from the repair on. As the leader, such a controller cannot tell that a follower diverged before the repair.
 */
final class RepairDamage {
    private static final String EPOCHS = "__cluster_metadata-0/leader-epoch-checkpoint";

    private final Analysis analysis;
    private final Nodes nodes;

    private RepairDamage(Analysis analysis) {
        this.analysis = analysis;
        nodes = Nodes.of(analysis);
    }

    static List<Problem> of(Analysis analysis) {
        if (analysis.recovery().isPresent() || Traces.marks(analysis.cluster()).findAny().isEmpty()
            || !Traces.ofUnfinishedRecovery(analysis).isEmpty()) {
            return List.of();
        }
        RepairDamage damage = new RepairDamage(analysis);
        List<BrokerCopy> copies = analysis.replicas().nodes().stream().filter(node -> damage.lastRepair(node).isPresent())
            .toList();
        List<BrokerCopy> spliced = copies.stream()
            .filter(node -> copies.stream().anyMatch(other -> damage.isSpliced(node, other))).toList();
        List<BrokerCopy> forgetful = copies.stream().filter(damage::lacksEpochs).filter(node -> !spliced.contains(node)).toList();
        return spliced.isEmpty() ? forgetful.stream().map(node -> damage.atRisk(node, forgetful)).toList()
            : List.of(damage.diverged(spliced.stream().map(BrokerCopy::id).toList(), forgetful));
    }

    private CopyHistory log(BrokerCopy node) {
        return BrokerCopy.history(node.node(), analysis.cluster()).orElseThrow();
    }

    private Optional<Event.ProducerIds> lastRepair(BrokerCopy node) {
        return BrokerCopy.history(node.node(), analysis.cluster()).stream()
            .flatMap(copy -> copy.state().events().only(Event.ProducerIds.class)).filter(RepairBatch::isSignature)
            .reduce((earlier, later) -> later);
    }

    /** Kafka forgets the epochs below the oldest checkpoint by itself, and sends that checkpoint instead. */
    private boolean lacksEpochs(BrokerCopy node) {
        CopyHistory log = log(node);
        if (!nodes.quorum().voters().contains(node.id()) || BrokerCopy.isBlocked(log)) {
            return false;
        } else if (log.scan().leaderEpochs().isEmpty()) {
            return lastRepair(node).orElseThrow().at().offset() == log.endOffset() - 1;
        }
        long needed = log.checkpoints().stream().filter(CheckpointFacts::startable).mapToLong(facts -> facts.id().endOffset())
            .min().orElse(log.held().startOffset());
        return log.scan().leaderEpochs().get().value().stream().flatMap(epochs -> epochs.starts().stream().limit(1))
            .anyMatch(first -> first.startOffset() > needed);
    }

    /** Whether a node has fetched a repair behind other records than the controller has that was the first to lead with it. */
    private boolean isSpliced(BrokerCopy node, BrokerCopy other) {
        RecordAt repair = lastRepair(node).orElseThrow().at();
        HeldOffsets theirs = log(other).held();
        boolean ledFirst = log(other).state().elections()
            .anyMatch(change -> change.at().offset() == repair.offset() + 1 && change.leaderId() == other.id());
        return ledFirst && theirs.epochAt(repair.offset()).equals(OptionalInt.of(repair.epoch()))
            && log(node).held().divergence(theirs).orElse(Long.MAX_VALUE) < repair.offset();
    }

    /** The epochs up to the repair are committed. Kafka adds the later ones when it starts. */
    private Action cure(BrokerCopy node) {
        int last = lastRepair(node).orElseThrow().at().epoch();
        List<String> starts = log(node).epochs().stream().filter(epoch -> epoch.epoch() <= last)
            .map(epoch -> epoch.epoch() + " " + epoch.startOffset()).toList();
        Task task = new DiskCommands(node, node.node().disks().get(0))
            .write(EPOCHS, Stream.concat(Stream.of("0", Integer.toString(starts.size())), starts.stream()).toList()).task()
            .causing(List.of(new Step.RestoreEpochs(node.id())));
        if (nodes.liveness(node.id()).mayBeDown()) {
            return Action.of(Type.REPAIR_FILES, List.of(node.id()), "Give the controller its leader epochs back.").with(task)
                .about(Purpose.Simple.LEADER_EPOCHS);
        }
        return Action.of(Type.REPAIR_IN_TURN, List.of(node.id()), "Give the controller its leader epochs back, one node at a "
            + "time: stop Kafka, run the command, and start Kafka again.").with(task).about(Purpose.Simple.LEADER_EPOCHS);
    }

    private Problem atRisk(BrokerCopy node, List<BrokerCopy> all) {
        String summary = "An earlier repair has left " + nodes.name(all.stream().map(BrokerCopy::id).toList())
            + " without the older leader epochs of the metadata log.";
        return Problem.of(CrashChecks.RULE, Effect.AT_RISK, node, "an earlier repair removed its older leader epochs",
            cure(node)).assessed(own -> Assessment.of(Urgency.AT_RISK, RepairDamage.class, summary).about(own.nodes())
                .because("Such a controller lets its followers keep metadata records that were never committed. A node that "
                    + "keeps them halts, or misses topics.").needs(own.actions()));
    }

    private Problem diverged(List<Integer> spliced, List<BrokerCopy> forgetful) {
        String what = nodes.name(spliced) + Names.verb(spliced.size(), "has", "have") + " kept metadata records that the quorum "
            + "never committed";
        Assessment assessment = Assessment.of(Urgency.DOWN, RepairDamage.class, IncidentWords.sentence(what)).about(spliced)
            .as(Role.CAUSE_OF_ALL)
            .because("An earlier repair removed the older leader epochs from the controllers, so their leader did not notice "
                + "where these logs had diverged.")
            .because("A controller with such records halts, and a broker misses topics or other changes.")
            .needs(Action.of(Type.STOP, spliced, "Stop Kafka if it is running."))
            .needs(forgetful.stream().map(this::cure).toList())
            // Without its metadata log, a broker's files no longer show that it is down.
            .needs(Action.REFETCH.on(spliced).tool("plan", "--stopped=" + spliced.stream().map(String::valueOf)
                .collect(Collectors.joining(","))));
        return Problem.diagnosed(CrashChecks.RULE, Effect.BROKEN, -1, what, assessment);
    }
}
