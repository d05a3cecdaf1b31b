package kraftaudit.audit.rules.catalogue;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.facts.history.QuorumSigns;
import kraftaudit.audit.facts.voters.FateWords;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.RootCause;
import kraftaudit.audit.rules.Verdict;
import kraftaudit.audit.rules.controllers.LostRecords;
import kraftaudit.audit.rules.controllers.MajorityWords;
import kraftaudit.audit.rules.controllers.Shortfall;
import kraftaudit.audit.rules.start.MemberAdvice;
import kraftaudit.replay.plan.members.Ids;
import kraftaudit.replay.quorum.changes.QuorumChange;
import kraftaudit.replay.quorum.changes.QuorumChanges;

/** V10 for the lost changes whose loss only the text logs show. */
final class TruncatedChanges {
    private TruncatedChanges() {
    }

    static void report(Analysis analysis, Verdict verdict, boolean assessed) {
        if (analysis.textLogs().nodes().isEmpty()) {
            return;
        }
        List<QuorumChange> written = QuorumChanges.of(analysis.quorum()).all().stream().filter(one -> one.offset().isPresent())
            .toList();
        for (int i = 0; i < written.size(); i++) {
            QuorumChange change = written.get(i);
            if (!change.isOnlyLogged()) {
                continue;
            }
            verdict.examined();
            String subject = "the voter change at offset " + change.offset().getAsLong();
            if (change.isLost()) {
                // Its offset now belongs to another record, so only its time places it.
                Where when = new Where("", OptionalLong.empty(), change.epoch(), change.timestamp(), Optional.empty(), false);
                verdict.broken(Severity.NOTE, when, subject, "",
                    "was lost: " + FateWords.summary(change) + "; " + FateWords.evidence(change),
                    assessed ? List.of(assess(analysis, change, written.subList(i + 1, written.size()))) : List.of());
            } else if (change.outcome().isPending()
                    && QuorumChanges.undoing(change, analysis.quorum()).isEmpty()) {
                verdict.undecided("what became of " + subject + ", which only a text log shows");
            }
        }
    }

    /** Whoever changed the voters afterwards has seen what they were. */
    private static Assessment assess(Analysis analysis, QuorumChange change, List<QuorumChange> later) {
        boolean repeated = QuorumChanges.of(analysis.quorum()).retryOf(change).map(QuorumChange::outcome)
            .equals(Optional.of(QuorumChange.Outcome.COMMITTED));
        // A voter asks for an update of its own entry until it has one.
        boolean open = !change.before().equals(change.after())
            && later.stream().allMatch(next -> next.before().equals(next.after()));
        Optional<Shortfall> shortfall = LostRecords.of(analysis).shortfallOf(change);
        String reason = shortfall.flatMap(MajorityWords::neverReached).orElse(FateWords.reason(change));
        Assessment assessment = Assessment.of(open ? Urgency.LOST : Urgency.OVER, RootCause.own(TruncatedChanges.class, change),
                "A voter change (" + FateWords.summary(change) + ") was lost: " + reason + "."
                    + (repeated ? " It was later repeated with success." : ""));
        String source = QuorumChanges.of(analysis.quorum()).recordOf(change).isPresent()
            ? "A copied metadata log still has the change, but the text logs show its loss"
            : "No copied metadata log has the change any more, but the text logs do";
        assessment = LostBranches.explained(assessment, analysis, shortfall)
            .because(source + "; `kraft-audit voters --changes` names the lines.");
        if (change.timestamp().isPresent()) {
            assessment = assessment.at(change.timestamp().getAsLong());
        }
        if (!open) {
            return assessment;
        }
        List<Integer> before = change.before().isEmpty() ? QuorumSigns.atEnd(analysis).voters() : change.before();
        return assessment.needs(MemberAdvice.repeat(analysis, Ids.minus(change.after(), before),
            Ids.minus(before, change.after())));
    }
}
