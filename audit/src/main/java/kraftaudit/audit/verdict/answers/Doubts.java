package kraftaudit.audit.verdict.answers;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.copies.BeyondCopies;
import kraftaudit.audit.facts.copies.Recovery;
import kraftaudit.audit.facts.history.QuorumSigns;
import kraftaudit.audit.facts.nodes.ClusterEnd;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.nodes.QuorumEnd;
import kraftaudit.audit.facts.voters.VoterChangeWords;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.facts.words.StallWords;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.KafkaCommand;
import kraftaudit.audit.remedy.Purpose;
import kraftaudit.audit.remedy.RootCause;
import kraftaudit.audit.remedy.members.Members;
import kraftaudit.audit.remedy.tools.KafkaTools;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.Unread;
import kraftaudit.audit.rules.nodefacts.BrokerOverride;
import kraftaudit.audit.rules.nodefacts.NodeFact;
import kraftaudit.audit.rules.nodefacts.NodeFacts;
import kraftaudit.audit.rules.start.Joint;
import kraftaudit.audit.rules.start.NextStart;
import kraftaudit.audit.rules.start.Problem;
import kraftaudit.reader.event.Voter;
import kraftaudit.reader.node.NodeCopy;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.account.nodes.NodeEnd;
import kraftaudit.replay.cluster.Coverage;
import kraftaudit.replay.plan.crash.Liveness;
import kraftaudit.replay.plan.members.Ids;
import kraftaudit.replay.quorum.changes.QuorumChange;
import kraftaudit.replay.quorum.changes.QuorumChanges;
import kraftaudit.replay.quorum.watermark.ChangeVerdicts;
import kraftaudit.replay.quorum.watermark.SpanRows;
import kraftaudit.replay.quorum.watermark.Stall;
import kraftaudit.replay.quorum.watermark.VoterAnswer;
import kraftaudit.replay.quorum.watermark.Watermarks;
import kraftaudit.replay.textlog.Ending;

/** What the copies of a cluster leave open. It breaks no rule, but there can be no all-clear beside it. */
final class Doubts {
    /** The root cause that missing voters share with the findings of the rule about them. */
    private static final RootCause MAJORITY = RuleId.R08.rootCause();

    private Doubts() {
    }

    /** @param findings for naming the files that could not be read, which is done only once */
    static List<Assessment> of(ClusterReport report, List<Finding> findings, Recovery recovery) {
        CaptureHistory history = report.cluster();
        List<Assessment> doubts = new ArrayList<>();
        Unread.sentence(findings).ifPresent(unread -> doubts.add(
            Assessment.of(Urgency.AT_RISK, RuleId.F01.rootCause(), unread).as(Assessment.Role.CAUSE)));
        ChangeVerdicts.ongoingStall(report.analysis().quorum()).map(Doubts::stalled).or(() -> openChange(report.analysis()))
            .ifPresent(doubts::add);
        doubts.addAll(PastStalls.of(report.analysis()));
        doubts.addAll(LateQuorum.of(report.analysis()));
        doubts.addAll(AccountDiagnoses.of(report.analysis()));
        LostContacts.of(report.analysis()).ifPresent(doubts::add);
        BeyondCopies.leader(history, recovery).ifPresent(leader -> doubts.add(Assessment.of(Urgency.UNCERTAIN, BeyondCopies.class,
            IncidentWords.sentence(Nodes.of(report.analysis()).name(List.of(leader.id())) + " led epoch " + leader.epoch()
                + ", but the files contain no record of that epoch"))
            .about(List.of(leader.id()))));
        List<Integer> uncopied = history.main().isEmpty() ? ranWithoutCopiedLog(report.analysis()) : List.of();
        if (!uncopied.isEmpty()) {
            doubts.add(Assessment.of(Urgency.UNCERTAIN, Doubts.class, "The metadata log is not among the copied files.")
                .because("The text logs show that the cluster has had a leader, so its nodes had a metadata log.")
                .about(uncopied).needs(Action.collect(uncopied)));
        } else if (recovery.provenEnd() == 0) {
            doubts.add(Assessment.of(Urgency.UNCERTAIN, Doubts.class, history.main().isEmpty()
                ? withoutRecords(report.analysis()) : "The files do not prove that any metadata record was committed."));
        }
        Optional<Integer> unlisted = QuorumSigns.unlistedLeader(report.analysis());
        if (unlisted.isPresent()) {
            doubts.add(Assessment.of(Urgency.UNCERTAIN, MAJORITY, "The voters are unknown: controller.quorum.voters was changed "
                + "after the last election.").as(Assessment.Role.CAUSE)
                .because("The last leader, controller " + unlisted.get() + ", is not in the list that quorum-state has now.")
                .needs(Action.collect(List.of(unlisted.get()))));
        } else if (recovery.lastProven().flatMap(VoterSpan::voters).isPresent() && !recovery.majorityHere()
            && !recovery.missing().isEmpty()) {
            doubts.add(missingVoters(report.analysis(), recovery));
        }
        if (!report.analysis().precedesTrouble()) {
            seenRunning(report.analysis().whole()).ifPresent(doubts::add);
            endedWithoutShutdown(report.analysis().whole(), report.findings()).ifPresent(doubts::add);
        }
        outsideLog(report.analysis()).ifPresent(doubts::add);
        NodeFacts.newDifferences(report.analysis().whole()).forEach(fact -> doubts.add(newDifference(fact, report.analysis())));
        BrokerOverride.of(report.analysis().whole()).stream().filter(BrokerOverride::isWorthALook)
            .forEach(override -> doubts.add(overridden(override, report.analysis())));
        return doubts;
    }

