package kraftaudit.gui.model;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.verdict.compliance.Acceptable;

/**
 * A reason that the user gave for a lost change or a gap. It applies only to what it was written about, although a later log can
 * have something else with the same id.
 *
 * @param times of everything that had this id then
 */
public record Statement(String id, String reason, List<Long> times) {
    /** A record and a text log date the same change a little differently. No restore is that quick. */
    private static final long TOLERANCE_MS = 5_000;

    public Statement {
        times = List.copyOf(times);
    }

    private static List<Long> timesOf(String id, List<Acceptable> shown) {
        return shown.stream().filter(one -> one.id().equals(id)).map(Acceptable::time).toList();
    }

    /** Whether the copies show something with its id, and nothing that the user has not seen. */
    public boolean fits(List<Acceptable> shown) {
        List<Long> now = timesOf(id, shown);
        return !now.isEmpty() && now.stream().allMatch(time -> times.stream().anyMatch(seen -> Math.abs(seen - time)
            <= TOLERANCE_MS));
    }

    /** Without a time, nothing shows that other copies have the same change under this id, so the statement no longer fits it. */
    public Statement forOtherCopies() {
        return new Statement(id, reason, times.stream().filter(Times::isTime).toList());
    }

    /** The reasons for these copies: the earlier statements that fit them, and the given reasons that have no such statement. */
    public static Map<String, String> applied(List<Statement> earlier, Map<String, String> given, List<Acceptable> shown) {
        Map<String, String> reasons = new HashMap<>(given);
        earlier.forEach(statement -> reasons.remove(statement.id));
        earlier.stream().filter(statement -> statement.fits(shown)).forEach(fit -> reasons.put(fit.id, fit.reason));
        return reasons;
    }

    /**
     * All statements after the user has changed the reasons. The statement about every moment is left out, because it would also
     * cover the moments in later copies.
     */
    public static List<Statement> updated(List<Statement> earlier, Map<String, String> reasons, List<Acceptable> shown) {
        Stream<Statement> current = reasons.keySet().stream().sorted()
            .map(id -> new Statement(id, reasons.get(id), timesOf(id, shown))).filter(statement -> statement.fits(shown));
        return Stream.concat(earlier.stream().filter(statement -> !statement.fits(shown)), current).toList();
    }
}
