package kraftaudit.audit.compliance;

import java.util.List;
import kraftaudit.audit.answers.Compliance;
import kraftaudit.audit.answers.Compliance.Result;
import kraftaudit.audit.meaning.Control;

/** A result with its reason. */
record Judgement(Result result, String details, String evidence) {
    static Judgement pass(String details) {
        return new Judgement(Result.PASS, details, "");
    }

    static Judgement fail(String details) {
        return new Judgement(Result.FAIL, details, "");
    }

    static Judgement incomplete(String details) {
        return new Judgement(Result.INCOMPLETE, details, "");
    }

    Judgement shownBy(String source) {
        return new Judgement(result, details, source);
    }

    Compliance.Control on(Control control) {
        return new Compliance.Control(control.id(), control.title(), result, details, evidence);
    }

    /** A failure outranks missing evidence, which outranks a pass. Between equals, this one gives the reason. */
    Judgement orWorse(Judgement other) {
        if (result != Result.verdictOf(List.of(result, other.result))) {
            return other;
        }
        return evidence.isEmpty() && result == other.result ? shownBy(other.evidence) : this;
    }
}
