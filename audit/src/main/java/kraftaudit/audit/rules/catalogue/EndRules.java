package kraftaudit.audit.rules.catalogue;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.facts.history.EndState;
import kraftaudit.audit.facts.history.Histories;
import kraftaudit.audit.facts.lineage.SecondLogs;
import kraftaudit.audit.facts.nodes.ClusterEnd;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.nodes.QuorumEnd;
import kraftaudit.audit.facts.trouble.LogWords;
import kraftaudit.audit.facts.trouble.Stories;
import kraftaudit.audit.facts.trouble.Tale;
import kraftaudit.audit.facts.words.AbsenceWords;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.KafkaCommand;
import kraftaudit.audit.remedy.RootCause;
import kraftaudit.audit.remedy.RootCause.Shared;
import kraftaudit.audit.remedy.tools.KafkaTools;
import kraftaudit.audit.rules.AwayAtEnd;
import kraftaudit.audit.rules.ClusterInput;
import kraftaudit.audit.rules.Verdict;
import kraftaudit.audit.rules.start.NextStart;
import kraftaudit.audit.rules.start.Problem;
import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.account.nodes.Blame;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.account.nodes.NodeEnd;
import kraftaudit.replay.account.nodes.NodeHistory;
import kraftaudit.replay.account.nodes.QuorumAtEnd;
import kraftaudit.replay.account.nodes.Unanswered;
import kraftaudit.replay.cluster.Broker;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Health;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.plan.members.Ids;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.Origin;

/** H11, H12 and part of H06: what has to be true at the end, whatever led there. */
final class EndRules {

    private EndRules() {
    }

    static void replicasOnBrokers(ClusterInput input, Verdict verdict) {
        Analysis analysis = input.analysis();
        Optional<SortedMap<Integer, List<String>>> orphans = EndState.of(analysis).orphans();
        if (orphans.isEmpty()) {
            verdict.notApplicable("the copies do not show all brokers");
            return;
        }
        verdict.examined(analysis.end().orElseThrow().count(Kind.PARTITION));
        orphans.get().forEach((broker, partitions) -> {
            Optional<Origin> removal = analysis.health().brokers().stream()
                .filter(phase -> phase.broker() == broker && phase.phase() == Broker.Phase.UNREGISTERED)
                .map(Health.BrokerPhase::from).reduce((earlier, later) -> later);
            String found = Names.count(partitions.size(), "partition") + Names.verb(partitions.size(), "has", "have")
                + " a replica on broker " + broker + ", which no longer exists";
            String which = Names.partitions(partitions.stream());
            Assessment assessment = Assessment.of(Urgency.AT_RISK, RootCause.own(EndRules.class, broker),
                IncidentWords.sentence(found))
                .about(List.of(broker)).affecting(partitions).blaming(new Blame(CauseKind.ADMIN_ACTION, List.of(broker)))
                .at(removal.map(Origin::timestamp).orElse(-1L))
                .because(removal.map(at -> "The broker was unregistered at " + Times.second(at.timestamp())
                    + " (metadata offset " + at.offset() + ")."))
                .because("Kafka does not move replicas by itself, so " + which + " will stay under-replicated.")
                .needs(Action.of(Action.Type.ADMINISTER, "Move the replicas of broker " + broker + " to other brokers with "
                    + "kafka-reassign-partitions.sh, or add a broker with that id."));
            verdict.broken(Severity.IRREGULAR, removal.map(at -> HealthRules.where(input.cluster(), at)).orElse(Where.nowhere()),
                "", "", found + ": " + which, List.of(assessment));
        });
    }

