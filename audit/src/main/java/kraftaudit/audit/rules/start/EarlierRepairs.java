package kraftaudit.audit.rules.start;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.replicas.BrokerCopy;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.Assessment.Role;
import kraftaudit.audit.remedy.RootCause;
import kraftaudit.audit.remedy.RootCause.Shared;
import kraftaudit.audit.remedy.fix.MetadataRepair;
import kraftaudit.audit.remedy.repair.RepairActions;
import kraftaudit.audit.remedy.repair.RepairRecords;
import kraftaudit.audit.remedy.repair.RestartModel;
import kraftaudit.audit.remedy.repair.Traces;
import kraftaudit.audit.rules.start.Problem.Effect;
import kraftaudit.reader.event.Event;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.EpochSpan;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.plan.crash.ClusterAtEnd.Trace;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.ConfigResource;
import kraftaudit.replay.state.Entity;

/** N06: where a repair stands that one of our plans made or began. The plan adds the steps that finish it or take it out. */
final class EarlierRepairs {
    private final Analysis analysis;
    private final Nodes nodes;
    private final List<Event.ProducerIds> marks;

    private EarlierRepairs(Analysis analysis) {
        this.analysis = analysis;
        nodes = Nodes.of(analysis);
        marks = Traces.marks(analysis.cluster()).toList();
    }

    static List<Problem> of(Analysis analysis) {
        EarlierRepairs repairs = new EarlierRepairs(analysis);
        List<Problem> found = new ArrayList<>();
        repairs.with(Trace.OVERTAKEN).forEach(node -> found.add(repairs.overtaken(node)));
        repairs.with(Trace.BLOCKED).forEach(node -> found.add(repairs.blocked(node)));
        repairs.marks.forEach(mark -> found.add(repairs.done(mark)));
        repairs.settingsOfRecovery().ifPresent(found::add);
        repairs.stuck().ifPresent(found::add);
        BegunRecovery.of(analysis).ifPresent(found::add);
        return found;
    }

    private List<BrokerCopy> with(Trace trace) {
        CaptureHistory cluster = analysis.cluster();
        return analysis.replicas().nodes().stream()
            .filter(node -> BrokerCopy.history(node.node(), cluster).filter(log -> Traces.of(cluster, log) == trace).isPresent())
            .toList();
    }

    private List<Integer> ids(Trace trace) {
        return with(trace).stream().map(BrokerCopy::id).toList();
    }

    private Problem overtaken(BrokerCopy node) {
        List<Integer> all = ids(Trace.OVERTAKEN);
        String summary = "Do not start " + nodes.name(all) + ": " + (all.size() == 1 ? "it has" : "they have")
            + " a repair that the quorum went on without.";
        return Problem.of(CrashChecks.RULE, Effect.ENDANGERS, node, "it has a repair that the quorum went on without",
            CrashChecks.FOLLOW_THE_PLAN).assessed(own -> Assessment.of(Urgency.ACT_NOW, Shared.OVERTAKEN_REPAIR, summary)
            .about(all).as(Role.CAUSE).needs(own.actions())
                .because("The repair has a much higher leader epoch, so that node would win the next election. Every other node "
                    + "would then halt, because it has committed other records."));
    }

    private Problem blocked(BrokerCopy node) {
        List<Integer> all = ids(Trace.BLOCKED);
        String summary = "A repair was begun and is not finished: " + nodes.name(all) + Names.verb(all.size(), "is", "are")
            + " still blocked.";
        return Problem.of(CrashChecks.RULE, Effect.ENDANGERS, node, "a repair was begun there and not finished",
            CrashChecks.FOLLOW_THE_PLAN).assessed(own -> Assessment.of(Urgency.ACT_NOW, Shared.BLOCKED_BY_REPAIR, summary)
            .about(all).as(Role.CAUSE).needs(own.actions())
                .because("The file " + MetadataRepair.BLOCK + " in the metadata log's folder keeps Kafka from starting. Do not "
                    + "remove it by hand: the steps below do that once it is safe."));
    }

