package kraftaudit.audit.answers;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * The verdict on one cluster in one period, and the controls behind it.
 *
 * @param clusterId      empty if no copy shows it
 * @param summary        the reason for the verdict, in one or two sentences
 * @param from           the beginning of the period; empty if the copies do not show it, like {@code until}
 * @param coveredPercent how much of the period the copies cover; empty if its times are unknown
 * @param notes          sentences about what does not decide the verdict, such as a fault outside the period
 * @param nextSteps      what to do; empty for a PASS
 */
public record Compliance(String clusterId, String summary, Optional<Instant> from, Optional<Instant> until,
    OptionalDouble coveredPercent, List<Control> controls, List<String> notes, List<String> nextSteps) {
    public Compliance {
        controls = List.copyOf(controls);
        notes = List.copyOf(notes);
        nextSteps = List.copyOf(nextSteps);
    }

    /** The result of a control. A verdict is never {@link #NOT_APPLICABLE}. */
    public enum Result {
        PASS, FAIL, INCOMPLETE, NOT_APPLICABLE;

        /** FAIL if any result is, otherwise INCOMPLETE if any is or there is none, otherwise PASS. */
        public static Result verdictOf(List<Result> results) {
            if (results.contains(FAIL)) {
                return FAIL;
            }
            return results.isEmpty() || results.contains(INCOMPLETE) ? INCOMPLETE : PASS;
        }
    }

    /**
     * One thing that must hold.
     *
     * @param id       such as {@code one-history}; later releases can add controls
     * @param details  the reason for the result, as sentences
     * @param evidence the records, files and lines that show it; can be empty
     */
    public record Control(String id, String title, Result result, String details, String evidence) {
    }

    public Result verdict() {
        return Result.verdictOf(controls.stream().map(Control::result).toList());
    }
}
