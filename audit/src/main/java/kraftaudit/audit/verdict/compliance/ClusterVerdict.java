package kraftaudit.audit.verdict.compliance;

import java.util.List;
import java.util.stream.Collectors;
import kraftaudit.audit.answers.Compliance;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.verdict.table.QuorumLine;
import kraftaudit.audit.verdict.table.QuorumLines;
import kraftaudit.audit.verdict.table.QuorumRow;
import kraftaudit.audit.verdict.table.QuorumTable;

/**
 * The verdict on one cluster, with the history behind it.
 *
 * @param history     cut to the period
 * @param acceptable  all lost changes and moments without a witness, also outside the period
 * @param beginsLater whether this is a second log of a cluster that had only one during the period
 */
public record ClusterVerdict(Decision decision, QuorumTable history, ComplianceRequest request, List<Acceptable> acceptable,
                             boolean beginsLater) {
    /** Those that count for the verdict on the period. */
    public static List<ClusterVerdict> counting(List<ClusterVerdict> all) {
        return all.stream().allMatch(ClusterVerdict::beginsLater) ? all : all.stream().filter(one -> !one.beginsLater).toList();
    }

    ClusterVerdict beginningLater() {
        return new ClusterVerdict(decision, history, request, acceptable, true);
    }

    public List<String> lostIds() {
        return acceptable.stream().map(Acceptable::id).distinct().toList();
    }

    public Compliance compliance() {
        return decision.compliance();
    }

    /** The lines of the history. A lost change that was accepted has the operator's reason. */
    public List<QuorumLine> lines() {
        return QuorumLines.ofHistory(history).stream().map(line -> line.adding(acceptance(line))).toList();
    }

    /** A clause for each moment of a row that only the operator's statement covers. */
    public String statementsOn(QuorumRow row) {
        if (request.accepted().isEmpty()) {
            return "";
        }
        QuorumTable own = history.partWith(row);
        return Witnesses.unwitnessed(own).filter(moment -> row.holds(moment.handover().offset()))
            .flatMap(moment -> Witnesses.acceptance(moment, request).stream().map(reason -> WitnessWords.clause(moment, reason)))
            .collect(Collectors.joining());
    }

    /** A clause to append, or nothing. */
    public String acceptance(QuorumLine line) {
        return line.cause().flatMap(change -> LostChanges.acceptance(change, request))
            .map(reason -> "; the operator stated that it was given up: \"" + reason + "\"").orElse("");
    }
}