    private static Assessment overridden(BrokerOverride override, Analysis analysis) {
        int broker = override.broker();
        String what = override.isCordon() ? "broker " + broker + " is cordoned" : "a broker differs from its peers";
        List<String> why = new ArrayList<>();
        if (override.isInherited()) {
            why.add("Broker " + broker + " inherited this setting from an earlier broker with its id, which was unregistered.");
        }
        if (override.isCordon()) {
            why.add("Kafka places no new replicas in a cordoned log directory.");
        }
        KafkaCommand delete = new KafkaTools(analysis).viaBroker("kafka-configs.sh").then("--alter --entity-type brokers")
            .with("--entity-name", broker).with("--delete-config", override.key());
        return Assessment.worthALook(BrokerOverride.class, broker, broker,
                IncidentWords.sentence(what + ": " + override.clause())).because(why)
            .needs(Action.of(Action.Type.CHECK, List.of(broker), "If that is not intended, delete the dynamic setting.")
                .run(delete));
    }

    private static Assessment newDifference(NodeFact fact, Analysis analysis) {
        int node = fact.nodes().get(0);
        return Assessment.worthALook(NodeFact.class, node, node, IncidentWords.sentence("since its last start, "
                + Nodes.of(analysis).name(fact.nodes()) + " differs from its peers: " + fact.text())).shownBy(fact.evidence())
            .because("See " + fact.evidence().get(0) + ". That is normal while a change is being rolled out.")
            .needs(Action.of(Action.Type.CHECK, fact.nodes(), "If the change was not intended, undo it and restart Kafka.")
                .about(Purpose.Simple.PLAIN));
    }

    private static Assessment stalled(Stall stall) {
        return Assessment.of(Urgency.UNCERTAIN, RootCause.Shared.ONGOING_STALL, StallWords.sentences(stall))
            .at(stall.record().timestamp()).shownBy(stall.line().stream().toList());
    }

    /** The last recorded change, if it is undecided and leaves open which nodes vote. */
    private static Optional<Assessment> openChange(Analysis analysis) {
        CaptureHistory history = analysis.cluster();
        boolean sameNodes = history.main().flatMap(main -> Watermarks.of(analysis.quorum(), main).evenIfLost(main.knownEnd()))
            .filter(VoterAnswer::nodesAreKnown).isPresent();
        QuorumChanges changes = QuorumChanges.of(analysis.quorum());
        return changes.lastRecord().flatMap(changes::changeOf)
            .filter(change -> change.outcome().isPending())
            .filter(change -> !change.before().equals(change.after()) || !sameNodes)
            .filter(change -> SpanRows.supersededAt(history, change.offset().orElseThrow()).isEmpty())
            .map(change -> Assessment.of(Urgency.UNCERTAIN, QuorumChange.class,
                    "The last voter change may not have been committed.")
                .because(VoterChangeWords.written(change, changes.recordOf(change).orElseThrow()))
                .at(change.timestamp().orElse(-1)));
    }

    /** With --stopped, all nodes are expected to be down. But one that logged no shutdown may have crashed, or still run. */
    private static Optional<Assessment> endedWithoutShutdown(Analysis analysis, List<Finding> findings) {
        if (!analysis.cluster().options().stopped()) {
            return Optional.empty();
        }
        List<Integer> told = findings.stream().flatMap(finding -> finding.assessments().stream())
            .filter(assessment -> assessment.urgency().isPressing()).flatMap(assessment -> assessment.nodes().stream()).toList();
        List<NodeEnd> killed = ClusterEnd.of(analysis).nodes().stream().filter(node -> node.state() == NodeEnd.State.DOWN)
            .filter(node -> node.cause() == CauseKind.KILLED && !told.contains(node.id())).toList();
        if (killed.isEmpty()) {
            return Optional.empty();
        }
        List<Integer> ids = killed.stream().map(NodeEnd::id).toList();
        return Optional.of(Assessment.of(Urgency.UNCERTAIN, NodeEnd.class,
            IncidentWords.sentence(Nodes.of(analysis).name(ids) + " ended without a shutdown")).about(ids)
            .because("Kafka was killed, or was still running when the files were copied. In that case, leave out --stopped."));
    }

