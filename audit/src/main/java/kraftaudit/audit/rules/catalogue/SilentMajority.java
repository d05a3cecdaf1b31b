package kraftaudit.audit.rules.catalogue;

import java.util.ArrayList;
import java.util.List;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.history.Histories;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.RootCause;
import kraftaudit.audit.remedy.members.Members;
import kraftaudit.audit.rules.AwayAtEnd;
import kraftaudit.audit.rules.Verdict;
import kraftaudit.replay.account.nodes.Blame;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.plan.members.Ids;
import kraftaudit.replay.plan.members.Member;
import kraftaudit.replay.plan.members.Quorum;

/** Part of E13: voters ask for votes in vain. With pre-vote they raise no epoch, so only their text logs show it. */
final class SilentMajority {
    private SilentMajority() {
    }

    static void check(Analysis analysis, Verdict verdict) {
        Members members = Members.of(analysis);
        List<Integer> asking = members.askingInVain();
        // Rule H14 reports a quorum that lacks a leader because of its disks or settings.
        if (asking.isEmpty() || !members.concerns().isEmpty()) {
            return;
        }
        Quorum quorum = members.quorum().orElseThrow();
        // A voter with a known fault keeps its own diagnosis.
        List<Integer> unexplained = quorum.voters(voter -> voter.isAway()
            && Histories.of(analysis).chronicle().lasting(voter.id()).isEmpty());
        List<Integer> suspects = unexplained.isEmpty() ? asking : unexplained;
        String found = headline(Nodes.of(analysis), quorum, asking);
        Assessment assessment = Assessment.of(Urgency.DOWN, SilentMajority.class, IncidentWords.sentence(found))
            .joining(sameAbsences(analysis, unexplained)).as(Assessment.Role.CAUSE).about(suspects)
            .blaming(new Blame(CauseKind.NOT_SHOWN, suspects)).at(analysis.last().timestamp())
            .because("An election needs " + Quorum.majorityOf(quorum.voters()) + " of the " + quorum.voters().size()
                + " voters. The last metadata record is from " + Times.second(analysis.last().timestamp()) + ".")
            .needs(steps(analysis, asking, unexplained, down(quorum)));
        verdict.broken(Severity.IRREGULAR, found, assessment);
    }

    private static List<Integer> down(Quorum quorum) {
        return quorum.voters(voter -> voter.process() == Member.Process.DOWN);
    }

    private static String headline(Nodes nodes, Quorum quorum, List<Integer> asking) {
        List<Integer> missing = quorum.voters(Member::isAway);
        String silent = nodes.name(missing) + Names.verb(missing.size(), "does", "do") + " not answer";
        // Voters that are only out of reach can have a leader among themselves.
        if (nodes.quorum().worksWithout(Ids.union(asking, down(quorum)))) {
            return nodes.name(asking) + " cannot find or elect a leader: " + silent;
        }
        String others = nodes.quorum().worksWithout(missing) ? ", and " + nodes.name(asking) + " cannot win an election" : "";
        return "the quorum has no leader: " + silent + others;
    }

    private static List<Action> steps(Analysis analysis, List<Integer> asking, List<Integer> missing, List<Integer> down) {
        List<Action> steps = new ArrayList<>();
        List<Integer> stopped = Ids.common(missing, down);
        if (!stopped.isEmpty()) {
            steps.add(Action.start(stopped));
        }
        List<Integer> silent = Ids.minus(missing, down);
        // Rule H12 asks about the others.
        List<Integer> unasked = Ids.those(silent, id -> Histories.of(analysis).node(id).unanswered().isEmpty());
        if (!unasked.isEmpty()) {
            steps.add(AbsenceSteps.askWhetherRunning(unasked));
        }
        steps.add(Action.of(Action.Type.FOLLOW_UP, Ids.union(asking, silent),
            "Check server.log, the GC log and the system logs for a pause or a network fault on either side."));
        return steps;
    }

    /** What else reports that these voters are away. */
    private static List<RootCause> sameAbsences(Analysis analysis, List<Integer> missing) {
        List<RootCause> roots = new ArrayList<>();
        for (int id : missing) {
            roots.addAll(new AwayAtEnd(analysis).incidents(id));
            Histories.of(analysis).node(id).unanswered().ifPresent(silence -> roots.add(RootCause.own(EndRules.class, silence)));
        }
        return roots;
    }
}
