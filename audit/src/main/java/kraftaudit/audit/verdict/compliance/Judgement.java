package kraftaudit.audit.verdict.compliance;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.answers.Compliance.Result;
import kraftaudit.audit.facts.Passage;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.verdict.table.Extent;

/**
 * A result with its reason. A PASS cannot be made without evidence, and neither FAIL nor INCOMPLETE without a next step.
 *
 * @param sources  the records, files and lines that show it
 */
public record Judgement(Result result, Passage reason, List<Source> sources, Optional<NextStep> next) {
    private static final int MOST_SHOWN = 6;

    /** The reason in the words of the command line. */
    public String details() {
        return reason.text();
    }

    public List<String> evidence() {
        return sources.stream().map(Source::text).toList();
    }

    /** For a screen or a page. */
    public List<String> firstEvidence() {
        List<String> brief = sources.stream().map(Source::briefly).toList();
        if (sources.size() <= MOST_SHOWN + 1) {
            return brief;
        }
        String rest = "and " + Names.number(sources.size() - MOST_SHOWN) + " more, which the CSV of the controls lists";
        return Stream.concat(brief.stream().limit(MOST_SHOWN), Stream.of(rest)).toList();
    }

    static Judgement pass(String details, String evidence) {
        return new Judgement(Result.PASS, Passage.of(details), List.of(Source.of(evidence)), Optional.empty());
    }

    /** A PASS for one stretch. Only the whole period gets a sentence. */
    static Judgement supportedBy(String evidence) {
        return pass("", evidence);
    }

    static Judgement supportedBy(Source source) {
        return new Judgement(Result.PASS, Passage.of(""), List.of(source), Optional.empty());
    }

    static Judgement notApplicable(String details) {
        return notApplicable(Passage.of(details));
    }

    static Judgement notApplicable(Passage reason) {
        return new Judgement(Result.NOT_APPLICABLE, reason, List.of(), Optional.empty());
    }

    static Judgement fail(String details, NextStep next) {
        return new Judgement(Result.FAIL, Passage.of(details), List.of(), Optional.of(next));
    }

    static Judgement incomplete(String details, NextStep next) {
        return new Judgement(Result.INCOMPLETE, Passage.of(details), List.of(), Optional.of(next));
    }

    Judgement shownBy(String... evidence) {
        return shownBy(Stream.of(evidence).map(Source::of).toList());
    }

    Judgement shownBy(List<Source> evidence) {
        return new Judgement(result, reason, evidence, next);
    }

    Ruling during(Extent extent) {
        return new Ruling(extent, this, false);
    }

    public boolean preventsPass() {
        return result == Result.FAIL || result == Result.INCOMPLETE;
    }
}