    /** A reassignment that has only just begun is stuck too, if its throttle lets nothing through. */
    static void throttles(ClusterInput input, Verdict verdict) {
        Analysis analysis = input.analysis();
        EndState.Throttled throttled = EndState.of(analysis).throttled();
        if (throttled.partitions().isEmpty()) {
            return;
        }
        String found = "the reassignment of " + Names.partitions(throttled.partitions().stream()) + " is throttled to "
            + Names.count(throttled.rate(), "byte") + " a second";
        List<RootCause> stuck = analysis.unplanned().stream()
            .filter(incident -> incident.type() == Incident.Type.STUCK_REASSIGNMENT).map(RootCause::of).toList();
        verdict.broken(Severity.IRREGULAR, found,
            Assessment.of(Urgency.AT_RISK, EndRules.class, IncidentWords.sentence(found)).joining(stuck).as(Assessment.Role.CAUSE)
                .affecting(throttled.partitions()).blaming(new Blame(CauseKind.ADMIN_ACTION, List.of()))
                .needs(Action.of(Action.Type.ADMINISTER, "Raise the throttle.")
                    .run(new KafkaTools(analysis).viaBroker("kafka-reassign-partitions.sh").then("--execute --additional")
                        .with("--reassignment-json-file", KafkaCommand.Variable.REASSIGNMENT)
                        .with("--throttle", KafkaCommand.Variable.RATE))));
    }

    static void nodesAnswer(ClusterInput input, Verdict verdict) {
        Analysis analysis = input.analysis();
        verdict.otherwise("needs the text logs of several nodes");
        AwayAtEnd away = new AwayAtEnd(analysis);
        for (NodeEnd end : ClusterEnd.of(analysis).nodes()) {
            int id = end.id();
            if (UnfinishedNodes.checkStart(input, end, verdict)) {
                verdict.examined();
                continue;
            }
            if (SecondLogs.hasGoneOver(analysis, end)) {
                continue;
            }
            NodeHistory node = Histories.of(analysis).node(id);
            if (isLeftDown(analysis, node)) {
                verdict.examined();
                reportLeftDown(Nodes.of(analysis), node, verdict);
                continue;
            }
            if (away.isDownUnnoticed(end) && isUnexplained(analysis, node, end)) {
                verdict.examined();
                reportUnnoticed(Nodes.of(analysis), node, verdict);
                continue;
            }
            if (input.textLogs().nodes().size() < 2) {
                continue;
            }
            verdict.examined();
            QuorumAtEnd quorum = Nodes.of(analysis).quorum();
            Optional<Absence> last = node.unstated().filter(absence -> absence.isSilent() || othersRunOn(analysis, absence)
                || QuorumEnd.of(analysis).isLeaderless());
            // Other rules report a node that the metadata log shows to be away, and those that are down with the quorum.
            boolean withQuorum = quorum.hasNoLeader() && node.liveness().mayBeDown()
                && away.isPartOfLoss(id) || last.isPresent() && away.of(id).contains(Shared.NODES_DOWN);
            boolean reported = withQuorum && (QuorumEnd.of(analysis) != QuorumEnd.NO_TROUBLE
                || !Histories.of(analysis).isAnySeenRunning()) || !away.incidents(id).isEmpty();
            // A voter that runs again and cannot catch up is no longer away because of its kill. H08 reports it.
            reported |= end.vote() == NodeEnd.Vote.STUCK && last.flatMap(Absence::ending).isPresent();
            if (!reported && last.isPresent()) {
                reportAway(analysis, node, last.get(), verdict);
            } else if (!withQuorum && !node.liveness().mayBeDown()) {
                node.unanswered().ifPresent(silence -> reportUnanswered(analysis, node, silence, verdict));
            }
        }
    }

