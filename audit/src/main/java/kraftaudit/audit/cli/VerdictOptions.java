package kraftaudit.audit.cli;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.views.check.Checked;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options of a verdict that {@code check} and {@code audit --output} share. */
final class VerdictOptions {
    @Option(names = "--expect-voters", paramLabel = "ID,...",
        description = "pass only if exactly these voters are committed at the end of the period, and no change is in progress")
    private Optional<String> expected = Optional.empty();

    @Option(names = "--accept", paramLabel = "ID=REASON",
        description = "state that a lost voter change was given up on purpose, or that nothing was lost or restored at a moment "
            + "without a witness. The check prints each ID, and the ID unwitnessed covers all such moments. Can be repeated")
    private List<String> accepted = List.of();

    boolean isGiven() {
        return expected.isPresent() || !accepted.isEmpty();
    }

    ComplianceRequest request(PeriodOptions period) throws WrongUsage {
        return period.request().withExpectedVoters(expectedVoters()).withAccepted(reasons());
    }

    private List<Integer> expectedVoters() throws WrongUsage {
        if (expected.isEmpty()) {
            return List.of();
        }
        List<Integer> ids;
        try {
            ids = Stream.of(expected.get().strip().split("\\s*[,;]\\s*|\\s+", -1))
                .map(new InputOptions.NodeIdConverter()::convert).toList();
        } catch (TypeConversionException notAnId) {
            throw new WrongUsage("--expect-voters: expected node ids such as 1,2,4, got '" + expected.get() + "'");
        }
        if (Set.copyOf(ids).size() < ids.size()) {
            throw new WrongUsage("--expect-voters: '" + expected.get() + "' names a node twice");
        }
        return ids;
    }

    private Map<String, String> reasons() throws WrongUsage {
        Map<String, String> reasons = new HashMap<>();
        for (String given : accepted) {
            String[] idAndReason = given.split("=", 2);
            if (idAndReason.length < 2 || idAndReason[1].isBlank()) {
                throw new WrongUsage("--accept: expected an id and a reason, such as add-4-at-54='ticket 812', got '" + given
                    + "'");
            }
            if (idAndReason[1].strip().equals("REASON")) {
                throw new WrongUsage("--accept: replace the word REASON with your reason, such as " + idAndReason[0]
                    + "='ticket 812'");
            }
            if (reasons.put(idAndReason[0].strip(), idAndReason[1].strip()) != null) {
                throw new WrongUsage("--accept: '" + idAndReason[0] + "' is given twice");
            }
        }
        return reasons;
    }

    static void refuseUnknownIds(ComplianceRequest request, List<Checked> clusters) throws WrongUsage {
        Optional<String> unknown = Checked.unknownId(request, clusters);
        if (unknown.isPresent()) {
            throw new WrongUsage("--accept: " + unknown.get());
        }
    }
}
