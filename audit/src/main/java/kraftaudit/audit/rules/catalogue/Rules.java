package kraftaudit.audit.rules.catalogue;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.rules.Audit;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.Family;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.Need;
import kraftaudit.audit.rules.Outcome;
import kraftaudit.audit.rules.Rule;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.RuleOutcome;
import kraftaudit.audit.rules.Strain;
import kraftaudit.audit.rules.Subject;
import kraftaudit.audit.rules.Unread;
import kraftaudit.audit.rules.original.OriginalResult;
import kraftaudit.audit.rules.start.StartRules;

/** All rules, by family in the order of {@link kraftaudit.audit.rules.Family}, then by number. */
public final class Rules {
    /** All rules, in the order of reports. */
    public static final List<Rule> ALL = Stream.of(FileRules.ROWS, OffsetRules.ROWS, EpochRules.ROWS, VoterRules.ROWS,
        VersionRules.ROWS, LevelRules.ROWS, BrokerRules.ROWS, ClusterIdRules.ROWS, CheckpointRules.ROWS, CheckpointPairRules.ROWS,
        IdentityRules.ROWS, NodeRules.ROWS, TransactionRules.ROWS, BranchRules.ROWS, CopyRules.ROWS, HealthRules.ROWS,
        StartRules.ROWS, StartRules.OF_DISKS)
        .flatMap(List::stream)
        .toList();

    private Rules() {
    }

    /** Applies all rules. A redacted copy adds what only its original showed. */
    public static AuditReport check(CaptureInput capture) {
        AuditReport report = Audit.audit(ALL, capture);
        List<RuleOutcome> shared = new ArrayList<>(report.shared());
        List<Finding> findings = new ArrayList<>(report.findings());
        OriginalResult.in(report.capture()).stream().flatMap(result -> result.findings(ALL).stream()).forEach(finding -> {
            shared.add(new RuleOutcome(finding.rule(), new Outcome.Broken(List.of(finding), 1, "")));
            findings.add(finding);
        });
        return new AuditReport(report.capture(), report.profile(), report.clusters(), shared, report.files(), findings);
    }

    /** What could not be read of a capture. */
    public static Optional<String> unread(CaptureInput capture) {
        return Unread.sentence(Audit.audit(List.of(find(RuleId.F01.name()).orElseThrow()), capture).findings());
    }

    /** Applies only the rule that compares checkpoints with the log. */
    public static List<ClusterReport> checkCheckpoints(CaptureInput capture) {
        return Audit.audit(List.of(find(RuleId.C11.name()).orElseThrow()), capture).clusters();
    }

    /** Applies only the rules whose findings strain the assumptions of proofs, see {@link Strain}. */
    public static List<ClusterReport> checkStrains(CaptureInput capture) {
        return Audit.audit(ALL.stream().filter(rule -> !rule.onCapture() && mayStrain(rule)).toList(), capture)
            .clusters();
    }

    /** Applies only the rules about the voters, a split and the cluster id, and those of {@link #checkStrains}. */
    public static List<ClusterReport> checkQuorum(CaptureInput capture) {
        return auditQuorum(capture).clusters();
    }

    /** Like {@link #checkQuorum}, and also compares the cluster ids of all nodes in the capture. */
    public static AuditReport auditQuorum(CaptureInput capture) {
        return Audit.audit(ALL.stream().filter(Rules::isAboutQuorum).toList(), capture);
    }

    /** Only the rules about the ClusterIdRecord. */
    public static List<ClusterReport> checkClusterIds(CaptureInput capture) {
        return Audit.audit(ALL.stream().filter(rule -> rule.needs().contains(Need.PROFILE)).toList(), capture).clusters();
    }

    static boolean isAboutQuorum(Rule rule) {
        if (rule.onCapture()) {
            return rule.key() == RuleId.M16;
        }
        return rule.family() == Family.V || rule.needs().contains(Need.PROFILE) || mayStrain(rule)
            || rule.key() == RuleId.E12 || rule.key() == RuleId.R01;
    }

    /** Only a violation strains a proof. The rules that are left out never find one, and would replay every partition. */
    private static boolean mayStrain(Rule rule) {
        boolean isCostly = Subject.ELECTION_PACE.includes(rule.key()) || Subject.WORKING_QUORUM.includes(rule.key());
        return Strain.mayCome(rule.key()) && !isCostly && rule.key() != RuleId.F14;
    }

    /** The rule with an id, in upper or lower case. */
    public static Optional<Rule> find(String id) {
        return ALL.stream().filter(rule -> rule.id().equals(id.toUpperCase(Locale.ROOT))).findFirst();
    }
}
