package kraftaudit.audit.rules.catalogue;

import java.util.List;
import java.util.Optional;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.history.Histories;
import kraftaudit.audit.facts.nodes.ClusterEnd;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.trouble.LogWords;
import kraftaudit.audit.facts.trouble.Stories;
import kraftaudit.audit.facts.trouble.Tale;
import kraftaudit.audit.facts.words.AbsenceWords;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.RootCause;
import kraftaudit.audit.rules.AwayAtEnd;
import kraftaudit.audit.rules.ClusterInput;
import kraftaudit.audit.rules.Verdict;
import kraftaudit.audit.rules.nodefacts.NodeFacts;
import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.account.nodes.Absences;
import kraftaudit.replay.account.nodes.Blame;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.account.nodes.Chronicle;
import kraftaudit.replay.account.nodes.CutStarts;
import kraftaudit.replay.account.nodes.NodeEnd;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.plan.members.Quorum;
import kraftaudit.replay.textlog.FailedCalls;
import kraftaudit.replay.textlog.LogEvent;
import kraftaudit.replay.textlog.Startup;

/** Nodes that run and yet do not work, although Kafka logs no error: starts that do not finish, and nodes that fetch nothing. */
final class UnfinishedNodes {
    private final Analysis analysis;
    private final Nodes nodes;
    private final Verdict verdict;

    private UnfinishedNodes(Analysis analysis, Verdict verdict) {
        this.analysis = analysis;
        this.verdict = verdict;
        nodes = Nodes.of(analysis);
    }

    /** Returns whether the node's start was reported. */
    static boolean checkStart(ClusterInput input, NodeEnd node, Verdict verdict) {
        UnfinishedNodes rule = new UnfinishedNodes(input.analysis(), verdict);
        if (node.startup().isEmpty()) {
            return false;
        }
        Optional<CutStarts> cut = input.textLogs().ofNode(node.id()).stream().flatMap(log -> CutStarts.of(log).stream())
            .findFirst();
        if (cut.isPresent()) {
            rule.reportCut(node.id(), cut.get());
            return true;
        }
        boolean loads = node.state() == NodeEnd.State.STARTING && node.startup().get().phase() == Startup.Phase.LOADING_LOGS;
        if (loads) {
            rule.reportLoading(node);
        }
        return loads;
    }

    private void reportCut(int node, CutStarts cut) {
        List<Integer> ids = List.of(node);
        Tale story = Stories.of(cut, nodes.name(ids));
        Assessment assessment = Assessment.of(Urgency.DOWN, CutStarts.class, story.summary())
            .joining(new AwayAtEnd(analysis).incidents(node))
            .as(Assessment.Role.CAUSE).about(ids).blaming(cut.blame(node)).at(cut.since().utc().orElse(-1))
            .because(story.rest().orElseThrow()).shownBy(List.of(cut.latest().ending().orElseThrow().line().toString()))
            .needs(Action.of(Action.Type.CHECK, ids, AbsenceWords.GIVE_TIME)).needs(Action.start(ids));
        verdict.broken(Severity.IRREGULAR, story.headline(), assessment);
    }

    private void reportLoading(NodeEnd node) {
        List<Integer> ids = List.of(node.id());
        Startup startup = node.startup().orElseThrow();
        List<RootCause> incidents = new AwayAtEnd(analysis).incidents(node.id());
        String found = nodes.name(ids) + " is still starting: " + LogWords.startup(startup);
        Assessment assessment = Assessment.of(incidents.isEmpty() ? Urgency.AT_RISK : Urgency.DOWN, Startup.class,
            IncidentWords.sentence(found)).joining(incidents).as(Assessment.Role.CAUSE).about(ids).at(node.since())
            .needs(Action.start(ids));
        if (startup.recovers()) {
            assessment = assessment.because("Its last stop was not clean, so Kafka has to check the end of every log.");
        }
        verdict.broken(Severity.NOTE, found, assessment);
    }

    static void checkFetches(ClusterInput input, Verdict verdict) {
        UnfinishedNodes rule = new UnfinishedNodes(input.analysis(), verdict);
        Chronicle chronicle = Histories.of(input.analysis()).chronicle();
        for (NodeEnd node : ClusterEnd.of(input.analysis()).nodes()) {
            Optional<Absence> slowLink = chronicle.lasting(node.id()).filter(Absence::isHeldBack);
            boolean isStuck = node.vote() == NodeEnd.Vote.STUCK || node.state() == NodeEnd.State.BEHIND;
            if (isStuck || slowLink.isPresent() && node.state() == NodeEnd.State.UP) {
                rule.reportStuck(node.id(), slowLink);
            }
        }
        StuckBrokers.check(input.analysis(), verdict);
    }

