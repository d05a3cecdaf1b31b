package kraftaudit.audit.verdict.compliance;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import kraftaudit.KraftAudit;
import kraftaudit.audit.answers.Compliance;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.reader.NothingFound;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;

/**
 * Counts the healthy sets of copies among the packed captures that are INCOMPLETE only because a witness is missing. A set counts
 * as healthy if all its files pass with {@code --accept unwitnessed}. It is then checked without that statement, as it is and
 * without its text logs.
 */
public final class WitnessCost {
    private static final ComplianceRequest STATED = ComplianceRequest.DEFAULT.withAccepted(Map.of(Witnesses.ALL, "healthy"));

    private final Path work;
    private final Map<String, Integer> counts = new TreeMap<>();
    /** A capture with one folder has the same copies as that folder. */
    private final Set<List<Path>> seen = new HashSet<>();

    private WitnessCost(Path work) {
        this.work = work;
    }

    public static void main(String[] args) throws Exception {
        WitnessCost cost = new WitnessCost(Files.createTempDirectory("witnesses"));
        for (String archive : Captures.archives().toList()) {
            Path capture = Captures.unpacked(Samples.all().resolveSibling(archive));
            for (Path cluster : TrialCopies.setsIn(capture)) {
                cost.count(cluster, archive + " " + capture.relativize(cluster));
            }
        }
        cost.counts.forEach((outcome, count) -> System.out.printf(Locale.ROOT, "%5d %s%n", count, outcome));
    }

    private void count(Path cluster, String name) throws Exception {
        TrialCopies copies = new TrialCopies(cluster, work);
        Outcome whole = seen.add(copies.directories()) ? outcomeOf(cluster) : Outcome.DOES_NOT_PASS;
        if (whole == Outcome.DOES_NOT_PASS) {
            return;
        }
        String outcome = "packed without text logs: " + whole;
        if (!copies.allTextLogs().isEmpty()) {
            Path part = copies.without(copies.allTextLogs());
            outcome = "with its text logs: " + whole + ", and without them: " + outcomeOf(part);
            TrialCopies.delete(part);
        }
        System.out.println(name + ", " + outcome);
        counts.merge(outcome, 1, Integer::sum);
    }

    private enum Outcome {
        PASSES, UNWITNESSED_BLACKOUT, UNWITNESSED_ELECTION, DOES_NOT_PASS
    }

    private static Outcome outcomeOf(Path copies) throws Exception {
        try (KraftAudit audit = KraftAudit.read(copies)) {
            List<Compliance> verdicts = audit.check();
            if (passes(verdicts)) {
                return Outcome.PASSES;
            }
            if (!passes(audit.check(STATED))) {
                return Outcome.DOES_NOT_PASS;
            }
            boolean hasBlackout = verdicts.stream().flatMap(verdict -> verdict.controls().stream())
                .anyMatch(control -> control.id().equals("one-history") && control.result() == Compliance.Result.INCOMPLETE);
            return hasBlackout ? Outcome.UNWITNESSED_BLACKOUT : Outcome.UNWITNESSED_ELECTION;
        } catch (NothingFound noMetadataLog) {
            return Outcome.DOES_NOT_PASS;
        }
    }

    private static boolean passes(List<Compliance> verdicts) {
        return !verdicts.isEmpty() && verdicts.stream().allMatch(verdict -> verdict.verdict() == Compliance.Result.PASS);
    }
}
