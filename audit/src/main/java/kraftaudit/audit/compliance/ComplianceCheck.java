package kraftaudit.audit.compliance;

import java.io.IOException;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import kraftaudit.audit.Audit;
import kraftaudit.audit.AuditReport;
import kraftaudit.audit.CaptureInput;
import kraftaudit.audit.ClusterReport;
import kraftaudit.audit.answers.Compliance;
import kraftaudit.audit.answers.Compliance.Result;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.meaning.Control;
import kraftaudit.audit.quorum.CoverageSentences;
import kraftaudit.audit.quorum.HistoryCoverage;
import kraftaudit.audit.quorum.QuorumTable;
import kraftaudit.audit.words.Names;
import kraftaudit.audit.words.TimeWords;
import kraftaudit.replay.CaptureHistory;

/** Decides the controls of one cluster from the history of its quorum and from the rules about its metadata log. */
public final class ComplianceCheck {
    private ComplianceCheck() {
    }

    /** Applies the rules that the controls need. A full audit includes them. */
    public static AuditReport applyRules(CaptureInput capture) {
        return Audit.audit(RuleControls.rules(), capture);
    }

    /**
     * @param history that of one of the report's clusters, cut to the period
     * @throws IOException if a file can no longer be read
     */
    public static Compliance of(AuditReport report, QuorumTable history, ComplianceRequest request) throws IOException {
        ClusterReport cluster = history.cluster();
        VoterControls voters = new VoterControls(history);
        Map<Control, Judgement> results = new EnumMap<>(Control.class);
        results.put(Control.ONE_HISTORY, voters.oneHistory());
        results.put(Control.VOTERS_KNOWN, voters.votersKnown());
        results.put(Control.CHANGES_COMPLETED, voters.changesCompleted());
        results.put(Control.CLUSTER_ID_RECORDED, ClusterIdControls.recorded(history));
        results.put(Control.CLUSTER_ID_SAME, ClusterIdControls.same(report));
        results.put(Control.FILES_INTACT, filesRead(cluster.cluster()));
        if (!request.expectedVoters().isEmpty()) {
            results.put(Control.EXPECTED_VOTERS, new ExpectedVoters(history).judge(request.expectedVoters()));
        }
        request.maxAge().ifPresent(age -> results.put(Control.COPIES_RECENT, Age.judge(cluster.analysis(), age)));
        results.replaceAll((control, own) -> RuleControls.objection(control, report, cluster).map(own::orWorse).orElse(own));

        List<Compliance.Control> controls = results.entrySet().stream().map(one -> one.getValue().on(one.getKey())).toList();
        HistoryCoverage coverage = history.coverage();
        return new Compliance(cluster.clusterId(), summary(controls, coverage), time(coverage.from()), time(coverage.until()),
            coverage.percent(), controls);
    }

    /** The result for copies that could not be opened at all. */
    public static Compliance unreadable(String reason) {
        Judgement unread = Judgement.incomplete("The copies could not be read: " + reason);
        return new Compliance("", unread.details(), Optional.empty(), Optional.empty(), OptionalDouble.of(0),
            List.of(unread.on(Control.FILES_INTACT)));
    }

    private static Judgement filesRead(CaptureHistory cluster) {
        long files = cluster.copies().stream().mapToLong(copy -> copy.scan().scans().size()).sum();
        return files == 0 ? Judgement.incomplete("No segment or checkpoint of the metadata log was copied.")
            : Judgement.pass("No record is damaged in " + Names.count(files, "file") + ".");
    }

    private static Optional<Instant> time(long timestamp) {
        return TimeWords.isTime(timestamp) ? Optional.of(Instant.ofEpochMilli(timestamp)) : Optional.empty();
    }

    private static String summary(List<Compliance.Control> controls, HistoryCoverage coverage) {
        Result verdict = Result.verdictOf(controls.stream().map(Compliance.Control::result).toList());
        if (verdict == Result.PASS) {
            return "Every control that applies passed, and the copies cover the whole period.";
        }
        List<Compliance.Control> deciding = controls.stream().filter(control -> control.result() == verdict).toList();
        if (verdict == Result.FAIL) {
            return deciding.get(0).details() + (deciding.size() > 1 ? " In all, " + deciding.size() + " controls failed." : "");
        }
        if (!coverage.isComplete() && !coverage.examined().isEmpty()) {
            return "The copies cover only " + CoverageSentences.share(coverage)
                + " of the period. No control failed in that part.";
        }
        return deciding.get(0).details();
    }
}
