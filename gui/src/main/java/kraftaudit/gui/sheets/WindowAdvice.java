package kraftaudit.gui.sheets;

import java.util.List;
import kraftaudit.audit.answers.Moment;
import kraftaudit.audit.facts.Advice;
import kraftaudit.audit.facts.Passage;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.gui.explore.ChosenPeriod;

/** Puts {@link Advice} into words for the window, where {@link StepButtons} take the place of commands and options. */
final class WindowAdvice {
    private WindowAdvice() {
    }

    static String text(Passage passage) {
        return passage.text(WindowAdvice::words);
    }

    private static String words(Advice advice) {
        return switch (advice) {
            case Advice.Plain(String text) -> text;
            case Advice.SeeAudit audit -> words(audit);
            case Advice.Input input -> words(input);
            case Advice.Collect.IF_DISK_EXISTS -> "If its disk still exists, have the collector copy it on that machine, and add "
                + "the archive. It records when the copy was made.";
            case Advice.Collect.IF_STILL_DOWN -> "Add its later files. If it has been down since, have the collector copy it on "
                + "that machine, and add the archive. It records when the copy was made.";
            case Advice.AuditWithIdentity(List<Integer> controllers) -> "Add a copy of " + Names.controllers(controllers)
                + " with meta.properties, and read the diagnoses.";
            // The window only has the plan for its diagnoses.
            case Advice.PlanVoters(List<Integer> voters) -> "If the voters should be " + English.and(voters)
                + ", the steps to change them are only available in a terminal. " + Passage.of(advice).text();
            case Advice.BeginAt begin -> "To check the time after it, begin the period at "
                + Times.second(begin.time().toEpochMilli()) + ".";
            case Advice.ShorterPeriod period -> "A shorter period passes: " + new ChosenPeriod(
                period.since().map(WindowAdvice::bound).orElse(""), period.until().map(WindowAdvice::bound).orElse("")).words()
                + ".";
            case Advice.AcceptLoss _ -> "If it was given up on purpose, record that below.";
            case Advice.StateMoments state -> "If you know that " + state.claim() + ", state that in the row of the gap.";
        };
    }

    /** A time is shown in the zone of the window. */
    private static String bound(String moment) {
        return Moment.parse(moment) instanceof Moment.Time at ? Times.second(at.time().toEpochMilli()) : moment;
    }

    private static String words(Advice.SeeAudit advice) {
        return switch (advice) {
            case FOLLOW_PLAN -> "Read the plan before you restart any node, and follow its steps.";
            case OTHERWISE_FOLLOW_PLAN -> "Otherwise, follow the steps of the plan.";
            case SAFE_STEPS -> "The plan has the safe steps.";
            case RESTORE_QUORUM -> "Bring the quorum back with the steps of the plan, and then copy all controllers again.";
            case WHAT_WAS_LOST -> "The diagnoses show what is known about the loss.";
            case WHY_NO_LEADER -> "But the quorum has no leader at the end; the diagnoses show why.";
            case OF_CURRENT_COPIES -> "Add current copies of all nodes with their server.log, and read the plan.";
            case OF_OWN_FILES -> "If the node's own files have the problem, read the plan.";
            case UNLESS_SEPARATE_CLUSTERS -> "If these are separate clusters, open each in a tab of its own. "
                + "Otherwise, read the plan.";
            case REPORT_BUG -> "Export the whole audit, and report the bug with it.";
        };
    }

    private static String words(Advice.Input advice) {
        return switch (advice) {
            case GIVE_LOG_ZONE -> "Give the time zone of the text logs below.";
            case END_LATER -> "End the period after that change, or leave its end open.";
            case STATE_STOPPED -> "If every node was stopped when it was copied, state that below.";
            case STATE_STATIC_VOTERS -> "If that does not help, you can state the voters below.";
            case CORRECT_STATIC_VOTERS -> "Correct the voters that you stated, or withdraw them.";
            case STATE_NO_RECORD -> "If you cannot get them, state below whether this Kafka implements KIP-1262.";
            case STATE_RECORD_NUMBERS -> "Ask the maintainers of this Kafka whether it implements KIP-1262, and for the key and "
                + "the first level of its ClusterIdRecord. State their answer below.";
            case STATE_OTHER_KEY -> "If it writes the record under another key, give that key and its first level below.";
            case NO_RECORD_AS_STATED -> "No record is needed according to the operator's statement.";
        };
    }
}