    /** The metadata log takes a recent shutdown for part of a restart. The end state is not sound until the node is back. */
    private static boolean isLeftDown(Analysis analysis, NodeHistory node) {
        Nodes nodes = Nodes.of(analysis);
        Optional<Absence> shutdown = node.last().filter(absence -> absence.cause() == CauseKind.STOPPED)
            .filter(absence -> absence.failedStarts().isEmpty() && isOutlived(analysis, absence));
        boolean inIncident = !new AwayAtEnd(analysis).incidents(node.id()).isEmpty();
        if (shutdown.isEmpty() || nodes.quorum().hasNoLeader() || inIncident || isRemoved(analysis, node.id())) {
            return false;
        }
        if (Histories.of(analysis).isAnySeenRunning() && node.isLeftStopped() && node.liveness().isKnownDown()) {
            return true;
        }
        boolean cannotStart = NextStart.of(analysis).problems().stream()
            .anyMatch(problem -> problem.node() == node.id() && problem.effect() == Problem.Effect.REFUSES);
        return nodes.othersServe(List.of(node.id())) && nodes.shutDown().contains(node.id()) && !cannotStart;
    }

    /** Whether no other rule says why a node is down: its history, its text log, a voter's disk or the loss of the quorum. */
    private static boolean isUnexplained(Analysis analysis, NodeHistory node, NodeEnd end) {
        boolean withQuorum = QuorumEnd.of(analysis).isLeaderless() || Nodes.of(analysis).quorum().hasNoLeader();
        return !withQuorum && node.last().isEmpty() && (!node.disk().isShown() || end.vote() == NodeEnd.Vote.NONE)
            && !LoggedTrouble.explainedNodes(analysis).contains(node.id());
    }

    /** Whether a node may start with a changed disk depends on its partitions, so that step is left to their rules. */
    private static void reportUnnoticed(Nodes nodes, NodeHistory node, Verdict verdict) {
        List<Integer> ids = List.of(node.id());
        String found = nodes.name(ids) + " is down while other nodes are running";
        verdict.broken(Severity.NOTE, found,
            Assessment.of(Urgency.AT_RISK, RootCause.own(EndRules.class, node.disk()), IncidentWords.sentence(found))
                .about(ids).blaming(node.blame()).because(AbsenceWords.disk(node, nodes::name)
                    .orElse("Its process was gone when it was copied, and the files do not show why."))
                .needs(Action.of(Action.Type.CHECK, ids, "Unless you stopped Kafka yourself, read the end of server.log and the "
                    + "system logs to learn why it stopped."))
                .needs(node.disk().isShown() ? List.of() : List.of(Action.start(ids))));
    }

    /** A broker that was unregistered is meant to stay down. */
    private static boolean isRemoved(Analysis analysis, int id) {
        return !Nodes.of(analysis).quorum().voters().contains(id) && analysis.health().brokers().stream()
            .filter(phase -> phase.broker() == id).reduce((earlier, later) -> later)
            .filter(last -> last.phase() == Broker.Phase.UNREGISTERED).isPresent();
    }

    private static void reportLeftDown(Nodes nodes, NodeHistory node, Verdict verdict) {
        List<Integer> ids = List.of(node.id());
        long time = node.last().orElseThrow().from();
        String found = nodes.name(ids) + " was shut down at " + Times.second(time) + node.starting()
            .map(process -> ", and its start at " + LogWords.time(process.first()) + " has not finished")
            .orElse(", and is still down while other nodes are running");
        Action next = node.starting().map(process -> Action.of(Action.Type.CHECK, ids, "Wait for the start to finish. If it does "
            + "not, read the lines after " + process.line() + ".")).orElse(Action.start(ids));
        verdict.broken(Severity.NOTE, found,
            Assessment.of(Urgency.AT_RISK, RootCause.own(EndRules.class, node.blame().kind()), IncidentWords.sentence(found))
            .about(ids).blaming(node.blame()).at(time).because(AbsenceWords.disk(node, nodes::name))
                .because(AbsenceWords.grantedShutdown(node.last().orElseThrow(), nodes.name(ids)))
                .needs(ifGoneForGood(nodes, node)).needs(next));
    }

