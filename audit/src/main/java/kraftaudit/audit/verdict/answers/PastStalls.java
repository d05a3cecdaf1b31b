package kraftaudit.audit.verdict.answers;

import java.util.List;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.history.Histories;
import kraftaudit.audit.facts.history.StallOutages;
import kraftaudit.audit.facts.words.StallWords;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.RootCause;
import kraftaudit.replay.quorum.changes.QuorumChange;
import kraftaudit.replay.quorum.changes.QuorumChanges;
import kraftaudit.replay.quorum.watermark.Stall;

/** Makes a diagnosis of each stall that has ended. */
final class PastStalls {
    private PastStalls() {
    }

    static List<Assessment> of(Analysis analysis) {
        return StallOutages.of(analysis).stream().filter(stall -> !stall.isOngoing())
            .filter(stall -> analysis.unplanned().stream()
                .noneMatch(incident -> incident.lasts() && StallOutages.continuesAs(stall, incident)))
            .map(stall -> assessment(stall, analysis)).toList();
    }

    /** It takes in the faults of the awaited voters, the fenced brokers and any time without a leader that followed. */
    private static Assessment assessment(Stall stall, Analysis analysis) {
        Histories histories = Histories.of(analysis);
        Stream<RootCause> incidents = analysis.unplanned().stream()
            .filter(incident -> !incident.lasts())
            .filter(incident -> StallOutages.waitedFor(stall, incident) || StallOutages.fenced(stall, incident)
                || StallOutages.continuesAs(stall, incident))
            .map(RootCause::of);
        Stream<RootCause> faults = histories.chronicle().unrecorded().stream()
            .filter(fault -> !fault.lasts() && stall.waitsFor().contains(fault.node()))
            .filter(fault -> histories.interval(fault).overlaps(StallOutages.during(stall))).map(RootCause.OfFault::new);
        boolean isOver = QuorumChanges.of(analysis.quorum()).all().stream().noneMatch(change -> change.outcome().isPending()
            && stall.isOf(change.offset().orElse(-1), change.epoch().orElse(-1)));
        RootCause own = isOver ? new RootCause.OfStall(StallOutages.during(stall)) : RootCause.own(QuorumChange.class);
        return Assessment.of(isOver ? Urgency.OVER : Urgency.UNCERTAIN, own, StallWords.outage(stall))
            .joining(Stream.concat(incidents, faults).toList()).as(Assessment.Role.CAUSE).at(stall.record().timestamp())
            .about(stall.waitsFor()).because(StallWords.why(stall)).shownBy(stall.line().stream().toList());
    }
}
