package kraftaudit.audit.verdict.compliance;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Stream;
import kraftaudit.audit.answers.Compliance;
import kraftaudit.audit.facts.Passage;
import kraftaudit.audit.rules.Control;

/**
 * A verdict as every view prints it. It refers to no copy, so that those of many captures fit in memory.
 *
 * @param compliance the same results for the library
 * @param summary    the reason for the verdict
 * @param period     in words
 * @param statements what the operator stated, which is not evidence
 * @param stated     the controls whose result rests on such a statement
 * @param moments    the elections and blackouts of the period
 * @param steps      what to do about the controls that did not pass
 * @param periods    the parts of the period that would pass
 * @param notes      what else a reader of the verdict should know
 * @param briefNotes the notes for page one, which only count what a restore undid
 */
public record Decision(Compliance compliance, Passage summary, String period, Map<Control, Judgement> controls,
    List<String> statements, Set<Control> stated, List<CheckedMoment> moments, List<NextStep> steps, List<NextStep> periods,
    List<Passage> notes, List<String> briefNotes) {
    /** What usually helps if the copies could not be read. */
    public static final String COPY_AGAIN = "Copy the log directories of the controllers again.";

    /** For copies that could not be opened at all. */
    public static Decision unreadable(String reason, String advice) {
        NextStep step = NextStep.of(advice);
        Map<Control, Judgement> unread = Map.of(Control.FILES_INTACT,
            Judgement.incomplete("The copies could not be read: " + reason, step));
        Passage summary = unread.get(Control.FILES_INTACT).reason();
        return new Decision(new Compliance("", summary.text(), Optional.empty(), Optional.empty(), OptionalDouble.of(0),
            inWords(unread), List.of(), List.of(step.text())), summary, "an unknown period", unread, List.of(), Set.of(),
            List.of(), List.of(step), List.of(), List.of(), List.of());
    }

    static List<Compliance.Control> inWords(Map<Control, Judgement> controls) {
        return controls.entrySet().stream().map(one -> new Compliance.Control(one.getKey().id(), one.getKey().title(),
            one.getValue().result(), one.getValue().details(), String.join("; ", one.getValue().evidence()))).toList();
    }

    /** Whether it only passes because of what the operator stated. */
    public boolean isByStatement() {
        return compliance.verdict() == Compliance.Result.PASS && !stated.isEmpty();
    }

    /** The same for one control. */
    public boolean isByStatement(Control control) {
        Compliance.Result result = controls.get(control).result();
        return stated.contains(control) && (result == Compliance.Result.PASS || result == Compliance.Result.NOT_APPLICABLE);
    }

    public List<NextStep> allSteps() {
        return Stream.concat(steps.stream(), periods.stream()).toList();
    }
}
