package kraftaudit.audit.verdict.diagnosis;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.account.Accounts;
import kraftaudit.audit.facts.account.Chronology;
import kraftaudit.audit.facts.account.PostMortem;
import kraftaudit.audit.facts.account.SpanWords;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.RootCause.Shared;
import kraftaudit.replay.account.Account;
import kraftaudit.replay.account.facts.Fault;
import kraftaudit.replay.account.facts.IncidentAccount;
import kraftaudit.replay.account.facts.Milestone;
import kraftaudit.replay.account.facts.NodeState;
import kraftaudit.replay.account.facts.QuorumSpell;
import kraftaudit.replay.account.facts.Trigger;
import kraftaudit.replay.account.nodes.Absences;
import kraftaudit.replay.account.nodes.Blame;
import kraftaudit.replay.account.nodes.CauseKind;

/** What the account knows about a quorum that does not work at the end, beyond what the rules see. */
final class OngoingHalt {
    private OngoingHalt() {
    }

    /** Leaders are elected, so no rule finds the quorum leaderless. But none of them commits anything. */
    static Optional<Assessment> despiteLeaders(Analysis analysis) {
        return Accounts.incidents(analysis).stream().filter(incident -> incident.span().lasts())
            .flatMap(incident -> incident.heldUp().stream().filter(spell -> outlastsElections(spell, incident))
                .map(spell -> despiteLeaders(incident, spell, analysis))).findFirst();
    }

    private static boolean outlastsElections(QuorumSpell spell, IncidentAccount incident) {
        return spell.state() == QuorumSpell.State.NO_COMMITS && spell.span().lasts() && incident.milestones().stream()
            .filter(one -> one.kind() == Milestone.Kind.ELECTED && spell.span().holdsAt(one.time())).count() > 1;
    }

    private static Assessment despiteLeaders(IncidentAccount incident, QuorumSpell spell, Analysis analysis) {
        List<Integer> stopped = Trigger.faults(incident.triggers()).stream()
            .filter(fault -> fault.span().lasts() && fault.mayBeOrderly() && fault.hasEnded())
            .flatMap(fault -> fault.nodes().stream()).toList();
        String length = SpanWords.length(spell.span(), Accounts.of(analysis).filesEnd());
        return Assessment.of(Urgency.DOWN, List.of(Shared.NODES_DOWN, Shared.FAILED_ELECTIONS),
                "The quorum has committed nothing " + length + ". It elects leaders, but they get no majority for their records.")
            .as(Assessment.Role.CAUSE).at(SpanWords.listed(spell.span().from())).about(stopped)
            .because(PostMortem.cause(incident, analysis)).because(PostMortem.factors(incident, analysis))
            .shownBy(List.of(Chronology.source(spell.evidence())))
            .needs(stopped.isEmpty() ? Optional.empty() : Optional.of(Action.start(stopped)));
    }

    /** Every vote is synced to disk, so voters whose disks take longer than an election cannot finish one. */
    static Optional<Assessment> bySlowDisks(Analysis analysis) {
        Account account = Accounts.of(analysis);
        List<Fault> slow = account.faults().stream().filter(fault -> fault.states().equals(Set.of(NodeState.SLOW_DISK)))
            .filter(fault -> account.filesEnd() - fault.span().end().earliest() <= Absences.SLACK_MS).toList();
        Nodes names = Nodes.of(analysis);
        List<Integer> voters = names.quorum().voters();
        List<Integer> nodes = slow.stream().flatMap(fault -> fault.nodes().stream()).filter(voters::contains).distinct().sorted()
            .toList();
        if (nodes.isEmpty() || 2 * (voters.size() - nodes.size()) > voters.size()) {
            return Optional.empty();
        }
        return Optional.of(Assessment.of(Urgency.DOWN, OngoingHalt.class, "The quorum has no leader: " + names.brief(nodes)
                + " took seconds for each write to the disk.")
            .as(Assessment.Role.CAUSE_OF_ALL).about(nodes).blaming(new Blame(CauseKind.NOT_SHOWN, nodes))
            .because("A voter syncs each vote and each new epoch to disk before it answers, and the election times out first.")
            .shownBy(slow.stream().map(fault -> Chronology.source(fault.evidence())).distinct().toList())
            .needs(Action.of(Action.Type.CHECK, nodes, "Find out why the storage of the metadata log is slow. Do not format or "
                + "delete anything: the quorum elects a leader by itself once the storage is fast again.")));
    }
}
