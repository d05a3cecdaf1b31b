package kraftaudit.audit.rules;

import java.util.ArrayList;
import java.util.List;
import kraftaudit.audit.Severity;
import kraftaudit.audit.Verdict;
import kraftaudit.audit.Where;
import kraftaudit.audit.advice.Action;
import kraftaudit.audit.advice.Assessment;
import kraftaudit.audit.advice.RootCause;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.history.Histories;
import kraftaudit.audit.members.Members;
import kraftaudit.audit.nodes.AwayAtEnd;
import kraftaudit.audit.nodes.Nodes;
import kraftaudit.audit.words.IncidentWords;
import kraftaudit.audit.words.Names;
import kraftaudit.audit.words.TimeWords;
import kraftaudit.replay.members.Ids;
import kraftaudit.replay.members.Member;
import kraftaudit.replay.members.Quorum;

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
        List<Integer> missing = quorum.voters(Member::isAway);
        Nodes nodes = Nodes.of(analysis);
        List<Integer> down = quorum.voters(voter -> voter.process() == Member.Process.DOWN);
        List<Integer> silent = Ids.minus(missing, down);
        // Voters that are only out of reach can have a leader among themselves.
        boolean isCertain = !nodes.quorum().worksWithout(Ids.union(asking, down));
        String found = (isCertain ? "the quorum has no leader: " : nodes.name(asking) + " cannot find or elect a leader: ")
            + nodes.name(missing) + Names.verb(missing.size(), "does", "do") + " not answer";
        Assessment assessment = Assessment.of(Urgency.DOWN, RootCause.Shared.NODES_DOWN, IncidentWords.sentence(found))
            .joining(sameAbsences(analysis, missing)).as(Assessment.Role.CAUSE).about(missing).at(analysis.last().timestamp())
            .because("An election needs " + Quorum.majorityOf(quorum.voters()) + " of the " + quorum.voters().size()
                + " voters. The last metadata record is from " + TimeWords.second(analysis.last().timestamp()) + ".")
            .needs(down.isEmpty() ? List.of() : List.of(Action.start(down)));
        // Rule H12 asks about the others.
        List<Integer> unasked = Ids.those(silent, id -> Histories.of(analysis).node(id).unanswered().isEmpty());
        if (!unasked.isEmpty()) {
            assessment = assessment.needs(AbsenceSteps.askWhetherRunning(unasked));
        }
        if (!silent.isEmpty()) {
            assessment = assessment.needs(Action.of(Action.Type.FOLLOW_UP, Ids.union(asking, silent),
                "Check server.log, the GC log and the system logs for a pause or a network fault on either side."));
        }
        verdict.broken(Severity.IRREGULAR, Where.nowhere(), "", "", found, List.of(assessment));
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