    private Problem done(Event.ProducerIds mark) {
        String what = "someone ran a kraft-audit repair script on the metadata log, some time after "
            + Times.second(mark.at().timestamp());
        Assessment assessment = Assessment.of(Urgency.OVER, RootCause.own(EarlierRepairs.class, mark),
            IncidentWords.sentence(what)).at(mark.at().timestamp())
            .because("The repair is in leader epoch " + mark.at().epoch() + ".")
            .because("The repair made the most complete replicas the leaders. Kafka may call the first elections after it "
                + "unclean, but they lose nothing.");
        if (mark.at().offset() == analysis.last().offset()) {
            assessment = beforeStart();
        }
        // Each repair asks for the same step, so the plan has it once.
        Set<Integer> epochs = marks.stream().map(any -> any.at().epoch()).collect(Collectors.toSet());
        return Problem.note(CrashChecks.RULE, what, assessment.needs(RepairActions.restoreSetting(overridden(epochs))));
    }

    private Assessment beforeStart() {
        if (!ids(Trace.BLOCKED).isEmpty()) {
            return Assessment.of(Urgency.ACT_NOW, Shared.BLOCKED_BY_REPAIR, "").as(Role.DETAIL);
        }
        String summary = RestartModel.of(analysis).cluster().isUnsettled()
            ? "A repair was begun, and the files do not show it on all the controllers that need it."
            : "The repair is in the metadata log, and no quorum has started from it yet.";
        return Assessment.of(Urgency.DOWN, Shared.NODES_DOWN, summary).as(Role.CAUSE).needs(Action.start(nodes.all()));
    }

    /** A recovery writes the same records as a repair, into an epoch that has no leader. */
    private Optional<Problem> settingsOfRecovery() {
        Set<Integer> epochs = analysis.cluster().copies().stream().flatMap(copy -> copy.epochs().stream())
            .filter(span -> span.startIsHere() && span.leaderChange().isEmpty()).map(EpochSpan::epoch)
            .filter(epoch -> marks.stream().noneMatch(mark -> mark.at().epoch() == epoch)).collect(Collectors.toSet());
        if (epochs.isEmpty() || analysis.recovery().isPresent()) {
            return Optional.empty();
        }
        String what = "a recovery has turned unclean leader election off for some topics";
        return RepairActions.restoreSetting(overridden(epochs)).map(restore -> Problem.note(CrashChecks.RULE, what,
            Assessment.of(Urgency.OVER, RootCause.own(EarlierRepairs.class, epochs), IncidentWords.sentence(what))
                .needs(restore)));
    }

    /** The topics that still have the setting from one of these epochs, and may have allowed unclean election before it. */
    private Map<Entity, Boolean> overridden(Set<Integer> epochs) {
        Map<String, Change> last = new LinkedHashMap<>();
        for (Change change : analysis.journal().changes()) {
            if (change.has(RepairRecords.UNCLEAN_ELECTION)) {
                change.entity().resource().filter(ConfigResource::isTopic).ifPresent(topic -> last.put(topic.name(), change));
            }
        }
        Map<Entity, Boolean> topics = new LinkedHashMap<>();
        last.forEach((name, change) -> analysis.end().flatMap(end -> end.topic(name)).ifPresent(topic -> {
            boolean ownSetting = change.of(RepairRecords.UNCLEAN_ELECTION).before().isGiven();
            if (epochs.contains(change.at().epoch()) && (ownSetting || analysis.replicas().mayElectUncleanlyByDefault())) {
                topics.put(topic, ownSetting);
            }
        }));
        return topics;
    }

    /** The repair of an earlier release could cause this on Kafka 4.0 and 4.1.0. */
    private Optional<Problem> stuck() {
        List<String> partitions = RestartModel.stuck(analysis).stream().map(Entity::name).toList();
        if (partitions.isEmpty() || analysis.recovery().isPresent()) {
            return Optional.empty();
        }
        String what = Names.partitions(partitions.stream()) + Names.verb(partitions.size(), "stays", "stay")
            + " offline, because Kafka has no replica left that it may elect";
        RootCause outage = analysis.unplanned().stream().filter(Incident::lasts).map(RootCause::of).findFirst()
            .orElse(RootCause.own(EarlierRepairs.class));
        Assessment assessment = Assessment.of(Urgency.DOWN, outage, IncidentWords.sentence(what)).as(Role.CAUSE)
            .affecting(partitions)
            .because("No replica is in sync or eligible, and the last leader is not known."
                + (marks.isEmpty() ? ""
                    : " The repair of an earlier release of kraft-audit can cause that on Kafka 4.0 and 4.1.0."))
            .because("An unclean election could choose a replica that lacks messages. The repair elects the most complete one.");
        return Optional.of(Problem.diagnosed(CrashChecks.RULE, Effect.BROKEN, -1, what, assessment));
    }
}