    /** A voter whose shutdown only the controller has logged may have been taken away on purpose. */
    private static List<Action> ifGoneForGood(Nodes nodes, NodeHistory node) {
        List<Integer> voters = nodes.quorum().voters();
        List<Integer> ids = List.of(node.id());
        if (!voters.contains(node.id()) || node.last().flatMap(Absence::reported).filter(line -> line.is("SHUTDOWN_APPROVED"))
                .isEmpty()) {
            return List.of();
        }
        return List.of(Action.of(Action.Type.CHECK, IncidentWords.sentence(nodes.name(ids) + " still counts as one of "
            + voters.size() + " voters") + " If it is gone for good, follow this command's plan instead.")
                    .planningVoters(Ids.minus(voters, ids)));
    }

    /** Whether the metadata log, {@code collect} or the user says that a node did not end together with all others. */
    private static boolean othersRunOn(Analysis analysis, Absence absence) {
        boolean named = analysis.cluster().options().stoppedNodes().contains(absence.node());
        return isOutlived(analysis, absence) || named || Histories.of(analysis).isAnySeenRunning();
    }

    /** Nodes that are stopped to be copied end together. */
    private static boolean isOutlived(Analysis analysis, Absence absence) {
        return analysis.last().timestamp() - absence.from() > Histories.OUTLIVED_MS;
    }

    private static void reportAway(Analysis analysis, NodeHistory node, Absence absence, Verdict verdict) {
        Nodes nodes = Nodes.of(analysis);
        List<Integer> ids = List.of(node.id());
        String since = node.starting().isPresent() ? ", and has not finished starting since "
            : ", and has not fetched the metadata log since ";
        String found = AbsenceWords.clauses(List.of(absence), nodes::name).get(0) + since + Times.second(absence.from());
        Action start = node.liveness().isKnownDown() ? Action.start(ids) : AbsenceSteps.askWhetherRunning(ids);
        List<Action> next = absence.isUnheard() ? AbsenceSteps.whileAway(absence, analysis)
            : List.of(start, AbsenceSteps.afterwards(absence));
        Absence fault = Histories.of(analysis).chronicle().lasting(node.id()).orElse(absence);
        List<RootCause> roots = List.of(RootCause.own(EndRules.class, absence.cause()), new RootCause.OfFault(fault));
        verdict.broken(Severity.IRREGULAR, found,
            Assessment.of(Urgency.DOWN, roots, IncidentWords.sentence(found)).about(ids)
                .joining(Histories.of(analysis).stormsOf(absence).stream().map(RootCause::of).toList()).blaming(node.blame())
                .at(absence.from()).because(AbsenceWords.evidence(absence, nodes::name)).needs(next));
    }

    /** The failed calls decide what a copy that ends early leaves open. Other rules report every other absence. */
    private static void reportUnanswered(Analysis analysis, NodeHistory node, Unanswered silence, Verdict verdict) {
        List<Incident> early = analysis.unplanned().stream().filter(incident -> incident.episodes().stream()
            .allMatch(episode -> episode.type() == Episode.Type.VOTER_ENDS_EARLY && episode.node() == node.id())).toList();
        List<Absence> open = early.stream().flatMap(incident -> incident.absences().stream()).toList();
        if (node.absences().stream().anyMatch(absence -> absence.lasts() && !open.contains(absence))) {
            return;
        }
        List<Integer> ids = List.of(node.id());
        Nodes nodes = Nodes.of(analysis);
        Tale story = Stories.unanswered(silence, nodes.name(ids), nodes::name);
        String found = story.headline() + ": " + story.details().get(0);
        Assessment assessment = Assessment.of(Urgency.DOWN, RootCause.own(EndRules.class, silence), story.summary()).about(ids)
            .joining(early.stream().map(RootCause::of).toList()).blaming(node.blame()).at(silence.missed())
            .because(story.rest().orElseThrow()).because(AbsenceWords.disk(node, nodes::name))
            .shownBy(List.of(silence.line().toString())).because("See " + silence.line() + ".")
            .needs(AbsenceSteps.askWhetherRunning(ids));
        verdict.broken(Severity.IRREGULAR, found + " (" + silence.line() + ")", assessment);
    }
}
