package kraftaudit.audit.compliance;

import java.util.List;
import java.util.Set;
import kraftaudit.audit.answers.Compliance.Result;
import kraftaudit.audit.meaning.Control;
import kraftaudit.audit.quorum.Extent;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.collect.RedactedCopy;
import kraftaudit.reader.stored.RedactionMarks;

/** The controls that the original of a redacted copy did not pass, for reasons that the copy cannot show. */
final class OriginalControls {
    private static final String LACKS = "This redacted copy lacks evidence. ";
    private static final NextStep CHECK_ORIGINAL = NextStep.of("Run the check on the original.");

    private final List<String> sentences;

    OriginalControls(Capture capture) {
        sentences = RedactedCopy.notShown(capture);
    }

    /** The copy does not tell which cluster and period they are about, so they keep any from passing. */
    List<Ruling> doubts() {
        return sentences.stream().map(OriginalControls::doubt).toList();
    }

    /** Those about a control. One that this release does not know counts for {@code files-intact}. */
    List<Ruling> doubts(Control control, Set<Control> known) {
        return sentences.stream().filter(sentence -> control == known.stream()
            .filter(one -> sentence.contains(RedactedCopy.wasOf(one.id()))).findFirst().orElse(Control.FILES_INTACT))
            .map(OriginalControls::doubt).toList();
    }

    /** @param whole the rulings on the whole history of the only cluster, which is what was checked in the original */
    Rulings withFailures(Rulings whole) {
        Rulings all = whole;
        for (Control control : whole.byControl().keySet()) {
            String failed = RedactedCopy.wasOf(control.id()) + Result.FAIL + ".";
            if (sentences.contains(failed)) {
                all = all.with(control, always(Judgement.fail(LACKS + failed, CHECK_ORIGINAL)));
            }
        }
        return all;
    }

    private static Ruling doubt(String sentence) {
        return always(Judgement.incomplete(LACKS + sentence, CHECK_ORIGINAL));
    }

    private static Ruling always(Judgement judgement) {
        return judgement.shownBy(RedactionMarks.SUMMARY).during(Extent.ALWAYS);
    }
}
