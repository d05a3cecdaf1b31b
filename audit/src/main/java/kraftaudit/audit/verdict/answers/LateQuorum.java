package kraftaudit.audit.verdict.answers;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.history.Histories;
import kraftaudit.audit.facts.history.StallOutages;
import kraftaudit.audit.facts.words.LateWords;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.RootCause;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.quorum.timing.LateSpell;
import kraftaudit.replay.quorum.timing.StuckFollowers;

/** Makes a diagnosis of each time in which the quorum committed late or not at all. */
final class LateQuorum {
    private LateQuorum() {
    }

    static List<Assessment> of(Analysis analysis) {
        return StallOutages.late(analysis).stream().map(spell -> assessment(spell, analysis)).toList();
    }

    /** It takes in the faults of the followers that began or ended with it. */
    private static Assessment assessment(LateSpell spell, Analysis analysis) {
        Histories histories = Histories.of(analysis);
        Interval during = StallOutages.during(spell);
        Stream<RootCause> faults = histories.chronicle().unrecorded().stream()
            .filter(fault -> fault.lasts() == spell.isOngoing() && spell.followers().contains(fault.node()))
            .filter(fault -> histories.interval(fault).overlaps(during)).map(RootCause.OfFault::new);
        Stream<RootCause> incidents = analysis.unplanned().stream().filter(incident -> incident.lasts() == spell.isOngoing()
                && incident.episodes().stream().allMatch(episode -> episode.type() == Episode.Type.VOTER_DOWN)
                && new Interval(incident.began(), incident.until().timestamp()).overlaps(during))
            .map(RootCause::of);
        Assessment late = Assessment.of(spell.isOngoing() ? Urgency.DOWN : Urgency.OVER,
                new RootCause.OfLateCommits(during), LateWords.outage(spell))
            .joining(Stream.concat(faults, incidents).toList()).as(Assessment.Role.CAUSE).at(spell.time().from())
            .about(spell.followers()).because(LateWords.why(spell)).inShort(List.of(String.join(" ", LateWords.why(spell))));
        return spell.isOngoing() ? late.joining(List.of(RootCause.Shared.MEMBERS)).needs(actions(spell)) : late;
    }

    private static List<Action> actions(LateSpell spell) {
        List<Action> actions = new ArrayList<>();
        if (!spell.stopped().isEmpty()) {
            actions.add(Action.start(spell.stopped()));
        }
        List<Integer> unanswered = spell.followers().stream().filter(id -> !spell.stopped().contains(id)
            && spell.stuck().get(id) != StuckFollowers.Sign.FAILED_TO_APPEND).toList();
        if (!unanswered.isEmpty()) {
            actions.add(Action.of(Action.Type.CHECK, unanswered, "Check that large answers from controller " + spell.leader()
                + " arrive. A wrong MTU, a firewall or a slow link can stop them while small ones pass."));
        }
        return actions;
    }
}