    /** A voter that hears no leader stands for election, which unseats the leader unless the release has pre-vote. */
    private void reportStuck(int node, Optional<Absence> slowLink) {
        List<Integer> ids = List.of(node);
        List<RootCause> effects = analysis.unplanned().stream().filter(incident -> isEffect(incident, node)).map(RootCause::of)
            .toList();
        Optional<LogEvent> complaint = NodeFacts.knownComplaint(analysis, node);
        Optional<FailedCalls> timeouts = analysis.textLogs().ofNode(node).stream().flatMap(log -> log.failedCalls().stream())
            .filter(calls -> calls.purpose() == FailedCalls.Purpose.QUORUM).reduce((earlier, later) -> later)
            .filter(calls -> calls.timedOut()
                && analysis.last().timestamp() - calls.last().millis() <= Absences.FENCED_WITHIN_MS);
        String found = nodes.name(ids) + " is running, but its metadata log does not grow";
        Assessment assessment = Assessment.of(Urgency.AT_RISK, UnfinishedNodes.class, IncidentWords.sentence(found))
            .joining(effects).as(Assessment.Role.CAUSE).about(ids).blaming(new Blame(CauseKind.NOT_SHOWN, ids));
        if (slowLink.isPresent()) {
            assessment = assessment.blaming(slowLink.get().blame()).at(slowLink.get().from())
                .because(AbsenceWords.evidence(slowLink.get(), nodes::name))
                .because("A voter that hears no leader stands for election, which can unseat the leader.")
                .needs(AbsenceSteps.whileAway(slowLink.get(), analysis));
        } else if (timeouts.isPresent()) {
            assessment = assessment.because("Its requests to the leader time out (" + timeouts.get().line() + "). The files do "
                    + "not show whether its link is slow or cut.")
                .needs(Action.of(Action.Type.CHECK, ids, "Check its link to the other controllers in both directions, and the "
                    + "bandwidth and the latency of that link."));
        } else if (!LoggedTrouble.explainedNodes(analysis).contains(node)) {
            assessment = complaint.isPresent() ? withComplaint(assessment, complaint.get())
                : assessment.because("The files do not show why.").needs(Action.of(Action.Type.CHECK, ids,
                    "Find out why it does not fetch from the leader."));
        }
        List<String> restart = Histories.of(analysis).chronicle().lasting(node).filter(fault -> fault.ending().isPresent())
            .map(fault -> IncidentWords.sentence("before its last start, "
                + AbsenceWords.clauses(List.of(fault), nodes::name).get(0))).stream().toList();
        verdict.broken(Severity.IRREGULAR, found, withElections(assessment.because(restart), node));
    }

    private static boolean isEffect(Incident incident, int node) {
        if (incident.type() == Incident.Type.VOTERS_BEHIND) {
            return incident.nodes(Episode.Type.VOTER_ENDS_EARLY).equals(List.of(node))
                || incident.lasts() && incident.nodes(Episode.Type.VOTER_DOWN).contains(node);
        }
        return incident.lasts() && incident.type() == Incident.Type.ELECTION_STORM;
    }

    private Assessment withComplaint(Assessment stuck, LogEvent complaint) {
        return stuck.because("It keeps logging: " + LogWords.complaint(complaint) + " (" + complaint.line() + ").")
            .because(LogWords.meaning(complaint)).shownBy(List.of(complaint.line().toString()))
            .needs(LoggedTrouble.advice(analysis, complaint, Urgency.DOWN, stuck.nodes()));
    }

    /** Elections that still go on belong in the headline. They end when the voter that keeps starting them is stopped. */
    private Assessment withElections(Assessment stuck, int node) {
        Optional<Episode> storm = analysis.unplanned().stream()
            .flatMap(incident -> incident.of(Episode.Type.ELECTION_STORM).stream()).filter(Episode::lasts).findFirst();
        if (storm.isEmpty()) {
            return stuck;
        }
        Assessment shown = stuck.saying(stuck.summary() + " The quorum has had " + Names.count(storm.get().amount(), "election")
            + " since " + Times.second(storm.get().began().time()) + ", and they are still going on.");
        boolean campaigns = analysis.textLogs().events(node)
            .anyMatch(event -> event.is("ELECTION") && analysis.last().timestamp() - event.last().millis() <= Absences.SLACK_MS);
        List<Integer> others = ClusterEnd.of(analysis).voters().stream()
            .filter(voter -> voter.state() == NodeEnd.State.UP && !voter.isLostVote() && voter.id() != node).map(NodeEnd::id)
            .toList();
        if (!campaigns || nodes.brokers().contains(node) || others.size() < Quorum.majorityOf(nodes.quorum().voters())) {
            return shown;
        }
        return shown.needs(Action.of(Action.Type.STOP, List.of(node), "Stop Kafka until its link is repaired, because its "
            + "elections unseat each leader. The remaining " + nodes.name(others) + " are a majority."));
    }
}
