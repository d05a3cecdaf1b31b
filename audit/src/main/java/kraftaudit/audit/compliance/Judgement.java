package kraftaudit.audit.compliance;

import java.util.List;
import java.util.Optional;
import kraftaudit.audit.answers.Compliance.Result;
import kraftaudit.audit.quorum.Extent;

/**
 * A result with its reason. A PASS cannot be made without evidence, and neither FAIL nor INCOMPLETE without a next step.
 *
 * @param details  sentences
 * @param evidence the records, files and lines that show it
 */
public record Judgement(Result result, String details, List<String> evidence, Optional<NextStep> next) {
    public Judgement {
        evidence = List.copyOf(evidence);
    }

    static Judgement pass(String details, String evidence) {
        return new Judgement(Result.PASS, details, List.of(evidence), Optional.empty());
    }

    /** A PASS for one stretch. Only the whole period gets a sentence. */
    static Judgement supportedBy(String evidence) {
        return pass("", evidence);
    }

    static Judgement notApplicable(String details) {
        return new Judgement(Result.NOT_APPLICABLE, details, List.of(), Optional.empty());
    }

    static Judgement fail(String details, NextStep next) {
        return new Judgement(Result.FAIL, details, List.of(), Optional.of(next));
    }

    static Judgement incomplete(String details, NextStep next) {
        return new Judgement(Result.INCOMPLETE, details, List.of(), Optional.of(next));
    }

    Judgement shownBy(String... sources) {
        return new Judgement(result, details, List.of(sources), next);
    }

    Ruling during(Extent extent) {
        return new Ruling(extent, this);
    }

    public boolean preventsPass() {
        return result == Result.FAIL || result == Result.INCOMPLETE;
    }
}