    private static Optional<Assessment> seenRunning(Analysis analysis) {
        Nodes nodes = Nodes.of(analysis);
        List<Integer> running = nodes.all().stream().filter(id -> nodes.liveness(id) == Liveness.RUNNING).toList();
        if (!analysis.cluster().options().stopped() || running.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(Assessment.of(Urgency.UNCERTAIN, Liveness.class, "You gave --stopped, but the files show that "
            + nodes.brief(running) + " ran during or after the copy.").about(running)
            .because("The copies may lack the newest records. Leave out --stopped, or copy the stopped nodes again."));
    }

    private static Optional<Assessment> outsideLog(Analysis period) {
        Coverage all = period.whole().coverage();
        if (period.coverage().from().isPresent() || all.from().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(Assessment.of(Urgency.UNCERTAIN, RootCause.Shared.PERIOD_NOT_EXAMINED,
            "This period was not examined, because the copies contain no metadata records from it.")
            .because(Overview.period(all).map(times -> "Their first and last records span " + times + ".")));
    }

    private static List<Integer> ranWithoutCopiedLog(Analysis analysis) {
        return analysis.nodes().stream().filter(node -> !node.disks().get(0).hasMetadataLog() && !node.hasFolders()
                && node.disks().get(0).notes().isEmpty()).map(NodeCopy::id)
            .filter(id -> analysis.textLogs().lastProcesses(id).anyMatch(process -> process.ready().isPresent())).toList();
    }

    private static String withoutRecords(Analysis analysis) {
        NextStart start = NextStart.of(analysis);
        boolean allStart = !start.nodes().isEmpty() && start.nodes().stream().allMatch(node ->
            node.result() == NextStart.Result.STARTS && !node.unexamined().contains(NextStart.Unexamined.SETTINGS));
        boolean hasFailed = analysis.textLogs().nodes().stream().flatMap(log -> log.current().stream())
            .anyMatch(process -> process.ending().filter(Ending::isFailure).isPresent());
        if (!allStart || hasFailed || start.problems().stream().anyMatch(problem -> problem.effect() != Problem.Effect.NOTE)) {
            return "The files contain no metadata records.";
        }
        return "The audit found nothing that keeps "
            + Nodes.of(analysis).brief(start.nodes().stream().map(NextStart.NodeStart::id).toList())
            + " from starting. The files contain no metadata records yet.";
    }

    private static Assessment missingVoters(Analysis analysis, Recovery recovery) {
        CaptureHistory history = analysis.cluster();
        List<Integer> missing = recovery.missing().stream().map(Voter::id).distinct().sorted().toList();
        String controllers = Nodes.of(analysis).brief(missing);
        String unseen = "The quorum may have committed records that are missing from these files.";
        // A copy with another directory id, or without any id, can still be of a controller.
        boolean perhaps = history.copies().stream()
            .anyMatch(copy -> copy.id().nodeId().stream().allMatch(missing::contains))
            || Joint.inOtherHistories(analysis).containsAll(missing);
        if (perhaps) {
            return Assessment.of(Urgency.UNCERTAIN, MAJORITY, "The audit needs a majority of the voters, but has no metadata log "
                + "that it can match to " + controllers + ".").as(Assessment.Role.CAUSE).because(unseen).about(missing);
        }
        List<Action> copyRest = new ArrayList<>(List.of(Action.collect(Ids.minus(missing, Joint.inOtherHistories(analysis)))));
        boolean mayBeLost = recovery.present().isEmpty() || QuorumEnd.of(analysis) != QuorumEnd.NO_TROUBLE;
        if (mayBeLost && Members.of(analysis).concerns().isEmpty()) {
            copyRest.add(Action.IF_DISKS_ARE_LOST);
        }
        if (!recovery.present().isEmpty()) {
            return Assessment.of(Urgency.UNCERTAIN, MAJORITY, "The audit needs files from a majority of the voters, but has no "
                + "metadata log from " + controllers
                + ".").as(Assessment.Role.CAUSE).because(unseen).about(missing).needs(copyRest);
        }
        return Assessment.of(Urgency.AT_RISK, MAJORITY, "The audit has no controller's files, so it cannot tell whether the "
            + "quorum still works.").as(Assessment.Role.CAUSE).about(missing)
            .because(unseen).needs(holdStoppedBrokers(analysis)).needs(copyRest);
    }

    /** The metadata of a broker ends when it stops, so it cannot show an unclean election that came later. */
    private static Optional<Action> holdStoppedBrokers(Analysis analysis) {
        List<Integer> stopped = analysis.nodes().stream().filter(NodeCopy::hasFolders).map(NodeCopy::id)
            .filter(id -> analysis.replicas().liveness(id).isKnownDown()).toList();
        return stopped.isEmpty() ? Optional.empty() : Optional.of(Action.of(Action.Type.HOLD, stopped, "Leave Kafka stopped "
            + "until a new audit with a controller's files shows that a start is safe. A broker's own metadata does not show "
            + "what happened while it was down, so a start may discard messages."));
    }
}
