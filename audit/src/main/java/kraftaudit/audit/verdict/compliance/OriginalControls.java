package kraftaudit.audit.verdict.compliance;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import kraftaudit.audit.rules.Control;
import kraftaudit.audit.rules.original.OriginalControl;
import kraftaudit.audit.verdict.table.Extent;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.stored.RedactionMarks;

/** The controls that the original of a redacted copy did not pass, for reasons that the copy cannot show. */
final class OriginalControls {
    private static final String LACKS = "This redacted copy lacks evidence. ";
    private static final NextStep CHECK_ORIGINAL = NextStep.of("Run the check on the original.");

    private final List<OriginalControl> recorded;

    OriginalControls(Capture capture) {
        recorded = OriginalControl.in(capture);
    }

    /** The copy does not tell which cluster and period they are about, so they keep any from passing. */
    List<Ruling> doubts() {
        return recorded.stream().map(OriginalControls::doubt).toList();
    }

    /** Those about a control. One that this release does not know counts for {@code files-intact}. */
    List<Ruling> doubts(Control control, Set<Control> known) {
        return recorded.stream().filter(one -> control == among(known, one).orElse(Control.FILES_INTACT))
            .map(OriginalControls::doubt).toList();
    }

    /** @param whole the rulings on the whole history of the only cluster, which is what was checked in the original */
    Rulings withFailures(Rulings whole) {
        Rulings all = whole;
        for (OriginalControl one : recorded.stream().filter(OriginalControl::hasFailed).distinct().toList()) {
            Optional<Control> control = among(whole.byControl().keySet(), one);
            if (control.isPresent()) {
                all = all.with(control.get(), always(Judgement.fail(LACKS + one.sentence(), CHECK_ORIGINAL)));
            }
        }
        return all;
    }

    private static Optional<Control> among(Set<Control> controls, OriginalControl one) {
        return controls.stream().filter(control -> control.id().equals(one.id())).findFirst();
    }

    private static Ruling doubt(OriginalControl one) {
        return always(Judgement.incomplete(LACKS + one.sentence(), CHECK_ORIGINAL));
    }

    private static Ruling always(Judgement judgement) {
        return judgement.shownBy(RedactionMarks.SUMMARY).during(Extent.ALWAYS);
    }
}
